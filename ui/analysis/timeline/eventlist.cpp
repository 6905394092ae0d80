// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/eventlist.h"

#include "core/keys/search/wildcardpattern.h"
#include "ui/analysis/timeline/eventlook.h"
#include "ui/analysis/timeline/pastkeys.h"
#include "ui/text/format.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/lists/groupedlistmodel.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/readingline.h"

#include <QAction>
#include <QElapsedTimer>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyle>
#include <QStyledItemDelegate>
#include <QToolButton>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

/// Draws a cell's second text on the same line, after the first text, instead of below it.
class EventCellDelegate final : public QStyledItemDelegate
{
public:
    explicit EventCellDelegate(GroupedListModel &model)
        : QStyledItemDelegate(&model)
        , m_model(model)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        ListCell cell = m_model.cell(index);
        const QString detail = std::exchange(cell.second, {});
        QStyleOptionViewItem part = option;
        part.displayAlignment = index.column() == EventList::Revision ? Qt::AlignRight : Qt::AlignLeft;
        paintListCell(*painter, part, cell);
        QFont title = option.font;
        title.setBold(cell.isBold);
        constexpr int glyphRoom = 25;
        const int used = glyphRoom + QFontMetrics(title).horizontalAdvance(cell.text) + 8;
        if (detail.isEmpty() || index.column() == EventList::Time ||
            used + 2 * glyphRoom > option.rect.width())
            return;
        part.rect = QStyle::visualRect(option.direction, option.rect, option.rect.adjusted(used, 0, 0, 0));
        paintListCell(*painter, part, {.text = detail, .tone = Tone::Muted});
    }

private:
    const GroupedListModel &m_model;
};

} // namespace

EventList::EventList(const PastKeys &past, QAction *slowRequests, const QList<QAction *> &menu,
                     QWidget *parent)
    : QWidget(parent)
    , m_past(past)
    , m_model(new GroupedListModel({tr("Time"), tr("Event"), tr("Revision"), tr("Source")},
                                   std::bind_front(&EventList::cellOf, this), this))
    , m_count(new CutLabel(this))
    , m_field(new FilterField(this))
    , m_table(new RowTable(*m_model, {11, 0, 14, 13}, this))
    , m_empty(new EmptyView(this))
    , m_noMatch(new EmptyView(this))
{
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    QLabel *const title = plainLabel(tr("Events"), head);
    makeBold(title);
    m_count->setObjectName(QStringLiteral("timelineCount"));
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_field->setObjectName(QStringLiteral("timelineFind"));
    m_field->setAccessibleName(tr("Filter by key or member"));
    m_field->setPlaceholderText(m_field->accessibleName());
    m_field->showFindShortcut();
    m_reading = ReadingLine::forPlainField(*m_field, this);
    m_field->setMaximumWidth(34 * fontMetrics().horizontalAdvance(u'0'));
    QToolButton *const slow = newHeadButton(slowRequests, head);
    slow->hide();
    connect(slowRequests, &QAction::enabledChanged, slow, &QWidget::setVisible);
    head->parts().setContentsMargins(8, 0, 8, 1);
    head->parts().addWidget(title);
    head->parts().addSpacing(4);
    head->parts().addWidget(m_count, 2);
    head->parts().addWidget(slow);
    head->parts().addWidget(m_field, 3);
    m_empty->setObjectName(QStringLiteral("timelineEmpty"));
    m_noMatch->setObjectName(QStringLiteral("timelineNoMatch"));
    m_noMatch->setContent(tr("No matching events in this time range"),
                          tr("Events list folders and members, rarely single keys."));
    buildTable(menu);

    framePage(*this, {.header = head,
                      .facts = m_reading,
                      .content = stacked({m_table, m_empty, m_noMatch}, nullptr, this)});
    setTabOrder(slow, m_field);
    setTabOrder(m_field, &m_reading->link());
    setTabOrder(&m_reading->link(), m_table);

    connect(m_empty, &EmptyView::activated, this, &EventList::emptyViewButtonClicked);
    const auto search = [this] {
        showRows();
        emit selectionChanged();
    };
    m_search.setSingleShot(true);
    connect(&m_search, &QTimer::timeout, this, search);
    connect(m_reading, &ReadingLine::effectiveFilterChanged, this, search);
    connect(m_field, &FilterField::listRequested, this, &EventList::focusRows);
    connect(m_field, &FilterField::left, this, &EventList::focusRows);
    connect(&past, &PastKeys::oldestRevisionChanged, m_table->viewport(), qOverload<>(&QWidget::update));
    showRows();
}

void EventList::buildTable(const QList<QAction *> &menu)
{
    m_model->alignRight(Revision);
    m_model->setDefaultColumn(Time);
    m_table->setObjectName(QStringLiteral("timelineEvents"));
    m_table->setAccessibleName(tr("Events"));
    m_table->setItemDelegate(new EventCellDelegate(*m_model));
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addActions(menu);
    m_table->addAction((new HeaderSort(*m_table, *m_table->horizontalHeader()))->menuAction());
    m_table->setMouseTracking(true);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (!m_isUpdating)
            emit selectionChanged();
    });
    connect(m_table, &QAbstractItemView::activated, this, [this](const QModelIndex &index) {
        m_table->selectRow(index.row());
        emit eventActivated();
    });
    connect(m_table, &QAbstractItemView::entered, this, [this](const QModelIndex &index) {
        m_table->viewport()->setCursor(linkedRevisionAt(index) != 0 ? Qt::PointingHandCursor
                                                                    : Qt::ArrowCursor);
    });
    connect(m_table, &QAbstractItemView::clicked, this, [this](const QModelIndex &index) {
        if (const qint64 revision = linkedRevisionAt(index))
            emit revisionClicked(revision);
    });
}

void EventList::setExcerpt(std::shared_ptr<const TimelineExcerpt> excerpt)
{
    m_excerpt = std::move(excerpt);
    m_places.clear();
    m_places.reserve(qsizetype(m_excerpt->events.size()));
    for (size_t i = 0; i < m_excerpt->events.size(); ++i)
        m_places.insert(m_excerpt->events[i].id, i);
    if (m_words.size() > 2 * m_places.size())
        m_words.clear();
    showRows();
    fitTimeColumn();
}

void EventList::setEmptyText(const QString &title, const QString &explanation, const QString &button)
{
    m_empty->setContent(title, explanation, button);
}

void EventList::hideRevisions()
{
    ColumnPolicy::of(*m_table)->setWanted(Revision, false);
}

void EventList::setShowsSource(bool showsSource)
{
    ColumnPolicy::of(*m_table)->setWanted(Source, showsSource);
}

/// Fills the cache of searchable texts, m_words, for up to 8 ms. Returns whether all events are cached.
bool EventList::cacheSearchTexts()
{
    constexpr int maxMilliseconds = 8;
    QElapsedTimer clock;
    for (const TimelineEvent &event : m_excerpt->events) {
        const size_t hash =
            qHashMulti(0, int(event.kind), int(event.source), event.latest, event.end, event.isOngoing,
                       event.count, event.member, event.key, event.words, event.file);
        Words &words = m_words[event.id];
        if (!words.texts.isEmpty() && words.hash == hash)
            continue;
        if (!clock.isValid())
            clock.start();
        else if (clock.hasExpired(maxMilliseconds))
            return false;
        const EventText text = EventText::of(event);
        words = {hash,
                 {text.title.toUtf8(), text.detail.toUtf8(), text.source.toUtf8(), event.member.toUtf8(),
                  event.key}};
    }
    return true;
}

/// Whether the event passes the filter. A search for a key also matches events about its parent folders.
bool EventList::matchesFilter(const TimelineEvent &event) const
{
    const TextFilter &filter = m_reading->filter();
    if (filter.matchesRow(m_words.value(event.id).texts))
        return true;
    const KeyPattern &pattern = filter.pattern();
    // Folders match only a wildcard pattern, or text without wildcards. "/app/*" is first tried as literal
    // text, and if a folder matched then, it would never be tried as a pattern.
    const bool namesKey =
        pattern.kind == KeyPattern::Kind::Wildcard || !WildcardPattern::hasWildcards(pattern.text);
    return namesKey && event.isFolder && !event.key.isEmpty() &&
           WildcardPattern::literalPrefix(pattern.text).startsWith(event.key);
}

void EventList::showRows()
{
    const QScopedValueRollback updating(m_isUpdating, true);
    const bool isFiltered = !m_reading->filter().isEmpty();
    if (isFiltered && !cacheSearchTexts())
        return m_search.start();
    std::vector<QByteArray> ids;
    for (auto event = m_excerpt->events.rbegin(); event != m_excerpt->events.rend(); ++event) {
        if (!isFiltered || matchesFilter(*event))
            ids.push_back(QByteArray::number(event->id));
    }
    const bool hasRows = !ids.empty();
    if (m_reading->reportMatches(hasRows))
        return;
    const int top = m_table->verticalScrollBar()->value();
    const QByteArray first = top > 0 ? m_model->idAt(top) : QByteArray();
    m_model->setGroups({{.rows = std::move(ids)}});
    if (const int row = m_model->rowOf(first); row >= 0 && row != top) {
        m_table->doItemsLayout(); // updates the scroll bar's range now, for setValue()
        m_table->verticalScrollBar()->setValue(row);
    }
    m_table->viewport()->update();
    if (!hasRows && m_table->hasFocus())
        m_field->setFocus(Qt::OtherFocusReason);
    m_table->setVisible(hasRows);
    m_empty->setVisible(m_excerpt->events.empty());
    m_noMatch->setVisible(!hasRows && !m_excerpt->events.empty());
    showCount();
}

void EventList::showCount()
{
    const auto all = qint64(m_excerpt->events.size());
    QString text = m_model->rowCount() != all
                       ? tr("%1 of %2").arg(formatNumber(m_model->rowCount()), formatNumber(all))
                   : all > 0 ? formatNumber(all)
                             : QString();
    if (m_excerpt->droppedEvents > 0 && all > 0)
        text = tr("%1 · older events dropped: %2").arg(text, formatNumber(m_excerpt->droppedEvents));
    m_count->setText(text);
}

/// Fits the Time column to the oldest event of each time format. That is the widest: it may include a date.
void EventList::fitTimeColumn()
{
    int widest = fontMetrics().horizontalAdvance(QStringLiteral("00:00:00"));
    const std::vector<TimelineEvent> &events = m_excerpt->events;
    const auto dated = std::ranges::find_if(events, [](const TimelineEvent &one) { return one.latest != 0; });
    const auto rough = std::find_if(dated, events.end(),
                                    [](const TimelineEvent &one) { return !one.hasPreciseStartTime(); });
    const auto close = std::find_if(dated, events.end(), [](const TimelineEvent &one) {
        return one.hasPreciseStartTime() && one.latest - one.earliest > exactEventSpan;
    });
    for (const auto event : {events.begin(), dated, rough, close}) {
        if (event != events.end())
            widest = std::max(widest, fontMetrics().horizontalAdvance(shortEventBeginText(*event)));
    }
    ColumnPolicy &columns = *ColumnPolicy::of(*m_table);
    columns.setRule(Time, {.min = columns.digitsIn(widest + 16)});
}

const TimelineEvent *EventList::eventOf(const QByteArray &id) const
{
    const auto place = id.isEmpty() ? m_places.cend() : m_places.constFind(id.toULongLong());
    return place == m_places.cend() ? nullptr : &m_excerpt->events[*place];
}

ListCell EventList::cellOf(const QByteArray &id, int column) const
{
    const TimelineEvent *const event = eventOf(id);
    if (!event)
        return {};
    if (column == Time) {
        const bool isSpan = event->earliest != 0 && event->latest - event->earliest > exactEventSpan;
        const QString whole = eventBeginText(*event);
        return {.text = shortEventBeginText(*event),
                .second = isSpan ? whole : QString(),
                .toolTip = whole,
                .sortValue = m_places.value(event->id)};
    }
    if (column == Revision) {
        if (event->firstRevision == 0)
            return {};
        const QString whyNot = m_past.unavailableReason(event->firstRevision, event->latest);
        return {.text = formatNumber(event->firstRevision),
                .toolTip = whyNot.isEmpty() ? tr("Shows the keys at this revision") : whyNot,
                .tone = whyNot.isEmpty() ? Tone::Information : Tone::Muted,
                .sortValue = event->firstRevision};
    }
    const EventText text = EventText::of(*event);
    if (column == Source)
        return {.text = text.source, .tone = Tone::Muted};
    const bool isCritical = text.severity == Severity::Critical;
    QStringList details;
    if (event->earliest != 0 && !event->hasPreciseStartTime())
        details += eventBeginText(*event);
    if (!text.detail.isEmpty())
        details += text.detail;
    return {.text = text.title,
            .second = details.join(tr(" · ")),
            .tone = isCritical ? std::optional(Tone::Error) : std::nullopt,
            .glyph = eventGlyph(*event, text.severity),
            .glyphTone = eventTone(text.severity),
            .isBold = isCritical};
}

qint64 EventList::linkedRevisionAt(const QModelIndex &index) const
{
    const TimelineEvent *const event =
        index.column() == Revision ? eventOf(m_model->idAt(index.row())) : nullptr;
    return event && m_past.unavailableReason(event->firstRevision, event->latest).isEmpty()
               ? event->firstRevision
               : 0;
}

const TimelineEvent *EventList::selected() const
{
    const QItemSelection selection = m_table->selectionModel()->selection();
    return selection.isEmpty() ? nullptr : eventOf(m_model->idAt(selection.first().top()));
}

void EventList::select(quint64 id)
{
    if (id == 0)
        return m_table->clearSelection();
    if (m_model->rowOf(QByteArray::number(id)) < 0)
        m_field->clear();
    const QModelIndex index = m_model->index(m_model->rowOf(QByteArray::number(id)), 0);
    m_table->selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect |
                                                          QItemSelectionModel::Rows);
    m_table->scrollTo(index);
}

void EventList::focusFilterField()
{
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

bool EventList::focusRows()
{
    if (m_model->rowCount() > 0)
        m_table->setFocus(Qt::OtherFocusReason);
    return m_model->rowCount() > 0;
}

} // namespace etcdscope
