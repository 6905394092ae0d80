// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/requestfilter.h"
#include "tests/support/madelog.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;

class TestLoggedRequest : public QObject
{
    Q_OBJECT

    static QByteArray wordsOf(const LoggedRequest &request)
    {
        QByteArrayList words{request.name, request.user, request.subject, request.detail};
        for (const qint64 number : {request.lease, request.number, qint64(request.memberId)})
            words += number != 0 ? QByteArray::number(number) : QByteArray();
        words << request.step.key << request.step.rangeEnd << request.step.value;
        words.removeAll(QByteArray());
        return words.join(' ');
    }

    static std::shared_ptr<const RaftLog> story()
    {
        using namespace testing::made;
        const QByteArrayList requests{
            put("/app/limits", R"({"perDay": 100})", "deploy"),
            put("/app/name", "shop", "alice"),
            request(8, number(1, 60) + number(2, 0xabc), "deploy"),
            request(6, bytes(1, bytes(3, "/guard")) +
                           bytes(2, bytes(2, bytes(1, "/job") + number(3, 0xabc))) +
                           bytes(3, bytes(3, bytes(1, "/old")))),
            deletion("/app/", "/app0", "alice"),
            deletion("/other/", "/other0"),
            request(1012, bytes(1, "alice") + bytes(2, "hunter2")),
            put("/registry/secrets/a/b", "k8s:enc:aescbc:v1:key1:" + QByteArray(32, 'x')),
            {},
            request(77, {}),
            request(9, number(1, 0xdef)),
            request(9, number(1, 0xabc)),
            request(8, number(1, 60) + number(2, 0xabc)),
            request(9, number(1, 0xabc))};
        Log log;
        for (qsizetype i = 0; i < requests.size(); ++i)
            log.entry(i + 1, 1, requests[i]);
        return log.read();
    }

private slots:
    void kinds_data()
    {
        using namespace testing::made;
        QTest::addColumn<QByteArray>("data");
        QTest::addColumn<bool>("isConfChange");
        const auto row = [](const char *words, const QByteArray &data, bool isConfChange = false) {
            QTest::newRow(words) << data << isConfChange;
        };
        const auto v2 = [](const char *method, const char *path, const char *value) {
            return QByteArray(number(1, 5) + bytes(2, method) + bytes(3, path) + bytes(4, value) +
                              number(5, 0));
        };
        const QByteArray secrets =
            bytes(1, "ann") + bytes(2, "hunter2") + bytes(3, "token") + bytes(4, "hash");
        row("new-leader", {});
        row("put ann /k v", put("/k", "v", "ann"));
        row("range /a /b", request(3, bytes(1, "/a") + bytes(2, "/b")));
        row("compact 7", request(7, number(1, 7)));
        row("lease-grant 9 60", request(8, number(1, 60) + number(2, 9)));
        row("lease-revoke 9", request(9, number(1, 9)));
        row("alarm-activate NOSPACE 4", request(10, number(1, 1) + number(2, 4) + number(3, 1)));
        row("sign-in ann", request(1012, secrets));
        row("user-add root ann", request(1100, secrets, "root"));
        row("user-passwd ann", request(1103, secrets));
        row("role-revoke-permission app /a", request(1204, bytes(1, "app") + bytes(2, "/a")));
        row("cluster-version 3.6.0", request(1300, bytes(1, "3.6.0")));
        row("member-publish m a,b 4",
            request(1301, number(1, 4) + bytes(2, bytes(1, "m") + bytes(2, "a") + bytes(2, "b"))));
        row("downgrade-enable 3.5.0", request(1302, number(1, 1) + bytes(2, "3.5.0")));
        row("v2-put /1/a one", v2("PUT", "/1/a", "one"));
        row("v2-post /1/q two", bytes(2, v2("POST", "/1/q", "two")));
        row("v2-put /2/users/ann", v2("PUT", "/2/users/ann", "\x0a\x07hunter2"));
        row("v2-put /1/../2/users/ann", v2("PUT", "/1/../2/users/ann", "hunter2"));
        row("member-publish m u 26",
            v2("PUT", "/0/members/1a/attributes", R"({"name":"m","clientURLs":["u"]})"));
        row("learner-add u 4", number(2, 3) + number(3, 4) + bytes(4, R"({"peerURLs":["u"]})"), true);
        row("member-promote 4", number(2, 0) + number(3, 4) + bytes(4, R"({"isPromote":true})"), true);
        row("member-remove 4", number(1, 0) + bytes(2, number(1, 1) + number(2, 4)), true);
        row("member-change", {}, true);
        row("unknown", v2("NEW", "/2/users/ann", "\x0a\x07hunter2"));
    }

    void kinds()
    {
        QFETCH(QByteArray, data);
        QFETCH(bool, isConfChange);
        const LoggedRequest request = decodeRequest(data, isConfChange);
        QCOMPARE(wordsOf(request), QTest::currentDataTag());
        const bool mayHavePassword = data.contains("hunter2");
        QCOMPARE(request.size.value_or(-1), mayHavePassword ? -1 : data.size());
    }

    void transactionKeepsItsShape()
    {
        using namespace testing::made;
        const QByteArray inner = bytes(3, bytes(2, bytes(1, "/b") + bytes(2, "deep") + number(6, 1)));
        const QByteArray data = request(
            6, bytes(1, number(1, 3) + number(2, 2) + bytes(3, "/a") + number(6, 7) + bytes(64, "/z")) +
                   bytes(1, number(2, 1) + number(4, 7)) + bytes(2, bytes(4, inner)) +
                   bytes(3, bytes(1, bytes(1, "/c") + number(4, 5))));
        const LoggedRequest::Step txn = decodeRequest(data, false).step;
        const LoggedRequest::Comparison first = txn.comparisons.at(0);
        QVERIFY(first.test == LoggedRequest::Comparison::Test::NotEqual);
        QVERIFY(first.target == LoggedRequest::Comparison::Target::Modified);
        QVERIFY(first.key == "/a" && first.rangeEnd == "/z" && first.number == 7);
        QCOMPARE(txn.comparisons.at(1).number, 0); // the operand is that of another target
        const LoggedRequest::Step deep = txn.success.at(0).failure.at(0);
        QVERIFY(deep.keepsLease && !deep.keepsValue);
        QCOMPARE(data.mid(deep.valueOffset, 4), "deep");
        QCOMPARE(txn.failure.at(0).revision, 5);
    }

    void whatCannotBeReadIsUnknown()
    {
        using namespace testing::made;
        QByteArray nested;
        for (int depth = 0; depth < 2'000; ++depth)
            nested = bytes(2, bytes(4, nested));
        for (const QByteArray &data : {request(6, nested), request(6, bytes(1, {}).repeated(300'000)),
                                       request(6, bytes(1, number(2, 5))), request(6, bytes(2, bytes(5, {}))),
                                       put("/k", "v").chopped(1), request(12, {})})
            QCOMPARE(wordsOf(decodeRequest(data, false)), "unknown");
    }

    void filter_data()
    {
        QTest::addColumn<QString>("query");
        QTest::addColumn<int>("group");
        QTest::addColumn<QByteArray>("indexes");
        const auto row = [](const char *query, const char *indexes, RequestGroup group = RequestGroup::All) {
            QTest::addRow("%s in %d", query, int(group))
                << QString::fromUtf8(query) << int(group) << QByteArray(indexes);
        };
        row("", "1 2 3 4 5 6 7 8 9 10 11 12 13 14");
        row("", "4 5 6", RequestGroup::Deletes);
        row("", "1 2 4 8", RequestGroup::Writes);
        row("", "3 11 12 13 14", RequestGroup::Leases);
        row("", "9", RequestGroup::Members);
        row("", "7", RequestGroup::Access);
        row("limits", "1 5");
        row("limits", "5", RequestGroup::Deletes);
        row("/other/older-than-the-log", "6");
        row("@key = /other/x", "6");
        row("ALICE", "2 5 7");
        row("hunter2", "");
        row("/guard", "4");
        row("/job", "4 12");
        row("/job", "12", RequestGroup::Deletes);
        row("/job", "12", RequestGroup::Leases);
        row("/job", "4", RequestGroup::Writes);
        row("@size > 0", "", RequestGroup::Access);
        row("perDay > 50", "1");
        row("@lease = abc", "3 4 12 13 14");
        row("@kind = Secret", "8");
    }

    void filter()
    {
        QFETCH(QString, query);
        QFETCH(int, group);
        const auto found = filterRequests(*story(), {Query({.pattern = {query}}), RequestGroup(group)},
                                          std::make_shared<RequestFilterProgress>());
        QByteArrayList indexes;
        for (const quint32 row : found.value().rows)
            indexes += QByteArray::number(row + 1);
        QTEST(indexes.join(' '), "indexes");
    }

    void filterCountsWhatItCannotJudge()
    {
        const auto log = story();
        const auto progress = std::make_shared<RequestFilterProgress>();
        const auto search = [&](const char *text) {
            return filterRequests(*log, {Query({.pattern = {QString::fromUtf8(text)}})}, progress);
        };
        const FilteredRequests found = search("perDay > 50").value();
        QCOMPARE(QList<qint64>(
                     {found.tally.encrypted, found.tally.lackingFacts, found.unreadable, progress->rows}),
                 QList<qint64>({1, 0, 1, 14}));
        QCOMPARE(search("@version > 1").value().tally.lackingFacts, 6);
        QVERIFY(!filterRequests(*log, {Query({.pattern = {QStringLiteral("a")}})}, progress, stoppedToken()));
    }
};

ETCDSCOPE_TEST_MAIN(TestLoggedRequest, QCoreApplication)
#include "tst_loggedrequest.moc"
