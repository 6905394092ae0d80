// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/textfilter.h"
#include "ui/keyhistory/historymodel.h"

#include <QWidget>

#include <memory>
#include <span>
#include <vector>

class QPushButton;

namespace etcdscope {

class CutLabel;
class EmptyView;
class FolderHistory;
class HistoryList;
class Link;
class NoteLine;
struct KeyVersion;

/// Each Change in a folder's History: lists a FolderHistory, and says what the list may lack.
class EachChangeView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EachChangeView)

public:
    EachChangeView(Link &link, QWidget *parent);
    ~EachChangeView() override;

    /// Starts reading. An empty `folder` means all keys. `revision` is selected once it is listed; 0 = the
    /// newest change is.
    void start(const QByteArray &folder, qint64 revision);
    /// Ends reading, and frees the rows.
    void stop();
    [[nodiscard]] bool isStarted() const { return m_history != nullptr; }
    /// Lists only the changes after `since` (0 = all), and of the keys that match.
    void setLimits(qint64 since, const TextFilter &filter);
    [[nodiscard]] HistoryList &list() const { return *m_list; }
    /// The revision after which the list begins; 0 while that is not known.
    [[nodiscard]] qint64 startRevision() const;
    /// "8 changes".
    [[nodiscard]] QString countText() const;

signals:
    void rowsChanged();
    /// The user wants to see the changes before `since` too.
    void olderChangesRequested();
    void restoreRequested(qint64 revision);

private:
    [[nodiscard]] VersionRefs takeWanted(std::span<const KeyVersion> changes);
    void replaceRows();
    void chooseWantedRow();
    void showState();
    void showEmptyState(bool isComplete);
    [[nodiscard]] qint64 nextStart() const;
    void followNote();
    [[nodiscard]] qint64 revisionToRestore() const;
    void updateButtons();

    Link &m_link;
    QByteArray m_folder;
    qint64 m_since = 0;
    TextFilter m_filter;
    qint64 m_wanted = -1; // the revision to select; 0 = the newest, -1 = none
    qint64 m_count = 0;   // rows without headings
    std::unique_ptr<FolderHistory> m_history;
    HistoryList *m_list;
    EmptyView *m_empty;
    NoteLine *m_emptyNote;
    CutLabel *m_effect;
    QPushButton *m_browse;
    QPushButton *m_restore;
    QWidget *m_footer = nullptr;
};

} // namespace etcdscope
