// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

class QSettings;

namespace etcdscope {

class SessionView;

/// Proposes Production in a tab whose cluster has the objects of a Kubernetes API server, unless its
/// connection has an environment or the user has declined. Owned by the view.
class ProductionOffer final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProductionOffer)

public:
    /// `view` becomes the parent. `settings` is borrowed, and remembers for which connections the user has
    /// declined.
    ProductionOffer(SessionView &view, QSettings &settings);

signals:
    void accepted();

private:
    void look();
    void offer();

    SessionView &m_view;
    QSettings &m_settings;
    bool m_isOffered = false;
};

} // namespace etcdscope
