// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/sessiontabs.h"

#include "core/connections/session/session.h"
#include "core/connections/session/signedout.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/sessiontab.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/transferrequest.h"

#include <QContextMenuEvent>
#include <QDragEnterEvent>
#include <QEvent>
#include <QMimeData>
#include <QMouseEvent>
#include <QPainter>
#include <QStyleOption>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int buttonSide = 26;
constexpr int buttonGap = 2;
constexpr int leastLetters = 9; // of the name of a tab

} // namespace

SessionTabBar::SessionTabBar(QWidget *parent)
    : QTabBar(parent)
{
    setExpanding(false);
    setDrawBase(false);
    setAcceptDrops(true);
    m_dragPause.setSingleShot(true);
    m_dragPause.setInterval(300);
    connect(&m_dragPause, &QTimer::timeout, this, [this] {
        if (m_dragTab < 0)
            return;
        setCurrentIndex(m_dragTab);
        emit keysDraggedOver();
    });
}

void SessionTabBar::contextMenuEvent(QContextMenuEvent *event)
{
    const bool isByKeyboard = event->reason() == QContextMenuEvent::Keyboard;
    if (const int index = isByKeyboard ? currentIndex() : tabAt(event->pos()); index >= 0)
        emit menuRequested(index,
                           isByKeyboard ? mapToGlobal(tabRect(index).bottomLeft()) : event->globalPos());
}

void SessionTabBar::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::MiddleButton)
        return QTabBar::mousePressEvent(event);
    m_middlePressedTab = tabAt(event->pos());
}

void SessionTabBar::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::MiddleButton)
        return QTabBar::mouseReleaseEvent(event);
    if (const int index = std::exchange(m_middlePressedTab, -1); index >= 0 && index == tabAt(event->pos()))
        emit tabCloseRequested(index);
}

/// QTabBar::changeCurrentOnDrag would also take dragged files away from the window.
void SessionTabBar::dragEnterEvent(QDragEnterEvent *event)
{
    m_dragTab = -1;
    event->setAccepted(event->mimeData()->hasFormat(keysMimeType));
}

void SessionTabBar::dragMoveEvent(QDragMoveEvent *event)
{
    if (const int tab = tabAt(event->position().toPoint());
        tab != m_dragTab && event->mimeData()->hasFormat(keysMimeType)) {
        m_dragTab = tab;
        m_dragPause.start();
    }
    event->ignore();
}

void SessionTabBar::dragLeaveEvent(QDragLeaveEvent *)
{
    m_dragPause.stop();
}

QSize SessionTabBar::minimumTabSizeHint(int index) const
{
    const int name = fontMetrics().size(Qt::TextShowMnemonic, tabText(index)).width();
    const int kept = leastLetters * fontMetrics().horizontalAdvance(u'0');
    return tabSizeHint(index) - QSize(std::max(0, name - kept), 0);
}

void SessionTabBar::tabLayoutChange()
{
    QTabBar::tabLayoutChange();
    emit tabsPlaced();
}

SessionTabs::SessionTabs(QWidget *parent)
    : QTabWidget(parent)
    , m_bar(new SessionTabBar(this))
    , m_add(new QToolButton(this))
{
    setTabBar(m_bar);
    m_add->setIcon(glyphIcon(Glyph::Add));
    m_add->setAutoRaise(true);
    m_add->setFocusPolicy(Qt::TabFocus);
    m_add->setFixedSize(buttonSide, buttonSide);
    connect(m_bar, &SessionTabBar::tabsPlaced, this, &SessionTabs::placeButton);
}

/// The bar ends before the room that the button needs when the tabs fill it.
void SessionTabs::initStyleOption(QStyleOptionTabWidgetFrame *option) const
{
    QTabWidget::initStyleOption(option);
    const int room = width() - option->rightCornerWidgetSize.width() - buttonSide - 2 * buttonGap;
    option->tabBarSize.setWidth(std::clamp(room, 0, option->tabBarSize.width()));
}

void SessionTabs::placeButton()
{
    int tabs = 0;
    for (int index = 0; index < m_bar->count(); ++index)
        tabs += m_bar->tabRect(index).width();
    const QRect place(std::min(tabs, m_bar->width()) + buttonGap, (m_bar->height() - buttonSide) / 2,
                      buttonSide, buttonSide);
    m_add->setGeometry(QStyle::visualRect(layoutDirection(), rect(), place));
}

/// Every label in a tab that changes its text ends as a layout request here, and QTabWidget answers each by
/// painting the whole window again. So it gets only those that can move something.
bool SessionTabs::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest) {
        const QList<QSize> sizes = sizesOfParts();
        if (std::exchange(m_laidOutFor, sizes) == sizes)
            return true;
    }
    const bool isHandled = QTabWidget::event(event);
    if (event->type() == QEvent::Resize) // a mirrored bar may move without a change of its tabs
        placeButton();
    return isHandled;
}

QList<QSize> SessionTabs::sizesOfParts() const
{
    const auto sizeOf = [](const QWidget *part) {
        return part && !part->isHidden() ? part->sizeHint() : QSize();
    };
    return {minimumSizeHint(), sizeOf(m_bar), sizeOf(cornerWidget(Qt::TopLeftCorner)),
            sizeOf(cornerWidget(Qt::TopRightCorner))};
}

/// The row behind the tabs and the corner is one.
void SessionTabs::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QRect row(0, 0, width(), m_bar->height());
    painter.fillRect(row, tabRowColour(palette()));
    painter.fillRect(QRect(0, row.bottom(), width(), 1), palette().color(QPalette::Midlight));
}

void SessionTabs::updateSession(SessionView &view)
{
    const int index = indexOf(&view);
    const Alert alert = isSignedOut(view.session()) ? Alert{.severity = Severity::Critical,
                                                            .word = tr("Signed out"),
                                                            .summary = view.summary().detail,
                                                            .detail = view.summary().detail}
                                                    : view.summary().alert;
    static_cast<TabMark *>(m_bar->tabButton(index, QTabBar::LeftSide))
        ->setState(view.summary().level, alert.severity);
    const bool isResized = endOf(index).setAlert(alert);
    const QString name = view.name();
    const QString label = withPlainAmpersands(name);
    if (tabText(index) != label || isResized) { // compared, because a new text lays out all tabs
        setTabText(index, label);
        nameCloseButton(index);
    }
    m_bar->setAccessibleTabName(index, etcdscope::tabText(name, view.session().settings().environment));
    const QString state = tr("%1: %2", "a session and its state").arg(name, view.summary().state);
    setTabToolTip(index, plainToolTip(alert ? state + u'\n' + alert.summary : state));
}

void SessionTabs::addMark(QWidget *tab, const Environment &environment)
{
    m_bar->setTabButton(indexOf(tab), QTabBar::LeftSide, new TabMark(environment, m_bar));
}

void SessionTabs::addCloseButton(QWidget *tab)
{
    auto *const end = new TabEnd(m_bar);
    connect(&end->closeButton(), &QToolButton::clicked, tab,
            [this, tab] { emit closeRequested(indexOf(tab)); });
    m_bar->setTabButton(indexOf(tab), QTabBar::RightSide, end);
    nameCloseButton(indexOf(tab));
}

void SessionTabs::nameCloseButton(int index)
{
    QToolButton *const button = &endOf(index).closeButton();
    button->setAccessibleName(tr("Close %1", "a tab").arg(withoutMnemonic(tabText(index))));
    button->setToolTip(plainToolTip(button->accessibleName()));
}

TabEnd &SessionTabs::endOf(int index) const
{
    return *static_cast<TabEnd *>(m_bar->tabButton(index, QTabBar::RightSide));
}

AlertButton &SessionTabs::alertButton(const QWidget *tab) const
{
    return endOf(indexOf(tab)).alertButton();
}

} // namespace etcdscope
