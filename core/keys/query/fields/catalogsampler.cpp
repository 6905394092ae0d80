// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/catalogsampler.h"

#include "core/keys/query/fields/fieldtree.h"
#include "core/keys/query/queriedvalue.h"

#include <string_view>

namespace etcdscope {

bool CatalogSampler::shouldSample(QueriedValue &value)
{
    constexpr qsizetype maxBytes = 256 * 1024;
    if (value.bytes().size() > maxBytes && m_count > 0)
        return false;
    const bool isDue = m_count++ >= m_next;
    if (isDue)
        m_next = m_count + m_count / m_density;
    const bool hasNewFolder = isNewFolder(value);
    return isNewShape(value) || hasNewFolder || isDue;
}

/// Whether the key's first two folders, such as /registry/pods/, differ from those of the previous key.
bool CatalogSampler::isNewFolder(QueriedValue &value)
{
    if (m_folders >= maxExtraSamples())
        return false;
    const std::string_view key = asStdView(value.key().key);
    size_t end = 0;
    for (int level = 0; level < 2 && key.find('/', end + 1) != std::string_view::npos; ++level)
        end = key.find('/', end + 1);
    if (key.substr(0, end) == asStdView(m_folder))
        return false;
    m_folder = QByteArray(key.data(), qsizetype(end));
    ++m_folders;
    return true;
}

/// A value's shape is a rough hash of its first top-level field names and of its `kind`.
bool CatalogSampler::isNewShape(QueriedValue &value)
{
    constexpr int maxNames = 16;
    if (m_shapes >= maxExtraSamples() || !value.isParsed() || value.whyUnreadable())
        return false;
    const FieldTree &tree = value.tree();
    if (tree[0].kind != FieldTree::Node::Kind::Map)
        return false;
    const auto mixed = [](size_t hash, std::string_view text) {
        return text.empty()
                   ? hash
                   : ((hash * 31 + text.size()) * 31 + uchar(text.front())) * 31 + uchar(text.back());
    };
    size_t hash = 0;
    int names = 0;
    for (quint32 at = 1; at < tree.size() && names++ < maxNames; at = tree[tree[at].next].next) {
        hash = mixed(hash, tree[at].text);
        if (tree[at].text == "kind")
            hash = mixed(hash, tree[tree[at].next].text);
    }
    const size_t bit = hash % (m_seenShapes.size() - 3); // modulo the prime 4,093, to spread the hashes
    if (m_seenShapes[bit])
        return false;
    m_seenShapes[bit] = true;
    ++m_shapes;
    return true;
}

} // namespace etcdscope
