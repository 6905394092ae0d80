// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractSlider>
#include <QColor>
#include <QPainter>
#include <QPalette>
#include <QWidget>

class QMouseEvent;

namespace etcdscope {

/// What the sliders through time have in common: a line, a handle, and a hatched part that is compacted. Time
/// runs from left to right in every language.
class TimeSlider : public QAbstractSlider
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimeSlider)

protected:
    /// `rows` of labels stand below the line.
    TimeSlider(int rows, QWidget *parent);

    /// The value that belongs to a place on the line.
    [[nodiscard]] virtual int valueAt(int x) const = 0;
    [[nodiscard]] int lineY() const { return fontMetrics().height() + 22; }
    [[nodiscard]] QColor accent() const { return palette().color(QPalette::Active, QPalette::Highlight); }
    /// Paints the background. It is hatched left of `boundary`, and names `oldest` there.
    void paintGround(QPainter &painter, int boundary, qint64 oldest) const;
    /// Paints the line from `left` to `right`. It is strong from the handle on.
    void paintLine(QPainter &painter, int left, int handle, int right) const;
    void paintHandle(QPainter &painter, int x) const;
    /// Writes a text around `x`, in the first or second row below the line.
    void paintLabel(QPainter &painter, int x, int row, const QString &text, bool isStrong) const;

    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
};

} // namespace etcdscope
