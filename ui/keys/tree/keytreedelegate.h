// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/marks.h"

#include <QPixmap>
#include <QStyledItemDelegate>

#include <map>

namespace etcdscope {

class RevisionClock;

/// Paints rows that answer the roles of KeyTreeModel: values on one line, numbers with separators, how many
/// keys a directory holds behind its name, what changed a moment ago tinted and in bold, what is going struck
/// through and pale, a dot for an unsaved draft, also on the closed directory that it is in. Each has words
/// in the tooltip. In a compact KeyTreeView, a clock and a short value follow the name.
class KeyTreeDelegate : public QStyledItemDelegate
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTreeDelegate)

public:
    explicit KeyTreeDelegate(QObject *parent = nullptr);

    /// The tooltip of a revision gets its time. `clock` is borrowed.
    void setClock(const RevisionClock *clock) { m_clock = clock; }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

    /// What the row is and what goes on with it, in words; empty when nothing does.
    [[nodiscard]] static QString stateText(const QModelIndex &index);
    /// The count and the marks that stand behind the name of a row.
    [[nodiscard]] static QString textBehindName(const QModelIndex &index);
    /// The value of a row if it is a short single line; otherwise empty.
    [[nodiscard]] static QString shortValue(const QModelIndex &index);
    /// It is decided by the first bytes of the value, if these have been read.
    [[nodiscard]] static Glyph iconOf(const QModelIndex &index);
    /// What a cell shows.
    [[nodiscard]] static QString cellText(const QModelIndex &index);

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    void paintName(QPainter &painter, const QStyleOptionViewItem &item, const QModelIndex &index) const;
    void paintClock(QPainter &painter, const QStyleOptionViewItem &item) const;
    void paintIcon(QPainter &painter, const QRect &place, Glyph glyph, const QColor &colour) const;

    const RevisionClock *m_clock = nullptr;
    mutable std::map<std::pair<Glyph, QRgb>, QPixmap> m_icons; // stroking a path for each row would be slow
};

} // namespace etcdscope
