// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFontMetrics>
#include <QWidget>

class QButtonGroup;
class QHBoxLayout;
class QScrollArea;

namespace etcdscope {

/// Heights in a list and beside it, for a font. They are the same on every page.
[[nodiscard]] int listRowHeight(const QFontMetrics &font);     ///< also has room for monospaceFont()
[[nodiscard]] inline int fieldHeight(const QFontMetrics &font) ///< of buttons and fields too
{
    return font.height() + 12;
}

/// One of the rows around a page. It has the colour of the window, and a line towards the page. Rows of one
/// kind are equally high, so that those on both sides of a splitter line up.
class FrameRow : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FrameRow)

public:
    enum class Kind {
        Head,    ///< what the page is about, and what can be done with it
        Second,  ///< below the head: facts, or the heads of columns
        Section, ///< above a part of a list
        Actions  ///< below the page: what can be written, with the main button last; it wraps
    };

    /// `kind` also sets the margins: text begins 16 pixels from the left edge.
    explicit FrameRow(Kind kind, QWidget *parent = nullptr);

    [[nodiscard]] QHBoxLayout &parts() const { return *m_parts; }
    [[nodiscard]] static int heightOf(Kind kind, const QFontMetrics &font);
    /// The height is fixed, also with a label of two lines in the row.
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void fitHeight();

    const Kind m_kind;
    QHBoxLayout *m_parts;
};

/// A line between parts of a page, in the colour of those between all panels.
[[nodiscard]] QWidget *newLine(QWidget *parent, Qt::Orientation orientation = Qt::Horizontal);

/// Puts `view`, which has no frame of its own, between two lines.
[[nodiscard]] QWidget *betweenLines(QWidget *view);

/// Makes joined buttons of which one is down, at first the first. Each has a text and an object name. Their
/// ids in `group` count from 0.
[[nodiscard]] QHBoxLayout *
newSegments(QButtonGroup &group, const QList<std::pair<QString, const char *>> &segments, QWidget *parent);

/// Puts `content` into a scroll area that has no frame and takes no focus.
[[nodiscard]] QScrollArea *inScrollArea(QWidget *content, QWidget *parent);

} // namespace etcdscope
