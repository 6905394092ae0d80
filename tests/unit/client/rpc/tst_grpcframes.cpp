// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/grpcframes.h"
#include "tests/support/testclass.h"

#include "tests/unit/client/rpc/rpctesting.h"

#include "rpc.pb.h"

#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

namespace {

class Messages final : public MessageSink
{
public:
    std::optional<QString> messageStarted(qint64 size) override
    {
        announced = size;
        current.clear();
        return std::nullopt;
    }
    std::optional<QString> messageData(QByteArrayView bytes) override
    {
        current.append(bytes);
        return refusal;
    }
    std::optional<QString> messageEnded() override
    {
        if (current.size() != announced)
            return QStringLiteral("announced %1, came %2").arg(announced).arg(current.size());
        found.append(current);
        return std::nullopt;
    }

    QList<QByteArray> found;
    QByteArray current;
    qint64 announced = 0;
    std::optional<QString> refusal;
};

const QByteArray threeMessages = QByteArray::fromHex("0000000003616263"
                                                     "0000000000"
                                                     "0000000001ff");

} // namespace

class TestGrpcFrames : public QObject
{
    Q_OBJECT

private slots:
    void emptyMessageIsFiveZeroBytes()
    {
        QCOMPARE(grpcFrame(etcdserverpb::StatusRequest()), QByteArray(5, '\0'));
    }

    void lengthIsBigEndian()
    {
        etcdserverpb::PutRequest request;
        request.set_value(std::string(300, 'v'));
        const QByteArray frame = grpcFrame(request);
        QCOMPARE(frame.first(5), QByteArray::fromHex("000000012f"));
        QCOMPARE(frame.sliced(5), QByteArray::fromStdString(request.SerializeAsString()));
    }

    void everySplitGivesTheSameMessages()
    {
        const QList<QByteArray> expected{"abc", "", "\xff"};
        for (qsizetype first = 0; first <= threeMessages.size(); ++first) {
            for (qsizetype second = first; second <= threeMessages.size(); ++second) {
                Messages messages;
                GrpcFrameParser parser(1000);
                QVERIFY(!parser.feed(QByteArrayView(threeMessages).first(first), messages));
                QVERIFY(!parser.feed(QByteArrayView(threeMessages).sliced(first, second - first), messages));
                QVERIFY(!parser.feed(QByteArrayView(threeMessages).sliced(second), messages));
                QVERIFY(!parser.finish());
                QCOMPARE(messages.found, expected);
                QCOMPARE(parser.messages(), 3);
            }
        }
    }

    void compressedMessageIsRefused()
    {
        Messages messages;
        GrpcFrameParser parser(1000);
        const auto fault = parser.feed(QByteArray::fromHex("0100000001"), messages);
        QVERIFY(fault);
        QCOMPARE(name(fault->kind), name(ErrorKind::Protocol));
        QVERIFY(fault->text.contains(QLatin1String("compressed")));
    }

    void compressedMessagesArriveWholeInAnyPieces()
    {
        QRandomGenerator random(testSeed(5));
        for (int round = 0; round < 50; ++round) {
            QList<QByteArray> expected;
            QByteArray body;
            for (int message = 0; message < 3; ++message) {
                etcdserverpb::PutRequest request;
                std::string value(size_t(random.bounded(200'000)), 'a');
                for (size_t at = 0; at < value.size(); at += size_t(random.bounded(1, 300)))
                    value[at] = char(random.bounded(256));
                request.set_value(value);
                expected.append(QByteArray::fromStdString(request.SerializeAsString()));
                body += message == 1 ? grpcFrame(request) : compressedFrame(grpcFrame(request));
            }
            KeepingSink sink;
            GrpcFrameParser parser(300'000, true);
            for (QByteArrayView rest = body; !rest.isEmpty();) {
                const qsizetype size = qMin<qsizetype>(rest.size(), 1 + random.bounded(1 << (round % 16)));
                QVERIFY(!parser.feed(rest.first(size), sink));
                rest = rest.sliced(size);
            }
            QVERIFY(!parser.finish());
            QVERIFY(sink.messages == expected);
        }
    }

    void gzipOfAnotherProgramIsRead()
    {
        KeepingSink sink;
        GrpcFrameParser parser(1000, true);
        QVERIFY(!parser.feed(QByteArray::fromHex("0100000017"
                                                 "1f8b08000000000000034b4c4a0600c241243503000000"),
                             sink));
        QCOMPARE(sink.messages, QList<QByteArray>{"abc"});
    }

    void damagedGzipIsAFault()
    {
        for (const char *hex : {"01000000171f8b08000000000000034b4c4a0600c241243603000000",      // checksum
                                "01000000161f8b08000000000000034b4c4a0600c2412435030000",        // cut
                                "01000000181f8b08000000000000034b4c4a0600c24124350300000000"}) { // too long
            KeepingSink sink;
            const auto fault = GrpcFrameParser(1000, true).feed(QByteArray::fromHex(hex), sink);
            QVERIFY2(fault && fault->kind == ErrorKind::Protocol && sink.messages.isEmpty(), hex);
        }
    }

    void theLimitHoldsAfterDecompression()
    {
        etcdserverpb::PutRequest request;
        request.set_value(std::string(250'000, 'a'));
        KeepingSink sink;
        const auto fault = GrpcFrameParser(100'000, true).feed(compressedFrame(grpcFrame(request)), sink);
        QVERIFY(fault && fault->kind == ErrorKind::TooLarge);
        QVERIFY(sink.current.size() <= 100'000);
    }

    void otherFirstByteIsRefused()
    {
        Messages messages;
        GrpcFrameParser parser(1000);
        QVERIFY(parser.feed("<html>", messages));
    }

    void tooLargeIsRefusedBeforeItsBytes()
    {
        Messages messages;
        GrpcFrameParser parser(99);
        const auto fault = parser.feed(QByteArray::fromHex("0000000064"), messages);
        QVERIFY(fault);
        QCOMPARE(name(fault->kind), name(ErrorKind::TooLarge));
        QVERIFY(fault->text.contains(QLatin1String("100")) && fault->text.contains(QLatin1String("99")));
        QVERIFY(messages.found.isEmpty());
    }

    void endInsideAMessageIsAFault_data()
    {
        QTest::addColumn<int>("size");
        for (int size : {1, 4, 5, 7})
            QTest::addRow("%d bytes", size) << size;
    }

    void endInsideAMessageIsAFault()
    {
        QFETCH(int, size);
        Messages messages;
        GrpcFrameParser parser(1000);
        QVERIFY(!parser.feed(QByteArrayView(threeMessages).first(size), messages));
        QVERIFY(parser.finish().has_value());
    }

    void refusalOfTheSinkIsPassedOn()
    {
        Messages messages;
        messages.refusal = QStringLiteral("no");
        GrpcFrameParser parser(1000);
        const auto fault = parser.feed(threeMessages, messages);
        QVERIFY(fault);
        QCOMPARE(fault->text, QStringLiteral("no"));
    }
};

ETCDSCOPE_TEST_MAIN(TestGrpcFrames, QCoreApplication)
#include "tst_grpcframes.moc"
