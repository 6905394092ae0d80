// SPDX-License-Identifier: Apache-2.0
#include "ui/leases/putbacksheet.h"

#include "ui/leases/leasekeytable.h"
#include "ui/text/keytext.h"
#include "ui/widgets/groupedlist.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/timetolivefield.h"
#include "ui/workspace/writetarget.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <optional>

namespace etcdscope {

PutBackSheet::PutBackSheet(WriteTarget &target, const LeaseContents &all, qint64 seconds,
                           const FormatRules &rules)
    : Sheet(target, QStringLiteral("putBack"), Kind::Form)
    , m_keys(new LeaseKeyTable(QStringLiteral("putBackKeys"), this))
    , m_timeToLive(new TimeToLiveField(true, this))
{
    const LeaseContents contents = restorable(all);
    title().setText(tr("Recreate %1 in %2?").arg(keysText(qint64(contents.entries.size())), target.text()));
    confirmButton().setText(tr("Recreate"));
    m_keys->setFormats(rules);
    m_keys->setContents(contents);
    m_timeToLive->setObjectName(QStringLiteral("putBackTimeToLive"));
    m_timeToLive->setSeconds(seconds > 0 ? std::optional(seconds) : std::nullopt);
    m_timeToLive->lineEdit()->selectAll();
    QLabel *const facts = makeSentences(QStringLiteral("putBackFacts"), this);
    addField(tr("&TTL"), m_timeToLive);
    addField({}, m_timeToLive->makeEndNote());
    add(facts);
    add(m_keys);
    if (contents.entries.size() < all.entries.size()) {
        QLabel *const locks = makeSentences(QStringLiteral("putBackLocks"), this);
        locks->setText(tr("Keys of locks and elections are left out, because nobody holds them any more."));
        add(locks);
    }
    m_keys->list().fitToRows();
    setFirstFocus(*this, m_timeToLive);

    const auto changed = [this, facts] {
        facts->setText(!objection().isEmpty() ? objection()
                       : m_timeToLive->seconds()
                           ? tr("The keys get a new lease that is not kept alive. Existing keys are skipped.")
                           : tr("The keys will not expire. Existing keys are skipped."));
        check();
    };
    connect(m_timeToLive, &QComboBox::editTextChanged, this, changed);
    changed();
}

QString PutBackSheet::objection() const
{
    return m_timeToLive->problem();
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
