// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/valuedecoder.h"

#include <QObject>

#include <memory>

namespace etcdscope {

/// Knows the encoding of the value in an editor. The editor owns it.
class ValueAnalysis final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueAnalysis)

public:
    using QObject::QObject;

    /// Looks at `value`, which is an edit of `saved` or the same. For a small value encoding() is known at
    /// once. changed() comes when a worker has found out the rest.
    void look(const QByteArray &value, const QByteArray &saved, const Encoding &chosen);
    /// Call this for the value of another key.
    void forget();

    /// For a damaged value that of the saved one. Automatic while it is not known.
    [[nodiscard]] const Encoding &encoding() const { return m_encoding; }

signals:
    void changed();

private:
    Encoding m_encoding;
    Call<void> m_looking;
};

} // namespace etcdscope
