// SPDX-License-Identifier: Apache-2.0
#include "core/text/naturalorder.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

using namespace etcdscope;

/// The order of names in sorted lists.
class TestNaturalOrder : public QObject
{
    Q_OBJECT

    static void sortNames(QByteArrayList &names)
    {
        std::sort(names.begin(), names.end(), [](const QByteArray &left, const QByteArray &right) {
            return compareNaturally(left, right) < 0;
        });
    }

    static QByteArray randomName(QRandomGenerator &random, QByteArrayView alphabet, int length)
    {
        QByteArray name;
        for (int i = 0; i < length; ++i)
            name += alphabet[random.bounded(int(alphabet.size()))];
        return name;
    }

private slots:
    void numbersSortAsNumbers()
    {
        const QByteArrayList expected{"1",       "2",   "10",    "100",     "node2a", "node10a",  "v1.9.3",
                                      "v1.10.0", "web", "web-2", "web-2/a", "web-10", "web-10/a", "web-a"};
        QByteArrayList names(expected.rbegin(), expected.rend());
        sortNames(names);
        QCOMPARE(names, expected);
    }

    void idsKeepTheirByteOrder()
    {
        const QList<std::pair<QByteArrayView, int>> kinds{
            {"0123456789ABCDEFGHJKMNPQRSTVWXYZ", 26}, {"0123456789abcdef", 40}, {"0123456789abcdef", 4}};
        QRandomGenerator random(testSeed(94));
        for (const auto &[alphabet, length] : kinds) {
            QByteArrayList names;
            for (int i = 0; i < 2'000; ++i)
                names << "/jobs/" + randomName(random, alphabet, length) + "/state";
            QByteArrayList inByteOrder = names;
            std::sort(inByteOrder.begin(), inByteOrder.end());
            sortNames(names);
            QCOMPARE(names, inByteOrder);
        }
    }

    void anyBytesHaveOneOrder()
    {
        QRandomGenerator random(testSeed(95));
        QByteArrayList names;
        for (int i = 0; i < 400; ++i)
            names << randomName(random, QByteArrayView("019aZ-/\0\xff", 9), random.bounded(6));
        sortNames(names);
        for (qsizetype first = 0; first < names.size(); ++first) {
            for (qsizetype second = first; second < names.size(); ++second) {
                const bool differ = names[first] != names[second];
                QCOMPARE(compareNaturally(names[first], names[second]) < 0, differ);
                QCOMPARE(compareNaturally(names[second], names[first]) > 0, differ);
            }
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestNaturalOrder, QCoreApplication)
#include "tst_naturalorder.moc"
