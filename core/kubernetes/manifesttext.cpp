// SPDX-License-Identifier: Apache-2.0
// The YAML of manifests. yamlOf() is for the screen: it ends at a limit, and kubectl reads some of its texts
// as numbers (-_1) or not at all (a block that begins with a tab). Here a text is quoted unless it is surely
// safe.
#include "core/base/utf8.h"
#include "core/kubernetes/manifest.h"
#include "core/values/content/secrets/secret.h"

#include <QByteArrayView>

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>

namespace etcdscope {

namespace {

bool isAsciiLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

bool isYamlWord(std::string_view text)
{
    constexpr std::array words{"y", "n", "yes", "no", "on", "off", "true", "false", "null"};
    return text.size() <= 5 && std::ranges::any_of(words, [text](const char *word) {
               return qstrnicmp(text.data(), qsizetype(text.size()), word) == 0;
           });
}

/// "100m", "1Gi" and "25%" need no quotes, because no YAML parser reads them as numbers.
bool isNumberWithUnit(std::string_view text)
{
    constexpr std::array<std::string_view, 11> units{"m",  "k",  "M", "G", "Ki", "Mi",
                                                     "Gi", "Ti", "s", "h", "%"};
    const size_t end = text.find_first_not_of("0123456789");
    return end > 0 && end != std::string_view::npos && std::ranges::count(units, text.substr(end)) > 0;
}

bool needsNoQuotes(std::string_view text)
{
    const auto isHarmless = [](char c) {
        return isAsciiLetter(c) || std::string_view("0123456789-./_: @+=").find(c) != std::string_view::npos;
    };
    if (text == secretMask || isNumberWithUnit(text))
        return true;
    const bool startsSafely = !text.empty() && (isAsciiLetter(text.front()) || text.front() == '/');
    const bool hasSafeEnds = startsSafely && text.back() != ' ' && text.back() != ':';
    return hasSafeEnds && std::ranges::all_of(text, isHarmless) &&
           text.find(": ") == std::string_view::npos && !isYamlWord(text);
}

bool needsYamlEscape(char32_t c)
{
    const bool isControl = c < ' ' || (c >= 0x7f && c <= 0x9f);
    const bool isLineBreak = c == 0x2028 || c == 0x2029; // YAML 1.1 treats these as line breaks
    const bool isBomOrNonCharacter = c == 0xfeff || c == 0xfffe || c == 0xffff;
    return isControl || isLineBreak || isBomOrNonCharacter;
}

/// Calls `take` with each character and its bytes. A byte that is not UTF-8 is U+FFFD.
template<class Take> void forEachYamlCharacter(std::string_view text, Take take)
{
    const QByteArrayView bytes(text.data(), qsizetype(text.size()));
    for (qsizetype at = 0; at < bytes.size();) {
        char32_t character = uchar(bytes[at]);
        const int length = character < 0x80 ? 1 : utf8Length(bytes, at, &character);
        if (length > 0)
            take(character, bytes.sliced(at, length));
        else
            take(U'\ufffd', QByteArrayView("\ufffd"));
        at += std::max(length, 1);
    }
}

/// Whether `text` can be written as a literal block (|). Leading white space would be read as indentation,
/// and an editor may strip trailing spaces.
bool fitsYamlBlock(std::string_view text)
{
    const bool isMultiline = text.find('\n') != std::string_view::npos;
    const bool hasBlankEdge =
        text.find_first_not_of(" \t\n") != 0 || text.ends_with("\n\n") || text.ends_with(' ');
    if (!isMultiline || hasBlankEdge || text.find(" \n") != std::string_view::npos)
        return false;
    bool fits = true;
    forEachYamlCharacter(text, [&fits](char32_t c, QByteArrayView) {
        const bool isPrintable = !needsYamlEscape(c) && c != 0xfffd;
        fits = fits && (isPrintable || c == '\n' || c == '\t');
    });
    return fits;
}

class ManifestWriter final
{
public:
    QByteArray text;

    /// Writes `datum`, starting on the current line. Further lines are indented by `indent` spaces.
    void write(const Datum &datum, int indent)
    {
        if (datum.kind == Datum::Kind::Map && !datum.items.empty()) {
            for (size_t i = 0; i + 1 < datum.items.size(); i += 2) {
                text.append(i == 0 ? 0 : indent, ' ');
                writeMember(datum.items[i].text, datum.items[i + 1], indent);
            }
        } else if (datum.kind == Datum::Kind::List && !datum.items.empty()) {
            for (const Datum &item : datum.items) {
                text.append(&item == datum.items.data() ? 0 : indent, ' ').append("- ");
                write(item, indent + 2);
            }
        } else if (datum.kind == Datum::Kind::Text && fitsYamlBlock(datum.text)) {
            writeBlock(datum.text, indent);
        } else {
            writeInLine(datum);
            text += '\n';
        }
    }

private:
    void writeMember(std::string_view name, const Datum &value, int indent)
    {
        constexpr qsizetype maxSimpleKey = 1'000; // YAML limits a key without "? " to 1,024 characters
        const qsizetype start = text.size();
        writeString(name);
        if (text.size() - start > maxSimpleKey)
            text.insert(start, "? ").append('\n').append(indent, ' ');
        const int inner = value.kind == Datum::Kind::List ? indent : indent + 2;
        if (value.items.empty())
            text += ": ";
        else
            text.append(":\n").append(inner, ' ');
        write(value, inner);
    }

    void writeInLine(const Datum &datum)
    {
        if (datum.kind == Datum::Kind::Null)
            text += "null";
        else if (datum.kind == Datum::Kind::Map)
            text += "{}";
        else if (datum.kind == Datum::Kind::List)
            text += "[]";
        else if (datum.isNumber() || datum.kind == Datum::Kind::Boolean)
            text += datum.bytes();
        else
            writeString(datum.text);
    }

    void writeString(std::string_view string)
    {
        if (needsNoQuotes(string)) {
            text.append(string.data(), qsizetype(string.size()));
            return;
        }
        text += '"';
        forEachYamlCharacter(string, [this](char32_t c, QByteArrayView bytes) {
            if (c == '"' || c == '\\')
                text.append('\\').append(bytes);
            else if (c == '\n' || c == '\r' || c == '\t')
                text.append('\\').append(c == '\n' ? 'n' : c == '\r' ? 'r' : 't');
            else if (needsYamlEscape(c))
                text.append("\\u").append(QByteArray::number(uint(c), 16).rightJustified(4, '0'));
            else
                text.append(bytes);
        });
        text += '"';
    }

    void writeBlock(std::string_view lines, int indent)
    {
        text += lines.ends_with('\n') ? "|\n" : "|-\n";
        while (!lines.empty()) {
            const size_t length = std::min(lines.find('\n'), lines.size());
            text.append(length == 0 ? 0 : indent, ' ').append(lines.data(), qsizetype(length)).append('\n');
            lines.remove_prefix(std::min(length + 1, lines.size()));
        }
    }
};

} // namespace

QByteArray manifestText(const Manifest &manifest)
{
    ManifestWriter writer;
    writer.write(manifest.datum, 0);
    return writer.text;
}

} // namespace etcdscope
