// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStyledItemDelegate>

namespace etcdscope {

class ProfileTreeModel;

/// Paints the cells of a ProfileTreeModel in two lines, without their background, which the view paints.
class ProfileDelegate final : public QStyledItemDelegate
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProfileDelegate)

public:
    static constexpr int padding = 16;   ///< before a name, and for each level of folders
    static constexpr int markWidth = 22; ///< of an arrow, an icon or a mark, with the gap behind it

    /// `model` is borrowed.
    ProfileDelegate(const ProfileTreeModel &model, QObject *parent);

    /// Where the list is narrow, the time stands in the second line of the health.
    void setSeenInHealth(bool isSo) { m_isSeenInHealth = isSo; }
    /// The distance of a row's arrow or name from the edge of the list.
    [[nodiscard]] int indentOf(const QModelIndex &index) const;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    [[nodiscard]] QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                                        const QModelIndex &index) const override;

private:
    const ProfileTreeModel &m_model;
    bool m_isSeenInHealth = false;
};

} // namespace etcdscope
