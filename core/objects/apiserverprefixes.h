// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/base/error.h"
#include "core/base/result.h"
#include "core/store/keyranges.h"

#include <QByteArrayList>
#include <QObject>
#include <QTimer>

#include <optional>

namespace etcdscope {

class KeySpace;
class KeyStore;
struct WatchedChanges;

/// Finds the prefixes below which API servers keep their objects, such as "/registry/", by what is stored
/// there. They are in byte order, and none begins with another. It costs a bounded number of small reads, and
/// needs no index. So among very many other folders it may miss a prefix that is no usual one. It fails if a
/// read does; if the user may not read a range, only if nothing else is found. `store` is borrowed until the
/// call ends.
[[nodiscard]] Call<QByteArrayList> findApiServerPrefixes(KeyStore &store,
                                                         const KeyRanges &readable = KeyRange::all());
/// The same within the ranges that this user may read. A live index with all keys saves most reads, and is
/// searched further.
[[nodiscard]] Call<QByteArrayList> findApiServerPrefixes(KeySpace &keys);

/// Knows the prefixes of one key space, and notices when the first objects arrive there. It sends nothing
/// unless a name in the index looks like an API server's. So where keys are loaded on demand, it finds a
/// prefix that is no usual one only when that folder is opened; findApiServerPrefixes() does not wait for
/// that.
class ApiServerPrefixes final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ApiServerPrefixes)

public:
    /// `keys` outlives this object. It looks as soon as the keys can be read.
    explicit ApiServerPrefixes(KeySpace &keys);

    /// Empty while none is known.
    [[nodiscard]] const QByteArrayList &prefixes() const { return m_prefixes; }
    /// Whether it has looked at least once with success.
    [[nodiscard]] bool isKnown() const { return m_isKnown; }
    /// Why the last look has failed. The prefixes stay as they were, and it tries again.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    void changed();

private:
    void noteChanges(const WatchedChanges &changes);
    void lookSoon();
    void look();
    void take(const Result<QByteArrayList> &found, bool isFinal);

    KeySpace &m_keys;
    QByteArrayList m_prefixes;
    std::optional<Error> m_error;
    std::optional<quint64> m_keySet; // of the index at the last look that has settled the matter
    QTimer m_pause;                  // before the next look
    Call<QByteArrayList> m_looking;
    bool m_isKnown = false;
    bool m_isWanted = false; // another look
};

} // namespace etcdscope
