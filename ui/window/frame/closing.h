// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QStringList>

#include <functional>

class QWidget;

namespace etcdscope {

class SessionView;

/// What would be lost if some sessions were closed, with the names of the sessions concerned.
struct ClosingLoss
{
    int unsaved = 0; ///< number of keys with unsaved edits
    QStringList unsavedIn = {};
    int claims = 0; ///< number of claims on locks and elections
    QStringList claimsIn = {};
    QStringList jobs = {}; ///< a line for each job that would be left undone
    int leases = 0;        ///< number of leases that are kept alive
    QStringList leasesIn = {};
    int undos =
        0; ///< number of changes whose previous values only these sessions have, because v2 has no history
    QStringList undosIn = {};
    bool stopsWriting = false; ///< one of the jobs writes to a cluster

    /// Asks the workspaces and the job lists of these sessions, and the tabs that stay open for copies that
    /// read from them.
    [[nodiscard]] static ClosingLoss of(const QList<SessionView *> &views,
                                        const QList<SessionView *> &staying = {});
    [[nodiscard]] bool isNothing() const
    {
        return unsaved == 0 && claims == 0 && jobs.isEmpty() && leases == 0 && undos == 0;
    }
};

/// Asks the user whether these sessions may be closed although something would be lost. The default answer is
/// no. If the user agrees, releases all locks and elections, and calls `proceed` at most a second later. If
/// nothing would be lost, calls `proceed` at once. For `staying`, see ClosingLoss::of().
void confirmLoss(QWidget *window, const QList<SessionView *> &views, const QList<SessionView *> &staying,
                 const std::function<void()> &proceed);

} // namespace etcdscope
