// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/changeset.h"

#include "core/edit/writes/keyspace.h"

#include <utility>

namespace etcdscope {

ChangeSet::ChangeSet(KeySpace &keys)
    : m_apply(keys, m_stage)
{
    keys.jobs().add(m_apply, &keys);
    connect(&keys, &KeySpace::closing, this, [this] { delete this; });
    connect(&m_apply, &Job::finished, this, &ChangeSet::reported);
    connect(&m_apply, &StageApply::settled, this, &ChangeSet::reported);
}

void ChangeSet::add(const std::vector<Write> &writes)
{
    StagedChanges changes;
    changes.reserve(qsizetype(writes.size()));
    for (const Write &write : writes)
        changes += sharedChange({write});
    m_stage.add(inOrder(std::move(changes)));
}

void ChangeSet::release()
{
    connect(this, &ChangeSet::reported, this, &ChangeSet::deleteIfIdle);
    connect(&m_apply.check(), &StageCheck::finished, this, &ChangeSet::deleteIfIdle);
    deleteIfIdle();
}

void ChangeSet::deleteIfIdle()
{
    if (!m_apply.isActive() && !m_apply.check().awaitsOutcome())
        deleteLater();
}

} // namespace etcdscope
