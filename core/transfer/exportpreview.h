// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/slicer.h"
#include "core/base/error.h"
#include "core/store/keyranges.h"
#include "core/transfer/keysource.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QObject>
#include <QTimer>

#include <cstddef>
#include <memory>
#include <optional>

namespace etcdscope {

class KeySpace;
class Listing;

/// Finds out how many keys an export will have, and the names of the first ones. Destroying the object
/// cancels its work.
///
/// - With a query, it reads the source as the export will, after a pause that lets the user finish typing.
/// - Without a query, it reads no values. If the index has all keys, it counts there and keeps the count up
///   to date. Otherwise it sends one request for each range, after the same pause.
/// - A server without paging (v2) would have to send all keys, so it gets no such request.
class ExportPreview final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExportPreview)

public:
    static constexpr qsizetype maxNames = 5;

    struct Outcome
    {
        bool isExact = false;
        qint64 keys = 0; ///< how many keys, without empty v2 directories; meaningless unless isExact
        /// The first key names in byte order, at most maxNames. Unless isExact, the list may have gaps.
        QByteArrayList names = {};
        std::optional<Error> error = {};
        /// What the query has searched and skipped; empty without a query.
        std::optional<QueryTally> tally = {};
    };

    explicit ExportPreview(QObject *parent = nullptr);
    ~ExportPreview() override;

    /// Discards the previous outcome and counts again. Closing `keys` cancels the count.
    void start(KeySpace &keys, const SourceChoice &choice);
    /// Ends all work and keeps outcome(). keyCountUpdated() is not emitted.
    void cancel();

    /// Empty until the first count after start() has ended.
    [[nodiscard]] const std::optional<Outcome> &outcome() const { return m_outcome; }
    [[nodiscard]] bool isCounting() const { return m_keys && !m_outcome; }

signals:
    /// There is a new outcome(). Never emitted inside start().
    void keyCountUpdated();

private:
    [[nodiscard]] bool isIndexCurrent() const;
    void startCountingKeys();
    [[nodiscard]] bool countNextKeysInIndex();
    void requestNextRange();
    void countListedKeys(const std::optional<Error> &error);
    void readMatches();
    void countKey(QByteArrayView key);
    void finish();

    KeySpace *m_keys = nullptr; // null unless started
    SourceChoice m_choice;
    std::optional<Outcome> m_outcome;
    // The index's change counter at the last count, to notice added or removed keys; empty if not current.
    std::optional<quint64> m_keySet;
    QTimer m_pause; // the delay before the server is asked
    QTimer m_follow;
    Slicer m_walk;
    std::unique_ptr<Listing> m_listing;
    std::unique_ptr<KeySource> m_matches;
    Call<SharedPart> m_reading;

    KeyRanges m_ranges;
    std::size_t m_range = 0;
    QByteArray m_nextKey;
    std::optional<qint64> m_total; // the number of keys, if the server or the index knows it without counting
    Outcome m_found;
};

} // namespace etcdscope
