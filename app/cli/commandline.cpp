// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"

#include "app/cli/verbs.h"
#include "core/base/files/filepaths.h"
#include "core/base/printable.h"
#include "core/client/net/endpoints/endpointcandidates.h"
#include "core/client/net/endpoints/etcdlink.h"
#include "core/client/net/endpoints/pathprefix.h"
#include "core/connections/profiles/addresslist.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Reads the arguments of the window. Of several wrong arguments, only the first is reported.
class CommandLineReader final
{
    Q_DECLARE_TR_FUNCTIONS(CommandLine)

public:
    explicit CommandLineReader(QString program)
        : m_program(std::move(program))
    {
        m_parser.setApplicationDescription(tr("Desktop browser for etcd."));
        m_parser.addOptions(options());
        m_parser.addPositionalArgument(
            u"link"_s, tr("etcd://host:port/key, or etcds:// for TLS. Asks first, then opens it read-only."),
            u"[link |"_s);
        m_parser.addPositionalArgument(u"file"_s,
                                       tr("A snapshot, a data directory, a file or folder of "
                                          "keys, a recording, a connections file, or etcd logs."),
                                       u"file]"_s);
    }

    [[nodiscard]] ParsedCommandLine read(const QStringList &arguments, const QString &version)
    {
        constexpr int badUsage = 2;
        const bool understood = m_parser.parse(arguments.isEmpty() ? QStringList{m_program} : arguments);
        const bool isHelpWord = arguments.size() == 2 && arguments.last() == u"help" &&
                                !QFileInfo::exists(arguments.last()); // a file of that name is opened
        if (isHelpWord || (understood && m_parser.isSet(u"help"_s)))
            return {.commandLine = m_line, .exitCode = 0, .text = helpText()};
        if (understood && m_parser.isSet(u"version"_s))
            return {.commandLine = m_line, .exitCode = 0, .text = u"etcdscope %1\n"_s.arg(version)};
        if (understood) {
            readPlace();
            readApi();
            readSnapshot();
            readFileArgument();
            readLooks();
            readMeasuring();
            readLink();
            requireSessionFor({u"prefix"_s, u"key"_s, u"expand"_s, u"expand-children"_s, u"workspace"_s,
                               u"transport"_s, u"load"_s, u"api"_s, u"base-path"_s, u"version-prefix"_s,
                               u"quorum"_s});
        } else {
            refuseLoginOptions();
            refuse(m_parser.errorText());
        }
        if (m_refusal.isEmpty())
            return {.commandLine = m_line, .exitCode = std::nullopt, .text = {}};
        return {.commandLine = m_line,
                .exitCode = badUsage,
                .text = tr("%1: %2\nTry '%1 --help'.\n", "program, what is wrong").arg(m_program, m_refusal)};
    }

private:
    /// In the order of the help.
    [[nodiscard]] static QList<QCommandLineOption> options()
    {
        QCommandLineOption expandChildren(u"expand-children"_s, {}, u"PREFIX"_s);
        expandChildren.setFlags(QCommandLineOption::HiddenFromHelp);
        return {
            {{u"endpoint"_s, u"endpoints"_s},
             tr("Opens this cluster: host, host:port or URL, also unix:///path and unixs:///path. Repeat it "
                "or use commas for several members."),
             u"URL"_s},
            {u"profile"_s, tr("Opens the saved connection with this name."), u"NAME"_s},
            {u"prefix"_s,
             tr("Only shows keys starting with this prefix. Write other bytes as \\xNN. Can be repeated."),
             u"PREFIX"_s},
            {u"key"_s, tr("Selects this key. Write other bytes as \\xNN."), u"KEY"_s},
            {u"api"_s, tr("API: v3, v2 or auto."), u"API"_s, u"auto"_s},
            {u"transport"_s, tr("Transport: auto, grpc or gateway."), u"WAY"_s, u"auto"_s},
            {u"base-path"_s, tr("Path of the cluster behind a proxy, for example /etcd. Not used for gRPC."),
             u"PATH"_s},
            {u"version-prefix"_s, tr("Replaces /v2 in the paths of the v2 API."), u"PATH"_s},
            {u"quorum"_s, tr("Reads v2 keys through the quorum. Each read adds a raft entry.")},
            {u"load"_s,
             tr("Which keys to load: everything, or on-demand (folders when opened, for slow networks and "
                "very large clusters)."),
             u"MODE"_s, u"everything"_s},
            {u"playground"_s, tr("Starts a local etcd with sample data. Closing its tab deletes it.")},
            {u"snapshot"_s, tr("Opens this snapshot or data directory without a server."), u"FILE"_s},
            {u"theme"_s, tr("Theme: system, light or dark."), u"THEME"_s},
            {u"screenshot"_s, tr("Saves a screenshot to this file once everything is loaded, then quits."),
             u"FILE"_s},
            {u"size"_s, tr("Window size, for example 1280x800."), u"WxH"_s},
            {u"expand"_s, tr("Opens the folder with this prefix. Can be repeated."), u"PREFIX"_s},
            expandChildren,
            {u"workspace"_s,
             tr("Page to show: keys, watch, leases, locks, changes, cluster, usage, access, transfer or "
                "log."),
             u"NAME"_s},
            {{u"h"_s, u"help"_s}, tr("Shows this help.")},
            {{u"v"_s, u"version"_s}, tr("Shows the version.")},
            {u"measure"_s,
             tr("Saves timings and UI stalls to this file (one JSON object per line), then quits."),
             u"FILE"_s},
            {u"measure-seconds"_s, tr("How long to keep measuring once the keys are live."), u"N"_s, u"5"_s},
            {u"measure-search"_s, tr("With --measure: types this into the search field."), u"TEXT"_s},
            {u"measure-folder"_s,
             tr("With --measure: scrolls and selects in this folder while it writes and "
                "deletes test keys there."),
             u"PREFIX"_s},
            {u"measure-state"_s,
             tr("With --measure: keeps key names in this folder, and measures closing too."), u"FOLDER"_s}};
    }

    [[nodiscard]] QString helpText() const
    {
        QString text = m_parser.helpText();
        // The parser names the program by its whole path. Without an application object, it has no name.
        const QString name = qApp ? QCoreApplication::arguments().value(0) : u"<executable_name>"_s;
        if (const qsizetype at = text.indexOf(name + QLatin1String(" [")); at >= 0)
            text.replace(at, name.size(), m_program);
        return text.insert(text.indexOf(u"\n\n") + 1, verbsHelp()); // before the options
    }

    void refuse(const QString &why)
    {
        if (m_refusal.isEmpty())
            m_refusal = why;
    }

    /// The subcommands take these options of etcdctl, so people also try them on the window.
    void refuseLoginOptions()
    {
        static const QStringList options =
            u"cacert cert user password ca-file cert-file key-file"_s.split(u' ');
        for (const QString &name : m_parser.unknownOptionNames()) {
            if (options.contains(name))
                refuse(
                    tr("The window does not take --%1. Start it without options, and paste your etcdctl "
                       "line into the Connect field. Once the connection is saved, --profile NAME opens it.")
                        .arg(name));
        }
    }

    void refuseValue(const QString &option, const QString &expected)
    {
        refuse(tr("--%1 %2: %3", "an option, its value, what is wrong")
                   .arg(option, m_parser.value(option), expected));
    }

    void requireSessionFor(const QStringList &names)
    {
        if (const QString name = firstGiven(names); !name.isEmpty() && !m_line.opensSession())
            refuse(tr("--%1 needs --endpoint, --profile, --snapshot or --playground.").arg(name));
    }

    /// The first of these options that is on the command line; empty if there is none.
    [[nodiscard]] QString firstGiven(const QStringList &names) const
    {
        const auto given =
            std::ranges::find_if(names, [this](const QString &name) { return m_parser.isSet(name); });
        return given == names.end() ? QString() : *given;
    }

    /// The name of an option that makes no sense for a file; empty if none is given.
    [[nodiscard]] QString firstOptionOfClusters() const
    {
        return firstGiven({u"endpoint"_s, u"profile"_s, u"playground"_s, u"prefix"_s, u"load"_s, u"api"_s,
                           u"transport"_s, u"base-path"_s, u"version-prefix"_s, u"quorum"_s});
    }

    template<class T>
    [[nodiscard]] T choiceOf(const QString &option, const QMap<QString, T> &choices, const QString &expected)
    {
        if (!choices.contains(m_parser.value(option)))
            refuseValue(option, expected);
        return choices.value(m_parser.value(option));
    }

    [[nodiscard]] QString fileOf(const QString &option, const QString &ifEmpty)
    {
        QString path = pathOfArgument(m_parser.value(option));
        if (m_parser.isSet(option) && path.isEmpty())
            refuse(ifEmpty);
        return path;
    }

    /// A path that stands before others: "/etcd".
    [[nodiscard]] QString pathPrefixOf(const QString &option)
    {
        QString path = m_parser.value(option);
        if (m_parser.isSet(option) && (path.isEmpty() || parsePathPrefix(path) != path))
            refuseValue(option, tr("must start with a slash and not end with one"));
        return path;
    }

    [[nodiscard]] QByteArrayList keysOf(const QString &option) const
    {
        QByteArrayList keys;
        for (const QString &value : m_parser.values(option))
            keys += fromPrintable(value);
        return keys;
    }

    [[nodiscard]] AddressesWithBasePath addresses() const
    {
        const QStringList values = m_parser.values(u"endpoint"_s);
        return splitBasePath(values.isEmpty() ? values : values.join(u',').split(u','));
    }

    void readPlace()
    {
        const QStringList endpoints = addresses().addresses;
        if (!endpoints.isEmpty()) {
            if (auto parsed = EndpointSet::parse(endpoints))
                m_line.endpoints = std::move(*parsed);
            else
                refuse(tr("--endpoint: %1", "what is wrong").arg(parsed.error().detail));
        }
        m_line.playground = m_parser.isSet(u"playground"_s);
        if (m_line.playground && !endpoints.isEmpty())
            refuse(tr("--playground cannot be used together with --endpoint."));
        m_line.profile = m_parser.value(u"profile"_s).trimmed();
        if (m_parser.isSet(u"profile"_s) && m_line.profile.isEmpty())
            refuse(tr("--profile needs the name of a connection."));
        if (!m_line.profile.isEmpty() && (m_line.playground || !endpoints.isEmpty()))
            refuse(tr("--profile cannot be used together with --endpoint or --playground."));

        if (m_parser.isSet(u"key"_s))
            m_line.key = fromPrintable(m_parser.value(u"key"_s));
        m_line.prefixes = keysOf(u"prefix"_s);
        m_line.expand = keysOf(u"expand"_s);
        m_line.expandChildren = keysOf(u"expand-children"_s);
        m_line.workspace = m_parser.value(u"workspace"_s).toUtf8();
        m_line.transport = choiceOf<Transport>(
            u"transport"_s,
            {{u"auto"_s, Transport::Auto}, {u"grpc"_s, Transport::Grpc}, {u"gateway"_s, Transport::Gateway}},
            tr("must be auto, grpc or gateway"));
        m_line.loadMode = choiceOf<LoadMode>(
            u"load"_s, {{u"everything"_s, LoadMode::Everything}, {u"on-demand"_s, LoadMode::OnDemand}},
            tr("must be everything or on-demand"));
    }

    void readApi()
    {
        using enum Profile::ApiChoice;
        m_line.api = choiceOf<Profile::ApiChoice>(u"api"_s, {{u"auto"_s, Auto}, {u"v3"_s, V3}, {u"v2"_s, V2}},
                                                  tr("must be auto, v3 or v2"));
        const AddressesWithBasePath given = addresses();
        m_line.basePath = pathPrefixOf(u"base-path"_s);
        if (m_line.basePath.isEmpty())
            m_line.basePath = given.basePath;
        else if (!given.basePath.isEmpty() && given.basePath != m_line.basePath)
            refuse(tr("--base-path differs from the path in the address."));
        m_line.versionPrefix = pathPrefixOf(u"version-prefix"_s);
        if (m_line.api == V3 && m_parser.isSet(u"version-prefix"_s))
            refuse(tr("--version-prefix only works with the v2 API."));
        m_line.quorumReads = m_parser.isSet(u"quorum"_s);
        if (m_line.api != V3)
            m_line.olderEndpoints = olderEndpoints(given.addresses);
    }

    void readSnapshot()
    {
        if (!m_parser.isSet(u"snapshot"_s))
            return;
        m_line.snapshot = fileOf(u"snapshot"_s, tr("--snapshot needs the name of a file."));
        if (const QString other = firstOptionOfClusters(); !other.isEmpty())
            refuse(tr("--snapshot cannot be used together with --%1.").arg(other));
        if (!m_parser.positionalArguments().isEmpty())
            refuse(tr("--snapshot opens one file, and takes no other argument."));
    }

    void readFileArgument()
    {
        const QStringList rest = m_parser.positionalArguments();
        if (rest.isEmpty() || EtcdLink::isLink(rest.first()))
            return;
        // A desktop passes a file as a URL.
        for (const QString &argument : rest)
            m_line.moreFiles += systemPathRules == PathRules::Posix && argument.startsWith(u"file://")
                                    ? QUrl(argument).toLocalFile()
                                    : pathOfArgument(argument);
        const bool areFiles = std::ranges::all_of(
            std::as_const(m_line.moreFiles), [](const QString &path) { return QFileInfo(path).isFile(); });
        m_line.file = m_line.moreFiles.takeFirst();
        static const QRegularExpression address(uR"(^(https?://|unixs?:|[^/]+:\d+$))"_s,
                                                QRegularExpression::CaseInsensitiveOption);
        if (!QFileInfo::exists(m_line.file) &&
            rest.first().contains(address)) // not repeated: it may have a password
            refuse(tr("To open a cluster by its address, put --endpoint before the address."));
        else if (!QFileInfo::exists(m_line.file))
            refuse(tr("Neither a link nor a file that exists: %1").arg(rest.first()));
        else if (rest.size() > 1 && !areFiles)
            refuse(tr("Only one file can be opened, or several logs that exist."));
        else if (const QString other = firstOptionOfClusters(); !other.isEmpty())
            refuse(tr("A file cannot be used together with --%1.").arg(other));
    }

    void readLooks()
    {
        using enum ThemeChoice;
        if (m_parser.isSet(u"theme"_s))
            m_line.theme = choiceOf<ThemeChoice>(
                u"theme"_s, {{u"system"_s, System}, {u"light"_s, Light}, {u"dark"_s, Dark}},
                tr("must be system, light or dark"));
        static const QRegularExpression form(u"^([1-9][0-9]{1,4})[xX]([1-9][0-9]{1,4})$"_s);
        if (const auto size = form.match(m_parser.value(u"size"_s)); size.hasMatch())
            m_line.size = QSize(size.captured(1).toInt(), size.captured(2).toInt());
        else if (m_parser.isSet(u"size"_s))
            refuseValue(u"size"_s, tr("must be a size like 1280x800"));
        m_line.screenshot = fileOf(u"screenshot"_s, tr("--screenshot needs the name of a file."));
    }

    void readMeasuring()
    {
        m_line.measure = fileOf(u"measure"_s, tr("--measure needs the name of a file."));
        if (!m_line.screenshot.isEmpty() && !m_line.measure.isEmpty())
            refuse(tr("--screenshot cannot be used together with --measure."));
        requireSessionFor({u"measure"_s});
        bool isNumber = false;
        m_line.measureSeconds = m_parser.value(u"measure-seconds"_s).toInt(&isNumber);
        if (!isNumber || m_line.measureSeconds < 0 || m_line.measureSeconds > 86'400)
            refuseValue(u"measure-seconds"_s, tr("must be a number from 0 to 86400"));
        m_line.measureState = pathOfArgument(m_parser.value(u"measure-state"_s));
        m_line.measureSearch = m_parser.value(u"measure-search"_s);
        if (m_parser.isSet(u"measure-folder"_s))
            m_line.measureFolder = fromPrintable(m_parser.value(u"measure-folder"_s));
        const QString detail = firstGiven({u"measure-search"_s, u"measure-folder"_s, u"measure-state"_s});
        if (!detail.isEmpty() && m_line.measure.isEmpty())
            refuse(tr("--%1 needs --measure.").arg(detail));
    }

    void readLink()
    {
        const QStringList rest = m_parser.positionalArguments();
        if (rest.isEmpty() || !EtcdLink::isLink(rest.first()))
            return;
        // What a link may carry by mistake is not repeated.
        if (rest.size() > 1)
            refuse(tr("Only one link can be opened."));
        else if (m_line.opensSession() || m_line.runsAnErrand())
            refuse(tr(
                "A link cannot be used together with --endpoint, --playground, --screenshot or --measure."));
        m_line.link = rest.first();
    }

    const QString m_program;
    QCommandLineParser m_parser;
    CommandLine m_line;
    QString m_refusal;
};

} // namespace

ParsedCommandLine parseCommandLine(const QStringList &arguments, const QString &version)
{
    const QString program = arguments.isEmpty() ? u"etcdscope"_s : QFileInfo(arguments.first()).fileName();
    return CommandLineReader(program).read(arguments, version);
}

} // namespace etcdscope
