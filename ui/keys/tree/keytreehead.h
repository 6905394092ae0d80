// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHeaderView>

namespace etcdscope {

/// The heads of the columns of a KeyTreeView. The first one begins where the names of the outermost rows
/// begin.
class KeyTreeHead final : public QHeaderView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyTreeHead)

public:
    /// `indentation` is the distance from the edge to the outermost names, in pixels.
    KeyTreeHead(int indentation, QWidget *parent);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void paintSection(QPainter *painter, const QRect &area, int section) const override;

private:
    const int m_indentation;
};

} // namespace etcdscope
