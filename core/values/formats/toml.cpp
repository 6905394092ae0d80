// SPDX-License-Identifier: Apache-2.0
#include "core/values/formats/configtext.h"
#include "core/values/formats/formats.h"
#include "core/values/notation.h"

#include <QRegularExpression>

#define TOML_HEADER_ONLY 1
#define TOML_EXCEPTIONS 0
#define TOML_ENABLE_FORMATTERS 0
#define TOML_ENABLE_WINDOWS_COMPAT 0
#define TOML_MAX_NESTED_VALUES 200
// Some invalid texts break an assertion of toml++ before it reports their error. With NDEBUG, the compiler
// would be told to rely on these assertions.
#define TOML_ASSERT(condition) static_cast<void>(0)
#pragma push_macro("NDEBUG")
#undef NDEBUG
#include <toml++/toml.h>
#pragma pop_macro("NDEBUG")

namespace etcdscope {

namespace {

/// toml++ limits nested values but not dotted keys, and destroys its tables recursively. Returns the offset
/// of a key with too many parts, or -1.
qsizetype overlongTomlKey(const QByteArray &text)
{
    int dots = 0;
    char quote = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '\n' || (quote == 0 && (c == '=' || c == ','))) {
            dots = 0;
            quote = 0;
        } else if (c == '\\' && quote == '"') {
            ++at;
        } else if (c == quote || (quote == 0 && (c == '"' || c == '\''))) {
            quote = quote == 0 ? c : '\0';
        } else if (c == '.' && quote == 0 && ++dots > DecodingLimits::depth) {
            return at;
        }
    }
    return -1;
}

class TomlReader final
{
public:
    explicit TomlReader(Coding &coding)
        : m_coding(coding)
    {
        // A column counts characters, so every character's offset is noted.
        const QByteArray &text = coding.source;
        for (qsizetype at = text.startsWith("\xef\xbb\xbf") ? 3 : 0; at < text.size(); ++at) {
            if ((uchar(text[at]) & 0xc0) != 0x80)
                m_characters.push_back(quint32(at));
            if (text[at] == '\n')
                m_lines.push_back(m_characters.size());
        }
    }

    Datum read()
    {
        const toml::parse_result result =
            toml::parse(std::string_view(m_coding.source.constData(), size_t(m_coding.source.size())));
        if (result)
            return placed(convert(result.table(), 0), 0, m_coding.source.size());
        const QString words = QString::fromUtf8(QByteArrayView(result.error().description()));
        const qsizetype offset = offsetOf(result.error().source().begin);
        static const QRegularExpression redefined(QStringLiteral("cannot redefine existing [^']*'(.*)'$"));
        if (const auto match = redefined.match(words); match.hasMatch())
            return failInText(m_coding, DecodingProblem::DuplicateField, offset, match.captured(1));
        if (words.contains(QLatin1String("maximum nested value depth")))
            return failInText(m_coding, DecodingProblem::TooDeep, offset);
        // Only what was expected may be quoted: the rest is the user's text, and may be a password.
        static const QRegularExpression quotation(
            QStringLiteral("^Error while parsing [^:]*: |, saw .*|(?<!expected)(?<!or)(?:^| )'.*'"),
            QRegularExpression::DotMatchesEverythingOption);
        return failInText(m_coding, DecodingProblem::Malformed, offset,
                          QString(words).remove(quotation).trimmed());
    }

private:
    [[nodiscard]] qsizetype offsetOf(const toml::source_position &position) const
    {
        if (position.line == 0 || position.line > m_lines.size())
            return position.line == 0 ? 0 : m_coding.source.size();
        const size_t character = m_lines[position.line - 1] + std::max(position.column, 1U) - 1;
        return character < m_characters.size() ? m_characters[character] : m_coding.source.size();
    }

    [[nodiscard]] Datum placedAt(Datum datum, const toml::source_region &region) const
    {
        const qsizetype begin = offsetOf(region.begin);
        return placed(std::move(datum), begin, std::max(begin, offsetOf(region.end)));
    }

    Datum convert(const toml::node &node, int depth)
    {
        Datum datum = placedAt({}, node.source());
        if (!m_coding.admit(depth, datum.begin))
            return datum;
        if (const toml::table *const table = node.as_table()) {
            std::vector<std::pair<Datum, const toml::node *>> members; // toml++ sorts them by name
            for (const auto &[name, value] : *table)
                members.emplace_back(placedAt(Datum::ofText(QByteArrayView(name.str())), name.source()),
                                     &value);
            std::ranges::sort(members, {}, [](const auto &member) { return member.first.begin; });
            datum.kind = Datum::Kind::Map;
            for (auto &[name, value] : members)
                datum.add(std::move(name), convert(*value, depth + 1));
        } else if (const toml::array *const array = node.as_array()) {
            datum.kind = Datum::Kind::List;
            for (const toml::node &item : *array)
                datum.items.push_back(convert(item, depth + 1));
        } else {
            datum = placedAt(scalarOf(node, m_coding.sourceOf(datum)), node.source());
        }
        return datum;
    }

    /// A date or a time is a string, as it is written.
    [[nodiscard]] static Datum scalarOf(const toml::node &node, QByteArrayView token)
    {
        if (const auto *const integer = node.as_integer())
            return Datum::ofSigned(quint64(integer->get()));
        if (const auto *const number = node.as_floating_point())
            return Datum::ofDouble(number->get());
        if (const auto *const boolean = node.as_boolean())
            return Datum::ofBoolean(boolean->get());
        return Datum::ofText(node.is_string() ? QByteArrayView(node.as_string()->get()) : token);
    }

    Coding &m_coding;
    std::vector<quint32> m_characters;
    std::vector<size_t> m_lines{0}; // the index of each line's first character
};

Datum decodeToml(Coding &coding)
{
    if (const qsizetype at = overlongTomlKey(coding.source); at >= 0)
        return failInText(coding, DecodingProblem::TooDeep, at);
    // toml++ builds its whole tree before an item can be counted.
    if (coding.source.size() > std::min(coding.limits.bytes, 4 * coding.limits.items))
        return coding.fail(DecodingProblem::TooLarge, 0);
    return TomlReader(coding).read();
}

QByteArray encodeToml(Coding &coding, const Datum &wanted, const Datum *former)
{
    return replaceScalars(coding, wanted, former, decodeToml, [](const Datum &value, QByteArrayView token) {
        const bool isTime =
            token.size() >= 8 && token[0] != '"' && token[0] != '\'' && (token[4] == '-' || token[2] == ':');
        return isTime ? value.bytes() : notationLine(value);
    });
}

} // namespace

const ValueDecoder tomlDecoder{.id = "toml",
                               .name = "TOML",
                               .decode = decodeToml,
                               .encode = encodeToml,
                               .syntax = TextSyntax::Toml,
                               .isText = true,
                               .normalises = true};

} // namespace etcdscope
