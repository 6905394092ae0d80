// SPDX-License-Identifier: Apache-2.0
#include "core/edit/secretfilter.h"

#include "core/kubernetes/secretmarks.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

bool SecretFilter::withholds(const QByteArray &key, const QByteArray &value) const
{
    return !keepsAll && isClearSecret(key, value) && !stored.contains(value);
}

bool SecretFilter::withholds(const Draft &draft) const
{
    return withholds(draft.key, draft.base.value) || withholds(draft.key, draft.value) ||
           (draft.unencodedText && withholds(draft.key, *draft.unencodedText));
}

bool SecretFilter::withholds(const JournalEntry &entry) const
{
    return (entry.before && withholds(entry.key, entry.before->value)) ||
           (entry.after && withholds(entry.key, *entry.after));
}

bool SecretFilter::withholdsTemplate(const QString &text) const
{
    return !keepsAll && quotesSecret(text) && !stored.contains(text.toUtf8());
}

StagedChanges SecretFilter::passed(const StagedChanges &changes) const
{
    StagedChanges rest = changes;
    const qsizetype removed = rest.removeIf([this](const SharedChange &change) {
        const Write &write = change->write;
        return withholds(write.key, write.value) ||
               (write.expected && withholds(write.key, write.expected->value));
    });
    return removed == 0 ? changes : inOrder(std::move(rest));
}

JournalRun SecretFilter::passed(const JournalRun &run) const
{
    QSet<QByteArray> keys;
    for (qsizetype i = 0; i < run.size(); ++i) {
        if (withholds(run.at(i)))
            keys.insert(run.at(i).key);
    }
    if (keys.isEmpty())
        return run;
    JournalRun rest = run;
    rest.removeEntries();
    for (qsizetype i = 0; i < run.size(); ++i) {
        const JournalEntry &entry = run.at(i);
        if (!keys.contains(entry.key) && !keys.contains(entry.partner)) {
            rest.append(entry);
        } else if (!entry.after || entry.partner.isEmpty()) { // a renaming counts once
            rest.withheld += entry.key;
            ++rest.missing;
        }
    }
    if (!run.isTakenBack()) // or the rest would pass for undone
        rest.takenBack = std::min<qint64>(run.takenBack, std::max<qsizetype>(rest.size() - 1, 0));
    return rest;
}

} // namespace etcdscope
