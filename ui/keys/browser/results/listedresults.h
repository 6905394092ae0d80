// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/browser/results/resultscope.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/keys/tree/selectedkeys.h"

#include <QObject>

#include <utility>

class QStackedWidget;

namespace etcdscope {

class ConditionSearch;
class KeySpace;
class NameCopier;
class QueryPage;
class ResultBar;
class ResultTable;
class SearchBar;
class SearchResults;

/// The results that a KeyBrowser lists, and which of them are selected. There are two lists, one for the
/// matches of a text and one for the results of a condition. This class answers for the one that is shown,
/// and tells the result bar which keys its actions mean. The browser owns it.
class ListedResults final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ListedResults)

public:
    /// All are borrowed.
    struct Parts
    {
        KeySpace &keys;
        const SearchBar &search;
        const SearchResults &found; ///< the search for a text
        ResultTable &matches;       ///< lists `found`
        const ConditionSearch &conditions;
        QueryPage &queryPage;        ///< lists `conditions`
        const QStackedWidget &stack; ///< shows `matches`, `queryPage` or neither
        ResultBar &bar;
    };

    ListedResults(const Parts &parts, QObject *parent);

    /// Whether a list is shown. That of a condition counts only after the condition was run.
    [[nodiscard]] bool isShown() const;
    /// The table of the condition if its page is shown, and otherwise that of the text.
    [[nodiscard]] ResultTable &table() const;
    /// The search whose results are listed; empty if there is none. See SearchBar::isAddress().
    [[nodiscard]] QueryText query() const;
    /// No key of the results, or of the tree if none are shown, was created after this revision. 0 for a
    /// store that never changes.
    [[nodiscard]] qint64 shownRevision() const;
    /// All results, whichever rows are selected.
    [[nodiscard]] ResultScope allResults() const;

    /// The highlighted key; empty if there is none.
    [[nodiscard]] KeyTarget currentTarget() const;
    /// Whether a list is shown and ResultTable::hasDeliberateSelection().
    [[nodiscard]] bool hasSelection() const;
    /// The selected rows of table(). Of more than ResultTable::maxSelected, only the number is given.
    [[nodiscard]] SelectedKeys selection() const;
    /// The same rows one by one; no more than `maxRows`.
    [[nodiscard]] QList<KeyTarget> selectedRows(int maxRows) const;
    /// Selects only `item`, or nothing if it is not listed. Does nothing while the list is hidden.
    void selectOnly(const KeyTarget &item);
    /// Selects these rows as they arrive, as long as the present query is listed.
    void selectWhenListed(const QList<KeyTarget> &rows);
    /// Ends what selectWhenListed() has begun.
    void stopSelecting() { m_awaited = {}; }

    /// Updates the scope and the visibility of the bar. Call it when the search or the page has changed.
    void updateBar();
    /// Refreshes the rows of both lists.
    void refresh();

signals:
    /// The user has moved to a key of the list that is shown.
    void movedToKey();
    /// Other rows may be selected. Emitted from the event loop.
    void selectionSettled();
    /// The user wants this done with the bar's scope. Names are copied here, without this signal.
    void actionRequested(etcdscope::ResultAction action);
    void statusMessageRequested(const QString &text);

private:
    [[nodiscard]] bool showsCondition() const;
    [[nodiscard]] bool showsMatches() const;
    void updateSelection();
    void selectAwaited();
    [[nodiscard]] ResultScope resultScope() const;
    [[nodiscard]] ResultScope conditionScope() const;
    [[nodiscard]] ResultScope textScope() const;
    void copyNames(NameCopier &copier);

    const Parts m_parts;
    std::pair<QueryText, QByteArrayList> m_awaited; // to select while this query is listed
    qint64 m_selectedCount = 0;
    qint64 m_allSelectedAt = 0; // the revision at which all results were selected; 0 = they are not
};

} // namespace etcdscope
