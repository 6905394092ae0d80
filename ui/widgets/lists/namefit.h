// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>
#include <QStyledItemDelegate>

namespace etcdscope {

/// A key as the text of a row. Unlike shortName(), it leaves the cutting to fitName(), up to 400 characters.
[[nodiscard]] QString listedName(const QByteArray &key);

/// Keeps `context` characters on both sides of each position, and puts an ellipsis into each gap.
[[nodiscard]] QString keepAround(const QString &name, QList<qsizetype> positions, qsizetype context);

/// Replaces the middle of a text that is far wider than `width` pixels, or than any window, with an ellipsis.
/// Qt lays out all of a text before it measures or elides it.
[[nodiscard]] QString withoutFarMiddle(const QString &text, int width = 1'200);

/// Cuts a text that is too long to lay out. It keeps the ends, and each place where it begins to differ from
/// one of `others`, so that two texts never read the same.
[[nodiscard]] QString cutApart(const QString &text, const QStringList &others);

/// Cuts `name` to `width` pixels. If the usual cut would read like one of `others`, the result keeps the
/// places in which the names differ: "/servi…/web-1/…onfig". Letters that only look like those of another
/// name are marked, see withLookalikesMarked().
[[nodiscard]] QString elideApart(const QString &name, const QStringList &others, const QFontMetrics &metrics,
                                 int width, Qt::TextElideMode mode = Qt::ElideMiddle);

/// Returns what to paint for the name in `cell`, which needs its `widget` and `index`. A name that does not
/// fit asks the list's ColumnPolicy for room, and is cut apart from the other names on screen.
[[nodiscard]] QString fitName(const QStyleOptionViewItem &cell, const QString &name,
                              const QFontMetrics &metrics, int width,
                              Qt::TextElideMode mode = Qt::ElideMiddle);

/// Paints a column of names with fitName(), in a list whose cells the style paints.
class NameDelegate : public QStyledItemDelegate
{
public:
    NameDelegate(int nameColumn, QObject *parent);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    const int m_nameColumn;
};

} // namespace etcdscope
