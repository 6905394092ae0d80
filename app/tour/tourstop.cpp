// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourstop.h"

#include "app/tour/samplecluster.h"
#include "core/base/chained.h"
#include "core/base/wholefile.h"
#include "core/preferences/preferences.h"
#include "core/session/link.h"
#include "ui/watch/watchworkspace.h"
#include "ui/workspace/transferrequest.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

struct Tour
{
    Q_DECLARE_TR_FUNCTIONS(Tour)
};

TourStop keysStop(const QString &folder)
{
    std::vector<SampleKey> keys = sampleData();
    SampleKey &limits = *std::ranges::find(keys, QByteArray(limitsKey), &SampleKey::key);
    const SampleKey newest = limits;
    const SampleKey older{limits.key, limits.value.replace("\"refundDays\": 30", "\"refundDays\": 14")};
    limits.value.replace("\"perDay\": 10000.00", "\"perDay\": 5000.00");
    keys.insert(keys.end(), {older, newest});
    // The objects come first, so that the namespace staging has a long life in the history.
    const SampleCluster cluster = sampleCluster();
    keys.insert(keys.begin(), cluster.keys.begin(), cluster.keys.end());
    const auto decrypt =
        [path = QDir(folder).filePath(QStringLiteral("encryption-config.yaml"))](Workspace &, Link &link) {
            if (WholeFile(path, WholeFile::Rights::Owner).write(sampleEncryptionConfiguration()))
                link.keys().preferences().chooseEncryptionFile(path);
        };
    return {.workspace = "keys",
            .title = Tour::tr("Keys"),
            .hint = Tour::tr("Open /config/payments/limits.json. Change a number and\n"
                             "press Ctrl+S. Ctrl+H shows the older versions.") +
                    u'\n' +
                    Tour::tr("Put quotes around a number there to see a problem and its fix.\nLists mask the "
                             "password in /config/mail/smtp.ini.") +
                    u'\n' + Tour::tr("Ctrl+P finds a key. Ctrl+Shift+F replaces text in a folder.") + u'\n' +
                    Tour::tr("Under /registry, follow a Pod in shop to its owners.") + u'\n' +
                    Tour::tr("Under /traefik, a router names a missing middleware.") + u'\n' +
                    Tour::tr("Type this into the search field, and press Enter:\n%1")
                        .arg(QLatin1String("  zone = north and weight >= 50")),
            .keys = std::move(keys),
            .deletedKeys = cluster.deletedKeys,
            .v2Keys = {{"/old-shop/motto", "Tea first"},
                       {"/old-shop/database/host", "db.shop.example"},
                       {"/old-shop/database/port", "5432"}},
            .prepare = decrypt};
}

TourStop watchStop()
{
    return {.workspace = "watch",
            .title = Tour::tr("Watch"),
            .hint = Tour::tr("A watch on /live/ is running. Select an event to see\n"
                             "what has changed."),
            .prepare = [](Workspace &workspace, Link &link) {
                static_cast<WatchWorkspace &>(workspace).watch(link, {.range = KeyRange::prefix("/live/")});
            }};
}

/// Two database servers, as Patroni keeps them.
TourStop leasesStop()
{
    const auto server = [](const QByteArray &name) {
        const QByteArray leader = "/service/shop-db/leader";
        const QByteArray member = R"({"conn_url":"postgres://)" + name +
                                  R"(.shop.example:5432/postgres","state":"running","timeline":1,)";
        return SampleClient{
            30,
            {{leader, name},
             {.name = "/service/shop-db/members/" + name,
              .value = member + R"("role":"primary","xlog_location":50331648})",
              .conditions = {{.key = leader, .target = Condition::Target::Value, .value = name}},
              .otherValue =
                  member + R"("role":"replica","replication_state":"streaming","xlog_location":50329600})"}}};
    };
    return {.workspace = "leases",
            .title = Tour::tr("Leases"),
            .hint = Tour::tr("Revoke the lease of /service/shop-db/leader. Within\n"
                             "seconds, the other database server takes over."),
            .keys = {{"/service/shop-db/config", R"({"ttl":30,"loop_wait":5,"retry_timeout":10})"},
                     {"/service/shop-db/initialize", "7342118906512384021"},
                     {"/service/shop-db/status", R"({"optime":50331648})"}},
            .clients = {server("db-1"), server("db-2")}};
}

TourStop locksStop()
{
    const SampleClient reporter{60, {{.name = "/locks/nightly-report", .isQueue = true}}};
    const auto candidate = [](const QByteArray &name) {
        return SampleClient{60, {{.name = "/elections/checkout", .value = name, .isQueue = true}}};
    };
    return {.workspace = "locks",
            .title = Tour::tr("Locks"),
            .hint = Tour::tr("Break the lock /locks/nightly-report. The next client\n"
                             "in the queue gets it."),
            .clients = {reporter, reporter, reporter, candidate("checkout-2"), candidate("checkout-1")}};
}

TourStop changesStop()
{
    const auto stage = [](Workspace &workspace, Link &link) {
        KeySpace &keys = link.keys();
        letFinish(keys.store().get("/config/features/new-checkout.json"), &workspace,
                  [&keys](const Result<ReadResult> &read) {
                      if (!read || !read->entry)
                          return;
                      const QByteArray value =
                          QByteArray(read->entry->value).replace("\"percent\":25", "\"percent\":50");
                      keys.pending().restoreStaged(
                          {sharedChange({.write = Write::save(*read->entry, value)})});
                  });
    };
    return {.workspace = "changes",
            .title = Tour::tr("Changes"),
            .hint = Tour::tr("One change is staged. Apply it, then undo it."),
            .prepare = stage};
}

TourStop clusterStop()
{
    constexpr int cached = 240; // enough for the timeline to tell of their deletion
    std::vector<SampleKey> keys;
    keys.reserve(cached);
    for (int i = 0; i < cached; ++i)
        keys.push_back({"/price-cache/" + QByteArray::number(1'000 + i), "4.50"});
    return {
        .workspace = "cluster",
        .title = Tour::tr("Cluster"),
        .hint =
            Tour::tr("Click Scenarios at the top right. Stop the leader or\nfill the quota, then practice "
                     "the recovery.") +
            u'\n' + Tour::tr("Open a stopped member's data directory, and read its WAL.") + u'\n' +
            Tour::tr("A client empties /price-cache/ just after startup.\nFind that event in the timeline.") +
            u'\n' + Tour::tr("Check Objects finds a broken Pod and a stuck namespace."),
        .keys = std::move(keys),
        .emptiedFolders = {"/price-cache/"}};
}

TourStop usageStop()
{
    return {.workspace = "usage",
            .title = Tour::tr("Usage"),
            .hint = Tour::tr("Under Scenarios, start a runaway writer. See which key\nit writes, and when "
                             "the database will be full.")};
}

TourStop accessStop()
{
    using enum AccountChange::Kind;
    AccountChanges changes;
    const auto addUser = [&changes](const QByteArray &user, const QByteArray &role) {
        changes.push_back({.kind = AddRole, .role = role});
        changes.push_back({.kind = AddUser, .user = user, .password = QLatin1String(samplePassword)});
        changes.push_back({.kind = GrantRole, .user = user, .role = role});
    };
    addUser(rootName, rootName);
    for (const auto &[user, role, prefix, writes] :
         {std::tuple{"alice", "payments", "/config/payments/", true},
          std::tuple{"bruno", "shop", "/config/shop/", true},
          std::tuple{"chiyo", "audit", "/config/", false}}) {
        addUser(user, role);
        changes.push_back(
            {.kind = SetPermission, .role = role, .permission = {KeyRange::prefix(prefix), true, writes}});
    }
    return {
        .workspace = "access",
        .title = Tour::tr("Access"),
        .hint =
            Tour::tr(
                "Select alice, and check her permissions on /config/shop/.\nEvery user's password is “%1”.")
                .arg(QLatin1String(samplePassword)),
        .accounts = std::move(changes)};
}

/// As a spreadsheet saves it, with a title and more columns than are needed.
constexpr char sampleSheet[] = "Features for spring;;\r\n"
                               "key;value;owner\r\n"
                               "/staging/features/answer;42;alice\r\n"
                               "/staging/features/gift-wrap;false;bruno\r\n"
                               "/staging/features/iced-tea;true;chiyo\r\n";

TourStop transferStop(const QString &folder)
{
    const auto fillPages =
        [path = QDir(folder).filePath(QStringLiteral("features.csv"))](Workspace &workspace, Link &link) {
            const auto present = [&workspace](const TransferRequest &request) {
                workspace.showItem(ToTransfer{std::make_shared<TransferRequest>(request)});
            };
            if (QFile sheet(path);
                sheet.open(QIODevice::WriteOnly) && sheet.write(sampleSheet) > 0 && sheet.flush())
                present({.kind = TransferRequest::Kind::Import, .file = path});
            present({.keys = &link.keys(), .prefix = "/config/"});
        };
    return {.workspace = "transfer",
            .title = Tour::tr("Transfer"),
            .hint = Tour::tr("Compare /config/features/ with /staging/features/.\nA sample CSV file is ready "
                             "to import: click Preview.") +
                    u'\n' + Tour::tr("Restore the deleted Kubernetes namespace staging."),
            .keys = {{"/staging/features/answer", "42"},
                     {"/staging/features/free-samples", "true"},
                     {"/staging/features/gift-wrap", "true"},
                     {"/staging/features/maintenance-mode", "true"},
                     {"/staging/features/new-checkout.json",
                      R"({"enabled":true,"percent":100,"owner":"till","since":"2024-02-12"})"}},
            .prepare = fillPages};
}

TourStop logStop()
{
    return {.workspace = "log",
            .title = Tour::tr("Log"),
            .hint = Tour::tr("Select one of your requests, and copy it as a command.")};
}

QString moreToSeeText()
{
    return Tour::tr("More sample data from the tea shop Kettle & Fox:\n  /config     many formats, a "
                    "certificate and a "
                    "JWT\n  /binary     an image and other binary values\n  /services   select a folder to "
                    "see it as a "
                    "table\n  /metrics    a folder with 5,000 keys\n  /registry   a Kubernetes cluster, with "
                    "encrypted "
                    "Secrets\n  /odd        unusual names\n") +
           Tour::tr("  /traefik    the routers and services of Traefik\n  /service    a Patroni cluster\n");
}

} // namespace

std::vector<TourStop> tourStops(const QString &folder)
{
    return {keysStop(folder), watchStop(), leasesStop(), locksStop(),          changesStop(),
            clusterStop(),    usageStop(), accessStop(), transferStop(folder), logStop()};
}

QString welcomeText(const std::vector<TourStop> &stops, int members)
{
    QString text = Tour::tr("Welcome to the playground.\n"
                            "\n"
                            "This is a real etcd cluster on your computer. Break what\n"
                            "you like: closing the tab deletes it.\n");
    if (members == 1)
        text += Tour::tr("It has only one member, because this computer has too\n"
                         "little free memory or disk space for three.\n");
    for (const TourStop &stop : stops)
        text += u'\n' + stop.title + QString(u'\n' + stop.hint).replace(u'\n', QLatin1String("\n  ")) + u'\n';
    return text + u'\n' + moreToSeeText();
}

QString snapshotWelcomeText()
{
    return Tour::tr("Welcome to the playground.\n"
                    "\n"
                    "Open /config/payments/limits.json. Ctrl+H shows the\n"
                    "older versions.\n") +
           u'\n' + moreToSeeText();
}

} // namespace etcdscope
