// SPDX-License-Identifier: Apache-2.0
#include "app/cli/verbs.h"

#include "app/cli/commandline.h"
#include "app/cli/console.h"
#include "app/cli/processstart.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/streams.h"
#include "app/cli/terminal.h"
#include "ui/text/connections/profiletext.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <cstdio>
#include <optional>
#include <vector>

namespace etcdscope {

namespace {

struct VerbText
{
    Q_DECLARE_TR_FUNCTIONS(Verbs)
};

std::vector<Verb> allVerbs()
{
    return {findVerb(),  getVerb(),       diffVerb(),   checkVerb(),
            usageVerb(), manifestsVerb(), reportVerb(), walVerb()};
}

struct VerbCall
{
    Verb verb;
    std::unique_ptr<QCommandLineParser> parser;
    bool isUnderstood = false;

    [[nodiscard]] bool wantsHelp() const { return parser->isSet(QStringLiteral("help")); }
};

QCommandLineOption verbHelpOption()
{
    return {{QStringLiteral("h"), QStringLiteral("help")}, VerbText::tr("Shows this help.")};
}

/// Finds the subcommand. In `--namespace usage manifests`, the word "usage" is only an option's value. So a
/// subcommand whose parser accepts all arguments wins over one whose parser does not.
std::optional<VerbCall> verbCallIn(const QStringList &arguments)
{
    std::optional<VerbCall> call;
    for (const Verb &verb : allVerbs()) {
        const qsizetype place = arguments.indexOf(verb.name);
        // In `--workspace usage`, the word names a page of the window, not a subcommand.
        if (place < 0 || arguments.value(place - 1) == u"--workspace")
            continue;
        auto parser = std::make_unique<QCommandLineParser>();
        parser->setApplicationDescription(verb.summary);
        parser->addOptions(verb.options);
        parser->addOption(verbHelpOption());
        const bool isUnderstood = parser->parse(withValuesOfSwitches(arguments));
        if (parser->positionalArguments().value(0) == verb.name && (!call || isUnderstood))
            call = VerbCall{verb, std::move(parser), isUnderstood};
        if (call && call->isUnderstood)
            break;
    }
    return call;
}

QString helpWithUsage(const QString &verb, const QString &arguments, const QString &rest)
{
    return VerbText::tr("Usage: %1 %2 [options] %3", "the program, a subcommand, its arguments")
               .arg(programName(), verb, arguments)
               .trimmed() +
           u'\n' + rest;
}

QString helpOfVerb(const VerbCall &call)
{
    const QString examples =
        QString(call.verb.details).replace(QLatin1String("etcdscope "), programName() + u' ');
    return helpWithUsage(call.verb.name, call.verb.arguments,
                         call.parser->helpText().section(u'\n', 1) + u'\n' + examples + u'\n');
}

int printOverview(const QStringList &arguments, const QString &version)
{
    QCommandLineParser parser;
    parser.addOption(verbHelpOption());
    parser.addOption({{QStringLiteral("v"), QStringLiteral("version")}, VerbText::tr("Shows the version.")});
    const bool isBare = parser.parse(arguments) && parser.positionalArguments().isEmpty();
    const QString help =
        helpWithUsage(QStringLiteral("SUBCOMMAND"), {}, verbsHelp() + parser.helpText().section(u'\n', 1));
    if (isBare && !parser.optionNames().isEmpty()) {
        printText(stdout,
                  parser.isSet(QStringLiteral("help")) ? help : programName() + u' ' + version + u'\n');
        return int(ExitStatus::Success);
    }
    // Only a plain word is echoed in the message. Any other argument may contain a password.
    static const QRegularExpression word(QStringLiteral(R"(\A\w[\w-]*\z)"));
    const QString problem = arguments.value(1).contains(word)
                                ? VerbText::tr("Unknown subcommand “%1”.").arg(arguments.at(1))
                                : VerbText::tr("Give one of the subcommands below.");
    printText(stderr, programName() + QLatin1String(": ") + problem + u'\n' + help);
    return int(ExitStatus::Error);
}

/// `help find` becomes `find --help`.
QStringList withHelpAsOption(QStringList arguments)
{
    if (arguments.value(1) == u"help") {
        arguments.removeAll(u"help");
        arguments.insert(std::min<qsizetype>(2, arguments.size()), QStringLiteral("--help"));
    }
    return arguments;
}

QString parsingProblem(const QCommandLineParser &parser)
{
    const QStringList unknown = parser.unknownOptionNames();
    if (unknown.isEmpty())
        return parser.errorText();
    // Name only the first unknown option. The parser's own message would list each letter of -pSECRET.
    QString problem = VerbText::tr("Unknown option “%1”.").arg(unknown.first());
    if (unknown.first() == u"w" || unknown.first() == u"write-out") // etcdctl's option for the format
        problem += u' ' + VerbText::tr("For JSON, use --json.");
    return problem;
}

} // namespace

QString verbsHelp()
{
    const std::vector<Verb> verbs = allVerbs();
    const auto synopsis = [](const Verb &verb) { return QString(verb.name + u' ' + verb.arguments); };
    qsizetype width = 0;
    for (const Verb &verb : verbs)
        width = std::max(width, synopsis(verb).size());
    QString text =
        u'\n' +
        VerbText::tr("Subcommands, which need no display (see %1 help SUBCOMMAND):").arg(programName()) +
        u'\n';
    for (const Verb &verb : verbs)
        text += QStringLiteral("  %1  %2\n").arg(synopsis(verb).leftJustified(width), verb.summary);
    return text;
}

bool isForVerb(const QStringList &arguments, const ParsedCommandLine &forWindow)
{
    if (!forWindow.exitCode)
        return false;
    const bool isRefused = *forWindow.exitCode != 0;
    if (arguments.value(1) == u"help")
        return isRefused;
    const std::optional<VerbCall> call = verbCallIn(arguments);
    return call && (isRefused || call->wantsHelp());
}

int runVerbOrHelp(const QStringList &given, const QString &version)
{
    // Print numbers in English format, which is the format that queries accept.
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    const QStringList arguments = withHelpAsOption(given);
    const std::optional<VerbCall> found = verbCallIn(arguments);
    if (!found)
        return printOverview(arguments, version);
    const VerbCall &call = *found;
    if (call.isUnderstood && call.wantsHelp()) {
        printText(stdout, helpOfVerb(call));
        return int(ExitStatus::Success);
    }
    if (call.parser->optionNames().contains(u"list-profiles")) {
        const Result<QList<Profile>> profiles = savedProfiles();
        for (const Profile &profile : profiles ? *profiles : QList<Profile>())
            printText(stdout, profileTitle(profile) + u'\n');
        return int(profiles ? ExitStatus::Success : ExitStatus::Error);
    }
    const SignalGuard guard;
    Console console;
    const StartedVerb work = call.isUnderstood ? call.verb.start(*call.parser, console)
                                               : Error::local(parsingProblem(*call.parser));
    if (work)
        return QCoreApplication::exec();
    console.fail(work.error().detail + u'\n' +
                 VerbText::tr("Try '%1 %2 --help'.").arg(programName(), call.verb.name));
    return int(ExitStatus::Error);
}

} // namespace etcdscope
