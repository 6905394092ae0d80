// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/apppanel.h"

#include "core/apps/definitions/apps.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/tables/apptablemodel.h"
#include "ui/keys/tables/tableview.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/problemtext.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/stagedproblems.h"

#include <QMenu>
#include <QShortcut>

namespace etcdscope {

AppPanel::AppPanel(KeySpace &keys, bool isPast, QWidget *parent)
    : RowPanel(keys, new AppTableModel(keys, !isPast && keys.store().features().changes, nullptr),
               QStringLiteral("app"), parent)
    , m_isEditable(!isPast && keys.store().features().changes)
    , m_header(new FrameRow(FrameRow::Kind::Head, this))
    , m_facts(new FactsLabel(this))
    , m_tables(new MenuButton(
          QStringLiteral("appTables"),
          [this](QMenu &menu) {
              for (const AppObjectType *const type : m_app->tablesAt(m_source.folder))
                  addChoice(menu, ProblemText::appText(type->title), type == m_source.type,
                            [this, id = type->id] {
                                m_keys.preferences().setTableChoice(m_source.folder, "appTable",
                                                                    QString::fromUtf8(id));
                                chooseTable();
                            });
          },
          this))
    , m_model(qobject_cast<AppTableModel *>(m_view->model()))
    , m_note(new NoteLine(Glyph::Information, QStringLiteral("appNote"), this))
    , m_problems(new ProblemList(QStringLiteral("app"), this))
    , m_stagedProblems(new StagedProblems(keys, QStringLiteral("appStaged"), this))
{
    buildLayout();
    connect(&Apps::of(keys), &Apps::installationsChanged, this, &AppPanel::chooseTable);
    connect(m_filter, &QueryField::queryChanged, this, [this] {
        m_source.filter = m_filter->interpretedQuery();
        m_building.cancel();
        rebuildTable();
    });
    // Do not rebuild during a cell edit, so that the edit is based on the row that the user saw.
    connect(m_view, &TableView::editingChanged, this, [this](bool isEditing) {
        m_isEditing = isEditing;
        isEditing ? m_building.cancel() : rebuildTable();
    });
    connect(m_view, &TableView::linkClicked, this, &AppPanel::goToLinkTarget, Qt::QueuedConnection);
    connect(m_view, &TableView::linkRequested, this, &AppPanel::openCurrentLink);
    if (isPast) // there, the commands on keys do not exist
        new QShortcut(
            QKeySequence::Copy, m_view, this, [this] { copyRows(TableFormat::Tabs); }, Qt::WidgetShortcut);
    connect(m_problems, &ProblemList::openKeyRequested, this, &AppPanel::request);
    connect(m_problems, &ProblemList::stageRequested, this,
            [this](const QByteArray &key, const ProblemFix &fix) {
                const AppTable &table = *m_model->table();
                focusRows(); // the clicked button is about to be removed
                m_stager.stage({.layout = {.scope = {m_source.folder}, .encoding = {"text"}},
                                .rows = {table.storedEntry(key)},
                                .typed = fix.appliedTo(table.source.analysis->keys.find(key)->value)});
            });
    connect(m_note, &NoteLine::linkClicked, this, [this] {
        if (m_reader)
            m_reader->retryReadingKeys();
    });
}

AppPanel::~AppPanel()
{
    m_building.cancel();
}

void AppPanel::buildLayout()
{
    setObjectName(QStringLiteral("appPanel"));
    m_facts->setObjectName(QStringLiteral("appFacts"));
    m_view->setObjectName(QStringLiteral("appTable"));
    m_view->setAccessibleDescription(
        tr("Enter opens the row. Ctrl+Enter follows a link. F2 edits the cell."));
    m_reading = m_filter->makeInterpretationLine(this);
    m_problems->setContentsMargins(16, 4, 12, 4);
    m_stagedProblems->setVisible(m_isEditable);
    m_tables->setFixedHeight(FrameRow::heightOf(FrameRow::Kind::Second, fontMetrics()) - 1);
    QHBoxLayout *const facts = newRow(new QWidget(this), styleSpacing);
    facts->addWidget(m_facts, 1);
    facts->addWidget(m_tables);
    m_header->parts().addWidget(m_filter, 2);
    m_header->parts().addWidget(facts->parentWidget(), 3);
    auto *const head = new FrameRow(FrameRow::Kind::Second, this);
    head->parts().addWidget(plainLabel(tr("Problems"), this));
    m_problemsHead = head;
    QWidget *const problems = newPane({.facts = head, .content = m_problems}, this);
    framePage(*this, {.header = m_header,
                      .facts = m_reading,
                      .content = m_view,
                      .notes = {m_message, m_note, problems, m_staged, m_stagedProblems}});
}

void AppPanel::hideHeader()
{
    m_header->hide();
}

QWidget &AppPanel::factsWidget() const
{
    return *m_facts->parentWidget();
}

void AppPanel::copyRows(TableFormat)
{
    const std::vector<int> places = placesToCopy();
    inBackground(
        this, [table = m_model->table(), places] { return table->text(places); },
        [this, count = int(places.size())](const QString &text) {
            copyShownText(text);
            emit statusMessageRequested(tr("%Ln row(s) copied", nullptr, count));
        });
}

void AppPanel::open(const QByteArray &folder)
{
    if (folder != m_source.folder)
        m_source = {.folder = folder};
    chooseTable();
}

QString AppPanel::title() const
{
    return m_source.type ? tr("%1 %2", "an app, its table")
                               .arg(m_app->definition->name, ProblemText::appText(m_source.type->title))
                         : QString();
}

void AppPanel::chooseTable()
{
    const std::optional<AppInstallation> app = Apps::of(m_keys).at(m_source.folder);
    const auto tables = app ? app->tablesAt(m_source.folder) : std::vector<const AppObjectType *>();
    const QByteArray chosen = m_keys.preferences().tableChoice(m_source.folder, "appTable").toByteArray();
    const auto found = std::ranges::find(tables, chosen, &AppObjectType::id);
    const AppObjectType *const type = tables.empty() ? nullptr : found == tables.end() ? tables[0] : *found;
    if (std::exchange(m_app, app) != app || type != m_source.type || !type) {
        m_message->dismiss();
        m_view->commitCell();
        m_building.cancel();
        m_source = {.type = type, .folder = m_source.folder};
        m_model->setTable(std::make_shared<const AppTable>());
        m_filter->clear();
        m_tables->setWords(type ? ProblemText::appText(type->title) : QString());
        m_tables->setVisible(tables.size() > 1);
        m_stagedProblems->setPrefix(m_source.folder);
        showFacts(true);
        emit titleChanged();
    }
    connectToReader();
}

void AppPanel::connectToReader()
{
    if (m_reader)
        m_reader->disconnect(this);
    m_reader = m_source.type && isVisible() ? &Apps::of(m_keys).reader(*m_app) : nullptr;
    if (m_reader)
        connect(m_reader, &AppReader::analysisChanged, this, &AppPanel::rebuildTable);
    rebuildTable();
}

void AppPanel::showEvent(QShowEvent *)
{
    connectToReader();
}

void AppPanel::hideEvent(QHideEvent *)
{
    if (m_reader)
        std::exchange(m_reader, nullptr)->disconnect(this);
}

/// Builds the table on a worker. A running build finishes first, or constant changes would never show rows.
void AppPanel::rebuildTable()
{
    m_isStale = true;
    const bool hasReaderForTable = m_reader && m_source.type && m_reader->installation() == m_app;
    if (!hasReaderForTable || m_isEditing || m_building.isActive())
        return;
    m_isStale = false;
    AppTable::Source source = m_source;
    source.analysis = m_reader->stagedAnalysis();
    source.stored = m_reader->storedAnalysis();
    source.staged = m_keys.stage().changes();
    source.rules = m_keys.preferences().rules();
    m_building = onWorker(
        this, [source](const StopToken &stop) { return AppTable::of(source, stop); },
        [this, isLoading = m_reader->isLoading()](const SharedAppTable &table) {
            m_model->setTable(table);
            showFacts(isLoading);
            if (const int row = table->places.value(std::exchange(m_awaited, {}), -1); row >= 0)
                m_view->setCurrentIndex(m_model->index(row, 0));
            if (m_isStale)
                QMetaObject::invokeMethod(this, &AppPanel::rebuildTable, Qt::QueuedConnection);
            m_reading->reportMatches(!table->rows.empty(), !isLoading);
        });
}

void AppPanel::showFacts(bool isLoading)
{
    const AppTable &table = *m_model->table();
    const AppTable::Source &source = table.source;
    const bool isPartial = source.type && !source.analysis->keys.unread.isEmpty();
    QList<Fact> facts;
    if (source.type && (table.objects > 0 || !isPartial)) {
        const QString all = formatNumber(table.objects);
        const auto keys = qint64(source.analysis->keys.below(source.folder).size());
        facts += Fact{tr("%1: %2").arg(ProblemText::appText(source.type->title), QStringLiteral("%1")),
                      source.filter.kind() == Query::Kind::Empty
                          ? all
                          : tr("%1 of %2").arg(formatNumber(qint64(table.rows.size())), all)};
        facts += Fact{keys == 1 ? tr("%1 key") : tr("%1 keys"), formatNumber(keys)};
        if (table.problems == 0 && !isPartial && !table.isChecked)
            facts += Fact{tr("nothing checked"), QString()};
        else if (table.problems > 0 || !isPartial)
            facts += Fact{table.problems == 1 ? tr("%1 problem") : tr("%1 problems"),
                          formatNumber(table.problems)};
        if (table.unchecked > 0 && !isLoading)
            facts += Fact{tr("%1 not checked"), formatNumber(table.unchecked)};
    }
    if (isLoading || isPartial)
        facts += Fact{isLoading ? tr("loading…") : tr("incomplete"), QString()};
    m_facts->setFacts(facts);

    if (m_reader && m_reader->error() && source.type)
        m_note->setText(tr("Some rows may be outdated or missing. %1").arg(errorSentence(*m_reader->error())),
                        tr("Retry"));
    else if (source.filter.mistake() && table.rows.empty())
        m_note->setText(tr("The filter is invalid. %1").arg(queryMistakeSentence(source.filter)));
    else if (source.filter.uses(QuerySubject::Kind::TimeToLive))
        m_note->setText(tr("This table cannot be filtered by @ttl. Use the table of keys instead."));
    else if (isPartial && !isLoading)
        m_note->setText(tr("Some keys of this app were not read. They are outside your permissions or this "
                           "view, or beyond the limit of %1 keys and %2.")
                            .arg(formatNumber(AppReader::limit.rows), formatSize(AppReader::limit.bytes)));
    else
        m_note->setText({});
    m_problems->setStoredProblems(table.report, source.folder, m_isEditable);
    m_problemsHead->setVisible(!table.report.rows.isEmpty());
    m_staged->setText(table.stagedKeys > 0
                          ? tr("%Ln change(s) staged, not written yet.", nullptr, int(table.stagedKeys))
                          : QString(),
                      tr("Review and Apply"));
}

void AppPanel::openCell(const QModelIndex &cell)
{
    request(m_model->keyAt(cell.row()));
}

void AppPanel::request(const QByteArray &path)
{
    // Emit a copy of `path`, because the receiver may replace the table that owns it.
    if (!path.isEmpty())
        emit path.endsWith('/') ? folderRequested(QByteArray(path)) : keyRequested(QByteArray(path));
}

/// Opens the target. If it is a folder that is an app object, selects its row in the parent's table instead.
void AppPanel::goToLinkTarget(const QByteArray &target)
{
    const auto place = m_app ? m_app->locateObjectOfKey(target) : std::nullopt;
    if (!place || !place->type->path.isFolder || place->type->columns.empty())
        return request(target);
    m_awaited = target;
    request(m_awaited.left(m_awaited.lastIndexOf('/', -2) + 1));
    m_filter->clear();
    rebuildTable();
}

void AppPanel::openCurrentLink()
{
    QByteArrayList targets;
    for (const CellSpan &span : m_model->linkAndProblemSpansAt(m_view->currentIndex())) {
        if (!span.isFault())
            targets += span.target;
    }
    if (targets.size() < 2)
        return targets.isEmpty() ? warn(tr("This cell has no link.")) : goToLinkTarget(targets[0]);
    auto *const menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QByteArray &target : std::as_const(targets))
        menu->addAction(withPlainAmpersands(printable(target)), this,
                        [this, target] { goToLinkTarget(target); });
    menu->popup(m_view->viewport()->mapToGlobal(m_view->visualRect(m_view->currentIndex()).bottomLeft()));
}

void AppPanel::sortByColumn(int column)
{
    if (m_model->headerData(column, Qt::Horizontal, RowModel::countdownRole).toBool())
        return emit statusMessageRequested(
            tr("TTLs are only loaded for visible rows, so they cannot be sorted"));
    m_source.isDescending = std::exchange(m_source.sortedColumn, column) == column && !m_source.isDescending;
    rebuildTable();
}

RowStager::Edit AppPanel::editOfCell(const QModelIndex &cell, const QString &text) const
{
    const AppTable &table = *m_model->table();
    const AppObjectType &type = *table.source.type;
    const AppSpot &spot = m_model->cellAt(cell)->spot;
    // A format in the app's definition overrides the user's format rules, as it does when values are read.
    const QByteArray format = type.path.isFolder ? QByteArray("text") : type.format;
    return {.layout = {.scope = {table.source.folder},
                       .rules = format.isEmpty() ? table.source.rules : FormatRules(),
                       .encoding = {format}},
            .rows = {table.storedEntry(spot.key)},
            .path = format == "properties" ? FieldPath{spot.path.join('.')} : spot.path,
            .typed = text.toUtf8()};
}

QString AppPanel::addRows(RowStager::Edit &edit, const QModelIndex &cell,
                          const std::vector<int> &places) const
{
    const AppTable &table = *m_model->table();
    for (const int place : places) {
        const AppSpot &spot = table.rows[place].cells[cell.column()].spot;
        if (spot.key.isEmpty() || spot.path != m_model->cellAt(cell)->spot.path)
            return tr("Nothing was staged. This cell cannot be edited in all selected rows.");
        edit.rows.push_back(table.storedEntry(spot.key));
    }
    return {};
}

} // namespace etcdscope
