// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/fieldcatalog.h"

#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/language/textpattern.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/validation/opposites.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace etcdscope {

namespace {

constexpr qsizetype maxCatalogValueBytes = 80;

QByteArray foldedPathOf(const FieldPath &path)
{
    std::string buffer;
    return QByteArrayView(
               caseFolded(asStdView(path.isEmpty() ? QByteArray() : path.join('\0') + '\0'), buffer))
        .toByteArray();
}

/// Removes list indexes such as "0". The catalog stores `a[0].b` under the path `a.b`.
FieldPath withoutListIndexes(FieldPath path)
{
    path.removeIf([](const QByteArray &name) {
        return !name.isEmpty() && std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; });
    });
    return path;
}

} // namespace

/// Adds the fields of one value to the catalog. It visits a limited number of nodes, and each field may use
/// only a share of those that are left, so one huge field cannot crowd out the others.
class FieldCatalog::Walk
{
public:
    Walk(FieldCatalog &catalog, const FieldTree &tree, const Encoding &encoding)
        : m_catalog(catalog)
        , m_tree(tree)
        , m_encoding(encoding)
    {
    }

    void visit(quint32 node, Counted *field, int visits)
    {
        constexpr qsizetype maxDepth = 10;
        const FieldTree::Node::Kind kind = m_tree[node].kind;
        if (kind == FieldTree::Node::Kind::Scalar && field != nullptr && m_tree[node].text != secretMask)
            countValueUnlessSecret(*field, m_tree[node].text);
        if (kind == FieldTree::Node::Kind::Map && field != nullptr && m_tree[node].next > node + 1)
            field->field.hasFields = true;
        // Skip the content of fieldsV1, in which Kubernetes repeats all field names of the object.
        if (!m_tree[node].hasItems() || m_path.size() >= maxDepth ||
            (!m_path.isEmpty() && m_path.constLast() == "fieldsV1"))
            return;
        const int end = m_visits + visits;
        for (quint32 at = node + 1; at < m_tree[node].next && m_visits++ < end; at = m_tree[at].next) {
            const int share = (end - m_visits) * 3 / 4;
            if (kind == FieldTree::Node::Kind::List) {
                visit(at, field, end - m_visits);
            } else {
                m_label = m_tree[at].text == "value" ? labelOf(node) : std::string_view();
                visitMember(at, share);
                at = m_tree[at].next;
            }
        }
    }

private:
    /// Returns the text of the map's field `name`: in `{name: PASSWORD, value: x}`, it marks x as a secret.
    [[nodiscard]] std::string_view labelOf(quint32 map) const
    {
        for (quint32 at = map + 1; at < m_tree[map].next; at = m_tree[m_tree[at].next].next) {
            if (m_tree[at].text == "name")
                return m_tree[m_tree[at].next].text;
        }
        return {};
    }

    void countValueUnlessSecret(Counted &field, QByteArrayView text) const
    {
        if (m_encoding.secrets && text.size() <= maxCatalogValueBytes &&
            !m_encoding.secrets
                 ->secretsIn(m_encoding.key,
                             m_label.empty()
                                 ? m_path.join('.')
                                 : QByteArray(m_path.mid(0, m_path.size() - 1).join('.') + secretLabelMark +
                                              QByteArrayView(m_label).toByteArray()),
                             text)
                 .empty())
            field.field.hasMoreValues = true;
        else
            field.count(text, 1);
    }

    void visitMember(quint32 name, int visits)
    {
        constexpr size_t maxNameBytes = 200;
        const std::string_view text = m_tree[name].text;
        if (m_tree[name].hasItems() || text.size() > maxNameBytes || text == secretMask)
            return;
        const qsizetype length = m_id.size();
        m_id.append(QByteArrayView(text)).append('\0');
        m_path += QByteArrayView(text).toByteArray();
        if (Counted *const field = m_catalog.findOrAddField(m_id, m_path)) {
            if (std::exchange(field->lastSample, m_catalog.m_sampled) != m_catalog.m_sampled)
                ++field->field.count;
            visit(m_tree[name].next, field, visits);
        }
        m_path.removeLast();
        m_id.truncate(length);
    }

    FieldCatalog &m_catalog;
    const FieldTree &m_tree;
    const Encoding &m_encoding;
    FieldPath m_path;
    std::string_view m_label; // while a field `value` is visited, its sibling field `name`; else empty
    QByteArray m_id;
    int m_visits = 0;
};

void FieldCatalog::Counted::count(QByteArrayView value, qint64 times)
{
    constexpr qsizetype maxValues = 24;
    const auto known = std::ranges::find_if(values, [value](const auto &one) { return value == one.first; });
    if (known != values.end())
        known->second += times;
    else if (values.size() < maxValues && value.size() <= maxCatalogValueBytes &&
             std::ranges::none_of(value, [](uchar c) { return c < ' '; }))
        values.emplace_back(value.toByteArray(), times);
    else
        field.hasMoreValues = true;
}

FieldCatalog::Field FieldCatalog::Counted::withValues() const
{
    auto sorted = values;
    std::stable_sort(sorted.begin(), sorted.end(),
                     [](const auto &one, const auto &other) { return one.second > other.second; });
    Field whole = field;
    for (const auto &[value, times] : std::as_const(sorted))
        whole.values += QString::fromUtf8(value);
    return whole;
}

void FieldCatalog::add(const Datum &value, const Encoding &encoding)
{
    FieldTree tree;
    tree.read(value);
    add(tree, encoding);
}

void FieldCatalog::add(const FieldTree &value, const Encoding &encoding)
{
    constexpr int maxVisits = 2'000;
    ++m_sampled;
    Walk(*this, value, encoding).visit(0, nullptr, maxVisits);
}

void FieldCatalog::merge(const FieldCatalog &other)
{
    if (m_sampled == 0) {
        *this = other;
        return;
    }
    m_sampled += other.m_sampled;
    for (auto from = other.m_fields.cbegin(); from != other.m_fields.cend(); ++from) {
        Counted *const to = findOrAddField(from.key(), from->field.path);
        if (to == nullptr)
            continue;
        to->field.count += from->field.count;
        to->field.hasFields |= from->field.hasFields;
        to->field.hasMoreValues |= from->field.hasMoreValues;
        for (const auto &[value, times] : from->values)
            to->count(value, times);
    }
}

QList<FieldCatalog::Field> FieldCatalog::fieldsBelow(const FieldPath &parent) const
{
    const QByteArray prefix = foldedPathOf(parent);
    std::vector<const Counted *> inside;
    for (const Counted &one : m_fields) {
        if (one.folded.size() > prefix.size() && one.folded.startsWith(prefix))
            inside.push_back(&one);
    }
    if (const FieldPath names = withoutListIndexes(parent); inside.empty() && names != parent)
        return fieldsBelow(names);
    std::ranges::sort(inside, {}, [](const Counted *one) {
        return std::tuple(one->field.path.size(), -one->field.count, one->order);
    });
    QList<Field> fields;
    for (const Counted *const one : inside)
        fields += one->withValues();
    return fields;
}

FieldCatalog::Field FieldCatalog::find(const FieldPath &path) const
{
    if (const auto exact = m_fields.constFind(path.join('\0') + '\0'); exact != m_fields.cend())
        return exact->withValues();
    const QByteArray dotted = foldedPathOf(path).replace('\0', '.');
    for (const Counted &one : m_fields) {
        if (one.folded.size() == dotted.size() && QByteArray(one.folded).replace('\0', '.') == dotted)
            return one.withValues();
    }
    const FieldPath names = withoutListIndexes(path);
    return names != path ? find(names) : Field();
}

QList<FieldPath> FieldCatalog::similarPaths(const FieldPath &path) const
{
    constexpr qsizetype maxTypos = 3;
    const FieldPath names = withoutListIndexes(path);
    if (names.isEmpty())
        return {};
    const QByteArray wanted = foldedPathOf(names);
    const QByteArray ending = '\0' + wanted;
    const QByteArray lastName = '\0' + foldedPathOf({names.last()});
    const qsizetype limit = std::clamp<qsizetype>(wanted.size() / 4, 1, maxTypos);
    std::vector<std::pair<qsizetype, const Counted *>> ranked;
    for (const Counted &one : m_fields) {
        if (one.folded == wanted && names == path)
            continue;
        if (const qsizetype typos = typosBetween(wanted, one.folded, limit);
            typos <= limit && !areOpposites(wanted, one.folded))
            ranked.emplace_back(2 * typos, &one);
        else if (one.folded.endsWith(ending)) // the user has left out the start of the path
            ranked.emplace_back(3, &one);
        else if (QByteArray('\0' + one.folded).endsWith(lastName))
            ranked.emplace_back(2 * maxTypos + 1, &one);
    }
    std::ranges::sort(ranked, {}, [](const auto &one) {
        const auto &[rank, counted] = one;
        return std::tuple(rank, -counted->field.count, counted->field.path.size(), counted->order);
    });
    QList<FieldPath> paths;
    for (const auto &[rank, counted] : ranked) {
        if (paths.size() < 3 && rank <= ranked.front().first + 2)
            paths.append(counted->field.path);
    }
    return paths;
}

FieldCatalog::Counted *FieldCatalog::findOrAddField(const QByteArray &id, const FieldPath &path)
{
    // Deep paths have a lower limit, so that shallow fields of values that come later still fit.
    const qsizetype maxFields = path.size() <= 3 ? 3'000 : 2'000;
    if (const auto known = m_fields.find(id); known != m_fields.end())
        return &*known;
    if (m_fields.size() >= maxFields)
        return nullptr;
    const qsizetype order = m_fields.size();
    return &*m_fields.insert(id, {.field = {.path = path}, .folded = foldedPathOf(path), .order = order});
}

} // namespace etcdscope
