// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/historyspan.h"
#include "core/history/revisions/visit.h"

#include <QAbstractSlider>

#include <vector>

class QEvent;
class QKeyEvent;
class QMouseEvent;
class QPaintEvent;
class QPainter;

namespace etcdscope {

class RevisionClock;

/// The revisions from the last compaction until now. Bars show the changes that the session has seen.
class RevisionSlider final : public QAbstractSlider
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RevisionSlider)

public:
    explicit RevisionSlider(QWidget *parent);

    /// `changes` are revisions. Emits nothing, and does nothing while the person drags the handle.
    void present(HistorySpan span, qint64 revision, std::vector<qint64> changes);
    /// Whether the session can see changes at all. By default it can, and a caption explains the bars.
    void setSeesChanges(bool sees) { m_seesChanges = sees; }
    /// While the handle is dragged, the caption has its time. `clock` is borrowed.
    void setClock(const RevisionClock *clock) { m_clock = clock; }
    /// Marks the visits that apply. The handle snaps to a mark, and Ctrl+Left and Ctrl+Right go to the next
    /// one.
    void setVisits(std::vector<Visit> visits);
    /// Where the handle is.
    [[nodiscard]] qint64 revision() const { return m_span.oldest + sliderPosition() * m_stride; }

private:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    /// Paints the background. It is hatched left of `boundary`, and names `oldest` there.
    void paintGround(QPainter &painter, int boundary, qint64 oldest) const;
    /// Paints the line from `left` to `right`. It is strong from the handle on.
    void paintLine(QPainter &painter, int left, int handle, int right) const;
    void paintHandle(QPainter &painter, int x) const;
    void paintLabel(QPainter &painter, int x, const QString &text, bool isStrong) const;
    [[nodiscard]] int lineY() const { return fontMetrics().height() + 22; }
    [[nodiscard]] QColor accent() const { return palette().color(QPalette::Active, QPalette::Highlight); }
    [[nodiscard]] int valueAt(int x) const;
    [[nodiscard]] int xOf(qint64 revision) const;
    [[nodiscard]] bool isShown(const Visit &visit) const;
    /// The visit whose mark is at `x`, or null.
    [[nodiscard]] const Visit *visitNear(int x) const;
    /// Empty unless a visit has ended at `revision`.
    [[nodiscard]] QString visitText(qint64 revision) const;
    void describe();
    [[nodiscard]] int left() const { return m_span.oldest > 1 ? width() / 10 : 24; }
    [[nodiscard]] int length() const { return std::max(width() - 24 - left(), 1); }

    HistorySpan m_span;
    qint64 m_stride = 1; // revisions for each value
    std::vector<qint64> m_changes;
    std::vector<Visit> m_visits; // newest first
    const RevisionClock *m_clock = nullptr;
    bool m_seesChanges = true;
};

} // namespace etcdscope
