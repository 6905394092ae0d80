// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QObject>
#include <QString>

#include <optional>

namespace etcdscope {

class ConditionSearch;
class ExactRow;
class KeySpace;
class KeyTreeView;
class QueryPage;
class ResultTable;
class SearchBar;
class SearchResults;

/// Decides what Enter and F3 do with the text in the search field of a KeyBrowser, which owns this.
///
/// Enter opens the key or folder that the text names, runs a condition, or opens the first match. The row
/// below the field offers the typed name. F3 steps through the matches, even after a match was opened and the
/// search has closed. A key press that comes before the search has an answer waits for resume().
/// It connects to SearchBar::entered() itself. For F3, the owner calls step().
class SearchEntry final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SearchEntry)

public:
    /// All are borrowed.
    struct Parts
    {
        KeySpace &keys;
        SearchBar &search;
        ExactRow &exact;            ///< the row below the field
        const SearchResults &found; ///< the search for a text
        ResultTable &matches;       ///< lists `found`
        ConditionSearch &conditions;
        QueryPage &queryPage;    ///< lists `conditions`
        const KeyTreeView &tree; ///< a repeated search goes on from its current key
    };

    SearchEntry(const Parts &parts, QObject *parent);

    /// Says whether the page of a condition is shown; false at first.
    void setShowsCondition(bool shows) { m_showsCondition = shows; }
    /// Shows the typed name in the row below the field, or hides that row.
    void updateExactRow();
    /// Carries out an Enter or F3 that waits, if the search has got far enough. Call it whenever the search
    /// has changed, after its results are shown.
    void resume();
    /// Whether F3 has a search to step through.
    [[nodiscard]] bool canStep() const;
    /// Selects the next or the previous result.
    void step(bool forward);

signals:
    /// The user typed this key, or the name of a folder. `exactly`: it is meant as a key.
    void keyTyped(const QByteArray &key, bool exactly);
    /// The list must take the focus now, because a match is about to open.
    void listFocusRequested();

private:
    [[nodiscard]] std::optional<QByteArray> folderNamed(const QByteArray &name) const;
    [[nodiscard]] bool looksLikeKey() const;
    [[nodiscard]] bool meansExactKey() const;
    void enter(bool exactly);

    const Parts m_parts;
    QString m_entered;               // with Enter, while nothing was found yet
    std::optional<bool> m_stepAfter; // F3 waits for the results: forward or back
    bool m_hasOpenedMatch = false;   // so F3 can repeat the search after it has ended
    bool m_showsCondition = false;
};

} // namespace etcdscope
