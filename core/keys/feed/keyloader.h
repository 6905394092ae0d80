// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/store/entry.h"
#include "core/store/keyranges.h"

#include <QObject>
#include <QPointer>

#include <optional>
#include <utility>

namespace etcdscope {

/// Reads the keys of some ranges into a KeyIndex. IndexLoader reads every key at once, DemandLoader only the
/// directories that somebody opens. A LiveFeed owns one of each and uses the one for its LoadMode.
///
/// Each start() is answered by one finished(), from the event loop, unless cancel() comes first. For example,
/// after an error of the network: resume() reads what is missing, and finished() comes once more.
class KeyLoader : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyLoader)

public:
    using QObject::QObject;

    /// Ends what was under way and reads `ranges`, all at one position. With `compare`, keys are removed from
    /// the index when the store does not have them any more, or when they lie outside of `ranges`. The store
    /// is known to have reached `notBefore`: an answer from before it comes from another history.
    virtual void start(const KeyRanges &ranges, bool compare, Position notBefore) = 0;
    /// Goes on after finished() with an error, at the same position.
    virtual void resume() = 0;
    /// Stops at once. Keys that were read stay in the index.
    virtual void cancel() = 0;
    /// Reads the directory `prefix` if it was not read yet. A loader that reads every key has nothing to do.
    virtual void open(const QByteArray & /*prefix*/) {}

    /// Between start() or resume() and finished().
    [[nodiscard]] bool isActive() const { return m_active; }
    /// A directory is being read. Changes from a watch have to wait, because nothing may get into the index
    /// that is newer than the directory's keys.
    [[nodiscard]] virtual bool holdsChanges() const { return false; }
    /// The position of the keys that are read; invalid until the first of them have come. If the ranges or
    /// directories have a position each, this is that of the first. The others were read later, so watches
    /// from here on miss no change.
    [[nodiscard]] Position position() const { return m_position; }
    /// How many keys the ranges are known to have; 0 when the index itself counts those that were not read.
    [[nodiscard]] virtual qint64 total() const { return 0; }
    /// The cluster that answered last, also before start(); 0 = not known.
    [[nodiscard]] quint64 clusterId() const { return m_clusterId; }
    /// After finished() with ErrorKind::Compacted: another cluster answers now, or one whose data was
    /// restored from a backup. Its revisions cannot be compared with those in the index. Clear the index
    /// before start().
    [[nodiscard]] bool isOtherHistory() const { return m_otherHistory; }
    /// After finished() with ErrorKind::PermissionDenied: the range that the server refused.
    [[nodiscard]] virtual const std::optional<KeyRange> &refused() const = 0;

signals:
    /// The first keys are in the index, or there are none.
    void firstRows();
    /// More keys are in the index.
    void progressed();
    /// ErrorKind::Compacted means that the server has forgotten the position. Call start() again.
    void finished(const std::optional<etcdscope::Error> &error);

protected:
    /// Cancels what is under way, and sets the members below for the arguments of start().
    void begin(const KeyRanges &ranges, bool compare, Position notBefore)
    {
        cancel();
        m_ranges = ranges;
        m_compare = compare;
        m_notBefore = notBefore;
        m_position = {};
        m_otherHistory = false;
        m_haveFirstRows = false;
        m_active = true;
    }

    void announceRows()
    {
        const QPointer<KeyLoader> alive(this);
        if (!std::exchange(m_haveFirstRows, true))
            emit firstRows();
        if (alive)
            emit progressed();
    }

    KeyRanges m_ranges;
    Position m_position;
    Position m_notBefore;
    quint64 m_clusterId = 0;
    bool m_active = false;
    bool m_compare = false;
    bool m_haveFirstRows = false;
    bool m_otherHistory = false;
};

} // namespace etcdscope
