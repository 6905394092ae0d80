// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/slicer.h"
#include "core/base/async/stoptoken.h"
#include "core/history/watch/eventlog.h"
#include "core/history/watch/eventmatcher.h"
#include "core/values/content/encoding.h"

#include <QAbstractTableModel>
#include <QModelIndex>
#include <QObject>
#include <QStringList>
#include <QVariant>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class DeletionCauses;
class LineCache;
class RevisionClock;

/// The events of a log that fit a filter, oldest first. A marker is shown whatever the query is. A worker
/// matches.
class EventModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventModel)

public:
    enum Column { TimeColumn, RevisionColumn, KeyColumn, KindColumn, ValueColumn, ColumnCount };
    struct Filter
    {
        int source = 0;       ///< 0 = all watches, without replays
        QueryText query = {}; ///< see EventMatcher; plain text is searched in values too
        qint64 from = 0;      ///< the number of the first event

        bool operator==(const Filter &) const = default;
    };

    /// Returns the formats that the user has chosen.
    using Rules = std::function<EventRules()>;
    /// Returns the clock for the revision of an event, or null.
    using Clocks = std::function<const RevisionClock *(const WatchEvent &)>;

    /// `log` is borrowed.
    EventModel(const EventLog &log, QObject *parent);

    void setRules(Rules rules) { m_rules = std::move(rules); }
    [[nodiscard]] EventRules rules() const { return m_rules(); }
    void setClocks(Clocks clocks) { m_clocks = std::move(clocks); }
    /// `causes` is borrowed, and is that of the v3 API.
    void setDeletionCauses(const DeletionCauses &causes);
    /// As kindText(), but says why a key was deleted, where that is known.
    [[nodiscard]] QString eventText(const WatchEvent &event) const;
    [[nodiscard]] Encoding encodingOf(const WatchEvent &event) const;

    [[nodiscard]] const Filter &filter() const { return m_filter; }
    /// The rows come in slices. caughtUp() follows.
    void setFilter(const Filter &filter);
    /// What the query has found since it was set.
    [[nodiscard]] const FilterOutcome &outcome() const { return m_outcome; }
    /// Whether the query has not yet reached the newest event, or has fallen behind since.
    [[nodiscard]] bool isSearching() const { return m_isSearching; }
    /// Keeps the rows so far, and judges no further event until another filter or restart().
    void stop();
    [[nodiscard]] bool isStopped() const { return m_isStopped; }
    /// Searches all events anew.
    void restart();
    /// The fields of the newest values of the source.
    [[nodiscard]] Call<FieldCatalog> sampleFields();
    /// Null if the log has just forgotten it.
    [[nodiscard]] const WatchEvent *eventAt(int row) const { return m_log.find(numberAt(row)); }
    [[nodiscard]] qint64 numberAt(int row) const
    {
        return row >= 0 && row < rowCount() ? m_rows[size_t(row)] : -1;
    }
    [[nodiscard]] int rowOf(qint64 number) const; ///< -1 = it has none

    /// "changed", "compared and swapped", "missed".
    [[nodiscard]] static QString kindText(const WatchEvent &event);
    /// The key, or what a marker means.
    [[nodiscard]] static QString subjectText(const WatchEvent &event);
    /// "Secret shop/db", and the prefix if that is no usual one. Empty unless the key is that of a Kubernetes
    /// object whose kind is known.
    [[nodiscard]] static QString objectText(const WatchEvent &event);
    /// "had lease 694d…"; empty if there is neither lease nor time to live.
    [[nodiscard]] static QString expiryText(const WatchEvent &event);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_rows.size());
    }
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : ColumnCount;
    }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

signals:
    void caughtUp();

private:
    [[nodiscard]] const RevisionClock *clockOf(const WatchEvent &event) const;
    struct Judged
    {
        std::vector<std::optional<FilterVerdict>> verdicts = {}; ///< for each event; none for a marker
        QueryTally tally = {};
    };

    void scan();
    void matchNext();
    void take(const std::vector<qint64> &numbers, const Judged &judged);
    void publish();
    [[nodiscard]] bool isOfSource(const WatchEvent &event) const;
    [[nodiscard]] QString cellText(const WatchEvent &event, const QModelIndex &index) const;
    [[nodiscard]] static QString valueText(const WatchEvent &event, const std::function<ChangeLine()> &line);
    [[nodiscard]] static QStringList rowTexts(const WatchEvent &event, const ChangeLine &line);

    const EventLog &m_log;
    Rules m_rules = [] { return EventRules(); };
    Clocks m_clocks;
    const DeletionCauses *m_causes = nullptr;
    LineCache *m_lines;
    Filter m_filter;
    std::deque<qint64> m_rows; // numbers of events
    std::vector<qint64> m_found;
    qint64 m_next = 0;
    Slicer m_slicer;
    // With a query.
    FilterOutcome m_outcome;
    std::deque<qint64> m_otherRows; // of the reading that is not shown
    bool m_isSearching = false;
    bool m_isStopped = false;
    StopSource m_stopSource; // of m_matcher
    std::shared_ptr<EventMatcher> m_matcher;
    Call<void> m_matching;
};

} // namespace etcdscope
