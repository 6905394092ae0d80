// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/srvlookup.h"
#include "core/client/net/redirects.h"
#include "core/client/net/tls/tlssettings.h"
#include "core/client/net/transport.h"
#include "core/client/tunnel/tunnelsettings.h"
#include "core/connections/profiles/environment.h"
#include "core/keys/feed/loadmode.h"

#include <QByteArrayList>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace etcdscope {

/// DNS SRV records of a domain, as a source of further endpoints.
struct SrvLookupSettings
{
    QString domain;      ///< empty = no SRV look-up
    QString serviceName; ///< as etcd's --discovery-srv-name: `_etcd-client-<serviceName>._tcp`
    SrvScheme scheme = SrvScheme::AsNamed; ///< see srvSchemeOf()

    bool operator==(const SrvLookupSettings &) const = default;
};

struct ProxySettings
{
    enum class Kind { System, None, Http, Socks5 };

    Kind kind = Kind::System;
    QString host;
    int port = 0;
    QString user; ///< for its password see SecretStore

    bool operator==(const ProxySettings &) const = default;
};

/// The settings that a Profile stores and a session uses in the same form.
struct ConnectionOptions
{
    enum class ApiChoice { Auto, V3, V2 };

    QString name = {}; ///< empty = the first endpoint
    ApiChoice api = ApiChoice::Auto;
    Transport transport = Transport::Auto;
    QString basePath = {};      ///< put before every HTTP path ("/etcd"): v2, gateway, version, health
    QString versionPrefix = {}; ///< replaces "/v2", as in python-etcd; empty = "/v2"
    Redirects redirects = Redirects::SameEndpoints;

    QByteArrayList prefixes = {}; ///< only keys that start with one of these; empty = all the user may see
    char separator = '/';         ///< only for the v3 API; v2 has real directories
    LoadMode loadMode = LoadMode::Everything;

    TlsSettings tls = {};
    ProxySettings proxy = {};
    TunnelSettings tunnel = {}; ///< if set, all connections go through it, and `proxy` is not used

    Environment environment = {};
    bool readOnly = false;       ///< the initial state; see Session::setReadOnly()
    int connectTimeout = 10'000; ///< milliseconds for one attempt at one endpoint
    int callTimeout = 10'000;    ///< milliseconds for one small call
    bool compression = true;     ///< compress on a slow link, which costs the server CPU time
    /// Save drafts, journal and key names on disk (0600). False in a new production profile.
    bool keepWork = true;
    bool keepSecrets = false; ///< that work may have the values of Kubernetes Secrets
    /// Without `keepWork`, save the journal alone, and only if a keychain can encrypt it.
    bool keepHistory = false;
    bool keepVisits = true; ///< save the cluster ID, revision and time of recent visits

    /// The address comes from an imported file or a link, and the user has not saved the profile since. Such
    /// an address gets only secrets that the user typed for this profile.
    bool isFromOthers = false;

    bool operator==(const ConnectionOptions &) const = default;
};

/// Everything that is saved about a cluster in order to open it again. A plain value without secrets:
/// passwords and passphrases are in a SecretStore under the profile's `id`, or the user is asked.
struct Profile : ConnectionOptions
{
    enum class SecretKeeping {
        Keychain, ///< in the desktop's keychain
        ThisRun,  ///< in memory until the program ends
        AskEachTime,
    };

    QUuid id;              ///< never null in a ProfileStore, and unique there
    QStringList folder;    ///< names of the folders, outermost first; empty = not in a folder
    QStringList endpoints; ///< as typed; EndpointSet parses them
    SrvLookupSettings srv;
    QString user;           ///< empty = none
    bool usesToken = false; ///< sign in with a given token, SecretKind::Token; `user` is then not used
    SecretKeeping secretKeeping = SecretKeeping::Keychain;
    bool autoOpen = false; ///< open when the program starts

    bool operator==(const Profile &) const = default;
};

} // namespace etcdscope
