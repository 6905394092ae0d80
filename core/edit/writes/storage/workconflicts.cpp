// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workconflicts.h"

#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/templatestore.h"

#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

void renameTakenTemplates(TemplateStore::Texts &stored, const TemplateStore::Texts &present)
{
    for (const auto &[name, text] : present.asKeyValueRange()) {
        if (stored.value(name, text) == text)
            continue;
        QString free = name;
        for (int number = 2; present.contains(free) || stored.contains(free); ++number)
            free = name + QStringLiteral(" (%1)").arg(number);
        stored.insert(free, stored.take(name));
    }
}

} // namespace

WorkConflicts::WorkConflicts(PendingChanges &pending, const TemplateStore &templates)
    : m_pending(pending)
    , m_templates(templates)
{
}

bool WorkConflicts::collides(const StagedChange &stored) const
{
    const auto effect = [](const Write &write) {
        return std::tuple(write.valueAfter(), write.partner, write.lease.kind, write.lease.id,
                          write.timeToLive.kind, write.timeToLive.seconds);
    };
    const SharedChange present = m_pending.stage().find(stored.write.key);
    return present && effect(present->write) != effect(stored.write);
}

void WorkConflicts::extractConflicts(SavedWork &stored)
{
    const DraftStore &edits = m_pending.drafts();
    QList<Draft> drafts;
    for (const Draft &draft : std::as_const(stored.drafts)) {
        edits.collect(draft.key);
        const Draft *const present = edits.find(draft.key);
        if (present && (present->value != draft.value || present->unencodedText != draft.unencodedText))
            m_conflicts += Conflict{.id = ++m_lastId, .key = draft.key, .stored = draft};
        else
            drafts += draft;
    }
    stored.drafts = drafts;
    if (!stored.newKey.isEmpty() && !edits.newKey().isEmpty() && stored.newKey != edits.newKey()) {
        const NewKeyDraft form = std::exchange(stored.newKey, {});
        m_conflicts += Conflict{.id = ++m_lastId, .key = form.name.toUtf8(), .stored = form};
    }
    StagedChanges staged;
    for (const SharedChange &change : std::as_const(stored.staged)) {
        const SharedChange other = changeOf(stored.staged, change->write.partner);
        if (!collides(*change) && !(other && collides(*other)))
            staged += change;
        else if (!change->isNewName())
            m_conflicts += Conflict{.id = ++m_lastId,
                                    .key = change->write.key,
                                    .stored = other ? StagedChanges{change, other} : StagedChanges{change}};
    }
    stored.staged = staged;
    renameTakenTemplates(stored.templates, m_templates.texts());
}

void WorkConflicts::insertStoredSides(SavedWork &work) const
{
    StagedChanges staged;
    for (const Conflict &conflict : m_conflicts) {
        if (const auto *const draft = std::get_if<Draft>(&conflict.stored)) {
            work.drafts.removeIf([draft](const Draft &present) { return present.key == draft->key; });
            work.drafts += *draft;
        } else if (const auto *const form = std::get_if<NewKeyDraft>(&conflict.stored)) {
            work.newKey = *form;
        } else {
            staged += std::get<StagedChanges>(conflict.stored);
        }
    }
    if (staged.isEmpty())
        return;
    staged = inOrder(staged);
    work.staged.removeIf([&staged](const SharedChange &present) {
        return changeOf(staged, present->write.key) || changeOf(staged, present->write.partner);
    });
    work.staged = inOrder(work.staged + staged);
}

void WorkConflicts::resolve(const QSet<qsizetype> &ids, Side kept)
{
    StagedChanges staged;
    QList<Draft> drafts;
    for (const Conflict &conflict : std::exchange(m_conflicts, {})) {
        const auto *const draft = std::get_if<Draft>(&conflict.stored);
        if (!ids.contains(conflict.id)) {
            m_conflicts += conflict;
        } else if (kept == Side::New) {
            if (draft)
                m_pending.rememberEdit(*draft);
        } else if (draft) {
            drafts += *draft;
        } else if (const auto *const form = std::get_if<NewKeyDraft>(&conflict.stored)) {
            m_pending.replaceWithStored(*form);
        } else {
            staged += std::get<StagedChanges>(conflict.stored);
        }
    }
    if (!staged.isEmpty())
        m_pending.replaceWithStored(inOrder(staged));
    // Restore the drafts after the staged changes, which they already contain and must not get twice.
    for (const Draft &draft : std::as_const(drafts))
        m_pending.replaceWithStored(draft);
    emit conflictsResolved();
}

} // namespace etcdscope
