// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QHBoxLayout;
class QVBoxLayout;

namespace etcdscope {

class FrameRow;

/// A question or a form with its buttons right below it. The card is at the top of the available space, and
/// is no taller than its parts. If the parts do not fit, they scroll, and the buttons stay visible.
class Card final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Card)

public:
    explicit Card(QWidget *parent);

    void add(QWidget *part);
    void add(QLayout *part);
    /// Adds a part that needs all available space, such as a diff. The card then fills that space from edge
    /// to edge, with its buttons at the bottom.
    void addWide(QWidget *part);
    /// Widens the card to hold this many forms side by side. Not for a card with a wide part.
    void setColumns(int columns);
    /// Centers a card without a wide part horizontally, near the top. The card then grows only downwards.
    void center();
    /// Makes the card follow its parts again after holdHeight(), with room for this many further lines.
    void reserveLines(int lines);
    /// Keeps the buttons in place from now on, while notes come and go. Only a large change moves them.
    void holdHeight();
    /// Scrolls the parts by one page, if they do not fit.
    void scrollByPage(bool isDown);
    /// The button row, which starts with a stretch. Add the main button last.
    [[nodiscard]] QHBoxLayout &buttons() const;
    /// The widget that holds buttons(). It may be moved out of the card.
    [[nodiscard]] QWidget &buttonRow() const;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    class FittingArea;

    QWidget *m_box;
    QVBoxLayout *m_parts;
    FittingArea *m_area;
    FrameRow *m_buttons;
    QVBoxLayout *m_column;
    QHBoxLayout *m_row;
    bool m_isWide = false;
};

} // namespace etcdscope
