// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/kv.h"

#include "core/client/rpc/methods.h"
#include "core/client/v3/membercall.h"
#include "core/client/v3/v3messages.h"
#include "tests/support/fakechannel.h"
#include "tests/support/testclass.h"
#include "tests/unit/client/rpc/rpctesting.h"

using namespace etcdscope;
using namespace etcdserverpb;

class TestKv : public QObject
{
    Q_OBJECT

private slots:
    void rangeSaysAllItsOptions()
    {
        ListQuery query;
        query.range = KeyRange::span(QByteArray("\0\xff", 2), "z");
        query.limit = 1;
        query.at = {2};
        query.newestFirst = true;
        query.serializable = true;
        query.keysOnly = true;
        query.countOnly = true;
        RangeRequest message;
        v3messages::fill(message, query);
        QCOMPARE(message.key(), std::string("\0\xff", 2));
        QCOMPARE(message.range_end(), std::string("z"));
        QCOMPARE(message.limit(), 1);
        QCOMPARE(message.revision(), 2);
        QCOMPARE(message.sort_order(), RangeRequest::DESCEND);
        QCOMPARE(message.sort_target(), RangeRequest::MOD);
        QVERIFY(message.serializable() && message.keys_only() && message.count_only());
    }

    void putSaysAllItsOptions()
    {
        PutRequest message;
        v3messages::fill(message, {.key = "k",
                                   .value = QByteArray("\0v", 2),
                                   .lease = LeaseChoice::attach(7),
                                   .wantPrevious = true});
        QCOMPARE(message.value(), std::string("\0v", 2));
        QCOMPARE(message.lease(), 7);
        QVERIFY(message.prev_kv() && !message.ignore_value() && !message.ignore_lease());
        PutRequest keeping;
        v3messages::fill(keeping, {.key = "k", .keepValue = true});
        QVERIFY(keeping.ignore_value() && keeping.ignore_lease());
    }

    void comparisonSetsTheFieldOfItsTarget()
    {
        using What = Condition::Target;
        const auto compare = [](What what) {
            return v3messages::comparison({.key = "k",
                                           .target = what,
                                           .relation = Condition::Relation::Less,
                                           .number = 5,
                                           .value = "v"});
        };
        QCOMPARE(compare(What::ModRevision).target(), Compare::MOD);
        QCOMPARE(compare(What::ModRevision).target_union_case(), Compare::kModRevision);
        QCOMPARE(compare(What::ModRevision).result(), Compare::LESS);
        QCOMPARE(compare(What::CreateRevision).target_union_case(), Compare::kCreateRevision);
        QCOMPARE(compare(What::Version).target_union_case(), Compare::kVersion);
        QCOMPARE(compare(What::Lease).target_union_case(), Compare::kLease);
        QCOMPARE(compare(What::Value).target_union_case(), Compare::kValue);
        QCOMPARE(compare(What::Value).value(), std::string("v"));
    }

    void txnThatOnlyReadsSaysSo()
    {
        FakeChannel channel;
        channel.expectReply(methods::txn, TxnResponse());
        channel.expectReply(methods::txn, TxnResponse());
        v3::Kv kv(channel);

        const Transaction reading{.conditions = {Condition::unchangedSince("c", 0)},
                                  .success = {ReadStep{.range = KeyRange::single("r")}},
                                  .failure = {}};
        QVERIFY(answerOf(kv.commit(reading)));
        QVERIFY(channel.lastCall()->options().readOnly);
        QCOMPARE(channel.lastCall()->options().key, QByteArray("r"));

        Transaction writing = reading;
        writing.failure.emplace_back(RemoveStep{.range = KeyRange::single("d")});
        QVERIFY(answerOf(kv.commit(writing)));
        QVERIFY(!channel.lastCall()->options().readOnly);
        const auto message = channel.lastCall()->request<TxnRequest>();
        QCOMPARE(message.compare_size(), 1);
        QCOMPARE(message.success(0).request_range().key(), std::string("r"));
        QCOMPARE(message.failure(0).request_delete_range().key(), std::string("d"));
    }

    void callsGoToTheirMethods()
    {
        FakeChannel channel;
        channel.expectReply(methods::range, RangeResponse());
        channel.expectReply(methods::compact, CompactionResponse());
        StatusResponse status;
        status.set_version("3.4.23");
        channel.expectReply(methods::status, status);

        v3::Kv kv(channel);
        QVERIFY(answerOf(kv.range({.range = KeyRange::single("k")})));
        QCOMPARE(channel.lastCall()->options().key, QByteArray("k"));
        QVERIFY(answerOf(kv.compact(9, true)));
        QCOMPARE(channel.lastCall()->request<CompactionRequest>().revision(), 9);
        QVERIFY(channel.lastCall()->request<CompactionRequest>().physical());
        const auto answer = answerOf(v3::askStatus(channel));
        QVERIFY(answer);
        QCOMPARE(answer->version(), std::string("3.4.23"));
        QCOMPARE(channel.unexpectedCalls(), 0);
        QVERIFY(channel.isScriptDone());
    }

    void unexpectedCallIsCounted()
    {
        FakeChannel channel;
        QCOMPARE(name(errorOf(answerOf(v3::Kv(channel).range({}))).kind), name(ErrorKind::Local));
        QCOMPARE(channel.unexpectedCalls(), 1);
    }

    void droppedCallIsCancelled()
    {
        FakeChannel channel;
        channel.expect(methods::range);
        {
            auto call = v3::Kv(channel).range({});
            QVERIFY(call.isActive());
        }
        QVERIFY(channel.lastCall()->isCancelled());
    }
};

ETCDSCOPE_TEST_MAIN(TestKv, QCoreApplication)
#include "tst_kv.moc"
