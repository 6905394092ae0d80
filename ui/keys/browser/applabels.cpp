// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/applabels.h"

#include "core/apps/definitions/apps.h"
#include "core/edit/writes/keyspace.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keytreeview.h"

#include <utility>

namespace etcdscope {

AppLabels::AppLabels(KeySpace &keys, KeySpace *present, KeyTreeView &tree,
                     std::function<QByteArray()> currentKey, QObject *parent)
    : QObject(parent)
{
    Apps &apps = Apps::of(keys);
    if (present) { // a past revision has preferences of its own
        const Apps &now = Apps::of(*present);
        apps.setIgnored({}, now.isIgnored({}));
        for (const AppInstallation &one : now.recognized())
            apps.setIgnored(one.root, now.isIgnored(one.root));
    }
    // In a chain of joined folders, the app's own folder may be an outer one.
    tree.keys().setAppNames([&keys, &tree](const QModelIndex &row) {
        const auto app = Apps::of(keys).at(row.data(KeyTreeModel::KeyBytesRole).toByteArray());
        return app && app->root.startsWith(
                          tree.outermostOnLine(row).data(KeyTreeModel::KeyBytesRole).toByteArray())
                   ? app->definition->name
                   : QString();
    });
    connect(&apps, &Apps::installationsChanged, tree.viewport(), qOverload<>(&QWidget::update));
    m_delay.setSingleShot(true);
    m_delay.setInterval(250);
    connect(&tree, &KeyTreeView::targetChanged, this, &AppLabels::recognizeSoon);
    connect(&m_delay, &QTimer::timeout, &apps, [this, &apps, currentKey = std::move(currentKey)] {
        m_recognition = apps.recognizeAppsOnPath(currentKey());
    });
}

} // namespace etcdscope
