// SPDX-License-Identifier: Apache-2.0
#include "app/window/programdialogs.h"

#include "app/cli/language.h"
#include "core/base/async/background.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/fileclaim.h"
#include "core/base/files/owneronly.h"
#include "core/client/net/endpoints/systemproxies.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/editor/external/externalfile.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/help/manualdialog.h"
#include "ui/window/help/problemreport.h"
#include "ui/window/help/reportdialog.h"
#include "ui/window/settings/settingsdialog.h"
#include "ui/workspace/chosenshell.h"

#include <QDir>
#include <QNetworkProxy>
#include <QSettings>
#include <QThreadPool>
#include <QUuid>
#include <QWhatsThisClickedEvent>

namespace etcdscope {

namespace {

void useProxy(const ProxySettings &proxy)
{
    switch (proxy.kind) {
    case ProxySettings::Kind::System:
#ifdef Q_OS_WIN
        return useCachedProxies();
#else
        return QNetworkProxyFactory::setUseSystemConfiguration(true);
#endif
    case ProxySettings::Kind::None:
        return QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy);
    case ProxySettings::Kind::Http:
        return QNetworkProxy::setApplicationProxy(
            {QNetworkProxy::HttpProxy, proxy.host, quint16(proxy.port)});
    case ProxySettings::Kind::Socks5:
        return QNetworkProxy::setApplicationProxy(
            {QNetworkProxy::Socks5Proxy, proxy.host, quint16(proxy.port)});
    }
}

QString externalFolder(const QString &stateFolder)
{
    return stateFolder.isEmpty() ? QString() : QDir(stateFolder).filePath(QStringLiteral("external"));
}

/// Each state folder has its own, so that it neither recovers nor clears the files of another.
QString externalRuntimeFolder(const QString &stateFolder)
{
    const QString runtime = runtimeFolder();
    const QString id = QUuid::createUuidV5(QUuid(), stateFolder).toString(QUuid::Id128).left(8);
    return runtime.isEmpty() ? QString() : QDir(runtime).filePath(QLatin1String("etcdscope-external-") + id);
}

QFileInfoList keptFiles(const QString &stateFolder, const char *shelf, const char *pattern)
{
    return QDir(QDir(stateFolder).filePath(QLatin1String(shelf)))
        .entryInfoList({QLatin1String(pattern)}, QDir::Files);
}

/// Leaves the work of the sessions that are open, in any process.
void deleteKept(const QString &stateFolder)
{
    for (const QFileInfo &file : keptFiles(stateFolder, "names", "*") + keptFiles(stateFolder, "visits", "*"))
        removeFile(file.filePath());
    for (const QFileInfo &file : keptFiles(stateFolder, "timelines", "*.timeline")) {
        if (FileClaim claim(file.filePath()); claim.take() == FileClaim::Outcome::Ours)
            removeFile(file.filePath());
    }
    for (const QFileInfo &file : keptFiles(stateFolder, "work", "*.work.copy")) {
        if (WorkKeeper::remove(file.dir().filePath(file.completeBaseName())))
            removeFile(file.filePath());
    }
    for (const QString &path :
         WorkKeeper::filesIn(QDir(stateFolder).filePath(QStringLiteral("work")), QStringLiteral("*.work")))
        (void)WorkKeeper::remove(path);
    for (const QFileInfo &file : keptFiles(stateFolder, "preferences", "*.ini"))
        Preferences::forgetRecentIn(file.filePath());
    ExternalFile::removeUnused(externalFolder(stateFolder));
    ExternalFile::removeUnused(externalRuntimeFolder(stateFolder));
}

qint64 keptBytes(const QString &stateFolder)
{
    qint64 bytes = 0;
    for (const QFileInfo &file :
         keptFiles(stateFolder, "names", "*") + keptFiles(stateFolder, "work", "*.work") +
             keptFiles(stateFolder, "work", "*.history") + keptFiles(stateFolder, "work", "*.wal") +
             keptFiles(stateFolder, "work", "*.copy") + keptFiles(stateFolder, "visits", "*") +
             keptFiles(stateFolder, "timelines", "*.timeline"))
        bytes += file.size();
    return bytes;
}

} // namespace

ProgramDialogs::ProgramDialogs(MainWindow &window, QSettings &store, const QString &stateFolder)
    : m_window(window)
    , m_store(store)
    , m_stateFolder(stateFolder)
    , m_atStart(ProgramSettings::read(store))
    , m_settings(m_atStart)
{
    useProxy(m_settings.proxy);
    setChosenShell(m_settings.shell);
    externalEditorSettings() = {m_settings.editor, externalFolder(stateFolder),
                                externalRuntimeFolder(stateFolder)};
    for (const QString &root : {externalFolder(stateFolder), externalRuntimeFolder(stateFolder)})
        QThreadPool::globalInstance()->start([root] { ExternalFile::recover(root); });
    window.installEventFilter(this);
    const auto add = [this](ActionRegistry::Spec spec, void (ProgramDialogs::*open)()) {
        spec.context = Qt::WindowShortcut;
        QAction *const action = m_window.actions().add(&m_window, spec);
        connect(action, &QAction::triggered, this, open);
        return action;
    };
    add({.id = "file.settings",
         .text = tr("S&ettings…"),
         .group = MainWindow::tr("File"),
         .shortcuts = {Qt::CTRL | Qt::Key_Comma},
         .section = MenuSection::Settings},
        &ProgramDialogs::openSettings)
        ->setMenuRole(QAction::PreferencesRole);
    add({.id = "help.manual",
         .text = tr("&Manual"),
         .group = MainWindow::tr("Help"),
         .shortcuts = {Qt::Key_F1},
         .section = MenuSection::Help},
        &ProgramDialogs::openManual);
    add({.id = "help.report",
         .text = tr("&Report a Problem…"),
         .group = MainWindow::tr("Help"),
         .section = MenuSection::Help},
        &ProgramDialogs::openReport);
}

QString ProgramDialogs::appFolder() const
{
    return QFileInfo(m_store.fileName()).dir().filePath(QStringLiteral("apps"));
}

void ProgramDialogs::openSettings()
{
    SettingsDialog::MenuSettings menu;
    for (QAction *action : m_window.actions().actions()) {
        if (ActionRegistry::sectionOf(action) == MenuSection::Theme)
            menu.themes.append(action);
        else if (ActionRegistry::idOf(action) == "file.restoreSessions")
            menu.restoreSessions = action;
    }
    auto *const dialog = new SettingsDialog(m_settings, m_atStart, menu, &m_window);
    connect(dialog, &SettingsDialog::saved, this, &ProgramDialogs::save);
    connect(dialog, &SettingsDialog::deletionRequested, this, [this, dialog] { lookAtKept(dialog, true); });
    dialog->showAppFolder(appFolder());
    lookAtKept(dialog, false);
    dialog->open();
}

void ProgramDialogs::save(const ProgramSettings &settings)
{
    m_settings = settings;
    settings.write(m_store);
    useProxy(settings.proxy);
    setChosenShell(settings.shell);
    externalEditorSettings().command = settings.editor;
    emit settingsChanged();
    // A QSettings never forgets its first error, so a new one writes. It shares the changes of m_store.
    const bool isSaved = retryFileAccess([this] {
        QSettings file(m_store.fileName(), m_store.format());
        file.sync();
        return file.status() != QSettings::AccessError;
    });
    if (!isSaved)
        emit problemFound(tr("The settings could not be saved in %1, and last until you quit. Check "
                             "permissions and free space, then save again.")
                              .arg(QDir::toNativeSeparators(m_store.fileName())),
                          {});
}

void ProgramDialogs::lookAtKept(SettingsDialog *dialog, bool deletes)
{
    if (m_stateFolder.isEmpty())
        return dialog->showKept({}, 0);
    inBackground(
        dialog,
        [folder = m_stateFolder, deletes] {
            if (deletes)
                deleteKept(folder);
            return keptBytes(folder);
        },
        [dialog, folder = m_stateFolder](qint64 bytes) { dialog->showKept(folder, bytes); });
}

void ProgramDialogs::openManual()
{
    const SessionView *const view = m_window.currentSession();
    const QString chapter = QString::fromLatin1(view ? view->currentWorkspace() : "") + QLatin1String(".md");
    if (!m_manual) // the locale follows the language of the texts
        m_manual = new ManualDialog(QStringLiteral(":/docs/manual/%1").arg(languageFor({QLocale().name()})),
                                    chapter, &m_window);
    else if (view)
        m_manual->turnTo(chapter);
    m_manual->show();
    m_manual->raise();
    m_manual->activateWindow();
}

bool ProgramDialogs::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::WhatsThisClicked)
        return false;
    openManual();
    m_manual->turnTo(static_cast<QWhatsThisClickedEvent *>(event)->href());
    return true;
}

void ProgramDialogs::openReport()
{
    QList<ReportedSession> sessions;
    for (SessionView *view : m_window.sessions())
        sessions.append({&view->session(), &view->log()});
    (new ReportDialog(problemReport(sessions), &m_window))->open();
}

} // namespace etcdscope
