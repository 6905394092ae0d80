// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/ruledvalue.h"

#include "core/base/utf8.h"
#include "core/keys/query/fields/fieldfinder.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/values/content/configfields.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/secrets/secret.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <span>

namespace etcdscope {

namespace {

template<class Visit>
void visitIgnoredFields(const DecodedValue &value, const IgnoreRules &rules, Visit visit)
{
    FieldTree tree;
    tree.read(value.datum, value.encoding.format == "xml");
    for (const FieldPath &path : rules.fields) {
        FieldFinder finder(path);
        for (const quint32 at : finder.find(tree, false))
            visit(path, tree[at]);
    }
}

/// Parses the text that the editor shows for a binary format, so that the tree has offsets in that text.
Datum treeOfText(const ValueText &shown)
{
    Coding coding(shown.text);
    Datum tree = shown.syntax == TextSyntax::Notation ? parseNotation(coding)
                                                      : decoderOfSyntax(shown.syntax).decode(coding);
    return coding.ok() ? std::move(tree) : Datum();
}

bool quotesEmptyText(TextSyntax syntax)
{
    using enum TextSyntax;
    return syntax == Json || syntax == Yaml || syntax == Toml || syntax == Notation;
}

} // namespace

/// Finds the spans of the ignored fields and secrets in one value's text. They may overlap.
class RuledValue::Finder
{
public:
    const ValueText &shown;
    const IgnoreRules &rules;
    std::vector<SecretSpan> secrets = {};
    std::set<const Datum *> fields = {};
    std::vector<Part> parts = {};
    std::vector<Member> members = {};

    /// Adds `node` and its children to `members`, and the ignored fields and secrets among them to `parts`.
    void collectMembersAndIgnoredParts(const Datum &node, Part place, bool isIgnored)
    {
        isIgnored = isIgnored || fields.contains(&node);
        place.span = {node.begin, node.end};
        while (place.span.end > node.begin &&
               QByteArrayView(" \r\n").contains(shown.text[place.span.end - 1]))
            --place.span.end; // trim the white space that a YAML block has up to the next token
        const bool hasName = place.nameBegin >= 0;
        const qsizetype begin = hasName ? place.nameBegin : place.span.begin;
        members.push_back({place.id, {begin, std::max(begin, place.span.end)}, hasName, node.text});
        if (isIgnored && (node.isScalar() || (!place.isSecret && hasContiguousText(node)))) {
            place.datum = node;
            return parts.push_back(std::move(place));
        }
        if (node.isScalar())
            return addSecrets(node, place);
        const bool isMap = node.kind == Datum::Kind::Map;
        const Datum *const kind = rules.secrets ? node.find("kind") : nullptr;
        for (size_t i = isMap ? 1 : 0; i < node.items.size(); i += isMap ? 2 : 1) {
            const QByteArray name = isMap ? node.items[i - 1].bytes() : QByteArray();
            const bool isSecretData =
                kind && kind->text == "Secret" && (name == "data" || name == "stringData");
            const bool isCopyOfSecret = rules.secrets && name.endsWith("/last-applied-configuration") &&
                                        looksLikeSecret(node.items[i].bytes());
            const bool isData = isSecretData || isCopyOfSecret;
            collectMembersAndIgnoredParts(
                node.items[i],
                {.field = place.field + (isMap && !place.field.isEmpty() ? "." : "") + name,
                 .id = place.id + '\n' + (isMap ? name : labelOf(node, i)),
                 .isSecret = place.isSecret || isData,
                 .nameBegin = isMap ? qsizetype(node.items[i - 1].begin) : -1},
                isIgnored || isData);
        }
    }

    /// Adds a secret that is only a piece of a string or comment. Its id includes the word before it, such as
    /// `password=`, to find the same secret on the other side.
    void addEmbeddedSecret(SecretSpan span, const Part &place)
    {
        const QByteArray &text = shown.text;
        qsizetype begin = span.begin;
        for (const bool isWord : {false, true}) {
            while (begin > place.span.begin && isWordByte(text[begin - 1]) == isWord)
                --begin;
        }
        parts.push_back({span, place.field, place.id + '\n' + text.sliced(begin, span.begin - begin), true});
    }

private:
    /// Whether the node's span covers all of its content. The span of an INI or TOML section is only its
    /// heading, and repeated XML elements may have other elements between them.
    [[nodiscard]] bool hasContiguousText(const Datum &node) const
    {
        if (shown.syntax == TextSyntax::Toml)
            return shown.text.mid(node.begin, 2) != "[[" && node.kind == Datum::Kind::List;
        return shown.syntax != TextSyntax::Ini && shown.syntax != TextSyntax::Xml;
    }

    [[nodiscard]] std::span<const SecretSpan> secretsOf(const Datum &node) const
    {
        const auto first = std::ranges::upper_bound(secrets, qsizetype(node.begin), {}, &SecretSpan::end);
        return {first,
                std::ranges::lower_bound(first, secrets.end(), qsizetype(node.end), {}, &SecretSpan::begin)};
    }

    void addSecrets(const Datum &node, const Part &place)
    {
        const char first = node.begin < node.end ? shown.text[node.begin] : '\0';
        const qsizetype quotes = first == '"' || first == '\'' ? 1 : 0;
        for (const SecretSpan span : secretsOf(node)) {
            // Test whether the secret is the whole scalar, apart from the quotes and blanks around it.
            const auto isBlank = [this](qsizetype begin, qsizetype end) {
                return asStdView(shown.text).find_first_not_of(" \t\r\n\"'|", size_t(begin)) >= size_t(end);
            };
            if (isBlank(place.span.begin, span.begin) && isBlank(span.end, place.span.end))
                return parts.push_back({place.span, place.field, place.id, true, -1, node});
            // The id includes the quote and the indentation, because the secret's bytes can only be copied to
            // a place with the same quoting and indentation.
            const bool hasLines = shown.text.sliced(span.begin, span.end - span.begin).contains('\n');
            const qsizetype indent = hasLines ? span.begin - shown.text.lastIndexOf('\n', span.begin) : 0;
            addEmbeddedSecret(span, {place.span, place.field, place.id + QByteArray(quotes + indent, first)});
        }
    }

    /// Identifies a list item across both sides, where its position may differ. The label is the item's
    /// `name` or `id`, or else its other strings, and only without these its position.
    [[nodiscard]] QByteArray labelOf(const Datum &list, size_t index) const
    {
        const auto textOf = [this](const Datum *member) {
            const bool isUsable = member && !fields.contains(member) && secretsOf(*member).empty();
            return isUsable && member->isScalar() ? QByteArray(member->bytes() + ' ') : QByteArray();
        };
        const Datum &item = list.items[index];
        QByteArray label = textOf(item.find("name")) + textOf(item.find("id")) +
                           textOf(findField(item, {"metadata", "name"}));
        const bool usesStrings = label.isEmpty() && item.kind == Datum::Kind::Map && list.items.size() > 1;
        for (size_t i = 1; usesStrings && i < item.items.size(); i += 2)
            label += item.items[i].kind == Datum::Kind::Text ? textOf(&item.items[i]) : QByteArray();
        return label.isEmpty() ? QByteArray::number(index) + '/' + QByteArray::number(list.items.size())
                               : label + textOf(item.find("kind"));
    }
};

RuledValue::RuledValue(const QByteArray &value, const Encoding &encoding, const Encoding &ofOtherSide,
                       const IgnoreRules &rules)
{
    DecodedValue decoded = decodeFields(value, encoding);
    const std::optional<DecodedValue> expanded = expandedFields(decoded, encoding.format.isEmpty(), {});
    visitIgnoredFields(
        expanded ? *expanded : decoded, rules, [this](const FieldPath &path, const FieldTree::Node &node) {
            m_foundFields.insert(path);
            m_fieldValues += node.datum ? notationLine(*node.datum) : QByteArrayView(node.text).toByteArray();
        });
    std::ranges::sort(m_fieldValues);
    const ValueDecoder &decoder = decoderOf(decoded.encoding.format);
    m_isText = decoder.isText;
    if (!m_isText) {
        m_shown = textOfValue(value, encoding);
        // Print on one line. Line breaks would depend on the length of ignored fields, and so differ.
        if (m_shown.syntax == TextSyntax::Notation)
            m_shown.text = notationLine(decoded.datum);
        decoded.datum = treeOfText(m_shown);
    }
    if (m_isText || decoded.datum.isScalar())
        m_shown = {decoded, decoded.layers.last(), decoder.syntax};

    Finder finder{m_shown, rules};
    std::vector<SecretSpan> secrets;
    for (const Encoding &side : {encoding, ofOtherSide})
        std::ranges::copy(side.secrets->secretsIn(side.key, {}, m_shown.text), std::back_inserter(secrets));
    secrets = unitedSpans(std::move(secrets));
    if (rules.secrets)
        finder.secrets = secrets;
    visitIgnoredFields(decoded, rules, [&finder](const FieldPath &, const FieldTree::Node &node) {
        finder.fields.insert(node.datum);
    });
    const bool hasTree = !decoded.error && !decoded.datum.isScalar();
    if (hasTree)
        finder.collectMembersAndIgnoredParts(decoded.datum, {}, false);
    // Also add the secrets that are in no field: those in comments, and those in unstructured text.
    for (const SecretSpan span : finder.secrets)
        finder.addEmbeddedSecret(span, {});

    m_members = std::move(finder.members);
    std::ranges::stable_sort(finder.parts, {},
                             [](const Part &part) { return std::pair(part.span.begin, -part.span.end); });
    for (Part &part : finder.parts) {
        if (!m_parts.empty() && part.span.begin < m_parts.back().span.end) {
            m_isUnderstood = m_isUnderstood && part.span.end <= m_parts.back().span.end;
            continue;
        }
        part.id = rules.words.withNeutralWords(part.id);
        const auto secret = std::ranges::upper_bound(secrets, part.span.begin, {}, &SecretSpan::end);
        const bool isMasked = part.isSecret || (secret != secrets.end() && secret->begin < part.span.end);
        part.canBeNamed =
            !isMasked && part.datum && (part.datum->isNumber() || part.datum->kind == Datum::Kind::Boolean);
        m_byId.emplace(part.id, m_parts.size());
        m_parts.push_back(std::move(part));
    }
    const bool missesField = !hasTree && std::ranges::any_of(rules.fields, [this](const FieldPath &path) {
        const bool mayBeSpelledOtherwise = !isAsciiText(path.last()) && !m_shown.text.isValidUtf8();
        return mayBeSpelledOtherwise || m_shown.text.toLower().contains(path.last().toLower());
    });
    const bool foundNoSecret = rules.secrets && m_parts.empty();
    const bool missesSecret =
        foundNoSecret && (hasSecretParts(value, encoding) || (!hasTree && isAnySecret(encoding.key, value)));
    if (decoded.error || decoded.decryptionProblem || missesField || missesSecret)
        m_isUnderstood = false;
}

QByteArray RuledValue::bytesOf(const Part &part) const
{
    return m_shown.text.sliced(part.span.begin, part.span.end - part.span.begin);
}

const RuledValue::Part *RuledValue::find(const QByteArray &id) const
{
    return m_byId.count(id) == 1 ? &m_parts[m_byId.find(id)->second] : nullptr;
}

QByteArray RuledValue::textWithoutIgnoredParts(const RuledValue &other) const
{
    constexpr QByteArrayView separators(" ,\t\r\n");
    const QByteArray &text = m_shown.text;
    QByteArray result;
    qsizetype done = 0;
    for (const Part &part : m_parts) {
        const bool isCut = !part.isSecret && part.nameBegin >= done && m_shown.syntax != TextSyntax::Xml &&
                           !other.m_byId.contains(part.id);
        result += text.mid(done, std::max(done, isCut ? part.nameBegin : part.span.begin) - done);
        done = std::max(done, part.span.end);
        if (!isCut) {
            result += part.datum && m_shown.syntax != TextSyntax::Xml ? "\"‹ignored›\"" : "‹ignored›";
            continue;
        }
        // Remove the separator before the field too. For the first field of a map, remove the one after it.
        qsizetype end = result.size();
        while (end > 0 && separators.contains(result[end - 1]))
            --end;
        const bool isFirst = end == 0 || result[end - 1] == '{' || result[end - 1] == '-';
        result.truncate(isFirst ? result.size() : end);
        while (isFirst && done < text.size() && separators.contains(text[done]))
            ++done;
    }
    return result + text.sliced(done);
}

std::optional<QByteArray> RuledValue::withIgnoredPartsFrom(const RuledValue &target, const WordPairs &words,
                                                           size_t side,
                                                           std::optional<QByteArray> *beforeGap) const
{
    QByteArray text;
    qsizetype done = 0;
    for (const Part &part : m_parts) {
        text += words.translated(m_shown.text.sliced(done, part.span.begin - done), side);
        if (const Part *const counterpart = find(part.id) ? target.find(part.id) : nullptr) {
            text += target.bytesOf(*counterpart);
        } else {
            const QByteArray quote = part.datum && quotesEmptyText(m_shown.syntax) ? "\"" : "";
            if (beforeGap && !*beforeGap)
                *beforeGap = text + quote;
            text += quote + quote;
        }
        done = part.span.end;
    }
    return encoded(text + words.translated(m_shown.text.sliced(done), side));
}

std::optional<QByteArray> RuledValue::encoded(const QByteArray &text) const
{
    if (text == m_shown.text)
        return m_shown.value.layers.first();
    if (!m_isText && !m_shown.isEditable)
        return std::nullopt;
    const EncodedValue value = m_isText ? valueOfContent(m_shown.value, text) : valueOfText(m_shown, text);
    return value.error ? std::nullopt : std::optional(value.bytes);
}

} // namespace etcdscope
