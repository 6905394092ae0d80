// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/transfer/copyvalidation.h"
#include "core/transfer/pairing.h"

#include <QList>
#include <QPointer>

#include <array>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

using SharedPair = std::shared_ptr<const KeyPair>;

/// What a copy would write.
struct CopyTotals
{
    qint64 created = 0;
    qint64 overwritten = 0;
    qint64 madeExpiring = 0;  ///< keys that never expire in the destination, and get a time to live
    qint64 madePermanent = 0; ///< keys that expire in the destination, and lose that
    std::array<qint64, KeyPair::sorts> wanted = {}; ///< also those that are skipped for their sort

    [[nodiscard]] qint64 taken() const { return created + overwritten; }
    [[nodiscard]] qint64 wantedOf(KeyPair::Sort sort) const { return wanted[size_t(sort)]; }
};

/// Compares a source with a destination, and writes nothing: the preview of a copy, or the differences of
/// two places. It counts all keys, and keeps those that differ up to a limit. Destroying it cancels its work.
///
/// Compared both ways, a key counts if the source's query matches it on either side. Its counterpart is the
/// real one, whether that matches or not. If only some keys with the prefix are selected, the other side is
/// read only under their names.
class Survey final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Survey)

public:
    static constexpr qsizetype mostRows = 100'000;
    static constexpr qint64 mostBytes = 64 * 1024 * 1024;

    enum class Extent {
        Source, ///< only the keys of the source
        /// Then also those that only the destination has. Not for a file, but for a folder: since that knows
        /// no expiry, only values are compared.
        BothWays,
    };

    /// Starts at once. `from` is null for a file. Both key spaces may be closed at any time.
    /// `expectedKeys` is for total(). `ofDestination` may have a position, and beside a folder hidden paths
    /// and a selection. If it has a query, that chooses the keys: those of the source whose counterparts
    /// match. This is only for Extent::Source and a key space.
    Survey(const SourceChoice &choice, KeySpace *from, KeySpace &to, const Mapping &mapping, Extent extent,
           qint64 expectedKeys = 0, const SourceChoice &ofDestination = {});
    ~Survey() override;

    /// Also validates the values that a copy may write. Only for Extent::Source, right after the constructor.
    void validateValues(ValueOrigin origin) { m_validation = std::make_unique<CopyValidation>(origin); }

    [[nodiscard]] const PairCounts &counts() const { return m_counts; }
    [[nodiscard]] qint64 onlyInDestination() const { return m_onlyInDestination; }
    /// Keys of the destination for which a folder may have a file among those that it has skipped. They are
    /// in no row and no other count, so that nobody takes them for deleted.
    [[nodiscard]] qint64 notCompared() const { return m_notCompared; }
    /// Keys that match the destination's query or were selected one by one, and that the source lacks. Only
    /// for Extent::Source.
    [[nodiscard]] qint64 notInSource() const { return m_notInSource; }
    /// The first SourceFacts::maxNames of them, as the source would name them.
    [[nodiscard]] const QByteArrayList &firstNotInSource() const { return m_firstNotInSource; }
    /// Keys that the source has given, also outside of the mapping.
    [[nodiscard]] qint64 keysRead() const { return m_keysRead; }
    /// The same with those that do not match.
    [[nodiscard]] qint64 progress() const override { return m_lookedAt; }
    [[nodiscard]] qint64 total() const override { return m_expectedKeys; }
    [[nodiscard]] const std::optional<TransferFailure> &failure() const { return m_failure; }
    /// Values from the v2 API with U+FFFD. The server sends that in place of bytes that are not UTF-8.
    [[nodiscard]] qint64 suspectValues() const { return m_suspectValues; }
    /// CopyChoices::byHand must be empty unless hasAllRows().
    [[nodiscard]] CopyTotals totals(const CopyChoices &choices) const;
    /// A key that differs, and does not fit into a request of StoreFeatures::requestLimit bytes.
    struct Oversized
    {
        QByteArray name;
        qint64 bytes = 0; ///< of name and value
        qint64 limit = 0;
        KeyPair::Standing standing = KeyPair::Standing::New;
        KeyPair::Sort sort = KeyPair::Sort::Plain;
    };
    [[nodiscard]] const std::vector<Oversized> &oversized() const { return m_oversized; }
    /// How much of the journal's limit writing all that differs would take.
    [[nodiscard]] qint64 journalBytes() const { return m_journalBytes; }
    /// The pairs that are not the Same. Once finished, those of key spaces are in byte order.
    [[nodiscard]] const QList<SharedPair> &rows() const { return m_rows; }
    /// The first mostRows keys that are the Same, without their prefix.
    [[nodiscard]] const QByteArrayList &sameNames() const { return m_sameNames; }
    [[nodiscard]] bool hasAllRows() const { return m_hasAllRows; }

    // After finished() without a failure.
    /// Of the keys that a copy with these choices writes, without regard to CopyChoices::byHand. Empty
    /// without validateValues().
    [[nodiscard]] ProblemReport problems(const CopyChoices &choices) const
    {
        return m_validation ? m_validation->report(choices) : ProblemReport();
    }
    /// The same with regard to it. This validates the values again, and needs all rows.
    [[nodiscard]] Call<ProblemReport> findProblems(const CopyChoices &choices);
    [[nodiscard]] const SourceFacts &sourceFacts() const { return m_facts; }
    /// Of the query, on all sides to which it was applied.
    [[nodiscard]] const QueryTally &tally() const { return m_tally; }
    [[nodiscard]] bool isQueryOfDestination() const { return !m_ofDestination.query.isEmpty(); }
    /// The source as it was read: the same keys, at the same position or of the very same file.
    [[nodiscard]] const SourceChoice &choice() const { return m_choice; }
    [[nodiscard]] const Mapping &mapping() const { return m_mapping; }
    [[nodiscard]] Position startedAt() const { return m_startedAt; } ///< of the destination

private:
    enum class Pass {
        Names, ///< the destination's query chooses the keys
        Source,
        Destination,
        Files, ///< those that do not match, while their keys do
    };

    void readNames(const std::shared_ptr<std::set<QByteArray>> &names);
    void readSource();
    void expect(std::shared_ptr<const std::set<QByteArray>> names);
    void passExpected(const QByteArray *given);
    void follow(std::unique_ptr<Pairing> pairing);
    void take(std::vector<KeyPair> &pairs);
    [[nodiscard]] bool isCounted(const KeyPair &pair) const;
    void keepRow(KeyPair pair);
    void afterValidation(int maxPending, const std::function<void()> &next);
    void endPass();
    void turnRound();
    [[nodiscard]] bool comparesFolder() const;
    void readDestination();
    void takeDestination(const SourcePart &part);
    [[nodiscard]] bool mayBeSkipped(const QByteArray &key) const;
    void end(std::optional<TransferFailure> failure);

    SourceChoice m_choice;
    const QPointer<KeySpace> m_from;
    const QPointer<KeySpace> m_to;
    Mapping m_mapping;
    const Extent m_extent;
    const qint64 m_expectedKeys;
    const SourceChoice m_ofDestination;
    KeyRanges m_selectedThere; // in a comparison, as the destination names them; empty = the whole prefix
    std::shared_ptr<const std::set<QByteArray>> m_expected; // of the source; null = whatever it has
    std::set<QByteArray>::const_iterator m_nextExpected;
    QByteArrayList m_firstNotInSource;
    std::optional<TransferFailure> m_failure;
    std::unique_ptr<Pairing> m_pairing;
    std::unique_ptr<CopyValidation> m_validation;
    // Keys cannot be looked up in a folder. So its names are kept, and the destination is read beside them.
    // With a query, the names tell which keys were compared already. All are as in the destination.
    std::set<QByteArray> m_sourceNames;
    std::set<QByteArray> m_leftOutFiles;
    std::set<QByteArray> m_wantedFiles;  // of m_leftOutFiles
    std::set<QByteArray> m_skippedNames; // as in the folder
    std::unique_ptr<KeySource> m_destination;
    Call<SharedPart> m_reading;
    SourceFacts m_facts;
    QueryTally m_tally;
    Position m_startedAt;
    PairCounts m_counts;
    PairCounts m_madeExpiring;
    PairCounts m_expiringThere;
    QList<SharedPair> m_rows;
    QByteArrayList m_sameNames;
    std::vector<Oversized> m_oversized;
    Pass m_pass = Pass::Source;
    qsizetype m_earlierRows = 0; // of the passes before
    qint64 m_rowBytes = 0;
    qint64 m_onlyInDestination = 0;
    qint64 m_notCompared = 0;
    qint64 m_notInSource = 0;
    qint64 m_keysRead = 0;
    qint64 m_lookedAt = 0;
    qint64 m_suspectValues = 0;
    qint64 m_journalBytes = 0;
    bool m_hasAllRows = true;
};

// These make changes for Stage::add(). They may be called on any thread.

/// Returns the changes that a copy with these choices would write.
[[nodiscard]] StagedChanges changesOfCopy(const QList<SharedPair> &rows, const CopyChoices &choices,
                                          ValueOrigin origin);
/// Returns the change that gives one side of a comparison the value of the other; null if there is none. A
/// key that exists keeps its lease, a new one gets the time to live of the other side, and a key that the
/// other side lacks is deleted.
[[nodiscard]] SharedChange changeOfComparison(const KeyPair &pair, bool isForSource, ValueOrigin origin);

} // namespace etcdscope
