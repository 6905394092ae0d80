// SPDX-License-Identifier: Apache-2.0
#include "core/keys/search/wordsearch.h"

#include "core/base/bytes.h"
#include "core/keys/index/keyindex.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int maxWordScore = 20;

int wordScore(QByteArrayView key, const ByteRange &word, char separator)
{
    const auto isSegmentEdge = [&](qsizetype at) {
        return at == 0 || at == key.size() || key[at - 1] == separator || key[at] == separator;
    };
    const int inName = word.end > lastIndexOf(key, separator) + 1 ? 7 : 0;
    if (isSegmentEdge(word.begin))
        return inName + (isSegmentEdge(word.end) ? 12 : 8);
    const auto before = uchar(key[word.begin - 1]);
    return inName + (before < 0x80 && !QChar::isLetterOrNumber(before) ? 4 : 1);
}

} // namespace

WordSearch::WordSearch(KeyIndex &index, size_t maxHits, QObject *parent)
    : QObject(parent)
    , m_index(index)
    , m_maxHits(maxHits)
    , m_slicer(this)
{
    connect(&m_slicer, &Slicer::finished, this, &WordSearch::progressed);
}

void WordSearch::start(const KeyPattern &pattern)
{
    const QString &text = pattern.text;
    m_slicer.cancel();
    m_phrase = KeyMatcher({.text = text});
    m_hits.clear();
    m_next.clear();
    m_words.clear();
    if (pattern.kind == KeyPattern::Kind::Wildcard) {
        m_words.emplace_back(pattern);
    } else {
        for (const QString &word : text.split(u' ', Qt::SkipEmptyParts))
            m_words.emplace_back(KeyPattern{.text = word});
    }
    m_sinceProgress.start();
    if (!m_words.empty())
        m_slicer.start([this] { return rankNextKeys(); });
}

bool WordSearch::rankNextKeys()
{
    constexpr int progressInterval = 50; // milliseconds
    qsizetype bytesLeft = 32'768 / qsizetype(m_words.size());
    bool hasMore = false;
    m_index.visit(QByteArray(m_next), [&](QByteArrayView key, const KeyIndex::Row &) {
        hasMore = bytesLeft < 0;
        if (hasMore)
            m_next = key.toByteArray();
        else if (const std::optional<int> score = scoreOf(key))
            addHit(key, *score);
        bytesLeft -= key.size();
        return !hasMore;
    });
    if (hasMore && m_sinceProgress.elapsed() >= progressInterval && std::exchange(m_hasNewHits, false)) {
        m_sinceProgress.start();
        emit progressed();
    }
    return hasMore;
}

std::optional<int> WordSearch::scoreOf(QByteArrayView key) const
{
    const auto isInKey = [key](const KeyMatcher &word) { return word.match(key) == KeyMatcher::Answer::Yes; };
    if (!std::ranges::all_of(m_words, isInKey))
        return std::nullopt;
    int score = m_words.size() > 1 && isInKey(m_phrase) ? maxWordScore * int(m_words.size()) : 0;
    qsizetype previousEnd = 0;
    for (const KeyMatcher &word : m_words) {
        int best = 0;
        qsizetype bestEnd = 0;
        for (const ByteRange &range : word.marks(key)) {
            const int inOrder = range.begin >= previousEnd ? 1 : 0;
            if (const int here = wordScore(key, range, m_index.separator()) + inOrder; here > best) {
                best = here;
                bestEnd = range.end;
            }
        }
        score += best;
        previousEnd = bestEnd;
    }
    return score;
}

/// Of keys with equal scores, the shorter ranks higher, and then the one that was added first.
void WordSearch::addHit(QByteArrayView key, int score)
{
    const auto place = std::ranges::find_if(m_hits, [&](const KeyHit &hit) {
        return score > hit.score || (score == hit.score && key.size() < hit.key.size());
    });
    if (place == m_hits.end() && m_hits.size() == m_maxHits)
        return;
    m_hits.insert(place, {key.toByteArray(), score});
    m_hits.resize(std::min(m_hits.size(), m_maxHits));
    m_hasNewHits = true;
}

} // namespace etcdscope
