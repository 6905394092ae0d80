// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

class LockObserver;
class OpenKey;
class Remark;

/// Says that the open key belongs to a lock or an election, and leads there. Hides the note for other keys.
/// `locks` is null if the store has none.
void updateLockNote(Remark &note, const OpenKey &key, const LockObserver *locks);
/// Says that a change of the open key is staged, and leads to Changes. Hides the note otherwise.
void updateChangeNote(Remark &note, const OpenKey &key);

} // namespace etcdscope
