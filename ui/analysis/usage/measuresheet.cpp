// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/measuresheet.h"

#include "core/base/async/background.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/workspace/writetarget.h"

#include <QDir>
#include <QStringList>

namespace etcdscope {

MeasureSheet::MeasureSheet(Session &session, WriteTarget &target)
    : EffectSheet(target, QStringLiteral("measure"), Kind::Question)
    , m_session(session)
    , m_bytes(snapshotBytes(session))
{
    setWritesNothing();
    setWords(tr("Measure the database of %1 exactly?").arg(target.text()), tr("Measure"));
    showEffect([this] { return describe(); });
    inBackground(
        this, [bytes = m_bytes] { return ExactUsage::checkDiskSpace(bytes); },
        [this](const ExactUsage::Room &room) {
            m_room = room;
            follow();
        });
}

qint64 MeasureSheet::snapshotBytes(Session &session)
{
    const auto &status = session.firstLink()->pulse().status();
    return status ? status->databaseSize : 0;
}

EffectSheet::Effect MeasureSheet::describe() const
{
    Link &link = *m_session.firstLink();
    const auto &status = link.pulse().status();
    const ClusterMonitor *const monitor = m_session.monitor();
    const QString member = status && monitor ? MemberText::name(monitor->state(), status->memberId)
                                             : m_session.endpointInUse().authority();
    QStringList parts;
    parts += m_bytes > 0
                 ? tr("The member %1 reads its whole database and sends it as a snapshot: %2.")
                       .arg(member, formatSize(m_bytes))
                 : tr("The member %1 reads its whole database and sends it as a snapshot of unknown size.")
                       .arg(member);
    parts += tr("This puts load on its disk and the network, and its DB size can grow faster meanwhile. With "
                "authentication enabled, it requires the root role.");
    if (!m_room)
        return {.text = parts.join(u"\n\n"), .problem = tr("Checking free space…")};
    const QString folder = QDir::toNativeSeparators(m_room->folder);
    const QString free = formatSize(m_room->freeBytes);
    if (!m_room->isEnough)
        return {.text = parts.join(u"\n\n"),
                .problem = lackOfDiskSpaceSentence(m_bytes, m_room->freeBytes, folder)};
    parts += tr("The snapshot is stored as an unnamed temporary file in %1 (%2 free). It contains every "
                "value, including secrets, and is deleted with the next estimate or when this tab closes.")
                 .arg(folder, free);
    return {.text = parts.join(u"\n\n")};
}

} // namespace etcdscope
