// SPDX-License-Identifier: Apache-2.0
#include "ui/watch/notifier.h"

#include "ui/watch/eventmodel.h"
#include "ui/widgets/plaintext.h"

#include <QApplication>
#include <QGuiApplication>
#include <QStringList>
#include <QThreadPool>
#include <QVariantMap>

#ifdef Q_OS_WIN
#include <QSystemTrayIcon>
#elif defined(QT_DBUS_LIB)
#include <QDBusConnection>
#include <QDBusMessage>
#endif

#include <utility>

namespace etcdscope {

Notifier::Notifier(const EventLog &log, QString cluster, QWidget &owner)
    : QObject(&owner)
    , m_log(log)
    , m_cluster(std::move(cluster))
    , m_owner(owner)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(5'000);
    connect(&m_pause, &QTimer::timeout, this, &Notifier::send);
    connect(&log, &EventLog::changed, this, &Notifier::collect);
}

void Notifier::setWanted(int source, bool isWanted)
{
    if (isWanted)
        m_sources.insert(source);
    else
        m_sources.remove(source);
#ifdef Q_OS_WIN
    if (m_sources.isEmpty())
        delete findChild<QSystemTrayIcon *>();
#endif
}

void Notifier::collect()
{
    for (m_next = std::max(m_next, m_log.first()); m_next < m_log.end(); ++m_next) {
        if (const WatchEvent &event = *m_log.find(m_next); isWanted(event.source)) {
            ++m_events;
            m_last = event;
        }
    }
    if (!m_pause.isActive())
        send();
}

void Notifier::send()
{
    const int events = std::exchange(m_events, 0);
    if (events == 0)
        return;
    m_pause.start();
    QApplication::alert(m_owner.window());
#if defined(Q_OS_WIN) || defined(QT_DBUS_LIB) // on macOS the alert is all
    const QString last = tr("%1: %2", "a key, what happened")
                             .arg(EventModel::subjectText(m_last), EventModel::kindText(m_last));
    const QString text =
        events == 1 ? last : tr("%1 and %Ln earlier event(s)", nullptr, events - 1).arg(last);
#endif
#ifdef Q_OS_WIN
    // A message needs an icon in the notification area, and disappears with it.
    auto *icon = findChild<QSystemTrayIcon *>();
    if (!icon) {
        icon = new QSystemTrayIcon(m_owner.window()->windowIcon(), this);
        icon->setToolTip(plainToolTip(m_cluster));
        const auto showWindow = [this] {
            QWidget *const window = m_owner.window();
            window->setWindowState(window->windowState() & ~Qt::WindowMinimized);
            window->activateWindow();
        };
        connect(icon, &QSystemTrayIcon::activated, this, showWindow);
        connect(icon, &QSystemTrayIcon::messageClicked, this, showWindow);
        icon->show();
    }
    icon->showMessage(m_cluster, text, QSystemTrayIcon::NoIcon);
#elif defined(QT_DBUS_LIB)
    const QString service = QStringLiteral("org.freedesktop.Notifications");
    QDBusMessage call = QDBusMessage::createMethodCall(
        service, QStringLiteral("/org/freedesktop/Notifications"), service, QStringLiteral("Notify"));
    call << QGuiApplication::applicationDisplayName() << 0U << QGuiApplication::desktopFileName() << m_cluster
         << text.toHtmlEscaped() << QStringList() << QVariantMap() << -1;
    QThreadPool::globalInstance()->start(
        [call] { QDBusConnection::sessionBus().send(call); }); // connecting blocks
#endif
}

} // namespace etcdscope
