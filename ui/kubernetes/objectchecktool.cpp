// SPDX-License-Identifier: Apache-2.0
#include "ui/kubernetes/objectchecktool.h"

#include "core/connections/session/session.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "ui/kubernetes/objectcheckpage.h"
#include "ui/text/errortext.h"
#include "ui/widgets/noteline.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspace.h"

#include <QAction>

namespace etcdscope {

ObjectCheckTool::ObjectCheckTool(Session &session, ApiServerPrefixes &prefixes, ActionRegistry &registry,
                                 QAction *back, Workspace &workspace)
    : QObject(&workspace)
    , m_session(session)
    , m_prefixes(prefixes)
    , m_back(back)
    , m_action(registry.add(&workspace, {.id = "objects.check",
                                         .text = tr("Chec&k Objects"),
                                         .group = tr("Kubernetes"),
                                         .effect = ActionRegistry::Effect::Reads,
                                         .section = MenuSection::Kubernetes,
                                         .onOtherPages = ActionRegistry::OnOtherPages::OpensPage}))
{
    connect(m_action, &QAction::triggered, this, &ObjectCheckTool::openPageAndCheckObjects);
    connect(&m_prefixes, &ApiServerPrefixes::scanResultChanged, this, &ObjectCheckTool::updateAction);
    connect(this, &ObjectCheckTool::messageRequested, &workspace, &Workspace::messageRequested);
    updateAction();
}

void ObjectCheckTool::updateAction()
{
    ActionRegistry::setApplicable(m_action, !m_prefixes.prefixes().isEmpty());
    if (!m_prefixes.prefixes().isEmpty())
        return ActionRegistry::setUnavailable(m_action, {});
    QString reason;
    if (m_prefixes.error())
        reason = errorSentence(*m_prefixes.error());
    else if (!m_prefixes.hasScanSucceeded())
        reason = tr("It is not known yet whether there are Kubernetes objects.");
    else if (m_session.firstLink()->keys().feed().mode() == LoadMode::OnDemand)
        reason = tr("No Kubernetes objects were found so far. If there are any, open their folder first.");
    else
        reason = tr("There are no Kubernetes objects here.");
    ActionRegistry::setUnavailable(m_action, reason);
}

QWidget *ObjectCheckTool::newOffer(QWidget *parent)
{
    auto *const offer = new NoteLine(Glyph::Information, QStringLiteral("objectCheckOffer"), parent);
    offer->setContentsMargins(12, 4, 12, 4);
    offer->setToolTip(tr("Check the Kubernetes objects for problems that break an API server, and see "
                         "how Secrets are encrypted."));
    const auto update = [offer, prefixes = &m_prefixes] {
        offer->setText(prefixes->prefixes().isEmpty() ? QString() : tr("Contains Kubernetes objects."),
                       tr("Check Objects"));
    };
    connect(&m_prefixes, &ApiServerPrefixes::scanResultChanged, offer, update);
    connect(offer, &NoteLine::linkClicked, m_action, &QAction::trigger);
    update();
    return offer;
}

QWidget *ObjectCheckTool::page() const
{
    return m_page;
}

void ObjectCheckTool::openPageAndCheckObjects()
{
    if (!m_page) {
        m_page = new ObjectCheckPage(m_session, m_prefixes, m_back);
        connect(m_page, &ObjectCheckPage::messageRequested, this, &ObjectCheckTool::messageRequested);
    }
    m_page->startCheckOrAskFirst();
    emit pageRequested(m_page);
}

} // namespace etcdscope
