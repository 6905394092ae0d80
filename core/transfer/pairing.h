// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/directoryttls.h"
#include "core/transfer/keypair.h"

#include <QObject>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Reads a source part by part, and looks up each of its keys in a destination. It reads no other keys of
/// the destination, unless they lie close between these. A destination with directories also gets a pair for
/// each expiring directory above these keys. Destroying the object cancels its work.
class Pairing final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Pairing)

public:
    /// `destination` may be closed at any time. It is read at `at`; invalid = as it is at each moment. The
    /// first `skipped` keys of the source get no pairs.
    Pairing(std::unique_ptr<KeySource> source, KeySpace &destination, Mapping mapping, qint64 skipped = 0,
            Position at = {});
    ~Pairing() override;

    /// The skipped keys get pairs too, see KeyPair::wasPassed. Call it before next().
    void pairSkipped() { m_pairsSkipped = true; }

    /// A key that only differs in that the source's expires is the Same. Call it before next().
    void ignoreSourceExpiry() { m_ignoresSourceExpiry = true; }

    /// One of the three signals follows, from the event loop. Their slots may destroy this object.
    void next();

    // These are valid after the first signal, unless that is failed().
    [[nodiscard]] const SourceFacts &sourceFacts() const { return m_source->facts(); }
    [[nodiscard]] const Mapping &mapping() const { return m_mapping; } ///< with a valid position
    [[nodiscard]] Position startedAt() const { return m_startedAt; }   ///< of the destination
    /// Of the last part, see SourcePart::leftOut.
    [[nodiscard]] const QByteArrayList &leftOut() const { return m_leftOut; }
    /// How many keys of the source have passed, with those that were skipped or lie outside of the mapping.
    [[nodiscard]] qint64 passed() const { return m_passed; }

signals:
    /// The pairs of one part; there may be none. The slot may take them.
    void paired(std::vector<etcdscope::KeyPair> &pairs);
    void ended();
    void failed(const etcdscope::TransferFailure &failure);

private:
    void readPart();
    void pair(const SourcePart &part);
    [[nodiscard]] QByteArray mappedName(const QByteArray &key) const;
    [[nodiscard]] std::vector<KeyPair> pairsOfTtlOwners(const SourcePart &part, qsizetype i, bool wasPassed);
    [[nodiscard]] Call<std::vector<Entry>> lookUp(std::vector<QByteArray> names) const;
    [[nodiscard]] bool isDense(const std::vector<QByteArray> &names) const;
    [[nodiscard]] Call<void> askLeases(const std::vector<Entry> &found);
    void judge(std::vector<KeyPair> &pairs, const std::vector<Entry> &found) const;
    void close();

    const std::unique_ptr<KeySource> m_source;
    KeySpace *m_destination; // null once it is closed
    Mapping m_mapping;
    const qint64 m_skipped;
    const Position m_at;
    Position m_startedAt;
    qint64 m_passed = 0;
    QByteArrayList m_leftOut;
    TtlOwners m_ttlOwners;
    bool m_pairsSkipped = false;
    bool m_ignoresSourceExpiry = false;
    std::map<qint64, qint64> m_granted; // by the leases of the destination, as SourcePart::seconds
    Call<void> m_starting;
    Call<SharedPart> m_reading;
    Call<std::vector<Entry>> m_lookingUp;
    Call<void> m_askingLeases;
};

/// The rule of KeyPair::hasOtherExpiry. The times are as in SourcePart::seconds.
[[nodiscard]] bool expiriesDiffer(qint64 seconds, qint64 otherSeconds, bool areBothLeased);

} // namespace etcdscope
