// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheets/sheetlayer.h"

#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/lists/listandpage.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/workspace.h"

#include <QApplication>
#include <QFocusEvent>
#include <QPainter>
#include <QVBoxLayout>
#include <utility>

namespace etcdscope {

namespace {

QWidget *pageAround(QWidget &part)
{
    for (QWidget *page = &part; page; page = page->parentWidget()) {
        if (qobject_cast<ListAndPage *>(page) || qobject_cast<Workspace *>(page))
            return page;
    }
    return &part;
}

} // namespace

SheetLayer::SheetLayer(QWidget &owner, QWidget *covered)
    : QWidget(covered ? covered : &owner)
    , m_owner(owner)
    , m_covered(covered)
{
    setObjectName(QStringLiteral("sheetLayer"));
    setAttribute(Qt::WA_NoMousePropagation);
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    layout()->setSpacing(0);
    hide();
    connect(&owner, &QObject::destroyed, this, [this] { delete this; });
}

void SheetLayer::setSheet(QWidget *sheet)
{
    if (sheet == m_sheet)
        return;
    const QPointer<QWidget> former = std::exchange(m_sheet, sheet);
    if (sheet) {
        if (QWidget *const page = m_covered ? m_covered : pageAround(m_owner); page != parentWidget())
            setParent(page);
        if (layout()->indexOf(sheet) < 0)
            layout()->addWidget(sheet);
        orderTabsByLayout(*this);
        sheet->show();
        qApp->installEventFilter(this);
    } else {
        qApp->removeEventFilter(this);
    }
    if (former)
        former->hide();
    updatePlacement();
}

Sheet *SheetLayer::sheet() const
{
    return qobject_cast<Sheet *>(m_sheet);
}

void SheetLayer::updatePlacement()
{
    setGeometry(parentWidget()->rect());
    setVisible(m_sheet && (parentWidget() == &m_owner || m_owner.isVisibleTo(parentWidget())));
    raise();
}

bool SheetLayer::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    const bool isOwnerShownOrHidden = watched == &m_owner && (type == QEvent::Show || type == QEvent::Hide);
    if ((watched == parentWidget() && type == QEvent::Resize) || isOwnerShownOrHidden)
        updatePlacement();
    if (type != QEvent::FocusIn || !m_sheet || !isVisible())
        return false;
    auto *const covered = qobject_cast<QWidget *>(watched);
    if (!parentWidget()->isAncestorOf(covered) || isAncestorOf(covered))
        return false;
    const Qt::FocusReason reason = dynamic_cast<QFocusEvent &>(*event).reason();
    if (reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason) {
        focusNextUncovered(*covered, reason);
        return true;
    }
    if (reason == Qt::ShortcutFocusReason && sheet()) {
        sheet()->putAside();
        covered->setFocus(Qt::OtherFocusReason); // closing the sheet moved the focus; give it back
    }
    return false;
}

void SheetLayer::focusNextUncovered(QWidget &covered, Qt::FocusReason reason)
{
    const auto next = [reason](QWidget *part) {
        return reason == Qt::TabFocusReason ? part->nextInFocusChain() : part->previousInFocusChain();
    };
    for (QWidget *part = next(&covered); part != &covered; part = next(part)) {
        const bool isCovered = parentWidget()->isAncestorOf(part) && !isAncestorOf(part);
        const bool isTabStop = (part->focusPolicy() & Qt::TabFocus) && part->isVisible() &&
                               part->isEnabled() && !part->focusProxy();
        if (!isCovered && isTabStop && part->window() == window()) {
            part->setFocus(reason);
            return;
        }
    }
}

void SheetLayer::paintEvent(QPaintEvent * /*event*/)
{
    QPainter(this).fillRect(rect(), QColor(0, 0, 0, isDark(palette()) ? 120 : 56));
}

} // namespace etcdscope
