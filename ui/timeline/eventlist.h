// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timelineexcerpt.h"
#include "ui/widgets/listcell.h"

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

/// "What happened": the events of an excerpt, newest first, with a field to find some. Selection and scroll
/// position stay with their events.
class EventList final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EventList)

public:
    enum Column { Time, Event, Revision, Source };

    /// `past` and the actions are borrowed. `slowRequests` has a button in the head while it is enabled, and
    /// `menu` is the context menu of a row.
    EventList(const PastKeys &past, QAction *slowRequests, const QList<QAction *> &menu, QWidget *parent);

    void setExcerpt(std::shared_ptr<const TimelineExcerpt> excerpt);
    /// What stands in place of the rows while the excerpt has no events. Plain text.
    void setEmptyText(const QString &title, const QString &explanation, const QString &button = {});
    void setShowsSource(bool showsSource);
    /// Only a cluster gives revisions to events.
    void hideRevisions();

    /// Null if there is none. Valid until the next setExcerpt().
    [[nodiscard]] const TimelineEvent *selected() const;
    /// Empties the field if that hides the event. 0 selects nothing.
    void select(quint64 id);
    void focusField();
    /// False if there are no rows to take the focus.
    bool focusRows();

signals:
    /// Not emitted by setExcerpt().
    void selectionChanged();
    void activated();
    void revisionClicked(qint64 revision);
    void emptyButtonClicked();

private:
    void buildTable(const QList<QAction *> &menu);
    void showRows();
    void showCount();
    void fitTimeColumn();
    [[nodiscard]] bool makeSomeWords();
    [[nodiscard]] bool matches(const TimelineEvent &event) const;
    [[nodiscard]] const TimelineEvent *eventOf(const QByteArray &id) const;
    [[nodiscard]] ListCell cellOf(const QByteArray &id, int column) const;
    [[nodiscard]] qint64 linkAt(const QModelIndex &index) const;

    /// What the field is compared with, and a hash of the event from which it was made.
    struct Words
    {
        size_t hash = 0;
        QByteArrayList texts = {};
    };

    const PastKeys &m_past;
    std::shared_ptr<const TimelineExcerpt> m_excerpt = std::make_shared<TimelineExcerpt>();
    QHash<quint64, size_t> m_places; // in the excerpt, by id
    QHash<quint64, Words> m_words;
    QTimer m_search; // goes on with m_words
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
