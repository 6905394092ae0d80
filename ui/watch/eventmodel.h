// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/slicer.h"
#include "core/values/encoding.h"
#include "core/watch/eventlog.h"

#include <QAbstractTableModel>
#include <QModelIndex>
#include <QObject>
#include <QVariant>

#include <deque>
#include <functional>
#include <vector>

namespace etcdscope {

class LineCache;

/// The events of a log that fit a filter, oldest first. A marker is shown whatever the text of the filter is.
class EventModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventModel)

public:
    enum Column { TimeColumn, RevisionColumn, KeyColumn, KindColumn, ValueColumn, ColumnCount };
    struct Filter
    {
        int source = 0;       ///< 0 = all watches, without replays
        QByteArray text = {}; ///< in key or values; the case of ASCII letters does not matter
        qint64 from = 0;      ///< the number of the first event

        bool operator==(const Filter &) const = default;
    };

    /// Returns the format that the user chose for the key of an event.
    using EncodingOf = std::function<Encoding(const WatchEvent &)>;

    /// `log` is borrowed.
    EventModel(const EventLog &log, QObject *parent);

    void setEncodings(EncodingOf encodings) { m_encodingOf = std::move(encodings); }
    [[nodiscard]] Encoding encodingOf(const WatchEvent &event) const
    {
        return m_encodingOf ? m_encodingOf(event) : Encoding();
    }

    [[nodiscard]] const Filter &filter() const { return m_filter; }
    /// The rows come in slices. caughtUp() follows.
    void setFilter(const Filter &filter);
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
    void scan();
    void publish();
    [[nodiscard]] bool fits(const WatchEvent &event) const;
    [[nodiscard]] QString cellText(const WatchEvent &event, const QModelIndex &index) const;
    [[nodiscard]] QString valueText(const WatchEvent &event, qint64 number) const;

    const EventLog &m_log;
    EncodingOf m_encodingOf;
    LineCache *m_lines;
    Filter m_filter;
    std::deque<qint64> m_rows; // numbers of events
    std::vector<qint64> m_found;
    qint64 m_next = 0;
    Slicer m_slicer;
};

} // namespace etcdscope
