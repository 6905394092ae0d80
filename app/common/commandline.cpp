// SPDX-License-Identifier: Apache-2.0
#include "app/common/commandline.h"

#include "app/verbs/verbs.h"
#include "core/base/filepaths.h"
#include "core/base/printable.h"
#include "core/net/endpointcandidates.h"
#include "core/net/etcdlink.h"
#include "core/net/pathprefix.h"
#include "core/profiles/addresslist.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace {

constexpr int badUsage = 2;

struct CommandLineText
{
    Q_DECLARE_TR_FUNCTIONS(CommandLine)
};

/// The options, each once; what is read from them is said beside it.
struct Options
{
    QCommandLineOption endpoint{{QStringLiteral("endpoint"), QStringLiteral("endpoints")},
                                CommandLineText::tr("Opens this cluster: host, host:port or URL, also "
                                                    "unix:///path and unixs:///path. Repeat it or use "
                                                    "commas for several members."),
                                QStringLiteral("URL")};
    QCommandLineOption profile{QStringLiteral("profile"),
                               CommandLineText::tr("Opens the saved connection with this name."),
                               QStringLiteral("NAME")};
    QCommandLineOption prefix{
        QStringLiteral("prefix"),
        CommandLineText::tr(
            "Only shows keys starting with this prefix. Write other bytes as \\xNN. Can be repeated."),
        QStringLiteral("PREFIX")};
    QCommandLineOption key{QStringLiteral("key"),
                           CommandLineText::tr("Selects this key. Write other bytes as \\xNN."),
                           QStringLiteral("KEY")};
    QCommandLineOption transport{QStringLiteral("transport"),
                                 CommandLineText::tr("Transport: auto, grpc or gateway."),
                                 QStringLiteral("WAY"), QStringLiteral("auto")};
    QCommandLineOption api{QStringLiteral("api"), CommandLineText::tr("API: v3, v2 or auto."),
                           QStringLiteral("API"), QStringLiteral("auto")};
    QCommandLineOption basePath{
        QStringLiteral("base-path"),
        CommandLineText::tr("Path of the cluster behind a proxy, for example /etcd. Not used for gRPC."),
        QStringLiteral("PATH")};
    QCommandLineOption versionPrefix{QStringLiteral("version-prefix"),
                                     CommandLineText::tr("Replaces /v2 in the paths of the v2 API."),
                                     QStringLiteral("PATH")};
    QCommandLineOption quorum{
        QStringLiteral("quorum"),
        CommandLineText::tr("Reads v2 keys through the quorum. Each read adds a raft entry.")};
    QCommandLineOption playground{
        QStringLiteral("playground"),
        CommandLineText::tr("Starts a local etcd with sample data. Closing its tab deletes it.")};
    QCommandLineOption snapshot{
        QStringLiteral("snapshot"),
        CommandLineText::tr("Opens this snapshot or data directory without a server."),
        QStringLiteral("FILE")};
    QCommandLineOption theme{QStringLiteral("theme"), CommandLineText::tr("Theme: system, light or dark."),
                             QStringLiteral("THEME")};
    QCommandLineOption screenshot{
        QStringLiteral("screenshot"),
        CommandLineText::tr("Saves a screenshot to this file once everything is loaded, then quits."),
        QStringLiteral("FILE")};
    QCommandLineOption size{QStringLiteral("size"), CommandLineText::tr("Window size, for example 1280x800."),
                            QStringLiteral("WxH")};
    QCommandLineOption measure{
        QStringLiteral("measure"),
        CommandLineText::tr(
            "Saves timings and UI stalls to this file (one JSON object per line), then quits."),
        QStringLiteral("FILE")};
    QCommandLineOption measureSeconds{
        QStringLiteral("measure-seconds"),
        CommandLineText::tr("How long to keep measuring once the keys are live."), QStringLiteral("N"),
        QStringLiteral("5")};
    QCommandLineOption measureSearch{QStringLiteral("measure-search"),
                                     CommandLineText::tr("With --measure: types this into the search field."),
                                     QStringLiteral("TEXT")};
    QCommandLineOption measureState{
        QStringLiteral("measure-state"),
        CommandLineText::tr("With --measure: keeps key names in this folder, and measures closing too."),
        QStringLiteral("FOLDER")};
    QCommandLineOption measureFolder{
        QStringLiteral("measure-folder"),
        CommandLineText::tr("With --measure: scrolls and selects in this folder while it writes and "
                            "deletes test keys there."),
        QStringLiteral("PREFIX")};
    QCommandLineOption expand{QStringLiteral("expand"),
                              CommandLineText::tr("Opens the folder with this prefix. Can be repeated."),
                              QStringLiteral("PREFIX")};
    QCommandLineOption load{QStringLiteral("load"),
                            CommandLineText::tr("Which keys to load: everything, or on-demand (folders "
                                                "when opened, for slow networks and very large clusters)."),
                            QStringLiteral("MODE"), QStringLiteral("everything")};
    QCommandLineOption expandChildren{QStringLiteral("expand-children"), {}, QStringLiteral("PREFIX")};
    QCommandLineOption workspace{
        QStringLiteral("workspace"),
        CommandLineText::tr(
            "Page to show: keys, watch, leases, locks, changes, cluster, usage, access, transfer or log."),
        QStringLiteral("NAME")};
    QCommandLineOption help{{QStringLiteral("h"), QStringLiteral("help")},
                            CommandLineText::tr("Shows this help.")};
    QCommandLineOption version{{QStringLiteral("v"), QStringLiteral("version")},
                               CommandLineText::tr("Shows the version.")};

    Options() { expandChildren.setFlags(QCommandLineOption::HiddenFromHelp); }

    void addTo(QCommandLineParser &parser) const
    {
        parser.addOptions({endpoint,   profile,        prefix,        key,        api,
                           transport,  basePath,       versionPrefix, quorum,     load,
                           playground, snapshot,       theme,         screenshot, size,
                           expand,     expandChildren, workspace,     help,       version});
        parser.addOptions({measure, measureSeconds, measureSearch, measureFolder, measureState});
    }
};

/// What an argument cannot be, as the text to end with.
class Refusal final
{
public:
    void add(const QString &text)
    {
        if (m_text.isEmpty())
            m_text = text;
    }
    void addValue(const QCommandLineOption &option, const QString &value, const QString &expected)
    {
        add(CommandLineText::tr("--%1 %2: %3", "an option, its value, what is wrong")
                .arg(option.names().constLast(), value, expected));
    }
    [[nodiscard]] const QString &text() const { return m_text; }

private:
    QString m_text;
};

template<class T, size_t Count>
std::optional<T> oneOf(const QString &value, const std::array<std::pair<const char *, T>, Count> &choices)
{
    for (const auto &[name, choice] : choices) {
        if (value == QLatin1String(name))
            return choice;
    }
    return std::nullopt;
}

constexpr std::array<std::pair<const char *, ThemeChoice>, 3> themes{
    {{"system", ThemeChoice::System}, {"light", ThemeChoice::Light}, {"dark", ThemeChoice::Dark}}};
constexpr std::array<std::pair<const char *, Transport>, 3> transports{
    {{"auto", Transport::Auto}, {"grpc", Transport::Grpc}, {"gateway", Transport::Gateway}}};
constexpr std::array<std::pair<const char *, Profile::ApiChoice>, 3> apis{
    {{"auto", Profile::ApiChoice::Auto}, {"v3", Profile::ApiChoice::V3}, {"v2", Profile::ApiChoice::V2}}};

constexpr std::array<std::pair<const char *, LoadMode>, 2> loadModes{
    {{"everything", LoadMode::Everything}, {"on-demand", LoadMode::OnDemand}}};

std::optional<QSize> sizeOf(const QString &value)
{
    static const QRegularExpression form(QStringLiteral("^([1-9][0-9]{1,4})[xX]([1-9][0-9]{1,4})$"));
    const auto match = form.match(value);
    if (!match.hasMatch())
        return std::nullopt;
    return QSize(match.captured(1).toInt(), match.captured(2).toInt());
}

/// A path that stands before others: "/etcd".
QString pathOf(const QCommandLineParser &parser, const QCommandLineOption &option, Refusal &refusal)
{
    const QString path = parser.value(option);
    if (parser.isSet(option) && (path.isEmpty() || parsePathPrefix(path) != path))
        refusal.addValue(option, path, CommandLineText::tr("must start with a slash and not end with one"));
    return path;
}

AddressesWithBasePath addressesOf(const QCommandLineParser &parser, const Options &options)
{
    const QStringList values = parser.values(options.endpoint);
    return splitBasePath(values.isEmpty() ? values : values.join(u',').split(u','));
}

void readApi(const QCommandLineParser &parser, const Options &options, CommandLine &line, Refusal &refusal)
{
    const QString name = parser.value(options.api);
    if (const auto api = oneOf(name, apis))
        line.api = *api;
    else
        refusal.addValue(options.api, name, CommandLineText::tr("must be auto, v3 or v2"));
    const AddressesWithBasePath given = addressesOf(parser, options);
    line.basePath = pathOf(parser, options.basePath, refusal);
    if (line.basePath.isEmpty())
        line.basePath = given.basePath;
    else if (!given.basePath.isEmpty() && given.basePath != line.basePath)
        refusal.add(CommandLineText::tr("--base-path differs from the path in the address."));
    line.versionPrefix = pathOf(parser, options.versionPrefix, refusal);
    if (line.api == Profile::ApiChoice::V3 && parser.isSet(options.versionPrefix))
        refusal.add(CommandLineText::tr("--version-prefix only works with the v2 API."));
    line.quorumReads = parser.isSet(options.quorum);
    if (line.api != Profile::ApiChoice::V3)
        line.olderEndpoints = olderEndpoints(given.addresses);
}

void readPlace(const QCommandLineParser &parser, const Options &options, CommandLine &line, Refusal &refusal)
{
    const QStringList endpoints = addressesOf(parser, options).addresses;
    if (!endpoints.isEmpty()) {
        if (auto parsed = EndpointSet::parse(endpoints))
            line.endpoints = std::move(*parsed);
        else
            refusal.add(CommandLineText::tr("--endpoint: %1", "what is wrong").arg(parsed.error().detail));
    }
    line.playground = parser.isSet(options.playground);
    if (line.playground && !endpoints.isEmpty())
        refusal.add(CommandLineText::tr("--playground cannot be used together with --endpoint."));
    line.profile = parser.value(options.profile).trimmed();
    if (parser.isSet(options.profile) && line.profile.isEmpty())
        refusal.add(CommandLineText::tr("--profile needs the name of a connection."));
    if (!line.profile.isEmpty() && (line.playground || !endpoints.isEmpty()))
        refusal.add(
            CommandLineText::tr("--profile cannot be used together with --endpoint or --playground."));

    if (parser.isSet(options.key))
        line.key = fromPrintable(parser.value(options.key));
    const auto readAll = [&](const QCommandLineOption &option, QList<QByteArray> &into) {
        const QStringList values = parser.values(option);
        for (const QString &value : values)
            into.append(fromPrintable(value));
    };
    readAll(options.prefix, line.prefixes);
    readAll(options.expand, line.expand);
    readAll(options.expandChildren, line.expandChildren);
    line.workspace = parser.value(options.workspace).toUtf8();

    const QString way = parser.value(options.transport);
    if (const auto transport = oneOf(way, transports))
        line.transport = *transport;
    else
        refusal.addValue(options.transport, way, CommandLineText::tr("must be auto, grpc or gateway"));
    const QString load = parser.value(options.load);
    if (const auto mode = oneOf(load, loadModes))
        line.loadMode = *mode;
    else
        refusal.addValue(options.load, load, CommandLineText::tr("must be everything or on-demand"));
}

/// The name of an option that makes no sense for a file; empty if none is given.
QString firstOptionOfClusters(const QCommandLineParser &parser, const Options &options)
{
    for (const QCommandLineOption *option :
         {&options.endpoint, &options.profile, &options.playground, &options.prefix, &options.load,
          &options.api, &options.transport, &options.basePath, &options.versionPrefix, &options.quorum}) {
        if (parser.isSet(*option))
            return option->names().constFirst();
    }
    return {};
}

void readSnapshot(const QCommandLineParser &parser, const Options &options, CommandLine &line,
                  Refusal &refusal)
{
    if (!parser.isSet(options.snapshot))
        return;
    line.snapshot = pathOfArgument(parser.value(options.snapshot));
    if (line.snapshot.isEmpty())
        refusal.add(CommandLineText::tr("--snapshot needs the name of a file."));
    if (const QString other = firstOptionOfClusters(parser, options); !other.isEmpty())
        refusal.add(CommandLineText::tr("--snapshot cannot be used together with --%1.").arg(other));
    if (!parser.positionalArguments().isEmpty())
        refusal.add(CommandLineText::tr("--snapshot opens one file, and takes no other argument."));
}

void readFileArgument(const QCommandLineParser &parser, const Options &options, CommandLine &line,
                      Refusal &refusal)
{
    const QStringList rest = parser.positionalArguments();
    if (rest.isEmpty() || EtcdLink::isLink(rest.first()))
        return;
    // A desktop passes a file as a URL.
    for (const QString &argument : rest)
        line.moreFiles += systemPathRules == PathRules::Posix && argument.startsWith(u"file://")
                              ? QUrl(argument).toLocalFile()
                              : pathOfArgument(argument);
    const bool areFiles = std::ranges::all_of(std::as_const(line.moreFiles),
                                              [](const QString &path) { return QFileInfo(path).isFile(); });
    line.file = line.moreFiles.takeFirst();
    static const QRegularExpression address(QStringLiteral(R"(^(https?://|unixs?:|[^/]+:\d+$))"),
                                            QRegularExpression::CaseInsensitiveOption);
    if (!QFileInfo::exists(line.file) &&
        rest.first().contains(address)) // not repeated: it may have a password
        refusal.add(
            CommandLineText::tr("To open a cluster by its address, put --endpoint before the address."));
    else if (!QFileInfo::exists(line.file))
        refusal.add(CommandLineText::tr("Neither a link nor a file that exists: %1").arg(rest.first()));
    else if (rest.size() > 1 && !areFiles)
        refusal.add(CommandLineText::tr("Only one file can be opened, or several logs that exist."));
    else if (const QString other = firstOptionOfClusters(parser, options); !other.isEmpty())
        refusal.add(CommandLineText::tr("A file cannot be used together with --%1.").arg(other));
}

void readLooks(const QCommandLineParser &parser, const Options &options, CommandLine &line, Refusal &refusal)
{
    if (parser.isSet(options.theme)) {
        line.theme = oneOf(parser.value(options.theme), themes);
        if (!line.theme)
            refusal.addValue(options.theme, parser.value(options.theme),
                             CommandLineText::tr("must be system, light or dark"));
    }
    if (parser.isSet(options.size)) {
        const QString value = parser.value(options.size);
        if (const auto size = sizeOf(value))
            line.size = *size;
        else
            refusal.addValue(options.size, value, CommandLineText::tr("must be a size like 1280x800"));
    }
}

void readOutputs(const QCommandLineParser &parser, const Options &options, CommandLine &line,
                 Refusal &refusal)
{
    line.screenshot = pathOfArgument(parser.value(options.screenshot));
    if (parser.isSet(options.screenshot) && line.screenshot.isEmpty())
        refusal.add(CommandLineText::tr("--screenshot needs the name of a file."));
}

void readMeasuring(const QCommandLineParser &parser, const Options &options, CommandLine &line,
                   Refusal &refusal)
{
    line.measure = pathOfArgument(parser.value(options.measure));
    if (parser.isSet(options.measure) && line.measure.isEmpty())
        refusal.add(CommandLineText::tr("--measure needs the name of a file."));
    if (!line.screenshot.isEmpty() && !line.measure.isEmpty())
        refusal.add(CommandLineText::tr("--screenshot cannot be used together with --measure."));

    if (parser.isSet(options.measure) && !line.opensSession())
        refusal.add(CommandLineText::tr("--%1 needs --endpoint, --profile, --snapshot or --playground.")
                        .arg(options.measure.names().constLast()));
    const QString seconds = parser.value(options.measureSeconds);
    bool isNumber = false;
    line.measureSeconds = seconds.toInt(&isNumber);
    if (!isNumber || line.measureSeconds < 0 || line.measureSeconds > 86'400)
        refusal.addValue(options.measureSeconds, seconds,
                         CommandLineText::tr("must be a number from 0 to 86400"));
    line.measureState = pathOfArgument(parser.value(options.measureState));
    line.measureSearch = parser.value(options.measureSearch);
    if (parser.isSet(options.measureFolder))
        line.measureFolder = fromPrintable(parser.value(options.measureFolder));
    for (const QCommandLineOption *option :
         {&options.measureSearch, &options.measureFolder, &options.measureState}) {
        if (parser.isSet(*option) && line.measure.isEmpty())
            refusal.add(CommandLineText::tr("--%1 needs --measure.").arg(option->names().constLast()));
    }
}

void readLink(const QCommandLineParser &parser, CommandLine &line, Refusal &refusal)
{
    const QStringList rest = parser.positionalArguments();
    if (rest.isEmpty() || !EtcdLink::isLink(rest.first()))
        return;
    // What a link may carry by mistake is not repeated.
    if (rest.size() > 1)
        refusal.add(CommandLineText::tr("Only one link can be opened."));
    else if (line.opensSession() || line.runsAnErrand())
        refusal.add(CommandLineText::tr("A link cannot be used together with --endpoint, --playground, "
                                        "--screenshot or --measure."));
    line.link = rest.first();
}

void checkTogether(const QCommandLineParser &parser, const Options &options, const CommandLine &line,
                   Refusal &refusal)
{
    if (line.opensSession())
        return;
    for (const QCommandLineOption *option :
         {&options.prefix, &options.key, &options.expand, &options.expandChildren, &options.workspace,
          &options.transport, &options.load, &options.api, &options.basePath, &options.versionPrefix,
          &options.quorum}) {
        if (parser.isSet(*option))
            refusal.add(CommandLineText::tr("--%1 needs --endpoint, --profile, --snapshot or --playground.")
                            .arg(option->names().constLast()));
    }
}

QString helpText(const QCommandLineParser &parser, const QString &program)
{
    QString text = parser.helpText();
    // The parser names the program by its whole path. Without an application object, it has no name at all.
    const QString name = qApp ? QCoreApplication::arguments().value(0) : QStringLiteral("<executable_name>");
    if (const qsizetype at = text.indexOf(name + QLatin1String(" [")); at >= 0)
        text.replace(at, name.size(), program);
    return text.insert(text.indexOf(u"\n\n") + 1, verbsHelp()); // before the options
}

} // namespace

ParsedCommandLine parseCommandLine(const QStringList &arguments, const QString &version)
{
    const QString program =
        arguments.isEmpty() ? QStringLiteral("etcdscope") : QFileInfo(arguments.first()).fileName();
    QCommandLineParser parser;
    parser.setApplicationDescription(CommandLineText::tr("Desktop browser for etcd."));
    const Options options;
    options.addTo(parser);
    parser.addPositionalArgument(
        QStringLiteral("link"),
        CommandLineText::tr(
            "etcd://host:port/key, or etcds:// for TLS. Asks first, then opens it read-only."),
        QStringLiteral("[link |"));
    parser.addPositionalArgument(QStringLiteral("file"),
                                 CommandLineText::tr("A snapshot, a data directory, a file or folder of "
                                                     "keys, a recording, a connections file, or etcd logs."),
                                 QStringLiteral("file]"));

    ParsedCommandLine parsed;
    const auto refuse = [&parsed, &program](const QString &why) {
        parsed.exitCode = badUsage;
        parsed.text =
            CommandLineText::tr("%1: %2\nTry '%1 --help'.\n", "program, what is wrong").arg(program, why);
    };
    const bool understood = parser.parse(arguments.isEmpty() ? QStringList{program} : arguments);
    const bool isHelpWord = arguments.size() == 2 && arguments.last() == u"help" &&
                            !QFileInfo::exists(arguments.last()); // a file of that name is opened
    if (isHelpWord || (understood && parser.isSet(options.help))) {
        parsed.exitCode = 0;
        parsed.text = helpText(parser, program);
        return parsed;
    }
    if (understood && parser.isSet(options.version)) {
        parsed.exitCode = 0;
        parsed.text = QStringLiteral("etcdscope %1\n").arg(version);
        return parsed;
    }
    if (!understood) {
        refuse(parser.errorText());
        return parsed;
    }
    Refusal refusal;
    readPlace(parser, options, parsed.commandLine, refusal);
    readApi(parser, options, parsed.commandLine, refusal);
    readSnapshot(parser, options, parsed.commandLine, refusal);
    readFileArgument(parser, options, parsed.commandLine, refusal);
    readLooks(parser, options, parsed.commandLine, refusal);
    readOutputs(parser, options, parsed.commandLine, refusal);
    readMeasuring(parser, options, parsed.commandLine, refusal);
    readLink(parser, parsed.commandLine, refusal);
    checkTogether(parser, options, parsed.commandLine, refusal);
    if (!refusal.text().isEmpty())
        refuse(refusal.text());
    return parsed;
}

} // namespace etcdscope
