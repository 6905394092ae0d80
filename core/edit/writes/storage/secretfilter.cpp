// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/secretfilter.h"

#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/valuesecrets.h"
#include "core/values/kubernetes/secretmarks.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QRegularExpression>

#include <utility>

namespace etcdscope {

namespace {

/// Finds each key and its quoted value in the text of a transaction, and checks them for secrets.
bool transactionHoldsSecret(const SecretRules *rules, const QString &text)
{
    static const QRegularExpression keyAndValue(QStringLiteral(
        R"re(\b(?:put|val|value)[\s(]+(?:--\S*\s+)*(?|"([^"]*)"|'([^']*)'|([^\s)]+))[ \t)=!<>]*["']?(.*))re"));
    const auto unescaped = [](const QString &part) {
        return part.toUtf8().replace("\\\"", "\"").replace("\\n", "\n").replace("\\t", "\t");
    };
    for (const QRegularExpressionMatch &match : keyAndValue.globalMatch(text)) {
        if (mayHaveSecret(match.captured(1).toUtf8(), unescaped(match.captured(2)), rules))
            return true;
    }
    return mayHaveSecret({}, unescaped(text), rules);
}

} // namespace

bool hasValues(const JournalEntry &entry)
{
    return (entry.before && !entry.before->value.isEmpty()) || (entry.after && !entry.after->isEmpty());
}

void dropValues(JournalEntry &entry)
{
    entry.lacksValues = entry.lacksValues || hasValues(entry);
    if (entry.before)
        entry.before->value.clear();
    if (entry.after)
        entry.after->clear();
}

JournalRun withoutValues(const JournalRun &run, const std::function<bool(const JournalEntry &)> &isChosen)
{
    JournalRun rest = run.withoutEntries();
    for (qsizetype i = 0; i < run.size(); ++i) {
        JournalEntry entry = run.at(i);
        if (isChosen(entry))
            dropValues(entry);
        rest.append(std::move(entry));
    }
    return rest;
}

bool SecretFilter::withholds(const QByteArray &name, const QByteArray &value) const
{
    if (keepsAll || value.isEmpty() || isEncrypted(value))
        return false;
    // The key decides, because a compressed or binary value does not have the masked bytes as they are.
    const auto hasSecret = [&] {
        return (masks && masks->wasUsedFor(name)) || mayHaveSecret(name, value, rules.get());
    };
    return (isClearSecret(name, value) || (!key && hasSecret())) && !stored.contains(value);
}

bool SecretFilter::withholds(const NewKeyDraft &form) const
{
    return withholds(form.name.toUtf8(), form.value) ||
           (masks && !masks->of({}).isEmpty() && withholds({}, form.value));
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
    if (keepsAll)
        return false;
    const bool hasSecret = quotesSecret(text) || (!key && transactionHoldsSecret(rules.get(), text));
    return hasSecret && !stored.contains(text.toUtf8());
}

StagedChanges SecretFilter::withoutSecrets(const StagedChanges &changes) const
{
    StagedChanges rest = changes;
    const qsizetype removed = rest.removeIf([this](const SharedChange &change) {
        const Write &write = change->write;
        return withholds(write.key, write.value) ||
               (write.expected && withholds(write.key, write.expected->value));
    });
    return removed == 0 ? changes : inOrder(std::move(rest));
}

JournalRun SecretFilter::withoutSecrets(const JournalRun &run, const FilteredRun &former) const
{
    QSet<QByteArray> keys;
    for (qsizetype i = 0; i < run.size(); ++i) {
        const JournalEntry &entry = run.at(i);
        const JournalEntry *const seen = i < former.whole.size() ? &former.whole.at(i) : nullptr;
        const bool isKnown = seen && seen->key == entry.key && seen->before == entry.before &&
                             seen->after == entry.after && !(masks && masks->wasUsedFor(entry.key));
        if (isKnown ? former.storable.at(i).lacksValues && !entry.lacksValues : withholds(entry))
            keys.insert(entry.key);
    }
    const auto hasSecret = [&keys](const JournalEntry &entry) {
        return keys.contains(entry.key) || keys.contains(entry.partner);
    };
    return keys.isEmpty() ? run : withoutValues(run, hasSecret);
}

} // namespace etcdscope
