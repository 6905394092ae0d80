// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QJsonObject>
#include <QList>
#include <QNetworkAccessManager>
#include <QRandomGenerator>
#include <QUrl>

#include <functional>
#include <set>
#include <vector>

namespace etcdscope::testing {

/// Six clients that send seeded requests of all kinds to a real cluster, through etcd's JSON gateway. Many of
/// the requests are refused. None is of those on which etcd's releases or members disagree.
class MixedLoad final
{
    Q_DISABLE_COPY_MOVE(MixedLoad)

public:
    struct Options
    {
        QList<QUrl> members = {};
        quint32 seed = 1;
        bool signsIn = false; ///< after enableAuthentication()
        bool raisesAlarms = false;
    };
    /// What the cluster has answered with success.
    struct Acknowledged
    {
        struct Put
        {
            QByteArray key = {};
            QByteArray value = {};
            qint64 revision = 0;
        };

        qint64 requests = 0;
        qint64 revision = 0; ///< the greatest of any answer
        std::vector<Put> puts = {};
        std::set<qint64> leases = {}; ///< that no client has tried to revoke
        std::set<qint64> revokedLeases = {};
    };

    explicit MixedLoad(Options options);

    /// Gets new tokens, if it signs in. Call it after each start of the cluster.
    [[nodiscard]] bool signIn();
    /// Sends until `answers` have come, calls `atEnd` while others are under way, and waits for those.
    [[nodiscard]] bool run(
        int answers, const std::function<void()> &atEnd = [] {});
    /// One request as root; it blocks. Empty if it fails. `path` follows "/v3/".
    [[nodiscard]] QJsonObject ask(const QByteArray &path, const QByteArray &json);

    /// The puts are those of the last run().
    [[nodiscard]] const Acknowledged &acknowledged() const { return m_acknowledged; }
    [[nodiscard]] qint64 refusals() const { return m_refusals; }

private:
    struct Request
    {
        QByteArray path = {};
        QByteArray json = {};
        bool isOfAlice = false;
        std::function<void(qint64 revision)> acknowledge = {};
    };

    void post(const QUrl &member, const Request &request,
              const std::function<void(const QJsonObject &)> &done);
    void sendNext();
    [[nodiscard]] bool chance(int percent) { return m_random.bounded(100) < percent; }
    [[nodiscard]] QByteArray anyKey();
    [[nodiscard]] QByteArray anyValue();
    [[nodiscard]] QByteArray anyRange();
    [[nodiscard]] qint64 anyLease();
    [[nodiscard]] QByteArray anyComparison();
    [[nodiscard]] QByteArray anyPut(const QByteArray &key, const QByteArray &value, bool isPlain);
    [[nodiscard]] QByteArray anyTransaction(int depth, bool isPlain);
    [[nodiscard]] Request anyAccountChange();
    [[nodiscard]] Request anyRequest();

    const Options m_options;
    QRandomGenerator m_random;
    QNetworkAccessManager m_network;
    QByteArray m_rootToken;
    QByteArray m_aliceToken;
    Acknowledged m_acknowledged;
    std::vector<qint64> m_leases; // whose grant was answered
    qint64 m_nextLease = 1;
    qint64 m_refusals = 0;
    int m_answersLeft = 0;
    int m_underWay = 0;
    int m_revocations = 0;    // under way
    int m_accountChanges = 0; // likewise
    std::function<void()> m_atEnd;
};

} // namespace etcdscope::testing
