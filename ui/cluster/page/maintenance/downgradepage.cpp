// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/downgradepage.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/lists/groupedlist.h"

#include <QVersionNumber>

#include <utility>

namespace etcdscope {

DowngradePage::DowngradePage(const ClusterMonitor &monitor, Maintenance &maintenance,
                             const ClusterActions &actions)
    : ToolPage(QStringLiteral("downgrade"), actions.showBoard)
    , m_cluster(monitor.state())
    , m_maintenance(maintenance)
{
    const auto cell = [this](const QByteArray &id, int column) -> ListCell {
        if (id.toUInt() >= m_cluster.members.size())
            return {};
        const MemberState &one = m_cluster.members[id.toUInt()];
        if (column == 0)
            return {MemberText::name(m_cluster, one.member.id)};
        const QByteArray version = !one.answers() ? QByteArray()
                                   : column == 1  ? one.status->version
                                                  : one.status->storageVersion;
        return {version.isEmpty() ? tr("not known") : shortName(version)};
    };
    m_list = new GroupedList({{tr("Member")}, {tr("Server version")}, {tr("Storage version")}},
                             GroupedList::Lines::One, cell, this);
    m_list->setObjectName(QStringLiteral("downgradeList"));
    m_list->setAccessibleName(tr("Members"));
    body().addWidget(m_list);
    addButton(actions.snapshot);
    addButton(actions.cancelDowngrade);
    addButton(actions.enableDowngrade);
    connect(&monitor, &ClusterMonitor::changed, this, [this] {
        if (isVisible() && !m_validating.isActive())
            validate();
    });
    refresh();
}

QByteArray DowngradePage::targetVersion() const
{
    const QVersionNumber newest = m_cluster.newestVersion();
    return QVersionNumber(newest.majorVersion(), newest.minorVersion() - 1).toString().toLatin1();
}

/// etcd 3.5 tells this only by refusing the validation.
bool DowngradePage::isUnderWay() const
{
    return (m_validated && !isPossible() && m_validated->error().kind == ErrorKind::Conflict) ||
           !m_cluster.downgradeTarget().isNull();
}

/// A cluster that works at another version rejects the target, unless a downgrade is enabled.
bool DowngradePage::isKnownToBeOff() const
{
    return m_validated && !isUnderWay() &&
           (isPossible() || m_validated->error().serverMessage.contains(u"invalid downgrade target"));
}

/// Seen with etcd 3.5.16.
QString DowngradePage::warning() const
{
    return targetVersion() == "3.4"
               ? u'\n' + tr("A member of etcd 3.5 refuses to start while a downgrade is enabled. Do not "
                            "restart one with 3.5 before you have disabled it.")
               : QString();
}

void DowngradePage::validate()
{
    if (!m_cluster.downgradeTarget().isNull()) { // the cluster would refuse, and count a failed call
        const bool wasValidated = std::exchange(m_validated, std::nullopt).has_value();
        refresh();
        if (wasValidated)
            emit validated();
        return;
    }
    m_validating = m_maintenance.downgrade(DowngradeAction::Validate, targetVersion())
                       .then(this, [this](const Result<void> &result) {
                           m_validated = result;
                           refresh();
                           emit validated();
                       });
}

void DowngradePage::refresh()
{
    m_list->setNumberedRows(m_cluster.members.size());
    const QString version = QString::fromLatin1(targetVersion());
    if (const QString target = m_cluster.downgradeTarget().toString(); !target.isEmpty())
        say(tr("A downgrade to %1 is enabled").arg(target),
            tr("Wait until every member that reports a storage version shows %1. Then replace the members "
               "with etcd %1, one at a time. The downgrade completes after the last one.")
                .arg(target));
    else if (isUnderWay())
        say(tr("A downgrade is enabled"),
            tr("The reachable members do not report the target version. Replace the members that still run "
               "the newer version, one at a time. The downgrade completes after the last one."));
    else if (!m_validated)
        say(tr("Downgrade"), tr("Loading status…"));
    else if (isPossible())
        say(tr("A downgrade to %1 is possible").arg(version),
            tr("The cluster has validated it. No downgrade is enabled. Save a snapshot first."));
    else if (isKnownToBeOff())
        say(tr("No downgrade is enabled"), tr("The cluster version is still the older one. It updates a few "
                                              "seconds after all members run the newer version."));
    else
        say(tr("A downgrade to %1 was not validated").arg(version), changeFailureText(m_validated->error()));
}

} // namespace etcdscope
