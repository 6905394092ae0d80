// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/draft.h"

#include "core/values/content/secrets/keptmasks.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

Write Draft::write() const
{
    Write saving = Write::save(isNew ? Entry{.key = key} : base, value);
    saving.isTyped = true;
    if (!saving.expected) {
        saving.lease = lease;
        saving.timeToLive = timeToLive;
        saving.hadExpiry = base.lease != 0 || base.timeToLive;
    }
    return saving;
}

Draft Draft::rebased(const std::optional<Entry> &now) const
{
    Draft next = *this;
    next.base = now.value_or(Entry{.key = key, .lease = base.lease, .timeToLive = base.timeToLive});
    next.isNew = !now;
    return next;
}

DraftStore::DraftStore(QObject *parent)
    : QObject(parent)
    , m_masks(std::make_shared<KeptMasks>())
{
}

const Draft *DraftStore::find(const QByteArray &key) const
{
    const auto it = m_drafts.constFind(key);
    return it == m_drafts.cend() ? nullptr : &it.value();
}

void DraftStore::put(const Draft &draft)
{
    const QByteArray key = draft.key; // the reference may be one of find()
    m_drafts.insert(key, Draft(draft));
    emit changed(key);
}

bool DraftStore::restore(const Draft &draft)
{
    if (contains(draft.key))
        return false;
    put(draft);
    emit restored(draft.key);
    return true;
}

void DraftStore::setKept(bool kept)
{
    if (std::exchange(m_kept, kept) != kept)
        emit keptChanged();
}

void DraftStore::remove(const QByteArray &removed)
{
    const QByteArray key = removed; // the reference may be into the draft that goes
    if (m_drafts.remove(key) > 0)
        emit changed(key);
}

void DraftStore::replace(const Draft &draft)
{
    const QByteArray key = draft.key;
    if (const Draft *present = find(key); present && present->base.modRevision != draft.base.modRevision)
        remember(*present);
    put(draft);
    emit replaced(key);
}

void DraftStore::remember(const Draft &draft)
{
    const Draft *const known = findDiscarded(draft.key, draft.value);
    if (!known || known->base != draft.base)
        m_discarded[draft.key].append(draft);
}

const Draft *DraftStore::findDiscarded(const QByteArray &key, const QByteArray &value) const
{
    const auto drafts = m_discarded.constFind(key);
    if (drafts == m_discarded.cend())
        return nullptr;
    const auto found = std::find_if(drafts->crbegin(), drafts->crend(),
                                    [&value](const Draft &draft) { return draft.value == value; });
    return found == drafts->crend() ? nullptr : &*found;
}

void DraftStore::discard(const QByteArray &discardedKey)
{
    const QByteArray key = discardedKey;
    collect(key);
    if (!contains(key))
        return;
    m_discarded[key].append(*find(key));
    remove(key);
    emit discarded(key);
}

void DraftStore::undoDiscard(const QByteArray &key)
{
    collect(key);
    if (!canUndoDiscard(key))
        return;
    QList<Draft> &drafts = m_discarded[key];
    const Draft back = drafts.takeLast();
    if (const Draft *present = find(key); present)
        drafts.prepend(*present); // so that repeating this reaches every one
    if (drafts.isEmpty())
        m_discarded.remove(key);
    replace(back);
}

void DraftStore::setNewKey(const NewKeyDraft &draft)
{
    if (std::exchange(m_newKey, draft) != draft)
        emit newKeyChanged();
}

bool DraftStore::restoreNewKey(const NewKeyDraft &draft)
{
    if (draft.isEmpty() || draft == m_newKey)
        return true;
    if (!m_newKey.isEmpty())
        return false;
    setNewKey(draft);
    emit newKeyRestored();
    return true;
}

} // namespace etcdscope
