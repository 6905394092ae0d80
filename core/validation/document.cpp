// SPDX-License-Identifier: Apache-2.0
#include "core/validation/document.h"

#include "core/values/configfields.h"
#include "core/values/configline.h"
#include "core/values/formats/yaml.h"
#include "core/values/jsonscanner.h"
#include "core/values/syntaxdetection.h"

#include <QRegularExpression>

namespace etcdscope {

namespace {

DecodingLimits validationLimits(bool needsTree)
{
    return {.bytes = Document::maxBytes, .items = Document::maxItems, .needsTree = needsTree};
}

Datum parsedAs(TextSyntax syntax, const QByteArray &text, std::optional<DecodingError> &error)
{
    const ValueDecoder &decoder = decoderOfSyntax(syntax);
    Coding coding(text, {}, validationLimits(true));
    Datum tree = decoder.decode(coding);
    error = coding.error;
    if (!error)
        return tree;
    error->step = QString::fromLatin1(decoder.name);
    return {};
}

/// Replaces comments and trailing commas with spaces, so that all offsets stay.
QByteArray withoutJsonComments(QByteArray text)
{
    qsizetype comma = -1;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const char c = text[at];
        const QByteArrayView rest = QByteArrayView(text).sliced(at);
        if (rest.startsWith("//") || (rest.startsWith("/*") && rest.indexOf("*/", 2) > 0)) {
            const qsizetype size = rest[1] == '/' ? rest.indexOf('\n') : rest.indexOf("*/", 2) + 2;
            const qsizetype end = size < 0 ? text.size() : at + size;
            std::replace_if(
                text.begin() + at, text.begin() + end, [](char one) { return one != '\n'; }, ' ');
            at = end - 1;
        } else if (c == '"') {
            for (++at; at < text.size() && text[at] != '"';)
                at += text[at] == '\\' ? 2 : 1;
            comma = -1;
        } else if (uchar(c) > ' ') {
            if (comma >= 0 && (c == '}' || c == ']'))
                text[comma] = ' ';
            comma = c == ',' ? at : -1;
        }
    }
    return text;
}

bool isJsonLines(const QByteArray &text)
{
    const QByteArrayList lines = text.trimmed().split('\n');
    return lines.size() > 1 && std::ranges::none_of(lines, [](const QByteArray &line) {
               return !line.trimmed().isEmpty() && checkJson(line);
           });
}

/// A statement of Go, Jinja or ERB may break any later line. A variable only matters where the error is.
bool mayFailAsTemplate(const QByteArray &text, qsizetype errorOffset)
{
    static const QRegularExpression statement(
        QStringLiteral(R"(\{\{-?\s*[\w.$(/][^\n]*?\}\}|\{%[^\n]*?%\}|<%[^\n]*?%>)"));
    static const QRegularExpression variable(QStringLiteral(R"(^.?(?:\$[{(]?\w|@\w[\w.]*@|%\(?\w+[%)]))"));
    const qsizetype before = std::max<qsizetype>(0, errorOffset - 1);
    return variable.match(QString::fromUtf8(text.mid(before, 80))).hasMatch() ||
           ((text.contains("{{") || text.contains('%')) &&
            statement.match(QString::fromUtf8(text)).hasMatch());
}

/// The syntax of a text whose beginning leaves no doubt, even if the rest is broken.
TextSyntax unmistakableSyntax(const QByteArray &text)
{
    static const QRegularExpression json(
        QStringLiteral(R"(\A\s*(?:\[\s*)*(?:\{\s*["\x{201c}\x{201d}\x{201e}]|(?<=\[)\s*"[^"\n]*"\s*[,\]]))"));
    static const QRegularExpression nestedYaml(QStringLiteral(
        R"(\A(?:(?:#.*|---|\h*)\r?\n)*+(?:[-\w.]+: .*\n)*+[-\w.]+:\h*\r?\n\h+(?:- |[-\w.]+:\s))"));
    if (std::ranges::none_of(text, [](char c) { return c == '{' || c == '[' || c == '<' || c == '\n'; }))
        return TextSyntax::Plain;
    const QString start = QString::fromUtf8(text.left(4096));
    return json.match(start).hasMatch()               ? TextSyntax::Json
           : start.startsWith(QLatin1String("<?xml")) ? TextSyntax::Xml
           : nestedYaml.match(start).hasMatch()       ? TextSyntax::Yaml
                                                      : TextSyntax::Plain;
}

} // namespace

bool Document::isNamedAsFile() const
{
    static const QRegularExpression extension(
        QStringLiteral(R"(\.(?:txt|md|sh|pem|crt|key|conf|cfg|html|csv|lua|sql|in|tmpl|tpl|j2)$)"));
    return extension.match(QString::fromLatin1(encoding.key.right(6))).hasMatch();
}

Document Document::read(const QByteArray &value, const Encoding &encoding, const Expectation &expected)
{
    Document document{.encoding = encoding, .syntax = TextSyntax::Notation};
    if (value.size() > maxBytes) {
        document.error = DecodingError{.problem = DecodingProblem::TooLarge, .mostBytes = maxBytes};
        return document;
    }
    // An edit keeps the wrappers and the binary format of the previous value.
    Encoding used = encoding;
    const Document *const previous = expected.previous;
    if (encoding.format.isEmpty() && previous && previous->isStructured())
        used = previous->encoding.withKeysOf(encoding);
    const bool isExpectedAsText = !used.format.isEmpty() && decoderOf(used.format).isText;
    if (isExpectedAsText && used.format != "text")
        used.format = "text";

    DecodedValue decoded = decodeValue(value, used, validationLimits(false));
    const ValueDecoder &decoder = decoderOf(decoded.encoding.format);
    document.encoding = decoded.encoding;
    if (!decoder.isText || !decoded.isUnwrapped() || decoded.decryptionProblem) {
        document.tree = std::move(decoded.datum);
        document.error = decoded.error;
        return document;
    }
    document.text = expected.shownText.value_or(decoded.layers.last());
    if (encoding.format.isEmpty())
        document.chooseSyntax(expected, decoder.syntax);
    else
        document.syntax = decoderOf(encoding.format).syntax;
    if (document.tree.isScalar())
        document.parse(expected);
    document.encoding.format = decoderOfSyntax(document.syntax).id;
    return document;
}

/// Also sets `tree` if the text had to be parsed for the choice.
void Document::chooseSyntax(const Expectation &expected, TextSyntax detected)
{
    const Document *const previous = expected.previous;
    syntax = previous && previous->isStructured() ? previous->syntax : syntaxOfKey(encoding.key, text);
    if (syntax != TextSyntax::Plain)
        return;
    const bool followsSiblings = !(previous && !previous->text.isEmpty()) && !isNamedAsFile();
    syntax = detected != TextSyntax::Plain ? detected : unmistakableSyntax(text);
    if (syntax == TextSyntax::Plain) {
        DecodedValue config = withConfigFields({{"text"}, {text}}, validationLimits(true));
        syntax = decoderOf(config.encoding.format).syntax;
        tree = std::move(config.datum);
    }
    // A guess gives way to the siblings: broken TOML is often valid INI.
    const bool isGuess =
        syntax == TextSyntax::Plain || (isConfigSyntax(syntax) && isConfigSyntax(expected.ofSiblings));
    if (isGuess && followsSiblings && expected.ofSiblings != TextSyntax::Plain &&
        expected.ofSiblings != syntax) {
        syntax = expected.ofSiblings;
        isFromSiblings = true;
        tree = {};
    }
}

void Document::parse(const Expectation &expected)
{
    const Document *const previous = expected.previous;
    const bool wasValid = previous && previous->isStructured();
    if (syntax == TextSyntax::Plain || (text.isEmpty() && expected.isStored))
        return;
    tree = parsedAs(syntax, text, error);
    if (error && syntax == TextSyntax::Json) {
        const bool allowsComments = wasValid ? previous->hasComments : expected.isStored || previous;
        if (allowsComments || encoding.key.endsWith(".jsonc")) {
            // A trailing comma alone is the most common slip, and no sign of a tolerant reader.
            const QByteArray bare = withoutJsonComments(text);
            hasComments = bare.count('/') != text.count('/') || wasValid;
            if (hasComments)
                tree = parsedAs(syntax, bare, error);
        }
        if (error && !wasValid && error->problem == DecodingProblem::TrailingContent && isJsonLines(text))
            error.reset();
    }
    const auto namesKey = [this](const char *extension) { return encoding.key.endsWith(extension); };
    isTemplate = error && !wasValid &&
                 (std::ranges::any_of(std::array{".in", ".tmpl", ".tpl", ".template", ".j2"}, namesKey) ||
                  mayFailAsTemplate(text, error->offset));
}

std::optional<DecodingError> Document::errorOf(const QByteArray &other) const
{
    std::optional<DecodingError> found;
    (void)parsedAs(syntax, hasComments ? withoutJsonComments(other) : other, found);
    return found;
}

QByteArrayView Document::tokenOf(const Datum &part) const
{
    const bool isInText = part.begin <= part.end && part.end <= text.size();
    return isInText ? QByteArrayView(text).sliced(part.begin, part.end - part.begin) : QByteArrayView();
}

Problem::Type Document::typeOf(const Datum &part) const
{
    using Type = Problem::Type;
    if (part.kind == Datum::Kind::Map || part.kind == Datum::Kind::List)
        return syntax == TextSyntax::Xml       ? Type::Unknown
               : part.kind == Datum::Kind::Map ? Type::Object
                                               : Type::List;
    if (part.isNumber() || part.kind == Datum::Kind::Boolean)
        return part.isNumber() ? Type::Number : Type::Boolean;
    if (part.kind != Datum::Kind::Text || part.text.find("${") != std::string::npos ||
        part.text.find("{{") != std::string::npos)
        return Type::Unknown;
    const bool isBare =
        (isUntyped() || syntax == TextSyntax::Yaml) && tokenOf(part).size() == qsizetype(part.text.size());
    if (!isBare || part.text.size() > 32)
        return Type::String;
    const QByteArray word = part.bytes().toLower();
    if (word == "true" || word == "false")
        return Type::Boolean;
    if (syntax == TextSyntax::Plain) // Go reads no "yes" as a boolean, but "1.2.3" may follow "1.2"
        return word.count('.') > 1 && looksTyped(word) ? Type::Unknown : Type::String;
    return word.startsWith('$') || looksTyped(word) ? Type::Unknown : Type::String;
}

Problem Document::problemAt(Problem::Kind kind, qsizetype begin, qsizetype end) const
{
    if (!isText())
        return {.kind = kind};
    const DecodingError place = errorInText({}, std::min(begin, text.size()), text);
    return {.kind = kind, .begin = begin, .end = end, .line = place.line, .column = place.column};
}

} // namespace etcdscope
