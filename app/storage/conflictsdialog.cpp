// SPDX-License-Identifier: Apache-2.0
#include "app/storage/conflictsdialog.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/review/reviewitem.h"
#include "ui/edit/review/reviewpage.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <variant>

namespace etcdscope {

namespace {

using ConflictSide = WorkConflicts::Side;

/// Describes the kind of a staged change, such as "deleted", which a diff of the values does not show.
QString stagedNote(const SharedChange &change)
{
    if (!change)
        return ConflictsDialog::tr("not staged");
    const Write &write = change->write;
    if (!write.partner.isEmpty())
        return (change->isNewName() ? ConflictsDialog::tr("renamed from %1")
                                    : ConflictsDialog::tr("renamed to %1"))
            .arg(printable(write.partner));
    if (!write.valueAfter())
        return ConflictsDialog::tr("deleted");
    if (!write.expected)
        return ConflictsDialog::tr("created");
    return write.changesExpiry() ? ConflictsDialog::tr("another lease or TTL")
                                 : ConflictsDialog::tr("edited");
}

QByteArray stagedValue(const SharedChange &change)
{
    return change ? change->write.valueAfter().value_or(QByteArray()) : QByteArray();
}

} // namespace

ConflictsDialog::ConflictsDialog(KeySpace &keys, WorkConflicts &conflicts, QWidget *parent)
    : QDialog(parent)
    , m_keys(keys)
    , m_conflicts(conflicts)
    , m_review(new ReviewPage(this))
{
    setObjectName(QStringLiteral("workConflicts"));
    setWindowTitle(tr("Resolve Conflicts"));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(900, 520);
    auto *const buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    const auto addForAll = [this, buttons](const QString &text, const char *name, ConflictSide side) {
        QPushButton *const button = buttons->addButton(text, QDialogButtonBox::ActionRole);
        button->setObjectName(QLatin1String(name));
        connect(button, &QPushButton::clicked, this, [this, side] {
            QSet<qsizetype> ids;
            for (const WorkConflicts::Conflict &conflict : m_conflicts.all())
                ids += conflict.id;
            m_conflicts.resolve(ids, side);
        });
    };
    addForAll(tr("Keep All &Stored"), "workConflicts.allStored", ConflictSide::Stored);
    addForAll(tr("Keep All &New"), "workConflicts.allNew", ConflictSide::New);
    QPushButton *const closeButton = buttons->button(QDialogButtonBox::Close);
    closeButton->setObjectName(QStringLiteral("workConflicts.close"));
    closeButton->setDefault(true); // so Enter resolves no conflict by accident
    closeButton->setFocus();
    auto *const layout = new QVBoxLayout(this);
    layout->addWidget(m_review, 1);
    layout->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(&conflicts, &WorkConflicts::conflictsResolved, this, &ConflictsDialog::showConflicts);
    // Delete the dialog at once. With deleteLater(), a slot could still use the destroyed `conflicts`.
    connect(&conflicts, &QObject::destroyed, this, [this] { delete this; });
    showConflicts();
}

void ConflictsDialog::showConflicts()
{
    m_merging.cancel();
    const QList<WorkConflicts::Conflict> all = m_conflicts.all();
    if (all.isEmpty())
        return accept();
    m_review->setTitle(tr("Choose what to keep. Nothing is written to the cluster."));
    m_review->setItems(all.size(), [this, all](qsizetype index) { return itemOf(all[index]); });
}

ReviewItem ConflictsDialog::itemOf(const WorkConflicts::Conflict &conflict)
{
    const auto keep = [this, id = conflict.id](ConflictSide side) {
        return [this, id, side] { m_conflicts.resolve({id}, side); };
    };
    ReviewItem item{.key = conflict.key,
                    .encoding = m_keys.preferences().rules().ruleOf(conflict.key).encoding,
                    .alert = tr("Lines with − are stored, and lines with + are new."),
                    .remedies = {{tr("Keep Stored"), "workConflicts.stored", keep(ConflictSide::Stored)},
                                 {tr("Keep New"), "workConflicts.new", keep(ConflictSide::New)}}};
    if (const auto *const stored = std::get_if<Draft>(&conflict.stored)) {
        const Draft *const present = m_keys.drafts().find(conflict.key);
        item.note = present ? tr("Unsaved edit") : tr("The new edit was saved, staged or discarded");
        item.before = stored->unencodedText.value_or(stored->value);
        item.after = present ? present->unencodedText.value_or(present->value) : stored->base.value;
        const bool hasSameBase = present && !present->isNew && present->base == stored->base;
        if (hasSameBase && !present->unencodedText && !stored->unencodedText) {
            item.remedies += ReviewItem::Act{tr("Merge Both"), "workConflicts.both",
                                             [this, id = conflict.id, one = *stored, other = *present,
                                              encoding = item.encoding] { merge(id, one, other, encoding); }};
        }
    } else if (const auto *const form = std::get_if<NewKeyDraft>(&conflict.stored)) {
        item.note = tr("New Key form. New name: %1").arg(m_keys.drafts().newKey().name);
        item.before = form->value;
        item.after = m_keys.drafts().newKey().value;
    } else {
        const auto &halves = std::get<StagedChanges>(conflict.stored);
        const SharedChange atKey = m_keys.stage().find(conflict.key);
        const SharedChange present = atKey ? atKey : m_keys.stage().find(halves.last()->write.key);
        item.note =
            tr("Staged change. Stored: %1. New: %2.").arg(stagedNote(halves.first()), stagedNote(present));
        item.before = stagedValue(halves.last());
        item.after = stagedValue(present);
    }
    return item;
}

void ConflictsDialog::merge(qsizetype id, const Draft &stored, const Draft &present, const Encoding &encoding)
{
    m_merging = onWorker(
        this, [=] { return mergeValues(stored.base.value, present.value, stored.value, encoding); },
        [this, id, present](const ValueMerge &merged) {
            if (!merged.isWhole)
                return m_review->setTitle(tr("Both edits of %1 change the same lines. Keep one of them.")
                                              .arg(printable(present.key)));
            Draft both = present;
            both.value = merged.bytes;
            m_keys.pending().replaceEdit(both);
            m_conflicts.resolve({id}, ConflictSide::New);
        });
}

} // namespace etcdscope
