// SPDX-License-Identifier: Apache-2.0
#include "ui/leases/putbacksheet.h"

#include "ui/leases/leasekeytable.h"
#include "ui/text/keytext.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>

#include <optional>

namespace etcdscope {

PutBackSheet::PutBackSheet(WriteTarget &target, const LeaseContents &all, qint64 seconds,
                           const FormatRules &rules)
    : EffectSheet(target, QStringLiteral("putBack"), Kind::Form)
    , m_keys(new LeaseKeyTable(QStringLiteral("putBackKeys"), this))
    , m_timeToLive(addTimeToLive(tr("&TTL"), "putBackTimeToLive",
                                 seconds > 0 ? std::optional(seconds) : std::nullopt, true))
{
    const LeaseContents contents = restorable(all);
    setWords(tr("Recreate %1 in %2?").arg(keysText(qint64(contents.entries.size())), target.text()),
             tr("Recreate"));
    showEffect([this] {
        Effect effect{.problem = m_timeToLive->problem(), .isMinor = true};
        if (m_timeToLive->seconds())
            effect.text = tr("The keys get a new lease that is not kept alive. Existing keys are skipped.");
        else if (effect.problem.isEmpty())
            effect.text = tr("The keys will not expire. Existing keys are skipped.");
        return effect;
    });
    m_keys->setFormats(rules);
    m_keys->setContents(contents);
    add(m_keys);
    if (contents.entries.size() < all.entries.size()) {
        QLabel *const locks = makeSentences(QStringLiteral("putBackLocks"), this);
        locks->setText(tr("Keys of locks and elections are left out, because nobody holds them any more."));
        add(locks);
    }
    m_keys->list().fitToRows();
}

void PutBackSheet::confirm()
{
    const std::optional<qint64> seconds = m_timeToLive->seconds();
    std::vector<Write> writes;
    for (const Entry &entry : m_keys->contents().entries)
        writes
            .emplace_back(Write::create(entry.key, entry.value, LeaseChoice::detach(),
                                        seconds ? TimeToLive::of(*seconds) : TimeToLive::none()))
            .isVerbatim = true;
    emit accepted(writes);
}

} // namespace etcdscope
