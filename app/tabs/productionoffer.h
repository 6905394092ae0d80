// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QSettings;

namespace etcdscope {

class SessionView;

/// Suggests marking the connection as production if its cluster holds Kubernetes objects, unless the
/// connection already has an environment or the user has declined. Owned by the view.
class ProductionOffer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProductionOffer)

public:
    /// `settings` stores the connections for which the user has declined.
    ProductionOffer(SessionView &view, QSettings &settings);

signals:
    void markAsProductionRequested();

private:
    void checkForKubernetes();
    void proposeProduction();

    SessionView &m_view;
    QSettings &m_settings;
    bool m_isOffered = false;
};

} // namespace etcdscope
