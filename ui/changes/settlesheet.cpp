// SPDX-License-Identifier: Apache-2.0
#include "ui/changes/settlesheet.h"

#include "core/edit/keyspace.h"
#include "core/edit/stage/unstage.h"
#include "core/preferences/preferences.h"
#include "core/values/valuetext.h"
#include "ui/changes/changetext.h"
#include "ui/review/threesides.h"
#include "ui/text/keytext.h"
#include "ui/values/objecttext.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/workspace.h"

#include <QLabel>
#include <QPushButton>

#include <utility>

namespace etcdscope {

SettleSheet::SettleSheet(WriteTarget &target, KeySpace &keys, SharedChange change)
    : Sheet(target, QStringLiteral("settle"), Kind::Question)
    , m_keys(keys)
    , m_change(std::move(change))
    , m_cause(makeSentences(QStringLiteral("settleCause"), this))
    , m_refusal(new MessageBar(this))
    , m_sides(new ThreeSides(QStringLiteral("settleSides"), keys.store().features(), this))
    , m_resolve(addSideButton(tr("Resolve Conflicts"), QStringLiteral("settleResolve")))
    , m_both(addSideButton(tr("Merge Both"), QStringLiteral("settleBoth")))
{
    setWritesNothing();
    add(m_cause);
    add(m_refusal);
    m_refusal->setObjectName(QStringLiteral("settleRefusal"));
    addWide(m_sides);
    setFirstFocus(*this, &backButton());
    connect(addSideButton(tr("Accept Theirs"), QStringLiteral("settleTheirs")), &QPushButton::clicked, this,
            [this] {
                // As a discarded edit, the text can be brought back later.
                const QByteArray key = m_change->write.key;
                const bool hasNewerEdit = m_keys.drafts().contains(key);
                unstage(m_keys.stage(), m_keys.drafts(),
                        [this](const StagedChange &one) { return &one == m_change.get(); });
                if (!hasNewerEdit)
                    m_keys.drafts().discard(key);
            });
    setButtonRole(confirmButton(), ButtonRole::Ordinary);
    setButtonRole(*m_both, ButtonRole::Main);
    connect(m_sides, &ThreeSides::compared, this,
            [this] { m_both->setVisible(m_sides->isWhole() && !m_resolve->isHidden()); });
    connect(m_both, &QPushButton::clicked, this, [this] { choose(m_sides->merged()); });
    connect(m_resolve, &QPushButton::clicked, this, &SettleSheet::resolve);
    connect(&keys.stage(), &Stage::changed, this, [this] {
        const SharedChange now = m_keys.stage().find(m_change->write.key);
        if (!now || !now->isOvertaken || (!now->theirs && now->write.wanted != Write::Wanted::Value))
            emit cancelled();
        else if (std::exchange(m_change, now) != now)
            present();
    });
    present();
}

void SettleSheet::present()
{
    const Write &write = m_change->write;
    const ReviewItem item = ChangeText::item(*m_change, m_keys.stage().changes());
    m_mine = item.after.value_or(QByteArray());
    title().setText(tr("Resolve the conflict in %1").arg(shortName(write.key)));
    m_cause->setText(tr("%1 Your choice is staged, not written.")
                         .arg(ChangeText::conflict(*m_change, m_keys.store().features())));
    confirmButton().setText(!item.after        ? tr("Delete Theirs")
                            : m_change->theirs ? tr("Keep Mine")
                                               : tr("Recreate"));
    m_refusal->dismiss();
    m_both->hide();
    m_resolve->setVisible(write.wanted == Write::Wanted::Value && m_change->theirs);
    m_sides->present({.key = write.key, .base = write.expected.value_or(Entry()), .value = m_mine},
                     m_change->theirs, m_keys.preferences().rules().ruleOf(write.key).encoding);
    check();
}

void SettleSheet::confirm()
{
    choose(m_mine);
}

void SettleSheet::choose(const QByteArray &value)
{
    if (const QString refusal = settle(m_keys, SharedChange(m_change), value); !refusal.isEmpty())
        m_refusal->showMessage(Severity::Critical, refusal);
}

QString SettleSheet::settle(KeySpace &keys, const SharedChange &change, const QByteArray &value)
{
    const Write &write = change->write;
    if (write.wanted == Write::Wanted::Value && change->theirs) {
        const Encoding encoding = keys.preferences().rules().ruleOf(write.key).encoding;
        if (const auto damage = objectDamageOf(change->theirs->value, value, encoding))
            return ObjectText::refusal(*damage);
    }
    keys.stage().rebase(change, value);
    return {};
}

/// The change is resolved as a draft with the same base. Staging or saving the result settles the conflict.
void SettleSheet::resolve()
{
    const Write write = m_change->write;
    m_keys.drafts().restore({.key = write.key,
                             .base = write.expected.value_or(Entry{.key = write.key}),
                             .isNew = !write.expected,
                             .value = write.value});
    emit cancelled();
    Workspace::lead(this, ToKey{write.key, m_keys.store().api(), ToKey::Show::Conflicts});
}

} // namespace etcdscope
