// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/coordination/locks/locktext.h"
#include "ui/workspace/itempage.h"

#include <QList>

#include <functional>
#include <set>

class QAction;
class QPushButton;

namespace etcdscope {

class GroupedList;
class NoteLine;

/// What can be done with the selected lock. The workspace owns the actions.
struct LockActions
{
    QAction *join = nullptr;
    QAction *renew = nullptr;
    QAction *proclaim = nullptr;
    QAction *release = nullptr;
    QAction *remove = nullptr;
    QAction *copyCompare = nullptr;
    QAction *showKey = nullptr;
    QAction *showLease = nullptr;

    [[nodiscard]] QList<QAction *> all() const
    {
        return {join, renew, proclaim, release, remove, copyCompare, showKey, showLease};
    }
};

/// The selected lock: its queue in order, and those who held it before.
class LockPage final : public ItemPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockPage)

public:
    /// `lock` returns the selected lock as it is now, or null. `leases` is borrowed, or null.
    LockPage(std::function<const ObservedLock *()> lock, const LeaseBoard *leases,
             const LockActions &actions);

    /// Shows the selected lock anew. Precondition: there is one.
    void refresh();
    /// The selected contender, or else the holder. Null if there is none, or a former holder is selected.
    [[nodiscard]] const Contender *current() const;
    [[nodiscard]] std::set<qint64> leasesOnScreen() const;

signals:
    void currentChanged();

private:
    [[nodiscard]] const LockTurn *turnOf(const QByteArray &id) const;
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const;
    void showNotes(const ObservedLock &lock);

    const std::function<const ObservedLock *()> m_lock;
    const LeaseBoard *const m_leases;
    GroupedList *m_queue;
    NoteLine *m_claims;
    NoteLine *m_details;
    NoteLine *m_outlook;
    NoteLine *m_advice;
    QPushButton *m_join;
    QPushButton *m_renew;
    QPushButton *m_proclaim;
    QPushButton *m_release;
    QPushButton *m_remove;
    qint64 m_begin = 0; // of the bars, as steadyNow()
};

} // namespace etcdscope
