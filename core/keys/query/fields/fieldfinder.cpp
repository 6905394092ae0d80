// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldfinder.h"

#include "core/keys/query/language/textpattern.h"

#include <QByteArray>

#include <algorithm>
#include <limits>

namespace etcdscope {

namespace {

qint64 listIndexOf(const QByteArray &name)
{
    if (name.isEmpty() || !std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; }))
        return -1;
    bool fits = false;
    const qint64 index = name.toLongLong(&fits);
    return fits ? index : std::numeric_limits<qint64>::max();
}

} // namespace

FieldFinder::FieldFinder(const FieldPath &path)
{
    for (const QByteArray &text : path) {
        Name name{.begin = m_joined.size(), .foldedBegin = m_foldedJoined.size(), .index = listIndexOf(text)};
        name.end = m_joined.append(asStdView(text)).size();
        name.foldedEnd = m_foldedJoined.append(caseFolded(asStdView(text), m_buffer)).size();
        m_names.push_back(name);
        m_joined += '.';
        m_foldedJoined += '.';
    }
}

const std::vector<quint32> &FieldFinder::find(const FieldTree &tree, bool opensLists)
{
    m_found.clear();
    m_opensLists = opensLists;
    m_metAlias = false;
    findInNode(tree, 0, 0);
    if (m_found.empty() && tree.rootElement() != 0)
        findInNode(tree, tree.rootElement(), 0);
    return m_found;
}

void FieldFinder::findInNode(const FieldTree &tree, quint32 at, size_t step)
{
    using enum FieldTree::Node::Kind;
    const FieldTree::Node::Kind kind = tree[at].kind;
    m_pathEnds += size_t(step == m_names.size() || kind == Alias);
    if (step == m_names.size() && (kind != List || !m_opensLists))
        m_found.push_back(at);
    else if (kind == List)
        findInList(tree, at, step);
    else if (kind == Map)
        findInMap(tree, at, step);
    else if (kind == Alias)
        m_metAlias = true;
    else if (const quint32 nested =
                 at == 0 ? 0 : tree.parseJsonInStringNode(at)) // a root string has no fields
        findInNode(tree, nested, step);
}

void FieldFinder::findInList(const FieldTree &tree, quint32 list, size_t step)
{
    const qint64 wanted = step < m_names.size() ? m_names[step].index : -1;
    qint64 index = 0;
    for (quint32 at = list + 1; at < tree[list].next; at = tree[at].next) {
        if (wanted < 0)
            findInNode(tree, at, step);
        else if (index++ == wanted)
            return findInNode(tree, at, step + 1);
    }
}

void FieldFinder::findInMap(const FieldTree &tree, quint32 map, size_t step)
{
    const std::string_view wanted(m_joined.data() + m_names[step].begin,
                                  m_names[step].end - m_names[step].begin);
    quint32 found = 0;
    for (quint32 name = map + 1; name < tree[map].next; name = tree[tree[name].next].next) {
        if (tree[name].text == wanted && !tree[name].hasItems())
            found = tree[name].next;
    }
    const size_t endsBefore = m_pathEnds;
    if (found != 0)
        findInNode(tree, found, step + 1);
    // If the path led nowhere, try other cases and dotted names: a map may have both `a` and `a.b`.
    for (size_t next = found != 0 ? step + 1 : step; next < m_names.size() && m_pathEnds == endsBefore;)
        next = findByOtherSpellings(tree, map, step, next) + 1;
}

size_t FieldFinder::findByOtherSpellings(const FieldTree &tree, quint32 map, size_t step, size_t minLast)
{
    const auto forEachName = [&](const auto &visit) {
        for (quint32 name = map + 1; name < tree[map].next; name = tree[tree[name].next].next) {
            if (!tree[name].hasItems())
                visit(tree[name].text, tree[name].next);
        }
    };
    size_t last = m_names.size();
    bool mergesAlias = false;
    forEachName([&](std::string_view name, quint32 value) {
        if (const size_t lastOfName = lastPathStepMatching(name, step); lastOfName >= minLast)
            last = std::min(last, lastOfName);
        for (quint32 at = value; name == "<<" && at < tree[value].next; ++at)
            mergesAlias = mergesAlias || tree[at].kind == FieldTree::Node::Kind::Alias;
    });
    if (last == m_names.size()) {
        m_metAlias = m_metAlias || mergesAlias;
        return last;
    }
    const std::string_view joined(m_joined.data() + m_names[step].begin,
                                  m_names[last].end - m_names[step].begin);
    quint32 exact = 0;
    forEachName([&](std::string_view name, quint32 value) { exact = name == joined ? value : exact; });
    forEachName([&](std::string_view name, quint32 value) {
        if (exact != 0 ? value == exact : lastPathStepMatching(name, step) == last)
            findInNode(tree, value, last + 1);
    });
    return last;
}

size_t FieldFinder::lastPathStepMatching(std::string_view member, size_t step)
{
    const std::string_view rest = std::string_view(m_foldedJoined).substr(m_names[step].foldedBegin);
    // Most names are ruled out by their first letter.
    if (!member.empty() && uchar(member[0]) < 0x80 && (member[0] | 0x20) != (rest[0] | 0x20))
        return m_names.size();
    const std::string_view folded = caseFolded(member, m_buffer);
    if (!rest.starts_with(folded))
        return m_names.size();
    const auto found =
        std::ranges::find(m_names, m_names[step].foldedBegin + folded.size(), &Name::foldedEnd);
    return size_t(found - m_names.begin());
}

} // namespace etcdscope
