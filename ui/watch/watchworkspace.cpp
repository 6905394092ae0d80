// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/watchworkspace.h"

#include "core/connections/session/session.h"
#include "core/history/watch/recorder.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"
#include "ui/watch/eventmodel.h"
#include "ui/watch/eventpanel.h"
#include "ui/watch/notifier.h"
#include "ui/watch/replaybar.h"
#include "ui/watch/sourcetext.h"
#include "ui/watch/watchsheet.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/lists/rowtable.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/writetarget.h"

#include <QAbstractItemView>
#include <QAction>
#include <QDateTime>
#include <QDir>
#include <QHideEvent>
#include <QJsonArray>
#include <QJsonObject>
#include <QKeySequence>
#include <QList>
#include <QModelIndex>
#include <QPushButton>
#include <QShowEvent>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Makes a notice that lasts as long as its cause.
MessageBar *newWatchNotice(const QString &name, QWidget *parent)
{
    auto *const notice = new MessageBar(parent);
    notice->setObjectName(name);
    notice->setClosable(false);
    return notice;
}

bool watchHasSecret(const Watcher::Options &options, const Session &session)
{
    return Query(options.query)
        .hasSecret(session.firstLink()->keys().preferences().rules().secrets(), options.range.begin);
}

} // namespace

WatchWorkspace::WatchWorkspace(OpenTabs &openTabs, Session &session, ActionRegistry &registry,
                               QWidget *parent)
    : Workspace(parent)
    , m_openTabs(openTabs)
    , m_session(session)
    , m_target(new WriteTarget(session, this))
    , m_list(new GroupedList(
          {{tr("Watches")}}, GroupedList::Lines::Two,
          [this](const QByteArray &row, int) {
              const EventSource *const source = sourceOf(row);
              return source ? SourceText::cell(*source, m_notifier->isWanted(source->id()))
                            : ListCell{.text = tr("All watches"), .glyph = Glyph::Log};
          },
          this))
    , m_sheets(new SheetStack(QStringLiteral("watch"), this))
    , m_problem(newWatchNotice(QStringLiteral("watchProblem"), this))
    , m_recording(newWatchNotice(QStringLiteral("watchRecording"), this))
    , m_replayBar(new ReplayBar(session, m_sheets->message(), this))
    , m_events(new EventPanel(*m_log, {m_problem, m_recording}, m_replayBar, this))
    , m_notifier(new Notifier(*m_log, session.name(), *this))
{
    setObjectName(QStringLiteral("watchWorkspace"));
    addActions(registry);
    buildLayout();
    m_clock.setInterval(250);
    connect(&m_clock, &QTimer::timeout, this, &WatchWorkspace::follow);
    connect(m_list, &GroupedList::chosen, this, [this] {
        if (m_sheets->sheet())
            m_sheets->sheet()->putAside();
        follow();
    });
    m_events->setRules([&session] {
        EventRules rules;
        for (Link *const link : session.links())
            (link->api() == Api::V2 ? rules.ofV2 : rules.ofV3) =
                link->keys().preferences().rules().withAppProblems({});
        return rules;
    });
    m_events->setDeletionCauses(session.firstLink()->keys().deletions());
    m_events->setClocks([&session](const WatchEvent &event) -> const RevisionClock * {
        Link *const link = session.linkOf(event.isOfV2 ? Api::V2 : Api::V3);
        return link ? &link->keys().feed().clock() : nullptr;
    });
    connect(m_events, &EventPanel::chosenChanged, this, &WatchWorkspace::follow);
    connect(m_events, &EventPanel::chosenChanged, this, [this] {
        if (m_events->chosen())
            emit eventChosen();
    });
    connect(m_events->table().selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &Workspace::selectionChanged);
    connect(m_events->table().model(), &QAbstractItemModel::modelReset, this, &Workspace::selectionChanged);
    connect(m_sheets, &SheetStack::sheetLeft, this, &WatchWorkspace::focusFirst);
    connect(&m_events->table(), &QAbstractItemView::doubleClicked, this, [this](const QModelIndex &cell) {
        (cell.column() == EventModel::RevisionColumn ? m_actions.travel : m_actions.showKey)->trigger();
    });
    connect(m_replayBar, &ReplayBar::restartRequested, this, [this](const QString &path, double speed) {
        removeCurrent();
        replay(path, speed);
    });
    connect(&session, &Session::linkAdded, this, &WatchWorkspace::startSaved);
    showSources();
}

WatchWorkspace::~WatchWorkspace()
{
    m_list->disconnect(this);
    m_events->disconnect(this);
    m_events->table().selectionModel()->disconnect(this);
    delete m_sheets->parentWidget(); // the lists look at the log and the sources
}

void WatchWorkspace::addActions(ActionRegistry &registry)
{
    const auto add = [&](QWidget *scope, const QByteArray &verb, const QString &text,
                         const std::function<void()> &act, const QList<QKeySequence> &shortcuts = {}) {
        QAction *const action = registry.add(scope, {.id = "watch." + verb,
                                                     .text = text,
                                                     .group = title(),
                                                     .effect = ActionRegistry::Effect::Reads,
                                                     .shortcuts = shortcuts});
        connect(action, &QAction::triggered, this, act);
        connect(action, &QAction::triggered, this, &WatchWorkspace::follow);
        return action;
    };
    const auto hideKey = [this] {
        if (!m_events->hideChosenKey())
            m_sheets->message().showMessage(
                Severity::Note, tr("This search cannot be extended. Clear it, and then hide the key."));
    };
    QWidget *const table = &m_events->table();
    m_actions = {
        .create = add(this, "new", tr("&New Watch…"), [this] { askForWatch(); }, {QKeySequence::New}),
        .pause = add(m_list, "pause", tr("&Pause"),
                     [this] { current()->isActive() ? current()->pause() : current()->resume(); },
                     {QKeySequence(Qt::Key_Space)}),
        .notify = add(m_list, "notify", tr("Notify &Me"),
                      [this] { m_notifier->setWanted(current()->id(), m_actions.notify->isChecked()); }),
        .remove =
            add(m_list, "remove", tr("Remo&ve"), [this] { removeCurrent(); }, {QKeySequence(Qt::Key_Delete)}),
        .record = add(this, "record", tr("&Record…"),
                      [this] { m_recorder ? m_recorder->stop() : askForFile(true); }),
        .open = add(this, "open", tr("&Open Recording…"), [this] { askForFile(false); }),
        .clear = add(this, "clear", tr("C&lear"), [this] { m_events->clear(); }),
        .copy = add(table, "copy", tr("&Copy"), [this] { m_events->copy(); }, {QKeySequence::Copy}),
        .hideKey = add(table, "hideKey", tr("Hi&de This Key"), hideKey),
        .showKey = add(table, "showKey", tr("Open in &Keys"), [this] { leadToEvent(ToKey::Show::Value); }),
        .history = add(table, "history", tr("&History"), [this] { leadToEvent(ToKey::Show::History); }),
        .travel = add(table, "travel", tr("&Browse Keys Then"), [this] {
            const auto &event = *m_events->chosen();
            emit itemRequested(ToPast{event.key, event.isOfV2 ? Api::V2 : Api::V3, event.revision});
        })};
    add(this, "filter", tr("&Find"), [this] { m_events->focusFilter(); }, {QKeySequence::Find});
    ActionRegistry::offerOnAllPages({m_actions.create, m_actions.record, m_actions.open});
    m_actions.create->setIcon(glyphIcon(Glyph::Add));
    m_actions.notify->setCheckable(true);
    m_list->setMenuActions({m_actions.pause, m_actions.notify, m_actions.remove});
}

void WatchWorkspace::buildLayout()
{
    m_list->setObjectName(QStringLiteral("watchList"));
    m_list->setAccessibleName(tr("Watches"));
    m_list->setHeaderHidden(true);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().setContentsMargins(4, 0, 4, 1);
    head->parts().addWidget(newHeadButton(m_actions.create, this));
    head->parts().addStretch(1);
    head->parts().addWidget(newMoreButton(QStringLiteral("watchMore"), tr("List actions"),
                                          {m_actions.notify, m_actions.open}, this));
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    buttons->parts().addWidget(newActionButton(m_actions.pause, m_list));
    buttons->parts().addWidget(newActionButton(m_actions.remove, m_list));
    connect(m_actions.remove, &QAction::enabledChanged, buttons, &QWidget::setVisible);
    buttons->setMinimumWidth(buttons->sizeHint().width()); // two buttons are not worth a second line

    for (QAction *const action : {m_actions.clear, m_actions.record})
        m_events->addHeadButton(newHeadButton(action, this));
    m_events->addEventButton(
        newMoreButton(QStringLiteral("eventMore"), tr("Event actions"), m_events->table().actions(), this));
    auto *const sides = new QSplitter(this);
    sides->setObjectName(QStringLiteral("watchSplitter"));
    sides->setChildrenCollapsible(false);
    sides->addWidget(newPane({.header = head, .content = m_list, .footer = buttons}, this));
    sides->addWidget(m_sheets);
    sides->setSizes({2'600, 9'600});
    framePage(*this, {.content = sides});
    m_sheets->setPage(m_events);
}

void WatchWorkspace::askForWatch()
{
    auto *const sheet = new WatchSheet(*m_target, m_session);
    connect(sheet, &WatchSheet::confirmed, this, [this, sheet] {
        m_sheets->closeSheet();
        Watcher::Options options = sheet->options();
        for (const KeyRange &range : sheet->ranges()) {
            options.range = range;
            m_notifier->setWanted(watch(sheet->link(), options).id(), sheet->notifies());
        }
    });
    m_sheets->present(sheet);
}

void WatchWorkspace::askForFile(bool records)
{
    const QString name =
        QDateTime::currentDateTime().toString(QStringLiteral("'events-'yyyyMMdd-HHmmss'.jsonl'"));
    if (records)
        etcdscope::askForFile(m_openTabs, this, tr("Record Events and Values"), name,
                              [this](const QString &path) { record(path); });
    else
        askForValueFile(m_openTabs, this, tr("Open Recording"), {},
                        [this](const QString &path) { replay(path, 0); });
}

Watcher &WatchWorkspace::watch(Link &link, Watcher::Options options)
{
    options.delivered = [&feed = link.keys().feed()] {
        return feed.isOverloaded() ? Position() : feed.position();
    };
    options.keys = &link.keys();
    auto owned = std::make_unique<Watcher>(link.keys().store(), *m_log, ++m_lastId, options);
    Watcher &watcher = *owned;
    connect(&link.keys().feed(), &LiveFeed::historyReplaced, &watcher, &Watcher::restart);
    add(std::move(owned));
    if (watchHasSecret(options, m_session))
        m_sheets->message().showMessage(
            Severity::Note, tr("The query has a secret, so this watch is not restored at the next start."));
    return watcher;
}

void WatchWorkspace::showItem(const Destination &destination)
{
    const auto *const to = std::get_if<ToWatch>(&destination);
    if (!to)
        return;
    const QueryText &query = to->query;
    if (const Query parsed(query); parsed.mistake())
        return m_sheets->message().showMessage(Severity::Warning, queryMistakeSentence(parsed));
    const QByteArray item = to->item.isEmpty() && to->api == Api::V2 ? QByteArray("/") : to->item;
    const QList<KeyRange> ranges = !to->several.isEmpty() ? to->several
                                   : to->isFolder         ? QList{KeyRange::prefix(item)}
                                                          : QList{KeyRange::single(item)};
    if (Link *const link = m_session.linkOf(to->api)) {
        // A user may see a folder and only be allowed to read some of it.
        const KeyRanges loaded = link->keys().feed().ranges();
        for (const KeyRange &range : ranges) {
            const bool isWhole = range.extent == KeyRange::Extent::Single || loaded.covers(range);
            for (const KeyRange &part : isWhole ? KeyRanges(range) : loaded.within(range))
                watch(*link, {.range = part, .query = query});
        }
    }
    if (ranges.size() > 1)
        m_list->select("0");
    focusFirst();
}

PageSelection WatchWorkspace::selectedKeys() const
{
    return m_events->selectedKeys();
}

QJsonObject WatchWorkspace::saveState() const
{
    QList<SavedWatch> watches;
    for (const auto &[id, source] : m_sources) {
        using enum EventSource::State;
        const auto *const watcher = qobject_cast<const Watcher *>(source.get());
        if (watcher && watcher->state() != Ended && watcher->state() != TimedOut)
            watches += SavedWatch{watcher->store().api(), watcher->options(), watcher->state() == Paused,
                                  m_notifier->isWanted(id)};
    }
    QJsonObject state;
    for (const SavedWatch &saved : watches + m_waiting) {
        const QStringView member = watchHasSecret(saved.options, m_session) ? u"secret" : u"watches";
        state.insert(member, state.value(member).toArray() + saved.toJson());
    }
    return state;
}

void WatchWorkspace::restoreState(const QJsonObject &state)
{
    for (const QVariant &watch :
         state[u"watches"].toVariant().toList() + state[u"secret"].toVariant().toList()) {
        if (const std::optional<SavedWatch> saved = SavedWatch::fromJson(watch.toJsonObject()))
            m_waiting += *saved;
    }
    if (!m_waiting.isEmpty())
        m_sheets->message().showMessage(
            Severity::Note, tr("Changes made before this tab was reopened at %1 were not watched.")
                                .arg(formatExactTime(QDateTime::currentDateTime())));
    startSaved();
}

void WatchWorkspace::startSaved()
{
    const QByteArray selected = m_list->current();
    for (Link *const link : m_session.links()) {
        m_waiting.removeIf([this, link](const SavedWatch &saved) {
            if (saved.api != link->api())
                return false;
            Watcher &watcher = watch(*link, saved.options);
            m_notifier->setWanted(watcher.id(), saved.notifies);
            if (saved.isPaused)
                watcher.pause();
            return true;
        });
    }
    m_list->select(selected);
}

void WatchWorkspace::record(const QString &path)
{
    delete m_recorder; // a second file dialog may have been open
    m_recorder = m_session.jobs().addOwned(std::make_unique<Recorder>(m_log, m_events->firstShown(), path));
    connect(m_recorder, &Job::finished, this, [this, path] {
        const QString problem = m_recorder->problem();
        const QString text = tr("Recorded %Ln event(s) in %1.", nullptr, int(m_recorder->progress()))
                                 .arg(QDir::toNativeSeparators(path));
        std::exchange(m_recorder, nullptr)->deleteLater();
        m_sheets->message().showMessage(
            problem.isEmpty() ? Severity::Note : Severity::Critical,
            problem.isEmpty() ? text : tr("The recording has stopped: %1. %2").arg(problem, text));
        if (!isVisible())
            emit messageRequested(m_sheets->message().text());
        follow();
    });
    m_sheets->message().dismiss();
    follow();
}

void WatchWorkspace::replay(const QString &path, double speed)
{
    add(std::make_unique<Replay>(*m_log, ++m_lastId, path, speed));
}

void WatchWorkspace::add(std::unique_ptr<EventSource> source)
{
    const int id = source->id();
    connect(source.get(), &EventSource::stateChanged, this, &WatchWorkspace::follow);
    m_sources[id] = std::move(source);
    showSources();
    m_list->select(QByteArray::number(id));
}

void WatchWorkspace::removeCurrent()
{
    m_sources.erase(m_list->current().toInt());
    showSources();
}

void WatchWorkspace::showSources()
{
    std::vector<QByteArray> rows{"0"};
    for (const auto &[id, source] : m_sources)
        rows.push_back(QByteArray::number(id));
    m_list->setRows(std::move(rows));
    if (!current())
        m_list->select("0");
    follow();
}

EventSource *WatchWorkspace::sourceOf(const QByteArray &row) const
{
    const auto found = m_sources.find(row.toInt());
    return found == m_sources.end() ? nullptr : found->second.get();
}

EventSource *WatchWorkspace::current() const
{
    return sourceOf(m_list->current());
}

void WatchWorkspace::follow()
{
    EventSource *const source = current();
    m_list->refresh();
    m_events->setSource(source ? source->id() : 0);
    m_events->setWaitingText(m_sources.empty() ? tr("No watches") : tr("No events"),
                             m_sources.empty()
                                 ? tr("Click New Watch…, or select a key or folder in Keys and choose Watch.")
                                 : QString());
    m_replayBar->setReplay(qobject_cast<Replay *>(source));
    const auto troubled = std::ranges::find_if(m_sources, [source](const auto &one) {
        return (!source || source == one.second.get()) && !SourceText::problem(*one.second).isEmpty();
    });
    m_problem->setMessage(Severity::Warning,
                          troubled == m_sources.end() ? QString() : SourceText::problem(*troubled->second));
    m_recording->setMessage(
        Severity::Note,
        m_recorder ? tr("Recording all watches in %1").arg(QDir::toNativeSeparators(m_recorder->path()))
                   : QString());
    if (m_recorder) // in the text, a screen reader would speak each new count
        m_recording->setToolTip(
            plainToolTip(EventPanel::tr("%Ln event(s)", nullptr, int(m_recorder->progress()))));

    m_actions.record->setText(m_recorder ? tr("Stop &Recording") : tr("&Record…"));
    m_actions.record->setIconText(ActionRegistry::plainTextOf(m_actions.record));
    m_actions.pause->setText(!source || source->isActive() ? tr("&Pause") : tr("Re&sume"));
    m_actions.notify->setChecked(source && m_notifier->isWanted(source->id()));
    for (QAction *const action : {m_actions.pause, m_actions.notify, m_actions.remove})
        ActionRegistry::setUnavailableIf(action, {{!source, tr("No watch is selected.")}});
    const std::optional<WatchEvent> &event = m_events->chosen();
    const std::pair unchosen{!event || event->isMarker(), tr("No change is selected.")};
    for (QAction *const action : {m_actions.copy, m_actions.hideKey, m_actions.showKey})
        ActionRegistry::setUnavailableIf(action, {unchosen});
    ActionRegistry::setUnavailableIf(
        m_actions.history, {unchosen, {event && event->isDirectory, tr("A directory has no history.")}});
    ActionRegistry::setUnavailableIf(
        m_actions.travel, {unchosen,
                           {event && event->isReplayed, tr("A recording may come from another cluster.")},
                           {event && event->isOfV2, tr("The v2 API has no history.")}});
}

void WatchWorkspace::leadToEvent(ToKey::Show show)
{
    emit itemRequested(ToKey{m_events->chosen()->key, m_events->chosen()->isOfV2 ? Api::V2 : Api::V3, show});
}

void WatchWorkspace::focusFirst()
{
    (m_sheets->sheet() ? static_cast<QWidget *>(m_sheets->sheet()) : m_list)->setFocus(Qt::OtherFocusReason);
}

void WatchWorkspace::showEvent(QShowEvent *)
{
    if (Link *const link = m_session.firstLink())
        m_events->keepQueriesIn(link->keys().preferences());
    m_clock.start();
    follow();
}

void WatchWorkspace::hideEvent(QHideEvent *)
{
    m_clock.stop();
}

WorkspaceSpec watchWorkspace()
{
    return {.id = "watch",
            .title = WatchWorkspace::tr("Watch"),
            .icon = glyphIcon(Glyph::Watch),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                return new WatchWorkspace(tab.openTabs, tab.session, tab.actions, parent);
            },
            .whyNot =
                [](Session &session) {
                    return session.snapshot()
                               ? WatchWorkspace::tr(
                                     "A snapshot cannot be watched. Use History to see past changes.")
                               : QString();
                }};
}

} // namespace etcdscope
