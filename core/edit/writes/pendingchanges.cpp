// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/pendingchanges.h"

#include "core/edit/writes/journal.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/templatestore.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Turns `change`, which is in `all`, into a draft. For a staged rename, the draft is for the old name.
std::optional<Draft> draftOfChange(const StagedChange &change, const StagedChanges &all)
{
    const Write &write = change.write;
    if (write.wanted != Write::Wanted::Value || change.undoes != 0 || !change.indexedRows.isEmpty())
        return {};
    const SharedChange oldName = changeOf(all, write.partner);
    const Write &origin = oldName ? oldName->write : write;
    if (origin.expected && origin.expected->value == write.value)
        return {};
    Draft draft{.key = origin.key,
                .base = origin.expected.value_or(Entry{.key = origin.key}),
                .isNew = !origin.expected,
                .value = write.value};
    if (draft.isNew) {
        draft.lease = write.lease;
        draft.timeToLive = write.timeToLive;
    }
    return draft;
}

void keepAsDraft(Draft draft, DraftStore &drafts)
{
    const Draft *const newer = drafts.find(draft.key);
    if (!newer) {
        drafts.replace(draft);
    } else if (newer->isNew && draft.isNew) {
        draft.value = newer->value;
        draft.unencodedText = newer->unencodedText;
        drafts.put(draft);
    }
}

bool stagesValue(const SharedChange &change, const QByteArray &value)
{
    return change && change->write.wanted == Write::Wanted::Value && change->write.value == value;
}

std::optional<QByteArray> stagedValueOf(const SharedChange &change)
{
    return change && change->write.wanted == Write::Wanted::Value ? std::optional(change->write.value)
                                                                  : std::nullopt;
}

bool decidesValue(const SharedChange &change)
{
    return change && change->write.wanted != Write::Wanted::Unchanged;
}

} // namespace

PendingChanges::PendingChanges(Journal &journal, const Preferences &preferences)
    : m_journal(journal)
    , m_preferences(preferences)
{
    m_following.setSingleShot(true);
    connect(&m_following, &QTimer::timeout, this, &PendingChanges::moveWorkOfRenamedKeys);
    // A staged rename moves a value between its two names.
    connect(&m_stage, &Stage::changed, this, [this] {
        for (const QByteArray &key : m_drafts.masks()->all().keys()) {
            if (const SharedChange staged = m_stage.find(key); staged && !staged->write.partner.isEmpty())
                copyMasks(key, staged->write.partner);
        }
    });
}

void PendingChanges::updateNewKey(const NewKeyDraft &form)
{
    if (form.isEmpty() && !m_drafts.newKey().isEmpty())
        m_drafts.masks()->release({});
    m_drafts.setNewKey(form);
}

void PendingChanges::copyMasks(const QByteArray &from, const QByteArray &to)
{
    m_drafts.masks()->add(to, m_drafts.masks()->of(from));
}

void PendingChanges::restoreMasks(const SavedWork &work)
{
    for (const auto &[key, masks] : work.masks.asKeyValueRange())
        m_drafts.masks()->add(key, masks);
}

void PendingChanges::trackRenames()
{
    connect(&m_journal, &Journal::renamed, this,
            [this](const QByteArray &from, const QByteArray &to, Position at) {
                m_renames.insert(from, {to, at});
                if (!m_following.isActive())
                    m_following.start(0);
            });
}

bool PendingChanges::hasValue(const QByteArray &key) const
{
    return m_drafts.contains(key) || decidesValue(m_stage.find(key));
}

PendingChanges::Merged PendingChanges::merged(const QByteArray &key, const QByteArray &base,
                                              const QByteArray &mine, const QByteArray &theirs) const
{
    // Values larger than this are not merged, because merging runs on the GUI thread.
    constexpr qsizetype maxMerged = qsizetype(256) * 1024;
    if (mine == base || mine == theirs || theirs == base)
        return {theirs == base ? mine : theirs, true};
    if (mine.size() > maxMerged || theirs.size() > maxMerged)
        return {mine};
    const ValueMerge merge = mergeValues(base, mine, theirs, m_preferences.rules().ruleOf(key).encoding);
    return {merge.bytes, merge.isWhole};
}

/// Whether `write` can be merged into the unsaved edit of its key. True if the key has no edit.
bool PendingChanges::canMergeIntoEdit(const Write &write)
{
    if (write.wanted != Write::Wanted::Value || !m_drafts.contains(write.key))
        return true;
    m_drafts.collect(write.key);
    const Draft *const draft = m_drafts.find(write.key);
    if (!draft)
        return true;
    if (!write.expected && !draft->isNew && write.value == draft->base.value)
        return true; // the write recreates the edit's base value, as undoing a deletion does
    const QByteArray before = stagedValueOf(m_stage.find(write.key)).value_or(draft->base.value);
    return !draft->unencodedText && draft->base.value == write.expected.value_or(Entry()).value &&
           draft->isNew == !write.expected && merged(write.key, before, draft->value, write.value).isWhole;
}

/// Merges into each unsaved edit how the staged value of its key has changed since `before`.
void PendingChanges::mergeStageIntoEdits(const StagedChanges &before)
{
    const QList<QByteArray> edited = m_drafts.keys();
    for (const QByteArray &key : edited) {
        const SharedChange was = changeOf(before, key);
        const SharedChange now = m_stage.find(key);
        // The edit stays as it is if typed text was unstaged, or if a deletion or rename is staged now.
        const bool staysInEdit = !stagedValueOf(now) && (decidesValue(now) || (was && was->write.isTyped));
        if (was == now || staysInEdit || (!stagedValueOf(was) && !stagedValueOf(now)))
            continue;
        m_drafts.collect(key);
        const Draft *const draft = m_drafts.find(key);
        if (!draft || draft->unencodedText)
            continue;
        // Rebase the edit only if the staged change expects another revision. Otherwise keep the edit's base,
        // which may have more metadata, such as a TTL.
        const bool hasOtherBase = stagedValueOf(now) && now->write.expected.value_or(Entry()).modRevision !=
                                                            draft->base.modRevision;
        Draft next = hasOtherBase ? draft->rebased(now->write.expected) : *draft;
        const QByteArray from = stagedValueOf(was).value_or(draft->base.value);
        next.value = merged(key, from, draft->value, stagedValueOf(now).value_or(draft->base.value)).value;
        if (next.value != draft->value || next.base != draft->base)
            m_drafts.replace(next);
    }
}

void PendingChanges::keepReplacedValues(const StagedChanges &before)
{
    qsizetype kept = 0;
    for (qsizetype i = 0; m_stage.counts().deletions > 0 && i < before.size(); ++i) {
        const StagedChange &change = *before[i];
        const SharedChange now = m_stage.find(change.write.key);
        if (!now || now->write.wanted != Write::Wanted::Gone || !now->write.partner.isEmpty())
            continue;
        const bool wasTyped =
            (change.write.isTyped || change.write.isTypedInForm) && !change.write.isVerbatim;
        if (const auto draft = wasTyped ? draftOfChange(change, before) : std::nullopt;
            draft && (change.write.isTyped || ++kept <= maxUnstagedEdits))
            keepAsDraft(*draft, m_drafts);
    }
}

PendingChanges::Put PendingChanges::put(const std::vector<Write> &writes, const StagedChanges &seen,
                                        const std::map<QByteArray, QByteArrayList> &indexedRows)
{
    for (const Write &write : writes) {
        const SharedChange staged = m_stage.find(write.key);
        const SharedChange known = changeOf(seen, write.key);
        const bool replacesStaged =
            write.wanted == Write::Wanted::Value && decidesValue(staged) && !indexedRows.contains(write.key);
        const bool replacesUnseen =
            replacesStaged &&
            !(decidesValue(known) && known->write.valueAfter() == staged->write.valueAfter());
        if (replacesUnseen || !canMergeIntoEdit(write))
            return {write.key};
    }
    const StagedChanges before = m_stage.changes();
    const qint64 leftOut = m_stage.put(writes, indexedRows);
    mergeStageIntoEdits(before);
    keepReplacedValues(before);
    return {.leftOut = leftOut};
}

qint64 PendingChanges::add(const StagedChanges &changes)
{
    QSet<QByteArray> blocked;
    const QList<QByteArray> edited = m_drafts.keys();
    for (const QByteArray &key : edited) {
        if (const SharedChange change = changeOf(changes, key); change && !canMergeIntoEdit(change->write))
            blocked += key;
    }
    StagedChanges fitting = changes;
    if (!blocked.isEmpty())
        fitting.removeIf([&blocked](const SharedChange &change) {
            return blocked.contains(change->write.key) || blocked.contains(change->write.partner);
        });
    const StagedChanges before = m_stage.changes();
    const qint64 leftOut = m_stage.add(fitting);
    mergeStageIntoEdits(before);
    keepReplacedValues(before);
    return leftOut + blocked.size();
}

qint64 PendingChanges::addUnstaged(StagedChanges &changes)
{
    const qsizetype leftOut = changes.removeIf([this](const SharedChange &change) {
        return m_stage.find(change->write.key) || !canMergeIntoEdit(change->write);
    });
    if (leftOut > 0) // one half of a renaming must not be staged alone
        changes = inOrder(std::move(changes));
    return leftOut + add(changes);
}

QByteArrayList PendingChanges::stageEdits(const QByteArrayList &keys, bool isVerbatim)
{
    std::vector<Write> writes;
    QByteArrayList moved;
    QByteArrayList kept;
    for (const QByteArray &key : keys) {
        const Draft *const draft = m_drafts.find(key);
        if (!draft)
            continue;
        Write write = draft->write();
        write.isVerbatim = isVerbatim;
        write.isTyped = !isVerbatim; // verbatim = restored from an older version, not typed
        if (write.hadExpiry && !write.changesExpiry())
            write.restoreExpiry(draft->base); // if the lease has ended, the Changes page asks for a TTL
        if (const SharedChange staged = m_stage.find(key);
            staged && staged->write.wanted == Write::Wanted::Gone) {
            const SharedChange newName = m_stage.find(staged->write.partner);
            const Merged both = newName && !m_drafts.contains(newName->write.key)
                                    ? merged(key, draft->base.value, draft->value, newName->write.value)
                                    : Merged();
            if (!both.isWhole) {
                kept += key;
                continue;
            }
            write = {.key = newName->write.key, .value = both.value, .isTyped = true};
        }
        writes.push_back(write);
        moved += key;
    }
    m_stage.put(writes);
    for (const QByteArray &key : std::as_const(moved))
        m_drafts.remove(key);
    return kept;
}

PendingChanges::Unstaged PendingChanges::unstage(const Test &test)
{
    const StagedChanges before = m_stage.changes();
    const qint64 count = m_stage.counts().changes;
    // Create the drafts first, or an open editor would reload the server's value and lose its undo steps.
    for (const SharedChange &change : before) {
        const bool isNeeded = change->write.isTyped && test(*change) && !m_drafts.contains(change->write.key);
        if (const auto draft =
                isNeeded && !change->isNewName() ? draftOfChange(*change, before) : std::nullopt)
            m_drafts.put(*draft);
    }
    m_stage.dropIf(test);
    Unstaged unstaged{.changes = count - m_stage.counts().changes};
    for (const SharedChange &change : before) {
        if (!change->write.isTyped || m_stage.find(change->write.key))
            continue;
        std::optional<Draft> draft = draftOfChange(*change, before);
        if (!draft)
            continue;
        ++unstaged.edits;
        // If this is a rename and the old name has its own edit, merge the new name's value into it.
        const Draft *const other = change->isNewName() ? m_drafts.find(draft->key) : nullptr;
        if (!other) {
            keepAsDraft(*draft, m_drafts);
            continue;
        }
        m_drafts.remember(*draft);
        Draft both = *other;
        both.value = merged(both.key, draft->base.value, both.value, draft->value).value;
        m_drafts.replace(both);
    }
    return unstaged;
}

void PendingChanges::discardStaged(const Test &test)
{
    const StagedChanges before = m_stage.changes();
    m_stage.dropIf(test);
    mergeStageIntoEdits(before);
}

void PendingChanges::discard(const QByteArray &key)
{
    if (const SharedChange staged = m_stage.find(key); decidesValue(staged)) {
        // Turn the staged value into a draft first, typed or not, so that Undo Discard can restore it.
        // The value of a staged rename is with its new name.
        const SharedChange partner = m_stage.find(staged->write.partner);
        const StagedChange &withValue = partner && partner->isNewName() ? *partner : *staged;
        if (const auto draft = draftOfChange(withValue, m_stage.changes()); draft && draft->key == key)
            keepAsDraft(*draft, m_drafts);
        unstage([&staged](const StagedChange &change) { return &change == staged.get(); });
    }
    m_drafts.discard(key);
}

void PendingChanges::undoStaging()
{
    const StagedChanges before = m_stage.changes();
    m_stage.undoLast();
    updateEditsAfterUndoOrRedo(before, true);
}

void PendingChanges::redoStaging()
{
    const StagedChanges before = m_stage.changes();
    m_stage.redo();
    updateEditsAfterUndoOrRedo(before, false);
}

void PendingChanges::updateEditsAfterUndoOrRedo(const StagedChanges &before, bool isUndo)
{
    // Undoing the staging of typed text must not remove that text from the key's unsaved edit. So give the
    // merge below a previous stage in which that key already has its current change.
    StagedChanges followed = before;
    const QList<QByteArray> edited = m_drafts.keys();
    for (const QByteArray &key : edited) {
        const SharedChange was = changeOf(before, key);
        if (const SharedChange now = m_stage.find(key); isUndo && was && was->write.isTyped && now)
            followed[placeOf(before, key)] = now;
    }
    mergeStageIntoEdits(followed);
    for (const SharedChange &change : before) {
        if (!change->write.isTyped)
            continue;
        const SharedChange now = m_stage.find(change->write.key);
        if (isUndo ? stagesValue(now, change->write.value) : bool(now))
            continue;
        // If the rename is still staged, the draft is for the new name. Otherwise it is for the old name.
        if (const auto draft = draftOfChange(*change, now ? StagedChanges() : before))
            keepAsDraft(*draft, m_drafts);
    }
    const QList<QByteArray> editedNow = m_drafts.keys();
    for (const QByteArray &key : editedNow) {
        const Draft *const draft = m_drafts.find(key);
        if (draft && !draft->unencodedText && stagesValue(m_stage.find(key), draft->value))
            m_drafts.remove(key);
    }
}

bool PendingChanges::resolveStagedConflict(const SharedChange &seen, const QByteArray &value)
{
    const StagedChanges before = m_stage.changes();
    const bool isSettled = m_stage.rebase(seen, value);
    mergeStageIntoEdits(before);
    return isSettled;
}

void PendingChanges::clear()
{
    const QList<QByteArray> edited = m_drafts.keys();
    for (const QByteArray &key : edited)
        m_drafts.remove(key);
    m_drafts.setNewKey({});
    m_stage.dropIf([](const StagedChange &) { return true; });
}

bool PendingChanges::restore(const SavedWork &work, TemplateStore &templates)
{
    restoreMasks(work);
    bool isWhole = work.staged.isEmpty() || m_stage.restore(work.staged) == 0;
    for (const Draft &draft : work.drafts)
        isWhole = (m_drafts.restore(draft) || m_drafts.find(draft.key)->value == draft.value) && isWhole;
    isWhole = m_drafts.restoreNewKey(work.newKey) && isWhole;
    TemplateStore::Texts texts = work.templates;
    texts.insert(templates.texts());
    for (auto one = work.templates.begin(); one != work.templates.end(); ++one)
        isWhole = isWhole && texts.value(one.key()) == one.value();
    templates.setTexts(texts);
    m_journal.restore(work.runs);
    return isWhole && std::ranges::all_of(
                          work.runs, [this](const JournalRun &run) { return m_journal.find(run.tag.id); });
}

bool PendingChanges::restoreUnwritten(const SavedWork &work)
{
    restoreMasks(work);
    bool isWhole = m_stage.restore(work.staged) == 0;
    for (const Draft &draft : work.drafts)
        isWhole = m_drafts.restore(draft) && isWhole;
    return m_drafts.restoreNewKey(work.newKey) && isWhole;
}

void PendingChanges::replaceWithStored(const Draft &stored)
{
    m_drafts.collect(stored.key);
    if (const Draft *const present = m_drafts.find(stored.key))
        m_drafts.remember(*present);
    m_drafts.replace(stored);
}

void PendingChanges::replaceWithStored(const NewKeyDraft &stored)
{
    m_drafts.setNewKey({});
    m_drafts.restoreNewKey(stored);
}

void PendingChanges::replaceWithStored(const StagedChanges &stored)
{
    const StagedChanges before = m_stage.changes();
    m_stage.dropIf(
        [&stored](const StagedChange &present) { return bool(changeOf(stored, present.write.key)); });
    m_stage.add(stored);
    mergeStageIntoEdits(before);
}

void PendingChanges::updateEditAfterWrite(const Write &written, Position at)
{
    const bool mayHaveEdit = m_drafts.size() > 0 && written.wanted == Write::Wanted::Value;
    const Draft *const edit = mayHaveEdit ? m_drafts.find(written.key) : nullptr;
    if (edit && edit->value == written.value && !edit->unencodedText) {
        m_drafts.masks()->release(written.key);
        return m_drafts.remove(written.key);
    }
    if (!edit && m_drafts.masks()->wasUsedFor(written.key) && !m_drafts.contains(written.key) &&
        (!hasValue(written.key) || stagesValue(m_stage.find(written.key), written.value)))
        m_drafts.masks()->release(written.key);
    if (!edit || edit->base.value != written.expected.value_or(Entry()).value)
        return;
    Draft next = *edit;
    next.isNew = false;
    next.base.value = written.value;
    next.base.modRevision = at.value;
    m_drafts.put(next);
}

void PendingChanges::updateStageAfterSave(const Write &saved, const SharedChange &included)
{
    const SharedChange staged = m_stage.find(saved.key);
    if (!staged)
        return;
    Write rest = staged->write;
    const bool isIncluded = included && rest.valueAfter() == included->write.value;
    if (isIncluded && !(rest.expected && rest.changesExpiry()))
        return m_stage.update({{staged, nullptr}});
    if (isIncluded || (rest.wanted == Write::Wanted::Unchanged && saved.expected &&
                       saved.expected->value == rest.expected.value_or(Entry()).value)) {
        rest.wanted = Write::Wanted::Unchanged;
        rest.expected->value = saved.value;
        m_stage.update({{staged, sharedChange({rest})}});
    }
}

void PendingChanges::removeWritten(const StagedChanges &changes)
{
    std::vector<Stage::Replacement> removals;
    for (const SharedChange &change : changes)
        removals.emplace_back(change, nullptr);
    m_stage.update(std::move(removals));
}

void PendingChanges::moveWorkOfRenamedKeys()
{
    const Stage::Renames renames = std::exchange(m_renames, {});
    // Do not move a key's edit or staged change to a new name that has one already. The edit and the staged
    // change could then come from different keys, and staging the edit would drop that change.
    Stage::Renames followed = renames;
    for (const auto &[from, to] : renames.asKeyValueRange()) {
        copyMasks(from, to.key);
        const SharedChange staged = m_stage.find(to.key);
        if (m_drafts.contains(to.key) || (decidesValue(staged) && staged->write.partner != from))
            followed.remove(from);
    }
    const QList<QByteArray> edited = m_drafts.keys();
    for (const QByteArray &key : edited) {
        const auto to = followed.constFind(key);
        if (to == followed.cend())
            continue;
        m_drafts.collect(key);
        if (!m_drafts.contains(key))
            continue;
        Draft draft = *m_drafts.find(key);
        draft.key = draft.base.key = to->key;
        // The rename may also have changed the value. Merge that into the edit, or else leave a conflict.
        const JournalEntry *const old = m_journal.lastWriteOf(key, to->position.value - 1);
        const JournalEntry *const now = m_journal.lastWriteOf(to->key, to->position.value - 1);
        const bool isBasedOnRenamedValue = old && old->before && old->before->value == draft.base.value;
        if (isBasedOnRenamedValue && now && now->after) {
            const Merged both = merged(key, draft.base.value, draft.value, *now->after);
            if (both.isWhole && (!draft.unencodedText || both.value == draft.value)) {
                draft.value = both.value;
                draft.base.value = *now->after;
                draft.base.createRevision = draft.base.modRevision = to->position.value;
                draft.base.version = 1;
            }
        }
        m_drafts.restore(draft);
        m_drafts.remove(key);
    }
    m_stage.followRenames(followed);
    emit renamed(renames);
}

} // namespace etcdscope
