// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/textmerge.h"

#include "core/values/content/compare/textmembers.h"
#include "core/values/content/textoutline.h"

#include <algorithm>

namespace etcdscope {

namespace {

using ThreeViews = std::array<QByteArrayView, 3>; // base, mine, theirs

/// What happens to a list that both sides have changed, or to a map that has no TextOutline.
enum class ListMode { MergeLines, Conflict };

MergeKind kindOfChange(const ThreeViews &sides)
{
    const auto &[base, mine, theirs] = sides;
    if (mine == theirs)
        return mine == base ? MergeKind::Unchanged : MergeKind::Both;
    if (mine == base)
        return MergeKind::Theirs;
    return theirs == base ? MergeKind::Mine : MergeKind::Conflict;
}

std::vector<std::string_view> namesInBoth(const TextOutline &ordered, const TextOutline &other)
{
    std::vector<std::string_view> names = ordered.names;
    std::erase_if(names, [&other](std::string_view name) { return !other.members.contains(name); });
    return names;
}

/// Returns the names of both sides, in the order of the side that has moved members. A name that only the
/// other side has follows the name that it follows there.
std::vector<std::string_view> mergedNames(const TextOutline &base, const TextOutline &mine,
                                          const TextOutline &theirs)
{
    const bool haveTheyMoved = namesInBoth(base, theirs) != namesInBoth(theirs, base);
    const TextOutline &leading = haveTheyMoved ? theirs : mine;
    const TextOutline &other = haveTheyMoved ? mine : theirs;
    std::vector<std::string_view> names;
    std::map<std::string_view, std::vector<std::string_view>> followers;
    std::vector<std::string_view> *place = &names;
    for (const std::string_view name : other.names) {
        if (leading.members.contains(name))
            place = &followers[name];
        else
            place->push_back(name);
    }
    for (const std::string_view name : leading.names) {
        names.push_back(name);
        std::ranges::copy(followers[name], std::back_inserter(names));
    }
    // In INI and TOML, a setting below a section would become a part of it.
    std::ranges::stable_partition(names, [&](std::string_view name) {
        const TextOutline &side = leading.members.contains(name) ? leading : other;
        return !side.member(name).body.trimmed().startsWith('[');
    });
    return names;
}

/// Merges the lines of each member with the lines that the same member has on the other sides.
class OutlineMerger final
{
    Q_DISABLE_COPY_MOVE(OutlineMerger)

public:
    OutlineMerger(const TextMembers &members, ListMode listMode)
        : m_texts(members.texts())
        , m_listMode(listMode)
    {
        // A last line needs a line end while it is merged, because another line may come to follow it.
        const auto endsLine = [this](size_t side) { return m_texts[side].endsWith('\n'); };
        m_endsLine = endsLine(1) == endsLine(0) ? endsLine(2) : endsLine(1);
        std::array<MemberLines, 3> roots;
        for (size_t side = 0; side < roots.size(); ++side) {
            if (!endsLine(side))
                m_texts[side] += m_texts[side].contains("\r\n") ? "\r\n" : "\n";
            roots[side] = {.value = &members.trees()[side], .body = m_texts[side]};
        }
        addMember(roots);
    }

    [[nodiscard]] Merge result() const
    {
        const auto last = std::ranges::find_if(m_parts.rbegin(), m_parts.rend(), [](const Part &part) {
            return part.kind == MergeKind::Conflict || !part.sides[0].isEmpty();
        });
        Merge merge;
        for (const Part &part : m_parts) {
            const bool keepsLineEnd = m_endsLine || last == m_parts.rend() || &part != &*last;
            merge.chunks += {part.kind, append(merge.base, part.sides[0], keepsLineEnd),
                             append(merge.mine, part.sides[1], keepsLineEnd),
                             append(merge.theirs, part.sides[2], keepsLineEnd)};
            merge.conflicts += part.kind == MergeKind::Conflict ? 1 : 0;
        }
        return merge;
    }

private:
    struct Part
    {
        MergeKind kind;
        TextMembers::Texts sides; ///< all empty or none, unless it is a conflict
    };

    static LineRange append(MergeText &text, QByteArray lines, bool keepsLineEnd)
    {
        if (!keepsLineEnd)
            lines.chop(lines.endsWith("\r\n") ? 2 : 1);
        const qsizetype first = text.lines.size();
        for (const LineSpan &line : splitLines(lines))
            text.lines += LineSpan{text.bytes.size() + line.offset, line.length};
        text.bytes += lines;
        return {first, text.lines.size() - first};
    }

    void addPart(MergeKind kind, const ThreeViews &sides)
    {
        Part part{kind, {sides[0].toByteArray(), sides[1].toByteArray(), sides[2].toByteArray()}};
        // Each side keeps its own edit, so that the user sees who made it. result() needs the same last line
        // on all sides, so lines that one side has added or removed are taken over by all.
        if (kind != MergeKind::Conflict && std::ranges::any_of(sides, &QByteArrayView::isEmpty))
            part.sides.fill(QByteArray(part.sides[kind == MergeKind::Theirs ? 2 : 1]));
        m_parts.push_back(std::move(part));
    }

    void addLines(const ThreeViews &sides, ListMode mode = ListMode::MergeLines)
    {
        if (const MergeKind kind = kindOfChange(sides); kind != MergeKind::Conflict)
            return addPart(kind, sides);
        Merge merge = mergeOf(sides[0].toByteArray(), sides[1].toByteArray(), sides[2].toByteArray());
        if (mode == ListMode::Conflict)
            merge = withChangesAsConflicts(std::move(merge));
        for (const MergeChunk &chunk : std::as_const(merge.chunks))
            addPart(chunk.kind, {merge.base.range(chunk.base), merge.mine.range(chunk.mine),
                                 merge.theirs.range(chunk.theirs)});
    }

    void addMember(const std::array<MemberLines, 3> &sides)
    {
        const ThreeViews bodies{sides[0].body, sides[1].body, sides[2].body};
        const bool haveBothChanged = kindOfChange(bodies) == MergeKind::Conflict;
        if (haveBothChanged && std::ranges::any_of(bodies, &QByteArrayView::isEmpty)) {
            Part part{MergeKind::Conflict, {}}; // the comment stays or goes with its member
            for (size_t side = 0; side < sides.size(); ++side)
                part.sides[side].append(sides[side].comment).append(sides[side].body);
            return m_parts.push_back(std::move(part));
        }
        addLines({sides[0].comment, sides[1].comment, sides[2].comment});
        if (haveBothChanged && addMap(sides))
            return;
        const bool isScalar = sides[0].value && sides[0].value->isScalar();
        addLines(bodies, isScalar ? ListMode::Conflict : m_listMode);
    }

    /// Returns false and adds nothing if a side has no outline.
    bool addMap(const std::array<MemberLines, 3> &sides)
    {
        const std::optional<TextOutline> base = TextOutline::of(m_texts[0], sides[0]);
        const std::optional<TextOutline> mine = TextOutline::of(m_texts[1], sides[1]);
        const std::optional<TextOutline> theirs = TextOutline::of(m_texts[2], sides[2]);
        if (!base || !mine || !theirs)
            return false;
        addLines({base->head, mine->head, theirs->head});
        for (const std::string_view name : mergedNames(*base, *mine, *theirs))
            addMember({base->member(name), mine->member(name), theirs->member(name)});
        addLines({base->tail, mine->tail, theirs->tail});
        return true;
    }

    TextMembers::Texts m_texts;
    ListMode m_listMode;
    bool m_endsLine = true;
    std::vector<Part> m_parts;
};

} // namespace

Merge mergeTexts(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                 const Encoding &encoding)
{
    Merge byLine = mergeOf(base, mine, theirs);
    const ThreeViews sides{base, mine, theirs};
    if (byLine.binary || kindOfChange(sides) != MergeKind::Conflict ||
        std::ranges::any_of(sides, &QByteArrayView::isEmpty))
        return byLine;
    const std::optional<TextMembers> members = TextMembers::parse({base, mine, theirs}, encoding);
    if (!members || (byLine.conflicts == 0 && members->agreesWith(byLine)))
        return byLine;
    // In JSON and XML, the lines of a member also hold commas and closing tags that belong to others.
    if (members->syntax() != TextSyntax::Json && members->syntax() != TextSyntax::Xml) {
        for (const ListMode mode : {ListMode::MergeLines, ListMode::Conflict}) {
            if (Merge byMember = OutlineMerger(*members, mode).result(); members->agreesWith(byMember))
                return byMember;
        }
    }
    if (byLine.conflicts > 0 && members->agreesWith(byLine))
        return byLine;
    return withChangesAsConflicts(std::move(byLine));
}

Merge withChangesAsConflicts(Merge merge)
{
    for (MergeChunk &chunk : merge.chunks) {
        if (chunk.kind == MergeKind::Mine || chunk.kind == MergeKind::Theirs) {
            chunk.kind = MergeKind::Conflict;
            ++merge.conflicts;
        }
    }
    return merge;
}

} // namespace etcdscope
