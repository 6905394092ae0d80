// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/gatewayjson.h"
#include "core/client/rpc/grpcframes.h"
#include "core/client/rpc/hotdecoder.h"
#include "core/client/rpc/methods.h"
#include "core/client/v2/errors.h"
#include "core/client/v2/keysjson.h"
#include "core/client/v2/v2entries.h"
#include "core/client/v2/v2listingreader.h"
#include "core/cluster/health/polling/metrics.h"
#include "core/cluster/health/polling/metricseries.h"
#include "core/values/kubernetes/storedobject.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/testclass.h"

#include <QCborValue>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <vector>

using namespace etcdscope;

/// Mutations of the texts that a server sends.
class TestMutatedAnswers : public QObject
{
    Q_OBJECT

    /// A QByteArray ends with a zero, which would hide a read of one byte too many.
    static std::vector<char> withoutZero(const QByteArray &bytes) { return {bytes.begin(), bytes.end()}; }

    static QByteArray v2Listing()
    {
        return R"({"action":"get","node":{"key":"/a","dir":true,"nodes":[)"
               R"({"key":"/a/b","value":"\u00fc\ud83d\ude00\n\\","modifiedIndex":922337203685477580,)"
               R"("createdIndex":4,"expiration":"2030-01-02T03:04:05.123456789Z","ttl":922337203685477580},)"
               R"({"key":"/a/d","dir":true,"ttl":-1,"x":[1.5,null,{}],"nodes":[)"
               R"({"key":"/a/d/e","value":"","modifiedIndex":7,"createdIndex":7}],)"
               R"("modifiedIndex":6,"createdIndex":6}],"modifiedIndex":3,"createdIndex":3}})";
    }

private slots:
    void compressedRanges()
    {
        struct Decoder final : RangeDecoder
        {
            void keyValue(const KeyValueView &) override {}
        };
        etcdserverpb::RangeResponse response;
        for (int i = 0; i < 40; ++i)
            response.add_kvs()->set_key("/a/key/of/some/length/number/" + std::to_string(i));
        const QByteArray frame = compressedFrame(grpcFrame(response));
        QVERIFY(frame.startsWith('\1'));
        // The checksum refuses nearly every mutation, but only after the decoder has seen it.
        parseMutations(frame, [](const QByteArray &body) {
            const std::vector<char> bytes = withoutZero(body);
            Decoder decoder;
            return !GrpcFrameParser(100'000, true).feed(bytes, decoder);
        });
    }

    void v2Listings()
    {
        parseMutations(v2Listing(), [](const QByteArray &body) {
            (void)readV2Listing(body, {.range = KeyRange::prefix("/a/"), .limit = 1, .oneLevel = true},
                                1'000);
            return readV2Listing(body, {}, 1'000).problem.isEmpty();
        });
    }

    void v2Nodes()
    {
        parseMutations(v2Listing(), [](const QByteArray &body) {
            const QJsonObject answer = QJsonDocument::fromJson(body).object();
            (void)v2::actionFromText(answer[u"action"].toString());
            v2::Node top = v2::nodeFromJson(answer[u"node"].toObject());
            for (v2::Node &node : top.nodes) {
                (void)v2entries::item(node, 1'000);
                v2entries::setTimeLeft(node, "Wed, 02 Jan 2030 03:00:00 GMT");
                (void)v2entries::entry(node);
            }
            return !top.nodes.empty();
        });
    }

    void v2Errors()
    {
        parseMutations(
            R"({"errorCode":101,"message":"Compare failed","cause":"[a != b] [1 != 2]","index":8})",
            [](const QByteArray &body) {
                const Error error = v2::withoutValues(v2::errorOfAnswer(500, body));
                return error.kind == v2::kindOfCode(101, 500);
            });
    }

    void gatewayAnswers()
    {
        const QByteArray seed =
            R"({"result":{"header":{"cluster_id":"14841639068965178418","revision":"7"},"watch_id":"1",)"
            R"("events":[{"type":"DELETE","kv":{"key":"L2E=","mod_revision":"7"},)"
            R"("prev_kv":{"key":"L2E=","value":"AP8=","lease":"-5"}}],"cancel_reason":"a\\"}})";
        parseMutations(seed, [](const QByteArray &bytes) {
            const std::vector<char> text = withoutZero(bytes);
            (void)endsInsideJson(text);
            const GatewayLine line = parseGatewayLine(text);
            return line.kind == GatewayLine::Kind::Result &&
                   wireFromGatewayJson(methods::watch, line.payload);
        });
    }

    void gatewayErrors()
    {
        parseMutations(R"({"error":{"grpc_code":11,"message":"etcdserver: mvcc: required revision has been )"
                       R"(compacted"}})",
                       [](const QByteArray &bytes) {
                           const std::vector<char> text = withoutZero(bytes);
                           return errorFromGatewayJson(parseGatewayLine(text).payload).has_value();
                       });
    }

    void metrics()
    {
        const QByteArray seed =
            "# TYPE etcd_server_has_leader gauge\n"
            "etcd_server_has_leader 1\n"
            "etcd_server_id{server_id=\"8e9e05c52164694d\"} 1\n"
            "etcd_cluster_version{cluster_version=\"3.5\"} 1 1700000000000\n"
            "etcd_network_active_peers{Local=\"1\",Remote=\"2f\"} 1\n"
            "# HELP etcd_disk_wal_fsync_duration_seconds The latency.\n"
            "# TYPE etcd_disk_wal_fsync_duration_seconds histogram\n"
            "etcd_disk_wal_fsync_duration_seconds_sum 0.25\n"
            "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"} 7\n"
            "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 9\n"
            "etcd_http_failed_total{code=\"500\",method=\"GET\"} 2\n"
            "grpc_server_handled_total{grpc_code=\"Unavailable\",grpc_type=\"unary\"} 1.5e+06\n";
        parseMutations(seed, [](const QByteArray &bytes) {
            const std::optional<Metrics> read = parseMetrics(withoutZero(bytes));
            if (read)
                (void)percentile99({.buckets = {{0.001, 8}}}, read->logSync);
            (void)MetricSeriesList::parse(withoutZero(bytes), 1, MetricSeriesList::parse(bytes, 0, {}));
            return read.has_value();
        });
    }

    /// tst_storedobject has the objects that are stored as protobuf.
    void customResources_data()
    {
        QTest::addColumn<QByteArray>("seed");
        const QByteArray json = testing::storedWidget("a");
        const QCborValue object = QCborValue::fromJsonValue(QJsonDocument::fromJson(json).object());
        QTest::newRow("JSON") << json;
        QTest::newRow("CBOR") << QCborValue(QCborKnownTags::Signature, object).toCbor();
        QTest::newRow("encrypted") << QByteArray("k8s:enc:aesgcm:v1:key2:\xff");
    }

    void customResources()
    {
        QFETCH(const QByteArray, seed);
        parseMutations(seed, [](const QByteArray &value) {
            const std::optional<StoredObject> object = storedObject(value);
            if (object)
                (void)object->contradicts("/registry/example.com/widgets/shop/a");
            return object.has_value();
        });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedAnswers, QCoreApplication)
#include "tst_mutatedanswers.moc"
