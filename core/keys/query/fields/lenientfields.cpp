// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/lenientfields.h"

#include "core/values/content/formats/formats.h"
#include "core/values/content/json/jsoncomments.h"

#include <QByteArrayView>
#include <QRegularExpression>
#include <QString>

#include <algorithm>
#include <utility>
#include <vector>

// The regexes here run on the bytes read as Latin-1, so that their match positions are byte offsets.

namespace etcdscope {

namespace {

/// Overwrites placeholders such as `{{ host }}` during parsing. YAML allows it anywhere, and `^^` is rare.
constexpr char placeholderFiller = '^';

struct Placeholder
{
    qsizetype begin = 0;
    qsizetype size = 0;
};

bool beginsLine(const QByteArray &text, qsizetype at)
{
    while (at > 0 && (text[at - 1] == ' ' || text[at - 1] == '\t'))
        --at;
    return at == 0 || text[at - 1] == '\n';
}

/// Replaces the filler characters in the parsed strings by the original placeholders from `text`.
void restorePlaceholders(Datum &datum, const QByteArray &text, const std::vector<Placeholder> &placeholders)
{
    for (Datum &item : datum.items)
        restorePlaceholders(item, text, placeholders);
    if (datum.kind != Datum::Kind::Text)
        return;
    size_t at = 0;
    for (auto next = std::ranges::lower_bound(placeholders, qsizetype(datum.begin), {}, &Placeholder::begin);
         next != placeholders.end() && next->begin < datum.end; ++next) {
        at = datum.text.find(std::string(size_t(next->size), placeholderFiller), at);
        if (at == std::string::npos)
            return;
        std::copy_n(text.constData() + next->begin, next->size, datum.text.data() + at);
    }
}

/// A placeholder that a YAML alias has copied cannot be restored, so its string is marked as unreadable.
void markLostPlaceholders(Datum &datum)
{
    for (Datum &item : datum.items)
        markLostPlaceholders(item);
    if (datum.text.find(std::string(2, placeholderFiller)) != std::string::npos)
        datum = placed(Datum::tagged("alias", {}), datum.begin, datum.end);
}

} // namespace

bool beginsLikeJson(const QByteArray &text)
{
    static const QRegularExpression start(
        QStringLiteral(R"((?(DEFINE)(?<gap>\s++|(?://|#)[^\n]*+|/\*[\s\S]*?\*/)))"
                       R"(\A(?:\xef\xbb\xbf)?(?:\[|(?&gap))*+\{(?&gap)*+)"
                       R"((?:"(?:[^"\\]++|\\[\s\S])*+"|'[^'\n]*+'|[A-Za-z_]\w*+)(?&gap)*+:)"));
    const QByteArrayView trimmed = QByteArrayView(text).trimmed();
    return !trimmed.isEmpty() && QByteArrayView("{[/#\xef").contains(trimmed[0]) && trimmed.contains('{') &&
           start.match(QString::fromLatin1(text.left(65'536))).hasMatch();
}

bool beginsLikeYaml(const QByteArray &text)
{
    static const QRegularExpression statements(QStringLiteral(R"(^\h*+(?:\{[{%#]|<%).*+\n)"),
                                               QRegularExpression::MultilineOption);
    if (!text.contains('\n') || !text.contains(": "))
        return false;
    QByteArray start = text.left(8'192);
    if (start.contains('{') || start.contains('%'))
        start = QString::fromLatin1(start).remove(statements).toLatin1();
    return yamlDecoder.recognises(start, true) != ValueDecoder::Guess::No;
}

std::optional<Datum> readLenientJson(const QByteArray &text, const DecodingLimits &limits)
{
    Coding coding(withoutJsonComments(text), {}, limits);
    Datum tree = jsonDecoder.decode(coding);
    return coding.ok() ? std::optional(std::move(tree)) : std::nullopt;
}

std::optional<Datum> readLenientYaml(const QByteArray &text, DecodingLimits limits)
{
    static const QRegularExpression placeholder(QStringLiteral(
        R"(\{\{.{1,500}?\}\}|\$\{[^{}\n]{1,500}+\}|\{%.{1,500}?%\}|<%.{1,500}?%>|@[-\w.]++@|%[-\w.]++%)"));
    QByteArray filled = text;
    std::vector<Placeholder> placeholders;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(QString::fromLatin1(text))) {
        if (beginsLine(text, match.capturedStart()))
            return std::nullopt;
        placeholders.push_back({match.capturedStart(), match.capturedLength()});
        std::fill_n(filled.begin() + match.capturedStart(), match.capturedLength(), placeholderFiller);
    }
    limits.followsAliases = true;
    Coding coding(filled, {}, std::move(limits));
    Datum tree = yamlDecoder.decode(coding);
    if (!coding.ok())
        return std::nullopt;
    restorePlaceholders(tree, text, placeholders);
    markLostPlaceholders(tree);
    return tree;
}

} // namespace etcdscope
