// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QByteArray>
#include <QObject>

#include <map>

namespace etcdscope {

class KeySpace;

/// The newest managers of a few Kubernetes objects, read when they are first asked for.
class KnownManagers final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KnownManagers)

public:
    /// `keys` is borrowed. Unless it is a file, an answer is read again after a minute.
    KnownManagers(KeySpace &keys, bool isFile);
    ~KnownManagers() override = default;

    /// Empty = none, or not known yet.
    [[nodiscard]] QByteArray of(const QByteArray &key);

signals:
    void changed();

private:
    struct Known
    {
        QByteArray name;
        qint64 askedTime = 0;
        Call<QByteArray> call;
    };

    KeySpace &m_keys;
    const bool m_isFile;
    std::map<QByteArray, Known> m_known;
};

} // namespace etcdscope
