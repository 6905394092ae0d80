// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/timetolivesheet.h"

#include "core/base/chained.h"
#include "core/edit/keyspace.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/text/pendingtext.h"
#include "ui/workspace/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QPushButton>
#include <QSet>

#include <algorithm>

namespace etcdscope {

TimeToLiveSheet::TimeToLiveSheet(KeySpace &keys, WriteTarget &target, const std::vector<QByteArray> &names)
    : EffectSheet(target, QStringLiteral("severalTtl"), Kind::Form)
    , m_keys(keys)
    , m_field(addTimeToLive(tr("New &TTL"), "severalTtlField", 60, true))
    , m_reading(readKeys(keys.store(), names, {}, DeniedKeys::Fail))
    , m_problem(tr("Reading the keys…"))
{
    setWords(tr("Set the TTL of %1 in %2").arg(keysText(qint64(names.size())), target.text()), tr("Set TTL"));
    QPushButton *const stage = addStageButton(QStringLiteral("severalTtl"));
    connect(stage, &QPushButton::clicked, this, &TimeToLiveSheet::stageKeys);
    showEffect([this, stage] {
        Effect now = effect();
        stage->setEnabled(now.problem.isEmpty());
        return now;
    });
    connect(this, &EffectSheet::confirmed, this, &TimeToLiveSheet::writeKeys);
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
    m_entries = *entries;
    m_problem.clear();
    QSet<QByteArray> missing(names.begin(), names.end());
    for (const Entry &entry : m_entries) {
        missing.remove(entry.key);
        if (recipeOf(entry.key, entry.lease.idIfKnown(), entry.value))
            m_problem = tr("%1 is a lock and must keep its holder's lease. Select the keys without it.")
                            .arg(shortName(entry.key));
    }
    if (!missing.isEmpty())
        m_problem = tr("%1 does not exist. Select the keys without it.").arg(shortName(*missing.cbegin()));
}

EffectSheet::Effect TimeToLiveSheet::effect() const
{
    const auto leased = std::ranges::count_if(m_entries, [](const Entry &entry) { return entry.lease != 0; });
    return {.text = m_field->seconds() ? tr("The keys are deleted when this time is over. Leave the field "
                                            "empty to remove their TTL.")
                                       : tr("The keys will not expire."),
            .problem = m_problem.isEmpty() ? m_field->problem() : m_problem,
            .warning = leased > 0 ? tr("%Ln key(s) will leave their lease, so its client no longer keeps "
                                       "them alive.",
                                       nullptr, int(leased))
                                  : QString(),
            .isChecking = m_reading.isActive()};
}

std::vector<Write> TimeToLiveSheet::plannedWrites() const
{
    const std::optional<qint64> seconds = m_field->seconds();
    std::vector<Write> all;
    all.reserve(m_entries.size());
    for (const Entry &entry : m_entries)
        all.push_back(Write::setTimeToLive(entry, seconds ? TimeToLive::of(*seconds) : TimeToLive::none()));
    return all;
}

void TimeToLiveSheet::writeKeys()
{
    KeyWriter &writer = m_keys.writer();
    const auto total = qint64(m_entries.size());
    const QString done =
        (m_field->seconds() ? tr("TTL set for %1") : tr("TTL removed from %1")).arg(keysText(total));
    letFinish(writer.outcomeOf(writer.startAll(plannedWrites(), consent())), this,
              [this, done, total](const Result<WriteOutcome> &outcome) {
                  const bool isDone = outcome->kind == WriteOutcome::Kind::Done;
                  emit reported(isDone ? done : PendingText::shortfall(*outcome, total), isDone);
              });
    emit finished();
}

void TimeToLiveSheet::stageKeys()
{
    const qint64 leftOut = m_keys.pending().put(plannedWrites()).leftOut;
    emit finished();
    emit reported(leftOut > 0 ? PendingText::skippedKeysSentence(leftOut)
                              : tr("Staged for %1").arg(keysText(qint64(m_entries.size()))),
                  leftOut == 0);
}

} // namespace etcdscope
