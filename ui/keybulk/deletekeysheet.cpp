// SPDX-License-Identifier: Apache-2.0
#include "ui/keybulk/deletekeysheet.h"

#include "core/base/printable.h"
#include "core/edit/guard/writevalidation.h"
#include "core/edit/keyspace.h"
#include "ui/keybulk/bulktext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QLabel>
#include <QPushButton>

namespace etcdscope {

DeleteKeySheet::DeleteKeySheet(KeySpace &keys, WriteTarget &target, QWidget *parent)
    : Sheet(target, QStringLiteral("delete"), Kind::Question, parent)
    , m_keys(keys)
    , m_facts(makeSentences(QStringLiteral("deleteFacts"), this))
    , m_undoNote(new UndoNote(keys.journal(), QStringLiteral("delete"), this))
    , m_stage(addStageButton(QStringLiteral("delete")))
{
    setObjectName(QStringLiteral("deleteQuestion"));
    setButtonRole(confirmButton(), ButtonRole::Danger);
    addProblemList(QStringLiteral("delete"));
    add(m_facts);
    add(m_undoNote);
    connect(m_stage, &QPushButton::clicked, this, [this] {
        if (m_keys.pending().put({Write::remove(*m_entry)}).leftOut > 0)
            return m_facts->setText(tr("Not staged: a staged rename gives this name to another key. Unstage "
                                       "it in Changes, or delete this key now."));
        emit cancelled();
    });
    connect(&target, &WriteTarget::textChanged, this, &DeleteKeySheet::showTitle);
}

void DeleteKeySheet::present(const QByteArray &key, const std::optional<Entry> &seen)
{
    m_key = key;
    m_reading.cancel();
    showTitle();
    checkApps(m_keys, AppCheck::ofRemoval(KeyRange::single(key)),
              [this] { confirmButton().setText(hasProblems() ? tr("Delete Anyway") : tr("Delete")); });
    backButton().setFocus(Qt::OtherFocusReason);
    if (seen) {
        offer(seen);
        return;
    }
    refuse(tr("Loading…"));
    m_reading = m_keys.store().get(key);
    m_reading.then(this, [this](Result<ReadResult> result) {
        if (!result && result.error().kind == ErrorKind::PermissionDenied)
            offer(std::nullopt);
        else if (!result)
            refuse(errorSentence(result.error()));
        else if (!result->entry)
            refuse(tr("This key does not exist."));
        else
            offer(result->entry);
    });
}

bool DeleteKeySheet::hasStagedEdit() const
{
    const SharedChange staged = m_keys.stage().find(m_key);
    return staged && staged->write.isTyped && !staged->isNewName();
}

void DeleteKeySheet::showTitle()
{
    QString name = printable(m_key);
    if (name.size() > 200)
        name = name.left(120) + QChar(u'…') + name.right(70);
    title().setText(tr("Delete 1 key from %1?\n\n%2").arg(target().text(), name));
}

void DeleteKeySheet::offer(const std::optional<Entry> &entry)
{
    m_entry = entry;
    m_stage->setEnabled(entry.has_value());
    m_objection.clear();
    QStringList facts{
        entry ? tr("%2, last modified at %1. If the key changes in the meantime, it is not deleted.")
                    .arg(positionText(m_keys.store().features(), entry->modRevision),
                         formatSize(entry->value.size()))
              : unreadText()};
    if (m_keys.drafts().contains(m_key) || hasStagedEdit())
        facts += tr("Your unsaved edit is kept.");
    m_facts->setText(facts.join(QLatin1Char('\n')));
    m_undoNote->expect(entry ? Journal::bytesFor(m_key.size(), entry->value.size(), 0) : 0);
    check();
}

void DeleteKeySheet::refuse(const QString &reason)
{
    m_objection = reason;
    m_stage->setEnabled(false);
    m_facts->setText(reason);
    check();
}

} // namespace etcdscope
