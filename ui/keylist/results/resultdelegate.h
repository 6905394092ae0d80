// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/markedtext.h"

#include <QStyledItemDelegate>

namespace etcdscope {

/// Moves the marks of `text` to `cut`, which is that text as QFontMetrics elides it. The ellipsis is marked
/// when something that it stands for is.
[[nodiscard]] MarkedText cutInTheMiddle(const QString &text, const QString &cut,
                                        const QList<TextRange> &marks);

/// Paints the rows of a ResultModel: cells with their marks, and the head of a group across all columns. As
/// in the tree, a key shows that it has an unsaved edit, is staged, or has just changed.
class ResultDelegate final : public QStyledItemDelegate
{
    Q_DISABLE_COPY_MOVE(ResultDelegate)

public:
    /// The room before a key in a table that can have groups, for the arrow of a head.
    static constexpr int groupIndent = 22;

    /// `indent` is the room before a key, in pixels.
    ResultDelegate(int indent, QObject *parent);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    const int m_indent;
};

} // namespace etcdscope
