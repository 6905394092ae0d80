// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/sessionview.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/base/async/ownturn.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/session.h"
#include "core/models/operationlogmodel.h"
#include "ui/analysis/datadir/quorumguide.h"
#include "ui/connections/connectattempt.h"
#include "ui/text/kinetext.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/layout/pagestack.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/decryptionaction.h"
#include "ui/window/frame/endpointlearning.h"
#include "ui/window/frame/joblabel.h"
#include "ui/window/frame/layoutmemory.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/readonlyswitch.h"
#include "ui/window/frame/recoverybars.h"
#include "ui/window/frame/secretactions.h"
#include "ui/window/frame/sessionmessages.h"
#include "ui/window/frame/sessionstatus.h"
#include "ui/window/frame/statusline.h"
#include "ui/window/frame/unsavededits.h"
#include "ui/window/frame/v2actions.h"
#include "ui/window/frame/workspacerail.h"
#include "ui/window/frame/writequestion.h"
#include "ui/window/requests/logpanel.h"
#include "ui/window/requests/operationtext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/alertingworkspace.h"
#include "ui/workspace/environmentbadge.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/tablocation.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QClipboard>
#include <QFontMetrics>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QSettings>
#include <QSplitter>
#include <QTimer>

#include <algorithm>
#include <chrono>

namespace etcdscope {

namespace {

/// Qt loads a font when it is first used. Doing that ahead shortens the turn in which the workspaces are
/// built.
void loadFonts(const QFont &usual)
{
    for (QFont font : {usual, monospaceFont()}) {
        for (const bool isBold : {false, true}) {
            font.setBold(isBold);
            (void)QFontMetrics(font).boundingRect(QStringLiteral("a 0"));
        }
    }
}

} // namespace

SessionView::SessionView(OpenTabs &openTabs, std::unique_ptr<Session> session,
                         std::vector<WorkspaceSpec> workspaces, ActionRegistry &actions, QSettings &settings,
                         QWidget *parent)
    : QWidget(parent)
    , m_openTabs(openTabs)
    , m_session(std::move(session))
    , m_observers(std::make_unique<SessionObservers>(*m_session))
    , m_actions(actions)
    , m_settings(settings)
    , m_location(new TabLocation(*this, actions))
    , m_log(new OperationLogModel(10'000, this))
    , m_bar(new MessageBar(this))
    , m_messages(new MessageStack(*m_bar, this))
    , m_readOnly(new ReadOnlySwitch(*m_session, *this, *m_messages, actions, settings))
    , m_v2(new V2Actions(*m_session, *this, actions))
    , m_learning(new EndpointLearning(*m_session, *this, *m_messages, actions))
    , m_rail(new WorkspaceRail(this))
    , m_splitter(new QSplitter(Qt::Vertical, this))
    , m_stack(new PageStack(this))
    , m_connecting(new ConnectingPage(*m_session, this))
    , m_statusLine(new StatusLine(this))
    , m_unsaved(new UnsavedEdits(*this, m_statusLine->unsavedButton(), actions))
    , m_group(new QActionGroup(this))
{
    setObjectName(QStringLiteral("session"));
    MessageBar::showOneAtATime(*this);
    loadFonts(font());
    buildLayout();
    buildEntries(std::move(workspaces), actions);
    buildSessionActions(actions);
    buildRequests();
    m_decryption = new DecryptionAction(*this, actions);
    new SecretActions(*this, actions);
    followSession();
    connect(m_stack, &QStackedWidget::currentChanged, this, &SessionView::actionsChanged,
            Qt::QueuedConnection);
    connect(m_location, &TabLocation::revealRequested, this, &SessionView::reveal);
    connect(&actions, &ActionRegistry::chosen, this, [this](const QAction *action) {
        if (ActionRegistry::onOtherPagesOf(action) != ActionRegistry::OnOtherPages::Decides)
            reveal(qobject_cast<QWidget *>(action->parent()));
    });
    if (m_session->state() == Session::State::Open)
        makeWorkspaces();
    if (!m_session->snapshot()) // its first page would be made now, see MainWindow::makeView()
        setCurrent(0);
    m_status->update();
}

SessionView::~SessionView()
{
    emit aboutToBeDestroyed();
    // A session that closes says so, and there is less and less of this view to hear it.
    delete m_readOnly;
    delete m_v2;
    delete m_learning;
    for (const QObject *receiver : QObjectList{this, m_status.get(), m_sessionMessages.get()}) {
        m_session->disconnect(receiver);
        m_session->jobs().disconnect(receiver);
        for (Link *link : m_session->links()) {
            link->keys().feed().disconnect(receiver);
            link->keys().drafts().disconnect(receiver);
        }
    }
    m_actions.disconnect(this);
    m_location->setPage({}, nullptr); // so that it asks no page that is half destroyed
    // The workspaces look at the session's key spaces until their last breath.
    delete m_splitter;
}

Workspace *SessionView::workspace(const QByteArray &id) const
{
    const auto found = std::ranges::find(m_entries, id, [](const Entry &entry) { return entry.spec.id; });
    return found == m_entries.end() ? nullptr : found->workspace;
}

bool SessionView::showWorkspace(const QByteArray &id)
{
    const auto found = std::ranges::find(m_entries, id, [](const Entry &entry) { return entry.spec.id; });
    if (id == "log") { // `--workspace log` opens the panel
        m_pinLog->setChecked(m_pinLog->isEnabled());
        return true;
    }
    m_location->beginJump();
    if (found != m_entries.end())
        setCurrent(int(found - m_entries.begin()));
    return found != m_entries.end();
}

QList<Workspace *> SessionView::workspaces() const
{
    QList<Workspace *> found;
    for (const Entry &entry : m_entries) {
        if (entry.workspace)
            found.append(entry.workspace);
    }
    return found;
}

QJsonObject SessionView::workspaceStates() const
{
    QJsonObject states = m_states;
    for (const Entry &entry : m_entries) {
        const QJsonObject state = entry.workspace ? entry.workspace->saveState() : QJsonObject();
        if (!state.isEmpty())
            states.insert(QString::fromLatin1(entry.spec.id), state);
    }
    return states;
}

void SessionView::restoreWorkspaces(const QJsonObject &states)
{
    m_states = states;
    for (const Entry &entry : m_entries) {
        if (entry.workspace)
            restoreState(entry);
    }
}

void SessionView::restoreState(const Entry &entry)
{
    const QJsonValue state = m_states.take(QString::fromLatin1(entry.spec.id));
    if (state.isObject())
        entry.workspace->restoreState(state.toObject());
}

void SessionView::reveal(const QWidget *widget)
{
    if (widget == m_requests && m_pinLog->isEnabled())
        m_pinLog->setChecked(true);
    for (size_t i = 0; i < m_entries.size(); ++i) {
        Workspace *workspace = m_entries[i].workspace;
        if (!workspace || (workspace != widget && !workspace->isAncestorOf(widget)))
            continue;
        m_location->beginJump();
        if (m_current != int(i))
            turnToPage(int(i));
        workspace->bringToFront(*widget);
    }
}

bool SessionView::isInFront(const QWidget &part) const
{
    return std::ranges::all_of(m_entries, [&part](const Entry &entry) {
        return !entry.workspace || !entry.workspace->isAncestorOf(&part) || entry.workspace->isInFront(part);
    });
}

bool SessionView::isInWorkspace(const QWidget &part) const
{
    return m_stack->isAncestorOf(&part);
}

void SessionView::focusFirst()
{
    for (Sheet *const sheet : m_stack->findChildren<Sheet *>()) {
        if (sheet->isVisibleTo(this))
            return (sheet->focusWidget() ? sheet->focusWidget() : sheet)->setFocus(Qt::OtherFocusReason);
    }
    if (m_stack->currentWidget() == m_connecting)
        m_connecting->focusFirst();
    else
        m_entries[size_t(m_current)].workspace->focusFirst();
}

int SessionView::unsavedCount() const
{
    int count = 0;
    for (const Entry &entry : m_entries)
        count += entry.workspace ? entry.workspace->unsavedCount() : 0;
    // A tab can have staged changes before its Changes page is built, so that page does not count them.
    for (Link *link : m_session->links())
        count += int(link->keys().changesInMemoryOnly());
    return count;
}

void SessionView::saveLayout()
{
    m_settings.beginGroup(QStringLiteral("layout"));
    etcdscope::saveLayout(*m_splitter, m_settings);
    if (m_requests->isVisible()) // with one part there is nothing to remember
        m_settings.setValue(m_splitter->objectName(), m_splitter->saveState());
    m_settings.endGroup();
}

QString SessionView::name() const
{
    return m_session->name();
}

const SessionSummary &SessionView::summary() const
{
    return m_status->summary();
}

void SessionView::setLogin(const Login &login)
{
    m_messages->dismiss(SessionMessages::loginTopic);
    m_session->setLogin(login);
    m_connecting->attempt().endLockout(false);
    m_status->scheduleUpdate();
}

void SessionView::addBar(QWidget &bar)
{
    m_middle->insertWidget(0, &bar);
}

void SessionView::showProblem(const QString &text, const QString &details)
{
    m_messages->show("problem", {.severity = Severity::Critical, .text = text, .details = details});
}

void SessionView::showInformation(const QString &text)
{
    m_messages->show("information", {.text = text});
}

void SessionView::setKept(bool kept)
{
    m_connecting->setSaved(kept);
    ActionRegistry::setUnavailableIf(
        m_keep, {{m_session->snapshot() != nullptr, tr("A snapshot cannot be saved as a connection.")},
                 {m_session->settings().isTemporary, tr("The playground is deleted when its tab is closed.")},
                 {kept, tr("This connection is already saved.")}});
    m_status->update();
}

void SessionView::resizeEvent(QResizeEvent *event)
{
    constexpr int leastForTitles = 800;
    m_rail->setNarrow(width() < leastForTitles ||
                      height() - m_statusLine->height() < m_rail->heightWithTitles());
    QWidget::resizeEvent(event);
}

void SessionView::buildLayout()
{
    m_bar->setObjectName(QStringLiteral("session.messages"));
    m_splitter->setObjectName(QStringLiteral("session.splitter"));
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(m_stack);
    m_splitter->setStretchFactor(0, 1);
    m_stack->setObjectName(QStringLiteral("session.stack"));
    m_stack->addWidget(m_connecting);

    auto *middle = new QVBoxLayout;
    m_middle = middle;
    middle->setSpacing(0);
    if (const SnapshotInfo *const files = m_session->snapshot()) {
        m_recovery = new RecoveryBars(m_openTabs, *files, this);
        middle->addWidget(m_recovery);
    }
    middle->addWidget(m_splitter, 1);
    middle->addWidget(m_bar);            // below the page, so that a message moves no row
    auto *reason = new MessageBar(this); // for panels without a place of their own
    reason->setObjectName(QStringLiteral("session.reason"));
    m_actions.explainIn(this, reason);
    connect(m_stack, &QStackedWidget::currentChanged, reason, &MessageBar::dismiss);
    middle->addWidget(reason);
    m_frame = {m_rail, newLine(this, Qt::Vertical), newLine(this), m_statusLine};
    auto *upper = new QHBoxLayout;
    upper->setSpacing(0);
    upper->addWidget(m_rail);
    upper->addWidget(m_frame[1]);
    upper->addLayout(middle, 1);
    QVBoxLayout *const layout = newColumn(this);
    layout->addWidget(new EnvironmentStripe(m_session->settings().environment, this));
    layout->addLayout(upper, 1);
    layout->addWidget(m_frame[2]);
    layout->addWidget(m_statusLine);

    connect(m_rail, &WorkspaceRail::chosen, this, &SessionView::turnToPage);
    connect(&m_connecting->attempt(), &ConnectAttempt::lockoutChanged, this, &SessionView::followLockout);
    connect(m_connecting, &ConnectingPage::logRequested, this, &SessionView::openRequests);
    connect(m_connecting, &ConnectingPage::clusterRequested, this, [this] {
        showWorkspace("cluster");
        focusFirst();
    });
    connect(m_connecting, &ConnectingPage::recoveryRequested, this,
            [this] { showQuorumGuide(m_openTabs, *m_session, m_connecting); });
}

void SessionView::buildEntries(std::vector<WorkspaceSpec> workspaces, ActionRegistry &actions)
{
    m_entries.reserve(workspaces.size());
    for (WorkspaceSpec &spec : workspaces) {
        const int index = int(m_entries.size());
        QList<QKeySequence> shortcuts;
        if (index < 9)
            shortcuts += QKeySequence(QKeyCombination(Qt::ControlModifier, Qt::Key(Qt::Key_1 + index)));
        QAction *action = actions.add(this, {.id = "view." + spec.id,
                                             .text = spec.title,
                                             .group = tr("View"),
                                             .shortcuts = shortcuts,
                                             .section = MenuSection::Workspaces});
        action->setCheckable(true);
        m_group->addAction(action);
        connect(action, &QAction::triggered, this, [this, index] {
            setCurrent(index);
            focusFirst();
        });
        if (spec.id == "cluster")
            connect(m_statusLine, &StatusLine::stateClicked, action, &QAction::trigger);
        m_rail->addEntry(spec.id, spec.title, spec.icon,
                         action->shortcut().toString(QKeySequence::NativeText));
        m_entries.push_back({.spec = std::move(spec), .workspace = nullptr, .action = action});
    }
}

void SessionView::buildSessionActions(ActionRegistry &actions)
{
    const QAction *const refresh = actions.add(this, {.id = "session.refresh",
                                                      .text = tr("&Reload"),
                                                      .group = tr("Session"),
                                                      .effect = ActionRegistry::Effect::Reads,
                                                      .shortcuts = {QKeySequence(Qt::Key_F5)},
                                                      .section = MenuSection::Reload});
    m_pinLog = actions.add(this, {.id = "session.pinLog",
                                  .text = tr("Re&quests"),
                                  .group = tr("View"),
                                  .shortcuts = {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_L)},
                                  .section = MenuSection::Panels});
    m_pinLog->setCheckable(true);
    m_keep = actions.add(this, {.id = "session.keep",
                                .text = tr("&Save This Connection…"),
                                .group = tr("Session"),
                                .shortcuts = {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_D)},
                                .section = MenuSection::Open});
    QAction *signIn = actions.add(this, {.id = "session.signIn",
                                         .text = tr("Sign &In As…"),
                                         .group = tr("Session"),
                                         .section = MenuSection::Session});
    m_copyAddress =
        actions.add(this, {.id = "session.copyAddress", .text = tr("Copy &Address"), .group = tr("Session")});
    if (m_session->snapshot()) {
        ActionRegistry::setUnavailable(signIn, tr("A snapshot needs no login."));
        ActionRegistry::setUnavailable(m_copyAddress, tr("A snapshot has no address."));
    }
    connect(m_copyAddress, &QAction::triggered, this, [this] {
        QStringList addresses;
        for (const QUrl &url : m_session->settings().endpoints.urls())
            addresses += endpointText(url);
        QGuiApplication::clipboard()->setText(addresses.join(u',')); // as etcdctl takes them
        m_statusLine->showNote(tr("Address copied"));
    });
    connect(signIn, &QAction::triggered, this, &SessionView::loginRequested);
    connect(m_keep, &QAction::triggered, this, &SessionView::keepRequested);
    connect(refresh, &QAction::triggered, m_session.get(), &Session::refresh);
}

QList<QAction *> SessionView::tabActions() const
{
    return {m_keep, m_readOnly->action(), m_copyAddress};
}

void SessionView::followSession()
{
    connect(&m_session->network(), &NetworkAccess::operationStarted, m_log, &OperationLogModel::add);
    connect(&m_session->network(), &NetworkAccess::operationFinished, m_log, &OperationLogModel::add);
    connect(&m_session->pollNetwork(), &NetworkAccess::operationStarted, m_log, &OperationLogModel::add);
    connect(&m_session->pollNetwork(), &NetworkAccess::operationFinished, m_log, &OperationLogModel::add);
    connect(m_session.get(), &Session::opened, this, &SessionView::makeWorkspaces);
    connect(m_session.get(), &Session::linkAdded, this, [this](Link *link) {
        followKeys(link->keys());
        makeEntry(m_current);
        makeEntriesFrom(1);
        m_status->scheduleUpdate();
    });
    connect(m_unsaved, &UnsavedEdits::statusReported, m_statusLine, &StatusLine::showNote);
    connect(m_unsaved, &UnsavedEdits::editChosen, this, [this](const Destination &destination) {
        Workspace::lead(workspace(pageOf(destination)), destination);
    });
    connect(m_statusLine, &StatusLine::jobClicked, this, [this](const Job &job) {
        if (Workspace *const shown = workspace(JobLabel::of(job).workspace)) {
            reveal(shown);
            shown->showJob(job);
        }
    });

    QByteArrayList pages;
    for (const Entry &entry : m_entries)
        pages += entry.spec.id;
    m_status = std::make_unique<SessionStatus>(*this, *m_statusLine, *m_rail, pages);
    m_sessionMessages = std::make_unique<SessionMessages>(*this);
    connect(m_status.get(), &SessionStatus::updated, this, [this] {
        m_unsaved->updateActions();
        m_sessionMessages->update();
        emit summaryChanged();
    });
}

void SessionView::adopt(Entry &entry, Workspace *workspace)
{
    entry.workspace = workspace;
    m_stack->addWidget(workspace);
    m_settings.beginGroup(QStringLiteral("layout"));
    restoreLayout(*workspace, m_settings);
    m_settings.endGroup();
    connect(workspace, &Workspace::unlockRequested, this, [this] {
        m_session->isReadOnly() ? m_readOnly->requestUnlock() : m_v2->confirmAllowingWrites();
    });
    connect(workspace, &Workspace::signInRequested, this, &SessionView::loginRequested);
    connect(workspace, &Workspace::snapshotRequested, this, &SessionView::snapshotRequested);
    connect(workspace, &Workspace::messageRequested, m_statusLine, &StatusLine::showNote);
    connect(workspace, &Workspace::offerRequested, m_statusLine, &StatusLine::showOffer);
    const auto showBadge = [this, &entry] {
        m_rail->setBadge(int(&entry - m_entries.data()), entry.workspace->badge());
    };
    connect(workspace, &Workspace::badgeChanged, this, showBadge);
    showBadge();
    if (auto *const alerting = qobject_cast<AlertingWorkspace *>(workspace)) {
        m_status->setAlertSource(*alerting, int(&entry - m_entries.data()));
        connect(alerting, &AlertingWorkspace::connectionEditRequested, &connecting(),
                &ConnectingPage::settingsRequested);
    }
    connect(workspace, &Workspace::frontChanged, this, &SessionView::actionsChanged);
    connect(workspace, &Workspace::itemRequested, this, [this](const Destination &destination) {
        if (Workspace *other = this->workspace(pageOf(destination));
            other && !other->actUnseen(destination)) {
            reveal(other);
            other->showItem(destination);
        }
    });
    updatePageActions(entry);
    restoreState(entry);
    emit actionsChanged();
}

void SessionView::makeWorkspaces()
{
    makeOtherEntriesAfterFirstRows();
    makeEntry(0);
    makeEntry(m_current);
    for (Link *link : m_session->links())
        followKeys(link->keys());

    const bool hadFocus = m_connecting->isAncestorOf(focusWidget()) || (m_session->snapshot() && isVisible());
    setCurrent(m_current);
    if (!hadFocus)
        return;
    focusFirst();
    // There was no list yet to put the keyboard into. Whoever has begun to type or to go elsewhere is left
    // alone.
    connect(&m_session->firstLink()->keys().feed(), &LiveFeed::firstRows, this,
            [this, before = QPointer<QWidget>(focusWidget())] {
                const auto *field = qobject_cast<QLineEdit *>(before);
                if (before && before == focusWidget() && (!field || field->text().isEmpty()))
                    focusFirst();
            });
}

/// The first rows take two round trips. On a fast link, each would wait longer for painting and for the other
/// workspaces than for the server. So those wait for the rows, but only for a moment.
void SessionView::makeOtherEntriesAfterFirstRows()
{
    constexpr std::chrono::milliseconds longestWait(25);
    setUpdatesEnabled(false);
    auto *const wait = new QTimer(this);
    const auto endWait = [this, wait] {
        wait->stop();
        wait->deleteLater();
        m_session->firstLink()->keys().feed().disconnect(wait);
        inOwnTurn(this, [this] { setUpdatesEnabled(true); });
        makeEntriesFrom(1);
    };
    connect(&m_session->firstLink()->keys().feed(), &LiveFeed::firstRows, wait, endWait);
    connect(wait, &QTimer::timeout, wait, endWait);
    // The moment begins once the workspace in front has been made.
    QMetaObject::invokeMethod(
        wait, [wait, longestWait] { wait->start(longestWait); }, Qt::QueuedConnection);
}

/// Makes each of these workspaces in its own turn of the event loop.
void SessionView::makeEntriesFrom(int index)
{
    inOwnTurn(this, [this, index] {
        if (index < int(m_entries.size())) {
            makeEntry(index);
            makeEntriesFrom(index + 1);
        }
    });
}

void SessionView::makeEntry(int index)
{
    Entry &entry = m_entries[size_t(index)];
    if (entry.workspace || !m_session->firstLink())
        return;
    QString reason = entry.spec.whyNot ? entry.spec.whyNot(*m_session) : QString();
    if (!reason.isEmpty() && showsKine(*m_session))
        reason = kineLacksText();
    m_rail->setUnavailable(index, reason);
    ActionRegistry::setUnavailable(entry.action, reason);
    if (reason.isEmpty())
        adopt(entry, entry.spec.make({*m_session, *m_observers, m_actions, m_openTabs, *m_location}, this));
    else if (m_current == index && index != 0)
        setCurrent(0);
}

void SessionView::followKeys(KeySpace &space)
{
    WriteQuestion::install(*m_session, space, *this);
    m_status->addKeySpace(space);
    m_sessionMessages->addKeySpace(space);
}

void SessionView::followLockout()
{
    m_messages->dismiss(SessionMessages::loginTopic);
    const QWidget *const before = m_stack->currentWidget();
    const bool hadFocus = before->isAncestorOf(window()->focusWidget());
    setCurrent(m_current);
    if (hadFocus && m_stack->currentWidget() != before)
        focusFirst();
}

void SessionView::setCurrent(int index)
{
    const Entry &entry = m_entries[size_t(index)];
    makeEntry(index);
    m_current = index;
    m_rail->setCurrent(index);
    entry.action->setChecked(true);
    const bool needsLogin = entry.spec.id != "cluster";
    const bool isConnecting = !entry.workspace || (needsLogin && m_connecting->attempt().isLockedOut());
    m_stack->setCurrentWidget(isConnecting ? static_cast<QWidget *>(m_connecting) : entry.workspace);
    for (QWidget *const part : std::as_const(m_frame))
        part->setVisible(!isConnecting);
    for (const Entry &one : m_entries)
        updatePageActions(one);
    m_location->setPage(entry.spec.id, isConnecting ? nullptr : entry.workspace);
}

void SessionView::turnToPage(int index)
{
    const Workspace *const page = m_entries[size_t(index)].workspace;
    const bool remembersFocus = page && page->focusWidget();
    setCurrent(index);
    // Qt has given the focus to the first control of the page, which can be a button like Discard All.
    if (!remembersFocus && m_stack->isAncestorOf(window()->focusWidget()))
        focusFirst();
}

void SessionView::updatePageActions(const Entry &entry)
{
    if (entry.workspace)
        m_actions.setPageHidden(*entry.workspace, m_stack->currentWidget() == entry.workspace
                                                      ? QString()
                                                      : tr("Go to the %1 page first.").arg(entry.spec.title));
}

void SessionView::buildRequests()
{
    const QString setting = QStringLiteral("session/logBelow");
    m_requests = new LogPanel(*m_log, commandsOf(*m_session), m_actions, this);
    m_splitter->addWidget(m_requests);
    m_settings.beginGroup(QStringLiteral("layout"));
    restoreLayout(*m_requests, m_settings);
    m_settings.endGroup();
    const auto showPanel = [this](bool isShown) {
        if (!isShown && m_requests->isAncestorOf(window()->focusWidget()))
            focusFirst();
        m_requests->setVisible(isShown);
        m_actions.setPageHidden(*m_requests, isShown ? QString() : tr("Open Requests first."));
    };
    showPanel(false);
    connect(m_pinLog, &QAction::toggled, this, showPanel);
    connect(
        m_pinLog, &QAction::toggled, this,
        [this] {
            m_splitter->setSizes({height() * 2 / 3, height() / 3});
            m_splitter->restoreState(
                m_settings.value(QStringLiteral("layout/session.splitter")).toByteArray());
        },
        Qt::SingleShotConnection);
    // Only the user's own choice is remembered, and takes the focus.
    connect(m_pinLog, &QAction::triggered, this, [this, setting](bool isShown) {
        m_settings.setValue(setting, isShown);
        if (isShown)
            m_requests->focusFirst();
    });
    connect(m_requests, &LogPanel::closeRequested, m_pinLog, &QAction::trigger);
    connect(m_requests, &LogPanel::revisionActivated, this, [this](const QByteArray &key, qint64 revision) {
        if (Workspace *const keys = workspace(ToPast::page))
            Workspace::lead(keys, ToPast{.item = key, .revision = revision});
    });
    if (m_session->snapshot())
        return ActionRegistry::setUnavailable(
            m_pinLog, tr("A snapshot is read without requests, so there is nothing to log."));
    connect(&m_statusLine->addLink(tr("Requests"), "status.requests"), &QPushButton::clicked, m_pinLog,
            &QAction::trigger);
    m_pinLog->setChecked(m_settings.value(setting).toBool());
}

void SessionView::openRequests()
{
    m_pinLog->setChecked(true);
    m_requests->focusFirst();
}

} // namespace etcdscope
