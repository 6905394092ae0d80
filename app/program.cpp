// SPDX-License-Identifier: Apache-2.0
#include "app/program.h"

#include "app/application.h"
#include "app/commandline.h"

#include <QApplication>
#include <QByteArrayList>
#include <QDir>
#include <QIcon>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTextStream>
#include <QTranslator>

#include <cstdio>

namespace etcdscope {

namespace {

QStringList argumentsOf(int argc, char **argv)
{
    QStringList arguments;
    for (int i = 0; i < argc; ++i)
        arguments += QString::fromLocal8Bit(argv[i]);
    return arguments;
}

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

void installTranslations(QApplication &application)
{
    const auto install = [&application](const QLocale &locale, const QString &name, const QString &folder) {
        auto *translator = new QTranslator(&application);
        return translator->load(locale, name, QStringLiteral("_"), folder) &&
               QApplication::installTranslator(translator);
    };
    const QString own = QStringLiteral("etcdscope");
    const QString folder = QStringLiteral(":/i18n");
    install(QLocale(QLocale::English), own, folder); // the plural forms of the texts in the source
    // Qt's own words come along with ours, so that no dialog speaks two languages.
    const bool isTranslated = install(QLocale(), own, folder);
    if (isTranslated)
        install(QLocale(), QStringLiteral("qtbase"), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    QLocale::setDefault(localeOfTexts(QLocale(), isTranslated));
}

int run(QApplication &application, const CommandLine &commandLine, const Companion &companion)
{
    // An errand neither depends on what a person has arranged nor changes it.
    const QTemporaryDir scratch;
    const QString folder = commandLine.runsAnErrand()
                               ? scratch.path()
                               : QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation);
    QSettings settings(QDir(folder).filePath(QStringLiteral("window.ini")), QSettings::IniFormat);
    const QString state = commandLine.runsAnErrand()
                              ? commandLine.measureState
                              : QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
    Application program(commandLine, settings, state);
    if (companion)
        companion(program, commandLine);
    program.start();
    return application.exec();
}

} // namespace

QLocale localeOfTexts(const QLocale &system, bool isTranslated)
{
    return isTranslated || system.language() == QLocale::English ? system : QLocale(QLocale::English);
}

int runProgram(int argc, char **argv, const Companion &companion)
{
    const ParsedCommandLine parsed =
        parseCommandLine(argumentsOf(argc, argv), QStringLiteral(ETCDSCOPE_VERSION),
                         companion ? CommandLine::Use::Measuring : CommandLine::Use::Ordinary);
    if (parsed.exitCode) {
        QTextStream(*parsed.exitCode == 0 ? stdout : stderr) << parsed.text;
        return *parsed.exitCode;
    }
    if (!chooseDisplay(parsed.commandLine)) {
        QTextStream(stderr)
            << "etcdscope: there is no display (neither DISPLAY nor WAYLAND_DISPLAY is set)\n";
        return 1;
    }
    QApplication application(argc, argv);
    QApplication::setApplicationName(QStringLiteral("etcdscope"));
    QApplication::setApplicationDisplayName(QStringLiteral("Etcdscope"));
    QApplication::setApplicationVersion(QStringLiteral(ETCDSCOPE_VERSION));
    QApplication::setDesktopFileName(QStringLiteral("io.github.etcdscope.Etcdscope"));
    QApplication::setWindowIcon(applicationIcon());
    installTranslations(application);
    return run(application, parsed.commandLine, companion);
}

} // namespace etcdscope
