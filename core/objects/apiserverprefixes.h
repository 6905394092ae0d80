// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QByteArrayList>
#include <QObject>

namespace etcdscope {

class KeySpace;
class KeyStore;

/// Finds the prefixes below which API servers keep their objects, such as "/registry/", by what is stored
/// there. They are in byte order, and none begins with another. It costs a bounded number of small reads, and
/// needs no index. `store` is borrowed until the call ends.
[[nodiscard]] Call<QByteArrayList> findApiServerPrefixes(KeyStore &store);

/// Knows the prefixes of one key space, and notices when the first objects arrive there.
class ApiServerPrefixes final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ApiServerPrefixes)

public:
    /// The first call makes it as a child of `keys`. It looks as soon as the keys can be read.
    [[nodiscard]] static ApiServerPrefixes &of(KeySpace &keys);

    /// Empty while none is known.
    [[nodiscard]] const QByteArrayList &prefixes() const { return m_prefixes; }
    /// Whether it has looked at least once.
    [[nodiscard]] bool isKnown() const { return m_isKnown; }

signals:
    void changed();

private:
    explicit ApiServerPrefixes(KeySpace &keys);

    QByteArrayList m_prefixes;
    bool m_isKnown = false;
};

} // namespace etcdscope
