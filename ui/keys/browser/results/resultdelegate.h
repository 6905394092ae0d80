// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/markedtext.h"

#include <QStyledItemDelegate>

namespace etcdscope {

class ResultTable;

/// Where to cut a name to `characters`: in the middle, unless only a cut at one end keeps its first match.
[[nodiscard]] Qt::TextElideMode elideModeKeepingMark(const MarkedText &name, qsizetype characters);

/// Maps `marks` from `text` to `cut`, which is the same text as elided by fitName(). An ellipsis is
/// marked if any of the elided text was.
[[nodiscard]] MarkedText cutInTheMiddle(const QString &text, const QString &cut,
                                        const QList<TextRange> &marks);

/// Paints the rows of a ResultModel: cells with their marks, and the head of a group across all columns. As
/// in the tree, a key shows that it has an unsaved edit, is staged, or has just changed. The table owns it.
class ResultDelegate final : public QStyledItemDelegate
{
    Q_DISABLE_COPY_MOVE(ResultDelegate)

public:
    /// The key's indent in pixels in a table with groups. It leaves space for the header's fold arrow.
    static constexpr int groupIndent = 22;

    ResultDelegate(int indent, ResultTable &table);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    const ResultTable &m_table;
    const int m_indent;
};

} // namespace etcdscope
