// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/readonlyswitch.h"

#include "core/connections/session/session.h"
#include "ui/text/format.h"
#include "ui/text/kinetext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/messagestack.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/environmentbadge.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/writetarget.h"

#include <QActionGroup>
#include <QApplication>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QTime>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr char relockTopic[] = "relock"; // of messages
constexpr char lockedTopic[] = "locked";
constexpr int idleChoices[] = {1, 5, 10, 30, 60, 0}; // minutes

std::chrono::milliseconds idleTimeIn(const QSettings &settings)
{
    const int usual = int(std::chrono::duration_cast<std::chrono::minutes>(Relock::usual).count());
    const int minutes = settings.value(QLatin1String(ReadOnlySwitch::idleSetting), usual).toInt();
    return std::chrono::minutes(std::clamp(minutes, 0, 24 * 60));
}

} // namespace

ReadOnlySwitch::ReadOnlySwitch(Session &session, QWidget &view, MessageStack &messages,
                               ActionRegistry &actions, QSettings &settings)
    : QObject(&view)
    , m_session(session)
    , m_view(view)
    , m_messages(messages)
    , m_actions(actions)
    , m_settings(settings)
    , m_relock(session)
    , m_toggle(actions.add(&view, {.id = "session.readOnly",
                                   .text = tr("Read-&Only"),
                                   .group = tr("Session"),
                                   .shortcuts = {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_R)},
                                   .section = MenuSection::Session}))
    , m_unlock(new QAction(tr("Allow Writing…"), this))
{
    m_toggle->setCheckable(true);
    m_toggle->setChecked(session.isReadOnly());
    connect(m_toggle, &QAction::toggled, this, &ReadOnlySwitch::toggled);
    connect(m_unlock, &QAction::triggered, this, &ReadOnlySwitch::requestUnlock);
    connect(&session, &Session::readOnlyChanged, this, &ReadOnlySwitch::update);
    connect(&m_relock, &Relock::announced, this, &ReadOnlySwitch::announce);
    connect(&m_relock, &Relock::withdrawn, &messages, [this] { m_messages.dismiss(relockTopic); });
    connect(&m_relock, &Relock::locked, this, [this] {
        m_messages.dismiss(relockTopic);
        m_messages.show(lockedTopic,
                        {.severity = Severity::Note,
                         .text = tr("This production session is read-only again after %1 without activity. "
                                    "Unsaved edits are kept. %2")
                                     .arg(formatDuration(m_relock.idleTime()), afterwards())
                                     .trimmed(),
                         .buttons = {{.text = tr("Allow Writing…"),
                                      .objectName = QStringLiteral("session.unlock"),
                                      .clicked = [this] { requestUnlock(); }}}});
    });
    if (session.settings().environment.isProduction()) {
        m_relock.setIdleTime(idleTimeIn(settings));
        buildIdleMenu(actions);
        qApp->installEventFilter(this);
    }
    update();
}

void ReadOnlySwitch::buildIdleMenu(ActionRegistry &actions)
{
    m_idleMenu = new QMenu(tr("Read-Only When &Idle"), &m_view);
    m_idleMenu->setObjectName(QStringLiteral("session.idleMenu"));
    auto *const group = new QActionGroup(this);
    for (const int minutes : idleChoices) {
        QAction *action = actions.add(
            &m_view, {.id = "session.relock." + QByteArray::number(minutes),
                      .text = minutes == 0 ? tr("Never") : tr("After %n Minute(s)", nullptr, minutes),
                      .group = tr("Session"),
                      .section = MenuSection::LockAgain});
        action->setCheckable(true);
        action->setChecked(m_relock.idleTime() == std::chrono::minutes(minutes));
        group->addAction(action);
        m_idleMenu->addAction(action);
        connect(action, &QAction::triggered, this, [this, minutes] {
            m_settings.setValue(QLatin1String(idleSetting), minutes);
            m_relock.setIdleTime(std::chrono::minutes(minutes));
        });
    }
}

void ReadOnlySwitch::toggled(bool readOnly)
{
    if (readOnly == m_session.isReadOnly())
        return;
    if (readOnly) {
        m_session.setReadOnly(true);
        return;
    }
    m_toggle->setChecked(true); // until it is
    requestUnlock();
}

void ReadOnlySwitch::requestUnlock()
{
    if (!m_session.isReadOnly())
        return;
    if (const QString never = unwritableText(m_session); !never.isEmpty())
        m_messages.show(lockedTopic, {.text = never});
    else if (m_session.settings().environment.isProduction())
        ask();
    else
        m_session.setReadOnly(false);
}

void ReadOnlySwitch::ask()
{
    const QString again = m_relock.idleTime().count() > 0
                              ? tr("The session becomes read-only again after %1 without activity.")
                                    .arg(formatDuration(m_relock.idleTime()))
                              : tr("Writing stays allowed until you make the session read-only again.");
    auto *const target = new WriteTarget(m_session);
    const auto title = [](const QString &text) { return tr("Allow writing to %1?").arg(text); };
    QuestionSheet &sheet = etcdscope::ask(
        m_view,
        {.name = "unlockQuestion",
         .title = title(target->text()),
         .text = tr("Your changes then affect the production cluster. %1").arg(again),
         .answers = {{tr("Allow Writing"), "unlockConfirm", [this] { m_session.setReadOnly(false); }}},
         .cancel = {tr("Keep Read-Only"), "unlockCancel"},
         .badge = new EnvironmentBadge(target->environment(), nullptr)});
    target->setParent(&sheet);
    target->showText(&sheet, [&sheet, title](const QString &text) { sheet.setTitle(title(text)); });
}

void ReadOnlySwitch::update()
{
    const bool readOnly = m_session.isReadOnly();
    m_toggle->setChecked(readOnly);
    m_toggle->setIcon(glyphIcon(readOnly ? Glyph::Locked : Glyph::Unlocked));
    if (const QString never = unwritableText(m_session); !never.isEmpty()) {
        ActionRegistry::setUnavailable(m_toggle, never);
        return m_actions.refuseWrites(&m_view, never);
    }
    m_actions.refuseWrites(&m_view, readOnly ? tr("This session is read-only.") : QString(), m_unlock);
    if (!readOnly)
        m_messages.dismiss(lockedTopic);
}

/// What becomes of renewals when it is locked; empty where there are none.
QString ReadOnlySwitch::afterwards() const
{
    const bool hasLocks =
        std::ranges::any_of(m_session.links(), [](const Link *link) { return link->locks() != nullptr; });
    return hasLocks ? tr("Locks are still renewed. Keys are no longer refreshed.") : QString();
}

/// The message stays until then, so that it gives the time and not what is left of it.
void ReadOnlySwitch::announce(qint64 left)
{
    m_messages.show(
        relockTopic,
        {.severity = Severity::Warning,
         .text = tr("This production session becomes read-only at %1 because it is idle. %2",
                    "a time of day, and what becomes of renewals")
                     .arg(QTime::currentTime().addMSecs(int(left)).toString(Qt::TextDate), afterwards())
                     .trimmed(),
         .buttons = {{.text = tr("Keep Writable"),
                      .objectName = QStringLiteral("session.stayUnlocked"),
                      .clicked = [this] { m_relock.touch(); }}}});
}

bool ReadOnlySwitch::eventFilter(QObject *object, QEvent *event)
{
    switch (event->type()) {
    case QEvent::KeyPress:
    case QEvent::MouseButtonPress:
    case QEvent::Wheel:
        if (const auto *widget = qobject_cast<QWidget *>(object);
            widget && m_view.isVisible() && m_view.window()->isAncestorOf(widget))
            m_relock.touch();
        break;
    default:
        break;
    }
    return false;
}

} // namespace etcdscope
