// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QList>
#include <QObject>

#include <functional>
#include <limits>

class QAbstractItemView;
class QHeaderView;

namespace etcdscope {

/// What a column needs. Widths are in digits of the list's font, and include the padding.
struct ColumnRule
{
    static constexpr int unlimited = 10'000;
    static constexpr int essential = std::numeric_limits<int>::max();

    int min = 12;             ///< is raised to fit the title
    int max = 0;              ///< 0 = `min`; `unlimited` makes it a content column
    int priority = essential; ///< the lowest leaves first, and equal ones leave together
    bool isWanted = true;
    bool isOptional = false; ///< the user decides whether it is wanted, so a stored layout does too
};

/// Decides which columns of a list are shown, and how wide they are. The list's head owns it.
/// - Columns leave by priority until the minimums fit. If the essential ones do not fit, all give way alike.
/// - Spare width is shared up to each maximum. The last content column takes the rest, and makes up for a
///   scroll bar and for dragged widths. Without a content column, the rest stays empty.
/// - Widths do not depend on the cells, so they stand still while data arrives. The exception is a column
///   whose head is right-aligned: it widens rather than cut a number. Only the rows on screen are read.
class ColumnPolicy final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ColumnPolicy)

public:
    /// `head` belongs to `view`, which has its model. A column without a rule has the default one.
    ColumnPolicy(QAbstractItemView &view, QHeaderView &head, const QList<ColumnRule> &rules);

    /// The policy of a list or of its head; null if it has none.
    [[nodiscard]] static ColumnPolicy *of(const QWidget &list);

    void setRules(const QList<ColumnRule> &rules);
    void setRule(int column, const ColumnRule &rule);
    void setWanted(int column, bool isWanted);
    /// The list scrolls sideways rather than make a column narrower than its minimum.
    void setScrolls(bool scrolls);
    /// For a list whose delegate formats the numbers.
    void setCellText(std::function<QString(const QModelIndex &)> text) { m_cellText = std::move(text); }
    /// As if the user had dragged the column; 0 = the rule decides again.
    void setUserWidth(int column, int pixels);
    /// Drops the dragged widths and the widest numbers, for a list that gets other columns.
    void forgetWidths();
    /// Rounds up.
    [[nodiscard]] int digitsIn(int pixels) const;

    /// A state of QHeaderView in which only the dragged columns are Interactive.
    [[nodiscard]] QByteArray saveState();
    void restoreState(const QByteArray &state);

signals:
    void dragged(int column);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Column;

    [[nodiscard]] int digit() const;
    [[nodiscard]] int count() const;
    [[nodiscard]] QList<Column> columnsThatFit(int room) const;
    void arrange();
    void followResize(int column, int before, int now);
    void measureNumbers();

    QAbstractItemView &m_view;
    QHeaderView &m_head;
    QList<ColumnRule> m_rules;
    QHash<int, int> m_userWidths;   // in pixels
    QHash<int, int> m_numberWidths; // in pixels; they only grow
    std::function<QString(const QModelIndex &)> m_cellText;
    bool m_scrolls = false;
    bool m_isArranging = false;
    bool m_isMeasureDue = false;
};

} // namespace etcdscope
