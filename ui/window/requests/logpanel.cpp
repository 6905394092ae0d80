// SPDX-License-Identifier: Apache-2.0
#include "ui/window/requests/logpanel.h"

#include "core/models/operationlogmodel.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/requests/logfiltermodel.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QTableView>
#include <QTimer>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Qt gives the keyboard to the first row, which has scrolled away in a log that follows its end.
class RequestTable final : public QTableView
{
public:
    using QTableView::QTableView;

protected:
    void focusInEvent(QFocusEvent *event) override
    {
        const int top = rowAt(0);
        if (!selectionModel()->hasSelection() && currentIndex().row() < top)
            selectionModel()->setCurrentIndex(model()->index(top, 0), QItemSelectionModel::NoUpdate);
        QTableView::focusInEvent(event);
    }
};

/// Text to read. A number that is selected alone is copied without separators, so that it can be used in a
/// command.
class DetailsText final : public QPlainTextEdit
{
public:
    using QPlainTextEdit::QPlainTextEdit;

protected:
    [[nodiscard]] QMimeData *createMimeDataFromSelection() const override
    {
        bool isNumber = false;
        const qint64 number = QLocale().toLongLong(textCursor().selectedText().trimmed(), &isNumber);
        if (!isNumber)
            return QPlainTextEdit::createMimeDataFromSelection();
        auto *data = new QMimeData;
        data->setText(QString::number(number));
        return data;
    }
};

} // namespace

LogPanel::LogPanel(OperationLogModel &log, CommandSource commands, ActionRegistry &actions, QWidget *parent)
    : QWidget(parent)
    , m_log(log)
    , m_commands(std::move(commands))
    , m_filtered(new LogFilterModel(log, this))
    , m_filter(new FilterField(this))
    , m_heartbeats(new QCheckBox(tr("Show &heartbeats"), this))
    , m_table(new RequestTable(this))
    , m_details(new DetailsText(this))
    , m_splitter(new QSplitter(this))
{
    setObjectName(QStringLiteral("log.panel"));
    buildActions(actions);
    buildTable();

    m_filter->setObjectName(QStringLiteral("log.filterField"));
    m_filter->setAccessibleName(tr("Filter requests"));
    m_filter->setPlaceholderText(tr("Filter requests"));
    m_filter->setMaximumWidth(320);
    m_filter->showFindShortcut();
    connectFilter();

    m_heartbeats->setObjectName(QStringLiteral("log.heartbeats"));
    m_heartbeats->setAccessibleName(tr("Show heartbeats"));
    m_heartbeats->setToolTip(plainToolTip(tr("Periodic background status checks")));
    connect(m_heartbeats, &QCheckBox::toggled, m_filtered, &LogFilterModel::setShowBackground);

    m_details->setObjectName(QStringLiteral("log.details"));
    m_details->setAccessibleName(tr("Request details"));
    m_details->setPlaceholderText(tr("Select a request."));
    m_details->setReadOnly(true);
    m_details->setFrameShape(QFrame::NoFrame);
    m_details->document()->setDocumentMargin(8); // as the cells above
    m_details->setTabChangesFocus(true);

    m_splitter->setObjectName(QStringLiteral("log.sideSplitter"));
    m_splitter->addWidget(m_table);
    m_splitter->addWidget(m_details);
    m_splitter->setSizes({7'000, 3'500});
    m_splitter->setChildrenCollapsible(false);

    auto *head = new FrameRow(FrameRow::Kind::Head, this);
    QHBoxLayout &bar = head->parts();
    bar.setContentsMargins(12, 0, 8, 1);
    QLabel *const title = plainLabel(tr("Requests"), head);
    makeBold(title);
    bar.addWidget(title);
    bar.addSpacing(8);
    bar.addWidget(m_filter, 1);
    bar.addSpacing(8);
    auto *const writes = new QCheckBox(tr("&Writes only"), this);
    writes->setObjectName(QStringLiteral("log.writes"));
    writes->setAccessibleName(tr("Writes only"));
    connect(writes, &QCheckBox::toggled, m_filtered, &LogFilterModel::setWritesOnly);
    bar.addWidget(writes);
    bar.addWidget(m_heartbeats);
    bar.addStretch();
    bar.addWidget(newMoreButton(QStringLiteral("log.more"), tr("Request actions"),
                                {m_copy, m_copyCommand, m_clear}, this));
    auto *const closing = new QToolButton(head);
    closing->setObjectName(QStringLiteral("log.close"));
    closing->setIcon(glyphIcon(Glyph::Close));
    closing->setAutoRaise(true);
    closing->setAccessibleName(tr("Close Requests"));
    closing->setToolTip(plainToolTip(closing->accessibleName()));
    connect(closing, &QToolButton::clicked, this, &LogPanel::closeRequested);
    bar.addWidget(closing);
    framePage(*this, {.header = head, .facts = m_reading, .content = m_splitter});
    setTabOrder(m_filter, writes);
    setTabOrder(writes, m_heartbeats);
    setTabOrder(m_heartbeats, &m_reading->link());
    setTabOrder(&m_reading->link(), m_table);
    setTabOrder(m_table, m_details);

    followNewRows();
    updateDetails();
    updateActions();
}

void LogPanel::connectFilter()
{
    m_reading = ReadingLine::forPlainField(*m_filter, this);
    // Each reading gets its own turn of the event loop, because a full log takes a while to filter.
    auto *const report = new QTimer(this);
    report->setSingleShot(true);
    connect(report, &QTimer::timeout, this, [this] { m_reading->reportMatches(m_filtered->rowCount() > 0); });
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, [this, report] {
        m_filtered->setFilter(m_reading->filter());
        report->start();
    });
    for (const auto signal : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(m_filtered, signal, report, [report] { report->start(); });
    connect(m_filter, &FilterField::listRequested, this, &LogPanel::focusFirst);
    connect(m_filter, &FilterField::left, this, &LogPanel::focusFirst);
}

void LogPanel::focusFirst()
{
    m_table->setFocus();
}

void LogPanel::buildActions(ActionRegistry &actions)
{
    const QString group = tr("Requests");
    m_copy = actions.add(
        this, {.id = "log.copy", .text = tr("&Copy"), .group = group, .shortcuts = {QKeySequence::Copy}});
    // The text of the details is copied with the same keys; they belong to whatever has the focus.
    m_copy->setShortcutContext(Qt::WidgetShortcut);
    m_copyCommand =
        actions.add(this, {.id = "log.copyCommand", .text = tr("Copy as Co&mmand"), .group = group});
    m_clear = actions.add(this, {.id = "log.clear", .text = tr("C&lear"), .group = group});
    QAction *filter = actions.add(this, {.id = "log.filter",
                                         .text = tr("&Filter Requests"),
                                         .group = group,
                                         .shortcuts = {QKeySequence::Find}});
    ActionRegistry::offerOnAllPages({m_clear, filter});
    m_clear->setToolTip(plainToolTip(tr("Clears finished requests")));
    connect(m_copy, &QAction::triggered, this, &LogPanel::copyRows);
    connect(m_copyCommand, &QAction::triggered, this, &LogPanel::copyCommand);
    connect(m_clear, &QAction::triggered, &m_log, &OperationLogModel::clear);
    connect(filter, &QAction::triggered, this, [this] {
        m_filter->setFocus(Qt::ShortcutFocusReason);
        m_filter->selectAll();
    });
}

void LogPanel::buildTable()
{
    m_table->setObjectName(QStringLiteral("log.table"));
    m_table->setAccessibleName(tr("Requests"));
    m_table->setModel(m_filtered);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setShowGrid(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setWordWrap(false);
    m_table->setTabKeyNavigation(false);
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->addActions({m_copy, m_copyCommand, m_clear});
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);

    QHeaderView *rows = m_table->verticalHeader();
    rows->hide();
    rows->setSectionResizeMode(QHeaderView::Fixed);
    rows->setDefaultSectionSize(listRowHeight(fontMetrics()));

    QHeaderView *columns = m_table->horizontalHeader();
    columns->setHighlightSections(false);
    m_table->addAction((new HeaderSort(*m_table, *columns))->menuAction());
    new ColumnPolicy(*m_table, *columns,
                     {{.min = 16},
                      {.min = 20},
                      {.min = 20, .max = ColumnRule::unlimited},
                      {.min = 13, .priority = 0},
                      {.min = 12, .priority = 1},
                      {.min = 21}});
    m_table->setItemDelegate(new NameDelegate(OperationLogModel::Key, m_table));
    m_table->addAction(ColumnPolicy::of(*m_table)->menu().menuAction());

    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        updateDetails();
        updateActions();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, &LogPanel::updateDetails);
    connect(m_filtered, &QAbstractItemModel::dataChanged, this,
            [this](const QModelIndex &first, const QModelIndex &last) {
                const int row = m_table->currentIndex().row();
                if (first.row() <= row && row <= last.row())
                    updateDetails();
            });
    connect(m_table, &QAbstractItemView::doubleClicked, this, [this](const QModelIndex &cell) {
        const Operation &operation = m_log.operation(m_filtered->mapToSource(cell).row());
        if (cell.column() == OperationLogModel::Revision && operation.revision > 0 &&
            !operation.method.startsWith("v2"))
            emit revisionActivated(operation.key, operation.revision);
    });
    connect(m_filtered, &QAbstractItemModel::modelReset, this, [this] {
        updateDetails();
        updateActions();
    });
}

void LogPanel::followNewRows()
{
    QScrollBar *bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_atEnd = value == bar->maximum(); });
    // A new row makes the range longer; who looked at the end goes on looking at the end.
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int maximum) {
        if (m_atEnd && m_filtered->sortColumn() <= OperationLogModel::Time &&
            m_filtered->sortOrder() == Qt::AscendingOrder)
            bar->setValue(maximum);
    });
}

void LogPanel::updateDetails()
{
    const QModelIndex current = m_table->currentIndex();
    const bool shown = current.isValid() && m_table->selectionModel()->isRowSelected(current.row());
    const QString text =
        shown ? operationDetails(m_log.operation(m_filtered->mapToSource(current).row())) : QString();
    if (text != m_details->toPlainText())
        m_details->setPlainText(text);
    m_details->setVisible(shown || width() >= narrowWindowWidth); // the columns need the room
}

void LogPanel::resizeEvent(QResizeEvent * /*event*/)
{
    updateDetails();
}

void LogPanel::updateActions()
{
    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    const QString nothing = rows.isEmpty() ? tr("No request is selected.") : QString();
    ActionRegistry::setUnavailable(m_copy, nothing);
    const bool possible =
        std::ranges::any_of(rows, [this](const QModelIndex &row) { return commandOf(row).has_value(); });
    ActionRegistry::setUnavailable(m_copyCommand,
                                   !nothing.isEmpty() ? nothing
                                   : possible         ? QString()
                                              : tr("The log does not have all the data for this command."));
}

std::optional<QString> LogPanel::commandOf(const QModelIndex &row) const
{
    return m_commands(m_log.operation(m_filtered->mapToSource(row).row()));
}

void LogPanel::copyRows()
{
    QModelIndexList rows = m_table->selectionModel()->selectedRows();
    std::ranges::sort(rows, {}, &QModelIndex::row);
    QStringList lines;
    for (const QModelIndex &row : rows)
        lines += operationRow(m_log.operation(m_filtered->mapToSource(row).row()));
    copyShownText(lines.join(u'\n'));
}

void LogPanel::copyCommand()
{
    QModelIndexList rows = m_table->selectionModel()->selectedRows();
    // Commands have to run in the order in which they were sent, however the list is sorted.
    std::ranges::sort(rows, {},
                      [this](const QModelIndex &row) { return m_filtered->mapToSource(row).row(); });
    QStringList lines;
    for (const QModelIndex &row : rows) {
        if (const auto command = commandOf(row))
            lines += *command;
    }
    copyShownText(lines.join(u'\n'));
}

} // namespace etcdscope
