// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/dropdown.h"

#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"
#include "ui/workspace/environmentbadge.h"

#include <QApplication>
#include <QFrame>
#include <QKeyEvent>
#include <QStyleOptionButton>
#include <QStylePainter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int dropDownPadding = 8;
constexpr int dropDownArrow = 8;

} // namespace

DropDown::DropDown(const QString &name, const QWidgetList &parts, QWidget &page, QWidget *parent)
    : QPushButton(parent)
    , m_panel(new QFrame(&page))
    , m_first(parts.first())
{
    setObjectName(name);
    setAutoDefault(true); // Enter clicks the button while it has the focus
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_panel->setObjectName(name + QLatin1String("Panel"));
    m_panel->setAttribute(Qt::WA_NoMousePropagation);
    m_panel->hide();
    auto *const column = new QVBoxLayout(m_panel);
    column->setContentsMargins(16, 12, 16, 12);
    for (QWidget *const part : parts)
        column->addWidget(part);
    m_panel->installEventFilter(this);
    page.installEventFilter(this);
    connect(this, &QPushButton::clicked, this, [this] { setOpen(!isOpen()); });
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget *, const QWidget *focus) {
        if (isOpen() && isOutsideForm(focus))
            setOpen(false);
    });
}

void DropDown::setContent(const QString &role, const QString &title, const QString &detail,
                          const Environment &environment)
{
    m_title = title;
    m_detail = detail;
    const QString words = role.arg(QString(title + u' ' + detail).trimmed());
    setText(withPlainAmpersands(words));
    setToolTip(plainToolTip(words));
    delete m_badge;
    m_badge = new EnvironmentBadge(environment, this);
    m_badge->setAttribute(Qt::WA_TransparentForMouseEvents);
    placeBadge();
    updateGeometry();
}

bool DropDown::isOpen() const
{
    return !m_panel->isHidden();
}

void DropDown::setOpen(bool opens)
{
    if (opens == isOpen())
        return;
    update();
    if (!opens) {
        qApp->removeEventFilter(this);
        if (m_panel->isAncestorOf(window()->focusWidget()))
            setFocus(Qt::OtherFocusReason);
        m_panel->hide();
        emit closed();
        return;
    }
    m_panel->show();
    m_panel->raise();
    placePanel();
    orderTabsByLayout(*m_panel);
    m_first->setFocus(Qt::OtherFocusReason);
    qApp->installEventFilter(this); // to close on a click outside, which does not always move the focus
    emit opened();
}

/// Whether `widget` is in this window, but outside the button and its form. The form's own popups and dialogs
/// are other windows, so they do not count as outside.
bool DropDown::isOutsideForm(const QWidget *widget) const
{
    return widget && widget->window() == window() && widget != this && !m_panel->isAncestorOf(widget);
}

bool DropDown::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::MouseButtonPress && isOutsideForm(qobject_cast<QWidget *>(watched))) {
        setOpen(false);
    } else if (watched == m_panel && type == QEvent::Paint) {
        QPainter painter(m_panel);
        flat::drawBox(painter, m_panel->rect(), palette().color(QPalette::Window),
                      palette().color(QPalette::Mid));
    } else if (watched == m_panel && type == QEvent::KeyPress &&
               static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape) {
        setOpen(false);
        return true;
    } else if ((watched == m_panel && type == QEvent::LayoutRequest) ||
               (watched == m_panel->parent() && type == QEvent::Resize)) {
        placePanel();
    }
    return false;
}

void DropDown::placePanel()
{
    constexpr int panelDigits = 72;
    constexpr int margin = 8;
    alignLabels(*m_panel);
    const QWidget &page = *m_panel->parentWidget();
    const int panelWidth =
        std::min(panelDigits * fontMetrics().horizontalAdvance(u'0'), page.width() - 2 * margin);
    const int left =
        std::clamp(page.mapFromGlobal(mapToGlobal(QPoint())).x(), margin, page.width() - panelWidth - margin);
    const int wanted =
        m_panel->hasHeightForWidth() ? m_panel->heightForWidth(panelWidth) : m_panel->sizeHint().height();
    const int top = page.isAncestorOf(this) ? mapTo(&page, rect().bottomLeft()).y() + 6 : 0;
    m_panel->setGeometry(left, top, panelWidth, std::min(wanted, page.height() - top));
}

void DropDown::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        setOpen(false);
}

QFont DropDown::titleFont() const
{
    QFont made = font();
    made.setBold(!isFlat());
    return made;
}

int DropDown::badgeWidth() const
{
    return m_badge && !m_badge->isHidden() ? m_badge->sizeHint().width() + dropDownPadding : 0;
}

void DropDown::placeBadge()
{
    if (m_badge)
        m_badge->setGeometry(QStyle::alignedRect(layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter,
                                                 m_badge->sizeHint(),
                                                 rect().adjusted(dropDownPadding, 0, -dropDownPadding, 0)));
}

void DropDown::resizeEvent(QResizeEvent *)
{
    placeBadge();
}

QSize DropDown::sizeHint() const
{
    const int detail =
        m_detail.isEmpty() ? 0 : QFontMetrics(monospaceFont()).horizontalAdvance(m_detail) + dropDownPadding;
    const int title = QFontMetrics(titleFont()).horizontalAdvance(m_title) + 2;
    return {badgeWidth() + title + detail + dropDownArrow + 3 * dropDownPadding,
            QPushButton::sizeHint().height()};
}

QSize DropDown::minimumSizeHint() const
{
    if (isFlat()) // a flat button shows a fixed label, which must not be elided
        return sizeHint();
    return {std::min(sizeHint().width(), badgeWidth() + 70), sizeHint().height()};
}

void DropDown::paintEvent(QPaintEvent *)
{
    QStylePainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    option.state.setFlag(QStyle::State_On, isOpen());
    if (!isFlat() || isOpen() || hasFocus() || underMouse())
        painter.drawPrimitive(QStyle::PE_PanelButtonCommand, option);
    const auto placed = [this](const QRect &area) {
        return QStyle::visualRect(layoutDirection(), rect(), area);
    };
    const QColor colour = palette().color(QPalette::ButtonText);
    const QRect arrow(width() - dropDownPadding - dropDownArrow, 0, dropDownArrow, height());
    flat::drawArrow(painter, placed(arrow), Qt::DownArrow, colour);
    QRect room(QPoint(dropDownPadding + badgeWidth(), 0),
               QPoint(arrow.left() - dropDownPadding, height() - 1));
    painter.setPen(colour);
    // The prefix tells which keys are meant, so a long name leaves it up to half of the room.
    int reserved =
        m_detail.isEmpty()
            ? 0
            : std::min(QFontMetrics(monospaceFont()).horizontalAdvance(m_detail) + dropDownPadding + 1,
                       room.width() / 2);
    for (const auto &[words, font] : {std::pair{m_title, titleFont()}, {m_detail, monospaceFont()}}) {
        const QFontMetrics metrics(font);
        const QString shown =
            metrics.elidedText(words, Qt::ElideMiddle, room.width() - std::exchange(reserved, 0) + 1);
        painter.setFont(font);
        drawInOwnDirection(painter, placed(room), Qt::AlignLeft | Qt::AlignVCenter, shown);
        room.setLeft(room.left() + metrics.horizontalAdvance(shown) + dropDownPadding);
    }
}

} // namespace etcdscope
