// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/textmembers.h"

#include "core/values/content/compare/datummerge.h"
#include "core/values/content/configfields.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/json/jsoncomments.h"
#include "core/values/content/notation.h"
#include "core/values/content/syntaxdetection.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

bool containsAlias(const Datum &tree)
{
    return tree.hasTag("alias") || std::ranges::any_of(tree.items, containsAlias);
}

/// Our YAML decoder tolerates an alias without an anchor, but other parsers refuse it.
bool hasAliasWithoutAnchor(const QByteArray &yaml)
{
    Coding coding(yaml, {}, {.followsAliases = true});
    return containsAlias(yamlDecoder.decode(coding));
}

std::optional<Datum> treeOfText(const QByteArray &text, TextSyntax syntax)
{
    Coding coding(syntax == TextSyntax::Json ? withoutJsonComments(text) : text);
    Datum tree = decoderOfSyntax(syntax).decode(coding);
    if (!coding.ok() || (syntax == TextSyntax::Yaml && containsAlias(tree) && hasAliasWithoutAnchor(text)))
        return std::nullopt;
    return tree;
}

/// Every text is asked, because one with a single setting is too short to show its format.
QList<TextSyntax> likelySyntaxes(const TextMembers::Texts &texts, const Encoding &encoding)
{
    QList<TextSyntax> syntaxes{TextSyntax::Json}; // with comments, JSON is detected as plain text
    const auto add = [&syntaxes](TextSyntax syntax) {
        if (syntax != TextSyntax::Plain && !syntaxes.contains(syntax))
            syntaxes += syntax;
    };
    for (const QByteArray &text : texts) {
        add(detectSyntax(encoding.key, text, decoderOf(encoding.format).syntax));
        if (yamlDecoder.recognises(text, true) != ValueDecoder::Guess::No)
            add(TextSyntax::Yaml);
    }
    if (syntaxes.contains(TextSyntax::Toml)) // INI can look like TOML
        add(TextSyntax::Ini);
    return syntaxes;
}

std::string sortKeyOf(const Datum &name)
{
    return char(name.kind) +
           (name.isScalar() ? name.text : notationLine(name, std::numeric_limits<int>::max()).toStdString());
}

/// Sorts the members of all maps by name. The values of a repeated name become one list, so that they can be
/// merged: systemd and others repeat names on purpose.
Datum withSortedMembers(Datum tree)
{
    for (Datum &item : tree.items)
        item = withSortedMembers(std::move(item));
    if (tree.kind != Datum::Kind::Map)
        return tree;
    std::vector<Datum> items = std::exchange(tree.items, {});
    std::vector<std::pair<std::string, size_t>> places; // each name, and its index in `items`
    for (size_t i = 0; i + 1 < items.size(); i += 2)
        places.emplace_back(sortKeyOf(items[i]), i);
    std::ranges::sort(places);
    for (size_t i = 0; i < places.size(); ++i) {
        Datum &value = items[places[i].second + 1];
        if (i == 0 || places[i].first != places[i - 1].first) {
            tree.add(std::move(items[places[i].second]), std::move(value));
            continue;
        }
        Datum &values = tree.items.back();
        if (!values.hasTag("repeated"))
            values = Datum::tagged("repeated", std::move(values));
        values.items.push_back(std::move(value));
    }
    return tree;
}

bool haveSameMembers(Datum one, Datum other)
{
    return one == other || withSortedMembers(std::move(one)) == withSortedMembers(std::move(other));
}

QByteArray mergedOverMine(Merge merge)
{
    for (MergeChunk &chunk : merge.chunks) {
        if (chunk.kind == MergeKind::Conflict)
            chunk.kind = MergeKind::Theirs;
    }
    return mergedOverTheirs(merge);
}

} // namespace

TextMembers::TextMembers(TextSyntax syntax, Texts texts, std::array<Datum, 3> trees)
    : m_syntax(syntax)
    , m_texts(std::move(texts))
    , m_trees(std::move(trees))
    , m_sortedTrees{withSortedMembers(m_trees[0]), withSortedMembers(m_trees[1]),
                    withSortedMembers(m_trees[2])}
{
}

std::optional<TextMembers> TextMembers::parse(const Texts &texts, const Encoding &encoding)
{
    for (const TextSyntax syntax : likelySyntaxes(texts, encoding)) {
        std::optional<Datum> base = treeOfText(texts[0], syntax);
        std::optional<Datum> mine = base && !base->isScalar() ? treeOfText(texts[1], syntax) : std::nullopt;
        std::optional<Datum> theirs = mine ? treeOfText(texts[2], syntax) : std::nullopt;
        if (theirs)
            return TextMembers(syntax, texts, {std::move(*base), std::move(*mine), std::move(*theirs)});
    }
    return std::nullopt;
}

bool TextMembers::agreesWith(const Merge &merge) const
{
    const Datum &base = m_sortedTrees[0];
    const auto mergeMembers = [&](MergeSide preferred) {
        return mergeDatum(base, m_sortedTrees[1], m_sortedTrees[2], preferred);
    };
    std::optional<Datum> withMine = treeOfText(mergedOverTheirs(merge), m_syntax);
    if (!withMine)
        return false;
    withMine = withSortedMembers(std::move(*withMine));
    if (merge.conflicts == 0) {
        MergedDatum expected = mergeMembers(MergeSide::Mine);
        return expected.isWhole && haveSameMembers(std::move(expected.datum), std::move(*withMine));
    }
    std::optional<Datum> withTheirs = treeOfText(mergedOverMine(merge), m_syntax);
    if (!withTheirs)
        return false;
    withTheirs = withSortedMembers(std::move(*withTheirs));
    // The lines of a conflict may also hold members that do not collide, so neither result need equal the
    // merge by member. But together they must have the same changes as the two sides.
    return std::ranges::all_of(std::array{MergeSide::Mine, MergeSide::Theirs}, [&](MergeSide preferred) {
        return haveSameMembers(mergeDatum(base, *withMine, *withTheirs, preferred).datum,
                               mergeMembers(preferred).datum);
    });
}

} // namespace etcdscope
