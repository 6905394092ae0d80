// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourstop.h"

#include "app/tour/samplecluster.h"
#include "core/base/files/wholefile.h"
#include "core/connections/session/link.h"
#include "core/values/preferences/preferences.h"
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
    // The Kubernetes objects are written first, so that the namespace "staging" exists for many revisions.
    const SampleCluster cluster = sampleCluster();
    keys.insert(keys.begin(), cluster.keys.begin(), cluster.keys.end());
    const auto decrypt =
        [path = QDir(folder).filePath(QStringLiteral("encryption-config.yaml"))](Workspace &, Link &link) {
            if (WholeFile(path, WholeFile::Rights::Owner).write(sampleEncryptionConfiguration()))
                link.keys().preferences().chooseEncryptionFile(path);
        };
    return {.workspace = "keys",
            .keys = std::move(keys),
            .deletedKeys = cluster.deletedKeys,
            .v2Keys = {{"/old-shop/motto", "Tea first"},
                       {"/old-shop/database/host", "db.shop.example"},
                       {"/old-shop/database/port", "5432"}},
            .prepare = decrypt};
}

TourStop watchStop()
{
    return {.workspace = "watch", .prepare = [](Workspace &workspace, Link &link) {
                static_cast<WatchWorkspace &>(workspace).watch(link, {.range = KeyRange::prefix(livePrefix)});
            }};
}

/// The keys that Patroni would write for a PostgreSQL primary and its replica.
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
            .clients = {reporter, reporter, reporter, candidate("checkout-2"), candidate("checkout-1")}};
}

TourStop clusterStop()
{
    constexpr int cached = 240; // enough keys for their deletion to appear as an event on the timeline
    std::vector<SampleKey> keys;
    keys.reserve(cached);
    for (int i = 0; i < cached; ++i)
        keys.push_back({"/price-cache/" + QByteArray::number(1'000 + i), "4.50"});
    return {.workspace = "cluster", .keys = std::move(keys), .emptiedFolders = {"/price-cache/"}};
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
    return {.workspace = "access", .accounts = std::move(changes)};
}

/// A CSV file as a spreadsheet program saves it, with a title row and an extra column.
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
                present(ImportRequest{.file = path});
            present(ExportRequest{{.keys = &link.keys(), .prefix = "/config/"}});
        };
    return {.workspace = "transfer",
            .keys = {{"/staging/features/answer", "42"},
                     {"/staging/features/free-samples", "true"},
                     {"/staging/features/gift-wrap", "true"},
                     {"/staging/features/maintenance-mode", "true"},
                     {"/staging/features/new-checkout.json",
                      R"({"enabled":true,"percent":100,"owner":"till","since":"2024-02-12"})"}},
            .prepare = fillPages};
}

} // namespace

std::vector<TourStop> tourStops(const QString &folder)
{
    return {keysStop(folder), watchStop(),  leasesStop(),        locksStop(),
            clusterStop(),    accessStop(), transferStop(folder)};
}

QString welcomeText(int members)
{
    QStringList lines{Tour::tr("This is the sample data of the tea shop Kettle & Fox.")};
    if (members > 0) {
        lines << Tour::tr("Break what you like: closing the tab deletes the cluster.")
              << Tour::tr("The password of all sample users is “%1”.").arg(QLatin1String(samplePassword));
    }
    if (members == 1)
        lines << Tour::tr("There is only one member: three need more memory or disk space.");
    return lines.join(u'\n') + u'\n';
}

} // namespace etcdscope
