// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/snapshotstreams.h"

#include "core/base/async/background.h"
#include "core/client/snapshot/snapshotreader.h"

#include <QPointer>
#include <QTimer>

#include <utility>

namespace etcdscope {

namespace {

using SharedContents = std::shared_ptr<const SnapshotContents>;

/// What a worker has read.
struct Piece
{
    EntryBatch batch;
    std::optional<Error> error;
    std::shared_ptr<const SnapshotReader::Selection> selection; // of a listing
    VersionNumber next = 0;                                     // of a replay
};

/// Has a worker read one piece after the other, while the owner of a stream does not pause. A piece that
/// arrives during a pause is held back.
class PiecePump final : public QObject
{
public:
    using Work = std::function<void(Piece &)>;

    /// `take` is called from the event loop, and may destroy the pump.
    explicit PiecePump(std::function<void(Piece &)> take)
        : m_take(std::move(take))
    {
    }

    /// `work` must own all data that it uses.
    void read(Work work)
    {
        const auto onThread = [work = std::move(work)] {
            auto piece = std::make_shared<Piece>();
            work(*piece);
            return piece;
        };
        inBackground(this, onThread, [this](std::shared_ptr<Piece> piece) {
            m_held = std::move(piece);
            deliver();
        });
    }

    void setPaused(bool paused)
    {
        m_isPaused = paused;
        if (!paused && m_held)
            QTimer::singleShot(0, this, &PiecePump::deliver);
    }

private:
    void deliver()
    {
        if (m_isPaused || !m_held)
            return;
        const std::shared_ptr<Piece> piece = std::exchange(m_held, nullptr);
        const auto take = m_take;
        take(*piece);
    }

    const std::function<void(Piece &)> m_take;
    std::shared_ptr<Piece> m_held;
    bool m_isPaused = false;
};

void moveEntries(EntryBatch &from, EntryBatch &to)
{
    if (to.isEmpty())
        return to.swap(from);
    for (qsizetype i = 0; i < from.size(); ++i)
        to.append(from.key(i), from.value(i), from.at(i));
}

class SnapshotListing final : public Listing
{
public:
    SnapshotListing(SharedContents contents, const ListQuery &query)
        : m_contents(std::move(contents))
        , m_query(query)
    {
        readOn();
    }

    [[nodiscard]] Position position() const override { return m_contents->facts.position; }
    [[nodiscard]] qint64 total() const override { return m_selection ? m_selection->total : 0; }
    [[nodiscard]] bool more() const override { return m_selection && m_selection->more; }
    void setPaused(bool paused) override { m_pump.setPaused(paused); }

private:
    void readOn()
    {
        m_pump.read(
            [contents = m_contents, query = m_query, selection = m_selection, done = m_done](Piece &piece) {
                SnapshotReader reader(*contents);
                piece.selection = selection;
                if (!selection) {
                    Result<SnapshotReader::Selection> selected = reader.select(query);
                    if (!selected) {
                        piece.error = selected.error();
                        return;
                    }
                    piece.selection = std::make_shared<SnapshotReader::Selection>(std::move(*selected));
                }
                const auto rest = std::span(piece.selection->numbers).subspan(done);
                if (const Result<void> filled = reader.fill(piece.batch, rest, query.keysOnly); !filled)
                    piece.error = filled.error();
            });
    }

    void take(Piece &piece)
    {
        if (piece.error)
            return emit finished(piece.error);
        m_selection = piece.selection;
        m_done += size_t(piece.batch.size());
        const bool isLast = m_done == m_selection->numbers.size();
        if (!isLast)
            readOn();
        const QPointer<QObject> alive(this);
        if (!piece.batch.isEmpty()) {
            moveEntries(piece.batch, m_pending);
            emit received();
        }
        if (alive && isLast)
            emit finished(std::nullopt);
    }

    const SharedContents m_contents;
    const ListQuery m_query;
    std::shared_ptr<const SnapshotReader::Selection> m_selection;
    size_t m_done = 0; // of the selection
    PiecePump m_pump{[this](Piece &piece) { take(piece); }};
};

class SnapshotReplay final : public ChangeStream
{
public:
    SnapshotReplay(SharedContents contents, const WatchQuery &query)
        : m_contents(std::move(contents))
        , m_query(query)
        , m_reached(query.since.isValid() ? query.since : newest())
    {
        QTimer::singleShot(0, this, &SnapshotReplay::begin);
    }

    [[nodiscard]] Position resumePosition() const override { return m_reached; }
    void setPaused(bool paused) override { m_pump.setPaused(paused); }

    void requestProgress() override
    {
        if (m_reached >= newest())
            QTimer::singleShot(0, this, [this] { emit progressed(newest()); });
    }

private:
    [[nodiscard]] Position newest() const { return m_contents->facts.position; }

    void begin()
    {
        const QPointer<QObject> alive(this);
        emit opened(newest());
        if (!alive || m_reached >= newest())
            return;
        // A compaction may have removed the deletions of its own revision, so that one cannot be replayed.
        if (m_reached >= m_contents->facts.compacted)
            return readFrom(m_contents->log.countUpTo(m_reached.value));
        emit finished(Error{.kind = ErrorKind::Compacted,
                            .fate = RequestFate::Answered,
                            .detail = QStringLiteral("the history of the snapshot begins at revision %1")
                                          .arg(m_contents->facts.compacted.value)});
    }

    void readFrom(VersionNumber first)
    {
        m_pump.read([contents = m_contents, query = m_query, first](Piece &piece) {
            if (const auto next = SnapshotReader(*contents).replay(piece.batch, query, first))
                piece.next = *next;
            else
                piece.error = next.error();
        });
    }

    void take(Piece &piece)
    {
        if (piece.error)
            return emit finished(piece.error);
        const bool isLast = piece.next == m_contents->log.size();
        m_reached = isLast ? newest() : Position{m_contents->log.at(piece.next).modRevision - 1};
        if (!isLast)
            readFrom(piece.next);
        const QPointer<QObject> alive(this);
        if (!piece.batch.isEmpty()) {
            moveEntries(piece.batch, m_pending);
            emit received();
        }
        if (alive && isLast)
            emit progressed(newest());
    }

    const SharedContents m_contents;
    const WatchQuery m_query;
    Position m_reached;
    PiecePump m_pump{[this](Piece &piece) { take(piece); }};
};

} // namespace

std::unique_ptr<Listing> listSnapshot(SharedContents contents, const ListQuery &query)
{
    return std::make_unique<SnapshotListing>(std::move(contents), query);
}

std::unique_ptr<ChangeStream> watchSnapshot(SharedContents contents, const WatchQuery &query)
{
    return std::make_unique<SnapshotReplay>(std::move(contents), query);
}

} // namespace etcdscope
