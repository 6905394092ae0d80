// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/access/accesstext.h"

#include "core/cluster/access/accessrules.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

namespace etcdscope {

QString AccessText::listed(const QStringList &shown, qsizetype count, const QString &separator)
{
    return count > shown.size()
               ? tr("%1 and %2 more").arg(shown.join(separator), formatNumber(count - shown.size()))
               : shown.join(separator);
}

QString AccessText::names(const QByteArrayList &names)
{
    QStringList shown;
    for (const QByteArray &name : names.mid(0, 8))
        shown += shortName(name);
    return listed(shown, names.size(), tr(", "));
}

QString AccessText::range(const KeyRange &range)
{
    const QString begin = shortName(range.begin);
    if (range == KeyRange::all())
        return tr("all keys");
    if (range.begin.isEmpty())
        return range.isEmpty() ? tr("an empty key") : tr("all keys before %1").arg(shortName(range.end));
    if (range.extent == KeyRange::Extent::Single)
        return tr("%1 (single key)").arg(begin);
    if (isPrefixRange(range))
        return tr("%1 (prefix)").arg(begin);
    return range.extent == KeyRange::Extent::OpenEnd
               ? tr("%1 and all later keys").arg(begin)
               : tr("%1 to %2 (exclusive)").arg(begin, shortName(range.end));
}

QString AccessText::ranges(const KeyRanges &ranges, size_t most)
{
    QStringList shown;
    for (size_t i = 0; i < std::min(ranges.size(), most); ++i)
        shown += range(ranges[i]);
    return listed(shown, qsizetype(ranges.size()), tr("; "));
}

QString AccessText::pitfall(const KeyRange &range, char separator)
{
    const QString begin = shortName(range.begin);
    if (range.isEmpty())
        return tr("This range is empty, so it has no effect.");
    if (range.extent == KeyRange::Extent::Single &&
        (range.begin.endsWith(separator) || range.begin.endsWith('*')))
        return tr("This covers only the key %1, not the keys below it.").arg(begin);
    if (isPrefixRange(range) && !range.begin.endsWith(separator))
        return tr("%1 does not end in “%2”, so it also covers keys such as %1-old.")
            .arg(begin, shortName(QByteArray(1, separator)));
    return {};
}

QString AccessText::uses(bool reads, bool writes)
{
    return reads && writes ? tr("read, write") : reads ? tr("read") : writes ? tr("write") : QString();
}

QString AccessText::difference(const QString &who, const AccessRights &before, const AccessRights &after)
{
    QStringList lines;
    const auto say = [&](const QString &sentence, const KeyRanges &keys) {
        if (!keys.isEmpty())
            lines += sentence.arg(who, ranges(keys, 50));
    };
    if (after.everything && !before.everything)
        return tr("%1 will be able to read and write all keys, and administer the cluster and its users.")
            .arg(who);
    if (before.everything && !after.everything)
        lines += tr("%1 will no longer be able to administer the cluster.").arg(who);
    say(tr("%1 gains read access: %2"), after.readable.minus(before.readable));
    say(tr("%1 gains write access: %2"), after.writable.minus(before.writable));
    say(tr("%1 loses read access: %2"), before.readable.minus(after.readable));
    say(tr("%1 loses write access: %2"), before.writable.minus(after.writable));
    return lines.isEmpty() ? tr("The access of %1 does not change.").arg(who) : lines.join(u'\n');
}

} // namespace etcdscope
