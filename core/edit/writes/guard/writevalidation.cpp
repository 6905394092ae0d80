// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/guard/writevalidation.h"

#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/staging.h"
#include "core/store/readsteps.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/preferences/preferences.h"

#include <QPointer>
#include <QSet>
#include <QTimer>

namespace etcdscope {

namespace {

using SiblingsByFolder = QHash<QByteArray, Siblings>;

constexpr qsizetype maxSiblingFolders = 16;
constexpr int siblingTimeout = 3'000; // ms

QByteArray folderOfKey(const QByteArray &key, char separator)
{
    return key.left(directorySize(key, separator));
}

void appendNeighbours(const KeyIndex &index, const QByteArray &key, std::vector<QByteArray> &names)
{
    constexpr int maxDistance = 50; // rows searched in each direction; subfolders count too
    const QByteArray folder = folderOfKey(key, index.separator());
    const std::optional<DirectoryId> directory = index.findDirectory(folder);
    if (!directory)
        return;
    const int middle = index.lowerBound(*directory, key.mid(folder.size()));
    const size_t enough = names.size() + Siblings::maxKeys;
    for (int step = 0; step < 2 * maxDistance && names.size() < enough; ++step) {
        const RowRef at{*directory, step % 2 == 0 ? middle + step / 2 : middle - 1 - step / 2};
        if (at.row >= 0 && at.row < index.rowCount(*directory) && !index.row(at).isDirectory() &&
            index.key(at) != key)
            names.push_back(index.key(at));
    }
}

/// Answers with no entries after an error or the timeout.
Call<std::vector<Entry>> readNeighbours(KeySpace &keys, const std::vector<QByteArray> &names)
{
    if (names.empty())
        return answered<std::vector<Entry>>(std::vector<Entry>());
    const Promise<std::vector<Entry>> promise;
    auto *const deadline = new QTimer(&keys);
    const auto finish = [promise, deadline](std::vector<Entry> entries) {
        deadline->deleteLater();
        promise.finish(std::move(entries));
    };
    promise.onCancel([timer = QPointer(deadline)] { delete timer; });
    QObject::connect(deadline, &QTimer::timeout, deadline, [finish] { finish({}); });
    QObject::connect(&keys, &KeySpace::closing, deadline, [deadline] { delete deadline; });
    deadline->start(siblingTimeout);
    letFinish(readKeys(keys.store(), names), deadline, [finish](const Result<std::vector<Entry>> &read) {
        finish(read ? *read : std::vector<Entry>());
    });
    return promise.call();
}

SiblingsByFolder siblingsOf(const std::vector<Entry> &entries, const FormatRules &rules, char separator)
{
    SiblingsByFolder siblings;
    for (const Entry &entry : entries)
        siblings[folderOfKey(entry.key, separator)].add(entry.value, rules.ruleOf(entry.key).encoding);
    return siblings;
}

} // namespace

Call<Siblings> readSiblings(KeySpace &keys, const QByteArray &key)
{
    std::vector<QByteArray> names;
    appendNeighbours(keys.index(), key, names);
    return chained<Siblings>(
        readNeighbours(keys, names), &keys, [&keys, key](const Result<std::vector<Entry>> &read) {
            return onWorker<Siblings>(&keys, [key, entries = *read, rules = keys.preferences().rules(),
                                              separator = keys.index().separator()] {
                return siblingsOf(entries, rules, separator).value(folderOfKey(key, separator));
            });
        });
}

Entry entryOf(const Write &write)
{
    const bool losesLease = write.timeToLive.kind == TimeToLive::Kind::None && write.lease.id == 0;
    return {.key = write.key,
            .value = write.valueAfter().value_or(QByteArray()),
            .lease = write.timeToLive.kind == TimeToLive::Kind::Seconds ? AppCheck::newLease
                     : losesLease                                       ? 0
                                                                        : write.leaseAfter()};
}

AppCheck AppCheck::of(const StagedChanges &changes, const StagedChanges &earlier)
{
    const auto collect = [changes, earlier] {
        std::vector<Entry> written;
        std::vector<KeyRange> removed;
        for (const StagedChanges &list : {earlier, changes}) {
            for (const SharedChange &change : list) {
                if (change->write.wanted == Write::Wanted::Gone)
                    removed.push_back(KeyRange::single(change->write.key));
                else if (!change->write.isDirectory())
                    written.push_back(entryOf(change->write));
            }
        }
        return AppChanges{.removed = KeyRanges(std::move(removed)), .written = std::move(written)};
    };
    return {changes.isEmpty()
                ? KeyRanges()
                : KeyRange::span(changes.first()->write.key, successorOf(changes.last()->write.key)),
            collect, changes.size() + earlier.size()};
}

AppCheck AppCheck::ofRemoval(const KeyRanges &keys)
{
    return {keys, [keys] { return AppChanges{.removed = keys}; }, 1, true};
}

bool AppCheck::mayAffectKnownApp(const KeySpace &keys) const
{
    const AppChecker *const checker = keys.appChecker();
    return checker && checker->knownAppMayOwnKeys(bounds);
}

bool AppCheck::isWorthRunning(const KeySpace &keys) const
{
    constexpr qsizetype few = 1'000;
    const bool writesFewKeys = !onlyRemoves && !bounds.isEmpty() && count <= few;
    return mayAffectKnownApp(keys) || (keys.appChecker() && writesFewKeys);
}

Call<AppProblems> AppCheck::run(KeySpace &keys) const
{
    AppChecker *const checker = keys.appChecker();
    if (checker && count <= maxCount && !bounds.isEmpty())
        return chained<AppProblems>(
            onWorker<AppChanges>(checker, changes), checker,
            [checker](Result<AppChanges> made) { return checker->checkAgainstAppRules(std::move(*made)); });
    AppProblems problems;
    if (mayAffectKnownApp(keys))
        problems[bounds.front().begin] +=
            {.kind = Problem::Kind::NotChecked, .app = {AppFinding::Cause::Unread}};
    return answered<AppProblems>(problems);
}

Problems takeProblems(AppProblems &apps, const QByteArray &key, const Problems &general)
{
    const auto found = apps.extract(key);
    if (!found)
        return general;
    const auto isKnownName = [&found](const Problem &one) {
        return one.kind == Problem::Kind::NearMissName &&
               std::ranges::any_of(found.mapped(), [&one](const Problem &known) {
                   return known.kind == one.kind && known.field == one.field;
               });
    };
    Problems all = withAppProblems(general, found.mapped());
    all.removeIf(isKnownName);
    return all;
}

void addWriteProblems(const Write &write, const Encoding &encoding, const Siblings &siblings,
                      AppProblems &apps, ProblemReport &report, CheckMode mode, const StopToken &stop)
{
    const std::optional<QByteArray> previous =
        write.expected ? std::optional(write.expected->value) : std::nullopt;
    Problems problems = takeProblems(
        apps, write.key,
        write.isVerbatim ? Problems()
                         : validate({write.value, encoding, previous, siblings, {}, mode}, stop).problems);
    if (write.losesExpiry())
        problems += {.kind = Problem::Kind::LostLease};
    report.add(write.key, problems);
}

void addWriteToReport(const Write &write, const Encoding &encoding, const Siblings &siblings,
                      AppProblems &apps, ProblemReport &report, CheckMode mode, const StopToken &stop)
{
    addWriteProblems(write, encoding, siblings, apps, report, mode, stop);
    if (write.expected && !stop.isStopped())
        report.changedSecrets += countChangedSecrets(write.expected->value, write.value, encoding);
}

Call<ProblemReport> validateChanges(KeySpace &keys, const StagedChanges &changes, Call<AppProblems> apps,
                                    const QByteArray &prefix, CheckMode mode)
{
    return chained<ProblemReport>(
        onWorker<std::vector<Write>>(&keys, [changes, prefix] { return writesToValidate(changes, prefix); }),
        &keys,
        [&keys, prefix, mode,
         checking = std::make_shared<Call<AppProblems>>(std::move(apps))](Result<std::vector<Write>> writes) {
            return validateWrites(keys, std::move(*writes), std::move(*checking), prefix, mode);
        });
}

Call<ProblemReport> validateRun(KeySpace &keys, std::shared_ptr<const Writes> writes)
{
    const auto collect = [writes = std::move(writes)] {
        StagedChanges changes;
        for (quint32 group = 0; writes->hasValues() && group < writes->size(); ++group) {
            for (Write &write : writes->at(group)) {
                if (!write.onlyCompares())
                    changes += sharedChange({std::move(write)});
            }
        }
        return inOrder(std::move(changes));
    };
    return chained<ProblemReport>(
        onWorker<StagedChanges>(&keys, collect), &keys, [&keys](const Result<StagedChanges> &changes) {
            return validateChanges(keys, *changes, AppCheck::of(*changes).run(keys));
        });
}

Call<ProblemReport> validateWrites(KeySpace &keys, std::vector<Write> writes, Call<AppProblems> apps,
                                   const QByteArray &prefix, CheckMode mode)
{
    const auto isChecked = [](const Write &write) {
        return write.wanted == Write::Wanted::Value && write.partner.isEmpty() &&
               !(write.expected && write.expected->value == write.value);
    };
    const char separator = keys.index().separator();
    std::vector<QByteArray> names;
    QSet<QByteArray> folders;
    for (size_t i = 0; i < std::min<size_t>(writes.size(), 10'000) && folders.size() < maxSiblingFolders;
         ++i) {
        if (const QByteArray folder = folderOfKey(writes[i].key, separator);
            isChecked(writes[i]) && !writes[i].isVerbatim && !folders.contains(folder)) {
            folders += folder;
            appendNeighbours(keys.index(), writes[i].key, names);
        }
    }
    const auto all = std::make_shared<const std::vector<Write>>(std::move(writes));
    const auto found = std::make_shared<AppProblems>();
    const auto reading = std::make_shared<Call<std::vector<Entry>>>(readNeighbours(keys, names));
    const auto awaitSiblings = [found, reading](Result<AppProblems> problems) {
        *found = std::move(*problems);
        return std::move(*reading);
    };
    return chained<ProblemReport>(
        chained<std::vector<Entry>>(std::move(apps), &keys, awaitSiblings), &keys,
        [=, &keys](const Result<std::vector<Entry>> &read) {
            const auto work = [=, entries = *read,
                               rules = keys.preferences().rules()](const StopToken &stop) {
                const SiblingsByFolder siblings = siblingsOf(entries, rules, separator);
                AppProblems ofApps = std::move(*found);
                ProblemReport report;
                for (const Write &write : *all) {
                    if (stop.isStopped())
                        break;
                    if (isChecked(write))
                        addWriteToReport(write, rules.ruleOf(write.key).encoding,
                                         siblings.value(folderOfKey(write.key, separator)), ofApps, report,
                                         mode, stop);
                }
                for (const auto &[key, problems] : ofApps)
                    report.add(key, key.startsWith(prefix) ? problems : Problems());
                return report;
            };
            return onWorker<ProblemReport>(&keys, work);
        });
}

} // namespace etcdscope
