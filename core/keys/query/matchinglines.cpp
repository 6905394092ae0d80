// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/matchinglines.h"

#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/fields/lenientfields.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/keys/query/language/querycondition.h"
#include "core/keys/query/plaintextsearch.h"
#include "core/keys/query/queriedvalue.h"
#include "core/values/content/configfields.h"
#include "core/values/content/configline.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/textconversion.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valueline.h"
#include "core/values/content/valuetext.h"
#include "core/values/validation/validator.h"

#include <QByteArray>
#include <QByteArrayView>

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// Shortens a line to `before` bytes before its first highlight and `after` bytes from that highlight on.
MatchingLine cutAroundMark(qsizetype number, QByteArrayView line, std::vector<ByteRange> marks,
                           qsizetype before, qsizetype after)
{
    const QByteArrayView ellipsis("…");
    const qsizetype first = marks.empty() ? 0 : std::min(marks.front().begin, line.size());
    const qsizetype from = first <= before ? 0 : utf8Prefix(line, first - before).size();
    const qsizetype to = std::max(from, utf8Prefix(line, first + after).size());
    MatchingLine cut{.number = number};
    if (from > 0)
        cut.text += ellipsis;
    const qsizetype shift = cut.text.size() - from;
    cut.text += line.sliced(from, to - from);
    if (to < line.size())
        cut.text += ellipsis;
    for (const ByteRange mark : marks) {
        const ByteRange kept{mark.begin + shift, std::min(mark.end, to) + shift};
        if (!cut.marks.empty() && kept.begin <= cut.marks.back().end)
            cut.marks.back().end = std::max(cut.marks.back().end, kept.end);
        else if (kept.begin < kept.end)
            cut.marks.push_back(kept);
    }
    return cut;
}

/// Masks the secrets in the lines of a value's text. The search runs on the real text, and masks come after.
class LineMasks final
{
public:
    LineMasks(const QueriedValue &value, const QByteArray &stored)
        : m_text(stored)
    {
        if (const SecretRules *const secrets = value.secrets())
            m_spans = secrets->secretsIn(value.key().key.toByteArray(), {}, stored);
        if (!isEscapedJson(stored))
            return;
        const UnescapedJson unescaped(stored);
        m_text = unescaped.text();
        for (SecretSpan &span : m_spans)
            span = {unescaped.fromStored(span.begin), unescaped.fromStored(span.end)};
    }

    /// The text to search and show. In JSON, optional escapes such as `\u00e9` are already resolved.
    [[nodiscard]] const QByteArray &text() const { return m_text; }

    /// Masks the secrets in `line`, a part of text(). A highlight inside a secret grows to the whole mask.
    [[nodiscard]] QByteArray applyTo(QByteArrayView line, std::vector<ByteRange> &marks) const
    {
        const qsizetype start = line.data() - m_text.data();
        QByteArray masked;
        std::vector<ByteRange> moved = marks;
        qsizetype done = 0;
        for (auto span = std::ranges::upper_bound(m_spans, start, {}, &SecretSpan::end);
             span != m_spans.end() && span->begin < start + line.size(); ++span) {
            const qsizetype begin = std::max<qsizetype>(span->begin - start, 0);
            const qsizetype from = masked.append(line.sliced(done, begin - done)).size();
            const qsizetype to = masked.append(secretMask).size();
            done = std::min(span->end - start, line.size());
            for (size_t i = 0; i < marks.size(); ++i) {
                if (marks[i].begin >= begin)
                    moved[i].begin = marks[i].begin < done ? from : to + marks[i].begin - done;
                if (marks[i].end > begin)
                    moved[i].end = to + std::max<qsizetype>(marks[i].end - done, 0);
            }
        }
        marks = std::move(moved);
        return masked.append(line.sliced(done));
    }

private:
    QByteArray m_text;
    std::vector<SecretSpan> m_spans;
};

/// Picks the lines of a displayed value that explain a match. It parses that text to locate each field.
class LinePicker
{
    Q_DISABLE_COPY_MOVE(LinePicker)

public:
    /// With `readsFields`, a plain text is read as JSON with comments or as YAML with placeholders.
    LinePicker(const QueriedValue &value, const QByteArray &text, TextSyntax syntax, qsizetype maxLines,
               bool readsFields = false)
        : m_masks(value, text)
        , m_text(m_masks.text())
        , m_maxLines(size_t(maxLines))
    {
        Coding notation(m_text);
        if (syntax == TextSyntax::Yaml || isConfigSyntax(syntax)) {
            DecodedValue parsed = decodeValue(m_text, {decoderOfSyntax(syntax).id});
            std::optional<DecodedValue> expanded = expandedFields(parsed, false, {});
            m_datum = std::move(expanded ? expanded->datum : parsed.datum);
        } else if (syntax != TextSyntax::Plain) {
            m_datum = parseNotation(notation);
        } else if (readsFields) {
            m_datum = (beginsLikeJson(m_text) ? readLenientJson(m_text, {}) : readLenientYaml(m_text, {}))
                          .value_or(Datum());
        }
        if (!notation.ok() || m_datum.kind == Datum::Kind::Null)
            m_datum = placed(Datum::ofText(m_text), 0, m_text.size());
        m_tree.read(m_datum, syntax == TextSyntax::Xml);
        for (qsizetype at = 0; at >= 0 && at < m_text.size();) {
            m_starts.push_back(at);
            const qsizetype end = m_text.indexOf('\n', at);
            at = end < 0 ? end : end + 1;
        }
    }
    ~LinePicker() = default;

    [[nodiscard]] const QByteArray &text() const { return m_text; }

    void highlightTextMatches(PlainTextSearch &search)
    {
        const std::vector<ByteRange> marks = search.marks(asStdView(m_text));
        for (const ByteRange mark : marks)
            addHighlight(mark);
        for (quint32 at = 0; at < m_tree.size() && !isFull(); ++at) {
            if (!m_tree[at].hasItems() && search.inText(m_tree[at].text) == QueryVerdict::Yes)
                addScalar(at, search.marks(sourceOf(at)));
        }
        if (m_marks.empty())
            highlightEscapedMatches(search);
    }

    /// Highlights the fields that match. If none does, as under `not`, shows all fields at the path instead.
    void addFields(FieldFinder &finder, FieldComparison &comparison)
    {
        const std::vector<quint32> &found = finder.find(m_tree, comparison.comparesListElements());
        bool holds = false;
        for (size_t i = 0; i < found.size() && !isFull(); ++i) {
            if (comparison.compareField(m_tree, found[i]) == QueryVerdict::Yes) {
                holds = true;
                addField(found[i], comparison);
            }
        }
        for (size_t i = 0; i < found.size() && !holds && !isFull(); ++i)
            addLineWithParents(rangeOf(found[i]).begin);
    }

    void addProblems(const Problems &problems)
    {
        for (const Problem &problem : problems) {
            const qsizetype begin = std::min(problem.begin, m_text.size() - 1);
            if (problem.line > 0)
                addHighlight({begin, std::clamp(problem.end, begin + 1, m_text.size())});
        }
    }

    std::vector<MatchingLine> lines()
    {
        constexpr qsizetype longLine = 400;
        const bool isEmpty = m_marks.empty();
        for (size_t line = 0; isEmpty && line < m_starts.size() && !isFull(); ++line)
            m_marks[line];
        std::vector<MatchingLine> all;
        for (auto &[line, marks] : m_marks) {
            if (all.size() == m_maxLines)
                break;
            std::ranges::sort(marks, {}, &ByteRange::begin);
            const QByteArray text = m_masks.applyTo(textOf(line), marks);
            all.push_back(cutAroundMark(qsizetype(line) + 1, text, marks,
                                        text.size() > longLine ? 60 : longLine, longLine));
        }
        return all;
    }

private:
    [[nodiscard]] bool isFull() const { return m_marks.size() >= m_maxLines || m_places > 20 * m_maxLines; }

    [[nodiscard]] ByteRange rangeOf(quint32 at) const
    {
        const Datum &datum = *m_tree[m_tree.stringNodeEnclosingJson(at)].datum;
        const qsizetype begin = std::min<qsizetype>(datum.begin, m_text.size());
        return {begin, std::clamp<qsizetype>(datum.end, begin, m_text.size())};
    }

    [[nodiscard]] std::string_view sourceOf(quint32 at) const
    {
        const ByteRange range = rangeOf(at);
        return asStdView(m_text).substr(size_t(range.begin), size_t(range.end - range.begin));
    }

    [[nodiscard]] size_t lineAt(qsizetype offset) const
    {
        return size_t(std::ranges::upper_bound(m_starts, offset) - m_starts.begin() - 1);
    }

    [[nodiscard]] QByteArrayView textOf(size_t line) const
    {
        const qsizetype end = line + 1 < m_starts.size() ? m_starts[line + 1] : m_text.size();
        QByteArrayView text = QByteArrayView(m_text).sliced(m_starts[line], end - m_starts[line]);
        while (text.endsWith('\n') || text.endsWith('\r'))
            text.chop(1);
        return text;
    }

    /// Highlights the lines that match only after escapes are resolved. A final backslash continues a line.
    void highlightEscapedMatches(PlainTextSearch &search)
    {
        for (size_t line = 0; line < m_starts.size() && !isFull(); ++line) {
            const qsizetype begin = m_starts[line];
            while (line + 1 < m_starts.size() && textOf(line).endsWith('\\'))
                ++line;
            const qsizetype end = m_starts[line] + textOf(line).size();
            if (search.inResolvedEscapes(asStdView(m_text).substr(size_t(begin), size_t(end - begin))) ==
                QueryVerdict::Yes)
                addHighlight({begin, end});
        }
    }

    void addField(quint32 field, FieldComparison &comparison)
    {
        TextPattern *const pattern = comparison.isNegative() ? nullptr : comparison.pattern();
        if (pattern == nullptr)
            return m_tree[field].hasItems() ? addLineWithParents(rangeOf(field).begin)
                                            : addHighlight(rangeOf(field));
        for (quint32 at = field; at < m_tree[field].next && !isFull(); ++at) {
            if (!m_tree[at].hasItems() && pattern->find(m_tree[at].text) == QueryVerdict::Yes)
                addScalar(at, pattern->marks(sourceOf(at)));
        }
    }

    /// Highlights `marks` in a scalar. Without any, as for an escaped match, highlights the whole scalar.
    void addScalar(quint32 at, const std::vector<ByteRange> &marks)
    {
        const ByteRange range = rangeOf(at);
        if (marks.empty())
            addHighlight(range);
        for (const ByteRange mark : marks)
            addHighlight({range.begin + mark.begin, range.begin + mark.end});
    }

    void addHighlight(ByteRange mark)
    {
        addLineWithParents(mark.begin);
        const size_t first = lineAt(mark.begin);
        for (size_t line = first; line < m_starts.size() && m_starts[line] < mark.end; ++line) {
            if (line > first && isFull())
                break;
            m_marks[line].push_back(
                {std::max<qsizetype>(mark.begin - m_starts[line], 0), mark.end - m_starts[line]});
        }
    }

    /// Adds the line that contains `offset`, and the lines with the names of all enclosing fields.
    void addLineWithParents(qsizetype offset)
    {
        ++m_places;
        m_marks[lineAt(offset)];
        for (quint32 parent = 0, at = 1; at < m_tree[parent].next;) {
            const bool isMap = m_tree[parent].kind == FieldTree::Node::Kind::Map;
            const quint32 value = isMap ? m_tree[at].next : at;
            if (offset < rangeOf(at).begin || offset >= rangeOf(value).end) {
                at = m_tree[value].next;
                continue;
            }
            if (isMap)
                m_marks[lineAt(rangeOf(at).begin)];
            parent = value;
            at = value + 1;
        }
    }

    LineMasks m_masks;
    const QByteArray &m_text;
    size_t m_maxLines;
    Datum m_datum;
    FieldTree m_tree;
    std::vector<qsizetype> m_starts;
    std::map<size_t, std::vector<ByteRange>> m_marks; // picked line -> highlights, relative to that line
    size_t m_places = 0;
};

ValueText textWithMasks(QueriedValue &value)
{
    if (value.secretForDisplay()) {
        const Encoding &encoding = value.key().decoded != nullptr ? value.encoding() : value.chosenEncoding();
        return maskedValueText(value.bytes().toByteArray(), withoutSecretRules(encoding))
            .value_or(ValueText());
    }
    if (!value.whyUnreadable() && value.encoding().format == "binary")
        return {.text = value.datum().bytes()};
    return value.displayText();
}

std::optional<MatchingLine> excerptOfText(const QueriedValue &value, const QByteArray &stored,
                                          PlainTextSearch &search)
{
    const LineMasks masks(value, stored);
    const QByteArray &text = masks.text();
    const std::vector<ByteRange> marks = search.marks(asStdView(text));
    if (marks.empty())
        return std::nullopt;
    const std::string_view all = asStdView(text);
    const auto first = size_t(marks.front().begin);
    const size_t start = all.substr(0, first).rfind('\n') + 1; // on the first line, npos + 1 is 0
    const auto begin = qsizetype(std::min(all.find_first_not_of(" \t", start), first));
    const auto end = qsizetype(std::min(all.find_first_of("\r\n", first), all.size()));
    std::vector<ByteRange> mark{{marks.front().begin - begin, marks.front().end - begin}};
    const QByteArray line = masks.applyTo(QByteArrayView(text).sliced(begin, end - begin), mark);
    return cutAroundMark(std::ranges::count(all.substr(0, first), '\n') + 1, line, mark, 24, 160);
}

} // namespace

std::vector<MatchingLine> matchingLines(QueriedValue &value, PlainTextSearch *search,
                                        const std::vector<QueryCondition *> &reasons, qsizetype maxLines)
{
    const ValueText shown = textWithMasks(value);
    if (shown.text.isEmpty() || maxLines <= 0)
        return {};
    const bool readsFields =
        shown.syntax == TextSyntax::Plain && !value.whyUnreadable() &&
        std::ranges::any_of(reasons, [](QueryCondition *reason) {
            return reason->finder() && reason->subjectKind() == QuerySubject::Kind::Field;
        });
    const ValueDecoder &decoder = decoderOf(readsFields ? value.fieldFormat() : shown.value.encoding.format);
    LinePicker picker(value, shown.text, readsFields && decoder.isText ? decoder.syntax : shown.syntax,
                      maxLines, readsFields && value.fields()[0].hasItems());
    // If the displayed text was reformatted, validate it again to get the problems' positions in it.
    if (decoder.isText &&
        std::ranges::count(reasons, QuerySubject::Kind::Problem, &QueryCondition::subjectKind) > 0) {
        const QByteArray bytes = value.bytes().toByteArray();
        picker.addProblems(
            picker.text() == bytes
                ? value.problems()
                : validate({bytes, value.chosenEncoding(), bytes, {}, picker.text()}).problems);
    }
    if (search != nullptr)
        picker.highlightTextMatches(*search);
    for (QueryCondition *const reason : reasons) {
        if (reason->text() != nullptr)
            picker.highlightTextMatches(*reason->text());
        else if (reason->finder() != nullptr)
            picker.addFields(*reason->finder(), *reason->comparison());
    }
    return picker.lines();
}

MatchingLine matchingExcerpt(QueriedValue &value, PlainTextSearch &search)
{
    if (value.secrets() && value.needsCharset()) // the secrets of unread text cannot be masked
        return {};
    const bool isSecret = value.secretForDisplay().has_value();
    const bool isText = !isSecret && decoderOf(value.encoding().format).isText;
    const QByteArray content = value.form() != QueriedValue::Form::Decoded || value.decoded().layers.isEmpty()
                                   ? value.bytes().toByteArray()
                                   : value.decoded().layers.last();
    // Try the stored text first: minified JSON has more context on the matching line than indented JSON.
    if (std::optional<MatchingLine> line = isText ? excerptOfText(value, content, search) : std::nullopt)
        return *line;
    const ValueText shown = textWithMasks(value);
    if (std::optional<MatchingLine> line = excerptOfText(value, shown.text, search))
        return *line;
    if (isSecret) {
        const QByteArray masked = maskedSearchText(content, {});
        return excerptOfText(value, masked, search).value_or(cutAroundMark(1, masked, {}, 0, 160));
    }
    LinePicker picker(value, shown.text, shown.syntax, 250);
    if (!shown.text.isEmpty())
        picker.highlightTextMatches(search);
    for (const MatchingLine &line : picker.lines()) {
        if (!line.marks.empty())
            return cutAroundMark(line.number, line.text, line.marks, 24, 160);
    }
    const QByteArray notation = value.whyUnreadable() ? content : notationLine(value.datum(), longestText);
    if (std::optional<MatchingLine> line = excerptOfText(value, notation, search))
        return *line;
    // Show a match in the raw bytes only if the decoded value has no secrets: raw bytes cannot be masked.
    std::vector<ByteRange> noMarks;
    const LineMasks masks(value, notation);
    const QByteArray masked = masks.applyTo(masks.text(), noMarks);
    const std::optional<MatchingLine> stored =
        masked == masks.text() ? excerptOfText(value, value.bytes().toByteArray(), search) : std::nullopt;
    return stored.value_or(cutAroundMark(1, masked, {}, 0, 160));
}

} // namespace etcdscope
