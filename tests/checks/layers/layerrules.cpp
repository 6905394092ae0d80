// SPDX-License-Identifier: Apache-2.0
#include "tests/checks/layers/layerrules.h"

#include "tests/checks/layers/roomfile.h"
#include "tests/checks/layers/sourcetext.h"

#include <QDirIterator>
#include <QFile>
#include <QHash>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

#include <functional>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

using Rooms = QSet<QString>;
using Includes = QMap<QString, QMap<QString, QString>>; // who -> whom -> a file that does

/// Which rooms of core each room of core may know. A new room gets its line here, with a thought.
const QMap<QString, Rooms> &coreOrder()
{
    static const auto rooms = [](const char *names) {
        Rooms set;
        for (const QByteArray &name : QByteArray(names).simplified().split(' ')) {
            if (!name.isEmpty())
                set.insert(QStringLiteral("core/") + QString::fromLatin1(name));
        }
        return set;
    };
    static const QMap<QString, Rooms> order = {
        {QStringLiteral("core/base"), rooms("")},
        {QStringLiteral("core/text"), rooms("base")},
        {QStringLiteral("core/values"), rooms("base text kubernetes")},
        {QStringLiteral("core/validation"), rooms("base text kubernetes values")},
        {QStringLiteral("core/kubernetes"), rooms("base")},
        {QStringLiteral("core/logs"), rooms("base text kubernetes")},
        {QStringLiteral("core/playground"), rooms("base text")},
        {QStringLiteral("core/net"), rooms("base text")},
        {QStringLiteral("core/tunnel"), rooms("base")},
        {QStringLiteral("core/store"), rooms("base kubernetes")},
        {QStringLiteral("core/rpc"), rooms("base net")},
        {QStringLiteral("core/v3"), rooms("base net rpc store")},
        {QStringLiteral("core/v2"), rooms("base net store")},
        {QStringLiteral("core/snapshot"), rooms("base text store")},
        {QStringLiteral("core/keys"), rooms("base store")},
        {QStringLiteral("core/preferences"), rooms("base text values")},
        {QStringLiteral("core/query"),
         rooms("base text kubernetes values validation preferences store keys")},
        {QStringLiteral("core/edit"), rooms("base kubernetes values validation preferences store keys")},
        {QStringLiteral("core/tables"),
         rooms("base text values validation preferences store keys query edit")},
        {QStringLiteral("core/apps"),
         rooms("base text values validation preferences store keys query edit tables")},
        {QStringLiteral("core/replace"),
         rooms("base text kubernetes values validation preferences store keys query edit")},
        {QStringLiteral("core/transfer"),
         rooms("base text values validation preferences store keys query edit apps history")},
        {QStringLiteral("core/objects"),
         rooms("base text kubernetes values preferences store keys query edit transfer")},
        {QStringLiteral("core/datadir"),
         rooms("base text kubernetes values preferences store snapshot keys query edit")},
        {QStringLiteral("core/transactions"), rooms("base text validation store keys edit")},
        {QStringLiteral("core/history"), rooms("base values preferences store keys query edit")},
        {QStringLiteral("core/watch"), rooms("base text values preferences store keys query edit history")},
        {QStringLiteral("core/coordination"), rooms("base kubernetes store keys edit")},
        {QStringLiteral("core/cluster"), rooms("base store")},
        {QStringLiteral("core/maintenance"), rooms("base store keys cluster")},
        {QStringLiteral("core/access"), rooms("base store")},
        {QStringLiteral("core/profiles"), rooms("base text values net keys tunnel")},
        // The session composes: the one place above the transports that knows them, beside the diagnosis.
        {QStringLiteral("core/session"),
         rooms("base net rpc v3 v2 store keys edit coordination cluster tunnel profiles")},
        {QStringLiteral("core/diagnosis"),
         rooms("base net rpc v3 v2 store keys edit coordination cluster tunnel profiles session")},
        {QStringLiteral("core/usage"), rooms("base text values kubernetes preferences store snapshot keys "
                                             "query edit history cluster session")},
        {QStringLiteral("core/timeline"),
         rooms("base text kubernetes logs net store keys edit history "
               "apps cluster maintenance access session usage objects datadir")},
        {QStringLiteral("core/commands"), rooms("base text values net store transfer session")},
        {QStringLiteral("core/keychain"), rooms("base profiles")},
        {QStringLiteral("core/models"),
         rooms("base text net store keys query edit values validation preferences session")},
    };
    return order;
}

const Rooms &knownToUi()
{
    static const Rooms rooms = {
        QStringLiteral("core/base"),         QStringLiteral("core/net"),
        QStringLiteral("core/store"),        QStringLiteral("core/values"),
        QStringLiteral("core/keys"),         QStringLiteral("core/edit"),
        QStringLiteral("core/coordination"), QStringLiteral("core/cluster"),
        QStringLiteral("core/profiles"),     QStringLiteral("core/session"),
        QStringLiteral("core/diagnosis"),    QStringLiteral("core/models"),
        QStringLiteral("core/maintenance"),  QStringLiteral("core/access"),
        QStringLiteral("core/transactions"), QStringLiteral("core/history"),
        QStringLiteral("core/watch"),        QStringLiteral("core/tables"),
        QStringLiteral("core/preferences"),  QStringLiteral("core/transfer"),
        QStringLiteral("core/tunnel"),       QStringLiteral("core/kubernetes"),
        QStringLiteral("core/commands"),     QStringLiteral("core/text"),
        QStringLiteral("core/query"),        QStringLiteral("core/usage"),
        QStringLiteral("core/objects"),      QStringLiteral("core/logs"),
        QStringLiteral("core/timeline"),     QStringLiteral("core/datadir"),
        QStringLiteral("core/replace"),      QStringLiteral("core/validation"),
        QStringLiteral("core/apps"),
    };
    return rooms;
}

/// The modules of the Keys page and the other pages, each with those among them that it may use.
const QMap<QString, Rooms> &pageOrder()
{
    static const auto page = [](const char *name, const char *used) {
        Rooms modules;
        for (const QString &one : QString::fromLatin1(used).split(u' ', Qt::SkipEmptyParts))
            modules.insert(QStringLiteral("ui/") + one);
        return std::pair(QStringLiteral("ui/") + QLatin1String(name), modules);
    };
    static const QMap<QString, Rooms> order = {
        page("keytree", ""),
        page("keylist", "keytree"),
        page("keybulk", "keytree"),
        page("keyeditor", "keytree leases"),
        page("keyhistory", "keytree keylist"),
        page("keys", "keytree keylist keybulk keyeditor keyhistory"),
        page("watch", ""),
        page("leases", ""),
        page("locks", "leases"),
        page("changes", ""),
        page("cluster", ""),
        page("usage", "cluster"),
        page("access", ""),
        page("transfer", ""),
        page("log", ""),
        page("connections", ""),
        page("settings", "connections"),
        page("help", ""),
    };
    return order;
}

/// Nothing when `from` may know `to`, else why not.
std::optional<QString> objection(const QString &from, const QString &to)
{
    if (from == to || from == QLatin1String("app"))
        return std::nullopt;
    if (to == QLatin1String("app") || to.startsWith(QLatin1String("tests")))
        return QStringLiteral("nothing may know %1").arg(to);
    if (from.startsWith(QLatin1String("core/"))) {
        if (!coreOrder().contains(from))
            return QStringLiteral("%1 has no place in the order of rooms (tests/checks/layers/layerrules.cpp)")
                .arg(from);
        return coreOrder()[from].contains(to)
                   ? std::nullopt
                   : std::optional(QStringLiteral("%1 may not know %2").arg(from, to));
    }
    if (from == QLatin1String("ui/widgets")) {
        const bool allowed = to == QLatin1String("core/base") || to == QLatin1String("core/text") ||
                             to == QLatin1String("core/values") || to == QLatin1String("ui/text");
        return allowed ? std::nullopt
                       : std::optional(QStringLiteral("ui/widgets knows nothing of etcd, so not %1").arg(to));
    }
    if (from == QLatin1String("ui/text") && to.startsWith(QLatin1String("ui/")))
        return QStringLiteral("ui/text serves the subcommands too, so it may not know %1").arg(to);
    if (from == QLatin1String("ui/text") && to == QLatin1String("core/snapshot"))
        return std::nullopt;
    // The largest page: whatever needs it links all of its modules.
    if (to == QLatin1String("ui/keys") && from != QLatin1String("ui/window"))
        return QStringLiteral("only app and ui/window may know ui/keys");
    if (pageOrder().contains(to) && from != QLatin1String("ui/window") &&
        !pageOrder().value(from).contains(to))
        return QStringLiteral("%1 may not know %2, by the order of pages").arg(from, to);
    if (to.startsWith(QLatin1String("ui/")))
        return to == QLatin1String("ui/window") ? std::optional(QStringLiteral("only app may know ui/window"))
                                                : std::nullopt;
    return knownToUi().contains(to) ? std::nullopt
                                    : std::optional(QStringLiteral("%1 may not know %2").arg(from, to));
}

/// The rooms that a room knows, and those that they know.
Rooms allBelow(const Rooms &known)
{
    Rooms all = known;
    for (const QString &room : known)
        all += coreOrder().value(room);
    return all == known ? all : allBelow(all);
}

/// Nothing when a source of `from` may come to a header of `to` through the headers that it includes. The way
/// to the cluster (transports and both APIs) is not carried on by who uses it.
std::optional<QString> objectionToReach(const QString &from, const QString &to)
{
    static const Rooms wayToCluster = {QStringLiteral("core/rpc"), QStringLiteral("core/v3"),
                                       QStringLiteral("core/v2")};
    const std::optional<QString> why = objection(from, to);
    if (!why)
        return std::nullopt;
    const Rooms &known = from.startsWith(QLatin1String("core/")) ? coreOrder()[from] : knownToUi();
    const bool isBelow =
        from != QLatin1String("ui/widgets") && !wayToCluster.contains(to) && allBelow(known).contains(to);
    return isBelow ? std::nullopt : why;
}

/// "core/net" of "core/net/http2reply.h", "app" of "app/main.cpp", empty for what is not ours.
QString roomOf(const QString &path)
{
    const QStringList parts = path.split(QLatin1Char('/'));
    if (parts.first() == QLatin1String("app") && parts.size() > 1)
        return parts.first();
    if (parts.first() == QLatin1String("tests") && parts.size() > 1)
        return parts.first();
    const bool isHouse = parts.first() == QLatin1String("core") || parts.first() == QLatin1String("ui");
    return isHouse && parts.size() > 2 ? parts.mid(0, 2).join(QLatin1Char('/')) : QString();
}

struct Forbidden
{
    QRegularExpression pattern;
    QString what;
};

QString serviceRule()
{
    return QStringLiteral("a service is a constructor argument, and is not found with findChild");
}

const QList<Forbidden> &forbiddenInCore()
{
    static const QList<Forbidden> list = {
        {QRegularExpression(
             QStringLiteral(R"(\btr\s*\(|\bQCoreApplication\s*::\s*translate\b|\bQT_TR(ANSLATE)?_NOOP)")),
         QStringLiteral("core has no words for people (tr)")},
        {QRegularExpression(QStringLiteral(R"(\bstatic\b[^;(){}]*[&*]\s*(instance|self|global)\s*\()")),
         QStringLiteral("core has no singletons ")},
        {QRegularExpression(QStringLiteral(R"(\bfindChild\s*<)")), serviceRule()},
    };
    return list;
}

/// What shows a text that could be taken for HTML. A constant, which is blank in the code that is looked at,
/// may be given to Qt as it is.
const QList<Forbidden> &forbiddenInWindows()
{
    static const QString constant = QStringLiteral(R"((?:tr|QStringLiteral)\s*\([\s,]*\)\s*[,)])");
    static const QList<Forbidden> list = {
        {QRegularExpression(
             QStringLiteral(R"(\bset(?:Tab)?ToolTip\s*\(\s*+(?:\w+\s*,\s*+)?+(?!plainToolTip\b|%1|\{\}|)"
                            R"(QString\(\)|\w+(?:->|\.)toolTip\(\)))")
                 .arg(constant)),
         QStringLiteral("the text of a tooltip comes from plainToolTip()")},
        {QRegularExpression(QStringLiteral(R"(\bQToolTip\s*::\s*showText\s*\((?![^;]*\bplainToolTip\b))")),
         QStringLiteral("the text of a tooltip comes from plainToolTip()")},
        {QRegularExpression(QStringLiteral(R"(\A(?!.*\bplainToolTip\b).*\bToolTipRole\b)"),
                            QRegularExpression::DotMatchesEverythingOption),
         QStringLiteral("the text of a tooltip comes from plainToolTip()")},
        {QRegularExpression(
             QStringLiteral(R"(\bnew\s+QLabel\s*\(\s*+(?!%1|\w+\s*\)|\w+->parentWidget\(\)\s*\)))")
                 .arg(constant)),
         QStringLiteral("a label with a text comes from plainLabel()")},
        {QRegularExpression(QStringLiteral(R"(\A(?=.*\bnew\s+FrameRow\s*\(\s*FrameRow::Kind::Head\b))"
                                           R"(.*\b(?:new\s+QVBoxLayout|newColumn)\s*\(\s*this\b)"),
                            QRegularExpression::DotMatchesEverythingOption),
         QStringLiteral("a page with a header is laid out by framePage()")},
        {QRegularExpression(QStringLiteral(R"(\bQMessageBox\b|\bQInputDialog\b)")),
         QStringLiteral("a question is shown by ask()")},
    };
    return list;
}

const QList<Forbidden> &forbiddenEverywhere()
{
    static const QList<Forbidden> list = {
        {QRegularExpression(QStringLiteral(R"(\bQEventLoop\b|\bprocessEvents\s*\()")),
         QStringLiteral("no nested event loops")},
        {QRegularExpression(QStringLiteral(R"(\bQThread\s*::\s*[mu]?sleep\b|\bsleep_for\b|\bu?sleep\s*\()")),
         QStringLiteral("no sleeping outside of tests")},
        {QRegularExpression(QStringLiteral(
             R"(\bfindChild(?:ren)?\s*<\s*(?:const\s+)?(?:WriteGuard|AppChecker|Apps|AppRules|)"
             R"(ApiServerPrefixes|OutcomeMatching|TimelineStore|VisitLog|OpenTabs|DecryptionAction|)"
             R"(EditorActions)\b)")),
         serviceRule()},
    };
    return list;
}

bool isGui(const QString &include)
{
    static const QRegularExpression header(QStringLiteral(
        "^(Qt(Gui|Widgets|Svg|PrintSupport)(/"
        ".*)?|Q(Gui)?Application|Q.*Widget|QColor|QIcon|QPixmap|QImage|QFont"
        "|QFontMetrics|QPalette|QPainter|QBrush|QPen|QAction|QKeySequence|QClipboard|QTextDocument|"
        "QTextCursor"
        "|QSyntaxHighlighter|QStandardItemModel|QUndoStack|QDesktopServices|QFileSystemModel)$"));
    return header.match(include).hasMatch();
}

/// Whether the file is part of the subcommands.
bool isHeadless(const QString &file)
{
    return file.startsWith(u"app/verbs/") || file.startsWith(u"app/common/") || file.startsWith(u"ui/text/");
}

bool isOfTheWindow(const QString &file)
{
    return (file.startsWith(u"app/") || file.startsWith(u"ui/")) && !isHeadless(file);
}

bool isOfKeys(const QString &file)
{
    return file.startsWith(u"ui/key");
}

QString folderOfFile(const QString &file)
{
    return file.left(file.lastIndexOf(u'/'));
}

bool isProtobuf(const QString &include)
{
    return include.endsWith(QLatin1String(".pb.h")) || include.startsWith(QLatin1String("google/protobuf"));
}

/// core/values reads the schemas of the user's own messages.
bool mayKnowProtobuf(const QString &room)
{
    return room == QLatin1String("core/rpc") || room == QLatin1String("core/v3") ||
           room == QLatin1String("core/values");
}

QString readAll(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

class Inspection final
{
public:
    explicit Inspection(const QString &root)
        : m_root(root)
    {
    }

    QStringList run()
    {
        for (const char *part : {"app", "core", "ui"}) {
            QDirIterator files(
                m_root + QLatin1Char('/') + QLatin1String(part),
                {QStringLiteral("*.h"), QStringLiteral("*.cpp"), QStringLiteral("CMakeLists.txt")},
                QDir::Files, QDirIterator::Subdirectories);
            while (files.hasNext())
                read(files.next().mid(m_root.size() + 1));
        }
        for (auto room = m_included.cbegin(); room != m_included.cend(); ++room)
            compareWithUses(room.key(), room.value());
        for (auto file = m_includesOf.cbegin(); file != m_includesOf.cend(); ++file)
            followIncludes(file.key());
        findCircle(m_included, QStringLiteral("rooms"));
        findCircle(m_keysFolders, QStringLiteral("folders"));
        m_breaches.sort();
        m_breaches.removeDuplicates();
        return m_breaches;
    }

private:
    void report(const QString &file, const QString &what)
    {
        m_breaches << file + QStringLiteral(": ") + what;
    }

    void read(const QString &file)
    {
        const QString room = roomOf(file);
        if (room.isEmpty()) // core/CMakeLists.txt, ui/CMakeLists.txt
            return;
        const QString text = readAll(m_root + QLatin1Char('/') + file);
        if (file.endsWith(QLatin1String("CMakeLists.txt")))
            readRoomFile(room, file, RoomFile(text));
        else
            readSource(room, file, SourceText(text));
    }

    void readRoomFile(const QString &room, const QString &file, const RoomFile &roomFile)
    {
        if (room == QLatin1String("app"))
            return;
        for (const QString &used : roomFile.uses) {
            m_uses[room].insert(used);
            if (const auto why = objection(room, used))
                report(file, *why);
        }
        for (const QString &library : roomFile.libraries) {
            const bool isCore = room.startsWith(QLatin1String("core/"));
            if (isCore && library.startsWith(QLatin1String("Qt6::")) &&
                library != QLatin1String("Qt6::Core") && library != QLatin1String("Qt6::Network"))
                report(file, QStringLiteral("core does not link %1").arg(library));
            const bool protobuf = library == QLatin1String("etcdscope_proto") ||
                                  library.startsWith(QLatin1String("protobuf::"));
            if (protobuf && !mayKnowProtobuf(room))
                report(file, QStringLiteral("%1 may not link protobuf").arg(room));
        }
    }

    void readSource(const QString &room, const QString &file, const SourceText &source)
    {
        const bool isCore = room.startsWith(QLatin1String("core/"));
        m_includesOf.insert(file, source.includes);
        for (const QString &include : source.includes) {
            const QString included = roomOf(include);
            if (!included.isEmpty() && included != room) {
                m_included[room][included] = file;
                if (const auto why = objection(room, included))
                    report(file, *why);
            }
            if (isOfKeys(file) && isOfKeys(include) && folderOfFile(file) != folderOfFile(include))
                m_keysFolders[folderOfFile(file)][folderOfFile(include)] = file;
            if (isCore && isGui(include))
                report(file, QStringLiteral("core does not include %1").arg(include));
            if (isHeadless(file) && (isGui(include) || isOfTheWindow(include)))
                report(file, QStringLiteral("subcommands run without a window, so no %1").arg(include));
            if (isProtobuf(include) && room != QLatin1String("app") && !mayKnowProtobuf(room))
                report(file, QStringLiteral("%1 may not know protobuf").arg(room));
        }
        const auto search = [&](const QList<Forbidden> &list) {
            for (const Forbidden &forbidden : list) {
                if (source.code.contains(forbidden.pattern))
                    report(file, forbidden.what);
            }
        };
        if (isCore)
            search(forbiddenInCore());
        else if (file != QLatin1String("ui/widgets/plaintext.cpp"))
            search(forbiddenInWindows());
        search(forbiddenEverywhere());
    }

    /// What a source includes, its headers include too: a room can be kept out of the text and still be known
    /// to the compiler.
    void followIncludes(const QString &file)
    {
        const QString room = roomOf(file);
        if (room == QLatin1String("app"))
            return;
        QSet<QString> seen{file};
        QStringList next = m_includesOf.value(file);
        while (!next.isEmpty()) {
            const QString header = next.takeLast();
            if (seen.contains(header))
                continue;
            seen.insert(header);
            if (isProtobuf(header) && !mayKnowProtobuf(room))
                report(file,
                       QStringLiteral("%1 may not know protobuf, not through a header either").arg(room));
            const QString reached = roomOf(header);
            if (!reached.isEmpty() && !mayReach(room, reached))
                report(file, QStringLiteral("comes to %1, which %2 may not know").arg(header, room));
            else
                next += m_includesOf.value(header);
        }
    }

    /// Remembers its answers, because it is asked for every header that any file reaches.
    bool mayReach(const QString &from, const QString &to)
    {
        auto known = m_mayReach.constFind({from, to});
        if (known == m_mayReach.cend())
            known = m_mayReach.insert({from, to}, !objectionToReach(from, to));
        return *known;
    }

    void compareWithUses(const QString &room, const QMap<QString, QString> &included)
    {
        if (room == QLatin1String("app"))
            return;
        for (auto other = included.cbegin(); other != included.cend(); ++other) {
            if (!m_uses.value(room).contains(other.key()))
                report(other.value(), QStringLiteral("includes from %1, which the USES of %2 do not name")
                                          .arg(other.key(), room));
        }
    }

    void findCircle(const Includes &included, const QString &kind)
    {
        QSet<QString> done;
        QStringList path;
        const std::function<void(const QString &)> follow = [&](const QString &room) {
            if (path.contains(room)) {
                report(room,
                       QStringLiteral("in a circle of %1: %2")
                           .arg(kind, (path.mid(path.indexOf(room)) << room).join(QStringLiteral(" -> "))));
                return;
            }
            if (done.contains(room))
                return;
            path << room;
            const QList<QString> others = included.value(room).keys();
            for (const QString &other : others)
                follow(other);
            path.removeLast();
            done.insert(room);
        };
        const QList<QString> rooms = included.keys();
        for (const QString &room : rooms)
            follow(room);
    }

    const QString m_root;
    QStringList m_breaches;
    QMap<QString, Rooms> m_uses;
    QHash<QString, QStringList> m_includesOf; // by file
    Includes m_included;                      // among rooms
    Includes m_keysFolders;                   // among the folders of the Keys modules
    QHash<std::pair<QString, QString>, bool> m_mayReach;
};

} // namespace

QStringList layerBreaches(const QString &root)
{
    return Inspection(root).run();
}

} // namespace etcdscope
