// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/eventpanel.h"

#include "core/base/async/background.h"
#include "core/history/watch/eventmatcher.h"
#include "core/keys/index/keyindex.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/diff/valuechangeview.h"
#include "ui/edit/values/exittext.h"
#include "ui/keys/query/filterfacts.h"
#include "ui/keys/query/queryfield.h"
#include "ui/keys/query/queryline.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/watch/eventmodel.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemModel>
#include <QAbstractItemView>
#include <QCheckBox>
#include <QHBoxLayout>
#include <QItemSelection>
#include <QItemSelectionModel>
#include <QItemSelectionRange>
#include <QKeyEvent>
#include <QLineEdit>
#include <QList>
#include <QModelIndex>
#include <QPushButton>
#include <QScrollBar>
#include <QSizePolicy>
#include <QSplitter>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

EventPanel::EventPanel(const EventLog &log, const QList<MessageBar *> &notices, QWidget *footer,
                       QWidget *parent)
    : QWidget(parent)
    , m_log(log)
    , m_model(new EventModel(log, this))
    , m_head(new FrameRow(FrameRow::Kind::Head, this))
    , m_filter(new QueryField(this))
    , m_count(new CutLabel(this))
    , m_follow(new QCheckBox(tr("Follow"), this))
    , m_line(new QueryLine(this))
    , m_stop(newLinkButton(QStringLiteral("eventSearchStop"), {}, this))
    , m_table(new RowTable(*m_model, {18, 11, 0, 17, 0}, this))
    , m_nothing(new EmptyView(this))
    , m_view(new ValueChangeView(QStringLiteral("event"), this))
{
    m_filter->setObjectName(QStringLiteral("eventFilter"));
    m_filter->setPlaceholderText(tr("Search events"));
    m_filter->setToolTip(tr("Search keys and values"));
    m_filter->showFindShortcut();
    m_reading = m_filter->makeInterpretationLine(this);
    m_filter->setAccessibleName(m_filter->placeholderText());
    m_line->setObjectName(QStringLiteral("eventQueryLine"));
    m_line->setContentsMargins(12, 4, 12, 4);
    auto *const facts = new QWidget(this);
    auto *const lineRow = new QHBoxLayout(facts);
    lineRow->setContentsMargins(0, 0, 12, 0);
    lineRow->addWidget(m_line, 1);
    lineRow->addWidget(m_stop);
    m_count->setObjectName(QStringLiteral("eventCount"));
    m_follow->setObjectName(QStringLiteral("eventFollow"));
    m_follow->setToolTip(tr("Scrolls to new events"));
    m_follow->setChecked(true);
    m_table->setObjectName(QStringLiteral("eventTable"));
    ColumnPolicy::of(*m_table)->setRules({{.min = 15, .max = 18},
                                          {.min = 11, .priority = 0},
                                          {.min = 16, .max = ColumnRule::unlimited},
                                          {.min = 12, .max = 17},
                                          {.max = ColumnRule::unlimited}});
    m_table->setItemDelegate(new NameDelegate(EventModel::KeyColumn, m_table));
    m_table->setAccessibleName(tr("Events"));
    explainFixedOrder(
        *m_table->horizontalHeader(),
        tr("Events are always in the order in which they arrived. Use the filter to find some."));
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_nothing->setObjectName(QStringLiteral("eventsNothing"));
    m_head->parts().setContentsMargins(8, 0, 8, 1);
    m_head->parts().addWidget(m_filter, 2);
    m_head->parts().addSpacing(16); // or the star would look like the icon of the count
    m_head->parts().addWidget(m_count, 1);
    m_head->parts().addWidget(m_follow);
    auto *const parts = new QSplitter(Qt::Vertical, this);
    parts->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    parts->addWidget(m_table);
    parts->addWidget(m_view);
    parts->setSizes({3'000, 2'000});
    framePage(*this, {.header = m_head,
                      .facts = stacked({m_reading, facts}, nullptr, this),
                      .notices = notices,
                      .content = parts,
                      .empty = m_nothing,
                      .footer = footer});

    connectFilter();
    connectStop();
    connect(m_follow, &QCheckBox::toggled, this, &EventPanel::showState);
    connectTable();
    choose(-1);
    showState();
}

void EventPanel::connectFilter()
{
    connect(m_filter, &QueryField::queryChanged, this, [this] {
        const bool isEmpty = m_filter->text().isEmpty();
        m_model->setFilter({m_model->filter().source,
                            isEmpty ? QueryText() : m_filter->interpretedQuery().text(), firstShown()});
        if (isEmpty)
            m_filter->setCatalog({}); // the next query gets the fields of newer events
    });
    connect(m_filter, &QueryField::fieldCatalogRequested, this, [this] {
        m_sampling = m_model->sampleFields();
        m_sampling.then(this, [this](const Result<FieldCatalog> &catalog) {
            if (catalog && catalog->sampledValueCount() > 0)
                m_filter->setCatalog(*catalog);
        });
    });
    connect(m_line, &QueryLine::queryProposed, this, [this](const QueryText &text) {
        m_filter->setFocus(Qt::OtherFocusReason);
        m_filter->setQuery(text);
    });
    for (const auto signal : {&FilterField::listRequested, &FilterField::left})
        connect(m_filter, signal, m_table, qOverload<>(&QWidget::setFocus));
}

void EventPanel::connectStop()
{
    m_quick.setSingleShot(true);
    m_quick.setInterval(200);
    connect(&m_quick, &QTimer::timeout, this, &EventPanel::showState);
    connect(m_model, &QAbstractItemModel::modelReset, this, [this] {
        if (m_model->isSearching() && m_stop->isHidden() && !m_quick.isActive())
            m_quick.start();
    });
    const auto searchAgain = [this] {
        if (m_model->isStopped()) {
            m_model->restart();
            showState();
        }
    };
    connect(m_filter, &QLineEdit::returnPressed, this, searchAgain);
    connect(m_stop, &QPushButton::clicked, this,
            [this, searchAgain] { m_model->isStopped() ? searchAgain() : m_model->stop(); });
}

void EventPanel::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && event->modifiers() == Qt::NoModifier && m_model->isSearching())
        m_model->stop();
    else
        QWidget::keyPressEvent(event);
}

void EventPanel::keepQueriesIn(Preferences &preferences)
{
    if (m_star)
        return;
    m_star = m_filter->makeSavedQueriesButton(preferences, m_head);
    m_head->parts().insertWidget(m_head->parts().indexOf(m_filter) + 1, m_star);
    setTabOrder(m_filter, m_star);
    connect(&preferences, &Preferences::changed, this,
            [this, &preferences, used = preferences.rules().encryptionKeys()]() mutable {
                const auto &chosen = preferences.rules().encryptionKeys();
                if (std::exchange(used, chosen) != chosen)
                    m_model->restart();
            });
}

void EventPanel::connectTable()
{
    QScrollBar *const bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { m_follow->setChecked(bar->sliderPosition() == bar->maximum()); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int end) {
        if (m_follow->isChecked())
            bar->setValue(end);
    });
    connect(m_model, &QAbstractItemModel::rowsRemoved, this, [this, bar](const QModelIndex &, int, int last) {
        if (!m_follow->isChecked())
            bar->setValue(bar->value() - last - 1); // the rows on screen stay
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &now, const QModelIndex &before) {
                if (before.isValid() && !m_model->eventAt(before.row()))
                    return m_table->selectionModel()->clear(); // its row is about to go; its difference stays
                if (now.isValid())
                    choose(now.row());
            });
    connect(m_model, &EventModel::caughtUp, this, [this] {
        showState();
        // After another filter, the chosen event stands among its new neighbours.
        if (const int row = m_model->rowOf(m_chosenNumber);
            row >= 0 && !m_table->currentIndex().isValid() && !m_follow->isChecked()) {
            m_table->setCurrentIndex(m_model->index(row, 0));
            m_table->doItemsLayout();
            m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtCenter);
        }
        m_reading->reportMatches(m_model->outcome().byQuery.matches > 0,
                                 !m_model->isSearching() && !m_model->isStopped());
    });
}

void EventPanel::choose(int row)
{
    const WatchEvent *const event = m_model->eventAt(row);
    m_chosen = event ? std::optional(*event) : std::nullopt;
    m_chosenNumber = m_model->numberAt(row);
    m_view->setVisible(event);
    emit chosenChanged();
    if (!event)
        return;
    m_follow->setChecked(false);
    if (event->isMarker())
        return m_view->showNothing(EventModel::subjectText(*event),
                                   event->missedFrom > 0
                                       ? tr("These changes were no longer in the cluster's history. They may "
                                            "or may not affect the watched keys.")
                                       : QString());
    const bool lacksPrevious = !event->previous && event->kind != WatchEvent::Kind::Created;
    QStringList parts{EventModel::objectText(*event), shortName(event->key), m_model->eventText(*event),
                      EventModel::expiryText(*event),
                      lacksPrevious ? tr("previous value unknown") : QString()};
    parts.removeAll(QString());
    const auto after = event->isDeletion() ? std::nullopt : std::optional(event->value);
    m_view->present(parts.join(QStringLiteral(" · ")), lacksPrevious ? after : event->previous, after,
                    m_model->encodingOf(*event));
}

void EventPanel::showState()
{
    const int rows = m_model->rowCount();
    const bool isMistaken = m_model->outcome().shownQuery().kind() == Query::Kind::Mistaken;
    const qint64 forgotten = m_log.first() - firstShown();
    const QString count = tr("%Ln event(s)", nullptr, rows);
    m_count->setText(forgotten > 0 ? tr("%1 · %2 older ones dropped").arg(count, formatNumber(forgotten))
                                   : count);
    m_count->setFallback(forgotten > 0 ? count : QString());
    m_table->parentWidget()->setVisible(rows > 0);
    m_nothing->setVisible(rows == 0);
    if (isMistaken) {
        m_count->setText({});
        m_nothing->setContent(tr("Not searched yet"), {});
    } else if (rows == 0 && m_filter->text().isEmpty()) {
        m_nothing->setContent(m_waiting.first, m_waiting.second);
    } else if (rows == 0 && m_model->isStopped()) {
        m_nothing->setContent(tr("No matches so far"), {});
    } else if (rows == 0) {
        m_nothing->setContent(m_model->isSearching() ? tr("Searching…") : tr("No matching events"), {});
    }
    showOutcome();
    if (m_follow->isChecked())
        m_table->verticalScrollBar()->setValue(m_table->verticalScrollBar()->maximum());
}

void EventPanel::showOutcome()
{
    const FilterOutcome &outcome = m_model->outcome();
    const int searched = int(outcome.byQuery.searched);
    // A finished search gives no number: a screen reader would speak the line anew for each event.
    QString scope = tr("Searched the new and previous value of each event.");
    if (m_model->isSearching())
        scope = tr("Searched %Ln event(s) so far.", nullptr, searched);
    else if (m_model->isStopped())
        scope = tr("Stopped after %Ln event(s). Later ones are not searched.", nullptr, searched);
    const bool isOpen = m_model->isSearching() || m_model->isStopped();
    m_line->setFacts(FilterFacts::of(outcome, scope, !isOpen && searched > 0));
    if (!isOpen)
        m_quick.stop();
    m_stop->setText(m_model->isStopped() ? tr("Search Again") : tr("Stop"));
    m_stop->setVisible(m_model->isStopped() || (isOpen && !m_quick.isActive()));
}

void EventPanel::setSource(int source)
{
    if (source != m_model->filter().source)
        m_filter->setCatalog({});
    if (m_chosen && (source == 0 ? m_chosen->isReplayed : m_chosen->source != source))
        choose(-1);
    m_model->setFilter({source, m_model->filter().query, firstShown()});
}

void EventPanel::setWaitingText(const QString &title, const QString &explanation)
{
    if (std::exchange(m_waiting, {title, explanation}) != std::pair(title, explanation))
        showState();
}

void EventPanel::clear()
{
    choose(-1);
    m_model->setFilter({m_model->filter().source, m_model->filter().query, m_log.end()});
    m_follow->setChecked(true);
}

bool EventPanel::hideChosenKey()
{
    const std::optional<QueryText> filter =
        m_chosen ? withoutKey(m_model->outcome().shownQuery(), m_chosen->key) : std::nullopt;
    if (!filter)
        return false;
    choose(-1);
    m_filter->setQuery(*filter);
    m_follow->setChecked(true);
    return true;
}

qint64 EventPanel::firstShown() const
{
    return m_model->filter().from;
}

PageSelection EventPanel::selectedKeys() const
{
    constexpr int maxRows = 10'000;
    PageSelection selected;
    const QItemSelection ranges =
        m_table->isVisible() ? m_table->selectionModel()->selection() : QItemSelection();
    for (const QItemSelectionRange &range : ranges) {
        if (selected.keys.size() + range.height() > maxRows)
            return {.refusal = tr("Select at most %1 rows.").arg(formatNumber(maxRows))};
        for (int row = range.top(); row <= range.bottom(); ++row) {
            const WatchEvent *const event = m_model->eventAt(row);
            if (!event || event->isMarker())
                continue;
            const Api api = event->isOfV2 ? Api::V2 : Api::V3;
            if (std::exchange(selected.api, api) != api && !selected.keys.isEmpty())
                return {.refusal = tr("Select events of only one API.")};
            selected.keys += event->isDirectory ? directoryNamed(event->key, '/') : event->key;
        }
    }
    std::ranges::sort(selected.keys);
    selected.keys.erase(std::unique(selected.keys.begin(), selected.keys.end()), selected.keys.end());
    return selected;
}

void EventPanel::copy()
{
    const std::vector<int> rows = selectedRowsOf(*m_table);
    QList<WatchEvent> events;
    events.reserve(std::ssize(rows));
    for (const int row : rows) {
        if (const WatchEvent *const event = m_model->eventAt(row))
            events += *event;
    }
    if (events.isEmpty() && m_chosen)
        events += *m_chosen;
    inBackground(
        this,
        [events, rules = m_model->rules()] {
            QByteArray lines;
            ValueExit exit;
            for (const WatchEvent &event : events) {
                lines += event.toLine();
                const Encoding encoding = rules.of(event).ruleOf(event.key).encoding;
                exit.countIfSecret(event.value, encoding);
                exit.countIfSecret(event.previous.value_or(QByteArray()), encoding);
            }
            return std::pair(QString::fromUtf8(lines), exit);
        },
        [this, count = int(events.size())](const std::pair<QString, ValueExit> &copied) {
            Workspace::say(
                this, copyValues(copied.first, copied.second, tr("%Ln event(s) copied", nullptr, count)));
        });
}

void EventPanel::focusFilter()
{
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void EventPanel::addHeadButton(QWidget *button)
{
    m_head->parts().addWidget(button);
}

void EventPanel::addEventButton(QWidget *button)
{
    m_view->addTool(button);
}

} // namespace etcdscope
