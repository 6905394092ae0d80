// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/configoutline.h"

#include <QObject>
#include <QPlainTextEdit>
#include <QTextBlock>
#include <QTextCursor>

namespace etcdscope {

/// Hides the lines below a line that are indented deeper, or that ConfigOutline assigns to it. The text stays
/// as it is. A fold opens when the cursor enters it, or when its first line is edited. The editor owns this
/// object.
class Folding final : public QObject
{
    Q_DISABLE_COPY_MOVE(Folding)

public:
    explicit Folding(QPlainTextEdit &editor);

    [[nodiscard]] ConfigOutline &outline() { return m_outline; }

    [[nodiscard]] bool canFold(const QTextBlock &head);
    [[nodiscard]] static bool isFolded(const QTextBlock &head)
    {
        return head.next().isValid() && !head.next().isVisible();
    }

    /// How many lines of the value the fold below `head` hides.
    [[nodiscard]] static int hiddenLines(const QTextBlock &head);

    void toggle(const QTextBlock &head);
    /// Sets the one fold that the user has not made. It also opens when a selection includes it, so that its
    /// lines are never replaced unseen.
    void setAutomatic(const QTextBlock &head, bool isClosed);
    [[nodiscard]] bool isAutomaticClosed() const { return isFolded(m_automatic.block()); }
    /// Folds this line, or else the nearest line that it is below.
    void foldAround(QTextBlock block);
    /// Opens the fold that begins at this line, or that hides it.
    void unfold(QTextBlock block);

private:
    [[nodiscard]] QTextBlock foldEnd(const QTextBlock &head);
    void relayout();

    QPlainTextEdit &m_editor;
    ConfigOutline m_outline;
    QTextCursor m_automatic; // in its first line
};

} // namespace etcdscope
