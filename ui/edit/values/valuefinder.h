// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/stoptoken.h"
#include "core/keys/query/textreplacer.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QObject>
#include <QPointer>
#include <QTimer>

#include <vector>

namespace etcdscope {

class FindBar;
class HexView;
class PatternField;

/// Finds the text of a FindBar in the current viewer, steps through the matches and replaces them. A worker
/// searches. In hex, the text stands for bytes, with `\xNN` for those that cannot be typed. Owned by the
/// value editor, which owns the bar and the viewers too.
class ValueFinder final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueFinder)

public:
    /// Counting stops at this number of matches.
    static constexpr qsizetype mostFound = TextReplacer::maxMatches;

    ValueFinder(FindBar &bar, QObject *parent);

    /// Marks the mistake of a search in one of its two fields. Returns the sentence for it, or an empty
    /// string.
    static QString markMistake(const std::optional<SearchMistake> &mistake, PatternField &text,
                               PatternField &replacement);

    /// Sets the viewer to search in.
    void lookIn(CodeEditor *text);
    void lookIn(HexView *hex);

    /// Opens the bar. A selection within one line becomes the text to find.
    void open();
    /// Goes to the next match after the cursor, or before it. Continues at the other end of the value. Opens
    /// the bar when it is closed.
    void step(bool forward);
    /// Call this when the viewer shows other bytes. Searches again without moving the cursor.
    void lookAgain();
    /// Opens the bar with `wanted` and selects the first match, also in a value that is still loading. The
    /// focus stays where it is.
    void showHit(const TextSearch &wanted);
    /// Hides the bar that showHit() has opened, unless the user has typed in it.
    void endHit();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class Replace { None, Current, All };
    enum class Move { None, Here, Next, Previous };
    void search(Replace replace = Replace::None);
    void searchText(Replace replace);
    void cancelSearch();
    void takeMatches(const TextReplacer::Matches &matches, Replace replace);
    void replaceCurrent(const std::vector<TextReplacement> &matches);
    void updateRefusal();
    void found(std::vector<TextStretch> stretches);
    void move();
    void showResult();
    [[nodiscard]] qsizetype count() const { return std::ssize(m_stretches); }
    void clear();

    FindBar &m_bar;
    QPointer<CodeEditor> m_text;
    QPointer<HexView> m_hex;
    QTimer m_pause; // until typing rests
    Call<void> m_search;
    StopSource m_stopSource; // of the TextReplacer, which is made before m_search to check the pattern
    std::optional<qsizetype> m_replaced;  // by Replace All; shown until the next search or edit
    Move m_move = Move::None;             // when the search is done
    std::vector<TextStretch> m_stretches; // the matches; in hex, they count bytes
    QTextCursor m_selectedMatch;
    qsizetype m_current = -1;
    bool m_showsHit = false;
};

} // namespace etcdscope
