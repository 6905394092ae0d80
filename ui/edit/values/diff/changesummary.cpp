// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/diff/changesummary.h"

#include "core/values/content/compare/difference.h"
#include "core/values/content/compare/otherchanges.h"
#include "core/values/content/secrets/secret.h"
#include "ui/text/formatname.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

QStringList namesOfOtherChanges(const ChangedFields &fields)
{
    const OtherChanges changes = otherChanges(fields);
    const std::pair<bool, QString> kinds[] = {
        {!changes.encodings[0].isEmpty(),
         ChangeSummary::tr("encoding (%1 → %2)")
             .arg(formatName(changes.encodings[0]), formatName(changes.encodings[1]))},
        {!changes.lineEnds[0].isEmpty(),
         ChangeSummary::tr("line endings (%1 → %2)")
             .arg(QLatin1String(changes.lineEnds[0]), QLatin1String(changes.lineEnds[1]))},
        {changes.byteOrderMark, ChangeSummary::tr("byte order mark")},
        {changes.comments, ChangeSummary::tr("comments")},
        {fields.isReordered, ChangeSummary::tr("field order")},
        {changes.whitespace, ChangeSummary::tr("whitespace")},
        {changes.spelling, ChangeSummary::tr("quoting or notation")},
        {changes.finalNewline, ChangeSummary::tr("final newline")},
        {fields.omitsBookkeeping, ChangeSummary::tr("Kubernetes bookkeeping")}};
    QStringList names;
    for (const auto &[isChanged, name] : kinds) {
        if (isChanged)
            names += name;
    }
    if (names.isEmpty() && fields.hasFields && fields.count == 0)
        names += ChangeSummary::tr("formatting");
    return names;
}

int changedLinesOf(const Difference &difference)
{
    qsizetype lines = 0;
    for (const DifferenceBlock &block : difference.blocks)
        lines += block.equal ? 0 : std::max(block.left.count, block.right.count);
    return int(lines);
}

/// Counts the secrets in a masked text. Masks with only whitespace between them are one multi-line secret.
qsizetype countMaskedSecrets(QByteArray text)
{
    text.replace(changedSecretMark, "");
    const QByteArrayView mask(secretMask);
    qsizetype count = 0;
    for (qsizetype done = 0, at = text.indexOf(mask); at >= 0; at = text.indexOf(mask, done)) {
        if (count == 0 || !QByteArrayView(text).sliced(done, at - done).trimmed().isEmpty())
            ++count;
        done = at + mask.size();
    }
    return count;
}

} // namespace

ChangeSummary ChangeSummary::of(const QByteArray &before, const QByteArray &after, const Encoding &encoding,
                                const Difference &difference)
{
    ChangeSummary summary;
    if (before == after) {
        summary.title = tr("No changes");
        return summary;
    }
    summary.title = difference.binary || difference.coarse
                        ? tr("Value changed")
                        : tr("%Ln line(s) changed", nullptr, changedLinesOf(difference));
    if (after.count(secretMask) > before.count(secretMask))
        summary.remarks += tr("The new value has the dots of a mask as real text. They are not the secret.");
    if (before.isEmpty() || after.isEmpty())
        return summary;
    const ChangedFields changed = changedFields(before, after, encoding, maxFields);
    if (changed.hasFields) {
        summary.title =
            changed.count > 0 ? tr("%Ln field(s) changed", nullptr, changed.count) : tr("No fields changed");
    }
    summary.fields = changed.first;
    summary.moreFields = changed.count - int(changed.first.size());
    if (const QStringList names = namesOfOtherChanges(changed); !names.isEmpty()) {
        summary.remarks += (changed.count > 0 ? tr("Also changed: %1") : tr("Changed: %1"))
                               .arg(names.join(tr(", ", "between the items of a list")));
    }
    return summary;
}

void ChangeSummary::addRemarksOnChangedSecrets(const Difference &masked)
{
    const auto isUnnamed = [this](SecretChange kind, qsizetype count) {
        return count > std::ranges::count(std::as_const(fields), kind, &FieldChange::secret);
    };
    const qsizetype added = countMaskedSecrets(masked.right) - countMaskedSecrets(masked.left);
    if (isUnnamed(SecretChange::Added, added))
        remarks.prepend(tr("%Ln secret(s) added", nullptr, int(added)));
    if (isUnnamed(SecretChange::Changed, masked.changedSecrets))
        remarks.prepend(tr("%Ln secret(s) changed", nullptr, int(masked.changedSecrets)));
    if (isUnnamed(SecretChange::Deleted, -added))
        remarks.prepend(tr("%Ln secret(s) deleted", nullptr, int(-added)));
}

QString ChangeSummary::changeLabel(const FieldChange &change)
{
    switch (change.secret) {
    case SecretChange::Added:
        return tr("secret added");
    case SecretChange::Changed:
        return tr("secret changed");
    case SecretChange::Deleted:
        return tr("secret deleted");
    case SecretChange::None:
        break;
    }
    return !change.before ? tr("added", "a field") : !change.after ? tr("removed", "a field") : QString();
}

} // namespace etcdscope
