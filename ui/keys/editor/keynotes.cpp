// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/keynotes.h"

#include "core/coordination/lockobserver.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/store/lockrecipe.h"
#include "ui/text/keytext.h"
#include "ui/workspace/remark.h"

namespace etcdscope {

namespace {

struct LockNote
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::LockNote)
};

struct ChangeNote
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::ChangeNote)
};

} // namespace

void updateLockNote(Remark &note, const OpenKey &key, const LockObserver *locks)
{
    const std::optional<Entry> &entry = key.current();
    const QByteArray id = locks != nullptr && entry ? locks->lockOf(*entry) : QByteArray();
    if (id.isEmpty())
        return note.setText({});
    note.setText(
        hasLeaderKeyName(key.key())
            ? LockNote::tr("This looks like a leader key. Other programs may depend on it.")
            : LockNote::tr("This key belongs to a lock or an election. Other programs depend on it."),
        LockNote::tr("Show in Locks"), ToLock{id});
}

void updateChangeNote(Remark &note, const OpenKey &key)
{
    const Api api = key.keys().store().api();
    const Stage &stage = key.keys().stage();
    const SharedChange change = stage.find(key.key());
    const bool hasConflict = change && stage.isInConflict(*change);
    note.setSeverity(hasConflict ? Severity::Warning : Severity::Note);
    if (!change)
        return note.setText({});
    const Write &write = change->write;
    const QString text =
        write.wanted == Write::Wanted::Value
            ? ChangeNote::tr("Showing your staged value, which is not applied yet.")
        : write.wanted != Write::Wanted::Gone ? ChangeNote::tr("A TTL change is staged.")
        : write.partner.isEmpty()
            ? ChangeNote::tr("This key is staged for deletion.")
            : ChangeNote::tr("This key is staged to be renamed to %1.").arg(shortName(write.partner));
    note.setText(hasConflict ? ChangeNote::tr("%1 The change has a conflict.").arg(text) : text,
                 ChangeNote::tr("Review"), ToStage{key.key(), api});
}

} // namespace etcdscope
