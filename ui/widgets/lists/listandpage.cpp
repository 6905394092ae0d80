// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/listandpage.h"

#include <QEvent>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int leastPart = 320; // where it is alone

} // namespace

ListAndPage::ListAndPage(const QString &name, QWidget *list, QWidget *page, QWidget *parent)
    : QWidget(parent)
    , m_splitter(new QSplitter(Qt::Horizontal, this))
    , m_list(list)
    , m_page(page)
{
    m_splitter->setObjectName(name);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(list);
    m_splitter->addWidget(page);
    m_splitter->setStretchFactor(0, 2);
    m_splitter->setStretchFactor(1, 3);
    m_splitter->setSizes({584, 636});
    arrange();
}

ListAndPage *ListAndPage::around(const QWidget &part)
{
    ListAndPage *parts = nullptr;
    for (QWidget *above = part.parentWidget(); above && !parts; above = above->parentWidget())
        parts = qobject_cast<ListAndPage *>(above);
    return parts;
}

void ListAndPage::setListWidth(int width)
{
    m_splitter->setStretchFactor(0, 0);
    m_splitter->setSizes({width, m_leastPage}); // the page stretches
}

int ListAndPage::maxListWidth() const
{
    return width() - m_splitter->handleWidth() - m_leastPage;
}

void ListAndPage::hideList()
{
    turnToPage();
    m_isFullWidth = true;
    arrange();
}

QSize ListAndPage::sizeHint() const
{
    return m_splitter->sizeHint();
}

QSize ListAndPage::minimumSizeHint() const
{
    return {leastPart, m_splitter->minimumSizeHint().height()};
}

bool ListAndPage::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest)
        updateGeometry(); // of the splitter
    return QWidget::event(event);
}

void ListAndPage::resizeEvent(QResizeEvent *event)
{
    const bool isNarrow = maxListWidth() < m_leastList;
    if (m_isNarrow != isNarrow) {
        m_isNarrow = isNarrow;
        if (const QWidget *const focus = window()->focusWidget(); isNarrow && isAncestorOf(focus))
            m_showsPage = !m_list->isAncestorOf(focus); // the part that the user works in stays
        arrange();
        emit coversListChanged();
    }
    m_splitter->setGeometry(rect());
    QWidget::resizeEvent(event);
}

void ListAndPage::turnTo(bool page)
{
    if (!page && std::exchange(m_isFullWidth, false)) // the user asks for the list
        arrange();
    if (m_showsPage == page)
        return;
    m_showsPage = page;
    if (!m_isNarrow && !m_isAlone)
        return;
    arrange();
    emit coversListChanged();
}

void ListAndPage::setListAlone(bool isAlone)
{
    if (m_isAlone == isAlone)
        return;
    m_isAlone = isAlone;
    m_showsPage = m_showsPage && !isAlone;
    arrange();
    emit coversListChanged();
}

void ListAndPage::setFullWidth(QWidget &part)
{
    ListAndPage *const parts = around(part);
    if (!parts)
        return;
    parts->m_wideParts.removeIf([&part](const QWidget *wide) { return !wide || wide == &part; });
    parts->m_wideParts.append(&part);
    part.installEventFilter(parts);
    parts->updateFullWidth();
}

bool ListAndPage::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Show || type == QEvent::Hide || type == QEvent::HideToParent)
        updateFullWidth();
    return QWidget::eventFilter(watched, event);
}

void ListAndPage::updateFullWidth()
{
    const bool isFullWidth = std::ranges::any_of(
        std::as_const(m_wideParts), [this](const QWidget *wide) { return wide && wide->isVisibleTo(this); });
    if (std::exchange(m_isFullWidth, isFullWidth) != isFullWidth)
        arrange();
}

void ListAndPage::arrange()
{
    m_list->setMinimumWidth(m_isNarrow ? 0 : m_leastList);
    m_page->setMinimumWidth(m_isNarrow ? 0 : m_leastPage);
    const bool showsBoth = !m_isNarrow && !m_isAlone;
    m_list->setVisible(!m_isFullWidth && (showsBoth || !m_showsPage));
    m_page->setVisible(m_isFullWidth || showsBoth || m_showsPage);
}

void ListAndPage::setLeastWidths(int list, int page)
{
    m_leastList = list;
    m_leastPage = page;
    arrange();
}

} // namespace etcdscope
