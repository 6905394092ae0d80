// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/restoredpage.h"

#include "ui/widgets/lists/emptyview.h"
#include "ui/workspace/pageframe.h"

#include <QPushButton>

#include <utility>

namespace etcdscope {

RestoredPage::RestoredPage(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_name(name)
    , m_view(new EmptyView(this))
{
    setObjectName(QStringLiteral("session.restored"));
    m_view->setObjectName(QStringLiteral("session.restoredView"));
    m_view->setContent(tr("%1 was open when you quit").arg(name), tr("It reconnects when you show this tab."),
                       tr("Open"));
    framePage(*this, {.content = m_view});
    connect(m_view, &EmptyView::activated, this, &RestoredPage::requested);
}

void RestoredPage::request()
{
    if (std::exchange(m_requested, true))
        return;
    // The page stays if the user declines to give a password.
    m_view->setContent(tr("%1 is not connected yet").arg(m_name), {}, tr("Open"));
    emit requested();
}

void RestoredPage::waitForUser()
{
    m_view->setContent(m_view->title(), tr("It needs a password or a token, or the keychain is locked."),
                       tr("Open"));
    if (isVisible())
        focusFirst();
}

void RestoredPage::focusFirst()
{
    m_view->focusButton();
}

} // namespace etcdscope
