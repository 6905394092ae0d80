// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/document.h"

#include "core/base/utf8.h"
#include "core/text/declaredcharset.h"
#include "core/values/content/configfields.h"
#include "core/values/content/configline.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/content/json/jsoncomments.h"
#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/syntaxdetection.h"
#include "core/values/validation/excuses.h"

#include <QRegularExpression>

#include <utility>

namespace etcdscope {

namespace {

DecodingLimits validationLimits(bool needsTree, const StopToken &stop)
{
    return {.bytes = Document::maxBytes, .items = Document::maxItems, .needsTree = needsTree, .stop = stop};
}

Datum parsedAs(TextSyntax syntax, const QByteArray &text, std::optional<DecodingError> &error,
               const StopToken &stop)
{
    const ValueDecoder &decoder = decoderOfSyntax(syntax);
    Coding coding(text, {}, validationLimits(true, stop));
    Datum tree = decoder.decode(coding);
    error = coding.error;
    if (!error)
        return tree;
    error->step = QString::fromLatin1(decoder.name);
    return {};
}

/// Whether the key names a file such as tsconfig.json, whose readers accept comments and trailing commas.
bool isNamedAsTolerantJson(const QByteArray &key)
{
    static const QRegularExpression names(QStringLiteral(
        R"((?:^|/)(?:[jt]sconfig(?:[-.][^/]*)?|\.vscode/[^/]+|\.?devcontainer|\.babelrc|babel\.config|deno)"
        R"(|typedoc|language-configuration|appsettings(?:\.[^/]*)?|launchSettings)\.json$)"
        R"(|\.(?:code-workspace|code-snippets|babelrc|swcrc)$)"));
    return names.match(QString::fromLatin1(key)).hasMatch();
}

bool isJsonLines(const QByteArray &text)
{
    const QByteArrayList lines = text.trimmed().split('\n');
    return lines.size() > 1 && std::ranges::none_of(lines, [](const QByteArray &line) {
               return !line.trimmed().isEmpty() && checkJson(line);
           });
}

/// Recognizes JSON, XML or YAML by a beginning that leaves no doubt, even if the rest is broken. Else Plain.
TextSyntax unmistakableSyntax(const QByteArray &text)
{
    static const QRegularExpression json(QStringLiteral(
        R"(\A\s*(?:\[\s*)*(?:\{\s*\\*["\x{201c}\x{201d}\x{201e}]|(?<=\[)\s*\\*"[^"\n]*"\s*[,\]]))"));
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

qsizetype countControlBytes(const QByteArray &bytes)
{
    return std::ranges::count_if(bytes, [](uchar c) { return c < ' ' && std::isspace(c) == 0; });
}

/// Whether over 1 in 32 bytes is a control character. In compressed or encrypted data, about 1 in 10 is.
bool hasManyControlBytes(const QByteArray &bytes)
{
    return bytes.size() < 32 * countControlBytes(bytes);
}

/// Whether a value that was detected as binary is really a text with a few invalid bytes. Such a text may
/// also have been detected as protobuf by chance.
bool isDamagedText(const Document &document, const DecodedValue &decoded)
{
    if (decoded.encoding.format != "binary" && decoded.encoding.format != "protobuf")
        return false;
    const QByteArray &bytes = decoded.layers.last();
    if (decoded.encoding.format == "protobuf" && hasManyControlBytes(bytes))
        return false;
    if (syntaxOfKey(document.encoding.key, {}) != TextSyntax::Plain)
        return true;
    const bool isPrintableBinary = countControlBytes(bytes) == 0 && decoded.encoding.format == "binary";
    return isPrintableBinary && (document.isNamedAsFile() || bytes.endsWith('\n') || bytes.startsWith("{\""));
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
    Document document{.encoding = encoding, .syntax = TextSyntax::Notation, .stop = expected.stop};
    if (value.size() > maxBytes) {
        document.error = DecodingError{.problem = DecodingProblem::TooLarge, .mostBytes = maxBytes};
        return document;
    }
    // Unless the user has chosen a format, expect the format and compression of the previous value.
    Encoding used = encoding;
    const Document *const previous = expected.previous;
    if (encoding.format.isEmpty() && previous && previous->isStructured())
        used = previous->encoding.withKeysOf(encoding);
    const bool isExpectedAsText = !used.format.isEmpty() && decoderOf(used.format).isText;
    if (isExpectedAsText && used.format != "text")
        used.format = "text";

    DecodedValue decoded = decodeValue(value, used, validationLimits(false, expected.stop));
    const ValueDecoder &decoder = decoderOf(decoded.encoding.format);
    document.encoding = decoded.encoding;
    const bool hasContent = decoded.isUnwrapped() && !decoded.decryptionProblem;
    const bool hasText =
        hasContent && (decoder.isText || (used.format.isEmpty() && isDamagedText(document, decoded)));
    if (!hasText) {
        document.tree = std::move(decoded.datum);
        document.error = decoded.error;
        return document;
    }
    document.text = expected.shownText.value_or(decoded.layers.last());
    if (encoding.format.isEmpty())
        document.chooseSyntax(expected, decoder.isText ? decoder.syntax : TextSyntax::Plain);
    else
        document.syntax = decoderOf(encoding.format).syntax;
    const bool mayHaveBadByte = !decoder.isText || decoded.error || isConfigSyntax(document.syntax);
    if (!(mayHaveBadByte && document.failsOnBadByte(expected)) && document.tree.isScalar())
        document.parse(expected);
    document.encoding.format = decoderOfSyntax(document.syntax).id;
    return document;
}

/// Sets `syntax`. Also sets `tree` if the text had to be parsed to find the syntax.
void Document::chooseSyntax(const Expectation &expected, TextSyntax detected)
{
    const Document *const previous = expected.previous;
    syntax = previous && previous->isStructured() ? previous->syntax : syntaxOfKey(encoding.key, text);
    if (syntax != TextSyntax::Plain)
        return;
    const bool followsSiblings = !(previous && !previous->text.isEmpty()) && !isNamedAsFile();
    syntax = detected != TextSyntax::Plain ? detected : unmistakableSyntax(text);
    if (syntax == TextSyntax::Plain) {
        DecodedValue config = withConfigFields({{"text"}, {text}}, validationLimits(true, stop));
        syntax = decoderOf(config.encoding.format).syntax;
        tree = std::move(config.datum);
    }
    // The syntax of the other keys in the folder overrides one that was only guessed from the content. The
    // guess can be wrong: broken TOML is often valid INI.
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
    if (syntax == TextSyntax::Plain || (text.isEmpty() && expected.isStored))
        return;
    tree = parsedAs(syntax, text, error, stop);
    if (error && syntax == TextSyntax::Json)
        parseTolerantJson(expected);
    if (error)
        classifyParseError(!(previous && previous->isStructured()));
}

void Document::parseTolerantJson(const Expectation &expected)
{
    const Document *const previous = expected.previous;
    const bool wasValid = previous && previous->isStructured();
    const CheckMode mode = expected.mode;
    const bool isJsonc =
        encoding.key.endsWith(".jsonc") || (!mode.isStrict && isNamedAsTolerantJson(encoding.key));
    const bool isTolerant = wasValid ? previous->hasComments : expected.isStored || previous;
    const bool isFile = mode.isFile && !wasValid;
    if (isJsonc || ((isTolerant || isFile) && !mode.isStrict)) {
        // Parse leniently only if the text has comments, the previous value was lenient JSON, or the key
        // names JSONC. A trailing comma alone is the most common typo, so it stays an error. In an imported
        // or checked file, so does a comma before a commented-out last member.
        const QByteArray bare = withoutJsonComments(text, isJsonc || isTolerant);
        hasComments = bare.count('/') != text.count('/') || wasValid || isJsonc;
        if (hasComments)
            tree = parsedAs(syntax, bare, error, stop);
    }
    const bool mayBeLines = !wasValid && !(isFile && mode.isStrict && encoding.key.endsWith(".json"));
    if (error && mayBeLines && error->problem == DecodingProblem::TrailingContent && isJsonLines(text))
        error.reset();
}

/// Sets `error` and returns true if the text is not UTF-8, or has a NUL and is not plain text.
bool Document::failsOnBadByte(const Expectation &expected)
{
    const qsizetype invalid = firstInvalidUtf8(text);
    const qsizetype at = invalid >= 0 ? invalid : text.indexOf('\0');
    if (at < 0 || (invalid < 0 && syntax == TextSyntax::Plain))
        return false;
    std::optional<DeclaredCharset> declared;
    if (syntax == TextSyntax::Xml && (invalid >= 0 || at < 2)) // UTF-16 has a NUL in its first two bytes
        declared = DeclaredCharset::ofXml(text);
    else if (syntax == TextSyntax::Properties && invalid >= 0)
        declared = DeclaredCharset{Charset::Latin1}; // Java reads properties files as Latin-1
    const bool isOtherBytes = invalid >= 0 || declared;
    error = errorInText(isOtherBytes ? DecodingProblem::InvalidUtf8 : DecodingProblem::ControlCharacter, at,
                        text);
    error->step = QString::fromLatin1(decoderOfSyntax(syntax).name);
    const bool isSyntaxGuessed = !std::exchange(tree, {}).isScalar();
    const bool needsUtf8 = !isSyntaxGuessed && syntax != TextSyntax::Plain && syntax != TextSyntax::Ini;
    // Do not call a stored value with many control bytes broken: it may be encrypted or compressed.
    const bool isStoredBinary = expected.isStored && invalid >= 0 && hasManyControlBytes(text);
    isUnsupported = declared || isStoredBinary || (invalid >= 0 && !needsUtf8);
    if (declared && declared->known && !isSyntaxGuessed && !isStoredBinary)
        findErrorInCharset(*declared->known);
    return true;
}

/// Parses the text again after converting it from `charset`. A syntax error found that way replaces `error`.
void Document::findErrorInCharset(Charset charset)
{
    const Recoded utf8 = recodeToUtf8(text, charset);
    if (!utf8.ok())
        return;
    Document converted{.encoding = encoding, .text = utf8.bytes, .syntax = syntax, .stop = stop};
    converted.parse({});
    if (!converted.error || converted.isTemplate)
        return;
    error = converted.error;
    error->offset = recodeFromUtf8(utf8.bytes.left(error->offset), charset).bytes.size();
    isUnsupported = false;
}

/// Sets `isUnsupported` or `isTemplate` if `error` comes from syntax that our parser lacks, or from a
/// placeholder. If a real error follows later in the text, that one replaces `error`.
void Document::classifyParseError(bool mayBeTemplate)
{
    QByteArray tried = text;
    const auto solves = [this, &tried](const QByteArray &other) {
        if (other == tried)
            return false;
        const std::optional<DecodingError> next = parseErrorOf(other);
        if (next && next->offset > error->offset) {
            const DecodingError place = errorInText(next->problem, next->offset, text);
            error = next;
            error->line = place.line;
            error->column = place.column;
            tried = other;
        }
        return !next;
    };
    isUnsupported = (syntax == TextSyntax::Yaml && solves(withoutNewerYaml(text))) ||
                    (syntax == TextSyntax::Env && solves(withoutShellSyntax(text)));
    if (isUnsupported)
        error->problem = DecodingProblem::Malformed;
    const auto namesKey = [this](const char *extension) { return encoding.key.endsWith(extension); };
    isTemplate = mayBeTemplate && !isUnsupported &&
                 (std::ranges::any_of(std::array{".in", ".tmpl", ".tpl", ".template", ".j2"}, namesKey) ||
                  solves(withoutPlaceholders(tried)) || mayFailAsTemplate(text, syntax, error->offset));
}

std::optional<DecodingError> Document::parseErrorOf(const QByteArray &other) const
{
    std::optional<DecodingError> found;
    (void)parsedAs(syntax, hasComments ? withoutJsonComments(other) : other, found, stop);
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
    const bool isBare = (hasOnlyStringValues() || syntax == TextSyntax::Yaml) &&
                        tokenOf(part).size() == qsizetype(part.text.size());
    if (!isBare || part.text.size() > 32)
        return Type::String;
    const QByteArray word = part.bytes().toLower();
    if (word == "true" || word == "false")
        return Type::Boolean;
    // In plain text, "yes" is a string, as in Go. A version such as "1.2.3" gets the type Unknown, so that
    // replacing the number 1.2 with it is not reported as a change of type.
    if (syntax == TextSyntax::Plain)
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
