// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/language/completion.h"

#include "core/keys/query/fields/objectfacts.h"
#include "core/keys/query/language/queryparser.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/query.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/validation/problem.h"

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace querysyntax {

namespace {

using Completions = QList<QueryCompletion>;

/// A completion in the middle of a word replaces the rest of the word too.
qsizetype endOfTypedWord(QStringView text, qsizetype cursor, qsizetype begin)
{
    if (isQuoteAt(text, begin)) {
        const ScannedString string = stringAt(text, begin);
        return string.isClosed ? std::max(string.end, cursor) : cursor;
    }
    while (cursor < text.size() && isNameCharacter(text[cursor]))
        ++cursor;
    return cursor;
}

Completions valueCompletions(const QueryNode &comparison, QuerySpan replaces, const FieldCatalog &catalog)
{
    if (comparison.kind == QueryNode::Kind::Matches)
        return {};
    FieldCatalog::Field field;
    if (comparison.subject.kind == QuerySubject::Kind::Field) {
        field = catalog.find(comparison.subject.path);
    } else if (comparison.subject.kind == QuerySubject::Kind::ObjectKind) {
        field.values = knownKinds(catalog);
    } else if (comparison.subject.isKubernetesObjectProperty()) {
        field = catalog.find(fieldOfObjectFact(comparison.subject.kind));
    } else if (comparison.subject.kind == QuerySubject::Kind::Format) {
        for (const ValueDecoder *const decoder : valueDecoders())
            field.values += QString::fromLatin1(decoder->id);
        for (const ValueWrapper &wrapper : valueWrappers())
            field.values += QString::fromLatin1(wrapper.id);
        field.values += QStringLiteral("encrypted");
    } else if (comparison.subject.kind == QuerySubject::Kind::Problem) {
        // Offer only the checks that @problem can report. The others need a previous value or sibling keys.
        using enum Problem::Kind;
        for (const Problem::Kind check :
             {Syntax, DuplicateKey, Whitespace, InvisibleCharacter, SmartQuotes, AppRule, AppReference})
            field.values += QString::fromLatin1(checkId(check));
    }
    Completions beginning;
    Completions containing;
    for (const QString &value : std::as_const(field.values)) {
        if (const qsizetype at = value.indexOf(comparison.literal, 0, Qt::CaseInsensitive); at >= 0)
            (at == 0 ? beginning : containing) +=
                QueryCompletion{QueryCompletion::Kind::Value, queryLiteral(value), replaces, field};
    }
    return beginning.isEmpty() ? containing : beginning;
}

/// `typed` is the part of `text` before the cursor. The field path or fact to complete starts at `begin`.
Completions subjectCompletions(QStringView text, QStringView typed, qsizetype begin, bool wantsMaps,
                               const FieldCatalog &catalog)
{
    const ScannedSubject found = subjectAt(typed, begin);
    if (skipBlanks(typed, found.end) < typed.size())
        return {};
    const qsizetype lastName = found.state == ScannedSubject::State::None ? begin : found.lastName;
    if (isAt(typed, lastName, u'['))
        return {};
    FieldPath parent = found.subject.path;
    const QString part = parent.isEmpty()
                             ? typed.sliced(begin).toString()
                             : QString::fromUtf8(parent.takeLast()).append(typed.sliced(found.end));
    const QuerySpan replaces{begin, endOfTypedWord(text, typed.size(), lastName)};
    const QString lead = typed.sliced(begin, lastName - begin).toString();

    enum Rank { Leaf, Map, Deeper, Fact };
    std::array<Completions, 4> ranks;
    if (!parent.isEmpty()) {
        // Use the catalog's spelling of the path, such as `containers` for `Containers[0]`.
        parent = catalog.find(parent).path;
        if (parent.isEmpty())
            return {};
    }
    for (const FieldCatalog::Field &field : catalog.fieldsBelow(parent)) {
        const FieldPath rest = field.path.mid(parent.size());
        const auto fits = [&part](const QByteArray &name) {
            return QString::fromUtf8(name).startsWith(part, Qt::CaseInsensitive);
        };
        if (rest.isEmpty() || !(fits(rest.first()) || fits(rest.last())))
            continue;
        const Rank rank = !fits(rest.first()) ? Deeper : field.hasFields && !wantsMaps ? Map : Leaf;
        ranks[rank] += QueryCompletion{QueryCompletion::Kind::Field, lead + QuerySubject{.path = rest}.text(),
                                       replaces, field};
    }
    for (const QString &fact : factNames()) {
        if (lastName == begin && fact.startsWith(part, Qt::CaseInsensitive))
            ranks[Fact] += QueryCompletion{QueryCompletion::Kind::Fact, fact, replaces};
    }
    const Completions fields = ranks[Leaf] + ranks[Map] + ranks[Deeper];
    return part.isEmpty() ? fields + ranks[Fact] : ranks[Fact] + fields;
}

} // namespace

} // namespace querysyntax

QList<QueryCompletion> completionsAt(const QueryText &text, qsizetype cursor, const FieldCatalog &catalog)
{
    using namespace querysyntax;
    constexpr qsizetype maxCompletions = 50;
    const QString &whole = text.pattern.text;
    QueryText before = text;
    before.pattern.text = whole.first(std::clamp<qsizetype>(cursor, 0, whole.size()));
    const QString &typed = before.pattern.text;
    if (text.pattern.kind != KeyPattern::Kind::Substring || text.isLiteral || whole.size() > Query::mostBytes)
        return {};

    const ParsedCondition parsed = parseCondition(before);
    const bool isAfterHas = std::ranges::any_of(parsed.tokens, [&](const QueryToken &token) {
        return keywordAt(typed, token.span.begin).keyword == Keyword::Has &&
               skipBlanks(typed, token.span.end) == parsed.lastSubject;
    });
    // Offer both field names and values: in `kind = Pod and sta`, "sta" may be a field or part of the value.
    QList<QueryCompletion> found = subjectCompletions(whole, typed, parsed.lastSubject, isAfterHas, catalog);
    if (parsed.openLiteral) {
        const qsizetype begin = parsed.openLiteral->span.begin;
        // Keep trailing spaces in the literal, so that no value is offered while the user goes on to `and`.
        QueryNode comparison = *parsed.openLiteral;
        if (!isQuoteAt(typed, begin))
            comparison.literal = typed.sliced(begin);
        found += valueCompletions(comparison, {begin, endOfTypedWord(whole, typed.size(), begin)}, catalog);
    }
    if (found.size() == 1) {
        const QuerySpan span = found.first().replaces;
        if (found.first().text.compare(whole.sliced(span.begin, span.end - span.begin),
                                       Qt::CaseInsensitive) == 0)
            return {};
    }
    return found.mid(0, maxCompletions);
}

} // namespace etcdscope
