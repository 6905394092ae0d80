// SPDX-License-Identifier: Apache-2.0
#include "ui/usage/usagebreakdown.h"

#include "core/base/job.h"
#include "core/query/query.h"
#include "core/query/querytext.h"
#include "core/query/querytree.h"
#include "core/session/link.h"
#include "core/session/session.h"
#include "core/usage/sessionusage.h"
#include "core/usage/usageculprit.h"
#include "core/usage/usagereport.h"
#include "core/usage/usagesurvey.h"
#include "ui/query/catalogsample.h"
#include "ui/query/queryfield.h"
#include "ui/query/queryline.h"
#include "ui/text/keytext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/usage/usagegroupbar.h"
#include "ui/usage/usagemapcaption.h"
#include "ui/usage/usagemodel.h"
#include "ui/usage/usagenode.h"
#include "ui/usage/usagerowactions.h"
#include "ui/usage/usagetable.h"
#include "ui/usage/usagetreemap.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QContextMenuEvent>
#include <QHBoxLayout>
#include <QItemSelectionModel>
#include <QJsonObject>
#include <QKeySequence>
#include <QMenu>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSplitter>
#include <QStringList>
#include <QVBoxLayout>

#include <algorithm>
#include <initializer_list>
#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

/// As they are stored, in the order of UsageGrouping::Kind.
QStringList storedGroupings()
{
    return QStringLiteral("folder level field kind namespace writer").split(u' ');
}

QVBoxLayout *tightColumnIn(QWidget *widget)
{
    auto *const column = new QVBoxLayout(widget);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    return column;
}

} // namespace

class UsageBreakdown::Private final : public QObject
{
public:
    Private(UsageBreakdown &owner, KeySpace &keys, SessionUsage &sessionUsage, ActionRegistry &registry);

    void startFilter();
    void request();
    void followReport();
    void selectWanted(bool scrolls);

    UsageBreakdown &q;
    SessionUsage &usage;
    UsageModel *model;
    UsageTable *table;
    UsageGroupBar *groups = nullptr;
    QueryField *field = nullptr;
    QueryText filter;                                    // that was started
    std::optional<std::pair<QByteArray, bool>> revealed; // a key or folder that waits for its report
    QByteArrayList chosenPath;                           // empty = the user has chosen no row

private:
    QWidget *makeTablePane();
    QWidget *makeMapPane();
    void connectFilter(ActionRegistry &registry);
    void explain();
    void followSelection();
    void arrange();
    void showMenu(QWidget &view, const QContextMenuEvent &event);
    bool eventFilter(QObject *watched, QEvent *event) override;

    std::shared_ptr<const UsageReport> m_shown;
    UsageRowActions *m_actions;
    CatalogSample *m_sample;
    UsageTreemap *m_map = nullptr;
    QueryLine *m_line = nullptr;
    NoteLine *m_note = nullptr;
    FrameRow *m_tableHead = nullptr;
    FrameRow *m_mapHead = nullptr;
    QWidget *m_mapPane = nullptr;
    CutLabel *m_title = nullptr;
    bool m_isSelecting = false; // the selection is not the user's doing
};

UsageBreakdown::Private::Private(UsageBreakdown &owner, KeySpace &keys, SessionUsage &sessionUsage,
                                 ActionRegistry &registry)
    : q(owner)
    , usage(sessionUsage)
    , model(new UsageModel(&owner))
    , table(new UsageTable(*model, &owner))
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
    splitter->setSizes({830, 390});
    tightColumnIn(&q)->addWidget(splitter);
    splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding); // parts leave as it gets narrower
    for (QWidget *const part :
         std::initializer_list<QWidget *>{&q, table, table->viewport(), m_map, m_mapHead})
        part->installEventFilter(this);

    connectFilter(registry);
    connect(groups, &UsageGroupBar::chosen, this, &Private::startFilter);
    connect(table->selectionModel(), &QItemSelectionModel::currentChanged, this, &Private::followSelection);
    connect(table, &UsageTable::clicked, this, &Private::followSelection);
    connect(table, &UsageTable::openRequested, m_actions, &UsageRowActions::open);
    connect(m_map, &UsageTreemap::openRequested, m_actions, &UsageRowActions::open);
    connect(m_map, &UsageTreemap::chosen, table, &UsageTable::showRow);
    connect(&usage, &SessionUsage::reportChanged, this, &Private::followReport);
    connect(&usage, &SessionUsage::surveyChanged, this, &Private::explain);
    connect(&usage, &SessionUsage::ticked, this, [this] {
        if (!q.isVisible() || !model->hasRates())
            return;
        table->tick();
        if (!table->currentIndex().isValid()) {
            selectWanted(true);
            explain();
        }
    });
}

// --- the parts ---

QWidget *UsageBreakdown::Private::makeTablePane()
{
    auto *const pane = new QWidget(&q);
    m_tableHead = new FrameRow(FrameRow::Kind::Head, pane);
    groups = new UsageGroupBar(*m_sample, pane);
    field = new QueryField(m_tableHead);
    field->setObjectName(QStringLiteral("usageFilter"));
    field->setAccessibleName(UsageBreakdown::tr("Filter by key or field"));
    field->setPlaceholderText(field->accessibleName());
    field->showFindShortcut();
    m_tableHead->parts().setSpacing(8);
    m_tableHead->parts().addWidget(groups);
    m_tableHead->parts().addWidget(field, 1);
    m_line = new QueryLine(pane);
    m_line->setObjectName(QStringLiteral("usageFilterLine"));
    m_line->setContentsMargins(16, 4, 12, 4);
    m_note = new NoteLine(Glyph::Information, QStringLiteral("usageRowsNote"), pane);
    QVBoxLayout *const column = tightColumnIn(pane);
    column->addWidget(m_tableHead);
    column->addWidget(groups->fieldRow());
    column->addWidget(m_line);
    column->addWidget(m_note);
    column->addWidget(table, 1);
    return pane;
}

QWidget *UsageBreakdown::Private::makeMapPane()
{
    m_mapPane = new QWidget(&q);
    m_mapHead = new FrameRow(FrameRow::Kind::Head, m_mapPane);
    m_title = new CutLabel(m_mapHead);
    m_title->setObjectName(QStringLiteral("usageRowTitle"));
    QFont titleFont = monospaceFont();
    titleFont.setBold(true);
    m_title->setFont(titleFont);
    m_mapHead->parts().addWidget(m_title, 1);
    m_mapHead->parts().addWidget(m_actions);
    m_map = new UsageTreemap(*model, *table->selectionModel(), m_mapPane);
    QVBoxLayout *const column = tightColumnIn(m_mapPane);
    column->addWidget(m_mapHead);
    column->addWidget(new UsageMapCaption(*m_map, m_mapPane));
    column->addWidget(m_map, 1);
    return m_mapPane;
}

/// The widths are those of the window without its rail.
void UsageBreakdown::Private::arrange()
{
    constexpr int minForMap = 1'040;
    constexpr int minForAllColumns = 900;
    constexpr int minField = 220;
    constexpr int minTitle = 80;
    const bool hasMap = q.width() >= minForMap;
    if (FrameRow *const head = hasMap ? m_mapHead : m_tableHead; m_actions->parentWidget() != head) {
        if (!hasMap && m_mapPane->isAncestorOf(q.focusWidget()))
            table->setFocus(Qt::OtherFocusReason);
        head->parts().addWidget(m_actions);
        m_mapPane->setVisible(hasMap);
        orderTabsByLayout(q);
    }
    m_actions->fitInto(hasMap ? m_mapHead->width() - minTitle
                              : q.width() - groups->sizeHint().width() - minField);
    table->setNarrow(q.width() < minForAllColumns);
}

void UsageBreakdown::Private::showMenu(QWidget &view, const QContextMenuEvent &event)
{
    auto *const menu = new QMenu(&view);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions(m_actions->all());
    menu->addSeparator();
    table->addSortMenu(*menu);
    menu->popup(event.globalPos());
}

bool UsageBreakdown::Private::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ContextMenu && watched != &q && watched != m_mapHead) {
        showMenu(*static_cast<QWidget *>(watched), *static_cast<QContextMenuEvent *>(event));
        return true;
    }
    if (event->type() == QEvent::Resize && (watched == &q || watched == m_mapHead))
        arrange();
    if (event->type() == QEvent::Show && watched == &q) {
        request();
        table->tick();
    }
    return false;
}

// --- the request ---

void UsageBreakdown::Private::connectFilter(ActionRegistry &registry)
{
    QWidget *scope = &q;
    while (scope->parentWidget() && !qobject_cast<Workspace *>(scope))
        scope = scope->parentWidget();
    const QAction *const find = registry.add(scope, {.id = "usage.filter",
                                                     .text = UsageBreakdown::tr("Filter Rows"),
                                                     .group = UsageBreakdown::tr("Usage"),
                                                     .shortcuts = {QKeySequence::Find}});
    connect(find, &QAction::triggered, this, [this] {
        field->setFocus(Qt::ShortcutFocusReason);
        field->selectAll();
    });
    connect(field, &QueryField::catalogWanted, m_sample, &CatalogSample::read);
    connect(m_sample, &CatalogSample::changed, this, [this] { field->setCatalog(m_sample->catalog()); });
    connect(field, &QueryField::returnPressed, this, &Private::startFilter);
    connect(field, &QueryField::queryChanged, this, [this] {
        if (field->text().isEmpty())
            startFilter();
        else
            explain();
    });
    for (const auto signal : {&QueryField::listRequested, &QueryField::left})
        connect(field, signal, table, qOverload<>(&QWidget::setFocus));
    connect(m_line, &QueryLine::queryProposed, this, [this](const QueryText &text) {
        field->setFocus(Qt::OtherFocusReason);
        field->setQuery(text);
        startFilter();
    });
    connect(m_note, &NoteLine::linkClicked, this,
            [this] { usage.setRequest(UsageRequest(usage.request())); });
}

void UsageBreakdown::Private::startFilter()
{
    const Query &query = field->query();
    if (!query.mistake())
        filter = query.kind() == Query::Kind::Empty ? QueryText() : query.text();
    request();
}

/// A hidden page asks for nothing, as a request reads all keys.
void UsageBreakdown::Private::request()
{
    const UsageRequest wanted{.filter = filter, .grouping = groups->grouping()};
    if (q.isVisible() && wanted != usage.request())
        usage.setRequest(wanted);
    followReport();
}

void UsageBreakdown::Private::explain()
{
    if (!q.isVisible())
        return;
    const Query &query = field->query();
    const bool isAnswered = m_shown && m_shown->request == usage.request();
    QueryLine::Facts facts{.query = query};
    if (query.kind() != Query::Kind::Empty && !query.mistake()) {
        if (query.text() != filter) {
            facts.scope = UsageBreakdown::tr("Press Enter to filter.");
        } else if (isAnswered) {
            facts.tally = m_shown->tally;
            facts.count = keysText(m_shown->root.figures.keys);
        }
    }
    m_line->setFacts(facts);

    const UsageSurvey *const survey = usage.survey();
    if (m_shown && !isAnswered && survey &&
        (survey->state() == Job::State::Running || survey->state() == Job::State::Waiting))
        m_note->setText(UsageBreakdown::tr("The rows update once all keys are read."));
    else if (m_shown && !isAnswered)
        m_note->setText(UsageBreakdown::tr("The rows still show the previous filter and grouping."),
                        UsageBreakdown::tr("Retry"));
    else if (m_shown && filter.isEmpty() && model->rowCount() == 0)
        m_note->setText(UsageBreakdown::tr("There are no keys, and no old revisions."));
    else
        m_note->setText({});
}

// --- the report and the selection ---

void UsageBreakdown::Private::followReport()
{
    if (!q.isVisible())
        return;
    if (const auto whole = usage.whole()) {
        groups->setReport(whole);
    }
    if (const auto shown = usage.shown(); shown && shown != m_shown) {
        const bool isOtherRequest = !m_shown || m_shown->request != shown->request;
        m_shown = shown;
        if (!isOtherRequest)
            m_sample->forget();
        const QScopedValueRollback selecting(m_isSelecting, true);
        model->setReport(shown, usage.rates());
        table->tick();
        selectWanted(isOtherRequest);
        arrange();
    } else if (revealed) {
        selectWanted(true);
    }
    explain();
}

void UsageBreakdown::Private::selectWanted(bool scrolls)
{
    const QScopedValueRollback selecting(m_isSelecting, true);
    const bool isPlain = m_shown && m_shown->request.isPlain();
    const UsageCulprit culprit = isPlain ? usage.culprit() : UsageCulprit();
    if (revealed && isPlain) {
        const auto [name, isFolder] = *std::exchange(revealed, std::nullopt);
        table->tick();
        chosenPath =
            name == culprit.name ? QByteArrayList() : UsageModel::pathOf(model->nearest(name, isFolder));
        scrolls = true;
    }
    const UsageNode *node = &model->nodeOn(chosenPath);
    if (!node->parent && !culprit.name.isEmpty())
        node = &model->nearest(culprit.name, culprit.isFolder);
    if (!node->parent)
        node = &model->nodeAt(model->index(0, 0));
    const int scrolledTo = table->verticalScrollBar()->value();
    table->showRow(*node);
    if (!scrolls && !chosenPath.isEmpty())
        table->verticalScrollBar()->setValue(scrolledTo);
    followSelection();
}

void UsageBreakdown::Private::followSelection()
{
    const UsageNode &node = model->nodeAt(table->currentIndex());
    m_title->setText(node.parent ? usageRowName(*node.row, node.prefix()) : QString());
    if (!m_isSelecting)
        chosenPath = UsageModel::pathOf(node);
}

// --- the widget ---

UsageBreakdown::UsageBreakdown(Session &session, SessionUsage &usage, ActionRegistry &registry,
                               QWidget *parent)
    : QWidget(parent)
    , d(std::make_unique<Private>(*this, session.firstLink()->keys(), usage, registry))
{
    setObjectName(QStringLiteral("usageBreakdown"));
}

UsageBreakdown::~UsageBreakdown()
{
    d.reset();
    // The views still ask the model while they are taken down.
    delete findChild<QSplitter *>();
}

void UsageBreakdown::focusFirst()
{
    d->table->setFocus(Qt::OtherFocusReason);
}

void UsageBreakdown::reveal(const QByteArray &name, bool isFolder)
{
    d->revealed = {name, isFolder};
    d->groups->setGrouping({});
    d->filter = {};
    d->field->setQuery({});
    d->request();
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
        state.insert(QLatin1String("filter"), d->filter.toJson());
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
    d->field->setQuery(QueryText::fromJson(state.value(QLatin1String("filter")).toObject()));
    d->startFilter();
}

} // namespace etcdscope
