// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/browser/results/resultscope.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/keys/tree/selectedkeys.h"

#include <QPointer>
#include <QWidget>

class QAction;
class QHBoxLayout;
class QPushButton;
class QStackedWidget;

namespace etcdscope {

class ConditionSearch;
class DirectoryOpener;
class EmptyView;
class ExactRow;
class HiddenKeys;
class KeySpace;
class KeyTreeModel;
class KeyTreeView;
class LayoutButtons;
class ListAndPage;
class ListedResults;
class LoadLine;
class MessageBar;
class NoKeysNotice;
class QueryPage;
class QueryStatus;
class ResultBar;
class ResultTable;
class SearchBar;
class SearchEntry;
class SearchResults;
struct Environment;

/// The left side of a key space: the field for finding keys, and below it the tree or what was found.
/// The browser chooses which of these is shown, and keeps the user's place when that changes. ListedResults
/// answers for what was found, and SearchEntry for Enter and F3 in the field.
class KeyBrowser final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyBrowser)

public:
    /// A production `environment` heads the tree. If `keys` are those of a past revision, `present` has the
    /// newest; it is borrowed.
    KeyBrowser(KeySpace &keys, const Environment &environment, QWidget *parent = nullptr,
               KeySpace *present = nullptr);
    ~KeyBrowser() override;

    /// The parent of tree and result list. Actions on keys belong to this widget.
    [[nodiscard]] QWidget *lists() const;
    [[nodiscard]] KeyTreeView &tree() { return *m_tree; }
    [[nodiscard]] SearchBar &search() { return *m_search; }
    [[nodiscard]] const SearchResults &textResults() const { return *m_found; }
    [[nodiscard]] ConditionSearch &conditionSearch() const { return *m_conditions; }
    [[nodiscard]] DirectoryOpener &opener() { return *m_opener; }
    /// It knows which keys an action on the results means, and why one is not available.
    [[nodiscard]] ResultBar &resultBar() const { return *m_bar; }
    /// Whether the page of a condition is shown, which wants the whole width.
    [[nodiscard]] bool isWide() const;
    /// The browser is the list of `split`, which is borrowed. Without one, it cannot be widened.
    void setSplit(ListAndPage &split);
    /// Whether the sidebar has room for columns, or is as wide as it can be.
    [[nodiscard]] bool isWidened() const;
    /// Switches between the two widths of the sidebar. setSplit() must have been called.
    void toggleWidth();
    /// Whether the field has a condition that is searched for, and not only typed.
    [[nodiscard]] bool isConditionRun() const;
    /// Whether currentTarget() is a hit of a text search in the values.
    [[nodiscard]] bool isOnValueHit() const;
    /// Puts a button for `create` beside the field, and one for a menu with the other actions. All are
    /// borrowed.
    void setHeadActions(QAction &create, const QList<QAction *> &more);
    /// Puts the choice of the API before the field, and owns it until another browser takes it.
    void setApiSwitch(QWidget &choice);
    [[nodiscard]] KeyTarget currentTarget() const;
    /// All selected rows. Of more than 10,000 results only the number is given.
    [[nodiscard]] SelectedKeys selection() const;
    /// With the rows that only the stage has. This is much cheaper than selection().
    [[nodiscard]] qint64 selectedRowCount() const;
    /// The same rows one by one; no more than `most`.
    [[nodiscard]] QList<KeyTarget> selectedRows(int most) const;
    /// The search whose results are listed. See SearchBar::isAddress() for what is not a search.
    [[nodiscard]] QueryText listedQuery() const;
    /// Lists the results of `query`, or the tree if it is empty, and selects only `item`. Emits no
    /// targetChanged(). The tree selects the item once it is shown and has loaded it, unless the user
    /// chooses another row first.
    void showItem(const KeyTarget &item, const QueryText &query);
    /// Selects these rows of the list that showItem() has shown. Results are selected as they arrive.
    void selectRows(const QList<KeyTarget> &rows);
    /// Selects the row beside the current one, which was deleted. Returns false if there is none.
    bool selectNeighbour();
    /// Shows the key in the tree. If it is loaded, that counts as a choice of the user.
    void reveal(const QByteArray &key);
    /// The same for the folder with this prefix. Does nothing and returns false when it is not loaded.
    bool openFolder(const QByteArray &prefix);
    /// All results of the search, whichever rows are selected.
    [[nodiscard]] ResultScope allResults() const;
    void focusList();
    /// Gives the focus to the field, for a search. It offers the text of the last one.
    void focusFilter();
    /// Gives the focus to the field with this key in it.
    void focusAddress(const QByteArray &key);
    /// Shows or hides the list of hidden keys. Listings leave these out (features().hiddenKeys), so the list
    /// has only those whose place is known.
    void showHidden(bool show);
    /// `missing` says above the tree which keys are missing in it; an empty text says nothing. `refusal`
    /// takes the place of the tree when the server refuses every key.
    void setRights(const QString &missing, const QString &refusal);
    /// Whether the user's rights leave keys out, which every search then says.
    void setLimitedByRights(bool isLimited);
    [[nodiscard]] bool isLimitedByRights() const;
    /// Whether the matches of a text show their values, as the tree does; true in the beginning.
    void setShowsValues(bool showsValues);
    /// Whether an empty tree offers to make a key; true in the beginning.
    void setWritable(bool writable);
    /// The cluster has keys of another API too, in a tree of their own.
    void setHasOthers();

signals:
    /// The user has moved to another row.
    void targetChanged(const etcdscope::KeyTarget &target);
    /// The user has clicked a row of the tree or the results, which may have been current already.
    void rowClicked();
    /// Other rows may be selected. Emitted from the event loop.
    void selectionSettled();
    /// The person wants to work on the key.
    void keyActivated(const QByteArray &key);
    /// The person typed this key, or the name of a folder. `exactly`: it is meant as a key.
    void keyTyped(const QByteArray &key, bool exactly);
    void menuRequested(const QPoint &globalPosition);
    void refreshRequested();
    /// The person wants all keys loaded, not only those of opened directories.
    void everythingRequested();
    void newKeyRequested();
    void signInRequested();
    void wideChanged(bool isWide);
    /// The person wants this done with resultBar()'s scope.
    void resultsRequested(etcdscope::ResultAction action);
    /// For the status line.
    void noted(const QString &text);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    enum Page { TreePage, ResultsPage, EmptyPage, ConditionPage };

    void buildLayout();
    void connectSearch();
    void connectResults();
    void connectFeed();
    void updatePage();
    void turnTo(Page page);
    void updateHeads();
    void updateWidenButton();
    void updateResults();
    void leaveResults();
    [[nodiscard]] bool showsCondition() const;
    void showAwaited();
    void reportRow();

    KeySpace &m_keys;
    KeyTreeModel *m_model;
    SearchResults *m_found;
    ConditionSearch *m_conditions;
    SearchBar *m_search;
    QueryStatus *m_status;
    ExactRow *m_exact;
    MessageBar *m_missing;
    QStackedWidget *m_stack;
    KeyTreeView *m_tree;
    DirectoryOpener *m_opener;
    ResultTable *m_matches; // of plain text
    QueryPage *m_queryPage;
    LayoutButtons *m_layoutButtons;
    EmptyView *m_empty;
    NoKeysNotice *m_notice; // what m_empty says
    HiddenKeys *m_hidden;   // null where nothing is hidden
    LoadLine *m_load;
    ResultBar *m_bar;
    SearchEntry *m_entry = nullptr;
    ListedResults *m_results = nullptr;
    QPointer<ListAndPage> m_split;
    QPushButton *m_widen = nullptr;
    QWidget *m_listButtons = nullptr;
    QHBoxLayout *m_head = nullptr;
    KeyTarget m_awaited; // the tree has yet to select it
    QString m_missingText;
    bool m_fieldStandsIn = false; // it has the focus only because there was no list
};

} // namespace etcdscope
