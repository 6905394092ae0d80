// SPDX-License-Identifier: Apache-2.0
#include "tests/unit/analysis/datadir/mixedload.h"

#include "core/store/keyrange.h"

#include <QByteArrayList>
#include <QEventLoop>
#include <QJsonDocument>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QNetworkRequest>
#include <QTimer>

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope::testing {

namespace {

QByteArray gatewayBytes(const char *name, const QByteArray &bytes)
{
    return '"' + QByteArray(name) + "\":\"" + bytes.toBase64() + '"';
}

QByteArray gatewayNumber(const char *name, qint64 number)
{
    return '"' + QByteArray(name) + "\":" + QByteArray::number(number);
}

/// QTest::qWaitFor() sleeps between its looks, in which the cluster would have nothing to do.
bool runEventsUntil(const std::function<bool()> &isDone)
{
    QTimer limit;
    limit.setSingleShot(true);
    limit.start(60'000);
    while (!isDone() && limit.isActive())
        QEventLoop().processEvents(QEventLoop::WaitForMoreEvents);
    return isDone();
}

} // namespace

MixedLoad::MixedLoad(Options options)
    : m_options(std::move(options))
    , m_random(m_options.seed)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
}

void MixedLoad::post(const QUrl &member, const Request &request,
                     const std::function<void(const QJsonObject &)> &done)
{
    QNetworkRequest head(member.resolved(QUrl(QString::fromLatin1("/v3/" + request.path))));
    head.setRawHeader("Content-Type", "application/json");
    head.setTransferTimeout(20'000);
    if (const QByteArray &token = request.isOfAlice ? m_aliceToken : m_rootToken; !token.isEmpty())
        head.setRawHeader("Authorization", token);
    QNetworkReply *const reply = m_network.post(head, '{' + request.json + '}');
    QObject::connect(reply, &QNetworkReply::finished, &m_network, [reply, done] {
        reply->deleteLater();
        done(reply->error() == QNetworkReply::NoError ? QJsonDocument::fromJson(reply->readAll()).object()
                                                      : QJsonObject());
    });
}

QJsonObject MixedLoad::ask(const QByteArray &path, const QByteArray &json)
{
    QJsonObject answer;
    for (int attempt = 0; attempt < 5 && answer.isEmpty(); ++attempt) { // an election loses a request
        bool isDone = false;
        post(m_options.members.first(), {path, json}, [&](const QJsonObject &object) {
            answer = object;
            isDone = true;
        });
        runEventsUntil([&isDone] { return isDone; });
    }
    return answer;
}

bool MixedLoad::signIn()
{
    m_network.clearConnectionCache();
    if (!m_options.signsIn)
        return true;
    const auto tokenOf = [this](const QByteArray &user) {
        return ask("auth/authenticate", "\"name\":\"" + user + "\",\"password\":\"" + user + "-secret\"")
            .value(u"token")
            .toString()
            .toUtf8();
    };
    m_rootToken.clear();
    m_aliceToken = tokenOf("alice");
    m_rootToken = tokenOf("root");
    return !m_rootToken.isEmpty() && !m_aliceToken.isEmpty();
}

bool MixedLoad::run(int answers, const std::function<void()> &atEnd)
{
    m_acknowledged.puts.clear();
    m_answersLeft = answers;
    m_atEnd = atEnd;
    for (int client = 0; client < 6; ++client)
        sendNext();
    return runEventsUntil([this] { return m_underWay == 0; });
}

void MixedLoad::sendNext()
{
    const Request request = anyRequest();
    int *const counter = request.path == "lease/revoke"    ? &m_revocations
                         : request.path.startsWith("auth") ? &m_accountChanges
                                                           : nullptr;
    const auto count = [this, counter](int step) {
        m_underWay += step;
        if (counter)
            *counter += step;
    };
    count(1);
    const QUrl member = m_options.members.at(m_random.bounded(m_options.members.size()));
    post(member, request, [this, request, count](const QJsonObject &answer) {
        count(-1);
        if (!answer.isEmpty()) {
            const qint64 revision = answer[u"header"][u"revision"].toString().toLongLong();
            ++m_acknowledged.requests;
            m_acknowledged.revision = std::max(m_acknowledged.revision, revision);
            if (request.acknowledge)
                request.acknowledge(revision);
        } else if (m_answersLeft > 0) {
            ++m_refusals;
        }
        if (--m_answersLeft > 0)
            sendNext();
        else if (m_answersLeft == 0)
            m_atEnd();
    });
}

QByteArray MixedLoad::anyKey()
{
    constexpr std::array folders{"/app/", "/app/", "/app/", "/shared/", "/other/"};
    const QByteArray folder = folders[m_random.bounded(5)];
    return folder + QByteArray::number(m_random.bounded(30));
}

QByteArray MixedLoad::anyValue()
{
    if (chance(50))
        return QByteArray(m_random.bounded(3), 'x'); // few, so that comparisons can hold
    const QByteArray number = QByteArray::number(m_random.generate());
    return number + QByteArray(chance(5) ? 9'000 : 10, '\xff') + '\0';
}

QByteArray MixedLoad::anyRange()
{
    const QByteArray key = anyKey();
    const QByteArray end = chance(70)   ? QByteArray()
                           : chance(95) ? prefixSuccessor(key)
                                        : QByteArray(1, '\0');
    return gatewayBytes("key", key) + ',' + gatewayBytes("range_end", end);
}

qint64 MixedLoad::anyLease()
{
    const int newest = std::min(6, int(m_leases.size()));
    return newest == 0 || chance(5) ? 999'999'999 : m_leases.rbegin()[m_random.bounded(newest)];
}

QByteArray MixedLoad::anyComparison()
{
    constexpr std::array fields{"version", "create_revision", "mod_revision", "value", "lease"};
    const int target = m_random.bounded(5);
    const qint64 number = chance(30)    ? 0
                          : target == 0 ? m_random.bounded(4)
                          : target == 4 ? anyLease()
                                        : m_acknowledged.revision - m_random.bounded(60);
    const QByteArray operand =
        target == 3 ? gatewayBytes("value", anyValue()) : gatewayNumber(fields[target], number);
    const QByteArray range = anyRange();
    return '{' + range + ',' + gatewayNumber("target", target) + ',' +
           gatewayNumber("result", m_random.bounded(4)) + ',' + operand + '}';
}

QByteArray MixedLoad::anyPut(const QByteArray &key, const QByteArray &value, bool isPlain)
{
    QByteArray json = gatewayBytes("key", key) + ',';
    json += value.isNull() ? QByteArray("\"ignore_value\":true") : gatewayBytes("value", value);
    if (!isPlain && chance(35))
        json += ',' + gatewayNumber("lease", anyLease());
    else if (chance(15))
        json += ",\"ignore_lease\":true";
    if (!isPlain && chance(20))
        json += ",\"prev_kv\":true";
    return json;
}

/// A plain one needs only the permissions that every release checks.
QByteArray MixedLoad::anyTransaction(int depth, bool isPlain)
{
    QByteArray json = "\"compare\":[" + anyComparison();
    json += chance(25) ? ',' + anyComparison() + ']' : QByteArray("]");
    for (const QByteArray branch : {"success", "failure"}) {
        QByteArrayList steps;
        for (int left = 1 + m_random.bounded(3); left > 0; --left) {
            if ((steps.isEmpty() && branch == "success") || chance(35)) {
                const QByteArray key = anyKey();
                steps += "{\"request_put\":{" +
                         anyPut(key, chance(10) ? QByteArray() : "t" + anyValue(), isPlain) + "}}";
            } else if (isPlain || chance(40)) {
                steps += "{\"request_delete_range\":{" + anyRange() + "}}";
            } else if (depth < 2 && chance(60)) {
                steps += "{\"request_txn\":{" + anyTransaction(depth + 1, false) + "}}";
            } else {
                const qint64 revision =
                    depth > 0 ? std::max<qint64>(0, m_acknowledged.revision + 20 - m_random.bounded(200)) : 0;
                steps +=
                    "{\"request_range\":{" + anyRange() + ',' + gatewayNumber("revision", revision) + "}}";
            }
        }
        json += ",\"" + branch + "\":[" + steps.join(',') + ']';
    }
    return json;
}

MixedLoad::Request MixedLoad::anyAccountChange()
{
    const QByteArray shared = gatewayBytes("key", "/shared/") + ',' + gatewayBytes("range_end", "/shared0");
    const QByteArray type = gatewayNumber("permType", m_random.bounded(3));
    const QByteArray role = chance(50) ? "\"app\"" : "\"extra\"";
    const std::array<Request, 9> all{{
        {"auth/role/grant", "\"name\":" + role + ",\"perm\":{" + type + ',' + shared + '}'},
        {"auth/role/revoke", "\"role\":" + role + ',' + shared},
        {"auth/role/add", R"("name":"extra")"},
        {"auth/role/delete", R"("role":"extra")"},
        {"auth/user/grant", R"("user":"alice","role":"extra")"},
        {"auth/user/revoke", R"("name":"alice","role":"extra")"},
        {"auth/user/add", R"("name":"bob","password":"bob-secret")"},
        {"auth/user/changepw", R"("name":"bob","password":"bob-secret-2")"},
        {"auth/user/delete", R"("name":"bob")"},
    }};
    Request request = all[m_random.bounded(9)];
    request.isOfAlice = chance(15);
    return request;
}

MixedLoad::Request MixedLoad::anyRequest()
{
    const bool isOfAlice = m_options.signsIn && chance(40);
    const int dice = m_random.bounded(100);
    if (dice < 30)
        return {"kv/txn", anyTransaction(0, isOfAlice), isOfAlice};
    if (dice < 38)
        return {"kv/deleterange", anyRange() + (chance(30) ? ",\"prev_kv\":true" : ""), isOfAlice};
    if (dice < 43) {
        const qint64 id = m_nextLease++;
        return {"lease/grant", gatewayNumber("ID", id) + ',' + gatewayNumber("TTL", 3'600 + id), isOfAlice,
                [this, id](qint64) {
                    m_leases.push_back(id);
                    m_acknowledged.leases.insert(id);
                }};
    }
    // The releases disagree on a revocation by root that crosses a change of users or roles.
    if (dice < 47 && m_accountChanges == 0) {
        const qint64 id = anyLease();
        m_acknowledged.leases.erase(id);
        return {"lease/revoke", gatewayNumber("ID", id), isOfAlice,
                [this, id](qint64) { m_acknowledged.revokedLeases.insert(id); }};
    }
    if (dice == 47)
        return {"kv/compaction", gatewayNumber("revision", std::max<qint64>(1, m_acknowledged.revision + 10 -
                                                                                   m_random.bounded(100)))};
    if (dice > 47 && dice < 53 && m_options.signsIn && m_revocations == 0)
        return anyAccountChange();
    if (dice > 47 && dice < 53 && m_options.raisesAlarms)
        return {"maintenance/alarm",
                gatewayNumber("action", chance(25) ? 1 : 2) + R"(,"memberID":7,"alarm":1)"};
    const QByteArray key = anyKey();
    const QByteArray value = chance(10) ? QByteArray() : anyValue();
    return {"kv/put", anyPut(key, value, false), isOfAlice, [this, key, value](qint64 revision) {
                m_acknowledged.puts.push_back({key, value, revision});
            }};
}

} // namespace etcdscope::testing
