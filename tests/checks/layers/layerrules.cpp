// SPDX-License-Identifier: Apache-2.0
#include "tests/checks/layers/layerrules.h"

#include "tests/checks/layers/modulefile.h"
#include "tests/checks/layers/sourcetext.h"

#include <QDirIterator>
#include <QFile>
#include <QHash>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

using Modules = QSet<QString>;
using Includes = QMap<QString, QMap<QString, QString>>; // who -> whom -> a file that does

/// A folder may use only those before it. A star marks a group, whose modules may use each other if that
/// makes no circle.
const QStringList &folderOrder()
{
    static const QStringList order =
        QStringLiteral(
            "core/base core/text core/values/* core/store core/client/* core/keys/* core/edit/* core/models "
            "core/history/* core/coordination core/cluster/* core/apps/* core/transfer core/kubernetes "
            "core/connections/* core/commands core/playground core/analysis/* "
            "ui/text ui/widgets ui/workspace ui/edit/* ui/coordination/* ui/keys/* ui/watch ui/transfer "
            "ui/analysis/* ui/kubernetes ui/cluster/* ui/connections ui/window/* "
            "app/cli app")
            .split(u' ');
    return order;
}

/// -1 if the module has no place.
qsizetype rankOf(const QString &module)
{
    const bool isInGroup = module.count(u'/') == 2;
    return folderOrder().indexOf(isInGroup ? module.section(u'/', 0, 1) + QLatin1String("/*") : module);
}

/// `folders` have spaces between them, and can be modules or groups.
bool isIn(const QString &module, const char *folders)
{
    return std::ranges::any_of(QString::fromLatin1(folders).split(u' '), [&module](const QString &folder) {
        return module == folder || module.startsWith(folder + u'/');
    });
}

bool speaksToServers(const QString &module)
{
    return isIn(module, "core/client/rpc core/client/v3 core/client/v2");
}

/// Nothing when `from` may know `to`, else why not.
std::optional<QString> objection(const QString &from, const QString &to)
{
    const auto refused = [&](const char *why) {
        return QStringLiteral("%1 may not know %2: %3").arg(from, to, QLatin1String(why));
    };
    if (from == to)
        return std::nullopt;
    if (isIn(to, "tests") || rankOf(to) > rankOf(from))
        return refused("a folder uses only those before it");
    if (isIn(from, "app"))
        return std::nullopt;
    if (speaksToServers(to) && !isIn(from, "core/client core/connections/session core/connections/diagnosis"))
        return refused("only the session chooses an API");
    if (isIn(to, "core/client") &&
        isIn(from, "core/keys core/edit core/history core/coordination core/cluster core/apps core/transfer "
                   "core/kubernetes"))
        return refused("a feature uses only the interfaces of core/store");
    if (isIn(from, "ui/widgets") && !isIn(to, "core/base core/text core/values/content ui/text"))
        return refused("the widgets know nothing of etcd");
    if (isIn(from, "ui") && (isIn(to, "core/connections/keychain core/playground") ||
                             (isIn(to, "core/client/snapshot") && !isIn(from, "ui/text"))))
        return refused("app gives the window what it needs of that");
    if (isIn(to, "ui/keys/page") && !isIn(from, "ui/window/frame"))
        return refused("whatever uses the Keys page links all of its modules");
    return std::nullopt;
}

/// Whether a source of `from` must not come to a header of `to` through the headers that it includes.
bool isOutOfReach(const QString &from, const QString &to)
{
    return (speaksToServers(to) || isIn(from, "ui/widgets")) && objection(from, to);
}

/// "core/client/net" of "core/client/net/tls/tlskey.h", "app" of "app/main.cpp", empty for what is not ours.
QString moduleOf(const QString &path)
{
    const QString folder = path.section(u'/', 0, -2);
    const QString top = folder.section(u'/', 0, 0);
    const QString second = folder.section(u'/', 0, 1);
    if (top == QLatin1String("tests") || (top == QLatin1String("app") && rankOf(second) < 0))
        return top;
    if (!isIn(top, "app core ui"))
        return {};
    return folderOrder().contains(second + QLatin1String("/*")) ? folder.section(u'/', 0, 2) : second;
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
    return file.startsWith(u"app/cli/") || file.startsWith(u"ui/text/");
}

bool isOfTheWindow(const QString &file)
{
    return (file.startsWith(u"app/") || file.startsWith(u"ui/")) && !isHeadless(file);
}

bool isOfKeys(const QString &file)
{
    return file.startsWith(u"ui/keys/");
}

QString folderOfFile(const QString &file)
{
    return file.left(file.lastIndexOf(u'/'));
}

bool isProtobuf(const QString &include)
{
    return include.endsWith(QLatin1String(".pb.h")) || include.startsWith(QLatin1String("google/protobuf"));
}

/// core/values/content reads the schemas of the user's own messages.
bool mayKnowProtobuf(const QString &module)
{
    return isIn(module, "core/client/rpc core/client/v3 core/values/content");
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
        for (auto module = m_included.cbegin(); module != m_included.cend(); ++module)
            compareWithUses(module.key(), module.value());
        for (auto file = m_includesOf.cbegin(); file != m_includesOf.cend(); ++file)
            followIncludes(file.key());
        findCircle(m_included, QStringLiteral("modules"));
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
        const QString module = moduleOf(file);
        if (rankOf(module) < 0) {
            report(file, QStringLiteral("%1 has no place in folderOrder(), or is a group").arg(module));
            return;
        }
        const QString text = readAll(m_root + QLatin1Char('/') + file);
        if (file.endsWith(QLatin1String("CMakeLists.txt")))
            readModuleFile(module, file, ModuleFile(text));
        else
            readSource(module, file, SourceText(text));
    }

    void readModuleFile(const QString &module, const QString &file, const ModuleFile &moduleFile)
    {
        if (module == QLatin1String("app"))
            return;
        for (const QString &used : moduleFile.uses) {
            m_uses[module].insert(used);
            if (const auto why = objection(module, used))
                report(file, *why);
        }
        for (const QString &library : moduleFile.libraries) {
            const bool isCore = module.startsWith(QLatin1String("core/"));
            if (isCore && library.startsWith(QLatin1String("Qt6::")) &&
                library != QLatin1String("Qt6::Core") && library != QLatin1String("Qt6::Network"))
                report(file, QStringLiteral("core does not link %1").arg(library));
            const bool protobuf = library == QLatin1String("etcdscope_proto") ||
                                  library.startsWith(QLatin1String("protobuf::"));
            if (protobuf && !mayKnowProtobuf(module))
                report(file, QStringLiteral("%1 may not link protobuf").arg(module));
        }
    }

    void readSource(const QString &module, const QString &file, const SourceText &source)
    {
        const bool isCore = module.startsWith(QLatin1String("core/"));
        m_includesOf.insert(file, source.includes);
        for (const QString &include : source.includes) {
            const QString included = moduleOf(include);
            if (!included.isEmpty() && included != module) {
                m_included[module][included] = file;
                if (const auto why = objection(module, included))
                    report(file, *why);
            }
            if (isOfKeys(file) && isOfKeys(include) && folderOfFile(file) != folderOfFile(include))
                m_keysFolders[folderOfFile(file)][folderOfFile(include)] = file;
            if (isCore && isGui(include))
                report(file, QStringLiteral("core does not include %1").arg(include));
            if (isHeadless(file) && (isGui(include) || isOfTheWindow(include)))
                report(file, QStringLiteral("subcommands run without a window, so no %1").arg(include));
            if (isProtobuf(include) && !isIn(module, "app") && !mayKnowProtobuf(module))
                report(file, QStringLiteral("%1 may not know protobuf").arg(module));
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

    /// What a source includes, its headers include too: a module can be kept out of the text and still be
    /// known to the compiler.
    void followIncludes(const QString &file)
    {
        const QString module = moduleOf(file);
        if (isIn(module, "app"))
            return;
        QSet<QString> seen{file};
        QStringList next = m_includesOf.value(file);
        while (!next.isEmpty()) {
            const QString header = next.takeLast();
            if (seen.contains(header))
                continue;
            seen.insert(header);
            if (isProtobuf(header) && !mayKnowProtobuf(module))
                report(file,
                       QStringLiteral("%1 may not know protobuf, not through a header either").arg(module));
            const QString reached = moduleOf(header);
            if (!reached.isEmpty() && !mayReach(module, reached))
                report(file, QStringLiteral("comes to %1, which %2 may not know").arg(header, module));
            else
                next += m_includesOf.value(header);
        }
    }

    /// Remembers its answers, because it is asked for every header that any file reaches.
    bool mayReach(const QString &from, const QString &to)
    {
        auto known = m_mayReach.constFind({from, to});
        if (known == m_mayReach.cend())
            known = m_mayReach.insert({from, to}, !isOutOfReach(from, to));
        return *known;
    }

    void compareWithUses(const QString &module, const QMap<QString, QString> &included)
    {
        if (module == QLatin1String("app"))
            return;
        for (auto other = included.cbegin(); other != included.cend(); ++other) {
            if (!m_uses.value(module).contains(other.key()))
                report(other.value(), QStringLiteral("includes from %1, which the USES of %2 do not name")
                                          .arg(other.key(), module));
        }
    }

    void findCircle(const Includes &included, const QString &kind)
    {
        QSet<QString> done;
        QStringList path;
        const std::function<void(const QString &)> follow = [&](const QString &module) {
            if (path.contains(module)) {
                report(
                    module,
                    QStringLiteral("in a circle of %1: %2")
                        .arg(kind, (path.mid(path.indexOf(module)) << module).join(QStringLiteral(" -> "))));
                return;
            }
            if (done.contains(module))
                return;
            path << module;
            const QList<QString> others = included.value(module).keys();
            for (const QString &other : others)
                follow(other);
            path.removeLast();
            done.insert(module);
        };
        const QList<QString> modules = included.keys();
        for (const QString &module : modules)
            follow(module);
    }

    const QString m_root;
    QStringList m_breaches;
    QMap<QString, Modules> m_uses;
    QHash<QString, QStringList> m_includesOf; // by file
    Includes m_included;                      // among modules
    Includes m_keysFolders;                   // among the folders of the Keys modules
    QHash<std::pair<QString, QString>, bool> m_mayReach;
};

} // namespace

QStringList layerBreaches(const QString &root)
{
    return Inspection(root).run();
}

} // namespace etcdscope
