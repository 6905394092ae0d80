// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v3/kv.h"
#include "core/client/v3/watch.h"
#include "core/store/keystore.h"

#include <QTimer>

#include <deque>
#include <memory>
#include <optional>

namespace etcdscope {

/// A Range whose decoder writes the keys directly into the batch.
class V3Listing final : public Listing
{
    Q_OBJECT

public:
    /// With `lacksLeases`, a key that comes without a lease gets KeyLease::unknown().
    V3Listing(Channel &channel, const ListQuery &query, bool lacksLeases);
    ~V3Listing() override;

    [[nodiscard]] Position position() const override { return {m_decoder.revision()}; }
    [[nodiscard]] qint64 total() const override { return m_decoder.count(); }
    [[nodiscard]] bool more() const override { return m_decoder.more(); }
    [[nodiscard]] quint64 clusterId() const override { return m_decoder.clusterId(); }
    [[nodiscard]] quint64 memberId() const override { return m_decoder.memberId(); }
    void setPaused(bool paused) override { m_stream->setPaused(paused); }

private:
    class Decoder final : public RangeDecoder
    {
    public:
        Decoder(EntryBatch &batch, KeyLease absentLease)
            : m_batch(batch)
            , m_absentLease(absentLease)
        {
        }

    protected:
        void keyValue(const KeyValueView &keyValue) override;

    private:
        EntryBatch &m_batch;
        const KeyLease m_absentLease;
    };

    Decoder m_decoder;
    std::unique_ptr<ServerStream> m_stream;
};

/// A Watch whose decoder writes the events directly into the batch, one or more complete revisions at a time.
/// It keeps at most a few MiB, even when a response is large or the consumer is slow; further events wait at
/// the server. Exception: all changes of one revision must be in memory together. If they need more than 512
/// MiB, the watch ends with TooLarge.
class V3ChangeStream final : public ChangeStream, private v3::WatchSink
{
    Q_OBJECT

public:
    /// `takesProgress` tells whether the server may be asked for its progress.
    V3ChangeStream(
        Channel &channel, const WatchQuery &query, std::function<bool()> takesProgress = [] { return true; });
    ~V3ChangeStream() override;

    [[nodiscard]] Position resumePosition() const override { return m_resume; }
    [[nodiscard]] ChangeSpan arriving() const override;
    [[nodiscard]] quint64 clusterId() const override { return m_watch->clusterId(); }
    [[nodiscard]] quint64 term() const override { return m_watch->raftTerm(); }
    void setPaused(bool paused) override;
    void requestProgress() override;

private:
    void keyEvent(bool isDelete, const KeyValueView &keyValue, const KeyValueView *previous) override;
    void responseEnded(qint64 revision, qint64 events) override;
    void burstEnded();
    void watchFinished(const std::optional<Error> &error);

    void closeIncoming();
    /// Moves the contents of `batch` to pending(), if there is room. Returns whether there was.
    [[nodiscard]] bool takeIn(EntryBatch &batch);
    /// Moves complete revisions to pending(), as far as there is room. Returns whether anything was moved.
    bool handOver();
    void handOverLater();
    void holdBack();
    void end();

    EntryBatch m_incoming;          // older revisions, and the newest one, which may be incomplete
    std::deque<EntryBatch> m_whole; // complete batches that wait for room in pending()
    qsizetype m_wholeSize = 0;      // memory used by m_whole, in bytes
    QTimer m_handOver;
    std::unique_ptr<v3::Watch> m_watch;
    Position m_resume;
    Position m_progress; // from the server; progressed() still has to be emitted
    qsizetype m_valueBytes;
    const std::function<bool()> m_takesProgress;
    const bool m_wantsPrevious;
    bool m_pendingIsLarge = false;
    bool m_paused = false;   // by the consumer
    bool m_heldBack = false; // because enough batches are waiting
    bool m_tooLarge = false;
    bool m_finished = false; // the watch has ended, but batches may still be waiting
    std::optional<Error> m_end;
};

} // namespace etcdscope
