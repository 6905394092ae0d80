// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdcluster.h"
#include "tests/support/otherclient.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"

#include <memory>

namespace etcdscope {

/// A window with Keys in front, and Cluster behind it.
class ClusterFixture
{
protected:
    void open(SessionSettings settings)
    {
        settings.api = Profile::ApiChoice::V3;
        w.reset();
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), clusterWorkspace()}, settings);
        ETCDSCOPE_SOON(state().isListed && std::ranges::count(state().members, MemberState::Reach::Asking,
                                                              &MemberState::reach) == 0);
    }
    [[nodiscard]] const ClusterState &state() const
    {
        return w->view->findChild<ClusterWorkspace *>()->state();
    }
    [[nodiscard]] Link &link() const { return *w->view->session().firstLink(); }
    /// The word on the tab; empty if there is none.
    [[nodiscard]] QString tabWord() const
    {
        const auto *const word = w->part<QAbstractButton>("window.tabAlert");
        return word ? word->text() : QString();
    }
    /// Adds root and ada, who may read and write below "/". Both have the password "pw".
    static void enableAuthentication(const EtcdServer &server)
    {
        for (const char *command :
             {"user add root:pw", "user grant-role root root", "user add ada:pw", "role add all",
              "role grant-permission all --prefix readwrite /", "user grant-role ada all", "auth enable"})
            server.etcdctl(QByteArray(command).split(' '));
    }

    std::unique_ptr<DrivenWindow> w;
};

} // namespace etcdscope
