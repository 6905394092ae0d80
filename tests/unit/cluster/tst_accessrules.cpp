// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/access/accessrules.h"
#include "tests/support/testclass.h"

#include <QByteArrayList>
#include <QCoreApplication>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What roles allow, and the ranges that stand in for a rule that denies.
class TestAccessRules : public QObject
{
    Q_OBJECT

private slots:
    void excludingTakesExactlyWhatIsDenied()
    {
        const QByteArrayList keys{"a", {"a\0", 2}, "aa", "ab", "a\xff", "b", "bb", "c", "\xff"};
        QRandomGenerator random(testSeed(16));
        const auto any = [&] {
            const QByteArray key = keys[random.bounded(9)];
            const KeyRange ranges[]{KeyRange::all(), KeyRange::single(key), KeyRange::prefix(key),
                                    KeyRange::from(key), KeyRange::span(key, keys[random.bounded(9)])};
            const int uses = random.bounded(1, 4);
            return Permission{ranges[random.bounded(5)], uses != 2, uses != 1};
        };
        for (int round = 0; round < 3'000; ++round) {
            Accounts accounts;
            for (int i = 0; i < 3; ++i)
                mergePermission(accounts.roles["r"], any());
            const Permission denied = any();
            const AccessRights before = accounts.rightsOf({"r"});
            for (const AccountChange &change : changesToExclude(accounts, "r", denied)) {
                accounts = accounts.after({change});
                QCOMPARE(accounts.rightsOf({"r"}).readable.minus(denied.range),
                         before.readable.minus(denied.range));
            }
            const AccessRights after = accounts.rightsOf({"r"});
            for (const QByteArray &key : keys) {
                QCOMPARE(after.mayRead(key),
                         before.mayRead(key) && !(denied.reads && denied.range.contains(key)));
                QCOMPARE(after.mayWrite(key),
                         before.mayWrite(key) && !(denied.writes && denied.range.contains(key)));
            }
        }
    }

    void theNarrowestRoleIsOffered()
    {
        Accounts accounts;
        accounts.roles = {{"all", {{KeyRange::all(), true}}},
                          {"editor", {{KeyRange::prefix("/a/"), true, true}}},
                          {"reader", {{KeyRange::prefix("/a/"), true}}},
                          {"root", {}}};
        QCOMPARE(judgeAccess(accounts, {}, KeyRange::single("/a/b"), KeyUse::Read).remedy, "reader");
        QCOMPARE(judgeAccess(accounts, {}, KeyRange::from("/a/b"), KeyUse::Read).remedy, "all");
        QCOMPARE(judgeAccess(accounts, {}, KeyRange::single("/b"), KeyUse::Write).remedy, "");
    }
};

ETCDSCOPE_TEST_MAIN(TestAccessRules, QCoreApplication)
#include "tst_accessrules.moc"
