// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdserver.h"

#include <QByteArrayList>
#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>

#include <map>
#include <memory>
#include <vector>

namespace etcdscope::testing {

using namespace Qt::StringLiterals;

/// The only client of a server. It notes what each write really did. It speaks JSON to the gateway, so that
/// it can send requests that the program would not.
class TracingClient final
{
public:
    struct Stored
    {
        QByteArray value;
        qint64 modRevision = 0;
        qint64 lease = 0;
    };
    struct Truth
    {
        QByteArray request;
        qint64 revisionBefore = 0;
        qint64 revision = 0; ///< 0 = it made none
        bool isRefused = false;
        bool hasSucceeded = false; ///< of a transaction
        std::map<QByteArray, Stored> before = {};
        std::map<QByteArray, Stored> after = {};

        [[nodiscard]] bool changes(const QByteArray &key) const
        {
            return after.contains(key) ? after.at(key).modRevision == revision : before.contains(key);
        }
    };

    explicit TracingClient(const EtcdServer &server)
        : m_url(server.url().toString() + u"/v3/"_s)
    {
        m_network.setProxy(QNetworkProxy::NoProxy);
    }

    [[nodiscard]] static QString bytes(const QByteArray &raw) { return QString::fromLatin1(raw.toBase64()); }
    [[nodiscard]] static QJsonObject putStep(const QByteArray &key, const QByteArray &value)
    {
        return {{u"request_put"_s, QJsonObject{{u"key"_s, bytes(key)}, {u"value"_s, bytes(value)}}}};
    }
    [[nodiscard]] static QJsonObject deleteStep(const QByteArray &key)
    {
        return {{u"request_delete_range"_s, QJsonObject{{u"key"_s, bytes(key)}}}};
    }

    void put(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
    {
        write("kv/put", {{u"key"_s, bytes(key)}, {u"value"_s, bytes(value)}, {u"lease"_s, lease}});
    }
    void remove(const QByteArray &key, const QByteArray &end = {})
    {
        write("kv/deleterange", {{u"key"_s, bytes(key)}, {u"range_end"_s, bytes(end)}});
    }
    void swap(const QByteArray &key, qint64 modRevision, const QList<QJsonObject> &success,
              const QList<QJsonObject> &failure = {})
    {
        const auto array = [](const QList<QJsonObject> &steps) {
            QJsonArray all;
            for (const QJsonObject &step : steps)
                all += step;
            return all;
        };
        const QJsonObject comparison{
            {u"key"_s, bytes(key)}, {u"target"_s, u"MOD"_s}, {u"mod_revision"_s, modRevision}};
        write("kv/txn", {{u"compare"_s, array({comparison})},
                         {u"success"_s, array(success)},
                         {u"failure"_s, array(failure)}});
    }
    void grant(qint64 lease) { post("lease/grant", {{u"ID"_s, lease}, {u"TTL"_s, 3'600}}, m_rootToken); }
    /// Some releases refuse other users than root before they log the request.
    void revoke(qint64 lease)
    {
        token = m_rootToken;
        write("lease/revoke", {{u"ID"_s, lease}});
    }
    void compact()
    {
        post("kv/compaction", {{u"revision"_s, m_revision}, {u"physical"_s, true}}, m_rootToken);
    }
    void setAlarm(bool isOn)
    {
        const QJsonObject answer = post("maintenance/alarm",
                                        {{u"action"_s, isOn ? u"ACTIVATE"_s : u"DEACTIVATE"_s},
                                         {u"memberID"_s, 1},
                                         {u"alarm"_s, u"NOSPACE"_s}},
                                        m_rootToken);
        QCOMPARE(answer[u"alarms"].toArray().size(), 1);
    }
    /// After enableAuthentication().
    void signIn()
    {
        for (const QString &user : {u"root"_s, u"alice"_s})
            tokens += post("auth/authenticate",
                           {{u"name"_s, user}, {u"password"_s, QString(user + u"-secret"_s)}}, {})
                          .value(u"token")
                          .toString()
                          .toLatin1();
        token = m_rootToken = tokens.first();
    }

    void write(const char *method, const QJsonObject &request)
    {
        Truth truth{.request = method + QJsonDocument(request).toJson(QJsonDocument::Compact),
                    .revisionBefore = m_revision,
                    .before = m_keys};
        const QJsonObject answer = post(method, request, token);
        truth.isRefused = !answer.contains(u"header");
        truth.hasSucceeded = answer[u"succeeded"].toBool();
        const QJsonObject all =
            post("kv/range", {{u"key"_s, bytes("/")}, {u"range_end"_s, bytes("0")}}, m_rootToken);
        QVERIFY(all.contains(u"header"));
        m_revision = all[u"header"][u"revision"].toString().toLongLong();
        m_keys.clear();
        const QJsonArray stored = all[u"kvs"].toArray();
        for (const QJsonValueConstRef &one : stored)
            m_keys[QByteArray::fromBase64(one[u"key"].toString().toLatin1())] = {
                QByteArray::fromBase64(one[u"value"].toString().toLatin1()),
                one[u"mod_revision"].toString().toLongLong(), one[u"lease"].toString().toLongLong()};
        truth.revision = m_revision > truth.revisionBefore ? m_revision : 0;
        truth.after = m_keys;
        truths.push_back(truth);
    }

    [[nodiscard]] qint64 modRevisionOf(const QByteArray &key) const
    {
        return m_keys.contains(key) ? m_keys.at(key).modRevision : 0;
    }

    std::vector<Truth> truths;
    QByteArrayList tokens;
    QByteArray token; ///< for the next writes

private:
    QJsonObject post(const char *method, const QJsonObject &body, const QByteArray &authorization)
    {
        QNetworkRequest request(QUrl(m_url + QLatin1String(method)));
        request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
        request.setRawHeader("Connection", "close"); // the server may be restarted
        request.setTransferTimeout(30'000);
        if (!authorization.isEmpty())
            request.setRawHeader("Authorization", authorization);
        const std::unique_ptr<QNetworkReply> reply(m_network.post(request, QJsonDocument(body).toJson()));
        QEventLoop loop;
        QObject::connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
        loop.exec();
        return QJsonDocument::fromJson(reply->readAll()).object();
    }

    const QString m_url;
    QNetworkAccessManager m_network;
    QByteArray m_rootToken;
    qint64 m_revision = 1;
    std::map<QByteArray, Stored> m_keys;
};

} // namespace etcdscope::testing
