// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/readretry.h"
#include "core/store/keystore.h"

#include <QObject>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Reads ranges one after the other, in pages of a few MiB. If the store keeps its history, all pages are of
/// the same position. Otherwise each page shows the keys as they are at that moment, and position() belongs
/// to the first page. The caller owns the reader, and destroying it cancels the reading.
/// With history, it goes on after its last key when a remote link breaks, see ReadRetry.
class RangeReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RangeReader)

public:
    /// With an invalid `at`, everything is read at the position of the first page.
    RangeReader(KeyStore &store, std::vector<KeyRange> ranges, Position at, bool keysOnly,
                QObject *parent = nullptr);
    ~RangeReader() override;

    /// Starts reading. No signal is emitted before this function returns.
    void start();
    /// Reads only keys from the next page on.
    void leaveOutValues() { m_keysOnly = true; }
    /// While paused, no further page is begun.
    void setPaused(bool paused);

    [[nodiscard]] Position position() const { return m_at; }
    /// The number of keys in those ranges that were begun so far.
    [[nodiscard]] qint64 total() const { return m_total; }

signals:
    /// The next keys of range number `part`, in order. The batch is valid until the slot returns.
    void received(quint32 part, const etcdscope::EntryBatch &batch);
    /// Emitted once, as the last signal. The receiver may destroy this object.
    void finished(const std::optional<etcdscope::Error> &error);

private:
    void nextPage();
    void nextRange();
    void take();
    void pageEnded(const std::optional<Error> &error);

    KeyStore &m_store;
    const std::vector<KeyRange> m_ranges;
    Position m_at;
    bool m_keysOnly;
    quint32 m_part = 0;
    std::unique_ptr<Listing> m_listing;
    QByteArray m_last;       // the last key that was read of this range
    qint64 m_keysBefore = 0; // m_keys when this page was begun
    ReadRetry m_retry;
    bool m_isCounted = false; // m_total has the keys of this range
    bool m_isPaused = false;
    bool m_owesPage = false;
    qint64 m_total = 0;
    qint64 m_keys = 0;
    qint64 m_bytes = 0;
};

} // namespace etcdscope
