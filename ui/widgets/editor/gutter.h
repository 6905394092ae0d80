// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

#include <functional>

class QPlainTextEdit;

namespace etcdscope {

/// The strip beside a text, such as for line numbers. The text's widget owns it, paints it and sets its size.
/// It scrolls with the text, and wheel events go to the text.
class Gutter final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Gutter)

public:
    using Paint = std::function<void(QPainter &painter, const QRect &area)>;

    Gutter(QPlainTextEdit *text, Paint paint);

signals:
    void clicked(int y);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    Paint m_paint;
};

/// The ground of line numbers.
[[nodiscard]] QColor gutterColour(const QPalette &palette);

/// Between the line numbers and the text.
constexpr int gutterGap = 4;

} // namespace etcdscope
