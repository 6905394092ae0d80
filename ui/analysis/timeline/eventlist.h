// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineexcerpt.h"
#include "ui/widgets/lists/listcell.h"

#include <QByteArrayList>
#include <QHash>
#include <QTimer>
#include <QWidget>

#include <memory>

class QAction;
class QLabel;
class QModelIndex;

namespace etcdscope {

class EmptyView;
class FilterField;
class GroupedListModel;
class PastKeys;
class ReadingLine;
class RowTable;

/// Lists the timeline's events, newest first, with a filter field. When the list is updated, the selection
/// and the scroll position stay on the same events.
class EventList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventList)

public:
    enum Column { Time, Event, Revision, Source };

    /// `past` and the actions are borrowed. The header shows a button for `slowRequests` while that action is
    /// enabled. `menu` is the context menu of a row.
    EventList(const PastKeys &past, QAction *slowRequests, const QList<QAction *> &menu, QWidget *parent);

    void setExcerpt(std::shared_ptr<const TimelineExcerpt> excerpt);
    /// Sets the plain text that is shown instead of the table while there are no events.
    void setEmptyText(const QString &title, const QString &explanation, const QString &button = {});
    void setShowsSource(bool showsSource);
    /// Hides the Revision column, for a timeline of logs only, whose events have no revisions.
    void hideRevisions();

    /// Null if no event is selected. The pointer is valid until the next setExcerpt().
    [[nodiscard]] const TimelineEvent *selected() const;
    /// Selects the event, and clears the filter if the filter hides it. 0 clears the selection.
    void select(quint64 id);
    void focusFilterField();
    /// Focuses the table. Returns false, and does nothing, if it has no rows.
    bool focusRows();

signals:
    /// Emitted when the selection or the filter changes, but not by setExcerpt().
    void selectionChanged();
    void eventActivated();
    void revisionClicked(qint64 revision);
    void emptyViewButtonClicked();

private:
    void buildTable(const QList<QAction *> &menu);
    void showRows();
    void showCount();
    void fitTimeColumn();
    [[nodiscard]] bool cacheSearchTexts();
    [[nodiscard]] bool matchesFilter(const TimelineEvent &event) const;
    [[nodiscard]] const TimelineEvent *eventOf(const QByteArray &id) const;
    [[nodiscard]] ListCell cellOf(const QByteArray &id, int column) const;
    [[nodiscard]] qint64 linkedRevisionAt(const QModelIndex &index) const;

    /// The texts of one event that the filter searches. `hash` detects that the event has changed.
    struct Words
    {
        size_t hash = 0;
        QByteArrayList texts = {};
    };

    const PastKeys &m_past;
    std::shared_ptr<const TimelineExcerpt> m_excerpt = std::make_shared<TimelineExcerpt>();
    QHash<quint64, size_t> m_places; // event ID -> index in m_excerpt->events
    QHash<quint64, Words> m_words;
    QTimer m_search; // resumes filtering while m_words is still incomplete
    GroupedListModel *m_model;
    QLabel *m_count;
    FilterField *m_field;
    ReadingLine *m_reading = nullptr;
    RowTable *m_table;
    EmptyView *m_empty;
    EmptyView *m_noMatch;
    bool m_isUpdating = false;
};

} // namespace etcdscope
