// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/keys/search/keyhits.h"
#include "core/keys/search/keymatcher.h"

#include <QElapsedTimer>
#include <QObject>

#include <optional>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// Finds the few keys that best match some words in any order: "svc07 db" finds /app/services/svc07/db. A
/// word scores higher as a whole path segment, and in the last segment. All keys are ranked, in time slices.
class WordSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WordSearch)

public:
    WordSearch(KeyIndex &index, size_t maxHits, QObject *parent = nullptr);

    /// Cancels the previous search. The text is in printable form, and case is ignored. Blank finds nothing.
    /// Starts a search for a wildcard pattern. The text of any other kind of pattern is split into words.
    void start(const KeyPattern &pattern);
    [[nodiscard]] bool isActive() const { return m_slicer.isActive(); }
    [[nodiscard]] const std::vector<KeyHit> &hits() const { return m_hits; } ///< the best first

signals:
    /// hits() has changed, or the search has ended. Emitted at most 20 times a second.
    void progressed();

private:
    [[nodiscard]] bool rankNextKeys();
    [[nodiscard]] std::optional<int> scoreOf(QByteArrayView key) const;
    void addHit(QByteArrayView key, int score);

    KeyIndex &m_index;
    const size_t m_maxHits;
    Slicer m_slicer;
    KeyMatcher m_phrase; // the whole text; a key that contains it, with its spaces, ranks higher
    std::vector<KeyMatcher> m_words;
    std::vector<KeyHit> m_hits;
    QByteArray m_next;
    QElapsedTimer m_sinceProgress;
    bool m_hasNewHits = false;
};

} // namespace etcdscope
