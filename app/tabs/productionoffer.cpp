// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/productionoffer.h"

#include "app/cli/connectionnames.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QSettings>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

constexpr char productionTopic[] = "production";
constexpr char declinedProduction[] = "session/notProduction";

} // namespace

ProductionOffer::ProductionOffer(SessionView &view, QSettings &settings)
    : QObject(&view)
    , m_view(view)
    , m_settings(settings)
{
    const SessionSettings &opened = view.session().settings();
    // Queued, because a session that is being destroyed can still emit after view.observers() is gone.
    if (opened.environment == Environment() && !opened.isTemporary && !view.session().snapshot())
        connect(&view.session(), &Session::statusChanged, this, &ProductionOffer::checkForKubernetes,
                Qt::QueuedConnection);
}

void ProductionOffer::checkForKubernetes()
{
    for (Link *const link : m_view.session().links()) {
        if (link->api() != Api::V3 || m_isOffered)
            continue;
        const ApiServerPrefixes &found = m_view.observers().apiServerPrefixes(link->keys());
        connect(&found, &ApiServerPrefixes::scanResultChanged, this, &ProductionOffer::checkForKubernetes,
                Qt::UniqueConnection);
        if (!found.prefixes().isEmpty())
            proposeProduction();
    }
}

void ProductionOffer::proposeProduction()
{
    m_isOffered = true;
    const SessionSettings &opened = m_view.session().settings();
    const QString connection = shelfName(opened);
    const auto declined = [this] {
        return m_settings.value(QLatin1String(declinedProduction)).toStringList();
    };
    if (declined().contains(connection))
        return;
    QString text = tr("This cluster holds Kubernetes objects. If you mark it as production, it opens "
                      "read-only and asks before more writes. Only its change history then stays on disk, "
                      "and only if a keychain can encrypt it.");
    if (opened.profile.isNull())
        text += u' ' + tr("The address will be saved as a connection.");
    const auto accept = [this] {
        m_view.messages().dismiss(productionTopic);
        emit markAsProductionRequested();
    };
    const auto decline = [this, connection, declined] {
        m_view.messages().dismiss(productionTopic);
        m_settings.setValue(QLatin1String(declinedProduction), declined() << connection);
    };
    m_view.messages().show(productionTopic,
                           {.text = std::move(text),
                            .buttons = {{.text = tr("Mark as Production"),
                                         .objectName = QStringLiteral("session.production"),
                                         .clicked = accept},
                                        {.text = tr("Not Production"),
                                         .objectName = QStringLiteral("session.notProduction"),
                                         .clicked = decline}}});
}

} // namespace etcdscope
