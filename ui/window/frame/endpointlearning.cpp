// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/endpointlearning.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/session.h"
#include "ui/text/errortext.h"
#include "ui/window/frame/messagestack.h"
#include "ui/workspace/actionregistry.h"

#include <QStringList>

namespace etcdscope {

namespace {
constexpr char endpointsTopic[] = "endpoints"; // of messages
} // namespace

EndpointLearning::EndpointLearning(Session &session, QWidget &view, MessageStack &messages,
                                   ActionRegistry &actions)
    : QObject(&view)
    , m_session(session)
    , m_messages(messages)
    , m_action(actions.add(&view, {.id = "session.learnEndpoints",
                                   .text = tr("&Update Endpoints"),
                                   .group = tr("Session"),
                                   .effect = ActionRegistry::Effect::Reads,
                                   .section = MenuSection::Endpoints}))
{
    connect(m_action, &QAction::triggered, this, &EndpointLearning::ask);
    connect(&session, &Session::stateChanged, this, &EndpointLearning::update);
    update();
}

void EndpointLearning::ask()
{
    m_call = m_session.learnEndpoints();
    m_call.then(this, [this](const Result<QList<QUrl>> &added) { take(added); });
}

void EndpointLearning::take(const Result<QList<QUrl>> &added)
{
    if (!added) {
        m_messages.show(endpointsTopic,
                        {.severity = Severity::Critical,
                         .text = tr("The member list could not be loaded. %1").arg(errorText(added.error())),
                         .details = added.error().toString()});
        return;
    }
    QStringList names;
    for (const QUrl &url : *added)
        names += endpointText(url);
    m_messages.show(endpointsTopic,
                    {.severity = Severity::Note,
                     .text = names.isEmpty()
                                 ? tr("All reachable endpoints are already in use.")
                                 : tr("%n endpoint(s) added for this session: %1", nullptr, int(names.size()))
                                       .arg(names.join(QStringLiteral(", ")))});
}

void EndpointLearning::update()
{
    const bool isOpen = m_session.state() == Session::State::Open;
    ActionRegistry::setUnavailableIf(m_action,
                                     {{m_session.snapshot() != nullptr, tr("A snapshot has no endpoints.")},
                                      {!isOpen, tr("This session is not connected.")}});
}

} // namespace etcdscope
