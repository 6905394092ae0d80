// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/store/keystore.h"

#include <QElapsedTimer>
#include <QTimer>

#include <memory>
#include <vector>

namespace etcdscope {

class V2TtlCache;

/// A watch of the v2 API, made of long polls that return one event each. A poll from index `w` that returns
/// an event with index `e` proves that nothing happened in between.
/// - When the store is ahead, up to four polls run at once. Events that come twice or out of order are put
///   right here.
/// - A poll that ends without an event is repeated from the same index. The owner of the stream does not
///   notice.
/// - A poll without an event for 20 s is repeated while the old one goes on, so that a peer that vanished
///   silently is noticed.
///
/// The server keeps only the last thousand events of all keys. When the next index is no longer among them,
/// the stream continues from an index at which a poll stayed open for seconds without an event. Without such
/// an index it ends with Compacted.
class V2ChangeStream final : public ChangeStream
{
    Q_OBJECT

public:
    /// `underWay` counts the polls of all streams of one store. `ttls` gets the TTL of each event.
    V2ChangeStream(const v2::KeysApi &keys, const WatchQuery &query, std::shared_ptr<int> underWay,
                   std::shared_ptr<V2TtlCache> ttls);
    ~V2ChangeStream() override;

    [[nodiscard]] Position resumePosition() const override { return m_resume; }
    [[nodiscard]] quint64 clusterId() const override { return m_clusterId; }
    [[nodiscard]] quint64 term() const override { return m_term; }
    void setPaused(bool paused) override;
    /// Does nothing: a long poll cannot be asked for its progress.
    void requestProgress() override {}

private:
    struct Poll
    {
        Q_DISABLE_COPY_MOVE(Poll)

        explicit Poll(std::shared_ptr<int> count);
        ~Poll() { --*underWay; }

        std::shared_ptr<int> underWay;
        std::unique_ptr<v2::Poll> request;
        qint64 from = 0;     // waitIndex; 0 = the next event
        qint64 openedAt = 0; // the store's index when the poll was opened; 0 = not opened yet
        QElapsedTimer age;   // since the request, and after that since the poll was opened
        std::optional<v2::KeysAnswer> event = {};
    };

    void ask(qint64 from);
    [[nodiscard]] bool isAsked(qint64 from) const;
    void askMore();
    void pollOpened(Poll *poll, const v2::Headers &headers);
    void pollFinished(Poll *poll, const Result<v2::Response> &response);
    void pollRefused(const Error &error);
    void deliver();
    void renew();
    void noteIndex(qint64 index);
    void noteQuiet(const Poll &poll);
    void release(Poll *poll);
    void end(const std::optional<Error> &error);

    v2::KeysApi m_keys;
    WatchQuery m_query;
    std::shared_ptr<int> m_underWay;
    std::shared_ptr<V2TtlCache> m_ttls;
    QByteArray m_directory; // contains the range
    std::vector<std::unique_ptr<Poll>> m_polls;
    QTimer m_again; // pause after a poll that ended at once
    QTimer m_idle;
    Position m_resume;
    qint64 m_quiet = 0;  // store index at which a poll stayed open for long without an event
    qint64 m_newest = 0; // highest index that the store is known to have reached
    QElapsedTimer m_newestAge;
    quint64 m_clusterId = 0;
    quint64 m_term = 0;
    bool m_isOpened = false;
    bool m_isBehind = false; // the last event had already happened when its poll was opened
    bool m_paused = false;
    bool m_isOver = false;
};

} // namespace etcdscope
