// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagebreakdown.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/analysis/usage/usageculprit.h"
#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/usagesurvey.h"
#include "core/base/async/job.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/language/querytree.h"
#include "core/keys/query/query.h"
#include "core/values/preferences/preferences.h"
#include "ui/analysis/usage/usagegroupbar.h"
#include "ui/analysis/usage/usagemodel.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/analysis/usage/usagerowactions.h"
#include "ui/analysis/usage/usagetable.h"
#include "ui/analysis/usage/usagetreemap.h"
#include "ui/keys/query/catalogsample.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/query/queryline.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/backbutton.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QContextMenuEvent>
#include <QHBoxLayout>
#include <QItemSelectionModel>
#include <QJsonObject>
#include <QKeySequence>
#include <QMenu>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSplitter>
#include <QStringList>
#include <QToolButton>

#include <algorithm>
#include <initializer_list>
#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

/// The names that saveState() uses for groupings, in the order of UsageGrouping::Kind.
QStringList storedGroupings()
{
    return QStringLiteral("folder level field kind namespace writer").split(u' ');
}

} // namespace

class UsageBreakdown::Private final : public QObject
{
public:
    Private(UsageBreakdown &owner, KeySpace &keys, SessionUsage &sessionUsage, ActionRegistry &registry,
            QWidget &workspace);

    void applyTypedFilter();
    void applyFilterAndGrouping();
    void showLatestReport();
    void restoreSelection(bool scrolls);
    void fillMenu(QMenu &menu);
    [[nodiscard]] UsageTreemap &treemap() const { return *m_map; }
    [[nodiscard]] bool hasSecret() const { return Query(filter).hasSecret(m_preferences.rules().secrets()); }

    UsageBreakdown &q;
    SessionUsage &usage;
    UsageModel *model;
    UsageTable *table;
    UsageGroupBar *groups = nullptr;
    QueryField *field = nullptr;
    QueryText filter;                                    // the applied filter, not the text being typed
    std::optional<std::pair<QByteArray, bool>> revealed; // key or folder to select when its report is shown
    QByteArrayList chosenPath; // the UsageModel::pathOf() of the user's row; empty = none

private:
    QWidget *makeTablePane();
    QWidget *makeMapPane();
    void connectFilter(ActionRegistry &registry, QWidget &workspace);
    void updateFilterStatus();
    void updateSelectedRow();
    void updateHeaderVisibility();
    void showMenu(const QPoint &place, bool isOfRow);
    bool eventFilter(QObject *watched, QEvent *event) override;

    std::shared_ptr<const UsageReport> m_shown;
    const Preferences &m_preferences;
    UsageRowActions *m_actions;
    CatalogSample *m_sample;
    UsageTreemap *m_map = nullptr;
    ReadingLine *m_reading = nullptr;
    QueryLine *m_line = nullptr;
    MessageBar *m_note = nullptr;
    QAction *m_find = nullptr;
    FrameRow *m_tableHead = nullptr;
    QWidget *m_mapPane = nullptr;
    CutLabel *m_title = nullptr;
    bool m_isFiltering = false; // the user has opened the filter field
    bool m_isSelecting = false; // the program, not the user, is changing the selection
};

UsageBreakdown::Private::Private(UsageBreakdown &owner, KeySpace &keys, SessionUsage &sessionUsage,
                                 ActionRegistry &registry, QWidget &workspace)
    : q(owner)
    , usage(sessionUsage)
    , model(new UsageModel(&owner))
    , table(new UsageTable(*model, &owner))
    , m_preferences(keys.preferences())
    , m_actions(new UsageRowActions(*model, *table->selectionModel(), registry, &owner))
    , m_sample(new CatalogSample(keys, &owner))
{
    auto *const splitter = new QSplitter(&q);
    splitter->setObjectName(QStringLiteral("usageSplitter"));
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(makeTablePane());
    splitter->addWidget(makeMapPane());
    splitter->setStretchFactor(0, 2);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({860, 360});
    framePage(q, {.content = splitter});
    // Let the splitter get narrower than its contents. The treemap is then hidden.
    splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    for (QWidget *const part : std::initializer_list<QWidget *>{&q, table, table->viewport(), m_map})
        part->installEventFilter(this);

    connectFilter(registry, workspace);
    connect(groups, &UsageGroupBar::groupingChosen, this, &Private::applyTypedFilter);
    connect(groups, &UsageGroupBar::fieldVisibilityChanged, this, &Private::updateHeaderVisibility);
    connect(groups, &UsageGroupBar::escapePressed, table, qOverload<>(&QWidget::setFocus));
    connect(table, &UsageTable::menuRequested, this, [this](const QPoint &place) { showMenu(place, false); });
    connect(table->selectionModel(), &QItemSelectionModel::currentChanged, this, &Private::updateSelectedRow);
    connect(table, &UsageTable::clicked, this, &Private::updateSelectedRow);
    connect(table, &UsageTable::openRequested, m_actions, &UsageRowActions::open);
    connect(m_map, &UsageTreemap::openRequested, m_actions, &UsageRowActions::open);
    connect(m_map, &UsageTreemap::tileChosen, table, &UsageTable::showRow);
    connect(&usage, &SessionUsage::reportChanged, this, &Private::showLatestReport);
    connect(&usage, &SessionUsage::surveyChanged, this, &Private::updateFilterStatus);
    connect(&usage, &SessionUsage::liveStatisticsUpdated, this, [this] {
        if (!q.isVisible() || !model->hasRates())
            return;
        table->updateVisibleWriteRates();
        if (!table->currentIndex().isValid()) {
            restoreSelection(true);
            updateFilterStatus();
        }
    });
}

QWidget *UsageBreakdown::Private::makeTablePane()
{
    m_tableHead = new FrameRow(FrameRow::Kind::Head, &q);
    groups = new UsageGroupBar(*m_sample, m_tableHead);
    field = new QueryField(m_tableHead);
    field->setObjectName(QStringLiteral("usageFilter"));
    field->setAccessibleName(UsageBreakdown::tr("Filter by key or field"));
    field->setPlaceholderText(field->accessibleName());
    m_tableHead->parts().setSpacing(8);
    m_tableHead->parts().addWidget(field, 2);
    m_tableHead->parts().addWidget(groups, 3);
    m_tableHead->hide();
    m_reading = field->makeInterpretationLine(&q);
    m_line = new QueryLine(&q);
    m_line->setObjectName(QStringLiteral("usageFilterLine"));
    m_line->setContentsMargins(16, 4, 12, 4);
    m_note = new MessageBar(&q);
    m_note->setObjectName(QStringLiteral("usageRowsNote"));
    m_note->setClosable(false);
    return newPane({.header = m_tableHead,
                    .facts = stacked({m_reading, m_line}, nullptr, &q),
                    .notices = {m_note},
                    .content = table},
                   &q);
}

QWidget *UsageBreakdown::Private::makeMapPane()
{
    auto *const head = new FrameRow(FrameRow::Kind::Second, &q);
    m_title = new CutLabel(head);
    m_title->setObjectName(QStringLiteral("usageRowTitle"));
    m_title->setFont(monospaceFont());
    head->parts().addWidget(m_title, 1);
    head->parts().addWidget(m_actions);
    m_map = new UsageTreemap(*model, *table->selectionModel(), &q);

    auto *const trail = new FrameRow(FrameRow::Kind::Second, &q);
    QToolButton *const back = newBackButton("usageMapBack", {}, trail);
    trail->parts().setContentsMargins(8, 0, 8, 1);
    auto *const folder = new CutLabel(trail);
    folder->setObjectName(QStringLiteral("usageMapTitle"));
    trail->parts().addWidget(back);
    trail->parts().addWidget(folder, 1);
    trail->hide();
    connect(back, &QToolButton::clicked, m_map, [map = m_map] {
        map->setFocus(Qt::OtherFocusReason);
        map->goBack();
    });
    connect(m_map, &UsageTreemap::folderChanged, trail, [map = m_map, trail, folder] {
        folder->setText(usageRowName(*map->folder().row));
        trail->setVisible(map->canGoBack());
    });
    m_mapPane = newPane({.header = trail, .facts = head, .content = m_map}, &q);
    return m_mapPane;
}

/// Shows the row above the table only while the filter field or the Group By field is in use.
void UsageBreakdown::Private::updateHeaderVisibility()
{
    m_tableHead->setVisible(m_isFiltering || !field->text().isEmpty() || !groups->isHidden());
}

void UsageBreakdown::Private::fillMenu(QMenu &menu)
{
    menu.addActions(m_actions->all());
    menu.addSeparator();
    menu.addAction(m_find);
    groups->fillMenu(*menu.addMenu(UsageBreakdown::tr("&Group By")));
    table->addMenus(menu);
}

void UsageBreakdown::Private::showMenu(const QPoint &place, bool isOfRow)
{
    auto *const menu = new QMenu(table);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (isOfRow) {
        menu->addActions(m_actions->all());
        menu->addSeparator();
        groups->fillMenu(*menu->addMenu(UsageBreakdown::tr("&Group By")));
    } else {
        groups->fillMenu(*menu);
        menu->addSeparator();
    }
    menu->addAction(m_find);
    table->addMenus(*menu);
    menu->popup(place);
}

bool UsageBreakdown::Private::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ContextMenu && watched != &q) {
        showMenu(static_cast<QContextMenuEvent *>(event)->globalPos(), true);
        return true;
    }
    if (event->type() == QEvent::Resize && watched == &q) {
        constexpr int minForMap = 880;
        if (q.width() < minForMap && m_mapPane->isAncestorOf(q.focusWidget()))
            table->setFocus(Qt::OtherFocusReason);
        m_mapPane->setVisible(q.width() >= minForMap);
    }
    if (event->type() == QEvent::Show && watched == &q) {
        applyFilterAndGrouping();
        table->updateVisibleWriteRates();
    }
    return false;
}

void UsageBreakdown::Private::connectFilter(ActionRegistry &registry, QWidget &workspace)
{
    m_find = registry.add(&workspace, {.id = "usage.filter",
                                       .text = UsageBreakdown::tr("Filter Rows"),
                                       .group = UsageBreakdown::tr("Usage"),
                                       .shortcuts = {QKeySequence::Find}});
    connect(m_find, &QAction::triggered, this, [this] {
        m_isFiltering = true;
        updateHeaderVisibility();
        field->setFocus(Qt::ShortcutFocusReason);
        field->selectAll();
    });
    connect(field, &QueryField::fieldCatalogRequested, m_sample, &CatalogSample::sampleValuesOnce);
    connect(m_sample, &CatalogSample::catalogChanged, this,
            [this] { field->setCatalog(m_sample->catalog()); });
    connect(field, &QueryField::returnPressed, this, &Private::applyTypedFilter);
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, &Private::applyTypedFilter,
            Qt::QueuedConnection);
    connect(field, &QueryField::queryChanged, this, [this] {
        m_isFiltering = field->hasFocus();
        updateHeaderVisibility();
        if (field->text().isEmpty())
            applyTypedFilter();
        else
            updateFilterStatus();
    });
    for (const auto signal : {&QueryField::listRequested, &QueryField::left})
        connect(field, signal, table, qOverload<>(&QWidget::setFocus));
    connect(field, &QueryField::left, this, [this] {
        m_isFiltering = false;
        updateHeaderVisibility();
    });
    connect(m_line, &QueryLine::queryProposed, this, [this](const QueryText &text) {
        field->setFocus(Qt::OtherFocusReason);
        field->setQuery(text);
        applyTypedFilter();
    });
}

void UsageBreakdown::Private::applyTypedFilter()
{
    const Query query = field->interpretedQuery();
    if (!query.mistake())
        filter = query.kind() == Query::Kind::Empty ? QueryText() : query.text();
    updateHeaderVisibility();
    applyFilterAndGrouping();
}

/// Passes the filter and grouping to SessionUsage, which reads all keys. Does so only while visible.
void UsageBreakdown::Private::applyFilterAndGrouping()
{
    const UsageRequest wanted{.filter = filter, .grouping = groups->grouping()};
    if (q.isVisible() && wanted != usage.request())
        usage.setRequest(wanted);
    showLatestReport();
}

void UsageBreakdown::Private::updateFilterStatus()
{
    if (!q.isVisible())
        return;
    const Query query = field->interpretedQuery();
    const bool isAnswered = m_shown && m_shown->request == usage.request();
    QueryLine::Facts facts{.query = query};
    if (query.kind() != Query::Kind::Empty && !query.mistake()) {
        if (query.text() != filter) {
            facts.scope = UsageBreakdown::tr("Press Enter to filter.");
        } else if (isAnswered) {
            const auto &figures = m_shown->root.figures;
            if (m_shown->request.filter == filter &&
                m_reading->reportMatches(figures.keys + figures.deletedKeys > 0))
                return;
            if (hasSecret())
                facts.scope =
                    UsageBreakdown::tr("The filter has a secret, so it is not restored at the next start.");
            facts.tally = m_shown->tally;
            facts.count = keysText(m_shown->root.figures.keys);
        }
    }
    m_line->setFacts(facts);

    // Note that the rows are outdated only if no survey is running. The header shows a survey's progress.
    const bool isBehind = m_shown && !isAnswered && !usage.isSurveying();
    const bool isEmpty = isAnswered && filter.isEmpty() && model->rowCount() == 0;
    const QString note = isBehind
                             ? UsageBreakdown::tr("The rows still show the previous filter and grouping.")
                         : isEmpty ? UsageBreakdown::tr("There are no keys, and no old revisions.")
                                   : QString();
    if (note.isEmpty())
        return m_note->dismiss();
    if (!m_note->isHidden() && note == m_note->text())
        return;
    m_note->showMessage(isBehind ? Severity::Warning : Severity::Note, note);
    if (isBehind)
        connect(m_note->addButton(UsageBreakdown::tr("Retry"), QStringLiteral("usageRowsNoteLink")),
                &QPushButton::clicked, this, [this] { usage.setRequest(UsageRequest(usage.request())); });
}

void UsageBreakdown::Private::showLatestReport()
{
    if (!q.isVisible())
        return;
    if (const auto whole = usage.unfilteredReport()) {
        groups->setReport(whole);
    }
    if (const auto shown = usage.shownReport(); shown && shown != m_shown) {
        const bool isOtherRequest = !m_shown || m_shown->request != shown->request;
        m_shown = shown;
        if (!isOtherRequest)
            m_sample->markOutdated();
        const QScopedValueRollback selecting(m_isSelecting, true);
        model->setReport(shown, usage.rates());
        table->updateVisibleWriteRates();
        restoreSelection(isOtherRequest);
    } else if (revealed) {
        restoreSelection(true);
    }
    updateFilterStatus();
}

void UsageBreakdown::Private::restoreSelection(bool scrolls)
{
    const QScopedValueRollback selecting(m_isSelecting, true);
    const bool isPlain = m_shown && m_shown->request.hasNoFilterOrGrouping();
    const UsageCulprit culprit = isPlain ? usage.largestSpaceConsumer() : UsageCulprit();
    if (revealed && isPlain) {
        const auto [name, isFolder] = *std::exchange(revealed, std::nullopt);
        table->updateVisibleWriteRates();
        chosenPath =
            name == culprit.name ? QByteArrayList() : UsageModel::pathOf(model->nearestNode(name, isFolder));
        scrolls = true;
    }
    const UsageNode *node = &model->nodeAtPath(chosenPath);
    if (!node->parent && !culprit.name.isEmpty())
        node = &model->nearestNode(culprit.name, culprit.isFolder);
    if (!node->parent)
        node = &model->nodeAt(model->index(0, 0));
    const int scrolledTo = table->verticalScrollBar()->value();
    table->showRow(*node);
    if (!scrolls && !chosenPath.isEmpty())
        table->verticalScrollBar()->setValue(scrolledTo);
    updateSelectedRow();
}

void UsageBreakdown::Private::updateSelectedRow()
{
    const UsageNode &node = model->nodeAt(table->currentIndex());
    m_title->setText(node.parent ? usageRowName(*node.row, node.prefix()) : QString());
    if (!m_isSelecting)
        chosenPath = UsageModel::pathOf(node);
}

UsageBreakdown::UsageBreakdown(Session &session, SessionUsage &usage, ActionRegistry &registry,
                               QWidget &workspace, QWidget *parent)
    : QWidget(parent)
    , d(std::make_unique<Private>(*this, session.firstLink()->keys(), usage, registry, workspace))
{
    setObjectName(QStringLiteral("usageBreakdown"));
}

UsageBreakdown::~UsageBreakdown()
{
    d.reset();
    // Delete the views before the model, because they still call it while they are destroyed.
    delete findChild<QSplitter *>();
}

void UsageBreakdown::focusFirst()
{
    d->table->setFocus(Qt::OtherFocusReason);
}

void UsageBreakdown::fillMenu(QMenu &menu)
{
    d->fillMenu(menu);
}

void UsageBreakdown::reveal(const QByteArray &name, bool isFolder)
{
    d->revealed = {name, isFolder};
    d->groups->setGrouping({});
    d->filter = {};
    d->field->setQuery({});
    d->applyFilterAndGrouping();
}

UsageTreemap &UsageBreakdown::treemap() const
{
    return d->treemap();
}

QJsonObject UsageBreakdown::saveState() const
{
    const UsageGrouping &grouping = d->groups->grouping();
    QJsonObject state{{QLatin1String("groupBy"), storedGroupings().at(int(grouping.kind))}};
    if (grouping.kind == UsageGrouping::Kind::Level)
        state.insert(QLatin1String("level"), grouping.level);
    if (grouping.kind == UsageGrouping::Kind::Subject)
        state.insert(QLatin1String("field"), grouping.subject.text());
    if (!d->filter.isEmpty())
        state.insert(d->hasSecret() ? u"secret" : u"filter", d->filter.toJson());
    if (const QStringList columns = d->table->addedColumns(); !columns.isEmpty())
        state.insert(QLatin1String("columns"), columns.join(u' '));
    return state;
}

void UsageBreakdown::restoreState(const QJsonObject &state)
{
    const qsizetype kind = storedGroupings().indexOf(state.value(QLatin1String("groupBy")).toString());
    const std::optional<QuerySubject> subject =
        QuerySubject::read(state.value(QLatin1String("field")).toString());
    const UsageGrouping grouping{.kind = UsageGrouping::Kind(std::max<qsizetype>(kind, 0)),
                                 .level = std::max(1, state.value(QLatin1String("level")).toInt()),
                                 .subject = subject.value_or(QuerySubject())};
    d->groups->setGrouping(grouping.kind == UsageGrouping::Kind::Subject && !subject ? UsageGrouping()
                                                                                     : grouping);
    d->field->setQuery(
        QueryText::fromJson(state[state.contains(u"secret") ? u"secret" : u"filter"].toObject()));
    d->table->setAddedColumns(
        state.value(QLatin1String("columns")).toString().split(u' ', Qt::SkipEmptyParts));
    d->applyTypedFilter();
}

} // namespace etcdscope
