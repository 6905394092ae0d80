// SPDX-License-Identifier: Apache-2.0
#include "core/base/printable.h"
#include "core/text/exactshell.h"
#include "core/text/shellprograms.h"
#include "core/transfer/import/csvlayout.h"
#include "core/transfer/import/textreaders.h"
#include "core/transfer/readableexport.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/syntaxdetection.h"

#include <QFileInfo>
#include <QHash>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <map>

namespace etcdscope {

namespace {

using namespace Qt::StringLiterals;

class FirstLines
{
public:
    explicit FirstLines(QByteArrayView start)
    {
        constexpr qsizetype maxLines = 200;
        constexpr qsizetype maxColumns = 1'000; // longer lines are cut; this is enough to classify them
        const QByteArray text = start.toByteArray().replace("\r\n", "\n").replace('\r', '\n').trimmed();
        for (const QByteArray &bytes : text.split('\n')) {
            const QString line = QString::fromUtf8(bytes.left(maxColumns));
            if (all.size() < maxLines)
                all += line;
            if (content.size() < maxLines && !m_noContent.match(line).hasMatch())
                content += line;
        }
    }

    /// Whether the first line that is no comment matches.
    [[nodiscard]] bool firstLineMatches(const QRegularExpression &pattern) const
    {
        return !content.isEmpty() && pattern.match(content.first()).hasMatch();
    }
    [[nodiscard]] qsizetype count(const QRegularExpression &pattern) const
    {
        return content.filter(pattern).size();
    }

    QStringList all;
    QStringList content; ///< the lines without empty ones, comments, `---` and YAML directives

private:
    static inline const QRegularExpression m_noContent{uR"(^(\s*([#!]|$)|---\s*(#|$)|%(YAML|TAG) ))"_s};
};

struct LinePatterns
{
    const QRegularExpression yamlEntry{
        uR"(^\s*(\? |("[^"]*"|'[^']*'|[^"'=,;|\t{\[][^=,;|\t]*?) *:([ \t\x{a0}]|$)))"_s};
    const QRegularExpression indented{uR"(^(\s+\S|- ))"_s};
    const QRegularExpression assignment{uR"(^\s*(export\s+|declare -x )?([^\s=,;|:"'<{\[]|\\.)+\s*=)"_s};
    const QRegularExpression unindentedAssignment{uR"(^[^\s=,;|:"'?]+\s*=)"_s};
    const QRegularExpression exported{uR"(^\s*(export\s+|declare -x )[^\s=]+=)"_s};
    const QRegularExpression upperCaseName{uR"(^\s*[A-Z_][A-Z\d_]*\s*=)"_s};
    const QRegularExpression otherName{uR"(^\s*[\w.-]*[a-z.-][\w.-]*\s*=(?!=*["']?\s*$))"_s};
    const QRegularExpression dottedName{uR"(^\s*[\w-]+\.[\w.-]+\s*[=:])"_s};
    const QRegularExpression section{uR"(^\s*\[\[?[^\[\]=,{]+\]\]?\s*([#;].*)?$)"_s};
    const QRegularExpression iniComment{uR"(^\s*;)"_s};
    const QRegularExpression hex{uR"(^([\da-fA-F]{2})*[\da-fA-F]?\s*$)"_s};
    const QRegularExpression word{uR"(^[\w.:@-]+$)"_s};
    const QRegularExpression path{uR"(^[\w.-]*/[^,;|\t]*$)"_s};
    const QRegularExpression fieldsOrHexOutput{uR"(^(("ClusterID"|"Key") : |(\\x[\da-f]{2})+$))"_s};
    const QRegularExpression plainGet{u'^' + ExactShell::promptPattern() +
                                      uR"((?!.*(-w|--write-out)[ =]?json).*\betcdctl(\.exe)? (.* )?get )"_s};
};

const LinePatterns &linePatterns()
{
    static const LinePatterns patterns;
    return patterns;
}

/// Whether all lines are hex, and the first decodes to at least three bytes and begins with printable ones.
/// The second test excludes words such as "cafe", which are hex by chance.
bool isWorkbenchText(const FirstLines &lines)
{
    const QByteArray key = QByteArray::fromHex(lines.all.first().toLatin1());
    return lines.all.filter(linePatterns().hex).size() == lines.all.size() && key.size() >= 3 &&
           !printable(key.left(16)).left(3).contains(u'\\');
}

/// Whether every other line is a single word. That is how etcdctl prints keys without a slash, if each value
/// has one line.
bool hasAlternatingKeyLines(const FirstLines &lines)
{
    for (qsizetype i = 0; i < lines.all.size(); i += 2) {
        if (!linePatterns().word.match(lines.all[i]).hasMatch())
            return false;
    }
    return lines.all.size() > 1;
}

std::optional<ImportFormat> certainSettings(const FirstLines &lines, std::optional<ImportFormat> named)
{
    if (named == ImportFormat::Env || named == ImportFormat::Properties)
        return named;
    const LinePatterns &is = linePatterns();
    const bool isEnv = lines.count(is.exported) > 0 ||
                       (lines.firstLineMatches(is.upperCaseName) && lines.count(is.otherName) == 0);
    return isEnv ? std::optional(ImportFormat::Env) : std::nullopt;
}

/// Detects TOML or INI. Many files are valid as both, and count as TOML unless the file name says INI.
std::optional<ImportFormat> formatOfSections(QByteArrayView start, const FirstLines &lines,
                                             std::optional<ImportFormat> named)
{
    using enum ImportFormat;
    const LinePatterns &is = linePatterns();
    if (named == Toml && !lines.firstLineMatches(is.yamlEntry))
        return Toml;
    if (!lines.firstLineMatches(is.section) && !lines.firstLineMatches(is.assignment) &&
        !lines.firstLineMatches(is.iniComment))
        return std::nullopt;
    if (named == Toml || named == Ini)
        return named;
    const bool mayHaveSections = !named && lines.count(is.section) > 0 && lines.count(is.assignment) > 0;
    if (!mayHaveSections || (lines.firstLineMatches(is.assignment) && certainSettings(lines, named)))
        return std::nullopt;
    constexpr qsizetype cutSize = 60'000; // an error after this offset may be due to `start` being cut off
    Coding coding(start.toByteArray());
    tomlDecoder.decode(coding);
    return coding.ok() || coding.error->offset > cutSize ? Toml : Ini;
}

/// Detects YAML, .env or .properties, mainly from the first line with content.
std::optional<ImportFormat> formatOfNames(const FirstLines &lines, std::optional<ImportFormat> named)
{
    using enum ImportFormat;
    const LinePatterns &is = linePatterns();
    if (lines.firstLineMatches(is.assignment))
        return certainSettings(lines, named).value_or(lines.count(is.dottedName) > 0 ? Properties : Env);
    if (!lines.firstLineMatches(is.yamlEntry))
        return std::nullopt;
    // `name: value` is valid in .properties too, so trust that extension unless the text is nested.
    if (named == Properties) {
        const bool isNested = lines.content.first().trimmed().endsWith(u':') &&
                              is.indented.match(lines.content.value(1)).hasMatch();
        return isNested ? Yaml : Properties;
    }
    return named != Yaml && lines.count(is.unindentedAssignment) > 0 ? Properties : Yaml;
}

} // namespace

bool hasEtcdctlCommands(QByteArrayView start, const QString &fileName)
{
    // Also match etcdctl after a pipe or in a loop, so that the importer can say why it refuses those.
    static const QString command = u'(' + ExactShell::promptPattern() +
                                   uR"()?(((cat|echo|printf|for|export|[{(']) ?.*[|;&] *(do )?)?))"
                                   uR"(((\w+=("[^"]*"|'[^']*'|[^\s"']*)|env|sudo|-u \w+) +)*)"
                                   uR"((?:)"_s +
                                   containerProgramPattern() +
                                   uR"( (\S+ +){0,30}?)?)"
                                   uR"(([\w./\\~-]*[/\\])?etcdctl(\.exe)? )"_s;
    static const QRegularExpression indented(u"^\\s*"_s + command);
    static const QRegularExpression unindented(u'^' + command);
    // Matches a command that prints a value for etcdctl, such as `echo`. The value may be so long that the
    // word etcdctl only comes after `start`.
    static const QRegularExpression printing(
        u"^("_s + ExactShell::promptPattern() +
        uR"()?((\{ |\(a=\$\()?(echo|printf) [^=:]|\(\[ -n "\$\{ETCDCTL_PASSWORD))"_s);
    static const QRegularExpression put(uR"((^|\s)put\s)"_s);
    const bool isCut = start.size() > 60'000;
    const bool isOurScript = start.startsWith("#!") && start.contains(yamlHeadStart);
    if (formatNamedBy(fileName) || isOurScript)
        return false;
    const FirstLines lines(start);
    // Without `etcdctl put` in `start`, the text only counts if it is cut off and prints a value, as `echo`
    // does. A long value may have pushed the put command out of `start`.
    if (!start.contains("etcdctl") || !QString::fromLatin1(start).contains(put))
        return isCut &&
               (start.contains("ETCDCTL_") ? lines.count(printing) > 0 : lines.firstLineMatches(printing));
    static const QRegularExpression afterRootPrompt(uR"((?m)^# .*\betcdctl .*\r?\nOK\r?$)"_s);
    return lines.firstLineMatches(indented) || lines.firstLineMatches(printing) ||
           (start.startsWith("# ") && QString::fromLatin1(start).contains(afterRootPrompt)) ||
           (!lines.firstLineMatches(linePatterns().yamlEntry) &&
            lines.count(unindented) + lines.count(printing) > 0);
}

std::optional<ImportFormat> recogniseTextFormat(QByteArrayView start, const QString &fileName)
{
    using enum ImportFormat;
    if (start.trimmed().startsWith(yamlHeadStart))
        return Yaml;
    const FirstLines lines(start);
    const std::optional<ImportFormat> named = formatNamedBy(fileName);
    if (lines.firstLineMatches(linePatterns().fieldsOrHexOutput) ||
        lines.firstLineMatches(linePatterns().plainGet))
        return EtcdctlPlain;
    if (isWorkbenchText(lines))
        return Workbench;
    // Our export as a shell script cannot be imported. It must not be mistaken for a .env file.
    if (start.startsWith("#!") && start.contains(yamlHeadStart))
        return std::nullopt;

    const CsvLayout table = csvLayoutOf(start.toByteArray(), 0, fileName);
    const bool hasHeader = table.hasSeparatorLine || (table.hasNames && table.isRegular);
    if (hasHeader && (table.hasSeparatorLine || !table.hasTitle || named == Csv))
        return Csv;
    if (start.contains('\0')) // apart from CSV with a header, text never has a NUL
        return std::nullopt;
    if (const auto bySections = hasHeader && !named ? std::nullopt : formatOfSections(start, lines, named))
        return bySections;
    const std::optional<ImportFormat> byNames = formatOfNames(lines, named);
    if (byNames && byNames == named)
        return byNames;
    // Prefer CSV to flat YAML here, because a title row such as "Exported: today" looks like YAML.
    if (hasHeader && (!byNames || (byNames == Yaml && lines.count(linePatterns().indented) == 0)))
        return Csv;
    if (byNames && !(named == Csv && table.isRegular))
        return byNames;
    if (named == Properties && !lines.content.value(0).startsWith(u'/'))
        return named; // trust the extension, because nearly any text is valid .properties
    const bool isTable = table.isRegular && (table.hasPaths || named == Csv);
    if (!isTable &&
        (lines.firstLineMatches(linePatterns().path) || (!named && hasAlternatingKeyLines(lines))))
        return EtcdctlPlain;
    // If the content fits no format, go by the extension. That format's reader then reports the bad line.
    return isTable || (table.isRegular && !table.hasTitle && !named) ? Csv : named;
}

std::optional<ImportFormat> certainSettingsFormat(QByteArrayView start, const QString &fileName)
{
    return certainSettings(FirstLines(start), formatNamedBy(fileName));
}

std::optional<ImportFormat> formatNamedBy(const QString &fileName)
{
    using enum ImportFormat;
    static const QHash<QString, ImportFormat> ofKeyLists{
        {u"csv"_s, Csv}, {u"tsv"_s, Csv}, {u"tab"_s, Csv}, {u"ewkv"_s, Workbench}};
    static const std::map<TextSyntax, ImportFormat> ofSyntaxes{{TextSyntax::Yaml, Yaml},
                                                               {TextSyntax::Toml, Toml},
                                                               {TextSyntax::Ini, Ini},
                                                               {TextSyntax::Env, Env},
                                                               {TextSyntax::Properties, Properties}};
    if (const auto found = ofKeyLists.find(fileName.section(u'.', -1).toLower()); found != ofKeyLists.end())
        return *found;
    const auto found = ofSyntaxes.find(syntaxOfKey(fileName.toUtf8(), {}));
    return found != ofSyntaxes.end() ? std::optional(found->second) : std::nullopt;
}

QString unpackedName(const QString &path)
{
    static const QRegularExpression packing(uR"(\.(gz|gzip|zstd?)$)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    return QFileInfo(path).fileName().remove(packing);
}

} // namespace etcdscope
