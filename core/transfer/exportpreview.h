// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/base/error.h"
#include "core/base/slicer.h"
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

/// Finds out how many keys an export will have, and the names of the first ones.
///
/// With a query, it reads the source as the export will, after a pause that lets the user finish typing.
/// Without one, it reads no values. Where the index has all keys, the server is not asked, and the result
/// follows the keys as they come and go. Otherwise the server gets one request for each range, after the same
/// pause. A server without pages would have to send everything, so it is never asked. Destroying the object
/// cancels its work.
class ExportPreview final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ExportPreview)

public:
    static constexpr qsizetype maxNames = 5;

    enum class Certainty { Exact, Unknown };

    struct Outcome
    {
        Certainty certainty = Certainty::Unknown;
        qint64 keys = 0; ///< without the empty directories of v2; meaningless if Unknown
        /// In byte order, at most maxNames. Unless the count is Exact, others may come between them.
        QByteArrayList names = {};
        std::optional<Error> error = {};
        std::optional<QueryTally> tally = {}; ///< of a query
    };

    explicit ExportPreview(QObject *parent = nullptr);
    ~ExportPreview() override;

    /// Forgets the former outcome and counts anew. `keys` may be closed at any time, which cancels.
    void start(KeySpace &keys, const SourceChoice &choice);
    /// Ends all work and keeps outcome(). changed() is not emitted.
    void cancel();

    /// Empty until the first count after start() has ended.
    [[nodiscard]] const std::optional<Outcome> &outcome() const { return m_outcome; }
    /// True from start() until there is an outcome(), or until cancel().
    [[nodiscard]] bool isCounting() const { return m_keys && !m_outcome; }

signals:
    /// There is a new outcome(). Never emitted inside start().
    void changed();

private:
    [[nodiscard]] bool isIndexCurrent() const;
    void count();
    [[nodiscard]] bool walkSome();
    void askServer();
    void takeAnswer(const std::optional<Error> &error);
    void readMatches();
    void take(QByteArrayView key);
    void finish();

    KeySpace *m_keys = nullptr; // null unless started
    SourceChoice m_choice;
    std::optional<Outcome> m_outcome;
    std::optional<quint64> m_keySet; // of the index, if that was current when it was counted
    QTimer m_pause;                  // before the server is asked
    QTimer m_follow;
    Slicer m_walk;
    std::unique_ptr<Listing> m_listing;
    std::unique_ptr<KeySource> m_matches;
    Call<SharedPart> m_reading;

    // The count under way.
    KeyRanges m_ranges;
    std::size_t m_range = 0;
    QByteArray m_nextKey;
    std::optional<qint64> m_total; // of all ranges, if it is known without looking at each key
    Outcome m_found;
};

} // namespace etcdscope
