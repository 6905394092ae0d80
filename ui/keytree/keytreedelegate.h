// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QIcon>
#include <QStyledItemDelegate>

namespace etcdscope {

class RevisionClock;

/// Paints rows that answer the roles of KeyTreeModel: values on one line, numbers with separators, how many
/// keys a directory holds behind its name, what changed a moment ago tinted and in bold, what is going struck
/// through and pale, a dot for an unsaved draft, also on the closed directory that it is in. Each has words
/// in the tooltip.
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
    /// What a cell shows.
    [[nodiscard]] static QString cellText(const QModelIndex &index);

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    static void paintName(QPainter &painter, QStyleOptionViewItem &item, const QString &before,
                          const QString &count, bool hasDraft);
    static void paintClock(QPainter &painter, const QStyleOptionViewItem &item);
    [[nodiscard]] const QIcon &draftIcon(const QStyleOptionViewItem &option) const;

    const RevisionClock *m_clock = nullptr;
    mutable QIcon m_draftIcon;
    mutable qint64 m_draftIconKey = 0; // of the palette it was drawn for
};

} // namespace etcdscope
