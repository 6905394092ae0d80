// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <vector>

namespace etcdscope {

/// A key that a search found.
struct KeyHit
{
    QByteArray key;
    int score = 0; ///< 0 unless the results are ranked

    /// The order of the results: by score, the best first; then, if they are ranked, shorter keys first; then
    /// in byte order.
    [[nodiscard]] bool isBefore(const KeyHit &other) const;
};

/// Keeps only the first of many hits, in their order, and counts the rest. Keys must be added in byte order.
/// A key that cannot be among the first is not copied.
class KeyHits final
{
public:
    explicit KeyHits(size_t most)
        : m_most(most)
    {
    }

    void clear();
    void add(QByteArrayView key);
    void addRanked(QByteArrayView key, int score);
    [[nodiscard]] qint64 count() const { return m_count; } ///< all hits, including those that were not kept
    /// Returns the first `most` hits in order. Costs O(n log n) if the hits are ranked and some were added,
    /// otherwise nothing.
    [[nodiscard]] const std::vector<KeyHit> &best();

private:
    void narrow();

    const size_t m_most;
    std::vector<KeyHit> m_hits; // if ranked, up to twice as many as wanted
    qint64 m_count = 0;
    int m_worst = 0; // hits with a lower score are dropped
    bool m_isFull = false;
    bool m_isSorted = true;
};

} // namespace etcdscope
