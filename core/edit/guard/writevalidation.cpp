// SPDX-License-Identifier: Apache-2.0
#include "core/edit/guard/writevalidation.h"

#include "core/base/chained.h"
#include "core/base/onworker.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "core/store/readsteps.h"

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

/// Appends the nearest keys before and after `key`.
void appendNeighbours(const KeyIndex &index, const QByteArray &key, std::vector<QByteArray> &names)
{
    constexpr int maxDistance = 50; // rows, which may be folders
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

Call<ProblemReport> validateWrites(KeySpace &keys, std::vector<Write> writes)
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
            isChecked(writes[i]) && !folders.contains(folder)) {
            folders += folder;
            appendNeighbours(keys.index(), writes[i].key, names);
        }
    }
    const auto all = std::make_shared<const std::vector<Write>>(std::move(writes));
    return chained<ProblemReport>(
        readNeighbours(keys, names), &keys, [=, &keys](const Result<std::vector<Entry>> &read) {
            // The call's continuation holds the only reference, so the worker notices when the call has
            // ended.
            const auto wanted = std::make_shared<bool>();
            const auto work = [=, isWanted = std::weak_ptr(wanted), entries = *read,
                               rules = keys.preferences().rules()] {
                const SiblingsByFolder siblings = siblingsOf(entries, rules, separator);
                ProblemReport report;
                for (const Write &write : *all) {
                    if (isWanted.expired())
                        break;
                    if (isChecked(write))
                        report.add(write.key, validate({write.value, rules.ruleOf(write.key).encoding,
                                                        write.expected ? std::optional(write.expected->value)
                                                                       : std::nullopt,
                                                        siblings.value(folderOfKey(write.key, separator))})
                                                  .problems);
                }
                return report;
            };
            return onWorker<ProblemReport>(&keys, work).transform([wanted](Result<ProblemReport> report) {
                return report;
            });
        });
}

} // namespace etcdscope
