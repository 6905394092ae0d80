// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/validator.h"

#include "core/values/content/errorcauses.h"
#include "core/values/content/formats/configtext.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/syntaxdetection.h"
#include "core/values/content/valuetext.h"
#include "core/values/validation/characterchecks.h"
#include "core/values/validation/conflictmarkers.h"
#include "core/values/validation/document.h"
#include "core/values/validation/fieldchecks.h"

#include <QVarLengthArray>

namespace etcdscope {

namespace {

/// The fast path: whether this is a JSON object that certainly passes all checks. It builds no tree.
bool isCleanJson(const QByteArray &value)
{
    constexpr qsizetype maxOpenNames = 64;
    if (!value.startsWith('{') || value.size() > Document::maxBytes)
        return false;
    QVarLengthArray<QByteArrayView, maxOpenNames> names; // the open objects' names; "" begins each object
    JsonScanner scanner(value);
    JsonScanner::Event event{};
    while ((event = scanner.next()) == JsonScanner::Event::Token) {
        const JsonToken &token = scanner.token();
        const QByteArrayView text = QByteArrayView(value).sliced(token.offset, token.length);
        if (scanner.depth() >= DecodingLimits::depth || names.size() == maxOpenNames)
            return false;
        if (token.type == JsonTokenType::ObjectStart) {
            names.append({});
        } else if (token.type == JsonTokenType::ObjectEnd) {
            while (!names.last().isEmpty())
                names.removeLast();
            names.removeLast();
        } else if (token.type == JsonTokenType::Name || token.type == JsonTokenType::String) {
            if (text[1] == ' ' || text[text.size() - 2] == ' ' ||
                std::ranges::any_of(text, [](uchar c) { return c >= 0x7f; }))
                return false;
            if (token.type == JsonTokenType::String)
                continue;
            for (qsizetype i = names.size() - 1; !names[i].isEmpty(); --i) {
                if (names[i] == text)
                    return false;
            }
            if (text.contains('\\'))
                return false;
            names.append(text);
        }
    }
    return event == JsonScanner::Event::End;
}

bool expectsJsonOrNothing(const Encoding &encoding)
{
    return encoding.isBare("json") ||
           (encoding.isAutomatic() && syntaxOfKey(encoding.key, {}) <= TextSyntax::Json);
}

std::optional<ProblemFix> commaFix(const Document &document)
{
    const DecodingError &error = *document.error;
    if (document.syntax != TextSyntax::Json || error.offset >= document.text.size())
        return std::nullopt;
    qsizetype end = error.offset;
    while (end > 0 && uchar(document.text[end - 1]) <= ' ')
        --end;
    const char found = document.text[error.offset];
    if (end > 0 && document.text[end - 1] == ',' && (found == '}' || found == ']'))
        return ProblemFix{ProblemFix::Action::RemoveComma, end - 1, end};
    if (error.problem == DecodingProblem::ExpectedComma && found == '"' && end < error.offset)
        return ProblemFix{ProblemFix::Action::AddComma, end, end, ","};
    return std::nullopt;
}

/// Repairs JSON such as {\"a\":1}, whose quotes were escaped for a shell that then kept the backslashes.
/// Backslashes that are not before a quote stay, because shells differ in whether they need escaping.
std::optional<ProblemFix> backslashFix(const Document &document)
{
    const QByteArray rest = document.text.mid(document.error->offset);
    const qsizetype perQuote = rest.indexOf('"');
    if (document.syntax != TextSyntax::Json || perQuote <= 0 || rest.left(perQuote).count('\\') != perQuote)
        return std::nullopt;
    ProblemFix fix{ProblemFix::Action::Remove, document.error->offset, document.text.size()};
    qsizetype backslashes = 0;
    for (const char c : rest) {
        if (c == '"') // a quote inside a string keeps JSON's own backslash
            fix.text.chop(backslashes - backslashes / (perQuote + 1));
        backslashes = c == '\\' ? backslashes + 1 : 0;
        fix.text += c;
    }
    return document.parseErrorOf(fix.appliedTo(document.text)) ? std::nullopt : std::optional(fix);
}

Problem problemOfError(const Document &document)
{
    using enum DecodingProblem;
    const DecodingError &error = *document.error;
    const bool exceedsLimit =
        error.problem == TooLarge || error.problem == TooDeep || error.problem == Repetitive;
    const bool lacksKeyOrSchema = error.problem == Encrypted || error.problem == NoSchema;
    if (document.isTemplate || document.isUnsupported || exceedsLimit || lacksKeyOrSchema)
        return {.kind = Problem::Kind::NotChecked, .error = error, .isTemplate = document.isTemplate};
    Problem problem = document.problemAt(Problem::Kind::Syntax, error.offset, error.offset + 1);
    problem.error = error;
    problem.isFromSiblings = document.isFromSiblings;
    if (!document.isText())
        return problem;
    if (error.problem == DuplicateField) {
        problem.kind = Problem::Kind::DuplicateKey;
        problem.field =
            shownFieldName(std::exchange(problem.error.detail, {}).section(u'.', -1).toStdString());
        return problem;
    }
    problem.fix = backslashFix(document);
    if (problem.fix) {
        problem.character = U'\\';
        return problem;
    }
    problem.fix = commaFix(document);
    nameCauseOfError(problem.error, document.text);
    const std::optional<Problem> cause = characterBehindError(document);
    return cause && !document.encoding.ignoredChecks.contains(checkId(cause->kind)) ? *cause : problem;
}

/// Returns the fields of the folder's other keys if they cover at least half of our top-level names, or null.
const Shape *shapeIfAlike(const Siblings &siblings, const Document &document)
{
    const Shape *const shape = siblings.shape();
    const Datum &map = document.tree;
    if (!shape || map.kind != Datum::Kind::Map)
        return nullptr;
    size_t known = 0;
    for (size_t i = 0; i < map.items.size(); i += 2)
        known += shape->member(map.items[i].text) || shape->findNearMiss(map.items[i].text, map) ? 1 : 0;
    return 4 * known >= map.items.size() ? shape : nullptr;
}

Datum wholeScalar(const Document &document)
{
    const QByteArrayView word = QByteArrayView(document.text).trimmed();
    const qsizetype begin = word.isEmpty() ? 0 : word.data() - document.text.constData();
    return placed(inferredScalar(word), begin, begin + word.size());
}

Problems problemsOf(const Document &document, const Document *previous, const Siblings &siblings)
{
    if (const std::optional<Problem> conflict = findConflictMarker(document))
        return {*conflict};
    if (document.error)
        return {problemOfError(document)};
    if (document.encoding.format == "kubernetes") // skip the field checks, which its decoder has done
        return {};
    if (document.syntax != TextSyntax::Plain) {
        Shape shape;
        if (previous && previous->isStructured())
            shape.add(*previous, previous->tree);
        return checkFields(document, {shape.types != 0 ? &shape : nullptr, shapeIfAlike(siblings, document)});
    }
    Problems problems = checkPlainText(document);
    const bool mayEndLine = previous ? previous->text.endsWith('\n')
                                     : siblings.endWithLineFeed() || document.isNamedAsFile() ||
                                           document.text.trimmed().contains(' ');
    if (mayEndLine)
        problems.removeIf(
            [](const Problem &problem) { return problem.character == U'\n' && !problem.isLeading; });
    if (previous && previous->syntax == TextSyntax::Plain && problems.isEmpty()) {
        if (const auto changed =
                checkType(document, wholeScalar(document), previous->typeOf(wholeScalar(*previous))))
            problems += *changed;
    }
    return problems;
}

Problems withoutIgnored(Problems problems, const Encoding &encoding)
{
    if (!encoding.ignoredChecks.isEmpty())
        problems.removeIf([&encoding](const Problem &problem) {
            return encoding.ignoredChecks.contains(checkId(problem.kind));
        });
    return problems;
}

/// Drops all duplicate-key problems if the key has an unknown extension and some name appears three times.
/// Such a file only resembles one of our formats, and repeats names to build lists.
void removeIntendedRepeats(Problems &problems, const Encoding &encoding)
{
    const auto isRepeat = [](const Problem &one) { return one.kind == Problem::Kind::DuplicateKey; };
    const auto isThird = [&](const Problem &one) {
        return isRepeat(one) && std::ranges::count_if(std::as_const(problems), [&one](const Problem &other) {
                                    return other.firstLine == one.firstLine && other.field == one.field;
                                }) > 1;
    };
    if (std::ranges::any_of(std::as_const(problems), isThird) && encoding.format.isEmpty() &&
        encoding.key.lastIndexOf('.') > encoding.key.lastIndexOf('/') &&
        syntaxOfKey(encoding.key, {}) == TextSyntax::Plain)
        problems.removeIf(isRepeat);
}

/// Clears `isNew` of the problems that the previous value has too. Each of its `known` problems matches one
/// problem of the same kind and field. Line numbers are not compared, because an edit moves lines.
void markKnownProblems(Problems &problems, Problems known)
{
    const auto identity = [](const Problem &one) {
        return std::tie(one.kind, one.field, one.character, one.isLeading);
    };
    for (Problem &problem : problems) {
        const auto same = std::ranges::find(std::as_const(known), identity(problem), identity);
        problem.isNew = same == known.cend();
        if (!problem.isNew)
            known.erase(same);
    }
}

} // namespace

void Siblings::add(const QByteArray &value, const Encoding &encoding)
{
    constexpr qsizetype maxSiblingBytes = 256 * 1024;
    if (isFull() || value.isEmpty() || value.size() > maxSiblingBytes)
        return;
    const Document document = Document::read(value, encoding, {.isStored = true});
    const bool isBareText = document.isText() && document.encoding.wrappers.isEmpty();
    const TextSyntax syntax = isBareText ? document.syntax : TextSyntax::Plain;
    m_isMixed = m_isMixed || (m_count > 0 && syntax != m_syntax);
    m_syntax = syntax;
    ++m_count;
    m_lineFeeds += value.endsWith('\n') ? 1 : 0;
    if (document.isStructured()) {
        const auto shape = std::make_shared<Shape>(m_shape ? *m_shape : Shape());
        shape->add(document, document.tree);
        m_shape = shape;
    }
}

ValidationResult validate(const Validation &write, const StopToken &stop)
{
    const Encoding &encoding = write.encoding;
    const bool hasContext = write.previous || write.siblings.shape() || write.shownText;
    if (!hasContext && expectsJsonOrNothing(encoding) && isCleanJson(write.value))
        return {.syntax = TextSyntax::Json};
    const bool isUnchanged = write.previous == write.value;
    if (write.previous && !isUnchanged) {
        if (const std::optional<DecodingError> damage =
                objectDamageOf(*write.previous, write.value, encoding))
            return {{{.line = damage->line, .column = damage->column, .error = *damage}},
                    TextSyntax::Notation};
    }
    std::optional<Document> previous;
    if (write.previous && !isUnchanged)
        previous = Document::read(*write.previous, encoding, {.isStored = true, .stop = stop});
    const Document *const before = previous ? &*previous : nullptr;
    const Siblings siblings = isUnchanged ? Siblings() : write.siblings;
    const Document document = Document::read(
        write.value, encoding, {before, siblings.syntax(), isUnchanged, write.shownText, write.mode, stop});
    if (stop.isStopped())
        return {};
    Problems problems = withoutIgnored(problemsOf(document, before, siblings), encoding);
    if (!problems.isEmpty() && write.previous)
        markKnownProblems(problems, before ? problemsOf(*before, nullptr, {}) : problems);
    if (document.syntax != TextSyntax::Json)
        removeIntendedRepeats(problems, encoding);
    for (Problem &problem : problems) { // an edit may have moved a mask into a name
        for (QString *const quoted : {&problem.field, &problem.error.detail}) {
            if (isKeptSecret(quoted->toUtf8(), encoding))
                quoted->clear();
        }
    }
    std::ranges::stable_sort(problems, {}, &Problem::begin);
    return {problems, document.syntax};
}

Problems storedProblems(const QByteArray &value, const Encoding &encoding)
{
    return checkedProblems(value, encoding, {});
}

bool hasSyntaxError(const QByteArray &value, const Encoding &encoding)
{
    return std::ranges::count(storedProblems(value, encoding), Problem::Kind::Syntax, &Problem::kind) > 0;
}

Problems checkedProblems(const QByteArray &value, const Encoding &encoding, CheckMode mode,
                         const StopToken &stop)
{
    if (mode.isFile)
        return validate({.value = value, .encoding = encoding, .mode = mode}, stop).problems;
    if (value.isEmpty() || (expectsJsonOrNothing(encoding) && isCleanJson(value)))
        return {};
    return validate({.value = value, .encoding = encoding, .previous = value, .mode = mode}, stop).problems;
}

} // namespace etcdscope
