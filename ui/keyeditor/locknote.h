// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"
#include "ui/keyeditor/remark.h"

#include <QWidget>

#include <optional>

namespace etcdscope {

class LockObserver;

/// Says that the open key belongs to a lock or an election, and leads there. Hidden for other keys.
class LockNote final : public Remark
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockNote)

public:
    /// `locks` is borrowed; null = the store has none.
    LockNote(const LockObserver *locks, QWidget *parent);

    void setEntry(const std::optional<Entry> &entry);

private:
    const LockObserver *const m_locks;
    QByteArray m_id;
};

} // namespace etcdscope
