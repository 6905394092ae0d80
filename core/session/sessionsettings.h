// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/net/endpointset.h"
#include "core/net/login.h"
#include "core/profiles/profile.h"

#include <QByteArrayList>
#include <QString>
#include <QUuid>

namespace etcdscope {

/// Everything that is needed to open a session. Contains secrets, so it is never written to a file.
struct SessionSettings
{
    QString name; ///< shown on the tab; empty = the endpoint
    EndpointSet endpoints;
    QList<QUrl> olderEndpoints =
        {}; ///< tried after `endpoints`, unless only v3 is wanted; see olderEndpoints()
    Profile::ApiChoice api = Profile::ApiChoice::Auto;
    QByteArrayList prefixes = {}; ///< only keys that start with one of these; empty = all the user may see
    char separator = '/';         ///< only for the v3 API; v2 has real directories
    Transport transport = Transport::Auto;
    QString basePath = {};      ///< as Profile::basePath
    QString versionPrefix = {}; ///< as Profile::versionPrefix
    Redirects redirects = Redirects::SameEndpoints;
    LoadMode loadMode = LoadMode::Everything;

    TlsSettings tls = {};
    QString keyPassphrase = {}; ///< passphrase of the client key in `tls`
    Login login = {};
    ProxySettings proxy = {};
    QString proxyPassword = {};
    TunnelSettings tunnel = {};  ///< if set, all connections go through it, and `proxy` is not used
    int connectTimeout = 10'000; ///< milliseconds for one attempt at one endpoint
    int callTimeout = 10'000;    ///< milliseconds for one small call
    bool compression = true;     ///< as Profile::compression
    Environment environment = {};
    bool readOnly = false;     ///< the initial state; see Session::setReadOnly()
    bool quorumReads = false;  ///< see Session::setQuorumReads()
    bool keepWork = true;      ///< whether drafts, journal and key names may be saved on disk
    bool keepSecrets = false;  ///< as Profile::keepSecrets
    bool keepHistory = false;  ///< as Profile::keepHistory
    bool keepVisits = true;    ///< as Profile::keepVisits
    QUuid profile = {};        ///< null = opened by its address, without a profile
    bool isFromOthers = false; ///< as Profile::isFromOthers
    bool loadsKeys = true;     ///< false = opening only asks for the status of the cluster
    bool isTemporary = false;  ///< the cluster is deleted when the session ends, so nothing of it is kept
};

} // namespace etcdscope
