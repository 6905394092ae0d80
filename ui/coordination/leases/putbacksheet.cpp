// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/leases/putbacksheet.h"

#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/coordination/leases/leasekeytable.h"
#include "ui/text/keytext.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/fields/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>

#include <optional>
#include <vector>

namespace etcdscope {

PutBackSheet::PutBackSheet(KeySpace &keys, WriteTarget &target, const LeaseContents &all, qint64 seconds)
    : ChangeSetSheet(keys, target, QStringLiteral("putBack"), Kind::Form)
    , m_keys(new LeaseKeyTable(QStringLiteral("putBackKeys"), this))
    , m_timeToLive(addTimeToLive(tr("&TTL"), "putBackTimeToLive",
                                 seconds > 0 ? std::optional(seconds) : std::nullopt, true))
{
    const LeaseContents contents = restorable(all);
    showEffect([this] {
        Effect effect{.problem = m_timeToLive->problem(), .isMinor = true};
        if (m_timeToLive->seconds())
            effect.text = tr("The keys get a new lease that is not kept alive.");
        else if (effect.problem.isEmpty())
            effect.text = tr("The keys will not expire.");
        return withObstacles(effect);
    });
    m_keys->setFormats(keys.preferences().rules());
    m_keys->setContents(contents);
    add(m_keys);
    if (contents.entries.size() < all.entries.size()) {
        QLabel *const locks = makeSentences(QStringLiteral("putBackLocks"), this);
        locks->setText(tr("Keys of locks and elections are left out, because nobody holds them any more."));
        add(locks);
    }
    connect(&changes().stage(), &Stage::changed, this, &PutBackSheet::showKeys);
    std::vector<Write> writes;
    for (const Entry &entry : contents.entries)
        writes.emplace_back(Write::create(entry.key, entry.value)).isVerbatim = true;
    changes().add(writes);
}

/// The table loses the keys that the user has skipped.
void PutBackSheet::showKeys()
{
    const Stage &stage = changes().stage();
    LeaseContents left = m_keys->contents();
    std::erase_if(left.entries, [&stage](const Entry &entry) { return !stage.find(entry.key); });
    std::erase_if(left.keys, [&stage](const QByteArray &key) { return !stage.find(key); });
    m_keys->setContents(left);
    m_keys->list().fitToRows();
    setWords(tr("Recreate %1 in %2?").arg(keysText(stage.counts().changes), target().text()), tr("Recreate"));
}

void PutBackSheet::confirm()
{
    const std::optional<qint64> seconds = m_timeToLive->seconds();
    setTimeToLive(seconds ? TimeToLive::of(*seconds) : TimeToLive::none());
    write([](qint64 keys) { return tr("Recreated %1.").arg(keysText(keys)); });
}

} // namespace etcdscope
