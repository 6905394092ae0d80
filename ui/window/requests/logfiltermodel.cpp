// SPDX-License-Identifier: Apache-2.0
#include "ui/window/requests/logfiltermodel.h"

#include "core/base/printable.h"
#include "core/models/operationlogmodel.h"
#include "core/text/naturalorder.h"
#include "ui/text/format.h"
#include "ui/text/timetext.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/requests/operationtext.h"

#include <QGuiApplication>

#include <tuple>

namespace etcdscope {

using Column = OperationLogModel::Column;

LogFilterModel::LogFilterModel(OperationLogModel &log, QObject *parent)
    : QSortFilterProxyModel(parent)
    , m_log(log)
{
    setSourceModel(&log);
}

void LogFilterModel::filterAgain()
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    beginFilterChange();
    endFilterChange();
#else
    invalidateFilter();
#endif
}

void LogFilterModel::setShowBackground(bool show)
{
    if (m_showBackground == show)
        return;
    m_showBackground = show;
    filterAgain();
}

void LogFilterModel::setWritesOnly(bool only)
{
    m_writesOnly = only;
    filterAgain();
}

void LogFilterModel::setFilter(const TextFilter &filter)
{
    m_filter = filter;
    filterAgain();
}

void LogFilterModel::sort(int column, Qt::SortOrder order)
{
    QSortFilterProxyModel::sort(column, order);
    emit headerDataChanged(Qt::Horizontal, 0, Column::ColumnCount - 1);
}

/// Compares the operations and not their texts, which would take too long to make for a full log.
bool LogFilterModel::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    const Operation &one = m_log.operation(left.row());
    const Operation &other = m_log.operation(right.row());
    const auto call = [](const Operation &of) {
        return std::tuple(QByteArrayView(of.method), of.txn && of.mutates ? int(of.txn->kind) : -1);
    };
    const auto result = [](const Operation &of) {
        return std::tuple(of.error && !of.cancelled ? int(of.error->kind) : -1, of.cancelled, of.running,
                          of.txn && of.txn->compareFailed);
    };
    switch (Column(left.column())) {
    case Column::Call:
        return call(one) < call(other);
    case Column::Key:
        return compareNaturally(one.key, other.key) < 0;
    case Column::Revision:
        return one.revision < other.revision;
    case Column::Duration:
        return one.duration < other.duration;
    case Column::Result:
        return result(one) < result(other);
    default:
        return one.id < other.id;
    }
}

QVariant LogFilterModel::data(const QModelIndex &index, int role) const
{
    switch (role) {
    case Qt::DisplayRole:
        return display(index);
    case Qt::ToolTipRole:
        return plainToolTip(toolTip(index).toString());
    case Qt::TextAlignmentRole:
        if (index.column() == Column::Revision || index.column() == Column::Duration)
            return numberAlignment;
        return {};
    case Qt::FontRole:
        return index.column() == Column::Key ? QVariant(monospaceFont()) : QVariant();
    case Qt::ForegroundRole: {
        const Operation &operation = m_log.operation(mapToSource(index).row());
        if (index.column() == Column::Result && operation.error && !operation.cancelled)
            return toneText(QGuiApplication::palette(), Tone::Error);
        return {};
    }
    default:
        return QSortFilterProxyModel::data(index, role);
    }
}

QVariant LogFilterModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole) {
        const bool number = section == Column::Revision || section == Column::Duration;
        return number ? numberAlignment : int(Qt::AlignLeft) | int(Qt::AlignVCenter);
    }
    if (role == Qt::InitialSortOrderRole) // the newest, the slowest and the failed ones come first
        return int(section == Column::Call || section == Column::Key ? Qt::AscendingOrder
                                                                     : Qt::DescendingOrder);
    if (role != Qt::DisplayRole)
        return {};
    const QString title =
        QStringList{tr("Time"), tr("Request"), tr("Key"), tr("Revision"), tr("Duration"), tr("Result")}.value(
            section);
    return section == sortColumn() ? QString(title + sortArrow(sortOrder())) : title;
}

bool LogFilterModel::filterAcceptsRow(int sourceRow, const QModelIndex &) const
{
    const Operation &operation = m_log.operation(sourceRow);
    if (!m_showBackground && OperationLogModel::isBackground(operation))
        return false;
    const bool isRenewal = operation.isAutomatic && (operation.method.endsWith("/LeaseKeepAlive") ||
                                                     operation.method.startsWith("v2 PUT"));
    if (m_writesOnly && (!operation.mutates || isRenewal))
        return false;
    if (m_filter.isEmpty())
        return true;
    QByteArrayList texts{shortCall(operation).toUtf8(), operation.method, operation.key, operation.endpoint,
                         resultText(operation).toUtf8()};
    if (operation.revision > 0)
        texts << QByteArray::number(operation.revision) << formatNumber(operation.revision).toUtf8();
    if (operation.error)
        texts << operation.error->toString().toUtf8();
    return m_filter.matchesRow(texts);
}

QVariant LogFilterModel::display(const QModelIndex &index) const
{
    const Operation &operation = m_log.operation(mapToSource(index).row());
    switch (Column(index.column())) {
    case Column::Time:
        return clockText(operation.started.toMSecsSinceEpoch(), TimeDetail::Milliseconds);
    case Column::Call:
        return shortCall(operation);
    case Column::Key:
        return printable(operation.key);
    case Column::Revision:
        return operation.revision > 0 ? formatNumber(operation.revision) : QString();
    case Column::Duration:
        return operation.running ? QString() : durationText(operation.duration);
    case Column::Result:
        return resultText(operation);
    case Column::ColumnCount:
        break;
    }
    return {};
}

QVariant LogFilterModel::toolTip(const QModelIndex &index) const
{
    const Operation &operation = m_log.operation(mapToSource(index).row());
    switch (Column(index.column())) {
    case Column::Time:
        return formatExactTime(operation.started.toLocalTime());
    case Column::Call:
        return tr("%1 to %2", "a call to an endpoint")
            .arg(QString::fromLatin1(operation.method), QString::fromUtf8(operation.endpoint));
    case Column::Key:
        return printable(operation.key);
    case Column::Result:
        return operation.error ? operation.error->toString() : resultText(operation);
    default:
        return {};
    }
}

} // namespace etcdscope
