// SPDX-License-Identifier: Apache-2.0
#include "app/program.h"

#include "app/cli/commandline.h"
#include "app/cli/language.h"
#include "app/cli/processstart.h"
#include "app/cli/streams.h"
#include "app/cli/verbs.h"
#include "app/measure/measurement.h"
#include "app/tabs/linksocket.h"
#include "app/window/application.h"
#include "core/base/files/owneronly.h"
#include "core/base/searchpath.h"
#include "core/client/net/tls/tlsidentity.h"
#include "core/connections/keychain/keychainsecretstore.h"
#include "ui/window/settings/programsettings.h"

#include <QApplication>
#include <QByteArrayList>
#include <QDir>
#include <QFontDatabase>
#include <QIcon>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTimer>

#include <chrono>
#include <cstdio>
#include <thread>

namespace etcdscope {

namespace {

/// Qt ends a program without a display by abort(), and one whose QT_QPA_PLATFORM is not installed. So what
/// else is there stands behind the platform that was asked for. An errand needs no display.
bool chooseDisplay(const CommandLine &commandLine)
{
#ifdef Q_OS_LINUX
    const auto isSet = [](const char *name) { return !qEnvironmentVariableIsEmpty(name); };
    QByteArrayList platforms;
    if (isSet("QT_QPA_PLATFORM"))
        platforms += qgetenv("QT_QPA_PLATFORM");
    else if (isSet("DISPLAY") || isSet("WAYLAND_DISPLAY"))
        return true; // Qt knows best
    if (isSet("DISPLAY"))
        platforms += "xcb";
    if (isSet("WAYLAND_DISPLAY"))
        platforms += "wayland";
    if (commandLine.runsAnErrand())
        platforms += "offscreen";
    if (platforms.isEmpty())
        return false;
    qputenv("QT_QPA_PLATFORM", platforms.join(';'));
#else
    Q_UNUSED(commandLine)
#endif
    return true;
}

QIcon applicationIcon()
{
    QIcon icon;
    for (const int size : {16, 32, 48, 64, 128, 256})
        icon.addFile(QStringLiteral(":/icons/etcdscope-%1.png").arg(size), QSize(size, size));
    return icon;
}

/// An errand does not depend on what a person has arranged.
ProgramSettings savedSettings(const CommandLine &commandLine)
{
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    return commandLine.runsAnErrand()
               ? ProgramSettings()
               : ProgramSettings::read(QSettings(settingsFileIn(folder), QSettings::IniFormat));
}

/// Reading the CAs of SSL_CERT_FILE or SSL_CERT_DIR takes a core for a while, so a snapshot or a plain
/// endpoint gets its keys first. A TLS connection that is opened before the delay ends reads them itself.
void prepareTlsInTime(const CommandLine &commandLine)
{
#ifndef Q_OS_WIN // there, any first use of TLS reads the system's CAs; see prepareTls()
    const bool isPlain =
        !commandLine.endpoints.isEmpty() && commandLine.endpoints.current().scheme() == u"http";
    if (isPlain || !commandLine.snapshot.isEmpty())
        return QTimer::singleShot(std::chrono::seconds(5), &prepareTls);
#else
    Q_UNUSED(commandLine)
#endif
    prepareTls();
}

/// A link can be combined with no other options than these two.
bool hasOnlyALink(const CommandLine &commandLine)
{
    return !commandLine.link.isEmpty() && !commandLine.theme && !commandLine.size.isValid();
}

int run(QApplication &application, const CommandLine &commandLine)
{
    // An errand neither depends on what a person has arranged nor changes it.
    std::optional<QTemporaryDir> scratch;
    const QString folder = commandLine.runsAnErrand()
                               ? scratch.emplace().path()
                               : QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    const QString linkSocket = commandLine.runsAnErrand() ? QString() : linkSocketName(folder);
    if (hasOnlyALink(commandLine) && sendLinkToRunningProgram(linkSocket, commandLine.link))
        return 0;
#ifdef Q_OS_WIN
    // The state lies in this folder too, and all that is created in it inherits its rights.
    (void)makeOwnerOnlyFolder(folder);
#endif
    QSettings settings(settingsFileIn(folder), QSettings::IniFormat);
    const QString state = commandLine.runsAnErrand()
                              ? commandLine.measureState
                              : QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
    KeychainSecretStore keychain;
    Application program(commandLine, settings, state, commandLine.runsAnErrand() ? nullptr : &keychain);
    if (!commandLine.measure.isEmpty())
        new Measurement(program, commandLine);
    program.listenForLinks(linkSocket);
    program.start();
    return application.exec();
}

int runAsAsked(int argc, char **argv)
{
    if (const std::optional<int> status = prepareProcess("etcdscope", argc, argv))
        return *status;
#ifdef Q_OS_MACOS
    addMacFoldersToPath({}, QDir::homePath());
#endif
    const QStringList arguments = processArguments(argc, argv);
    const QString version = QStringLiteral(ETCDSCOPE_VERSION);
    const ParsedCommandLine parsed = parseCommandLine(arguments, version);
    if (parsed.exitCode || parsed.commandLine.runsAnErrand())
        borrowParentConsole();
    if (parsed.exitCode) { // once more, in the user's language
        const QCoreApplication application(argc, argv);
        const Language language(savedLanguage());
        if (isForVerb(arguments, parsed))
            return runVerbOrHelp(arguments, version);
        printOrShow(*parsed.exitCode == 0 ? stdout : stderr, parseCommandLine(arguments, version).text);
        return *parsed.exitCode;
    }
    if (!chooseDisplay(parsed.commandLine)) {
        printText(
            stderr,
            QStringLiteral("etcdscope: there is no display (neither DISPLAY nor WAYLAND_DISPLAY is set)\n"));
        return 1;
    }
    const ProgramSettings saved = savedSettings(parsed.commandLine);
    if (saved.scale != 100)
        qputenv("QT_SCALE_FACTOR", QByteArray::number(saved.scale / 100.0));
    QApplication application(argc, argv);
#ifdef Q_OS_LINUX
    // Fontconfig reads its files while this thread decodes the icons and begins the window.
    const std::jthread fonts([] { (void)QFontDatabase::families(); });
#endif
    prepareTlsInTime(parsed.commandLine);
    QApplication::setApplicationDisplayName(QStringLiteral("Etcdscope"));
    QApplication::setApplicationVersion(version);
    QApplication::setDesktopFileName(QStringLiteral("io.github.etcdscope.Etcdscope"));
    QApplication::setWindowIcon(applicationIcon());
    const Language language(saved.language);
    return run(application, parsed.commandLine);
}

} // namespace

int runProgram(int argc, char **argv)
{
    const int status = runAsAsked(argc, argv);
    endWithoutUnloading(status);
    return status;
}

} // namespace etcdscope
