// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/health/hashmessage.h"

#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/text/cluster/hashtext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/messagebar.h"

#include <QAction>
#include <QPushButton>
#include <QUrl>

namespace etcdscope {

void HashMessage::show(MessageBar &message, ClusterMonitor &monitor, QAction &compare)
{
    const ClusterState &state = monitor.state();
    const HashCheck &check = state.hashes;
    if (check.differs())
        return message.dismiss(); // that is a finding
    if (!check.error)
        return message.showMessage(
            check.isComparable() && int(check.hashes.size()) == state.voterCount() ? Severity::Note
                                                                                   : Severity::Warning,
            HashText::of(state), tr("The hashes of whole databases can differ in a healthy cluster."));
    QList<QUrl> strangers;
    for (const MemberState &one : state.members) {
        if (one.isKnownToRun() && !one.member.isLearner && !monitor.isTrusted(one.endpoint))
            strangers += one.endpoint;
    }
    if (check.error->kind != ErrorKind::Unauthenticated || strangers.isEmpty())
        return message.showMessage(
            Severity::Critical,
            tr("Not every member returned its hash. %1").arg(changeFailureText(*check.error)));
    message.showMessage(
        Severity::Warning,
        tr("Comparing hashes requires signing in to %1, which this connection does not include.")
            .arg(QUrl::toStringList(strangers).join(tr(", "))));
    QObject::connect(message.addButton(tr("Sign In There"), QStringLiteral("hashesSignIn")),
                     &QPushButton::clicked, &compare, [&monitor, &compare, strangers] {
                         for (const QUrl &address : strangers)
                             monitor.trust(address);
                         compare.trigger();
                     });
}

} // namespace etcdscope
