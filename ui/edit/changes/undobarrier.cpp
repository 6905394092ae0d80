// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/changes/undobarrier.h"

#include "core/connections/session/session.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

bool concernsKeysOrLeases(const QByteArray &method)
{
    return method.endsWith("/Txn") || method.endsWith("/v2/keys") || method.contains(".Lease/");
}

} // namespace

UndoBarrier::UndoBarrier(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&session.network(), &NetworkAccess::operationStarted, this, &UndoBarrier::onStarted);
    connect(&session.network(), &NetworkAccess::operationFinished, this, &UndoBarrier::onFinished);
}

void UndoBarrier::noteStaging()
{
    for (Request &request : m_requests)
        request.isAfterStaging = false;
}

QString UndoBarrier::reasonAfterStaging() const
{
    return !m_requests.empty() && m_requests.back().isAfterStaging ? reason() : QString();
}

QString UndoBarrier::reasonAfterRun(quint64 id) const
{
    return !m_requests.empty() && id <= m_requests.back().newestRun ? reason() : QString();
}

void UndoBarrier::onStarted(const Operation &operation)
{
    if (!operation.mutates || operation.isAutomatic)
        return;
    if (concernsKeysOrLeases(operation.method) && isWriting()) {
        if (operation.method.endsWith("/LeaseGrant"))
            m_runAtGrant = newestRun();
        return;
    }
    // A write that failed revokes its unused lease after it has ended. So does the test write of maintenance.
    if (operation.method.endsWith("/LeaseRevoke") && std::exchange(m_runAtGrant, std::nullopt) == newestRun())
        return;
    m_requests.push_back({.operation = operation.id, .method = operation.method, .newestRun = newestRun()});
    emit changed();
}

void UndoBarrier::onFinished(const Operation &operation)
{
    const auto request = std::ranges::find(m_requests, operation.id, &Request::operation);
    if (request == m_requests.end())
        return;
    const bool changedNothing =
        operation.error ? !operation.error->mayHaveHappened() : operation.txn && operation.txn->compareFailed;
    if (changedNothing) {
        m_requests.erase(request);
        emit changed();
    } else {
        m_requests.erase(m_requests.begin(), request);
    }
}

quint64 UndoBarrier::newestRun() const
{
    quint64 newest = 0;
    for (Link *const link : m_session.links()) {
        if (const auto &runs = link->keys().journal().runs(); !runs.empty())
            newest = std::max(newest, runs.rbegin()->first);
    }
    return newest;
}

bool UndoBarrier::isWriting() const
{
    return m_session.jobs().isWriting() || std::ranges::any_of(m_session.links(), [](Link *link) {
               return link->keys().writer().writesUnderWay() > 0;
           });
}

QString UndoBarrier::reason() const
{
    const QByteArray &method = m_requests.back().method;
    if (concernsKeysOrLeases(method))
        return tr("Changes to leases and locks cannot be undone.");
    if (method.contains(".Auth/") || method.contains("/v2/auth/"))
        return tr("Changes to users, roles and authentication cannot be undone.");
    if (method.contains(".Cluster/") || method.contains("/v2/members") || method.endsWith("/MoveLeader"))
        return tr("Changes to members cannot be undone.");
    if (method.endsWith("/Compact"))
        return tr("A compaction cannot be undone.");
    if (method.endsWith("/Defragment"))
        return tr("A defragmentation cannot be undone.");
    if (method.endsWith("/Alarm"))
        return tr("Changes to alarms cannot be undone.");
    return tr("The last change to the cluster cannot be undone.");
}

} // namespace etcdscope
