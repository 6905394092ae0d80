// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/guard/writevalidation.h"
#include "core/values/validation/shape.h"
#include "core/values/validation/validator.h"
#include "tests/support/testclass.h"
#include "tests/unit/apps/appdumps.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::appdumps;
using namespace Qt::StringLiterals;

/// The built-in definitions on dumps of their apps. tests/integration/apps/agreement.py asks the real
/// programs.
class TestBuiltInApps : public QObject
{
    Q_OBJECT

    /// `effect` is a part of what some problem says that the app does.
    static void slip(const char *title, const char *name, const QByteArrayList &changes, const char *problems,
                     const char *effect = "")
    {
        QTest::addRow("%s: %s", name, title)
            << QByteArray(name) << changes << QString::fromUtf8(problems) << QString::fromUtf8(effect);
    }

    static void addPatroniSlips()
    {
        const char *const name = "patroni-healthy";
        slip("ttl below the sum", name, {"config~'ttl':30~'ttl':24"}, "config Rule ttl",
             "losing its leadership");
        slip("ttl equal to the sum", name, {"config~'ttl':30~'ttl':25"}, "");
        slip("ttl 3", name, {"config~'ttl':30~'ttl':3"}, "config Rule ttl");
        slip("default ttl", name, {"config={'loop_wait':11}"}, "config Rule");
        slip("below a minimum", name, {"config~'retry_timeout':10~'retry_timeout':2"}, "config Rule");
        slip("ttl with a unit", name, {"config~'ttl':30~'ttl':'30s'"}, "config BadForm ttl",
             "does not apply");
        slip("misspelled name", name, {"config~synchronous_mode~synchronus_mode"},
             "config UnknownField synchronus_mode synchronous_mode", "absent");
        slip("a newer setting", name, {"config~'ttl':30~'ttl':30,'log':{'level':'INFO'}"}, "");
        slip("the bootstrap section", name, {"config~'ttl':30~'ttl':30,'bootstrap':{'dcs':{'ttl':60}}"},
             "config Rule bootstrap", "bootstrap.dcs");
        slip("a local setting", name, {"config~'ttl':30~'ttl':30,'restapi':{'listen':':8008'}"},
             "config Rule", "configuration file");
        slip("a local setting of PostgreSQL", name, {"config={'postgresql':{'data_dir':'/srv/pg'}}"},
             "config Rule postgresql", "configuration file");
        slip("broken JSON", name, {"config~'ttl':30,~'ttl':30"}, "config syntax");
        slip("another leader", name, {"leader=pg2"}, "leader Warning", "failover");
        slip("a leader that is no member", name, {"leader=pg3"}, "leader Warning; leader MissingTarget pg3");
        slip("the same leader", name, {"leader=pg1"}, "");
        slip("deleted leader", name, {"-leader"}, "leader Warning", "failover");
        slip("another system id", name, {"initialize=7724546451954640982"}, "initialize Warning",
             "stops every member");
        slip("deleted system id", name, {"-initialize"}, "initialize Warning");
        slip("unknown standby", name, {"sync~pg2~pg2,pg9"}, "sync MissingTarget pg9");
        slip("unknown candidate", name, {"failover={'leader':'pg1','member':'pg9'}"},
             "failover Warning; failover MissingTarget pg9");
        slip("unknown name in failsafe", name, {"failsafe~'pg2'~'pg9'"}, "failsafe MissingTarget pg9");
        slip("deleted member", name, {"-members/pg1"}, "members/pg1 InUse pg1 failsafe,leader,sync");
    }

    static void addTraefikSlips()
    {
        const char *const name = "traefik";
        const char *const whole = "rejects the whole configuration";
        slip("unknown field", name, {"http/routers/shop/middleware/0=staff"},
             "http/routers/shop/middleware/0 UnknownField middleware middlewares", whole);
        slip("unknown field beside the right one", name, {"http/routers/api/middleware/1=staff"},
             "http/routers/api/middleware/1 UnknownField middleware middlewares", whole);
        slip("unknown folder", name, {"http/router/new/rule=Host(`a`)"}, "http/router/new/rule Rule", whole);
        slip("number with a line feed", name, {"http/routers/shop/priority=20\n"},
             "http/routers/shop/priority whitespace priority", whole);
        slip("yes", name, {"http/services/api-svc/loadBalancer/passHostHeader=yes"},
             "http/services/api-svc/loadBalancer/passHostHeader WrongType passHostHeader", whole);
        slip("missing service", name, {"http/routers/shop/service=shop-scv"},
             "http/routers/shop/service MissingTarget shop-scv shop-svc", "404");
        slip("missing service of etcd", name, {"http/routers/shop/service=cart@etcd"},
             "http/routers/shop/service MissingTarget cart");
        slip("another case of a name", name, {"http/routers/shop/service=Shop-svc"},
             "http/routers/shop/service MissingTarget Shop-svc shop-svc");
        slip("no service", name, {"-http/routers/shop/service"}, "http/routers/shop/entryPoints/0 Rule",
             "404");
        slip("missing middleware", name, {"http/routers/shop/middlewares/0=limit"},
             "http/routers/shop/middlewares/0 MissingTarget limit", "404");
        slip("missing middleware in a comma list", name, {"http/routers/shop/middlewares=staff,limit,x@file"},
             "http/routers/shop/middlewares MissingTarget limit");
        slip("blank after a name", name, {"http/routers/api/service=api-svc "},
             "http/routers/api/service whitespace service", "404");
        slip("line feed after url", name, {"http/services/api-svc/loadBalancer/servers/0/url~30730~30730\n"},
             "http/services/api-svc/loadBalancer/servers/0/url whitespace url", "routers of this service");
        slip("apostrophes", name, {"http/routers/shop/rule=Host(^shop.test^)"},
             "http/routers/shop/rule BadForm rule", "404");
        slip("deleted middleware", name, {"-http/middlewares/staff/"},
             "http/middlewares/staff/ InUse staff http/routers/admin/", "404");
        slip("renamed service", name, {"http/services/api-svc/>http/services/api/"},
             "http/services/api-svc/ InUse api-svc http/routers/api/");

        slip("line feed after rule", name, {"http/routers/shop/rule=Host(`shop.test`)\n"}, "");
        slip("a long rule", name,
             {"http/routers/shop/rule=(Host(`a`) || Host('b')) && !PathRegexp(`(x|^y^)`)"}, "");
        slip("a typo of the opposite option", name,
             {"http/middlewares/zip/compress/ncludedContentTypes/0=a/b"},
             "http/middlewares/zip/compress/ncludedContentTypes/0 UnknownField ncludedContentTypes "
             "includedContentTypes");
        slip("a named server", name, {"http/services/api-svc/loadBalancer/servers/left/url=http://a:1"}, "");
        slip("a named server with a bad URL", name, {"http/services/api-svc/loadBalancer/servers/left/url=a"},
             "http/services/api-svc/loadBalancer/servers/left/url BadForm url");
        slip("a UDP router without its service", name, {"udp/routers/dns/service=gone"},
             "udp/routers/dns/service MissingTarget gone", "drops the router");
        slip("a TCP router without a rule", name, {"tcp/routers/db/service=db@file"},
             "tcp/routers/db/service MissingField rule", "drops the router");
        slip("README", name, {"README=Ask Ann first."}, "");
        slip("the same provider", name, {"http/routers/shop/service=shop-svc@etcd"}, "");
        slip("other providers", name,
             {"http/routers/shop/service=api@internal", "http/routers/shop/middlewares/0=auth@file"}, "");
        slip("another case of a field", name,
             {"http/routers/shop/service>http/routers/shop/Service",
              "http/services/api-svc/LOADBALANCER/servers/0/weight=2"},
             "");
        slip("renamed service with its router", name,
             {"http/services/api-svc/>http/services/api/", "http/routers/api/service=api"}, "");
        slip("new service with its router", name,
             {"http/routers/cart/rule=Host(`cart.test`)", "http/routers/cart/service=cart",
              "http/services/cart/loadBalancer/servers/0/url=http://127.0.0.1:1"},
             "");
        slip("deleted service with its router", name, {"-http/services/api-svc/", "-http/routers/api/"}, "");
        slip("a part of a service", name, {"-http/services/api-svc/loadBalancer/passHostHeader"}, "");
        slip("beside an old problem", "traefik-broken", {"http/routers/shop/rule=Host(`a`)"}, "");
        slip("the old problem again", "traefik-broken", {"http/routers/shop/priority=30\n"},
             "(http/routers/shop/priority whitespace priority)");
    }

    static void addCoreDnsSlips()
    {
        const char *const name = "coredns";
        slip("broken JSON", name, {"test/shop/db~60}~60,}"}, "test/shop/db syntax", "SERVFAIL");
        slip("empty", name, {"test/shop/db="}, "test/shop/db syntax", "SERVFAIL");
        slip("ttl as a string", name, {"test/shop/db~60~'30'"}, "test/shop/db WrongType ttl", "SERVFAIL");
        slip("negative ttl", name, {"test/shop/db~60~-1"}, "test/shop/db TooSmall ttl", "SERVFAIL");
        slip("misspelled host", name, {"test/shop/db~host~hots"},
             "test/shop/db UnknownField hots host; test/shop/db Rule", "empty answer");
        slip("blank after the address", name, {"test/shop/db~.20~.20 "}, "test/shop/db whitespace host",
             "CNAME");
        slip("hidden record", name, {"test/shop/db/replica={'host':'192.0.2.21'}"}, "test/shop/db Rule",
             "instead");
        slip("capital letter", name, {"test/shop/Web/x1={'host':'192.0.2.21'}"}, "test/shop/Web/x1 Rule",
             "names above");
        slip("capital letter in an ID", name, {"test/shop/www/3F={'host':'192.0.2.21'}"}, "");
        slip("deleted target", name, {"-test/shop/db"},
             "test/shop/db InUse db.shop.test. arpa/in-addr/192/0/2/20,test/shop/_tcp/_pg/a,test/shop/mail");
        slip("deleted folder of a name", name, {"-test/shop/www/"},
             "test/shop/www/x1 InUse www.shop.test test/shop/store");

        slip("one of two addresses", name, {"-test/shop/www/x1"}, "");
        slip("last line feed", name, {"test/shop/db~60}~60}\n"}, "");
        slip("unknown field", name, {"test/shop/db~'ttl'~'owner':'ann','ttl'"}, "");
        slip("capital in a field", name, {"test/shop/db~host~Host"}, "");
        slip("a name outside the zone", name, {"test/shop/cdn={'host':'cdn.example.org'}"}, "");
    }

    static void addApisixPluginSlips()
    {
        const char *const name = "invented-apisix";
        const auto splitTo = [](const QByteArray &upstream) -> QByteArray {
            return "'plugins':{'traffic-split':{'rules':[{'weighted_upstreams':[{'weight':9},{" + upstream +
                   "}]}]}}";
        };
        for (const QByteArray &key :
             QByteArrayList{"services/s", "consumers/eve", "plugin_configs/p", "consumer_groups/g",
                            "global_rules/g", "stream_routes/1"}) {
            slip(QByteArray("split in " + key).constData(), name,
                 {key + "={" + splitTo("'upstream_id':'gone'") + '}'},
                 QByteArray(key + " MissingTarget gone").constData(), "traffic-split");
        }
        const auto route = [](const QByteArray &members) -> QByteArray {
            return "routes/4={'uri':'/a','upstream_id':1," + members + '}';
        };
        slip("split to a missing upstream", name, {route(splitTo("'upstream_id':7"))},
             "routes/4 MissingTarget 7");
        slip("split to an upstream", name, {route(splitTo("'upstream_id':1"))}, "");
        slip("split to an inline upstream", name, {route(splitTo("'upstream':{'nodes':{'a:80':1}}"))}, "");
        const QByteArray transcoding = route("'plugins':{'grpc-transcode':{'proto_id':'p','service':'a.B'}}");
        slip("missing proto", name, {transcoding}, "routes/4 MissingTarget p", "transcode");
        slip("a proto", name, {transcoding, "protos/p={'content':''}"}, "");
        slip("missing anonymous consumer", name,
             {route("'plugins':{'key-auth':{'anonymous_consumer':'guest'}}")}, "routes/4 MissingTarget guest",
             "401");
        slip("missing anonymous consumer of several", name,
             {route(
                 "'plugins':{'multi-auth':{'auth_plugins':[{'jwt-auth':{'anonymous_consumer':'guest'}}]}}")},
             "routes/4 MissingTarget guest");
        slip("missing client certificate", name, {"upstreams/2={'nodes':[],'tls':{'client_cert_id':'c'}}"},
             "upstreams/2 MissingTarget c", "502");
        slip("an inline client certificate", name,
             {"upstreams/2={'nodes':[],'tls':{'client_cert':'c','client_key':'k','verify':true}}"}, "");
        slip("missing superior route", name,
             {"stream_routes/1={'protocol':{'name':'redis','superior_id':2}}"},
             "stream_routes/1 MissingTarget 2");
    }

    static void addOtherSlips()
    {
        const char *const name = "invented-apisix";
        slip("missing upstream", name, {"routes/2~'upstream_id':1~'upstream_id':2"},
             "routes/2 MissingTarget 2", "502");
        slip("missing service", name, {"routes/4={'uri':'/a','service_id':'s'}"}, "routes/4 MissingTarget s",
             "404");
        slip("missing plugins", name, {"routes/4={'uri':'/a','upstream_id':1,'plugin_config_id':7}"},
             "routes/4 MissingTarget 7", "503");
        slip("missing group", name, {"consumers/eve={'username':'eve','group_id':'g'}"},
             "consumers/eve MissingTarget g", "503");
        slip("deleted upstream", name, {"-upstreams/1"}, "upstreams/1 InUse 1 routes/1,routes/2", "502");
        slip("misspelled field", name, {"routes/1~'name'~'nmae'"}, "routes/1 UnknownField nmae name",
             "restarts");
        slip("uri and uris", name, {"routes/1~'uri'~'uris':['/b'],'uri'"}, "routes/1 Rule");
        slip("no nodes", name, {"upstreams/2={'service_name':'a'}"}, "upstreams/2 Rule");
        slip("discovery", name, {"upstreams/2={'service_name':'a','discovery_type':'dns'}"}, "");
        slip("nothing but a uri", name, {"routes/4={'uri':'/a'}"}, "routes/4 Rule", "restarts");
        slip("no upstream", name, {"routes/4={'uri':'/a','plugins':{}}"}, "routes/4 Rule", "503");
        slip("a plugin answers", name, {"routes/4={'uri':'/a','plugins':{'redirect':{'uri':'/b'}}}"}, "");
        const QByteArray ofService = "routes/4={'uri':'/a','service_id':'s'}";
        slip("no upstream in the service", name, {ofService, "services/s={'id':'s'}"}, "routes/4 Rule",
             "503");
        slip("upstream of the service", name, {ofService, "services/s={'upstream_id':1}"}, "");
        slip("inline upstream of the service", name, {ofService, "services/s={'upstream':{'nodes':[]}}"}, "");
        slip("plugin of the service", name, {ofService, "services/s={'plugins':{'mocking':{}}}"}, "");
        slip("inline upstream", name, {"routes/4={'uri':'/a','upstream':{'nodes':{'a:80':1}}}"}, "");
        slip("inline typo", name, {"routes/4={'uri':'/a','upstream':{'node':{'a:80':1}}}"},
             "routes/4 UnknownField node nodes; routes/4 Rule upstream");
        slip("no nodes in a service", name, {"services/s={'upstream':{'type':'chash'}}"},
             "services/s Rule upstream");
        slip("no nodes in a stream route", name, {"stream_routes/1={'upstream':{}}"},
             "stream_routes/1 Rule upstream");
        slip("the missing upstream", name, {"upstreams/9={'nodes':{'192.0.2.9:80':1}}"}, "");

        slip("broken JSON", "invented-kratos", {"cart/c1~]}~]"}, "cart/c1 syntax", "look up this service");
        slip("number in metadata", "invented-kratos", {"cart/c1~'10'~10"}, "cart/c1 WrongType weight");
        slip("another name", "invented-kratos", {"cart/c1~'cart'~'basket'"}, "cart/c1 Rule name",
             "leave the instance out");
        slip("a name with a slash", "invented-kratos", {"cart/c1~'cart'~'microservices/cart'"}, "");
        slip("deleted", "invented-kratos", {"-cart/c1"}, "cart/c1 Warning", "does not register again");
        slip("broken JSON", "invented-gomicro", {"mail/mail-1~}]}~}]"}, "mail/mail-1 syntax");
        slip("number in metadata", "invented-gomicro", {"mail/mail-1~{}~{'weight':10}"},
             "mail/mail-1 WrongType weight");
        slip("deleted", "invented-gomicro", {"-mail/mail-1"}, "mail/mail-1 Warning",
             "does not register again");
        slip("no lease", "invented-gozero", {"7=192.0.2.7:9000"}, "7 Rule", "stays");
        slip("no port", "invented-gozero", {"5003959604854900229=192.0.2.1"}, "5003959604854900229 BadForm");
        slip("deleted", "invented-gozero", {"-5003959604854900229"}, "5003959604854900229 Warning",
             "Since go-zero 1.9.0");
        slip("broken JSON", "invented-endpoints", {"192.0.2.1:9000~null}~null"}, "192.0.2.1:9000 syntax",
             "old address");
        slip("no lease", "invented-endpoints", {"b={'Op':0,'Addr':'192.0.2.7:1'}"}, "");
    }

private slots:
    void recognizesByShape_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("root");
        QTest::addColumn<QString>("app");
        const auto row = [](const char *name, const char *root, const char *app) {
            QTest::newRow(name) << QByteArray(name) << QByteArray(root) << QString::fromLatin1(app);
        };
        row("patroni-healthy", "/service/orders/", "Patroni");
        row("traefik-broken", "traefik/", "Traefik");
        row("coredns-broken", "/skydns/", "CoreDNS");
        row("invented-apisix", "/apisix/", "APISIX");
        row("invented-kratos", "/microservices/", "Kratos");
        row("invented-gomicro", "/micro/registry/", "go-micro");
        row("invented-gozero", "user.rpc/", "go-zero");
        row("invented-endpoints", "grpc/pay/", "etcd naming");
    }

    void recognizesByShape()
    {
        QFETCH(const QByteArray, name);
        QFETCH(const QByteArray, root);
        QFETCH(const QString, app);
        for (const QByteArray &prefix : {root, "x/"_ba, "/prod/eu/edge/"_ba}) {
            std::vector<Entry> entries = dump("invented-config");
            for (Entry &entry : dump(name.constData())) {
                entry.key.replace(0, root.size(), prefix);
                entries.push_back(std::move(entry));
            }
            std::ranges::sort(entries, std::less(), &Entry::key);
            const QList<AppInstallation> found = recognizeApps(entries, builtInDefinitions());
            QCOMPARE(found.size(), 1);
            QCOMPARE(found.first().root, prefix);
            QCOMPARE(found.first().definition->name, app);
        }
    }

    void similarKeysAreNoApp()
    {
        std::vector<Entry> entries = dump("invented-config");
        entries.push_back({"/config/test/db/primary", quoted("{'host':'db.test','port':5432}")});
        entries.push_back({"/jobs/config", "{}"});
        entries.push_back({"/jobs/initialize", "true"});
        entries.push_back({"/ports/1", "db.test:5432"});
        entries.push_back({"/web/routes/"});
        entries.push_back({"/web/upstreams/"});
        std::ranges::sort(entries, std::less(), &Entry::key);
        QCOMPARE(recognizeApps(entries, builtInDefinitions()).size(), 0);
    }

    void dumpsHaveTheirProblems_data()
    {
        QTest::addColumn<QString>("problems");
        for (const char *healthy :
             {"patroni-healthy", "patroni-after-failover", "patroni-paused", "patroni-switchover-planned",
              "traefik", "coredns", "invented-gomicro", "invented-endpoints"})
            QTest::newRow(healthy) << QString();
        QTest::newRow("traefik-broken")
            << u"http/routers/api/service whitespace service; http/routers/shop/priority whitespace priority"_s;
        QTest::newRow("coredns-broken") << u"test/shop/www/x3 syntax; test/shop/www/x4 WrongType ttl; "
                                           "test/shop/www/x5 UnknownField hots host; test/shop/www/x5 Rule"_s;
        QTest::newRow("invented-apisix") << u"routes/3 MissingTarget 9"_s;
        QTest::newRow("invented-kratos") << u"cart/c3 Rule"_s;
        QTest::newRow("invented-gozero") << u"5003959604854900241 Rule"_s;
    }

    void dumpsHaveTheirProblems() { QTEST(storedText(*analyzed(dump(QTest::currentDataTag()))), "problems"); }

    void anAppThatReadsNothingHasAProblem()
    {
        QCOMPARE(storedText(*analyzed({{"/traefik/http/routers/shop/rule", "Host(`a`)"},
                                       {"/traefik/http/routers/shop/service", "api@internal"}})),
                 u"http/routers/shop/rule Rule"_s);
        QCOMPARE(storedText(*analyzed({{"/traefik/tcp/routers/db/rule", "HostSNI(`*`)"},
                                       {"/traefik/tcp/routers/db/service", "db@file"}})),
                 u"tcp/routers/db/rule Rule"_s);
        QCOMPARE(storedText(*analyzed({{"/traefik/udp/routers/dns/service", "dns@file"}})),
                 u"udp/routers/dns/service Rule"_s);
        for (const char *const name : {"coredns", "patroni-healthy"}) {
            std::vector<Entry> entries = dump(name);
            for (Entry &entry : entries)
                entry.key.remove(0, 1);
            QVERIFY2(storedText(*analyzed(entries)).contains(u"Rule"), name);
        }
    }

    void anAppIsCheckedWithoutItsPlaceholders_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QString>("missing");
        QTest::addColumn<QString>("problems");
        const auto row = [](const char *name, const QString &missing, const QString &problems) {
            QTest::addRow("%s %s", name, qPrintable(missing)) << QByteArray(name) << missing << problems;
        };
        for (const QString &missing : {u"/routes/$"_s, u"/upstreams/$"_s, u"/$"_s})
            row("invented-apisix", missing, u"routes/3 MissingTarget 9"_s);
        row("patroni-healthy", u"/config$"_s, {});
        row("traefik", u"/rule$"_s, u"rule"_s);
    }
    void anAppIsCheckedWithoutItsPlaceholders()
    {
        QFETCH(const QByteArray, name);
        QFETCH(const QString, missing);
        QFETCH(const QString, problems);
        std::vector<Entry> entries = dump(name.constData());
        QVERIFY(std::erase_if(entries, [pattern = QRegularExpression(missing)](const Entry &entry) {
                    return QString::fromUtf8(entry.key).contains(pattern);
                }) > 0);
        QCOMPARE(recognizeApps(entries, builtInDefinitions()).size(), 1);
        const QString found = storedText(*analyzed(entries));
        QVERIFY2(found.contains(problems), qPrintable(found));
    }

    void keysOfAStoppedPatroniHaveNoProblem()
    {
        std::vector<Entry> entries = dump("patroni-switchover-planned");
        std::erase_if(entries, [](const Entry &entry) { return entry.lease != 0; });
        const SharedAnalysis analysis = analyzed(entries);
        QCOMPARE(analysis->installation.definition->name, u"Patroni"_s);
        QCOMPARE(storedText(*analysis), QString());
        QCOMPARE(judgedText(*analysis, {"config~'ttl':30~'ttl':40", "sync={'leader':'pg2'}"}), QString());
    }

    void patroniIsJudgedAsAWhole_data()
    {
        QTest::addColumn<QByteArrayList>("changes");
        QTest::addColumn<QString>("state");
        const auto row = [](const char *name, const QByteArrayList &changes, const char *state) {
            QTest::newRow(name) << changes << QString::fromLatin1(state);
        };
        const char *const alone = "No replica could take over.";
        const QByteArray behind = "status={'optime':950331840}";
        const QByteArray olderTimeline = "members/pg1~'timeline':1~'timeline':2";
        row("healthy", {}, "");
        row("stopped", {"-members/", "-leader"}, "The cluster has no members.");
        row("no leader", {"-leader"}, "The cluster has no leader.");
        row("paused", {"config~'ttl'~'pause':true,'ttl'"}, "The cluster is paused.");
        row("resumed", {"config~'ttl'~'pause':false,'ttl'"}, "");
        row("no replica", {"-members/pg2"}, alone);
        row("stopped replica", {"members/pg2~running~stopped"}, alone);
        row("lag", {behind}, alone);
        row("allowed lag", {behind, "config~1048576~1000000000"}, "");
        row("nofailover", {"members/pg2~'state'~'tags':{'nofailover':true},'state'"}, alone);
        row("priority 0", {"members/pg2~'state'~'tags':{'failover_priority':0},'state'"}, alone);
        row("older timeline", {olderTimeline}, "");
        row("checked timeline", {olderTimeline, "config~'ttl'~'check_timeline':true,'ttl'"}, alone);
        row("no synchronous standby", {"sync={'leader':'pg1','sync_standby':null}"}, alone);
    }

    void patroniIsJudgedAsAWhole()
    {
        QFETCH(const QByteArrayList, changes);
        const SharedAnalysis healthy = analyzed(dump("patroni-healthy"));
        const SharedAnalysis changed = withChanges(*healthy, changesOf(*healthy, changes), {});
        QStringList messages;
        for (const AppProblem &one : changed->folderProblems)
            messages += one.problem.app.detail;
        QTEST(messages.join(u' '), "state");
    }

    void aReplicaThatFallsBehindIsNamed()
    {
        const SharedAnalysis healthy = analyzed(dump("patroni-healthy"));
        const AppChanges changes =
            changesOf(*healthy, {"status={'optime':950331840}", "members/pg1~'timeline':1~'timeline':2"});
        QCOMPARE(storedText(*withChanges(*healthy, changes, {})),
                 u"members/pg2 Rule xlog_location; members/pg2 Rule timeline"_s);
    }

    void aFolderThatIsReadInPartIsNotJudged()
    {
        const SharedAnalysis part = analyzed(dump("patroni-healthy"), builtInDefinitions(), "members/");
        QVERIFY(part->folderProblems.empty());
        QVERIFY(!part->hasChecked("/service/orders/members/"));
    }

    void apisixObjectsFollowTheSchema_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QString>("problems");
        const auto route = [](const QByteArray &fields, const char *problem) {
            QTest::newRow(fields.constData())
                << QByteArray("routes/n={'uri':'/','upstream_id':1," + fields + '}')
                << (*problem != 0 ? u"routes/n %1"_s.arg(QLatin1String(problem)) : QString());
        };
        const auto upstream = [](const QByteArray &fields, const char *problem) {
            const QByteArray value =
                (fields.contains("'nodes'") ? "{" : "{'nodes':{'a:1':1},") + fields + '}';
            for (const QByteArray &key : {"upstreams/n"_ba, "services/n"_ba})
                QTest::newRow(QByteArray(key + fields).constData())
                    << QByteArray(key + '=' +
                                  (key.startsWith('u') ? value : QByteArray("{'upstream':" + value + '}')))
                    << (*problem != 0 ? u"%1 %2"_s.arg(QLatin1String(key), QLatin1String(problem))
                                      : QString());
        };
        route("'methods':['GET'],'hosts':['*.a.test'],'remote_addrs':['10.0.0.0/8','::1','192.0.2.1']", "");
        route("'timeout':{'connect':0.5,'send':6,'read':6},'labels':{'a':'b'},'id':'r-1'", "");
        route("'methods':['get']", "NotAllowed methods");
        route("'methods':'GET'", "WrongType methods");
        route("'host':'http://a.test'", "BadForm host");
        route("'host':'a','hosts':['b']", "Rule hosts");
        route("'remote_addr':'10.0.0.256'", "BadForm remote_addr");
        route("'remote_addr':'10.0.0.1','remote_addrs':['10.0.0.2']", "Rule remote_addrs");
        route("'timeout':{'connect':0,'send':6,'read':6}", "BadForm connect");
        route("'timeout':{'connect':1,'send':6}", "MissingField read");
        route("'enable_websocket':'true'", "WrongType enable_websocket");
        route("'labels':{'a':1}", "WrongType a");
        route("'filter_func':'return true'", "BadForm filter_func");
        route("'script':'local a = 1','plugins':{}", "Rule script");
        upstream("'warm_up_conf':{'slow_start_time_seconds':20,'min_weight_percent':25}", "");
        upstream("'nodes':[{'host':'a','port':80,'weight':1}],'type':'ewma'", "");
        upstream("'nodes':[{'host':'a','port':'80','weight':1}]", "WrongType port");
        upstream("'nodes':[{'host':'a','port':80}]", "MissingField weight");
        upstream("'nodes':['a:80']", "WrongType nodes[0]");
        upstream("'nodes':{'a:80':'1'}", "WrongType a:80");
        upstream("'scheme':'HTTP'", "NotAllowed scheme");
        upstream("'pass_host':'keep'", "NotAllowed pass_host");
        upstream("'retries':-1", "TooSmall retries");
        upstream("'checks':{'passive':{}}", "MissingField active");
        upstream("'checks':{'active':{'healthy':{'successes':0}}}", "TooSmall successes");
        upstream("'retires':1", "UnknownField retires retries");
    }

    void apisixObjectsFollowTheSchema()
    {
        QFETCH(const QByteArray, change);
        QTEST(judgedText(*analyzed(dump("invented-apisix")), {change}), "problems");
    }

    void aKnownNameIsNoTypo()
    {
        const QByteArray key = "/service/mill/config";
        const QByteArray stored = quoted("{'loop_wait':10,'synchronus_mode':true,'own':{'weight':1}}");
        const SharedAnalysis before =
            analyzed({{key, stored}, {"/service/mill/initialize", "7234567890123456789"}});
        const auto problemsOf = [&](const QByteArray &edit) {
            const AppChanges changes = changesOf(*before, {edit});
            AppProblems apps = problemsOfChanges(*before, changes, {});
            Problems found =
                takeProblems(apps, key, validate({changes.written[0].value, {.key = key}, stored}).problems);
            found.removeIf(
                [](const Problem &one) { return !one.isNew && one.kind == Problem::Kind::AppRule; });
            return found;
        };
        QVERIFY(problemsOf("config~synchronus~synchronous").isEmpty());
        QCOMPARE(problemsOf("config~weight~wieght").value(0).kind, Problem::Kind::NearMissName);
    }

    void aFieldOfALaterApisixFailsNothing()
    {
        const AppProblems found =
            judged(*analyzed(dump("invented-apisix")), {"upstreams/n={'nodes':{'a:1':1},'circuit':true}"});
        const Problems problems = found.at("/apisix/upstreams/n");
        QCOMPARE(problems.size(), 1);
        QVERIFY(!problems[0].interrupts());
        QCOMPARE(problems[0].app.detail, u"3.21"_s);
    }

    void slipsAreNamed_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArrayList>("changes");
        QTest::addColumn<QString>("problems");
        QTest::addColumn<QString>("effect");
        addPatroniSlips();
        addTraefikSlips();
        addCoreDnsSlips();
        addApisixPluginSlips();
        addOtherSlips();
    }

    void slipsAreNamed()
    {
        QFETCH(const QByteArray, name);
        QFETCH(const QByteArrayList, changes);
        QFETCH(const QString, effect);
        const SharedAnalysis before = analyzed(dump(name.constData()));
        const AppProblems found = judged(*before, changes);
        QTEST(textOf(found, before->installation.root), "problems");
        QString said;
        for (const auto &[key, problems] : found) {
            for (const Problem &problem : problems)
                said += problem.app.detail + problem.app.effect;
        }
        QVERIFY2(effect.isEmpty() || said.contains(effect), qPrintable(said));
    }

    /// Traefik 3.7.1 disables the routers that have a `message`, and serves the others.
    void rulesAreJudgedAsByTraefik_data()
    {
        QTest::addColumn<QByteArray>("router");
        QTest::addColumn<QByteArray>("syntax");
        QTest::addColumn<QByteArray>("rule");
        QTest::addColumn<QString>("message");
        const auto row = [](const char *protocol, const char *syntax, const char *rule, const char *message) {
            QTest::addRow("%s %s %s", protocol, syntax, rule)
                << QByteArray("traefik/"_ba + protocol + "/routers/r/") << QByteArray(syntax)
                << QByteArray(rule) << QString::fromUtf8(message);
        };
        row("http", "", "Host(`a`, `b`)", "too many");
        row("http", "v2", "Host(`a`, `b`)", "");
        row("http", "V2", "Host(`a`, `b`)", "too many");
        row("http", "", "Query(`a`, `b`, `c`)", "too many");
        row("http", "", "Query(`a`, `b`,) && Query(`a, b`)", "");
        row("http", "", "Hots(`a`)", "unknown matcher");
        row("http", "", "Host(`a`) && !(pathPrefix(`/`))", "unknown matcher");
        row("http", "", "HOST(`a`) || pathprefix(`/`) || Clientip(`::1`)", "");
        row("http", "", "HostSNI(`a`)", "unknown matcher");
        row("http", "", "Headers(`a`, `b`)", "unknown matcher");
        row("http", "v2", "Headers(`a`, `b`)", "");
        row("http", "v2", "Header(`a`, `b`)", "unknown matcher");
        row("http", "", "Header(`a`)", "a name and a value");
        row("http", "v2", "Query(`a=b`, `c`)", "pairs");
        row("http", "v2", "Query(`a=b`, `c`, `d`)", "");
        row("http", "", "Host(`a`) & Path(`/`)", "has the form");
        row("http", "", "Host(`a`) | Path(`/`)", "has the form");
        row("http", "", "Host(`a`) Path(`/`)", "has the form");
        row("http", "", "Host(`a`) &&", "has the form");
        row("http", "", "Host(`a`)\n&& Path(`/`)", "has the form");
        row("http", "", "Host()", "has the form");
        row("http", "", "Host(``)", "has the form");
        row("http", "", "PathRegexp(\"a\\.b\")", "has the form");
        row("http", "", "Host(`a`) &&\n  Path(`/`) // new", "");
        row("http", "", "PathPrefix(`api`)", "slash");
        row("http", "", "Host(`bücher.test`)", "ASCII");
        row("http", "", "ClientIP(`10.0.0.256`)", "CIDR");
        row("http", "v2", "ClientIP(`::1`, `10.0.0.0/33`)", "CIDR");
        row("http", "", "ClientIP(`2001:db8::/32`)", "");
        row("http", "", "HostRegexp(`*.shop.test`)", "regular expression");
        row("http", "", "PathRegexp(`^/(?!admin)`)", "regular expression");
        row("http", "", "PathRegexp(`(?i)^/api(/v[0-9]+)?\\.json$`)", "");
        row("tcp", "", "HostSNI(`*.shop.test`) && ALPN(`h2`)", "");
        row("tcp", "v2", "HostSNI(`*.shop.test`)", "host name");
        row("tcp", "", "HostSNI(`a`, `b`)", "too many");
        row("tcp", "v2", "HostSNI(`a`, `b`)", "");
        row("tcp", "", "Host(`a`)", "unknown matcher");
        row("tcp", "", "HostSNI(`a`) & ALPN(`h2`)", "has the form");
        row("tcp", "", "ClientIP(`db`)", "CIDR");
        row("tcp", "", "HostSNIRegexp(`(a`)", "regular expression");
        row("tcp", "", "ALPN(`acme-tls/1`)", "reserved");
    }

    void rulesAreJudgedAsByTraefik()
    {
        QFETCH(const QByteArray, router);
        QFETCH(const QByteArray, syntax);
        QFETCH(const QByteArray, rule);
        QFETCH(const QString, message);
        std::vector<Entry> entries{
            {router + "rule", rule}, {router + "service", "s@file"}, {router + "tls", "true"}};
        if (!syntax.isEmpty())
            entries.push_back({router + "rulesyntax", syntax});
        AppProblems found = problemsByKey(*analyzed(entries));
        const Problems problems = found[router + "rule"];
        QCOMPARE(found.size(), size_t(1));
        QCOMPARE(problems.size(), message.isEmpty() ? 0 : 1);
        QVERIFY2(problems.value(0).app.detail.contains(message), qPrintable(problems.value(0).app.detail));
    }

    void aLongRuleIsCheckedToItsEnd()
    {
        const SharedAnalysis before = analyzed(dump("traefik"));
        const QByteArray start = "http/routers/shop/rule=" + "Host(`www.shop.test`) || "_ba.repeated(2'000);
        QCOMPARE(judgedText(*before, {start + "Host(`a`)"}), QString());
        QCOMPARE(judgedText(*before, {start + "Host(`a`, `b`)"}), u"http/routers/shop/rule Rule rule"_s);
    }

    void aHostNameNeedsTlsInATcpRouter()
    {
        const SharedAnalysis before = analyzed(
            {{"traefik/tcp/routers/db/rule", "HostSNI(`*`)"}, {"traefik/tcp/routers/db/service", "db@file"}});
        const QByteArray named = "tcp/routers/db/rule=HostSNI(`db.test`)";
        QCOMPARE(storedText(*before), QString());
        QCOMPARE(judgedText(*before, {named}), u"tcp/routers/db/rule Rule rule"_s);
        QCOMPARE(judgedText(*before, {named, "tcp/routers/db/tls=false"}),
                 u"tcp/routers/db/rule Rule rule"_s);
        QCOMPARE(judgedText(*before, {named, "tcp/routers/db/tls/passthrough=true"}), QString());
    }

    void everyOptionOfTraefikIsKnown()
    {
        QFile file(dataPath(u"apps/traefik-options.txt"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArrayList options = file.readAll().simplified().split(' ');
        QVERIFY(options.size() > 300);
        const SharedAnalysis before = analyzed(dump("traefik"));
        // One at a time, because a name that is present is not suggested. 1 is valid in every type.
        for (const QByteArray &option : options) {
            const QString problems = judgedText(*before, {option + "=1"});
            QVERIFY2(!problems.contains(u"UnknownField") && !problems.contains(u"WrongType") &&
                         (option.contains("/routers/") || !problems.contains(u"Rule")),
                     qPrintable(problems));
        }
    }

    void anOppositeIsNoNearMiss()
    {
        for (const auto &[one, other] : {std::pair{"includedContentTypes", "excludedContentTypes"},
                                         {"memRequestBodyBytes", "maxRequestBodyBytes"},
                                         {"min_connections", "max_connections"},
                                         {"healthyInterval", "unhealthyInterval"},
                                         {"ingressBandwidth", "egressBandwidth"},
                                         {"sync_commit", "async_commit"},
                                         {"rxBytes", "txBytes"}})
            QVERIFY2(!isNearMiss(one, other) && !isNearMiss(other, one), one);
        QVERIFY(isNearMiss("max_conections", "max_connections") &&
                isNearMiss("syncronus_mode", "synchronous_mode"));
    }

    void fixesRepairTheValue()
    {
        for (const char *name : {"traefik-broken", "coredns-broken"}) {
            const SharedAnalysis before = analyzed(dump(name));
            AppChanges changes;
            for (const auto &[key, problems] : problemsByKey(*before)) {
                if (const std::optional<ProblemFix> &fix = problems.first().fix)
                    changes.written.push_back({key, fix->appliedTo(before->keys.find(key)->value)});
            }
            QCOMPARE(changes.written.size(), size_t(2));
            QCOMPARE(storedText(*withChanges(*before, changes, {})),
                     before->installation.root == "traefik/" ? QString() : u"test/shop/www/x3 syntax"_s);
        }
    }

    void oldProblemDoesNotExcuseAnotherKey()
    {
        std::vector<Entry> entries = dump("traefik");
        entries.push_back({"traefik/http/services/api-svc/loadBalancer/servers/1/url", "nowhere"});
        QCOMPARE(judgedText(*analyzed(entries), {"http/services/api-svc/loadBalancer/servers/0/url=nowhere"}),
                 u"http/services/api-svc/loadBalancer/servers/0/url BadForm url"_s);
    }

    void usersAreCountedOnce()
    {
        std::vector<Entry> entries = dump("traefik");
        for (char router = '1'; router <= '7'; ++router)
            entries.push_back({"traefik/http/routers/r"_ba + router + "/middlewares", "staff,staff@etcd"});
        const AppProblems found = judged(*analyzed(entries), {"-http/middlewares/staff/"});
        QCOMPARE(found.size(), size_t(1));
        QCOMPARE(found.begin()->second.first().app.userCount, 8);
        QCOMPARE(found.begin()->second.first().app.users.size(), AppFinding::maxUsers);
    }

    void anUpstreamThatOnlyAPluginNamesIsInUse()
    {
        QFile file(dataPath(u"inputs/everyday/canary.jsonl"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        std::vector<Entry> entries;
        while (!file.atEnd()) {
            const QJsonDocument line = QJsonDocument::fromJson(file.readLine());
            entries.push_back({line[u"key"].toString().toUtf8(), line[u"value"].toString().toUtf8()});
        }
        const SharedAnalysis analysis = analyzed(entries);
        QCOMPARE(storedText(*analysis), u"routes/blog MissingTarget gone"_s);
        QByteArrayList users;
        for (const AppObject &object : analysis->objects) {
            if (object.path.startsWith("/apisix/upstreams/"))
                users += object.id + '=' + QByteArray::number(std::ssize(object.users));
        }
        QCOMPARE(users.join(' '), "canary=1 spare=0 stable=2");
        QCOMPARE(judgedText(*analysis, {"-upstreams/canary"}),
                 u"upstreams/canary InUse canary routes/shop"_s);
        QCOMPARE(judgedText(*analysis, {"-upstreams/spare"}), QString());
    }

    void unreadKeysAreNeverMissing()
    {
        const SharedAnalysis noServices = analyzed(dump("traefik"), builtInDefinitions(), "http/services/");
        const AppProblems stored = problemsByKey(*noServices);
        QCOMPARE(stored.size(), size_t(3));
        for (const auto &[key, problems] : stored)
            QVERIFY(problems.size() == 1 && problems.first().kind == Problem::Kind::NotChecked);
        QCOMPARE(judgedText(*noServices, {"http/routers/api/service=cart"}),
                 u"http/routers/api/service Unread cart"_s);
        QCOMPARE(judgedText(*noServices, {"http/routers/api/middlewares/0=limit"}),
                 u"http/routers/api/middlewares/0 MissingTarget limit"_s);

        const SharedAnalysis noRouters = analyzed(dump("traefik"), builtInDefinitions(), "http/routers/");
        QCOMPARE(judgedText(*noRouters, {"-http/middlewares/staff/"}),
                 u"http/middlewares/staff/basicAuth/users/0 Unread"_s);
        QCOMPARE(judgedText(*noRouters, {"http/routers/api/priority=1"}),
                 u"http/routers/api/priority Unread"_s);
        QCOMPARE(evaluated(*noRouters, "http/middlewares/staff/", "users()"), QByteArray());

        QCOMPARE(judgedText(*analyzed(dump("patroni-healthy"), builtInDefinitions(), "l"), {"-leader"}),
                 u"leader Unread"_s);
    }

    void columnsAreComputed()
    {
        const SharedAnalysis patroni = analyzed(dump("patroni-healthy"));
        const auto lagAt = [&patroni](const QByteArray &position) {
            const AppChanges changes = changesOf(*patroni, {"members/pg2~50331840~" + position});
            return evaluated(*withChanges(*patroni, changes, {}), "members/pg2", "lag");
        };
        QCOMPARE(lagAt("50331000"), "840");
        QCOMPARE(lagAt("50339999"), "0");
        QCOMPARE(lagAt("null"), QByteArray());
        QCOMPARE(evaluated(*analyzed(dump("coredns")), "test/shop/www/x1", "dns(@name)"), "x1.www.shop.test");
        const SharedAnalysis traefik = analyzed(dump("traefik"));
        QCOMPARE(evaluated(*traefik, "http/middlewares/staff/", "names(@value)"), "basicAuth");
        QCOMPARE(evaluated(*traefik, "http/services/api-svc/", "loadBalancer.servers.url"),
                 "http://127.0.0.1:30730");
        QCOMPARE(evaluated(*traefik, "http/services/api-svc/", "users()"), "1");
        QCOMPARE(evaluated(*analyzed(dump("invented-kratos")), "cart/c1", "siblings()"), "3");
    }
};

ETCDSCOPE_TEST_MAIN(TestBuiltInApps, QCoreApplication)
#include "tst_builtinapps.moc"
