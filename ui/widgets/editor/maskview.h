// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QKeySequence>
#include <QObject>
#include <QTextLayout>

class QContextMenuEvent;
class QMouseEvent;
class QPainter;
class QTextBlock;

namespace etcdscope {

class CodeEditor;

/// Paints the masks of a CodeEditor, which owns it. All masks have the same width, and an eye icon. A click
/// on the eye, the context menu or revealSecretShortcut() reveals the secret.
class MaskView final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(MaskView)
    Q_DISABLE_COPY_MOVE(MaskView)

public:
    explicit MaskView(CodeEditor &editor);

    [[nodiscard]] static QKeySequence revealSecretShortcut() { return Qt::CTRL | Qt::SHIFT | Qt::Key_M; }

    /// Returns the formats that hide the mask characters of a block and widen them to a painted mask.
    [[nodiscard]] QList<QTextLayout::FormatRange> formatsOf(const QTextBlock &block) const;
    /// Paints the masks of `block`. `origin` is where the block is in the viewport.
    void paint(QPainter &painter, const QTextBlock &block, const QPointF &origin) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QList<int> masksIn(const QTextBlock &block) const;
    [[nodiscard]] int maskUnder(const QPoint &point, bool onlyEye) const;
    [[nodiscard]] int maskAtCursor() const;
    [[nodiscard]] bool handleMouse(const QMouseEvent &event);
    void toggleAtCursor();
    void showMenu(const QContextMenuEvent &event);

    CodeEditor &m_editor;
};

} // namespace etcdscope
