// SPDX-License-Identifier: Apache-2.0
#include "ui/text/datadir/requesttext.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/requestfilter.h"
#include "core/base/printable.h"
#include "core/store/keyrange.h"
#include "ui/text/format.h"
#include "ui/text/revisiontext.h"
#include "ui/text/storetext.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct RequestText
{
    Q_DECLARE_TR_FUNCTIONS(RequestText)
};

struct RequestKindWords
{
    const char *name;
    const char *words;
};

constexpr RequestKindWords requestKindWords[] = {
    {"put", QT_TRANSLATE_NOOP("RequestText", "Put")},
    {"txn", QT_TRANSLATE_NOOP("RequestText", "Transaction")},
    {"delete", QT_TRANSLATE_NOOP("RequestText", "Delete")},
    {"range", QT_TRANSLATE_NOOP("RequestText", "Read")},
    {"new-leader", QT_TRANSLATE_NOOP("RequestText", "New leader")},
    {"compact", QT_TRANSLATE_NOOP("RequestText", "Compact")},
    {"lease-grant", QT_TRANSLATE_NOOP("RequestText", "Grant lease")},
    {"lease-revoke", QT_TRANSLATE_NOOP("RequestText", "Revoke lease")},
    {"lease-checkpoint", QT_TRANSLATE_NOOP("RequestText", "Lease checkpoint")},
    {"alarm-list", QT_TRANSLATE_NOOP("RequestText", "List alarms")},
    {"alarm-activate", QT_TRANSLATE_NOOP("RequestText", "Raise alarm")},
    {"alarm-deactivate", QT_TRANSLATE_NOOP("RequestText", "Disarm alarm")},
    {"sign-in", QT_TRANSLATE_NOOP("RequestText", "Sign in")},
    {"auth-enable", QT_TRANSLATE_NOOP("RequestText", "Enable authentication")},
    {"auth-disable", QT_TRANSLATE_NOOP("RequestText", "Disable authentication")},
    {"auth-status", QT_TRANSLATE_NOOP("RequestText", "Authentication status")},
    {"user-add", QT_TRANSLATE_NOOP("RequestText", "Add user")},
    {"user-delete", QT_TRANSLATE_NOOP("RequestText", "Delete user")},
    {"user-get", QT_TRANSLATE_NOOP("RequestText", "Read user")},
    {"user-passwd", QT_TRANSLATE_NOOP("RequestText", "Change password")},
    {"user-grant-role", QT_TRANSLATE_NOOP("RequestText", "Grant role")},
    {"user-revoke-role", QT_TRANSLATE_NOOP("RequestText", "Revoke role")},
    {"user-list", QT_TRANSLATE_NOOP("RequestText", "List users")},
    {"role-list", QT_TRANSLATE_NOOP("RequestText", "List roles")},
    {"role-add", QT_TRANSLATE_NOOP("RequestText", "Add role")},
    {"role-delete", QT_TRANSLATE_NOOP("RequestText", "Delete role")},
    {"role-get", QT_TRANSLATE_NOOP("RequestText", "Read role")},
    {"role-grant-permission", QT_TRANSLATE_NOOP("RequestText", "Grant permission")},
    {"role-revoke-permission", QT_TRANSLATE_NOOP("RequestText", "Revoke permission")},
    {"member-add", QT_TRANSLATE_NOOP("RequestText", "Add member")},
    {"learner-add", QT_TRANSLATE_NOOP("RequestText", "Add learner")},
    {"member-promote", QT_TRANSLATE_NOOP("RequestText", "Promote learner")},
    {"member-remove", QT_TRANSLATE_NOOP("RequestText", "Remove member")},
    {"member-update", QT_TRANSLATE_NOOP("RequestText", "Update member")},
    {"member-change", QT_TRANSLATE_NOOP("RequestText", "Change members")},
    {"member-publish", QT_TRANSLATE_NOOP("RequestText", "Member started")},
    {"cluster-version", QT_TRANSLATE_NOOP("RequestText", "Cluster version")},
    {"downgrade-enable", QT_TRANSLATE_NOOP("RequestText", "Enable downgrade")},
    {"downgrade-cancel", QT_TRANSLATE_NOOP("RequestText", "End downgrade")},
    {"downgrade-test", QT_TRANSLATE_NOOP("RequestText", "Test downgrade")},
    {"v2-put", QT_TRANSLATE_NOOP("RequestText", "Put (v2)")},
    {"v2-post", QT_TRANSLATE_NOOP("RequestText", "Create in order (v2)")},
    {"v2-delete", QT_TRANSLATE_NOOP("RequestText", "Delete (v2)")},
    {"v2-get", QT_TRANSLATE_NOOP("RequestText", "Read (v2)")},
    {"v2-sync", QT_TRANSLATE_NOOP("RequestText", "Expire keys (v2)")},
};

/// Makes a name printable and truncates it, because a key can be a megabyte long.
QString loggedNameText(const QByteArray &bytes)
{
    constexpr qsizetype maxBytes = 4'096;
    return bytes.size() <= maxBytes ? printable(bytes) : printable(bytes.first(maxBytes)) + QChar(0x2026);
}

RequestSubjectText loggedRangeText(const QByteArray &key, const QByteArray &end)
{
    const QByteArray zero(1, '\0');
    if (end.isEmpty())
        return {loggedNameText(key)};
    if (key == zero && end == zero)
        return {.note = RequestText::tr("all keys")};
    if (end == zero)
        return {loggedNameText(key), RequestText::tr("and all keys after it")};
    if (end == KeyRange::prefix(key).end)
        return {loggedNameText(key), RequestText::tr("all keys with this prefix")};
    return {loggedNameText(key), RequestText::tr("up to %1").arg(loggedNameText(end))};
}

/// A read, put, delete or comparison of a transaction.
struct LoggedOperation
{
    enum class Run { No, Unknown, Yes };

    LoggedRequest::Step step = {};
    Run run = Run::Yes; ///< whether its branch was taken
    bool isComparison = false;
    bool isMatch = false;

    [[nodiscard]] bool writes() const { return step.kind != LoggedRequest::Kind::Range; }
};

void collectLoggedOperations(const LoggedRequest::Step &transaction, RequestOutcome::Branch taken,
                             LoggedOperation::Run run, std::vector<LoggedOperation> &all)
{
    using Branch = RequestOutcome::Branch;
    using Run = LoggedOperation::Run;
    if (transaction.comparisons.empty())
        taken = Branch::Success;
    for (const Branch branch : {Branch::Success, Branch::Failure}) {
        const Run inner = taken == branch            ? run
                          : taken == Branch::Unknown ? std::min(run, Run::Unknown)
                                                     : Run::No;
        for (const LoggedRequest::Step &step :
             branch == Branch::Success ? transaction.success : transaction.failure) {
            if (step.kind == LoggedRequest::Kind::Txn)
                collectLoggedOperations(step, Branch::Unknown, inner, all);
            else
                all.push_back({.step = step, .run = inner});
        }
    }
    for (const LoggedRequest::Comparison &one : transaction.comparisons)
        all.push_back({.step = {.kind = LoggedRequest::Kind::Range, .key = one.key, .rangeEnd = one.rangeEnd},
                       .run = run,
                       .isComparison = true});
}

QString loggedOperationText(const LoggedOperation &one)
{
    using enum LoggedRequest::Kind;
    const QString name = one.isComparison          ? RequestText::tr("compare")
                         : one.step.kind == Put    ? RequestText::tr("put")
                         : one.step.kind == Delete ? RequestText::tr("delete")
                                                   : RequestText::tr("read");
    return one.run == LoggedOperation::Run::Yes  ? name
           : one.run == LoggedOperation::Run::No ? RequestText::tr("%1 not run").arg(name)
                                                 : RequestText::tr("%1 may have run").arg(name);
}

/// Returns a note such as "and 2 more (delete)" on a transaction's other keys. It counts possible writes, or
/// reads if there are no writes. The operations are named if they differ from `shown`.
QString otherOperationsText(const std::vector<LoggedOperation> &all, const LoggedOperation &shown)
{
    const bool hasWrites = std::ranges::any_of(all, &LoggedOperation::writes);
    std::vector<std::pair<QByteArray, QByteArray>> ranges;
    QStringList names;
    for (const LoggedOperation &one : all) {
        const bool isShown = one.step.key == shown.step.key && one.step.rangeEnd == shown.step.rangeEnd &&
                             one.step.kind == shown.step.kind;
        if (isShown || one.run == LoggedOperation::Run::No || one.writes() != hasWrites)
            continue;
        ranges.emplace_back(one.step.key, one.step.rangeEnd);
        names += loggedOperationText(one);
    }
    if (ranges.empty())
        return {};
    std::ranges::sort(ranges);
    names.removeDuplicates();
    const QString count = RequestText::tr("and %Ln more", nullptr,
                                          int(std::unique(ranges.begin(), ranges.end()) - ranges.begin()));
    return names == QStringList{loggedOperationText(shown)} ? count
                                                            : u"%1 (%2)"_s.arg(count, names.join(u", "_s));
}

RequestSubjectText loggedTransactionText(const LoggedRequest::Step &transaction,
                                         const RequestOutcome &outcome, const RequestStepTest &matches)
{
    using Run = LoggedOperation::Run;
    std::vector<LoggedOperation> all;
    collectLoggedOperations(transaction, outcome.branch,
                            outcome.effect == RequestOutcome::Effect::Refused ? Run::No : Run::Yes, all);
    if (all.empty())
        return {};
    for (LoggedOperation &one : all) {
        one.isMatch = matches && matches(one.step);
        if (one.step.kind == LoggedRequest::Kind::Put && outcome.effect == RequestOutcome::Effect::NoChange)
            one.run = Run::No;
    }
    // Choose the operation to show. If none matches the filter, prefer a range, which may contain the match.
    const LoggedOperation &shown = *std::ranges::max_element(all, {}, [&matches](const LoggedOperation &one) {
        return std::tuple(one.isMatch, one.writes(), matches && !one.isMatch && !one.step.rangeEnd.isEmpty(),
                          one.run);
    });
    const bool isPlainBatch = std::ranges::all_of(all, [](const LoggedOperation &one) {
        return one.step.kind == LoggedRequest::Kind::Put && one.run == Run::Yes;
    });
    const RequestSubjectText range = loggedRangeText(shown.step.key, shown.step.rangeEnd);
    QStringList notes{isPlainBatch ? QString() : loggedOperationText(shown), range.note,
                      otherOperationsText(all, shown)};
    notes.removeAll(QString());
    return {range.key, notes.join(u", "_s)};
}

} // namespace

QString RequestSubjectText::joined() const
{
    return key.isEmpty() || note.isEmpty() ? key + note : key + u"  "_s + note;
}

QString requestKindText(const LoggedRequest &request)
{
    for (const RequestKindWords &kind : requestKindWords) {
        if (request.name == kind.name)
            return RequestText::tr(kind.words);
    }
    return RequestText::tr("Unknown");
}

RequestSubjectText requestSubjectText(const LoggedRequest &request, const RequestOutcome &outcome,
                                      const RequestStepTest &matches)
{
    using enum LoggedRequest::Kind;
    switch (request.kind) {
    case Range:
    case Put:
    case Delete:
        return loggedRangeText(request.step.key, request.step.rangeEnd);
    case Txn:
        return loggedTransactionText(request.step, outcome, matches);
    case Compact:
        return {.note = RequestText::tr("up to %1", "a revision").arg(revisionText(request.number))};
    case GrantLease:
        return {.note = RequestText::tr("%1, %2 s", "a lease, its seconds")
                            .arg(leaseText(request.lease), formatNumber(request.number))};
    case RevokeLease:
        return {.note = leaseText(request.lease)};
    case CheckpointLeases:
        return {.note = RequestText::tr("%Ln lease(s)", nullptr, int(request.checkpoints.size()))};
    case V2:
        return {loggedNameText(request.subject.startsWith("/1/") ? request.subject.mid(2) : request.subject)};
    default:
        break;
    }
    QStringList parts{loggedNameText(request.subject),
                      request.memberId != 0 ? QString::number(request.memberId, 16) : QString(),
                      loggedNameText(request.detail)};
    parts.removeAll(QString());
    return {.note = parts.join(u", "_s)};
}

QString requestGroupText(RequestGroup group)
{
    switch (group) {
    case RequestGroup::All:
        break;
    case RequestGroup::Deletes:
        return RequestText::tr("Deletes");
    case RequestGroup::Writes:
        return RequestText::tr("Writes");
    case RequestGroup::Leases:
        return RequestText::tr("Leases");
    case RequestGroup::Members:
        return RequestText::tr("Members");
    case RequestGroup::Access:
        return RequestText::tr("Access");
    }
    return RequestText::tr("All requests");
}

QString skippedRequestsText(const FilteredRequests &found)
{
    const QueryTally &tally = found.tally;
    QStringList sentences;
    if (tally.encrypted > 0)
        sentences += RequestText::tr("%Ln request(s) with encrypted values could not be searched.", nullptr,
                                     int(tally.encrypted));
    if (const qint64 count = tally.undecodable + tally.tooCostly + tally.unchecked + tally.templates;
        count > 0)
        sentences +=
            RequestText::tr("The values of %Ln request(s) could not be decoded, or were too large to search.",
                            nullptr, int(count));
    if (tally.lackingFacts > 0)
        sentences += RequestText::tr("For %Ln request(s), the WAL does not have what the query asks for.",
                                     nullptr, int(tally.lackingFacts));
    if (found.unreadable > 0)
        sentences += RequestText::tr("%Ln request(s) could not be read.", nullptr, int(found.unreadable));
    return sentences.join(u' ');
}

QString unfoundLeasesText(const RaftLog &log, const RequestFilter &filter)
{
    using enum RequestGroup;
    const bool hasAllPuts =
        log.facts().firstIndex <= 1 && log.facts().faults.empty() && log.size() >= log.facts().lastIndex;
    const bool includesRevocations = filter.group == All || filter.group == Deletes || filter.group == Leases;
    if (hasAllPuts || filter.query.kind() == Query::Kind::Empty || !includesRevocations)
        return {};
    return RequestText::tr(
        "A key may also have been deleted with its lease. That is found only if the WAL has the key's put.");
}

} // namespace etcdscope
