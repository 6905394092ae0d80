// SPDX-License-Identifier: Apache-2.0
#include "core/edit/stage/unstage.h"

#include "core/edit/draft.h"
#include "core/edit/stage/stage.h"

#include <optional>

namespace etcdscope {

namespace {

/// `change` is one of `all`. The edit of a renamed key goes back to the old name.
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

void followStep(const StagedChanges &before, const Stage &stage, DraftStore &drafts, bool isUndo)
{
    for (const SharedChange &change : before) {
        if (!change->write.isTyped)
            continue;
        const SharedChange now = stage.find(change->write.key);
        if (isUndo ? stagesValue(now, change->write.value) : bool(now))
            continue;
        if (const auto draft = draftOfChange(*change, before))
            keepAsDraft(*draft, drafts);
    }
    const QList<QByteArray> edited = drafts.keys();
    for (const QByteArray &key : edited) {
        const Draft *const draft = drafts.find(key);
        if (draft && !draft->unencodedText && stagesValue(stage.find(key), draft->value))
            drafts.remove(key);
    }
}

} // namespace

Unstaged unstage(Stage &stage, DraftStore &drafts, const std::function<bool(const StagedChange &)> &test)
{
    const StagedChanges before = stage.changes();
    const qint64 count = stage.counts().changes;
    // A draft that is there first spares an open editor the old value, which would end its undo steps.
    for (const SharedChange &change : before) {
        const bool isNeeded = change->write.isTyped && test(*change) && !drafts.contains(change->write.key);
        if (const auto draft =
                isNeeded && !change->isNewName() ? draftOfChange(*change, before) : std::nullopt)
            drafts.put(*draft);
    }
    stage.dropIf(test);
    Unstaged unstaged{.changes = count - stage.counts().changes};
    for (const SharedChange &change : before) {
        if ((!change->write.isTyped && unstaged.changes > maxUnstagedEdits) || stage.find(change->write.key))
            continue;
        if (const auto draft = draftOfChange(*change, before)) {
            keepAsDraft(*draft, drafts);
            ++unstaged.edits;
        }
    }
    return unstaged;
}

void undoStaging(Stage &stage, DraftStore &drafts)
{
    const StagedChanges before = stage.changes();
    stage.undoLast();
    followStep(before, stage, drafts, true);
}

void redoStaging(Stage &stage, DraftStore &drafts)
{
    const StagedChanges before = stage.changes();
    stage.redo();
    followStep(before, stage, drafts, false);
}

} // namespace etcdscope
