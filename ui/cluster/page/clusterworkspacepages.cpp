// SPDX-License-Identifier: Apache-2.0
//
// Which page a ClusterWorkspace has in front, and what it remembers.
#include "ui/analysis/timeline/timelinepage.h"
#include "ui/cluster/page/clusterboard.h"
#include "ui/cluster/page/clustertimeline.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/cluster/page/members/memberpage.h"
#include "ui/cluster/traffic/trafficview.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/sheets/sheetstack.h"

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

QWidget *ClusterWorkspace::contentOf(View view)
{
    ClusterBoard &members = board(); // which builds the frame of all views
    if (view == View::Traffic && !m_traffic)
        m_traffic = new TrafficView(m_session, m_usage, m_views);
    return view == View::Members ? &members : view == View::Traffic ? m_traffic : m_timeline->page();
}

/// Shows m_front, or else m_view. The keyboard focus is left alone.
void ClusterWorkspace::placeFront()
{
    QWidget *const content = contentOf(m_view);
    m_views->showView(m_view, content);
    m_sheets->setPage(m_front ? m_front : m_views);
}

/// Shows `page` in front. Null shows `view`.
void ClusterWorkspace::showFront(QWidget *page, View view)
{
    m_view = view;
    m_front = page;
    if (page != m_page)
        m_opened = 0;
    placeFront();
    if ((page || view != View::Members) && m_sheets->sheet())
        m_sheets->sheet()->putAside();
    refresh();
    focusFirst();
}

void ClusterWorkspace::bringToFront(const QWidget &part)
{
    if (TimelinePage *const page = m_timeline->page(); page->isAncestorOf(&part) && !page->isVisible())
        showView(View::Timeline);
}

QJsonObject ClusterWorkspace::saveState() const
{
    QJsonObject state;
    if (!m_metricsText.isEmpty())
        state[u"metrics"] = m_metricsText;
    if (m_view != View::Members)
        state[u"page"] = QLatin1String(m_view == View::Traffic ? "traffic" : "timeline");
    if (const QJsonObject timeline = m_timeline->page()->saveState(); !timeline.isEmpty())
        state[u"timeline"] = timeline;
    return state;
}

void ClusterWorkspace::restoreState(const QJsonObject &state)
{
    setMetricsAddresses(state[u"metrics"].toString());
    m_timeline->page()->restoreState(state[u"timeline"].toObject());
    const QString page = state[u"page"].toString();
    if (page != u"traffic" && page != u"timeline")
        return;
    // showView() is not used here, because it would take the keyboard focus from the visible workspace.
    m_view = page == u"traffic" ? View::Traffic : View::Timeline;
    m_front = nullptr;
    if (m_views)
        placeFront();
    refresh();
}

} // namespace etcdscope
