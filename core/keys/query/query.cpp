// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/query.h"

#include "core/keys/query/language/bareliteral.h"
#include "core/keys/query/language/querynumber.h"
#include "core/keys/query/language/queryparser.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/values/content/secrets/secretrules.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

/// Whether a key that begins with `prefix` can match a key pattern of AppSecrets.
bool mayMatchBelow(const QByteArray &pattern, const QByteArray &prefix)
{
    const QByteArray head = pattern.left(pattern.indexOf('*') < 0 ? pattern.size() : pattern.indexOf('*'));
    return head.startsWith(prefix) || prefix.startsWith(head);
}

/// An app declares its secret fields for certain keys, but a query does not say which keys it is meant for.
/// So the returned rules apply these fields to every key, if the app's keys can begin with `prefix`.
SecretRules rulesForAnyKeyBelow(SecretPatterns patterns, const QByteArray &prefix)
{
    QByteArrayList fields;
    for (const auto [keys, fieldsOfKeys] : std::as_const(patterns.apps).asKeyValueRange()) {
        for (const QByteArray &field :
             mayMatchBelow(keys, prefix.toLower()) ? fieldsOfKeys : QByteArrayList()) {
            // A single name only counts at the top. APISIX's `key` would match `tolerations.key` otherwise.
            if (!field.isEmpty())
                fields += field.count('.') == 2 ? field.sliced(1) : field;
        }
    }
    patterns.apps["*"] += fields;
    return SecretRules(std::move(patterns));
}

/// Whether an app stores the field `path` in a key of its own, whose whole value is a secret.
bool isSecretKeyOfApp(const AppSecrets &apps, const FieldPath &path)
{
    const QByteArray ending = QByteArray('/' + path.join("/*")).toLower();
    return !path.isEmpty() && std::any_of(apps.keyBegin(), apps.keyEnd(), [&](const QByteArray &keys) {
        return keys.endsWith(ending) && apps[keys].contains(QByteArray());
    });
}

} // namespace

struct Query::Parsed
{
    QueryText text = {};
    Kind kind = Kind::Empty;
    querysyntax::ParsedCondition condition = {};
    bool hasStrings = false;

    void read()
    {
        const QString &typed = text.pattern.text;
        kind = typed.isEmpty() ? Kind::Empty : Kind::Plain;
        if (text.pattern.kind == KeyPattern::Kind::RegularExpression)
            condition.mistake = querysyntax::expressionMistake(typed);
        else if (mayBeCondition() && querysyntax::readsAsCondition(typed))
            condition =
                typed.toUtf8().size() > mostBytes ? tooLongMistake() : querysyntax::parseCondition(text);
        if (condition.root) {
            kind = Kind::Condition;
            condition.subjects.clear(); // collect them again below, ignoring an unfinished last condition
            collectSubjects(*condition.root);
        } else if (condition.mistake) {
            kind = Kind::Mistaken;
        }
    }

    [[nodiscard]] bool mayBeCondition() const
    {
        return text.pattern.kind == KeyPattern::Kind::Substring && !text.isLiteral;
    }

    [[nodiscard]] querysyntax::ParsedCondition tooLongMistake() const
    {
        const qsizetype size = text.pattern.text.size();
        const qsizetype fits = QString::fromUtf8(text.pattern.text.toUtf8().first(mostBytes)).size();
        return {.mistake = QueryMistake{QueryMistake::Kind::TooLong, {std::min(fits, size - 1), size}}};
    }

    void collectSubjects(const QueryNode &node)
    {
        if (node.kind == QueryNode::Kind::Text)
            hasStrings = true;
        else if (node.children.empty() && !condition.subjects.contains(node.subject))
            condition.subjects += node.subject;
        for (const QueryNode &child : node.children)
            collectSubjects(child);
    }
};

Query::Query()
    : Query(QueryText())
{
}

Query::Query(const QueryText &text)
{
    auto parsed = std::make_shared<Parsed>();
    parsed->text = text;
    parsed->read();
    m_parsed = std::move(parsed);
}

const QueryText &Query::text() const
{
    return m_parsed->text;
}

Query::Kind Query::kind() const
{
    return m_parsed->kind;
}

const QueryNode &Query::root() const
{
    static const QueryNode none;
    return m_parsed->condition.root ? *m_parsed->condition.root : none;
}

const std::optional<QueryMistake> &Query::mistake() const
{
    return m_parsed->condition.mistake;
}

const std::vector<QueryToken> &Query::tokens() const
{
    return m_parsed->condition.tokens;
}

const QList<QuerySubject> &Query::subjects() const
{
    return m_parsed->condition.subjects;
}

const std::vector<JoinedValue> &Query::literalsContainingAndOr() const
{
    return m_parsed->condition.joinedValues;
}

bool Query::couldBeText() const
{
    if (kind() == Kind::Empty || kind() == Kind::Plain || !m_parsed->mayBeCondition())
        return false;
    // A query with brackets or a fact (`@size`) is not plain text. The exception is a known fact alone,
    // because JSON logs contain "@version".
    return std::ranges::none_of(tokens(), [this](const QueryToken &token) {
        return token.kind == QueryToken::Kind::Bracket ||
               (token.kind == QueryToken::Kind::Fact &&
                (tokens().size() > 1 || mistake()->kind == QueryMistake::Kind::UnknownFact));
    });
}

QString Query::asSeparateWords() const
{
    using namespace querysyntax;
    const QString &typed = text().pattern.text;
    if (kind() != Kind::Plain || !m_parsed->mayBeCondition() || typed.size() > mostBytes)
        return {};
    QStringList words;
    qsizetype begin = 0;
    for (qsizetype at = 1; at <= typed.size(); ++at) {
        const ScannedKeyword join = keywordAt(typed, at);
        if (at < typed.size() && !(join.isJoin() && typed[at - 1].isSpace()))
            continue;
        QString part = typed.sliced(begin, at - begin).trimmed();
        if (isNegationAt(part, 0) && keywordAt(part, 0).end < part.size()) {
            words += part.first(keywordAt(part, 0).end);
            part = part.sliced(words.last().size()).trimmed();
        }
        if (part.isEmpty() || (begin == 0 && at == typed.size()))
            return {};
        words += beginsPart(part, 0) ? part : inQuotes(part);
        if (at == typed.size())
            break;
        words += typed.sliced(at, join.end - at);
        begin = join.end;
        at = begin - 1;
    }
    const Query proposed(QueryText{.pattern = {words.join(u' ')}, .numbers = text().numbers});
    return proposed.kind() == Kind::Condition && !proposed.mistake() ? proposed.text().pattern.text
                                                                     : QString();
}

bool Query::needsValues() const
{
    if (kind() != Kind::Condition)
        return kind() == Kind::Plain && text().inValues;
    return m_parsed->hasStrings || std::ranges::any_of(subjects(), &QuerySubject::needsValue);
}

bool Query::uses(QuerySubject::Kind kind) const
{
    return std::ranges::any_of(subjects(), [kind](const QuerySubject &one) { return one.kind == kind; });
}

bool Query::hasSecret(const std::shared_ptr<const SecretRules> &rules, const QByteArray &key) const
{
    const SecretRules used = rules ? *rules : SecretRules();
    const QByteArray typed = text().pattern.text.toUtf8();
    const SecretRules ofApps = rulesForAnyKeyBelow(used.patterns(), key);
    if (kind() != Kind::Condition || mistake())
        return used.holdsSecret(text().inValues ? key : QByteArray(), typed) || ofApps.holdsSecret({}, typed);
    const bool isAboutSecrets = QByteArray(key + typed).toLower().contains("secret"); // of Kubernetes
    const std::function<bool(const QueryNode &)> comparesSecret = [&](const QueryNode &node) {
        const FieldPath &path = node.subject.path;
        if (node.literal.isEmpty())
            return std::ranges::any_of(node.children, comparesSecret);
        return (isAboutSecrets && (path.value(0) == "data" || path.value(0) == "stringData")) ||
               isSecretKeyOfApp(used.patterns().apps, path) ||
               !used.secretsIn(key, path.join('.'), node.literal.toUtf8()).empty() ||
               !ofApps.secretsIn(key, path.join('.'), node.literal.toUtf8()).empty();
    };
    return comparesSecret(root());
}

QueryText Query::inEnglish() const
{
    return inLanguage(QLocale::c());
}

QueryText Query::inLanguage(const QLocale &language) const
{
    QueryText result = text();
    result.numbers = language;
    const auto &numbers = m_parsed->condition.numbers;
    for (auto number = numbers.rbegin(); number != numbers.rend(); ++number) {
        const auto [span, isListed, expectsTime] = *number;
        const QString typed = result.pattern.text.sliced(span.begin, span.end - span.begin);
        auto meant = querysyntax::readTypedNumber(typed, text().numbers, expectsTime);
        const auto read = querysyntax::readTypedNumber(typed, language, expectsTime);
        if (!meant && read) {
            result.pattern.text.replace(span.begin, typed.size(), querysyntax::inQuotes(typed));
        } else if (meant && (!read || read->exact != meant->exact)) {
            // A decimal comma would split an `in` list, so a listed number keeps its point. 1.125 then
            // becomes 1.1250, which no language reads as a group of thousands.
            static const QRegularExpression likeGroup(QStringLiteral("\\.\\d{3}\\K(?!\\d)"));
            result.pattern.text.replace(span.begin, typed.size(),
                                        isListed ? meant->english.replace(likeGroup, QStringLiteral("0"))
                                                 : meant->english.replace(u'.', language.decimalPoint()));
        }
    }
    return result;
}

QString queryLiteral(const QString &text)
{
    using namespace querysyntax;
    const bool beginsLikeSyntax = isQuoteAt(text, 0) || operatorAt(text, 0);
    bool isBare = !text.isEmpty() && text == text.simplified() && !beginsLikeSyntax && !text.endsWith(u'\\');
    for (qsizetype at = 0; isBare && at < text.size(); ++at) {
        const bool isJoin = (at == 0 || text[at - 1].isSpace()) && joinAt(text, at).isJoin();
        isBare = text[at] != u'(' && text[at] != u')' && !isJoin;
    }
    isBare = isBare && !BareLiteral::at(text, 0, {}).condition;
    // Quote ambiguous numbers: unquoted, "5 s" would also find 5, and "1.500" means 1500 in German.
    const auto english = readTypedNumber(text, QLocale::c());
    const auto german = readTypedNumber(text, QLocale(QLocale::German));
    const bool hasUnit = english && english->unit != TypedNumber::Unit::None && !english->isQuantity();
    const bool readsAlike = english && german && english->exact == german->exact && english->english == text;
    const bool isAmbiguousNumber = german && (!readsAlike || hasUnit);
    return isBare && !isAmbiguousNumber ? text : inQuotes(text);
}

} // namespace etcdscope
