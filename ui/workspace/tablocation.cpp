// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/tablocation.h"

#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/sheets/sheet.h"

#include <QAction>
#include <QCoreApplication>
#include <QMouseEvent>
#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace etcdscope {

TabLocation::TabLocation(QWidget &tab, ActionRegistry &registry)
    : QObject(&tab)
    , m_tab(tab)
    , m_back(registry.add(&tab, {.id = "go.back",
                                 .text = tr("&Back"),
                                 .group = tr("Go"),
                                 .effect = ActionRegistry::Effect::Reads,
                                 .shortcuts = {Qt::ALT | Qt::Key_Left},
                                 .section = MenuSection::Locations}))
    , m_forward(registry.add(&tab, {.id = "go.forward",
                                    .text = tr("&Forward"),
                                    .group = tr("Go"),
                                    .effect = ActionRegistry::Effect::Reads,
                                    .shortcuts = {Qt::ALT | Qt::Key_Right},
                                    .section = MenuSection::Locations}))
{
    m_back->setIcon(glyphIcon(Glyph::ArrowLeft));
    m_forward->setIcon(glyphIcon(Glyph::ArrowRight));
    connect(m_back, &QAction::triggered, this, &TabLocation::goBack);
    connect(m_forward, &QAction::triggered, this, [this] {
        putSheetAside();
        if (m_history.goForward())
            showCurrent();
    });
    m_jumpEnd.setSingleShot(true);
    connect(&m_jumpEnd, &QTimer::timeout, this, [this] {
        recordMove(Arrival::Redirect); // the command may have opened a form
        m_jump = Jump::None;
    });
    connect(&registry, &ActionRegistry::aboutToBeListed, this, &TabLocation::updateSelection);
    connect(&registry, &ActionRegistry::chosen, this, [this] {
        m_jump = Jump::None;
        beginJump();
        recordMove(Arrival::Redirect); // a list page does not report its row
        updateSelection();
    });
    // Lists and editors do not pass on the mouse buttons that they ignore.
    QCoreApplication::instance()->installEventFilter(this);
    updateActions();
}

void TabLocation::setPage(const QByteArray &id, Workspace *page)
{
    if (id == m_pageId && page == m_pages.value(id))
        return;
    recordMove(Arrival::Redirect);
    if (const Workspace *const former = m_pages.value(m_pageId))
        former->disconnect(this);
    m_pageId = id;
    m_pages.insert(id, page);
    if (page)
        connect(page, &Workspace::selectionChanged, this, &TabLocation::updateSelection);
    // A tab that is being prepared turns its pages without the user.
    recordMove(m_tab.isVisible() ? Arrival::Choice : Arrival::Redirect);
    m_isAfterPageJump = m_jump == Jump::Moved;
    m_selection = page ? page->selectedKeys() : PageSelection();
    emit targetChanged();
}

void TabLocation::recordMove(Arrival arrival)
{
    const Workspace *const page = m_pages.value(m_pageId);
    if (!page || m_isRestoring)
        return;
    Location location;
    page->fillLocation(location);
    location.page = m_pageId;
    if (m_jump == Jump::Moved) {
        arrival = Arrival::Redirect;
    } else if (arrival != Arrival::Redirect) {
        m_isAfterPageJump = false;
        if (m_jump == Jump::Begun && !location.isSamePlace(current()))
            m_jump = Jump::Moved;
    }
    if (m_jump != Jump::Moved && location.isCovered && !current().isCovered)
        m_isAfterPageJump = false;
    m_history.visit(location, arrival);
    updateActions();
}

void TabLocation::beginJump()
{
    if (m_jump != Jump::None)
        return;
    m_jump = Jump::Begun;
    m_jumpEnd.start();
}

void TabLocation::renameKeys(Api api, const LocationHistory::NewName &newName)
{
    m_history.renameKeys(api, newName);
    updateActions();
}

bool TabLocation::backUncovers() const
{
    return current().isCovered && !m_isAfterPageJump;
}

/// Unlike turning to another item, this keeps what was typed into the sheet. Returns false without a sheet.
bool TabLocation::putSheetAside()
{
    const Workspace *const page = m_pages.value(m_pageId);
    const QList<Sheet *> sheets = page ? page->findChildren<Sheet *>() : QList<Sheet *>();
    const auto shown = std::ranges::find_if(sheets, [this](const Sheet *one) { return shows(*one); });
    if (shown != sheets.end())
        (*shown)->putAside();
    return shown != sheets.end();
}

void TabLocation::goBack()
{
    const bool wasAfterPageJump = m_isAfterPageJump;
    if (putSheetAside() && !wasAfterPageJump)
        return;
    if (Workspace *const page = m_pages.value(m_pageId); page && backUncovers())
        page->uncover();
    else if (m_history.goBack())
        showCurrent();
}

void TabLocation::showCurrent()
{
    const Location location = current();
    if (Workspace *const page = m_pages.value(location.page)) {
        const QScopedValueRollback restoring(m_isRestoring, true);
        emit revealRequested(page);
        page->showLocation(location);
    }
    m_jump = Jump::None;
    m_isAfterPageJump = false;
    recordMove(Arrival::Redirect);
}

void TabLocation::updateSelection()
{
    const Workspace *const page = m_pages.value(m_pageId);
    const PageSelection former = std::exchange(m_selection, page ? page->selectedKeys() : PageSelection());
    if (former.keys != m_selection.keys || former.api != m_selection.api ||
        former.refusal != m_selection.refusal)
        emit targetChanged();
}

void TabLocation::updateActions()
{
    const std::pair isHeld{!current().whyNotLeave.isEmpty(), current().whyNotLeave};
    ActionRegistry::setUnavailableIf(
        m_back, {isHeld, {!m_history.canGoBack() && !backUncovers(), tr("There is nothing to go back to.")}});
    ActionRegistry::setUnavailableIf(
        m_forward, {isHeld, {!m_history.canGoForward(), tr("There is nothing to go forward to.")}});
}

bool TabLocation::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::MouseButtonPress && event->type() != QEvent::MouseButtonDblClick)
        return false;
    const Qt::MouseButton button = static_cast<QMouseEvent *>(event)->button();
    if ((button != Qt::BackButton && button != Qt::ForwardButton) ||
        !m_tab.isAncestorOf(qobject_cast<QWidget *>(watched)))
        return false;
    (button == Qt::BackButton ? m_back : m_forward)->trigger();
    return true;
}

} // namespace etcdscope
