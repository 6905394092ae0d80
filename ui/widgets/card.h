// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QHBoxLayout;
class QVBoxLayout;

namespace etcdscope {

class FrameRow;

/// A question or a form with its buttons right below it. The card stands at the top of the room that it is
/// given, and is no higher than its parts. Where these do not fit they scroll, and the buttons stay in view.
class Card final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Card)

public:
    explicit Card(QWidget *parent);

    /// Adds a part below the earlier ones and above the buttons.
    void add(QWidget *part);
    void add(QLayout *part);
    /// Adds a part that needs all the room there is, such as a difference. The card then fills that room from
    /// edge to edge, with its buttons at the bottom.
    void addWide(QWidget *part);
    /// Makes a compact card wide enough for this many forms side by side.
    void setColumns(int columns);
    /// Moves a compact card to the middle, a little below the top. Its top stays there when it grows.
    void center();
    /// Has a stretch at first. Add the main button last.
    [[nodiscard]] QHBoxLayout &buttons() const;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QWidget *m_box;
    QVBoxLayout *m_parts;
    FrameRow *m_buttons;
    QVBoxLayout *m_column;
    QHBoxLayout *m_row;
    bool m_isWide = false;
};

} // namespace etcdscope
