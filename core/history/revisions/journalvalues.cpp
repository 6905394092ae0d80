// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/journalvalues.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/history/revisions/historyspan.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <map>

namespace etcdscope {

namespace {

constexpr qsizetype entriesInPart = 1'024;

using ReadVersions = std::map<std::pair<QByteArray, qint64>, Entry>; // by key and revision

JournalEntry withValuesFrom(const ReadVersions &versions, const JournalEntry &entry)
{
    JournalEntry whole = entry;
    whole.lacksValues = false;
    // After a backup was restored, the same revision can belong to another version. 0 = not recorded.
    const auto take = [&](QByteArray &value, qint64 revision, qint64 created, qint64 version) {
        const auto found = versions.find({entry.key, revision});
        if (found == versions.end() || (created != 0 && found->second.createRevision != created) ||
            (version != 0 && found->second.version != version))
            return false;
        value = found->second.value;
        return true;
    };
    std::optional<Entry> &before = whole.before;
    const qint64 written = entry.position.value;
    const bool hasBefore =
        !before || take(before->value, before->modRevision, before->createRevision, before->version);
    const bool hasAfter = !whole.after || !entry.position.isValid() ||
                          take(*whole.after, written, before ? before->createRevision : written, 0);
    return !entry.lacksValues || !hasBefore || !hasAfter ? entry : whole;
}

/// Appends the next entries of `run` to `whole`.
Call<void> readPartOfRun(KeyStore &store, const JournalRun &run, const QByteArray &key, HistorySpan span,
                         const std::shared_ptr<JournalRun> &whole)
{
    const qsizetype end = std::min(whole->size() + entriesInPart, run.size());
    std::vector<ReadStep> steps;
    for (qsizetype i = whole->size(); i < end; ++i) {
        const JournalEntry &entry = run.at(i);
        for (const qint64 revision :
             {entry.before ? entry.before->modRevision : 0, entry.after ? entry.position.value : 0}) {
            // A compaction keeps the version that a key had at that time, however old it is.
            if (entry.lacksValues && entry.concerns(key) && revision > 0 && revision <= span.newest)
                steps.push_back(
                    {.range = KeyRange::single(entry.key), .at = {std::max(revision, span.oldest)}});
        }
    }
    return withoutValue(readSteps(store, std::move(steps)),
                        [run, end, whole](const std::vector<Entry> &read) {
                            ReadVersions versions;
                            for (const Entry &version : read)
                                versions.try_emplace({version.key, version.modRevision}, version);
                            while (whole->size() < end)
                                whole->append(withValuesFrom(versions, run.at(whole->size())));
                        });
}

/// Asks with the first key from `first` on that the user may read. The span is empty if there is none.
Call<HistorySpan> readSpanOfRun(KeyStore &store, const JournalRun &run, const QByteArray &key,
                                qsizetype first)
{
    while (first < run.size() && !(run.at(first).lacksValues && run.at(first).concerns(key)))
        ++first;
    if (first == run.size())
        return answered<HistorySpan>(HistorySpan());
    return chained<HistorySpan>(readHistorySpan(store, KeyRange::single(run.at(first).key)), &store,
                                [=, &store](const Result<HistorySpan> &span) {
                                    return !span && span.error().kind == ErrorKind::PermissionDenied
                                               ? readSpanOfRun(store, run, key, first + 1)
                                               : answered<HistorySpan>(span);
                                });
}

} // namespace

Call<JournalRun> readLackingValues(KeyStore &store, const JournalRun &run, const QByteArray &key)
{
    if (!run.summary().lacksValues || !store.features().history)
        return answered<JournalRun>(run);
    const auto readParts = [&store, run, key](const Result<HistorySpan> &span) {
        if (!span)
            return answered<JournalRun>(span.error());
        const auto whole = std::make_shared<JournalRun>(run.withoutEntries());
        return forEachCall(size_t((run.size() + entriesInPart - 1) / entriesInPart), 1, &store,
                           [=, &store](size_t) { return readPartOfRun(store, run, key, *span, whole); })
            .transform([whole](const Result<void> &read) {
                return read ? Result<JournalRun>(*whole) : read.error();
            });
    };
    return chained<JournalRun>(readSpanOfRun(store, run, key, 0), &store, readParts);
}

} // namespace etcdscope
