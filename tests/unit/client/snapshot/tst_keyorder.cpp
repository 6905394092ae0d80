// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/keyorder.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"

#include <QRandomGenerator>
#include <QTest>

#include <map>

using namespace etcdscope;

class TestKeyOrder : public QObject
{
    Q_OBJECT

    /// Few letters and long common beginnings, so that keys repeat and end at every place of a digit.
    static QByteArray someKey(QRandomGenerator &random)
    {
        QByteArray key(random.bounded(3) * 6, 'a');
        for (int left = 1 + random.bounded(4); left > 0; --left)
            key += "\0\1a\x7f\x80\xff"[random.bounded(6)];
        return key;
    }

private slots:
    void agreesWithAMapAtEveryRevision()
    {
        QRandomGenerator random(testSeed(1));
        VersionLog log;
        std::map<std::string, VersionNumber> keys;
        std::vector<std::optional<VersionNumber>> formers;
        std::map<VersionNumber, std::map<std::string, VersionNumber>> states;
        while (log.size() < 20'000) {
            const QByteArray key = someKey(random);
            const auto former = keys.find(key.toStdString());
            const bool deletes = former != keys.end() && random.bounded(3) == 0;
            formers.push_back(former == keys.end() ? std::nullopt : std::optional(former->second));
            if (deletes)
                keys.erase(former);
            else
                keys[key.toStdString()] = log.size();
            log.append({.key = key, .modRevision = log.size() + 2, .version = deletes ? 0 : 1, .lease = -1});
            if (log.size() % 500 == 0)
                states[log.size()] = keys;
        }
        KeyOrder order(log);
        QVERIFY(order.build({}));

        for (const auto &[count, state] : states) {
            QCOMPARE(log.countUpTo(count + 1), count);
            for (const KeyRange &range :
                 {KeyRange::all(), KeyRange::single(someKey(random)), KeyRange::from(someKey(random)),
                  KeyRange::span(someKey(random), someKey(random))}) {
                std::vector<VersionNumber> wanted;
                for (const auto &[key, number] : state) {
                    if (range.contains(QByteArray::fromStdString(key)))
                        wanted.push_back(number);
                }
                std::vector<VersionNumber> found;
                for (const KeyOrder::Life &life : order.within(range)) {
                    if (life.isCurrentAt(count))
                        found.push_back(life.number);
                }
                QCOMPARE(found, wanted);
            }
        }
        for (VersionNumber number = 0; number < log.size(); ++number) {
            const auto newest = keys.find(log.key(number).toByteArray().toStdString());
            QCOMPARE(order.before(number), formers[number]);
            QCOMPARE(order.isNewest(number), newest != keys.end() && newest->second == number);
            QCOMPARE(log.at(number).lease, -1);
        }
    }

    void cancelEndsTheSorting()
    {
        const VersionLog log;
        QVERIFY(!KeyOrder(log).build(stoppedToken()));
    }
};

ETCDSCOPE_TEST_MAIN(TestKeyOrder, QCoreApplication)
#include "tst_keyorder.moc"
