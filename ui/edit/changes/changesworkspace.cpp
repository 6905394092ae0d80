// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/changesworkspace.h"

#include "core/connections/session/session.h"
#include "ui/edit/changes/changesview.h"
#include "ui/edit/changes/changetext.h"
#include "ui/edit/changes/undobarrier.h"
#include "ui/edit/changes/undoer.h"
#include "ui/text/storetext.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/apiswitch.h"
#include "ui/workspace/commandoffer.h"
#include "ui/workspace/location.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/undobutton.h"

#include <QAction>
#include <QKeySequence>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace etcdscope {

namespace {

bool canBeOffered(const JournalRun &run)
{
    return run.size() > 0 && !run.summary().hasUnknown && run.tag.kind != RunTag::Kind::BrokenLock;
}

} // namespace

ChangesWorkspace::ChangesWorkspace(Session &session, ActionRegistry &registry, QWidget *parent)
    : Workspace(parent)
    , m_session(session)
    , m_registry(registry)
    , m_spaces(new ApiSwitch(session, QStringLiteral("changesSpaces"), this))
    , m_stack(new PageStack(this))
    , m_offer(new QAction(this))
    , m_barrier(new UndoBarrier(session, this))
{
    setObjectName(QStringLiteral("changesWorkspace"));
    framePage(*this, {.content = m_stack});
    addViews();
    openView().showApiSwitch(*m_spaces);

    const auto add = [&](const char *id, const QString &text, const QKeySequence &keys) {
        QAction *const action =
            registry.add(parent ? parent : this, {.id = id,
                                                  .text = text,
                                                  .group = title(),
                                                  .effect = ActionRegistry::Effect::Writes,
                                                  .shortcuts = {keys},
                                                  .section = MenuSection::Undo,
                                                  .isRare = true});
        action->setAutoRepeat(false);
        return action;
    };
    m_undo = add("changes.undoWrite", tr("Undo Last C&hange"), Qt::CTRL | Qt::Key_Z);
    QAction *const redo = add("changes.redoWrite", tr("Redo &Last Change"), Qt::CTRL | Qt::SHIFT | Qt::Key_Z);
    offerCommand({SharedCommand::Undo, parent ? parent : this, m_undo, [this] { return nextUndo(); }});
    offerCommand({SharedCommand::Redo, parent ? parent : this, redo, [this] { return nextRedo(); }});
    connect(redo, &QAction::triggered, this, &ChangesWorkspace::redoLast);
    m_quiet.setInterval(100);
    connect(m_undo, &QAction::triggered, this, &ChangesWorkspace::undoLast);
    connect(m_barrier, &UndoBarrier::changed, this, &ChangesWorkspace::updateUndoAction);
    connect(m_offer, &QAction::triggered, this,
            [this] { m_offered.run != 0 ? void(actUnseen(m_offered)) : redoLast(); });
    connect(&m_quiet, &QTimer::timeout, this, [this] {
        // Queued, so that it follows a page's queued report of the same run.
        if (!viewOf(m_written.api).keys().isBeingWritten())
            QMetaObject::invokeMethod(this, &ChangesWorkspace::offerUndo, Qt::QueuedConnection);
    });
    connect(m_spaces, &ApiSwitch::currentIndexChanged, this, [this](int index) { turnTo(*m_views[index]); });
    connect(&session, &Session::linkAdded, this, &ChangesWorkspace::addViews);
    m_spaces->syncWhileHidden();
}

void ChangesWorkspace::addViews()
{
    for (Link *const link : m_session.links()) {
        if (!m_views.isEmpty() && &viewOf(link->api()).keys() == &link->keys())
            continue;
        m_views += new ChangesView(m_session, *link, m_registry, this);
        m_stack->addWidget(m_views.last());
        followKeys(*m_views.last());
    }
}

void ChangesWorkspace::followKeys(ChangesView &view)
{
    KeySpace &keys = view.keys();
    const auto showCount = [this, &view, &keys] {
        const qint64 changes = keys.stage().counts().changes;
        m_spaces->setCount(int(m_views.indexOf(&view)), changes);
        emit badgeChanged();
    };
    connect(&view, &ChangesView::selectionChanged, this, &Workspace::selectionChanged);
    connect(&keys.stage(), &Stage::changed, this, showCount);
    showCount();
    connect(&keys.stage(), &Stage::edited, this, [this, &view] {
        m_lastStaged = &view;
        m_barrier->noteStaging();
        updateUndoAction();
        if (!view.keys().stage().canRedo())
            return;
        m_offered = {};
        m_offer->setText(tr("Redo"));
        emit offerRequested(tr("Undid the last staging step. %Ln change(s) staged.", nullptr, int(badge())),
                            m_offer);
    });
    connect(&keys.journal(), &Journal::added, this, [this, api = keys.store().api()](quint64 id) {
        m_lastStaged = nullptr;
        m_written.api = api;
        m_written.run = id;
        m_ticksOnPage = 0;
        if (m_quiet.isActive())
            return;
        m_quiet.start();
        emit offerRequested({}, nullptr); // the offer was about an older write
    });
    connect(&keys.journal(), &Journal::changed, this, &ChangesWorkspace::updateUndoAction);
    connect(&view.undoer(), &Undoer::declined, this, &Workspace::messageRequested);
    connect(&keys.apply(), &StageApply::finished, this, [this, &keys] {
        if (!isVisible())
            emit messageRequested(
                ChangeText::report(keys.apply().report(), keys.stage(), keys.store().features()));
    });
}

void ChangesWorkspace::offerUndo()
{
    ChangesView &view = viewOf(m_written.api);
    KeySpace &keys = view.keys();
    if (keys.isBeingWritten())
        return;
    // A page's report counts once there was time to read it. That of a rename soon gives way to the new key.
    constexpr int ticksToRead = 10;
    const bool isOnPage = showsUndoButton(parentWidget() ? *parentWidget() : *this, m_written.run);
    if (isOnPage && ++m_ticksOnPage < ticksToRead)
        return;
    m_quiet.stop();
    const JournalRun *const run = keys.journal().find(m_written.run);
    if (isOnPage || !run || !canBeOffered(*run))
        return emit offerRequested({}, nullptr);
    m_offered = m_written;
    const bool isQuick = view.undoer().isQuick(run->tag.id);
    m_offer->setText(ChangeText::isUndo(*run, keys.journal()) ? (isQuick ? tr("Redo") : tr("Redo…"))
                     : isQuick                                ? tr("Undo")
                                                              : tr("Undo…"));
    const QString title = ChangeText::title(*run, keys.journal(), keys.index().separator());
    emit offerRequested(
        run->displaced > 0 ? title + QStringLiteral(" · ") + ChangeText::displaced(*run) : title, m_offer);
}

void ChangesWorkspace::updateUndoAction()
{
    QString reason = irreversibleReason();
    if (!reason.isEmpty())
        reason += u' ' + tr("To undo an earlier write, use Change History.");
    ActionRegistry::setUnavailable(m_undo, reason);
}

QString ChangesWorkspace::irreversibleReason() const
{
    return m_lastStaged ? m_barrier->reasonAfterStaging()
                        : m_barrier->reasonAfterRun(lastWrittenView().undoer().last());
}

void ChangesWorkspace::undoLast()
{
    if (openView().showsTransaction())
        return;         // it is an editor
    if (m_lastStaged) { // one Ctrl+Z too many must not go on to write
        if (m_lastStaged->keys().stage().canUndoLast() && !m_lastStaged->keys().apply().isActive())
            return m_lastStaged->keys().pending().undoStaging();
        return emit messageRequested(tr("To undo an earlier write, use Change History."));
    }
    const ChangesView &view = lastWrittenView();
    const quint64 id = view.undoer().last();
    const QString why = view.keys().writer().writesUnderWay() > 0 ? tr("A key is still being written.")
                                                                  : view.undoer().objection(id);
    if (!why.isEmpty())
        emit messageRequested(why);
    else
        view.undoer().stage(id); // nothing on screen need say which write this is
}

void ChangesWorkspace::redoLast()
{
    ChangesView &view = m_lastStaged ? *m_lastStaged : viewOf(m_written.api);
    if (openView().showsTransaction() || view.keys().apply().isActive())
        return;
    emit messageRequested({});
    if (view.keys().stage().canRedo() && m_lastStaged)
        return view.keys().pending().redoStaging();
    if (const JournalRun *const run = runToRedo())
        return view.undoer().stage(run->tag.id);
    emit messageRequested(tr("There is nothing to redo."));
}

UndoStep ChangesWorkspace::nextUndo() const
{
    if (openView().showsTransaction())
        return {};
    if (!irreversibleReason().isEmpty())
        return {tr("Last Change")};
    if (m_lastStaged)
        return {m_lastStaged->keys().stage().canUndoLast() ? tr("Staging") : QString()};
    const Journal &journal = lastWrittenView().keys().journal();
    const JournalRun *const run = journal.find(lastWrittenView().undoer().last());
    return {.name = run ? ChangeText::commandName(*run, journal) : QString(), .opensReview = true};
}

UndoStep ChangesWorkspace::nextRedo() const
{
    if (openView().showsTransaction())
        return {};
    if (m_lastStaged)
        return {m_lastStaged->keys().stage().canRedo() ? tr("Staging") : QString()};
    const JournalRun *const run = runToRedo();
    return {.name = run ? ChangeText::commandName(*run, viewOf(m_written.api).keys().journal()) : QString(),
            .opensReview = true};
}

const ChangesView &ChangesWorkspace::lastWrittenView() const
{
    return **std::ranges::max_element(m_views, {},
                                      [](const ChangesView *one) { return one->undoer().last(); });
}

const JournalRun *ChangesWorkspace::runToRedo() const
{
    const Journal &journal = viewOf(m_written.api).keys().journal();
    for (auto run = journal.runs().rbegin();
         !m_lastStaged && run != journal.runs().rend() && run->second.tag.kind == RunTag::Kind::Undo; ++run) {
        if (!run->second.isTakenBack() && ChangeText::isUndo(run->second, journal))
            return &run->second;
    }
    return nullptr;
}

ChangesView &ChangesWorkspace::viewOf(Api api) const
{
    return *(m_views.first()->keys().store().api() == api ? m_views.first() : m_views.last());
}

ChangesView &ChangesWorkspace::openView() const
{
    return *m_views[m_stack->currentIndex()];
}

void ChangesWorkspace::turnTo(ChangesView &view)
{
    if (&view == &openView())
        return;
    const bool hadFocus = m_spaces->isAncestorOf(focusWidget());
    m_stack->setCurrentWidget(&view);
    view.showApiSwitch(*m_spaces);
    if (hadFocus)
        m_spaces->setFocus(Qt::OtherFocusReason);
    m_spaces->setCurrentIndex(m_stack->currentIndex());
    emit frontChanged();
    emit selectionChanged();
}

void ChangesWorkspace::focusFirst()
{
    openView().focusFirst();
}

bool ChangesWorkspace::isInFront(const QWidget &part) const
{
    return &part == this || openView().isAncestorOf(&part);
}

void ChangesWorkspace::bringToFront(const QWidget &part)
{
    for (ChangesView *const view : std::as_const(m_views)) {
        if (view->isAncestorOf(&part))
            turnTo(*view);
    }
}

void ChangesWorkspace::showItem(const Destination &destination)
{
    if (const auto *const to = std::get_if<ToStage>(&destination)) {
        turnTo(viewOf(to->api));
        openView().showStage(to->key);
    }
}

void ChangesWorkspace::fillLocation(Location &location) const
{
    location.isCovered = openView().showsTransaction();
}

void ChangesWorkspace::uncover()
{
    openView().showStage();
}

PageSelection ChangesWorkspace::selectedKeys() const
{
    return {.api = openView().keys().store().api(), .keys = openView().selectedKeys()};
}

void ChangesWorkspace::showJob(const Job &job)
{
    turnTo(job.target() == &m_views.first()->keys() ? *m_views.first() : *m_views.last());
    job.type() == Job::Type::Transaction ? openView().showTransaction() : openView().showStage();
}

bool ChangesWorkspace::actUnseen(const Destination &destination)
{
    const auto *const to = std::get_if<ToUndo>(&destination);
    if (to)
        viewOf(to->api).undoer().undo(to->run);
    return to != nullptr;
}

qint64 ChangesWorkspace::badge() const
{
    qint64 changes = 0;
    for (const ChangesView *const view : m_views)
        changes += view->keys().stage().counts().changes;
    return changes;
}

int ChangesWorkspace::unsavedCount() const
{
    int count = 0;
    for (const ChangesView *const view : m_views)
        count += view->unsavedCount();
    return count;
}

WorkspaceSpec changesWorkspace()
{
    return {.id = "changes",
            .title = ChangesWorkspace::tr("Changes"),
            .icon = glyphIcon(Glyph::Changes),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                return new ChangesWorkspace(tab.session, tab.actions, parent);
            },
            .whyNot = [](Session &session) { return session.snapshot() ? unchangeableText() : QString(); }};
}

} // namespace etcdscope
