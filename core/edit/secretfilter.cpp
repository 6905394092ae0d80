// SPDX-License-Identifier: Apache-2.0
#include "core/edit/secretfilter.h"

#include "core/kubernetes/secretmarks.h"
#include "core/kubernetes/valuemarks.h"
#include "core/values/keptmasks.h"
#include "core/values/secret.h"
#include "core/values/secretrules.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Finds each key and its quoted value in the text of a transaction, and checks them for secrets.
bool transactionHoldsSecret(const SecretRules &rules, const QString &text)
{
    static const QRegularExpression keyAndValue(QStringLiteral(
        R"re(\b(?:put|val|value)[\s(]+(?:--\S*\s+)*(?|"([^"]*)"|'([^']*)'|([^\s)]+))[ \t)=!<>]*["']?(.*))re"));
    const auto unescaped = [](const QString &part) {
        return part.toUtf8().replace("\\\"", "\"").replace("\\n", "\n").replace("\\t", "\t");
    };
    for (const QRegularExpressionMatch &match : keyAndValue.globalMatch(text)) {
        if (rules.holdsSecret(match.captured(1).toUtf8(), unescaped(match.captured(2))))
            return true;
    }
    return rules.holdsSecret({}, unescaped(text));
}

} // namespace

bool SecretFilter::withholds(const QByteArray &name, const QByteArray &value) const
{
    if (keepsAll || value.isEmpty() || isEncrypted(value))
        return false;
    // The key decides, because a compressed or binary value does not have the masked bytes as they are.
    const auto hasSecret = [&] {
        return (masks && masks->wasUsedFor(name)) || holdsSecretQuickly(rules, name, value);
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
    const bool hasSecret =
        quotesSecret(text) || (!key && transactionHoldsSecret(rules ? *rules : SecretRules(), text));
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

JournalRun SecretFilter::withoutSecrets(const JournalRun &run) const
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
        } else if (!entry.after || entry.partner.isEmpty()) { // count a rename once, by its old name
            rest.withheld += entry.key;
            ++rest.missing;
        }
    }
    // With entries dropped, cap the number of undone ones, or a partly undone run would look fully undone.
    if (!run.isTakenBack())
        rest.takenBack = std::min<qint64>(run.takenBack, std::max<qsizetype>(rest.size() - 1, 0));
    return rest;
}

} // namespace etcdscope
