// SPDX-License-Identifier: Apache-2.0
//
// Which page a ClusterWorkspace has in front, and what it remembers.
#include "ui/cluster/clusterboard.h"
#include "ui/cluster/clustertimeline.h"
#include "ui/cluster/clusterworkspace.h"
#include "ui/cluster/memberpage.h"
#include "ui/timeline/timelinepage.h"
#include "ui/workspace/sheet.h"
#include "ui/workspace/sheetstack.h"

#include <QJsonObject>

namespace etcdscope {

void ClusterWorkspace::showMember(bool isShown)
{
    m_opened = isShown ? board().selected() : 0;
    if (m_opened != 0 && !m_page) {
        m_page = new MemberPage(m_monitor, m_actions);
        connect(m_page, &MemberPage::copyRequested, this, &ClusterWorkspace::copy);
    }
    showPage(m_opened != 0 ? m_page : nullptr);
}

/// Shows `page` in front. Null shows the overview of the members, board().
void ClusterWorkspace::showPage(QWidget *page)
{
    QWidget *const usual = &board();
    m_front = page;
    if (page != m_page)
        m_opened = 0;
    m_sheets->setPage(page ? page : usual);
    if (page && m_sheets->sheet())
        m_sheets->sheet()->putAside();
    refresh();
    focusFirst();
}

void ClusterWorkspace::bringToFront(const QWidget &part)
{
    if (TimelinePage *const page = m_timeline->page(); page->isAncestorOf(&part) && !page->isVisible())
        showPage(page);
}

QJsonObject ClusterWorkspace::saveState() const
{
    QJsonObject state;
    if (!m_metricsText.isEmpty())
        state[u"metrics"] = m_metricsText;
    if (m_front == m_timeline->page())
        state[u"page"] = QLatin1String("timeline");
    if (const QJsonObject timeline = m_timeline->page()->saveState(); !timeline.isEmpty())
        state[u"timeline"] = timeline;
    return state;
}

void ClusterWorkspace::restoreState(const QJsonObject &state)
{
    setMetricsAddresses(state[u"metrics"].toString());
    m_timeline->page()->restoreState(state[u"timeline"].toObject());
    if (state[u"page"].toString() != u"timeline")
        return;
    // showPage() is not used here, because it would take the keyboard focus from the visible workspace.
    m_front = m_timeline->page();
    m_sheets->setPage(m_front);
    refresh();
}

} // namespace etcdscope
