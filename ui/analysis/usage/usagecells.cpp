// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagecells.h"

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"

#include <QString>
#include <QStringList>

#include <algorithm>
#include <climits>
#include <cmath>

namespace etcdscope {

namespace {

int cellCount(qint64 count)
{
    return int(std::min<qint64>(count, INT_MAX));
}

} // namespace

QString UsageCells::title(UsageColumn column, const UsageGrouping &grouping)
{
    if (column != UsageColumn::Name) // in the order of UsageColumn
        return QStringList{tr("Keys"),      tr("Current"),      tr("Old revisions"), tr("Revisions"),
                           tr("Deleted"),   tr("Key overhead"), tr("Total"),         tr("Writes/s"),
                           tr("Deletes/s"), tr("Written"),      tr("Last 60 min")}
            .value(int(column) - int(UsageColumn::Keys));
    switch (grouping.kind) {
    case UsageGrouping::Kind::Folder:
        break;
    case UsageGrouping::Kind::Level:
        return tr("Level %1").arg(grouping.level);
    case UsageGrouping::Kind::Subject:
        return grouping.subject.text();
    case UsageGrouping::Kind::ObjectKind:
        return tr("Kind");
    case UsageGrouping::Kind::Namespace:
        return tr("Namespace");
    case UsageGrouping::Kind::Writer:
        return tr("Writer");
    }
    return tr("Folder");
}

QString UsageCells::explanation(UsageColumn column)
{
    switch (column) {
    case UsageColumn::Name:
        return tr("Group, sort and choose columns");
    case UsageColumn::Current:
        return tr("Current key values");
    case UsageColumn::Old:
        return tr("Previous values of existing keys");
    case UsageColumn::Revisions:
        return tr("Number of old revisions, including deleted keys");
    case UsageColumn::Deleted:
        return tr("Values of deleted keys");
    case UsageColumn::Overhead:
        return tr("The part of the overhead that these keys cause: names, metadata and unfilled pages");
    case UsageColumn::Total:
        return tr("Current values, old revisions, deleted keys and key overhead");
    case UsageColumn::Keys:
        return tr("Number of existing keys");
    case UsageColumn::Writes:
    case UsageColumn::Deletes:
    case UsageColumn::Bytes:
        return tr("The average of the last minute. Groups and filtered folders have no rates.");
    case UsageColumn::Trend:
        return tr("Bytes per second. Each line has its own scale.");
    }
    return {};
}

double UsageCells::number(const UsageFigures &figures, const Rate &rate, UsageColumn column)
{
    switch (column) {
    case UsageColumn::Name:
        break;
    case UsageColumn::Current:
        return double(figures.currentBytes);
    case UsageColumn::Old:
        return double(figures.oldBytes);
    case UsageColumn::Revisions:
        return double(figures.oldRevisions);
    case UsageColumn::Deleted:
        return double(figures.deletedBytes);
    case UsageColumn::Overhead:
        return double(figures.overheadBytes);
    case UsageColumn::Total:
        return double(figures.storedBytes());
    case UsageColumn::Keys:
        return double(figures.keys);
    case UsageColumn::Writes:
        return rate ? rate->now.writes : 0;
    case UsageColumn::Deletes:
        return rate ? rate->now.deletes : 0;
    case UsageColumn::Bytes:
        return rate ? rate->now.bytes : 0;
    case UsageColumn::Trend:
        return rate ? rate->hour.bytes : 0;
    }
    return 0;
}

QString UsageCells::text(const UsageNode &node, const Rate &rate, UsageColumn column)
{
    if (column == UsageColumn::Name)
        return usageRowName(*node.row, node.prefix());
    if (column == UsageColumn::Current && node.unlisted)
        return QStringLiteral("?");
    if (column >= UsageColumn::Writes && column != UsageColumn::Trend && rate && rate->isUnknown)
        return QStringLiteral("?");
    const double value = number(node.row->figures, rate, column);
    const bool isEmptyValue = column == UsageColumn::Current && node.row->figures.keys > 0;
    if ((value <= 0 && !isEmptyValue) || column == UsageColumn::Trend)
        return {};
    if (column == UsageColumn::Revisions || column == UsageColumn::Keys)
        return formatNumber(qint64(value));
    if (column == UsageColumn::Writes || column == UsageColumn::Deletes)
        return perSecondText(value);
    return column == UsageColumn::Bytes ? tr("%1/s").arg(byteRateText(value)) : formatSize(qint64(value));
}

QString UsageCells::details(const UsageNode &node, const Rate &rate, UsageColumn column, bool isExact)
{
    if (column >= UsageColumn::Writes)
        return rate ? rateDetails(*rate) : tr("Rates are known only for single keys and whole folders.");
    if (column == UsageColumn::Name) {
        const bool isWritten = rate && rate->hour.writes + rate->hour.deletes > 0;
        return usageRowName(*node.row) + u'\n' + sizeDetails(node, isExact) +
               (isWritten ? u'\n' + rateDetails(*rate) : QString());
    }
    if (node.unlisted || column == UsageColumn::Revisions || column == UsageColumn::Keys)
        return sizeDetails(node, isExact);
    const QString size = formatExactSize(qint64(number(node.row->figures, rate, column)));
    return isExact || column == UsageColumn::Current ? size : tr("%1, estimated").arg(size);
}

QString UsageCells::largestPartText(const UsageFigures &figures)
{
    const qint64 most =
        std::max({figures.currentBytes, figures.oldBytes, figures.deletedBytes, figures.overheadBytes});
    if (most == figures.oldBytes)
        return tr("%Ln old revision(s)", nullptr, cellCount(figures.oldRevisions - figures.deletedRevisions));
    if (most == figures.deletedBytes || figures.keys == 0)
        return tr("%Ln deleted key(s)", nullptr, cellCount(figures.deletedKeys));
    return most == figures.currentBytes ? keysText(figures.keys)
                                        : tr("%1, mostly overhead").arg(keysText(figures.keys));
}

QString UsageCells::sizeDetails(const UsageNode &node, bool isExact)
{
    if (node.unlisted)
        return tr("Size unknown: this is new, or was too small for its own row.");
    const UsageFigures &figures = node.row->figures;
    QStringList lines{tr("Current: %1 in %2").arg(formatSize(figures.currentBytes), keysText(figures.keys))};
    if (figures.oldBytes > 0)
        lines += tr("Old revisions: %1").arg(formatSize(figures.oldBytes));
    if (figures.deletedKeys > 0)
        lines += tr("Deleted: %1 in %2").arg(formatSize(figures.deletedBytes), keysText(figures.deletedKeys));
    if (figures.oldRevisions > 0)
        lines += tr("Number of old revisions: %1").arg(formatNumber(figures.oldRevisions));
    lines += tr("Key overhead: %1").arg(formatSize(figures.overheadBytes));
    if (!isExact)
        lines += tr("Everything except current values is estimated.");
    return lines.join(u'\n');
}

QString UsageCells::rateDetails(const WriteRate &rate)
{
    const auto line = [](const QString &words, const WriteRate::Rates &rates) {
        return words.arg(perSecondText(rates.writes), perSecondText(rates.deletes),
                         byteRateText(rates.bytes));
    };
    QStringList lines{
        rate.isUnknown ? tr("Now: unknown, because the keys are not live")
                       : line(tr("Now: %1 writes, %2 deletes and %3 per second"), rate.now),
        line(tr("Last hour (as observed): %1 writes, %2 deletes and %3 per second"), rate.hour)};
    if (rate.uncertainWrites > 0)
        lines += tr("Up to %Ln more write(s) may not be counted.", nullptr, cellCount(rate.uncertainWrites));
    if (rate.lease != 0)
        lines += tr("Last written with lease %1").arg(QString::number(quint64(rate.lease), 16));
    return lines.join(u'\n');
}

} // namespace etcdscope
