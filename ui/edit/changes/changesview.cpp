// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/changesview.h"

#include "core/commands/shellcommand.h"
#include "core/connections/session/session.h"
#include "ui/edit/changes/applybar.h"
#include "ui/edit/changes/changetext.h"
#include "ui/edit/changes/journalpanel.h"
#include "ui/edit/changes/stagepanel.h"
#include "ui/edit/changes/undoer.h"
#include "ui/edit/transactions/transactionpage.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/chosenshell.h"
#include "ui/workspace/itempage.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/stagedproblems.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAbstractItemView>
#include <QAction>
#include <QBoxLayout>
#include <QFocusEvent>
#include <QKeySequence>
#include <QLabel>
#include <QList>
#include <QPushButton>
#include <QResizeEvent>
#include <QShowEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>

#include <functional>
#include <utility>

namespace etcdscope {

namespace {

/// Qt makes the first row of a list current when the list gets the focus, also when its page is shown again.
/// That would replace the review. This filter prevents it whenever `keepsReview` returns true.
class FocusPassage final : public QObject
{
public:
    FocusPassage(QAbstractItemView &list, std::function<bool(Qt::FocusReason)> keepsReview)
        : QObject(&list)
        , m_keepsReview(std::move(keepsReview))
    {
        list.installEventFilter(this);
    }

private:
    bool eventFilter(QObject *list, QEvent *event) override
    {
        return event->type() == QEvent::FocusIn &&
               !static_cast<QAbstractItemView *>(list)->currentIndex().isValid() &&
               m_keepsReview(static_cast<QFocusEvent *>(event)->reason());
    }

    const std::function<bool(Qt::FocusReason)> m_keepsReview;
};

} // namespace

ChangesView::ChangesView(Session &session, Link &link, ActionRegistry &registry, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_keys(link.keys())
    , m_target(new WriteTarget(session, this, link.api()))
    , m_undoer(new Undoer(m_keys, *m_target, this))
    , m_stack(new PageStack(this))
    , m_sides(new QSplitter(this))
    , m_sheets(new SheetStack(QStringLiteral("changes"), this))
    , m_review(new ReviewPage(this))
    , m_stage(new StagePanel(link, *m_target, *m_sheets, this))
    , m_journal(new JournalPanel(m_keys, *m_undoer, this))
    , m_undoNote(new UndoNote(m_keys, QStringLiteral("apply"), this))
    , m_undoBar(new FrameRow(FrameRow::Kind::Actions, this))
    , m_undoText(makeSentences(QStringLiteral("undoText"), this))
{
    addActions(registry);
    buildLayout();
    connectParts();
    updateActions();
}

void ChangesView::addActions(ActionRegistry &registry)
{
    const auto add = [&](QWidget *scope, const QByteArray &verb, const QString &text,
                         const std::function<void()> &act, const QList<QKeySequence> &shortcuts = {}) {
        QAction *const action =
            registry.add(scope, {.id = "changes." + verb,
                                 .text = text,
                                 .group = tr("Changes"),
                                 .effect = verb == "apply" ? ActionRegistry::Effect::Writes
                                                           : ActionRegistry::Effect::Local,
                                 .shortcuts = shortcuts,
                                 .onOtherPages = verb == "apply" ? ActionRegistry::OnOtherPages::Decides
                                                                 : ActionRegistry::OnOtherPages::Off});
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    GroupedList *const list = &m_stage->list();
    m_actions = {
        .apply = add(m_sides, "apply", tr("&Apply"),
                     [this] { // only changes that are on the screen are applied
                         m_applyBar->isVisible()
                             ? m_applyBar->ask()
                             : Workspace::lead(this, ToStage{.api = m_keys.store().api()});
                     },
                     {QKeySequence(Qt::CTRL | Qt::Key_Return)}),
        .drop = add(list, "drop", tr("U&nstage"), [this, list] { m_stage->drop(list->current()); },
                    {QKeySequence(Qt::Key_Delete)}),
        .open = add(list, "open", tr("&Open in Keys"),
                    [this, list] {
                        Workspace::lead(this, ToKey{list->current(), m_keys.store().api()});
                    }),
        .undoLast = add(m_sides, "undoLast", tr("Undo La&st"), [this] { m_keys.pending().undoStaging(); }),
        .discard = add(m_sides, "discard", tr("&Discard All"), [this] { discardAll(); }),
        .undo = add(m_sides, "undo", tr("&Undo…"), [this] { m_undoer->stage(m_journal->current()); }),
        .forget = add(m_sides, "forget", tr("Clea&r Change History…"), [this] { askToForget(); }),
        .transaction =
            add(this, "transaction",
                m_keys.store().features().transactions ? tr("&Transaction…") : tr("Co&mpare and Swap…"),
                [this] { showTransaction(); })};
    add(m_sides, "filter", tr("F&ilter Change History"),
        [this] {
            m_stack->setCurrentWidget(m_sides);
            m_journal->filter().setFocus(Qt::ShortcutFocusReason);
            m_journal->filter().selectAll();
        },
        {QKeySequence::Find});
    ActionRegistry::offerOnAllPages({m_actions.forget, m_actions.transaction});
    m_actions.undoLast->setIcon(glyphIcon(Glyph::Undo));
    m_actions.discard->setIcon(glyphIcon(Glyph::Close));
    list->setMenuActions({m_actions.open, m_actions.drop});
    m_journal->list().setMenuActions({m_actions.undo});
}

void ChangesView::buildLayout()
{
    for (QAction *const action : {m_actions.undoLast, m_actions.discard, m_actions.transaction}) {
        QToolButton *const button = newHeadButton(action, this);
        m_stage->addHeadButton(button);
        m_headButtons += button;
        if (action != m_actions.transaction) // the others come with the first staged change
            connect(action, &QAction::enabledChanged, button, &QWidget::setVisible);
    }
    if (m_keys.store().features().history) {
        auto *const since = new QAction(glyphIcon(Glyph::History), tr("History of All Keys"), this);
        since->setObjectName(QStringLiteral("changesSince"));
        since->setToolTip(tr("History of All Keys: what any client has changed since a time or a revision"));
        connect(since, &QAction::triggered, this, [this] { Workspace::lead(this, ToFolderHistory()); });
        m_headButtons += newHeadButton(since, this);
        m_journal->addHeadButton(m_headButtons.last());
    }
    m_journal->addHeadButton(newMoreButton(QStringLiteral("journalMore"), tr("List actions"),
                                           {m_actions.undo, m_actions.forget}, this));
    m_problems = new StagedProblems(m_keys, QStringLiteral("stage"), this);
    m_applyBar = new ApplyBar(m_keys, *m_target, *m_sheets, *m_problems, *m_actions.apply);

    m_undoBar->parts().addWidget(m_undoText, 1);
    m_undoBar->parts().addWidget(newActionButton(m_actions.undo, m_undoBar));
    m_review->addFooter(m_problems);
    m_review->addFooter(m_applyBar);
    m_review->addFooter(m_undoBar);

    auto *const left = new QWidget(this);
    QVBoxLayout *const lists = newColumn(left);
    m_undoNote->setContentsMargins(12, 3, 12, 3);
    lists->addWidget(m_stage, 1);
    lists->addWidget(m_undoNote);
    lists->addWidget(m_journal, 1);
    m_sides->setChildrenCollapsible(false);
    m_sides->addWidget(left);
    m_sides->addWidget(m_sheets);
    m_sides->setSizes({5'520, 6'680});
    m_stack->addWidget(m_sides);
    framePage(*this, {.content = m_stack});
    m_sheets->setPage(m_review);
}

void ChangesView::showApiSwitch(QWidget &choice)
{
    const bool isShown = !choice.isHidden() || !choice.testAttribute(Qt::WA_WState_ExplicitShowHide);
    m_stage->setFirstInHead(choice);
    choice.setVisible(isShown);
    orderTabsByLayout(*this);
}

void ChangesView::connectParts()
{
    const auto soon = [](QTimer &timer, int pause) {
        timer.setSingleShot(true);
        return [&timer, pause] {
            if (!timer.isActive())
                timer.start(pause);
        };
    };
    connect(&m_keys.stage(), &Stage::changed, this, soon(m_stageChanged, 15));
    connect(&m_keys.journal(), &Journal::changed, this, soon(m_journalChanged, 200));
    connect(&m_keys.drafts(), &DraftStore::keptChanged, this, soon(m_journalChanged, 200));
    connect(&m_keys.stage(), &Stage::edited, &m_sheets->message(), &MessageBar::dismiss);
    connect(&m_stageChanged, &QTimer::timeout, this, &ChangesView::refresh);
    connect(&m_journalChanged, &QTimer::timeout, this,
            [this] { isVisible() ? m_journal->refresh() : updateActions(); });
    connect(m_journal, &JournalPanel::refreshed, this, &ChangesView::fillReview);
    connect(&m_keys.jobs(), &JobList::changed, this, &ChangesView::updateActions);
    connect(&m_keys.apply(), &StageApply::finished, m_stage, &StagePanel::selectFirstObstacle);
    connect(m_sheets, &SheetStack::sheetLeft, this, &ChangesView::focusFirst);
    connect(m_undoer, &Undoer::reviewRequested, this, [this](const QString &text) {
        Workspace::lead(this, ToStage{.api = m_keys.store().api()});
        m_sheets->message().showMessage(Severity::Note, text);
        m_undoMessage = m_keys.stage().changes().isEmpty() ? QString() : text;
    });

    // One of the two lists has the selection, and the review shows that one.
    GroupedList *const staged = &m_stage->list();
    GroupedList *const written = &m_journal->list();
    new FocusPassage(*staged, [written](Qt::FocusReason reason) {
        return (reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason) &&
               written->currentIndex().isValid();
    });
    new FocusPassage(*written, [this](Qt::FocusReason reason) {
        return reason != Qt::ShortcutFocusReason && !m_keys.stage().changes().isEmpty();
    });
    for (GroupedList *const list : {staged, written}) {
        connect(list, &GroupedList::chosen, this, [this, list, staged, written] {
            (list == staged ? written : staged)->selectionModel()->clear();
            fillReview();
            m_review->scrollTo(std::max(staged->currentIndex().row(), 0));
        });
    }
    connect(staged, &GroupedList::selectedIdsChanged, this, &ChangesView::selectionChanged);
    connect(m_stack, &QStackedWidget::currentChanged, this, &ChangesView::selectionChanged);
    connect(staged, &QAbstractItemView::activated, m_actions.open, &QAction::trigger);
}

void ChangesView::refresh()
{
    m_stageChanged.stop();
    if (m_keys.stage().changes().isEmpty() && std::exchange(m_undoMessage, {}) == m_sheets->message().text())
        m_sheets->message().dismiss();
    if (!isVisible())
        return updateActions();
    if (m_keys.stage().changes().isEmpty() && m_sides->isAncestorOf(window()->focusWidget()) &&
        !m_journal->isAncestorOf(window()->focusWidget()))
        m_stage->setFocus(Qt::OtherFocusReason);      // what has the focus is about to go
    m_undoNote->setChanges(m_keys.stage().changes()); // first, since it may resize the list
    if (m_stage->list().isEmpty() && !m_keys.stage().changes().isEmpty()) // also a stage restored from disk
        m_journal->list().selectionModel()->clear();
    m_stage->refresh();
    fillReview();
    const Stage::Counts &counts = m_keys.stage().counts();
    if (!std::exchange(m_wasBlocked, counts.conflicts + counts.endedLeases > 0) && m_wasBlocked &&
        m_journal->current() == 0)
        m_stage->selectFirstObstacle();
    if (constexpr qint64 many = 20'000; counts.changes >= many) {
        setUpdatesEnabled(false); // listing and painting so many changes in one turn would be a UI stall
        QTimer::singleShot(std::chrono::milliseconds(2), this, [this] { setUpdatesEnabled(true); });
    }
}

void ChangesView::fillReview()
{
    const bool showsRun = m_journal->current() != 0;
    showsRun ? m_journal->fill(*m_review) : m_stage->fill(*m_review);
    m_problems->setVisible(!showsRun);
    m_applyBar->setVisible(!showsRun);
    m_undoBar->setVisible(showsRun);
    updateActions();
}

void ChangesView::updateActions()
{
    const Stage &stage = m_keys.stage();
    const std::pair busy{m_keys.apply().isActive(), tr("The changes are being applied.")};
    const std::pair unchosen{!stage.find(m_stage->list().current()), tr("No staged change is selected.")};
    ActionRegistry::setUnavailableIf(m_actions.drop, {busy, unchosen});
    ActionRegistry::setUnavailableIf(m_actions.open, {unchosen});
    ActionRegistry::setUnavailableIf(m_actions.undoLast,
                                     {busy, {!stage.canUndoLast(), tr("There is no staging step to undo.")}});
    ActionRegistry::setUnavailableIf(m_actions.discard,
                                     {busy, {stage.changes().isEmpty(), tr("Nothing is staged.")}});
    ActionRegistry::setUnavailableIf(m_actions.forget,
                                     {busy, {m_keys.journal().runs().empty(), tr("Nothing was written.")}});
    const JournalRun *const run = m_keys.journal().find(m_journal->current());
    const QString why = run ? m_undoer->objection(run->tag.id) : tr("Select an entry in Change History.");
    ActionRegistry::setUnavailable(m_actions.undo, why);
    m_undoText->setText(why.isEmpty() ? tr("Undo stages the opposite change, for you to review and apply.")
                                      : why);
}

void ChangesView::showStage(const QByteArray &key)
{
    m_stack->setCurrentWidget(m_sides);
    m_sheets->closeSheet();
    m_journal->list().selectionModel()->clear();
    m_stageChanged.isActive() ? refresh() : fillReview();
    if (const SharedChange change = m_keys.stage().find(key))
        m_stage->list().select(change->isNewName() ? change->write.partner : key);
    focusFirst();
}

void ChangesView::showTransaction()
{
    if (!m_transaction) {
        m_transaction = new TransactionPage(
            m_keys, *m_target, [this] { return etcdctlAccess(m_session, chosenShell()); }, this);
        m_stack->addWidget(m_transaction);
        connect(m_transaction, &TransactionPage::left, this, [this] { showStage(); });
    }
    m_stack->setCurrentWidget(m_transaction);
    focusFirst();
}

void ChangesView::discardAll()
{
    const qint64 changes = m_keys.stage().counts().changes;
    m_keys.pending().discardStaged([](const StagedChange &) { return true; });
    MessageBar &message = m_sheets->message();
    message.showMessage(Severity::Note, tr("Discarded %Ln staged change(s).", nullptr, int(changes)));
    connect(message.addButton(tr("Undo"), QStringLiteral("stageUndoDiscard")), &QPushButton::clicked,
            m_actions.undoLast, &QAction::trigger);
}

void ChangesView::askToForget()
{
    m_stack->setCurrentWidget(m_sides);
    ask(*this, {.name = "journalQuestion",
                .title = tr("Clear the change history?"),
                .text = tr("The saved previous values are deleted from this computer. You will no longer "
                           "be able to undo these changes."),
                .answers = {{tr("Clear History"), "journalForget", [this] { m_keys.journal().clear(); }}}});
}

QByteArrayList ChangesView::selectedKeys() const
{
    return m_stack->currentWidget() == m_sides ? m_stage->list().selectedIds() : QByteArrayList();
}

int ChangesView::unsavedCount() const
{
    return m_transaction && m_transaction->hasUnsaved() ? 1 : 0;
}

bool ChangesView::showsTransaction() const
{
    return m_transaction && m_transaction->isVisible();
}

void ChangesView::focusFirst()
{
    if (!isVisible())
        return;
    QWidget *first =
        m_journal->current() != 0 || m_stage->list().isEmpty() ? &m_journal->list() : &m_stage->list();
    if (m_sheets->sheet())
        first = m_sheets->sheet();
    (m_stack->currentWidget() == m_sides ? first : m_transaction)->setFocus(Qt::OtherFocusReason);
}

void ChangesView::showEvent(QShowEvent *)
{
    if (!m_keys.stage().changes().isEmpty())
        m_journal->list().selectionModel()->clear();
    refresh();
    m_journal->refresh();
}

/// In a narrow window the lists stand above the differences. A low one has no room for that.
void ChangesView::resizeEvent(QResizeEvent *)
{
    for (QToolButton *const button : std::as_const(m_headButtons)) {
        if (!button->icon().isNull())
            button->setToolButtonStyle(width() < 1'140 ? Qt::ToolButtonIconOnly
                                                       : Qt::ToolButtonTextBesideIcon);
    }
    m_sides->setOrientation(width() < (height() > 600 ? 1'040 : 820) ? Qt::Vertical : Qt::Horizontal);
}

} // namespace etcdscope
