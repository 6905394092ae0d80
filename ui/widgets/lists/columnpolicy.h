// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QList>
#include <QMap>
#include <QModelIndex>
#include <QObject>
#include <QStringList>

#include <functional>
#include <limits>

class QAbstractItemView;
class QHeaderView;
class QMenu;

namespace etcdscope {

/// The width and priority of a column. Widths count digits of the list's font, and include the padding.
struct ColumnRule
{
    static constexpr int unlimited = 10'000;
    static constexpr int essential = std::numeric_limits<int>::max();

    int min = 12;             ///< the minimum width; a longer title raises it
    int max = 0;              ///< 0 = the same as `min`; the last `unlimited` column takes all spare width
    int priority = essential; ///< the lowest is hidden first, and equal ones are hidden together
    bool isWanted = true;
    bool isOptional = false; ///< the user can toggle `isWanted`, so restoreState() restores it
};

/// Decides which columns of a list are shown, and how wide they are. The list's header owns it.
/// - Columns are hidden by priority until the minimums fit. If the essential ones do not fit, all shrink.
/// - Spare width is shared up to each maximum. The last ColumnRule::unlimited column takes the rest, and
///   shrinks for a scroll bar and for dragged widths. Without such a column, the rest stays empty.
/// - Widths do not depend on the cells, so they do not change while data arrives. The exception is a column
///   with a right-aligned header: it widens rather than cut a number. Only the rows on screen are read.
/// - Names get the room first: a column that has cut one takes what the other columns do not need, and keeps
///   it. See fitName().
/// - If columns can be hidden by priority, the header's context menu lets the user show or hide any column
/// but
///   the first. The list scrolls sideways if a column that the user wants does not fit. This is not saved.
class ColumnPolicy final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ColumnPolicy)

public:
    /// `view` must already have its model. A column without a rule gets the default ColumnRule.
    ColumnPolicy(QAbstractItemView &view, QHeaderView &head, const QList<ColumnRule> &rules);

    [[nodiscard]] static ColumnPolicy *of(const QWidget &list);

    void setRules(const QList<ColumnRule> &rules);
    void setRule(int column, const ColumnRule &rule);
    void setWanted(int column, bool isWanted);
    /// The list scrolls sideways rather than make a column narrower than its minimum.
    void setScrollsHorizontally(bool scrolls);
    /// Sets how a cell's text is obtained for measuring. Needed if the list's delegate formats the numbers.
    void setCellText(std::function<QString(const QModelIndex &)> text) { m_cellText = std::move(text); }
    /// Sets a width as if the user had dragged the column. 0 returns to the column's rule.
    void setUserWidth(int column, int pixels);
    /// Forgets the dragged widths, the measured number widths and the columns that the user has shown or
    /// hidden. Call it when the list gets other columns.
    void forgetWidths();
    /// Says that a name being painted in this column lacks so many pixels. Of several such columns, the first
    /// gets the room.
    void requestRoom(int column, int pixels);
    /// The texts of the rows that are being painted.
    [[nodiscard]] const QStringList &textsOnScreen(int column);
    /// Converts pixels to digit widths, rounding up.
    [[nodiscard]] int digitsIn(int pixels) const;

    /// Whether a narrow list hides some of its columns.
    [[nodiscard]] bool hasPriorities() const;
    /// The header's menu. Add it to the list's context menu too, for keyboard users.
    [[nodiscard]] QMenu &menu();

    /// Returns a QHeaderView state. The resize mode Interactive marks the columns that the user has dragged.
    [[nodiscard]] QByteArray saveState();
    void restoreState(const QByteArray &state);

signals:
    void columnResizedByUser(int column);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Column;

    [[nodiscard]] int digitWidth() const;
    [[nodiscard]] int count() const;
    [[nodiscard]] QList<Column> columnsThatFit(int room) const;
    void widenNames(QList<Column> &columns, int room) const;
    void layOutColumns();
    void recordUserResize(int column, int before, int now);
    [[nodiscard]] QModelIndexList cellsOnScreen(int column) const;
    void measureCells();
    void fillMenu();

    QAbstractItemView &m_view;
    QHeaderView &m_head;
    QList<ColumnRule> m_rules;
    QHash<int, int> m_userWidths;            // in pixels
    QHash<int, int> m_numberWidths;          // the widest number seen in each column, in pixels
    QMap<int, int> m_nameWidths;             // the width for the widest name that was cut in each column
    QHash<int, int> m_textWidths;            // the widest text seen in each other column since then
    QHash<int, QStringList> m_textsOnScreen; // until the list is painted again
    QHash<int, bool> m_userChoices;          // true = the user has shown the column, false = has hidden it
    QMenu *m_menu = nullptr;                 // created at its first use
    std::function<QString(const QModelIndex &)> m_cellText;
    bool m_scrolls = false;
    bool m_isArranging = false;
    bool m_isMeasureDue = false;
};

} // namespace etcdscope
