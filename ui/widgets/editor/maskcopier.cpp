// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/maskcopier.h"

#include "core/base/utf8.h"
#include "ui/widgets/editor/maskframe.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/lists/viewhint.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTextBlock>

namespace etcdscope {

MaskCopier::MaskCopier(QPlainTextEdit &view, Hidden hidden)
    : QObject(&view)
    , m_view(view)
    , m_hidden(std::move(hidden))
{
    view.installEventFilter(this);
    view.viewport()->installEventFilter(this);
}

bool MaskCopier::hasMask(const QTextCursor &selection)
{
    return selection.selectedText().contains(maskDots);
}

/// Returns the secret behind the selected mask or, without a selection, behind the only mask in the cursor's
/// line. Empty if there is no such mask, or if its secret is unknown or not UTF-8.
QByteArray MaskCopier::secretAt(const QTextCursor &cursor) const
{
    const QTextBlock line = cursor.block();
    qsizetype at = -1;
    if (cursor.selectedText() == maskDots)
        at = cursor.selectionStart();
    else if (!cursor.hasSelection() && line.text().count(maskDots) == 1)
        at = line.position() + line.text().indexOf(maskDots);
    if (at < 0)
        return {};
    const QString text = m_view.document()->toRawText();
    const QByteArrayList hidden = m_hidden().value_or(QByteArrayList());
    const QByteArray secret = text.count(maskDots) == hidden.size()
                                  ? hidden.value(QStringView(text).first(at).count(maskDots))
                                  : QByteArray();
    return firstInvalidUtf8(secret) < 0 ? secret : QByteArray();
}

void MaskCopier::copy(const QByteArray &secret)
{
    copyShownText(QString::fromUtf8(secret));
    showHint(m_view, tr("The secret was copied."));
}

bool MaskCopier::showMenu(const QContextMenuEvent &event)
{
    const QTextCursor cursor = m_view.textCursor();
    const bool isByMouse = event.reason() == QContextMenuEvent::Mouse && !cursor.hasSelection();
    const QByteArray secret = secretAt(
        isByMouse ? m_view.cursorForPosition(m_view.viewport()->mapFromGlobal(event.globalPos())) : cursor);
    const bool isAtMask = !secret.isEmpty() || hasMask(cursor);
    if (!isAtMask && m_view.actions().isEmpty())
        return false;
    auto *const menu = isAtMask ? new QMenu(&m_view) : m_view.createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (isAtMask) {
        menu->addAction(tr("&Copy Secret"), this, [this, secret] { copy(secret); })
            ->setEnabled(!secret.isEmpty());
        menu->addAction(tr("Select &All"), &m_view, &QPlainTextEdit::selectAll);
    }
    menu->addSeparator();
    menu->addActions(m_view.actions());
    menu->popup(event.globalPos());
    return true;
}

bool MaskCopier::eventFilter(QObject *, QEvent *event)
{
    const bool isCopy =
        event->type() == QEvent::KeyPress && static_cast<QKeyEvent *>(event)->matches(QKeySequence::Copy);
    if ((!isCopy && event->type() != QEvent::ContextMenu) || !m_hidden())
        return false;
    if (!isCopy)
        return showMenu(*static_cast<QContextMenuEvent *>(event));
    const QByteArray secret = secretAt(m_view.textCursor());
    if (!secret.isEmpty())
        copy(secret);
    else if (hasMask(m_view.textCursor()))
        showHint(m_view, tr("Masked text is not copied. Choose Show Values first."));
    else
        return false;
    return true;
}

} // namespace etcdscope
