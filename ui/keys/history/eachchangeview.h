// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/changesearch.h"
#include "ui/keys/history/historylist.h"

#include <QWidget>

#include <memory>
#include <vector>

namespace etcdscope {

class EmptyView;
class HistoryFooter;
class Link;
class NoteLine;
class OpenKey;
class OpenTabs;

/// Each Change in a History: lists the changes of a source that are between From and To and match the search,
/// and says what the list may lack.
class EachChangeView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EachChangeView)

public:
    /// All are borrowed.
    EachChangeView(Link &link, OpenKey &key, OpenTabs &openTabs, QWidget *parent);
    ~EachChangeView() override;

    /// Lists the changes of `source`. Once they are listed, it selects `rows`, or else the changes of
    /// `revision`. 0 = the newest change.
    void start(std::unique_ptr<ChangeSource> source, const HistoryList::RowIds &rows, qint64 revision);
    /// Frees the rows, and returns the source, which may be null.
    std::unique_ptr<ChangeSource> stop();
    [[nodiscard]] ChangeSource *source() const { return m_source.get(); }
    /// Lists only the changes after `after` and up to `upTo`; 0 = no limit.
    void setSpan(qint64 after, qint64 upTo);
    void setQuery(const Query &query);

    [[nodiscard]] HistoryList &list() const { return *m_list; }
    [[nodiscard]] HistoryFooter &footer() const { return *m_footer; }
    [[nodiscard]] ChangeSearch &search() const { return *m_search; }
    [[nodiscard]] qint64 changeCount() const { return m_count; }
    /// The revision of the oldest change that was searched; 0 = none, or not known.
    [[nodiscard]] qint64 searchedBackTo() const;

signals:
    void rowsChanged();
    /// The user wants to see the changes outside of setSpan() too.
    void allChangesRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    size_t addPlacesInSpan(size_t first);
    [[nodiscard]] std::vector<HistoryModel::Change> takeMatches(size_t first);
    void restartSearch();
    void appendChanges(size_t count);
    void replaceRows();
    void chooseWantedRows();
    void showState();
    void showEmptyState(bool isComplete);

    const StoreFeatures m_features;
    std::unique_ptr<ChangeSource> m_source;
    ChangeSource::Wanted m_wanted;
    HistoryList::RowIds m_wantedRows;
    HistoryList::RowIds m_initialRows; // selected by this view, and not by the user
    bool m_isChoiceDue = false;
    std::vector<quint32> m_places; // of the changes in the span, which are those that are searched
    qint64 m_count = 0;            // rows without headings
    ChangeSearch *m_search;
    HistoryList *m_list;
    HistoryFooter *m_footer;
    EmptyView *m_empty;
    NoteLine *m_emptyNote;
};

} // namespace etcdscope
