// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/ttl/timetolivesheet.h"

#include "core/edit/writes/keyspace.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QPushButton>
#include <QSet>

#include <algorithm>

namespace etcdscope {

TimeToLiveSheet::TimeToLiveSheet(KeySpace &keys, WriteTarget &target, const std::vector<QByteArray> &names)
    : ChangeSetSheet(keys, target, QStringLiteral("severalTtl"), Kind::Form)
    , m_keys(keys)
    , m_field(addTimeToLive(tr("New &TTL"), "severalTtlField", 60, true))
    , m_reading(readKeys(keys.store(), names, {}, DeniedKeys::Fail))
    , m_problem(tr("Reading the keys…"))
{
    setWords(tr("Set the TTL of %1 in %2").arg(keysText(qint64(names.size())), target.text()), tr("Set TTL"));
    QPushButton *const stage = addStageButton(QStringLiteral("severalTtl"));
    connect(stage, &QPushButton::clicked, this, &TimeToLiveSheet::stageKeys);
    showEffect([this, stage] {
        Effect now = withObstacles(effect());
        stage->setEnabled(now.problem.isEmpty());
        return now;
    });
    connect(this, &EffectSheet::confirmed, this, &TimeToLiveSheet::writeKeys);
    connect(&changes().stage(), &Stage::changed, this, &TimeToLiveSheet::showCount);
    connect(&changes().apply(), &Job::stateChanged, stage,
            [this, stage] { stage->setDisabled(changes().apply().isActive()); });
    m_reading.then(this, [this, names](const Result<std::vector<Entry>> &entries) {
        checkKeys(entries, names);
        follow();
    });
}

void TimeToLiveSheet::checkKeys(const Result<std::vector<Entry>> &entries,
                                const std::vector<QByteArray> &names)
{
    if (!entries) {
        m_problem = tr("The keys could not be read. %1").arg(errorSentence(entries.error()));
        return;
    }
    m_problem.clear();
    QSet<QByteArray> missing(names.begin(), names.end());
    std::vector<Write> writes;
    writes.reserve(entries->size());
    for (const Entry &entry : *entries) {
        missing.remove(entry.key);
        writes.push_back(Write::setTimeToLive(entry, typedTimeToLive()));
        if (recipeOf(entry.key, entry.lease.idIfKnown(), entry.value))
            m_problem = tr("%1 is a lock and must keep its holder's lease. Select the keys without it.")
                            .arg(shortName(entry.key));
    }
    if (!missing.isEmpty())
        m_problem = tr("%1 does not exist. Select the keys without it.").arg(shortName(*missing.cbegin()));
    if (m_problem.isEmpty())
        changes().add(writes);
}

void TimeToLiveSheet::showCount()
{
    const StagedChanges &all = changes().stage().changes();
    m_leased =
        std::ranges::count_if(all, [](const SharedChange &one) { return one->write.leaseAfter() != 0; });
    setWords(tr("Set the TTL of %1 in %2").arg(keysText(all.size()), target().text()), tr("Set TTL"));
    follow();
}

EffectSheet::Effect TimeToLiveSheet::effect() const
{
    return {.text = m_field->seconds() ? tr("The keys are deleted when this time is over. Leave the field "
                                            "empty to remove their TTL.")
                                       : tr("The keys will not expire."),
            .problem = m_problem.isEmpty() ? m_field->problem() : m_problem,
            .warning = m_leased > 0 ? tr("%Ln key(s) will leave their lease, so its client no longer keeps "
                                         "them alive.",
                                         nullptr, int(m_leased))
                                    : QString(),
            .isChecking = m_reading.isActive()};
}

TimeToLive TimeToLiveSheet::typedTimeToLive() const
{
    const std::optional<qint64> seconds = m_field->seconds();
    return seconds ? TimeToLive::of(*seconds) : TimeToLive::none();
}

void TimeToLiveSheet::writeKeys()
{
    setTimeToLive(typedTimeToLive());
    write([done = m_field->seconds() ? tr("TTL set for %1") : tr("TTL removed from %1")](qint64 keys) {
        return done.arg(keysText(keys));
    });
}

void TimeToLiveSheet::stageKeys()
{
    setTimeToLive(typedTimeToLive());
    std::vector<Write> writes;
    for (const SharedChange &change : changes().stage().changes())
        writes.push_back(change->write);
    const qint64 leftOut = m_keys.pending().put(writes).leftOut;
    finish(leftOut > 0 ? PendingText::skippedKeysSentence(leftOut)
                       : tr("Staged for %1").arg(keysText(qint64(writes.size()))),
           leftOut == 0);
}

} // namespace etcdscope
