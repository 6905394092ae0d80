// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/login.h"
#include "core/connections/profiles/profile.h"

#include <QString>
#include <QUuid>

namespace etcdscope {

/// Everything that is needed to open a session. Contains secrets, so it is never written to a file.
struct SessionSettings : ConnectionOptions
{
    EndpointSet endpoints = {};
    /// Tried after `endpoints`, unless only v3 is wanted; see olderEndpoints().
    QList<QUrl> olderEndpoints = {};
    QString keyPassphrase = {}; ///< passphrase of the client key in `tls`
    Login login = {};
    QString proxyPassword = {};
    bool quorumReads = false; ///< see Session::setQuorumReads()
    QUuid profile = {};       ///< null = opened by its address, without a profile
    bool loadsKeys = true;    ///< false = opening only asks for the status of the cluster
    bool isTemporary = false; ///< the cluster is deleted when the session ends, so nothing of it is kept
};

} // namespace etcdscope
