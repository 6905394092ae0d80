// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/edit/writes/bulk/bulkrun.h"

#include <map>

namespace etcdscope {

class RangeScan;

/// Deletes the keys of a plan. It does not delete keys that somebody created or changed after the preview.
///
/// First, the run deletes whole ranges. It counts a range as it was at the preview, because a restored
/// backup can bring back older keys, which no comparison notices. Then one transaction compares that nobody
/// wrote into the range since the preview, and deletes the range. If either check fails, WriteRun deletes the
/// keys of the range in batches and compares each key. The same happens to all keys if the store cannot
/// compare ranges, or if the plan is filtered.
///
/// If the store has explicit directories, the run deletes the keys first and then the directories, starting
/// with the innermost ones. A directory that is not empty by then stays. With `wholeDirectories`, the run
/// deletes each outermost directory in one step instead, with all its contents, and compares nothing. This
/// applies only to directories that are in the scope as a whole.
class BulkDelete final : public BulkRun
{
    Q_OBJECT

public:
    /// The most keys in one range transaction. They keep a server busy for less than half a second.
    static constexpr quint32 mostInRange = 100'000;

    /// `wholeDirectories` requires features().explicitDirectories.
    BulkDelete(KeyStore &store, Journal &journal, WriteGuard &guard,
               const std::shared_ptr<const BulkPlan> &plan, bool wholeDirectories = false,
               const Consent &consent = {}, const DeleteTerms &terms = {});
    ~BulkDelete() override;

    /// Whether one transaction can compare and delete each key of the plan.
    [[nodiscard]] static bool fitsOneTransaction(const std::shared_ptr<const BulkPlan> &plan,
                                                 const StoreFeatures &features);
    /// Returns the numbers of the keys outside of `ranges`, as pairs of the first and the one after the last.
    [[nodiscard]] static std::vector<std::pair<quint32, quint32>> keysOutside(const BulkPlan &plan,
                                                                              const KeyRanges &ranges);

protected:
    void prepare() override;
    bool runFirst() override;
    bool runLast() override;
    void abandon() override;
    [[nodiscard]] bool isSettingOutcomes() const override
    {
        return m_slicer.isActive() || m_call.isActive() || m_reader;
    }

private:
    /// A range, and the numbers of its keys in the plan: from `first` up to but not including `last`.
    struct Piece
    {
        KeyRange range;
        quint32 first = 0;
        quint32 last = 0;
    };
    /// The keys from `first` up to but not including `last` that have the outcome `from` will get `to`.
    struct Mark
    {
        quint32 first = 0;
        quint32 last = 0;
        Outcome from = Outcome::Pending;
        Outcome to = Outcome::Pending;
        Position position = {};
    };
    /// Why the run reads ranges again.
    enum class Survey {
        Loss,     ///< no answer came; the keys that are left tell whether the ranges were deleted
        Shortage, ///< fewer keys were deleted than planned, because others had deleted some before
        Created,  ///< at the end, to find keys that were created after the preview
    };

    void cutRanges();
    void cutKeys();
    /// Adds the innermost directories that were not tried yet. Returns false if there are none.
    bool addDirectories();
    void takeNextRanges();
    void countRanges();
    void sendRanges();
    void rangesRefused(const Error &error);
    void rangesAnswered(Result<TransactionResult> result);
    [[nodiscard]] quint32 newestOfCurrent() const;
    [[nodiscard]] bool isAsPlanned(quint32 key, qint64 modRevision, QByteArrayView value) const;
    void goByKey();
    /// Notes that nobody knows whether the ranges of the open transaction were deleted.
    void lose();
    void survey(Survey purpose);
    void compare(const EntryBatch &batch);
    void surveyed(const std::optional<Error> &error);
    void markCurrent(Outcome from, Outcome to, Position position = {});
    void mark(const Mark &keys);
    bool markSome();

    const bool m_wholeDirectories;
    const bool m_isAllOrNothing;
    std::deque<Piece> m_pieces;                              // not tried yet
    std::map<qsizetype, std::vector<quint32>> m_directories; // not tried yet, by depth
    std::vector<Piece> m_current;                            // in the transaction, or the survey, under way
    std::vector<Piece> m_disturbed;   // where somebody else wrote, or where it is not known
    std::optional<Survey> m_toSurvey; // of m_current, once it is possible
    Position m_deletedAt;
    Call<TransactionResult> m_call;
    std::unique_ptr<RangeScan> m_reader;
    Survey m_purpose = Survey::Loss;
    quint32 m_next = 0; // in the plan: probably the next key of the survey
    bool m_looked = false;
    bool m_isCounting = false; // m_call only reads
    std::deque<Mark> m_marks;  // applied in slices, because each can be about 100,000 keys
    Slicer m_slicer;
};

} // namespace etcdscope
