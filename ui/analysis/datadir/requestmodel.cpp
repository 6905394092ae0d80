// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/requestmodel.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/base/async/onworker.h"
#include "ui/analysis/datadir/membercards.h"
#include "ui/analysis/datadir/requestpanetext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"

namespace etcdscope {

RequestModel::RequestModel(std::shared_ptr<const MemberFiles> files, QObject *parent)
    : QAbstractTableModel(parent)
    , m_files(std::move(files))
    , m_gathering(new QTimer(this))
{
    m_gathering->setSingleShot(true);
    connect(m_gathering, &QTimer::timeout, this, &RequestModel::readMissingRows);
}

void RequestModel::setRows(std::shared_ptr<const RequestRows> rows)
{
    beginResetModel();
    m_rows = std::move(rows);
    m_wanted.reset();
    endResetModel();
}

void RequestModel::setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes)
{
    m_outcomes = std::move(outcomes);
    reloadTransactions();
}

void RequestModel::setFilter(const RequestFilter &filter)
{
    m_filter = filter;
    reloadTransactions();
}

void RequestModel::reloadTransactions()
{
    m_reading.cancel();
    m_lines.removeIf(
        [](QHash<qsizetype, Line>::iterator line) { return line->kind == LoggedRequest::Kind::Txn; });
    emitAllDataChanged();
}

void RequestModel::emitAllDataChanged()
{
    if (rowCount() > 0)
        emit dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

RequestModel::Line RequestModel::lineOf(const MemberFiles &files, qsizetype row,
                                        std::optional<QByteArrayView> data, const RequestOutcomes *outcomes,
                                        const RequestStepTest &matches)
{
    if (!data)
        return {.request = tr("Unreadable"), .subject = {.note = tr("the file has changed")}};
    const LoggedRequest request = decodeRequest(*data, files.log->at(row).isConfChange);
    return {.kind = request.kind,
            .user = request.user.isEmpty() ? QString() : shortName(request.user),
            .request = requestKindText(request),
            .subject = requestSubjectText(request, outcomes ? outcomes->at(row) : RequestOutcome(), matches),
            .size = request.size};
}

void RequestModel::readMissingRows()
{
    constexpr int reach = 100; // rows to read before and after m_wanted; a taller view triggers another read
    constexpr qsizetype maxLines = 4'000;
    if (!m_wanted || m_reading.isActive())
        return;
    if (m_lines.size() > maxLines)
        m_lines.clear();
    std::vector<qsizetype> rows;
    for (int position = *m_wanted - reach; position <= *m_wanted + reach; ++position) {
        if (const auto row = m_rows->rowAt(position); row && !m_lines.contains(*row))
            rows.push_back(*row);
    }
    m_wanted.reset();
    m_reading = onWorker(
        this,
        [files = m_files, rows, outcomes = m_outcomes, filter = m_filter] {
            const RequestStepTest matches = requestStepTest(filter);
            QHash<qsizetype, Line> lines;
            RaftLog::Reader reader(*files->log);
            for (const qsizetype row : rows)
                lines.insert(row, lineOf(*files, row, reader.dataOf(row), outcomes.get(), matches));
            return lines;
        },
        [this](const QHash<qsizetype, Line> &lines) {
            m_lines.insert(lines);
            if (!lines.isEmpty())
                emitAllDataChanged();
            m_gathering->start();
        });
}

ListCell RequestModel::revisionCell(const MemberFiles &files, const RequestOutcomes *outcomes, qsizetype row,
                                    const Line &line)
{
    if (files.log->at(row).isOverwritten)
        return {.text = tr("overwritten"),
                .toolTip = tr("A later leader overwrote this request, so it was never applied."),
                .tone = Tone::Warning};
    if (!outcomes)
        return {};
    const RequestOutcome outcome = outcomes->at(row);
    if (outcome.effect == RequestOutcome::Effect::Refused)
        return {.text = tr("refused"), .tone = Tone::Warning};
    if (outcome.revision > 0 && files.statusOf(files.log->at(row)) != RequestStatus::NotKnown)
        return {.text = formatNumber(outcome.revision)};
    if (outcome.effect == RequestOutcome::Effect::NoChange || !RequestPaneText::mayChangeKeys(line.kind))
        return {};
    return {.text = tr("unknown"), .tone = Tone::Muted};
}

ListCell RequestModel::cell(int position, int column) const
{
    if (const RequestRows::Mark *const mark = m_rows->headingOrFaultAt(position))
        return RequestPaneText::markCell(*m_files, *mark);
    const std::optional<qsizetype> row = m_rows->rowAt(position);
    if (!row)
        return {};
    const RaftLog::Entry entry = m_files->log->at(*row);
    if (column == Index)
        return {.text = formatNumber(entry.index), .isStruck = entry.isOverwritten};
    if (column == Term)
        return {.text = formatNumber(entry.term), .tone = Tone::Muted};
    const auto line = m_lines.constFind(*row);
    if (line == m_lines.cend()) {
        m_wanted = position;
        if (!m_gathering->isActive())
            m_gathering->start();
        return {};
    }
    switch (column) {
    case Revision:
        return revisionCell(*m_files, m_outcomes.get(), *row, *line);
    case User:
        return {.text = line->user};
    case Request:
        return {.text = line->request,
                .isBold = line->kind == LoggedRequest::Kind::Delete,
                .isStruck = entry.isOverwritten};
    case Key:
        return {.text = line->subject.key, .second = line->subject.note, .isFixed = true};
    default:
        break;
    }
    if (const std::optional<qint64> size = line->size)
        return {.text = formatSize(*size), .toolTip = formatExactSize(*size), .tone = Tone::Muted};
    return {.toolTip = tr("The size is hidden, because it could reveal the length of a password.")};
}

qint64 RequestModel::linkedRevision(int position) const
{
    const std::optional<qsizetype> row = m_rows->rowAt(position);
    const qint64 revision = row && m_outcomes ? m_outcomes->at(*row).revision : 0;
    return canShowRevision(*m_files, revision) ? revision : 0;
}

Call<QString> RequestModel::textOf(std::vector<int> positions)
{
    return onWorker<QString>(this, [files = m_files, rows = m_rows, outcomes = m_outcomes, filter = m_filter,
                                    positions = std::move(positions)] {
        const RequestStepTest matches = requestStepTest(filter);
        QString text;
        RaftLog::Reader reader(*files->log);
        for (const int position : positions) {
            QStringList cells;
            if (const std::optional<qsizetype> row = rows->rowAt(position)) {
                const RaftLog::Entry entry = files->log->at(*row);
                const Line line = lineOf(*files, *row, reader.dataOf(*row), outcomes.get(), matches);
                const qint64 revision = outcomes ? outcomes->at(*row).revision : 0;
                cells = QStringList{QString::number(entry.index),
                                    QString::number(entry.term),
                                    revision > 0 ? QString::number(revision)
                                                 : revisionCell(*files, outcomes.get(), *row, line).text,
                                    line.user,
                                    line.request,
                                    line.subject.joined(),
                                    line.size ? QString::number(*line.size) : QString()};
            } else if (const RequestRows::Mark *const mark = rows->headingOrFaultAt(position)) {
                const ListCell shown = RequestPaneText::markCell(*files, *mark);
                cells = QStringList{shown.text, shown.second};
            }
            text += cells.join(u'\t') + u'\n';
        }
        return text;
    });
}

int RequestModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : m_rows->size();
}

int RequestModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant RequestModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid() ||
        (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole))
        return {};
    // Headings and WAL faults are painted across all columns. Display text would widen the Index column.
    if (m_rows->headingOrFaultAt(index.row()) && (role == Qt::DisplayRole || index.column() > 0))
        return {};
    const ListCell shown = cell(index.row(), index.column());
    const QString both = QString(shown.text + u' ' + shown.second).trimmed();
    return role == Qt::ToolTipRole ? plainToolTip(shown.toolTip.isEmpty() ? both : shown.toolTip) : both;
}

QVariant RequestModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole && (section <= Revision || section == Size))
        return numberAlignment;
    if (role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Index"),   tr("Term"), tr("Revision"), tr("User"),
                       tr("Request"), tr("Key"),  tr("Size")}
        .value(section);
}

} // namespace etcdscope
