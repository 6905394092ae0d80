// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/journal.h"
#include "ui/edit/review/reviewpage.h"

#include <QList>
#include <QMap>
#include <QWidget>

#include <map>

class QLabel;

namespace etcdscope {

class FilterField;
class GroupedList;
class KeySpace;
class ReadingLine;
class TextFilter;
class Undoer;

/// "What I changed": the runs of the journal by day, newest first. It also gives a ReviewPage the keys of the
/// selected run.
class JournalPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(JournalPanel)

public:
    /// Both are borrowed.
    JournalPanel(KeySpace &keys, Undoer &undoer, QWidget *parent);

    /// Shows the journal as it is now. A worker looks for the keys that fit the filter; refreshed() follows.
    void refresh();
    void fill(ReviewPage &review);
    void addHeadButton(QWidget *button);
    [[nodiscard]] GroupedList &list() const { return *m_list; }
    [[nodiscard]] FilterField &filter() const { return *m_filter; }
    /// The id of the selected run; 0 = none.
    [[nodiscard]] quint64 current() const;

signals:
    void refreshed();

private:
    struct Match
    {
        JournalRun run;
        QList<qsizetype> entries; ///< that fit the filter, without the new names of renamings
    };
    using Matches = QMap<quint64, Match>;

    [[nodiscard]] static Matches matches(const std::map<quint64, JournalRun> &runs, const TextFilter &filter);
    void showMatches(const Matches &matches);
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const;

    KeySpace &m_keys;
    Undoer &m_undoer;
    FrameRow *m_head;
    FilterField *m_filter;
    ReadingLine *m_reading = nullptr;
    GroupedList *m_list;
    QLabel *m_note;
    Matches m_matches;
    JournalRun m_whole; // the run that lacked values and was shown last, with those that were read since
    Call<JournalRun> m_readingValues;
    bool m_isSearching = false;
    bool m_isOutdated = false; // the search that is under way
};

} // namespace etcdscope
