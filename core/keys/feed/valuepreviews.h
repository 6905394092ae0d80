// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/index/rowspan.h"
#include "core/store/keystore.h"

#include <QHash>
#include <QObject>
#include <QVariant>

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Keeps the beginnings of values, for a list that shows them beside the keys. A KeyIndex has no values, so
/// the values of the rows on screen are read from the store.
///
/// - Neighbouring keys are read with one request. The first request asks for 4 values, because a server
///   builds its whole answer before it sends the first byte. While values are small, the next requests ask
///   for more.
/// - On a remote link, round trips cost more than that. So all rows are asked for at once.
/// - A store without pages is asked for each key by itself. If all keys of a directory are among the rows, it
///   is asked for the directory instead.
class ValuePreviews final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValuePreviews)

public:
    struct Preview
    {
        QByteArray begin; ///< at most keptBytes of the value
        qint64 size = 0;  ///< of the whole value
        qint64 modRevision = 0;
        KeyLease lease = {};
        QVariant line = {}; ///< see setLineMaker(); that of the former value until the new one is made
        /// The whole key, so that it can be opened without a request. Only on a remote link, and only if the
        /// value is small.
        std::optional<Entry> entry = {};
    };
    /// Makes what a list shows of a value. `begin` is all of the value, or the beginning of its `size` bytes.
    /// With `mustBeQuick` it may return an invalid QVariant. Then it is called again on a worker, with the
    /// whole value, which is read first if a watch has cut it.
    using LineMaker = std::function<QVariant(const QByteArray &key, const QByteArray &begin, qint64 size,
                                             bool mustBeQuick)>;
    static constexpr qsizetype keptBytes = 256;
    /// The most keys whose values are kept. Those that were not on screen for the longest time go first.
    static constexpr qsizetype mostKept = 4'000;

    /// Both are borrowed.
    ValuePreviews(KeyStore &store, const KeyIndex &index, QObject *parent = nullptr);
    ~ValuePreviews() override;

    /// The next read() reads the values again.
    void setLineMaker(LineMaker maker);
    /// Reads the values of the keys in `rows` that are unknown or have changed. The former read() is
    /// cancelled. After an error nothing more is read until the next call.
    void read(const std::vector<RowSpan> &rows);
    /// Takes the values of the keys in `rows` from the changes [first, last) of a watch, so that they need
    /// not be read.
    void take(const EntryBatch &changes, qsizetype first, qsizetype last, const std::vector<RowSpan> &rows);
    /// Cancels read().
    void stop();
    [[nodiscard]] bool isReading() const { return !m_runs.empty(); }

    /// Null while the value is unknown. The pointer is valid until the event loop runs. The key may have a
    /// newer value by now; the next read() gets it.
    [[nodiscard]] const Preview *find(const QByteArray &key) const;
    /// Cancels read() and forgets all values.
    void clear();

signals:
    /// The values of these keys were read.
    void arrived(const QByteArrayList &keys);

private:
    /// Neighbouring keys, in byte order.
    struct Run
    {
        std::vector<QByteArray> keys;
        QByteArray directory = {}; ///< not empty: the keys are all of this directory, which is read instead
        std::unique_ptr<Listing> listing = {}; ///< null while the run waits
        size_t atOnce = 0;                     ///< how many keys `listing` asks for; 0 = not decided yet
        qsizetype came = 0;                    ///< entries that `listing` has brought
        qint64 cameBytes = 0;
        QByteArray lastKey = {};
    };
    struct Kept
    {
        Preview preview;
        quint64 seen = 0;          ///< number of the last read() that had the key among its rows
        bool needsReading = false; ///< for its line
    };

    [[nodiscard]] bool isKnown(const QByteArray &key, qint64 modRevision);
    [[nodiscard]] std::list<Run> runsIn(const std::vector<RowSpan> &rows);
    [[nodiscard]] std::list<Run> directoriesIn(const std::vector<RowSpan> &rows);
    void keep(const EntryBatch &entries, qsizetype i);
    void makeLine(Kept &kept, const QByteArray &key, QByteArrayView value);
    void startRuns();
    void readNext(Run &run);
    void takePending(Run &run);
    void finished(Run &run, const std::optional<Error> &error);
    void forgetOldest();

    KeyStore &m_store;
    const KeyIndex &m_index;
    QHash<QByteArray, Kept> m_kept;
    LineMaker m_makeLine;
    std::map<QByteArray, Call<void>> m_makingLines; // by key
    quint64 m_reads = 0;
    quint64 m_stops = 0;
    std::list<Run> m_runs; // the first ones are being read now
};

} // namespace etcdscope
