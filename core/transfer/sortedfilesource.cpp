// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/sortedfilesource.h"

namespace etcdscope {

SortedFileSource::SortedFileSource(QString path, QByteArray prefix, KeyRanges ranges)
    : m_path(std::move(path))
    , m_prefix(std::move(prefix))
    , m_ranges(std::move(ranges))
{
}

Call<SharedPart> SortedFileSource::next()
{
    if (m_finishedPasses == 2) {
        constexpr qsizetype maxKeys = 1'000;
        const auto part = std::make_shared<SourcePart>();
        for (; !m_held.empty() && part->keys.size() < maxKeys; m_held.erase(m_held.begin())) {
            const auto &[held, i] = m_held.begin()->second;
            part->keys.append(m_held.begin()->first, held->keys.value(i), held->keys.at(i));
            part->seconds.push_back(held->seconds[size_t(i)]);
        }
        return answered<SharedPart>(part->keys.isEmpty() ? SharedPart() : part);
    }
    if (std::exchange(m_startedPasses, m_finishedPasses + 1) == m_finishedPasses)
        m_file = open({.file = m_path, .stamp = m_facts.stamp}, nullptr);
    return m_file->next().transform([this](const Result<SharedPart> &part) {
        m_facts = m_file->facts();
        if (!m_prefix.isEmpty() && !m_facts.unread.isEmpty()) // its ranges do not fit the renamed keys
            m_facts.unread = KeyRange::prefix(m_prefix);
        m_failure = m_file->failure();
        m_finishedPasses += part && !*part ? 1 : 0;
        return part ? Result<SharedPart>(countOrCollectKeysInRange(*part)) : part;
    });
}

SharedPart SortedFileSource::countOrCollectKeysInRange(const SharedPart &part)
{
    const auto wanted = std::make_shared<SourcePart>();
    for (qsizetype i = 0; part && i < part->keys.size(); ++i) {
        const QByteArray key = m_prefix + part->keys.key(i).toByteArray();
        const bool isFirstPass = m_finishedPasses == 0;
        m_counts.entries += isFirstPass ? 1 : 0;
        if (!m_ranges.contains(key)) {
            if (isFirstPass && part->keys.at(i).kind == Entry::Kind::Value && ++m_counts.outside == 1)
                m_counts.firstOutside = key;
            continue;
        }
        if (isFirstPass) {
            m_isSorted = m_isSorted && std::exchange(m_lastKey, key) <= key;
        } else if (m_isSorted) {
            wanted->keys.append(key, part->keys.value(i), part->keys.at(i));
            wanted->seconds.push_back(part->seconds[size_t(i)]);
        } else {
            m_held.try_emplace(key, part, i);
        }
    }
    return wanted;
}

} // namespace etcdscope
