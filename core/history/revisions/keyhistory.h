// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"

#include <QObject>

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

/// Finds the versions of one key that the store still has, without their values. It reads the key at many
/// revisions, in read-only transactions. It never watches: a watch from far back holds up the writes of all
/// clients.
///
/// Each read tells the version and the revision of the key at that time. So the number of versions between
/// two reads is known, and that many further reads are spread between them. Nothing tells of a life between
/// two reads that both found no key. Such times are only sampled.
class KeyHistory final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyHistory)

public:
    static constexpr qint64 mostVersions = 5'000;

    /// `store` is borrowed.
    KeyHistory(KeyStore &store, QByteArray key);

    /// Reads what is not known yet. `hints` are revisions at which the key may have changed. finished()
    /// follows once.
    void start(const std::vector<qint64> &hints = {});
    [[nodiscard]] bool isActive() const { return m_spanning.isActive() || m_reading.isActive(); }
    [[nodiscard]] HistorySpan span() const { return m_span; }
    /// Oldest first. A deletion has the createRevision 0, and its revision as modRevision.
    [[nodiscard]] std::vector<Entry> versions() const;
    /// The key may have had a short life that was not found.
    [[nodiscard]] bool mayMissLives() const;
    /// There are older versions in the store than about the newest mostVersions.
    [[nodiscard]] bool isCut() const { return m_cut > m_span.oldest; }

signals:
    void finished(const std::optional<etcdscope::Error> &error);

private:
    struct Sample
    {
        qint64 version = 0; ///< also 0 without StoreFeatures::versions
        qint64 modRevision = 0;
        qint64 createRevision = 0;
        qint64 lease = 0;

        [[nodiscard]] bool exists() const { return modRevision > 0; }
    };

    [[nodiscard]] qint64 floor() const { return std::max(m_cut, m_span.oldest); }
    [[nodiscard]] qint64 probesPerVersion() const;
    [[nodiscard]] std::set<qint64> nextProbes();
    void read(const std::set<qint64> &revisions);
    void note(qint64 revision, const StepResult &result);

    KeyStore &m_store;
    const QByteArray m_key;
    HistorySpan m_span;
    std::map<qint64, Sample> m_samples; // by revision
    qint64 m_cut = 0;
    qint64 m_blindProbes = 0; // that are left for times without a key
    size_t m_batchSize;
    int m_restarts = 0;
    Call<HistorySpan> m_spanning;
    Call<void> m_reading;
};

} // namespace etcdscope
