// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keymatcher.h"
#include "core/keys/rangescan.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeyIndex;

/// A key whose value matches.
struct ValueMatch
{
    QByteArray key;
    QByteArray excerpt;     ///< the part of the value around the first match
    ByteRange mark;         ///< of the match in `excerpt`
    bool isCut = false;     ///< the value has more before `excerpt`
    qint64 valueSize = 0;   ///< in bytes
    qint64 modRevision = 0; ///< when the value was read
};

/// Searches the values of all keys in some ranges. Reads them from the store in bounded parts, a few at a
/// time, and matches them on other threads as they arrive. Keeps only the first matches, so the memory does
/// not grow with the values.
///
/// Each value is the newest when it is read. Values that change later are not read again.
class ValueSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueSearch)

public:
    static constexpr size_t mostMatches = 1'000;

    enum class State {
        Idle,     ///< nothing was searched for
        Reading,  ///< values are still being read
        Stopped,  ///< by stop(), or by an error
        Finished, ///< all values were read
    };

    /// Both are borrowed. The index only says where to cut the ranges into parts.
    ValueSearch(KeyStore &store, const KeyIndex &index, QObject *parent = nullptr);
    ~ValueSearch() override;

    /// Returns the text of a value that is compressed or binary; empty if it has none. It runs on other
    /// threads.
    using Decoder = std::function<QByteArray(QByteArrayView key, QByteArrayView value)>;
    /// The decoded text is searched before the bytes.
    void setDecoder(Decoder decoder) { m_decoder = std::move(decoder); }
    /// Where `cover` returns a text for a value that matches, the excerpt is taken from that text.
    void setCover(Decoder cover) { m_cover = std::move(cover); }

    /// Starts a new search and forgets the old results. An empty matcher ends the search.
    void start(KeyMatcher matcher, const KeyRanges &ranges);
    /// Stops reading and keeps the results.
    void stop();
    /// Goes on after stop() or after an error.
    void resume();

    [[nodiscard]] State state() const { return m_state; }
    /// Why the search has stopped, unless stop() did it.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// At most mostMatches, in byte order of their keys.
    [[nodiscard]] const std::vector<ValueMatch> &matches() const { return m_matches; }
    [[nodiscard]] qint64 matchCount() const { return m_matchCount; } ///< also of those not in matches()
    [[nodiscard]] qint64 searched() const { return m_searched; }     ///< number of values
    /// The number of values for which the expression took too long.
    [[nodiscard]] qint64 undecided() const { return m_undecided; }

signals:
    /// The results of the last search are forgotten.
    void restarted();
    /// The counts, the matches or the state have changed. At most some 20 times a second while reading.
    void progressed();

private:
    struct Findings;

    void match(EntryBatch &batch);
    void add(Findings findings);
    void checkEnd();
    void reportSoon();

    RangeScan m_scan;
    KeyMatcher m_matcher;
    Decoder m_decoder;
    Decoder m_cover;
    State m_state = State::Idle;
    std::optional<Error> m_error;
    qint64 m_pendingBytes = 0;          // that wait for another thread
    std::vector<Call<void>> m_matching; // one for each of those batches
    std::vector<ValueMatch> m_matches;
    qint64 m_matchCount = 0;
    qint64 m_searched = 0;
    qint64 m_undecided = 0;
    QTimer m_report;
};

} // namespace etcdscope
