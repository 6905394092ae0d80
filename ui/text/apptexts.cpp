// SPDX-License-Identifier: Apache-2.0
#include "ui/text/apptexts.h"

#include "core/apps/definitions/definitionparser.h"

#include <QCoreApplication>
#include <QDir>

namespace etcdscope {

/// The texts of resources/apps, for lupdate. ProblemText::appText() translates them.
// NOLINTBEGIN(bugprone-suspicious-missing-comma): a few sentences are longer than a line
[[maybe_unused]] static const char *const builtInAppTexts[] = {
    QT_TRANSLATE_NOOP("AppText", "Address"),
    QT_TRANSLATE_NOOP("AppText", "Certificate"),
    QT_TRANSLATE_NOOP("AppText", "Certificates"),
    QT_TRANSLATE_NOOP("AppText", "Consumer"),
    QT_TRANSLATE_NOOP("AppText", "Consumer group"),
    QT_TRANSLATE_NOOP("AppText", "Consumers"),
    QT_TRANSLATE_NOOP("AppText", "Entry Points"),
    QT_TRANSLATE_NOOP("AppText", "Expires"),
    QT_TRANSLATE_NOOP("AppText", "Group"),
    QT_TRANSLATE_NOOP("AppText", "Host"),
    QT_TRANSLATE_NOOP("AppText", "Instance"),
    QT_TRANSLATE_NOOP("AppText", "Instances"),
    QT_TRANSLATE_NOOP("AppText", "Lag (Bytes)"),
    QT_TRANSLATE_NOOP("AppText", "Leader"),
    QT_TRANSLATE_NOOP("AppText", "Member"),
    QT_TRANSLATE_NOOP("AppText", "Members"),
    QT_TRANSLATE_NOOP("AppText", "Middleware"),
    QT_TRANSLATE_NOOP("AppText", "Middlewares"),
    QT_TRANSLATE_NOOP("AppText", "Name"),
    QT_TRANSLATE_NOOP("AppText", "Nodes"),
    QT_TRANSLATE_NOOP("AppText", "Pending Restart"),
    QT_TRANSLATE_NOOP("AppText", "Plugin configuration"),
    QT_TRANSLATE_NOOP("AppText", "Plugins"),
    QT_TRANSLATE_NOOP("AppText", "Port"),
    QT_TRANSLATE_NOOP("AppText", "Priority"),
    QT_TRANSLATE_NOOP("AppText", "Proto"),
    QT_TRANSLATE_NOOP("AppText", "Record"),
    QT_TRANSLATE_NOOP("AppText", "Record TTL"),
    QT_TRANSLATE_NOOP("AppText", "Records"),
    QT_TRANSLATE_NOOP("AppText", "Role"),
    QT_TRANSLATE_NOOP("AppText", "Route"),
    QT_TRANSLATE_NOOP("AppText", "Router"),
    QT_TRANSLATE_NOOP("AppText", "Routers"),
    QT_TRANSLATE_NOOP("AppText", "Routes"),
    QT_TRANSLATE_NOOP("AppText", "Rule"),
    QT_TRANSLATE_NOOP("AppText", "Servers"),
    QT_TRANSLATE_NOOP("AppText", "Service"),
    QT_TRANSLATE_NOOP("AppText", "Services"),
    QT_TRANSLATE_NOOP("AppText", "Stream route"),
    QT_TRANSLATE_NOOP("AppText", "State"),
    QT_TRANSLATE_NOOP("AppText", "Enabled"),
    QT_TRANSLATE_NOOP("AppText", "TCP Routers"),
    QT_TRANSLATE_NOOP("AppText", "TCP Services"),
    QT_TRANSLATE_NOOP("AppText", "TTL"),
    QT_TRANSLATE_NOOP("AppText", "Target"),
    QT_TRANSLATE_NOOP("AppText", "Timeline"),
    QT_TRANSLATE_NOOP("AppText", "Type"),
    QT_TRANSLATE_NOOP("AppText", "UDP Routers"),
    QT_TRANSLATE_NOOP("AppText", "UDP Services"),
    QT_TRANSLATE_NOOP("AppText", "URI"),
    QT_TRANSLATE_NOOP("AppText", "Upstream"),
    QT_TRANSLATE_NOOP("AppText", "Upstreams"),
    QT_TRANSLATE_NOOP("AppText", "Used By"),
    QT_TRANSLATE_NOOP("AppText", "Version"),
    QT_TRANSLATE_NOOP("AppText", "A host cannot contain whitespace."),
    QT_TRANSLATE_NOOP("AppText", "A route needs either uri or uris."),
    QT_TRANSLATE_NOOP("AppText", "A route needs upstream, upstream_id, service_id, plugins or script."),
    QT_TRANSLATE_NOOP(
        "AppText", "A rule has the form Matcher(`value`), with backticks around each argument. No argument "
                   "may be empty. Join matchers with && or ||, and break a line only after these."),
    QT_TRANSLATE_NOOP("AppText", "The rule has an unknown matcher. Use Host, HostRegexp, Path, PathPrefix, "
                                 "PathRegexp, Method, Header, HeaderRegexp, Query, QueryRegexp or ClientIP."),
    QT_TRANSLATE_NOOP("AppText",
                      "The rule has an unknown matcher. With ruleSyntax v2, use Host, HostHeader, "
                      "HostRegexp, Path, PathPrefix, Method, Headers, HeadersRegexp, Query or ClientIP."),
    QT_TRANSLATE_NOOP("AppText",
                      "The rule has an unknown matcher. Use HostSNI, HostSNIRegexp, ClientIP or ALPN."),
    QT_TRANSLATE_NOOP(
        "AppText",
        "A matcher has too many arguments. Repeat it for each value, joined by ||, or set ruleSyntax to v2."),
    QT_TRANSLATE_NOOP("AppText", "Header and HeaderRegexp take a name and a value."),
    QT_TRANSLATE_NOOP(
        "AppText", "With ruleSyntax v2, Headers, HeadersRegexp and Query take pairs of a name and a value."),
    QT_TRANSLATE_NOOP("AppText", "A path in the rule must begin with a slash."),
    QT_TRANSLATE_NOOP("AppText",
                      "A host in the rule must be ASCII. Write an international name in Punycode."),
    QT_TRANSLATE_NOOP("AppText", "ClientIP takes an IP address or a CIDR range, such as 192.0.2.0/24."),
    QT_TRANSLATE_NOOP(
        "AppText",
        "A regular expression in the rule is not valid in Go, which has no lookarounds or backreferences."),
    QT_TRANSLATE_NOOP(
        "AppText",
        "HostSNI takes * or an ASCII host name. Unless ruleSyntax is v2, the name may begin with “*.”."),
    QT_TRANSLATE_NOOP("AppText", "HostSNI with a host name needs TLS. Set tls to true, or use HostSNI(`*`)."),
    QT_TRANSLATE_NOOP("AppText", "The protocol acme-tls/1 is reserved for Traefik itself."),
    QT_TRANSLATE_NOOP("AppText", "A running instance does not register again while its lease lives."),
    QT_TRANSLATE_NOOP(
        "AppText", "Since go-zero 1.9.0, a running instance registers again at once. Older versions do not."),
    QT_TRANSLATE_NOOP("AppText", "A server's URL has the form http://host:port."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 401 to requests without credentials."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 404 for the route."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 502 for the route."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 502 for the routes of this upstream."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 503 for the consumer."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 503 for the route."),
    QT_TRANSLATE_NOOP("AppText", "APISIX answers 503 for the route, unless a global rule handles it."),
    QT_TRANSLATE_NOOP("AppText", "APISIX does not transcode the requests."),
    QT_TRANSLATE_NOOP("AppText", "APISIX fails the requests that this rule of traffic-split matches."),
    QT_TRANSLATE_NOOP("AppText", "APISIX keeps the old value until it restarts, and then drops it."),
    QT_TRANSLATE_NOOP("AppText", "An address has the form host:port."),
    QT_TRANSLATE_NOOP("AppText", "A description has at most 256 characters."),
    QT_TRANSLATE_NOOP("AppText", "A host is a name or an address, without a scheme, a path or whitespace."),
    QT_TRANSLATE_NOOP("AppText", "A label has 1 to 256 characters and no whitespace."),
    QT_TRANSLATE_NOOP("AppText", "A name has 1 to 256 characters."),
    QT_TRANSLATE_NOOP("AppText", "A route takes either host or hosts."),
    QT_TRANSLATE_NOOP("AppText", "A route takes either remote_addr or remote_addrs."),
    QT_TRANSLATE_NOOP("AppText", "A route with a script takes neither plugins nor plugin_config_id."),
    QT_TRANSLATE_NOOP("AppText", "A timeout must be above 0."),
    QT_TRANSLATE_NOOP("AppText", "An ID has up to 64 letters, digits, dots, hyphens and underscores."),
    QT_TRANSLATE_NOOP("AppText", "An upstream needs either nodes, or service_name with discovery_type."),
    QT_TRANSLATE_NOOP("AppText", "If it stays there, it needs pg_rewind or patronictl reinit."),
    QT_TRANSLATE_NOOP("AppText", "It cannot take over."),
    QT_TRANSLATE_NOOP("AppText", "No member may be the primary until one is elected."),
    QT_TRANSLATE_NOOP("AppText", "No replica could take over."),
    QT_TRANSLATE_NOOP("AppText", "Patroni is stopped on every node, or cannot reach etcd."),
    QT_TRANSLATE_NOOP("AppText", "The cluster has no leader."),
    QT_TRANSLATE_NOOP("AppText", "The cluster has no members."),
    QT_TRANSLATE_NOOP("AppText", "The cluster is paused."),
    QT_TRANSLATE_NOOP("AppText", "The replica is on an older timeline than the leader."),
    QT_TRANSLATE_NOOP("AppText", "The replica lags by more than maximum_lag_on_failover."),
    QT_TRANSLATE_NOOP("AppText", "The value must be an IP address or a CIDR range."),
    QT_TRANSLATE_NOOP("AppText", "There is no automatic failover if the primary fails."),
    QT_TRANSLATE_NOOP("AppText", "There is no automatic failover until patronictl resume."),
    QT_TRANSLATE_NOOP("AppText", "filter_func must begin with the word function."),
    QT_TRANSLATE_NOOP("AppText", "tls takes either client_cert with client_key, or client_cert_id."),
    QT_TRANSLATE_NOOP(
        "AppText",
        "Before Patroni 3.2, the primary can keep losing its leadership. Later versions use other values."),
    QT_TRANSLATE_NOOP("AppText", "Clients can no longer look up this service."),
    QT_TRANSLATE_NOOP("AppText", "Clients cannot reach the instance."),
    QT_TRANSLATE_NOOP("AppText", "Clients leave the instance out."),
    QT_TRANSLATE_NOOP("AppText", "Clients skip the entry, and running clients keep the old address."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS answers SERVFAIL for this name and the names above it."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS answers with a CNAME that leads nowhere."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS answers with those records instead."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS serves the record only for the names above that folder."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS gives an empty answer."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS ignores the field."),
    QT_TRANSLATE_NOOP("AppText", "It stays after its process has ended."),
    QT_TRANSLATE_NOOP("AppText", "Keys below this record hide it."),
    QT_TRANSLATE_NOOP("AppText", "Patroni does not apply this change."),
    QT_TRANSLATE_NOOP("AppText", "Patroni ignores bootstrap in this key."),
    QT_TRANSLATE_NOOP("AppText", "Move the settings below bootstrap.dcs to the top of this value."),
    QT_TRANSLATE_NOOP(
        "AppText",
        "Patroni ignores scope, namespace, name, restapi, ctl, etcd, etcd3, watchdog and tags in this key."),
    QT_TRANSLATE_NOOP("AppText", "Patroni ignores listen, connect_address, proxy_address, data_dir, "
                                 "config_dir, pgpass and authentication below postgresql in this key."),
    QT_TRANSLATE_NOOP("AppText", "Set them in each member's configuration file."),
    QT_TRANSLATE_NOOP("AppText", "Patroni then writes its configuration anew, from what the leader has."),
    QT_TRANSLATE_NOOP("AppText", "Patroni treats the setting as absent."),
    QT_TRANSLATE_NOOP("AppText", "The entry has no lease."),
    QT_TRANSLATE_NOOP("AppText", "A folder of the key has a capital letter."),
    QT_TRANSLATE_NOOP("AppText", "The minimums are 20 for ttl, 1 for loop_wait and 3 for retry_timeout."),
    QT_TRANSLATE_NOOP("AppText", "The name differs from the service's folder."),
    QT_TRANSLATE_NOOP("AppText", "The record has neither a host nor a text."),
    QT_TRANSLATE_NOOP("AppText", "The route has no upstream and no plugin, also not through a service."),
    QT_TRANSLATE_NOOP("AppText", "The router has no service."),
    QT_TRANSLATE_NOOP("AppText", "The routers of this middleware fail."),
    QT_TRANSLATE_NOOP("AppText", "The routers of this service fail."),
    QT_TRANSLATE_NOOP("AppText", "The value must be a number of seconds, without a unit."),
    QT_TRANSLATE_NOOP("AppText",
                      "This is PostgreSQL's system ID. Another number stops every member and its database."),
    QT_TRANSLATE_NOOP(
        "AppText", "This is PostgreSQL's system ID. Without a leader, a member may create an empty cluster."),
    QT_TRANSLATE_NOOP(
        "AppText",
        "This is the leader key. Changing it can cause a failover, and stops the primary at once."),
    QT_TRANSLATE_NOOP("AppText", "This is the leader key. Deleting it can cause a failover."),
    QT_TRANSLATE_NOOP("AppText", "This key schedules a switchover."),
    QT_TRANSLATE_NOOP("AppText", "Traefik answers 404 for the router."),
    QT_TRANSLATE_NOOP("AppText", "Traefik does not read keys that begin with a slash."),
    QT_TRANSLATE_NOOP("AppText", "It never sees the router, unless a proxy adds this prefix as a namespace."),
    QT_TRANSLATE_NOOP("AppText", "CoreDNS only reads keys that begin with a slash."),
    QT_TRANSLATE_NOOP("AppText", "It never sees the record."),
    QT_TRANSLATE_NOOP("AppText", "Patroni only reads keys that begin with a slash."),
    QT_TRANSLATE_NOOP("AppText", "It never sees this cluster."),
    QT_TRANSLATE_NOOP("AppText", "Traefik drops the router."),
    QT_TRANSLATE_NOOP("AppText", "Traefik has no setting with this name."),
    QT_TRANSLATE_NOOP("AppText", "Traefik rejects the whole configuration."),
    QT_TRANSLATE_NOOP("AppText", "ttl must be at least loop_wait + 2 × retry_timeout.")};
// NOLINTEND(bugprone-suspicious-missing-comma)

QString skippedDefinitionText(const DefinitionError &error)
{
    const QString file = QDir::toNativeSeparators(error.file);
    return error.line > 0
               ? QCoreApplication::translate("AppText", "The app definition %1 was skipped. Line %2: %3")
                     .arg(file, QString::number(error.line), error.message)
               : QCoreApplication::translate("AppText", "The app definition %1 was skipped: %2")
                     .arg(file, error.message);
}

} // namespace etcdscope
