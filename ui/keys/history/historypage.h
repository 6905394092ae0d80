// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/history/historylist.h"
#include "ui/keys/history/summaryview.h"
#include "ui/text/destination.h"

#include <QByteArrayList>
#include <QList>
#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

class QAction;
class QBoxLayout;
class QButtonGroup;
class QKeyEvent;
class QPushButton;
class QShortcut;

namespace etcdscope {

class CommandPlaces;
class EachChangeView;
class FactsLabel;
class FrameRow;
class HistorySearchBar;
class KeyLabel;
class Link;
class MessageBar;
class OpenKey;
class OutcomeMatching;

/// The History of the open key, of a folder or of all keys. It shows Each Change, or for a folder a Summary.
/// Both share From, To and the search. It writes nothing.
class HistoryPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HistoryPage)

public:
    /// All are borrowed, and are of `link`. `matching` is null except in a data directory. Without
    /// StoreFeatures::history there is no Summary.
    HistoryPage(Link &link, OpenKey &key, const SummaryView::Sources &sources, OutcomeMatching *matching,
                const CommandPlaces &actions, QWidget *parent);
    ~HistoryPage() override;

    [[nodiscard]] const HistoryScope &scope() const { return m_scope; }

    /// These two begin anew.
    void presentOpenKey();
    void present(const ToFolderHistory &destination);
    /// Shows a scope with the choices and the selected rows that it had last. A key must be the open key.
    void resume(const HistoryScope &scope);
    /// Ends all reading.
    void leave();

    /// In a folder's History, the keys of the selected rows, each once; no more than `limit`.
    [[nodiscard]] QByteArrayList selectedKeys(qsizetype limit) const;
    /// The newest selected version in Each Change; null if none is selected.
    [[nodiscard]] const KeyVersion *selectedVersion() const;
    /// What readSelectedVersions() would answer, if one key is selected and its value is loaded already.
    [[nodiscard]] std::optional<Entry> loadedVersion() const;
    /// Reads each key's newest selected version. That of a deletion is the version that was deleted. Fails
    /// with Compacted if a value is gone. Requires selectedVersion().
    [[nodiscard]] Call<std::vector<Entry>> readSelectedVersions() const;
    void clearSelection();
    void focusSearch();

signals:
    void left();
    void selectionChanged();
    void restoreRequested(const etcdscope::RestoreRequest &request);
    /// The arguments are for ChangeMarks::setChanges().
    void markInTreeRequested(const QList<etcdscope::PastChange> &changes, const QString &meaning);

protected:
    void keyPressEvent(QKeyEvent *event) override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    /// What the user has chosen in the History of one scope.
    struct Choices
    {
        HistoryScope scope = {};
        ToFolderHistory::View view = ToFolderHistory::View::EachChange;
        Baseline from = {};
        Baseline to = {};
        QueryText query = {};
        HistoryList::RowIds rows = {};
        qint64 revision = 0; ///< to select if there are no `rows`
    };

    [[nodiscard]] FrameRow *makeHeader(const CommandPlaces &actions);
    [[nodiscard]] QWidget *makeChoiceRows();
    void arrangeChoiceRows();
    void connectChoices();
    void connectViews();
    void addListActions(const CommandPlaces &actions);
    [[nodiscard]] Choices choices() const;
    void open(const Choices &choices);
    [[nodiscard]] std::unique_ptr<ChangeSource> takeSource();
    void showView(ToFolderHistory::View view);
    void applySpan();
    void updateFacts();
    void updateListActions();
    void compareVersions();
    [[nodiscard]] bool showsSummary() const;

    Link &m_link;
    OpenKey &m_key;
    OutcomeMatching *const m_matching;
    HistoryScope m_scope;
    bool m_isActive = false;
    Choices m_opened;                      // its rows are still to be selected
    QList<Choices> m_left;                 // for resume(), the latest first
    std::unique_ptr<ChangeSource> m_saved; // of a History that was left, if it is costly to read again
    QButtonGroup *m_views;
    KeyLabel *m_title;
    QPushButton *m_allKeys;
    FactsLabel *m_facts;
    QWidget *m_more = nullptr;
    QBoxLayout *m_choiceRows = nullptr;
    BaselineChooser *m_from;
    BaselineChooser *m_to;
    HistorySearchBar *m_search;
    MessageBar *m_message;
    EachChangeView *m_changes;
    SummaryView *m_summary;
    QAction *m_compare;
    QAction *m_transaction;
    QShortcut *m_copy = nullptr;
};

} // namespace etcdscope
