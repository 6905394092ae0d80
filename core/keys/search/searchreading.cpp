// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/searchreading.h"

#include "core/keys/search/wildcardpattern.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

QString withoutSpacesAndQuotes(const QString &text)
{
    static const QStringList pairs{QStringLiteral("\"\""), QStringLiteral("''"), QStringLiteral("``"),
                                   QStringLiteral("“”"),   QStringLiteral("„“"), QStringLiteral("‘’")};
    const QString trimmed = text.trimmed();
    const bool isQuoted = trimmed.size() > 2 && pairs.contains(QString(trimmed.front()) + trimmed.back());
    return isQuoted ? trimmed.sliced(1, trimmed.size() - 2) : trimmed;
}

/// Makes one pattern of words that have wildcards: "prod *.yaml" becomes "*prod*.yaml". An extension goes to
/// the end, wherever it was typed.
QString patternOfWords(QStringList words)
{
    std::ranges::stable_partition(words, [](const QString &word) { return !word.startsWith(u"*."); });
    QString pattern = words.join(u'*');
    if (!pattern.startsWith(u'/'))
        pattern.prepend(u'*');
    if (!WildcardPattern::hasWildcards(words.last()))
        pattern += u'*';
    static const QRegularExpression stars(QStringLiteral(R"(\*\*+)"));
    return pattern.replace(stars, QStringLiteral("*"));
}

} // namespace

std::vector<SearchReading> readingsOf(const KeyPattern &typed, const std::optional<NamedKey> &pasted)
{
    using Kind = SearchReading::Kind;
    std::vector<SearchReading> readings{{Kind::Exact, typed}};
    const auto add = [&](Kind kind, KeyPattern::Kind patternKind, const QString &text) {
        readings.push_back({kind, {text, patternKind, typed.matchCase}});
    };
    const QString bare = withoutSpacesAndQuotes(typed.text);
    if (typed.kind != KeyPattern::Kind::Substring || bare.isEmpty())
        return readings;
    if (pasted) {
        const QString key = WildcardPattern::escaped(pasted->bytes);
        readings.push_back(
            {Kind::Pasted, {pasted->isPrefix ? QString(key + u'*') : key, KeyPattern::Kind::Wildcard, true}});
        return readings;
    }
    if (bare != typed.text)
        add(Kind::Trimmed, KeyPattern::Kind::Substring, bare);
    const bool hasWildcards = WildcardPattern::hasWildcards(bare);
    if (hasWildcards)
        add(Kind::Pattern, KeyPattern::Kind::Wildcard, bare);
    // Also try a leading star, so that "app*.json" finds such a name in any folder.
    if (hasWildcards && !bare.startsWith(u'*') && !bare.startsWith(u'/'))
        add(Kind::Pattern, KeyPattern::Kind::Wildcard, u'*' + bare);
    // Search for separate words only if the text is not in quotes.
    if (bare != typed.text.trimmed() || !bare.simplified().contains(u' '))
        return readings;
    add(Kind::Words, KeyPattern::Kind::Words, bare);
    if (hasWildcards)
        add(Kind::Pattern, KeyPattern::Kind::Wildcard, patternOfWords(typed.words()));
    return readings;
}

bool resemblesExpression(const KeyPattern &typed)
{
    static const QRegularExpression syntax(
        QStringLiteral(R"(\[.+\]|\\[dsw.]|.\|.|^\^|\$$|\.[*+]|\{\d+,?\d*\})"));
    return typed.kind != KeyPattern::Kind::RegularExpression && typed.text.contains(syntax) &&
           QRegularExpression(typed.text).isValid();
}

KeyPattern patternInValue(const KeyPattern &pattern)
{
    using enum KeyPattern::Kind;
    if (pattern.kind == Wildcard)
        return {WildcardPattern::lineExpression(pattern.text), RegularExpression, pattern.matchCase};
    if (pattern.kind != Words)
        return pattern;
    QStringList words = pattern.words();
    for (QString &word : words)
        word = QRegularExpression::escape(word);
    return {words.join(u'|'), RegularExpression, pattern.matchCase};
}

} // namespace etcdscope
