// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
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

/// Finds the prefixes below which API servers store objects, such as "/registry/", by reading some values.
/// The result is in byte order, and no prefix contains another. The number of reads is bounded, so an unusual
/// prefix among very many folders may be missed. A failed read fails the call, but a denied read does so only
/// if no prefix is found. `store` is borrowed until the call ends.
[[nodiscard]] Call<QByteArrayList> findApiServerPrefixes(KeyStore &store,
                                                         const KeyRanges &readable = KeyRange::all());

/// Tracks the API server prefixes of one key space, and scans again when objects appear outside of them. It
/// sends no request unless a name in the index looks like an API server's. So if keys are loaded on demand,
/// it finds an unusual prefix only after that folder is opened. findApiServerPrefixes() has no such limit.
class ApiServerPrefixes final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ApiServerPrefixes)

public:
    /// `keys` must outlive this object. The first scan starts as soon as the index has keys.
    explicit ApiServerPrefixes(KeySpace &keys);

    [[nodiscard]] const QByteArrayList &prefixes() const { return m_prefixes; }
    /// Whether a scan has succeeded at least once.
    [[nodiscard]] bool hasScanSucceeded() const { return m_isKnown; }
    /// Why the last scan failed. prefixes() is then unchanged. A temporary error is retried.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    void scanResultChanged();

private:
    void scanIfObjectsAppear(const WatchedChanges &changes);
    void scheduleScan();
    void startScan();
    void applyScanResult(const Result<QByteArrayList> &found, bool isFinal);

    KeySpace &m_keys;
    QByteArrayList m_prefixes;
    std::optional<Error> m_error;
    std::optional<quint64> m_keySet; // KeyIndex::keySet() at the last scan; empty = scan again
    QTimer m_pause;                  // delays the next scan
    Call<QByteArrayList> m_looking;
    bool m_isKnown = false;
    bool m_isWanted = false; // another scan is requested
};

} // namespace etcdscope
