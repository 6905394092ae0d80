// SPDX-License-Identifier: Apache-2.0
#include "app/window/desktopcontrast.h"

#include "ui/widgets/style/palette.h"

#include <QPalette>
#include <QSettings>
#include <QStandardPaths>

#ifdef QT_DBUS_LIB
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusMetaType>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#endif

namespace etcdscope {

using namespace Qt::StringLiterals;

DesktopContrast::DesktopContrast([[maybe_unused]] const QPalette &palette)
{
#ifdef QT_DBUS_LIB
    // The schemes of KDE, and of GTK from Qt 6.5 on, arrive as a palette. Black on white is 21.
    constexpr double minContrast = 20;
    m_isHigh =
        contrastRatio(palette.color(QPalette::WindowText), palette.color(QPalette::Window)) >= minContrast;
    m_isInverse = m_isHigh && isDark(palette);
    QString name = qEnvironmentVariable("GTK_THEME");
    const QString file =
        QStandardPaths::locate(QStandardPaths::GenericConfigLocation, u"gtk-3.0/settings.ini"_s);
    if (name.isEmpty() && !file.isEmpty())
        name = QSettings(file, QSettings::IniFormat).value("Settings/gtk-theme-name").toString();
    applyThemeName(name);
    askSettingsPortal();
#endif
}

void DesktopContrast::applyThemeName(const QString &name)
{
    if (!name.startsWith(u"HighContrast") && !name.startsWith(u"ContrastHigh"))
        return;
    m_isHigh = true;
    m_isInverse = name.contains(u"Inverse") || name.endsWith(u":dark");
}

/// The call never blocks the window, and does not start the service where none runs.
void DesktopContrast::askSettingsPortal()
{
#ifdef QT_DBUS_LIB
    using Groups = QMap<QString, QVariantMap>;
    qDBusRegisterMetaType<Groups>();
    static const QString appearance = u"org.freedesktop.appearance"_s;
    static const QString gnome = u"org.gnome.desktop.interface"_s;
    if (!qEnvironmentVariableIsSet("DBUS_SESSION_BUS_ADDRESS")) // or else libdbus may launch a bus
        return;
    QDBusMessage question = QDBusMessage::createMethodCall(
        u"org.freedesktop.portal.Desktop"_s, u"/org/freedesktop/portal/desktop"_s,
        u"org.freedesktop.portal.Settings"_s, u"ReadAll"_s);
    question.setAutoStartService(false);
    question << QStringList{appearance, gnome};
    auto *const call = new QDBusPendingCallWatcher(QDBusConnection::sessionBus().asyncCall(question), this);
    connect(call, &QDBusPendingCallWatcher::finished, this, [this, call] {
        const QDBusPendingReply<Groups> reply = *call;
        const Groups groups = reply.isError() ? Groups() : reply.value();
        if (groups.value(appearance).value(u"contrast"_s).toUInt() == 1) {
            m_isHigh = true;
            m_isInverse = m_isInverse || groups.value(appearance).value(u"color-scheme"_s).toUInt() == 1;
        }
        applyThemeName(groups.value(gnome).value(u"gtk-theme"_s).toString());
        if (m_isHigh)
            emit changed();
    });
#endif
}

} // namespace etcdscope
