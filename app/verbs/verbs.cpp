// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/verbs.h"

#include "app/common/commandline.h"
#include "app/verbs/console.h"
#include "app/verbs/find.h"
#include "app/verbs/manifests.h"
#include "app/verbs/report.h"
#include "app/verbs/sourceoptions.h"
#include "app/verbs/streams.h"
#include "app/verbs/terminal.h"
#include "app/verbs/usage.h"
#include "app/verbs/wal.h"
#include "ui/text/connections/profiletext.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QLocale>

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
    return {findVerb(), usageVerb(), manifestsVerb(), reportVerb(), walVerb()};
}

struct VerbCall
{
    Verb verb;
    std::unique_ptr<QCommandLineParser> parser;
    bool isUnderstood = false;

    [[nodiscard]] bool wantsHelp() const { return parser->isSet(QStringLiteral("help")); }
};

std::optional<VerbCall> verbCallIn(const QStringList &arguments)
{
    for (const Verb &verb : allVerbs()) {
        const qsizetype place = arguments.indexOf(verb.name);
        if (place < 0 || arguments.value(place - 1) == u"--workspace") // one has the name of a verb
            continue;
        auto parser = std::make_unique<QCommandLineParser>();
        parser->setApplicationDescription(verb.summary);
        parser->addOptions(verb.options);
        parser->addOption({{QStringLiteral("h"), QStringLiteral("help")}, VerbText::tr("Shows this help.")});
        const bool isUnderstood = parser->parse(withValuesOfSwitches(arguments));
        if (parser->positionalArguments().value(0) == verb.name)
            return VerbCall{verb, std::move(parser), isUnderstood};
    }
    return std::nullopt;
}

QString helpOfVerb(const VerbCall &call)
{
    return VerbText::tr("Usage: etcdscope %1 [options] %2", "a verb, its arguments")
               .arg(call.verb.name, call.verb.arguments)
               .trimmed() +
           u'\n' + call.parser->helpText().section(u'\n', 1) + u'\n' + call.verb.details + u'\n';
}

QString parsingProblem(const QCommandLineParser &parser)
{
    const QStringList unknown = parser.unknownOptionNames();
    if (unknown.isEmpty())
        return parser.errorText();
    // The parser would list each letter of -pSECRET.
    QString problem = VerbText::tr("Unknown option “%1”.").arg(unknown.first());
    if (unknown.first() == u"w" || unknown.first() == u"write-out") // of etcdctl
        problem += u' ' + VerbText::tr("For JSON, use --json.");
    return problem;
}

} // namespace

QString verbsHelp()
{
    constexpr qsizetype width = 11; // of "wal [QUERY]"
    QString text =
        u'\n' + VerbText::tr("Subcommands, which need no display (see etcdscope SUBCOMMAND --help):") + u'\n';
    for (const Verb &verb : allVerbs())
        text += QStringLiteral("  %1  %2\n")
                    .arg(QString(verb.name + u' ' + verb.arguments).leftJustified(width), verb.summary);
    return text;
}

bool isForVerb(const QStringList &arguments, const ParsedCommandLine &forWindow)
{
    const std::optional<VerbCall> call = forWindow.exitCode ? verbCallIn(arguments) : std::nullopt;
    return call && (*forWindow.exitCode != 0 || call->wantsHelp());
}

int runVerb(const QStringList &arguments)
{
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); // as the numbers of its queries
    const VerbCall call = *verbCallIn(arguments);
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
    if (!call.isUnderstood) {
        refuseUsage(console, *call.parser, parsingProblem(*call.parser));
        return int(ExitStatus::Error);
    }
    const std::unique_ptr<QObject> work = call.verb.start(*call.parser, console);
    return QCoreApplication::exec();
}

void refuseUsage(Console &console, const QCommandLineParser &parser, const QString &why)
{
    console.fail(why + u'\n' +
                 VerbText::tr("Try 'etcdscope %1 --help'.").arg(parser.positionalArguments().value(0)));
}

} // namespace etcdscope
