// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/similarnames.h"

#include "core/base/bytes.h"
#include "core/keys/index/keyindex.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Calls `use` for each pair of adjacent bytes, in lower case. A zero byte is added at both ends of the name.
template<class Use> void forEachBytePair(QByteArrayView name, Use use)
{
    size_t previous = 0;
    for (const char byte : name) {
        const size_t lower = uchar(byte - 'A') < 26 ? uchar(byte) + size_t('a' - 'A') : uchar(byte);
        use(previous << 8 | lower);
        previous = lower;
    }
    use(previous << 8);
}

} // namespace

void SimilarNames::BytePairs::setName(QByteArrayView name)
{
    m_pairs.reset();
    m_count = name.size() + 1;
    forEachBytePair(name, [this](size_t pair) { m_pairs.set(pair); });
}

double SimilarNames::BytePairs::similarity(QByteArrayView other) const
{
    qsizetype shared = 0;
    forEachBytePair(other, [&](size_t pair) { shared += m_pairs[pair] ? 1 : 0; });
    return 2 * double(std::min(shared, m_count)) / double(m_count + other.size() + 1);
}

SimilarNames::SimilarNames(KeyIndex &index, QObject *parent)
    : QObject(parent)
    , m_index(index)
    , m_slicer(this)
{
    connect(&m_slicer, &Slicer::finished, this, &SimilarNames::nameSearchFinished);
}

void SimilarNames::start(const QByteArray &typed)
{
    m_slicer.cancel();
    m_typed = typed;
    m_best.clear();
    m_next.clear();
    m_previousKey.clear();
    const QByteArrayView name =
        QByteArrayView(m_typed).chopped(m_typed.endsWith(m_index.separator()) ? 1 : 0);
    m_lastPart.setName(name.sliced(lastIndexOf(name, m_index.separator()) + 1));
    m_whole.setName(m_typed);
    if (!name.isEmpty())
        m_slicer.start([this] { return rateNextKeys(); });
}

QByteArrayList SimilarNames::names() const
{
    QByteArrayList names;
    for (size_t i = 0; i < m_best.size() && !m_slicer.isActive(); ++i)
        names += m_best[i].name;
    return names;
}

bool SimilarNames::rateNextKeys()
{
    qsizetype bytesLeft = 65'536;
    bool hasMore = false;
    m_index.visit(QByteArray(m_next), [&](QByteArrayView key, const KeyIndex::Row &) {
        hasMore = bytesLeft < 0;
        if (hasMore)
            m_next = key.toByteArray();
        else
            rateNewParts(key);
        bytesLeft -= key.size() + 1;
        return !hasMore;
    });
    return hasMore;
}

/// Rates `key` and its folders, except the folders shared with the previous key, which are rated already.
void SimilarNames::rateNewParts(QByteArrayView key)
{
    const char separator = m_index.separator();
    const qsizetype shared =
        std::mismatch(key.begin(), key.end(), m_previousKey.begin(), m_previousKey.end()).first - key.begin();
    qsizetype begin = lastIndexOf(key.first(shared), separator) + 1;
    for (qsizetype at = shared; at < key.size(); ++at) {
        if (key[at] == separator) {
            rateName(key.first(at + 1), key.sliced(begin, at - begin));
            begin = at + 1;
        }
    }
    rateName(key, key.sliced(begin));
    m_previousKey.assign(key.data(), size_t(key.size()));
}

void SimilarNames::rateName(QByteArrayView name, QByteArrayView lastPart)
{
    // Less similar names are not offered. A six-letter name with two letters swapped scores 0.57.
    constexpr double minSimilarity = 0.5;
    const double similarity = m_lastPart.similarity(lastPart);
    if (similarity < (m_best.size() == maxNames ? m_best.back().score.first : minSimilarity))
        return;
    const std::pair score(similarity, m_whole.similarity(name));
    const auto place =
        std::ranges::find_if(m_best, [&score](const Candidate &other) { return score > other.score; });
    if (place == m_best.end() && m_best.size() == maxNames)
        return;
    m_best.insert(place, {score, name.toByteArray()});
    m_best.resize(std::min(m_best.size(), maxNames));
}

} // namespace etcdscope
