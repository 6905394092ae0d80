// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/coordination/locks/lockpage.h"
#include "ui/workspace/listworkspace.h"
#include "ui/workspace/workspacespec.h"

#include <QJsonObject>
#include <QWidget>

#include <vector>

class QAction;

namespace etcdscope {

class Link;
class NetworkAccess;
class PrefixRow;
struct LeaseContents;

/// The locks and elections of all links of a session, in one list. It reads nothing until it is shown. The id
/// of a row is LockObserver::idOf().
class LocksWorkspace final : public ListWorkspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LocksWorkspace)

public:
    /// Everything is borrowed and must outlive the workspace. The session has a link.
    LocksWorkspace(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);

    [[nodiscard]] int claimCount() const override { return int(claims().size()); }
    void releaseClaims() override;
    [[nodiscard]] PageSelection selectedKeys() const override;
    [[nodiscard]] QJsonObject saveState() const override;
    void restoreState(const QJsonObject &state) override;

protected:
    [[nodiscard]] ListCell cell(const QByteArray &id, int column) const override;
    void updateRows() override;
    [[nodiscard]] bool hasAllRows() const override;
    void updateCells() override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildActions();
    void addLink(Link *link);
    void updateActions();
    void explainList();
    [[nodiscard]] QString doubtAbout(Link &link) const;
    [[nodiscard]] bool matches(const ObservedLock &lock) const;

    [[nodiscard]] QByteArrayList expiredLocks() const;

    [[nodiscard]] Link *linkOf(const QByteArray &id) const;
    [[nodiscard]] const ObservedLock *find(const QByteArray &id) const;
    [[nodiscard]] const ObservedLock *current() const { return find(list().current()); }
    [[nodiscard]] LockClaim *currentClaim() const;
    [[nodiscard]] std::vector<LockClaim *> claims() const;

    [[nodiscard]] const LockBoard *likeliestBoard(const std::vector<LockBoard *> &boards) const;
    void askToAcquire(bool isElection, const ObservedLock *lock);
    void askToProclaim();
    void askToBreak();
    void revokeLeaseOfBrokenLock(Link &link, const LeaseContents &lease, const QByteArray &key);
    void sayBroken(const Result<Position> &result, const QByteArray &key);
    void sayEnded(const ObservedLock &lock, const LockClaim &claim);

    std::vector<Link *> m_links; // those with locks
    const NetworkAccess &m_network;
    LeaseBoard *const m_leases; // null without v3
    PrefixRow *m_prefixes;
    LockActions m_actions;
    QAction *m_acquire = nullptr;
    QByteArrayList m_expired;   // as the rows are grouped
    LockPage *m_page = nullptr; // made when it is needed
};

[[nodiscard]] WorkspaceSpec locksWorkspace();

} // namespace etcdscope
