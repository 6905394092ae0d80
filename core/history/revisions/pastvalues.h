// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QCache>
#include <QObject>
#include <QTimer>

#include <deque>
#include <optional>
#include <utility>

namespace etcdscope {

/// What a key was at some point of its history.
struct PastValue
{
    enum class State { Loading, Known, Unknown };

    State state = State::Loading;
    std::optional<QByteArray> bytes = {}; ///< empty if the key did not exist, or if `state` is not Known
    KeyLease lease = {};
    std::optional<Error> error = {}; ///< why it is Unknown; empty if it was compacted or never kept

    /// The known state of a key; an empty `entry` means that the key did not exist.
    [[nodiscard]] static PastValue of(const std::optional<Entry> &entry)
    {
        return entry ? PastValue{State::Known, entry->value, entry->lease} : PastValue{State::Known};
    }
    [[nodiscard]] bool isKnown() const { return state == State::Known; }
};

/// Returns a key's state at `revision`, from a read at that revision or at `oldest`, whichever is later.
/// `found` is null if that read found no key.
[[nodiscard]] PastValue pastValueOf(const Entry *found, qint64 revision, qint64 oldest);

/// Reads keys at past revisions for the rows that a list shows, and caches them. So a list of changes needs
/// no memory for its values. It sends one request at a time, and at most twenty a second.
class PastValues final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastValues)

public:
    /// `store` is borrowed and has StoreFeatures::history.
    PastValues(KeyStore &store, QObject *parent);

    /// Starts to read the value if it is Loading. Then valuesRead() follows.
    [[nodiscard]] PastValue find(const QByteArray &key, qint64 revision);
    /// Forgets all values and errors.
    void clear();

signals:
    void valuesRead();

private:
    using Wanted = std::pair<QByteArray, qint64>;

    void readNext();
    void findCompaction();
    void store(const Wanted &wanted, PastValue value);
    void finishReading(const std::optional<Error> &error);

    KeyStore &m_store;
    QCache<Wanted, PastValue> m_values;
    std::deque<Wanted> m_waiting; // the latest wish first
    std::deque<Wanted> m_reading;
    qint64 m_oldest = 1; // as far as is known
    size_t m_batchSize = 32;
    QTimer m_pause;
    Call<void> m_call;
};

} // namespace etcdscope
