// SPDX-License-Identifier: Apache-2.0
#include "core/base/varint.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

/// The numbers of protobuf and of our own files.
class TestVarint : public QObject
{
    Q_OBJECT

private slots:
    void bytesAreThoseOfProtobuf()
    {
        QByteArray bytes;
        for (const quint64 value : {0ULL, 127ULL, 150ULL, ~0ULL})
            wire::appendVarint(bytes, value);
        QCOMPARE(bytes, QByteArray::fromHex("00 7f 9601 ffffffffffffffffff01"));
    }

    void numbersAreReadBackOnlyWhenWhole()
    {
        QRandomGenerator random(testSeed(58));
        for (int i = 0; i < 2'000; ++i) {
            const quint64 written = random.generate64() >> (i % 64);
            QByteArray bytes;
            wire::appendVarint(bytes, written);
            const char *at = bytes.cbegin();
            quint64 read = 0;
            QCOMPARE(wire::readVarint(at, bytes.cend() - 1, read), wire::Outcome::Short);
            QCOMPARE(wire::readVarint(at, bytes.cend(), read), wire::Outcome::Ok);
            QCOMPARE(read, written);
            QVERIFY(at == bytes.cend());
            at = bytes.cbegin();
            QCOMPARE(wire::readTrustedVarint(at), written);
            QVERIFY(at == bytes.cend());
        }
    }

    void moreThan64BitsAreRefused()
    {
        for (const char *hex : {"ffffffffffffffffff02", "8080808080808080808000"}) {
            const QByteArray bytes = QByteArray::fromHex(hex);
            const char *at = bytes.cbegin();
            quint64 read = 0;
            QCOMPARE(wire::readVarint(at, bytes.cend(), read), wire::Outcome::BadVarint);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestVarint, QCoreApplication)
#include "tst_varint.moc"
