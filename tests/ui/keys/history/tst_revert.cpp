// SPDX-License-Identifier: Apache-2.0
#include "tests/support/seeds.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/history/historylist.h"

#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>

#include <map>
#include <set>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// A key as the model of the seeded test sees it. The model knows fields, and nothing about texts or merging.
struct ModelKey
{
    QList<int> fields = {}; ///< empty = the key does not exist
    qint64 lease = 0;

    bool operator==(const ModelKey &) const = default;
};

struct ModelChange
{
    qint64 revision = 0;
    QByteArray key;
    ModelKey before;
    ModelKey after;
};

QByteArray textOfModelKey(const QByteArray &key, const ModelKey &state)
{
    QByteArrayList parts;
    for (qsizetype i = 0; i < state.fields.size(); ++i) {
        const QByteArray name = 'f' + QByteArray::number(i);
        const QByteArray value = QByteArray::number(state.fields[i]);
        parts += key.endsWith(".json")   ? QByteArray('"' + name + "\":" + value)
                 : key.endsWith(".yaml") ? QByteArray(name + ":\n  value: " + value + '\n')
                                         : QByteArray('v' + value);
    }
    return key.endsWith(".json") ? QByteArray('{' + parts.join(',') + '}') : parts.join();
}

/// Takes one change back. Returns false if a later change is in the way.
bool revertInModel(const ModelChange &change, ModelKey &key)
{
    if (change.before == change.after || key == change.before)
        return true;
    if (change.before.fields.isEmpty() || change.after.fields.isEmpty() || key.fields.isEmpty())
        return std::exchange(key, change.before) == change.after;
    bool isClean = true;
    const auto revertPart = [&isClean](auto before, auto after, auto &now) {
        if (before == after)
            return;
        isClean &= now == after || now == before;
        now = before;
    };
    for (qsizetype i = 0; i < key.fields.size(); ++i)
        revertPart(change.before.fields[i], change.after.fields[i], key.fields[i]);
    revertPart(change.before.lease, change.after.lease, key.lease);
    return isClean;
}

} // namespace

/// Revert and Restore in a History. etcdctl says what was written.
class TestRevert : public QObject, ChangesFixture
{
    Q_OBJECT

    [[nodiscard]] HistoryList &list() const { return *w->view->findChild<HistoryList *>(); }
    void run(std::initializer_list<const char *> commands) const
    {
        for (const char *const words : commands)
            ctl(words);
    }
    /// Selects the rows of these revisions. For a transaction, that is its heading.
    [[nodiscard]] bool selectRevisions(const QList<qint64> &revisions) const
    {
        HistoryList::RowIds ids;
        const auto findRows = [&] {
            ids.clear();
            qint64 last = 0;
            for (int row = 0; w->part("historyTable") && row < list().model().rowCount(); ++row) {
                const qint64 revision = list().model().versionAt(row).revision;
                if (std::exchange(last, revision) != revision && revisions.contains(revision))
                    ids += list().model().idOf(row);
            }
            return ids.size() == revisions.size();
        };
        return soon(findRows) && list().selectIds(ids) >= 0;
    }
    [[nodiscard]] bool showHistory(const QByteArray &name)
    {
        open();
        return goTo(name) && w->trigger("keys.history");
    }

    /// "value lease", and the revision, by key.
    [[nodiscard]] std::map<QByteArray, std::pair<QByteArray, qint64>> storedKeys() const
    {
        std::map<QByteArray, std::pair<QByteArray, qint64>> stored;
        const QJsonArray all = QJsonDocument::fromJson(ctl("get --prefix / -wjson"))[u"kvs"].toArray();
        for (const auto &one : all) {
            const QJsonValue key = one;
            const auto bytes = [&key](QStringView name) {
                return QByteArray::fromBase64(key[name].toString().toLatin1());
            };
            stored[bytes(u"key")] = {bytes(u"value") + ' ' + QByteArray::number(key[u"lease"].toInteger()),
                                     key[u"mod_revision"].toInteger()};
        }
        return stored;
    }

    void writeRandomHistory(QRandomGenerator &random)
    {
        const QByteArrayList endings{".json", ".yaml", ".txt"};
        QList<qint64> leases{0, 0};
        int counter = 0;
        for (int step = 0; step < 60; ++step) {
            if (leases.size() < 4)
                leases += awaited(keys().leases()->grant(600))->id;
            std::map<QByteArray, ModelKey> next;
            Transaction transaction;
            const bool revokes = random.bounded(25) == 0;
            for (int count = random.bounded(4) == 0 ? 4 : 1; !revokes && count > 0; --count) {
                const int number = random.bounded(12);
                const QByteArray key = "/f/" + QByteArray::number(number) + endings[number % 3];
                ModelKey state = m_keys[key];
                if (next.contains(key))
                    continue;
                if (state.fields.isEmpty() || random.bounded(8) == 0)
                    state.lease = leases[random.bounded(int(leases.size()))];
                while (state.fields.size() < (key.endsWith(".txt") ? 1 : 6))
                    state.fields += ++counter;
                state.fields[random.bounded(int(state.fields.size()))] = ++counter;
                const bool deletes = !m_keys[key].fields.isEmpty() && random.bounded(8) == 0;
                next[key] = deletes ? ModelKey() : state;
                transaction.success.push_back(
                    deletes ? Step(RemoveStep{KeyRange::single(key)})
                            : Step(PutStep{key, textOfModelKey(key, state), LeaseChoice::of(state.lease)}));
            }
            if (revokes) {
                const qint64 lease = *m_endedLeases.insert(leases.takeLast()).first;
                QVERIFY(awaited(keys().leases()->revoke(lease)));
                for (const auto &[key, state] : m_keys) {
                    if (state.lease == lease)
                        next[key] = {};
                }
            } else {
                QVERIFY(awaited(keys().store().commit(transaction)));
            }
            const qint64 revision = awaited(keys().store().get("/"))->position.value;
            for (const auto &[key, state] : next)
                m_changes.push_back({revision, key, std::exchange(m_keys[key], state), state});
        }
    }

    std::map<QByteArray, ModelKey> m_keys;
    std::vector<ModelChange> m_changes;
    std::set<qint64> m_endedLeases;

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void aRandomSelectionGivesWhatTheModelGives_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < std::max(6, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void aRandomSelectionGivesWhatTheModelGives()
    {
        QFETCH(const int, seed);
        QRandomGenerator random(testSeed(seed));
        m_keys.clear();
        m_changes.clear();
        m_endedLeases.clear();
        open();
        writeRandomHistory(random);

        // Selected changes of a key count as one if each begins where the one before it ends.
        std::map<QByteArray, QList<ModelChange>> selected;
        HistoryList::RowIds ids;
        const int percent = QList{15, 40, 80}[seed % 3];
        for (size_t i = m_changes.size() / 3; i < m_changes.size(); ++i) {
            const ModelChange &change = m_changes[i];
            if (random.bounded(100) >= percent && i + 1 < m_changes.size())
                continue;
            ids += {change.revision, change.key};
            if (QList<ModelChange> &ofKey = selected[change.key];
                !ofKey.isEmpty() && ofKey.last().after == change.before)
                ofKey.last().after = change.after;
            else
                ofKey += change;
        }
        std::map<QByteArray, ModelKey> written;
        QByteArrayList conflicts;
        QByteArrayList withEndedLease;
        for (const auto &[key, changes] : selected) {
            ModelKey state = m_keys[key];
            bool isClean = true;
            for (auto change = changes.crbegin(); change != changes.crend(); ++change)
                isClean &= revertInModel(*change, state);
            if (state == m_keys[key])
                continue;
            if (!isClean)
                conflicts += key;
            else if (m_endedLeases.contains(state.lease))
                withEndedLease += key;
            else
                written[key] = state;
        }

        const auto before = storedKeys();
        open(); // this tab has seen none of the changes
        Workspace::lead(w->view->workspace("keys"), ToFolderHistory{.folder = "/f/"});
        QVERIFY(w->says("historyFacts", QByteArray::number(m_changes.size()) + " change"));
        list().selectIds(ids);
        QVERIFY(w->says("historyRevert", "Revert " + QByteArray::number(ids.size()) + " Change") &&
                w->click("historyRevert"));
        if (conflicts.isEmpty() && withEndedLease.isEmpty()) {
            QVERIFY(written.empty() ? bool(w->says("restoreProblem", "nothing to write"))
                                    : w->confirm("restore"));
        } else {
            QVERIFY(w->says("restoreConfirm", "Continue in Changes") && w->confirm("restore"));
            keys().apply().start(StageApply::Manner::AtOnce); // its check must find the same conflicts
            ETCDSCOPE_SOON(!keys().apply().isActive());
            QCOMPARE(keys().apply().report().kind, StageApply::Report::Kind::Blocked);
            QByteArrayList asked;
            for (const SharedChange &change : keys().stage().changes()) {
                if (change->isOvertaken)
                    asked += change->write.key;
            }
            QCOMPARE(asked, conflicts);
            keys().pending().discardStaged([this](const StagedChange &one) {
                return one.isOvertaken || keys().stage().hasEndedLease(one);
            });
            QVERIFY(written.empty() || apply());
        }
        const auto after = storedKeys();
        for (const auto &[key, state] : m_keys) {
            const ModelKey expected = written.contains(key) ? written[key] : state;
            QCOMPARE(after.contains(key), !expected.fields.isEmpty());
            if (after.contains(key))
                QCOMPARE(after.at(key).first,
                         textOfModelKey(key, expected) + ' ' + QByteArray::number(expected.lease));
            if (after.contains(key) && !written.contains(key))
                QCOMPARE(after.at(key).second, before.at(key).second);
        }
        qInfo("%d written, %d conflicts, %d ended leases", int(written.size()), int(conflicts.size()),
              int(withEndedLease.size()));
    }

    void aDeployIsTakenBackAndLaterFixesStay()
    {
        run({R"(put /c/app {"log":"info","replicas":2})", "put /c/timeout 3000", "put /c/legacy on",
             "put /c/max 50"});
        server->etcdctl({"txn"}, "\ndel /c/legacy\nput /c/timeout 41\nput /c/new 1\n\n\n");
        run({R"(put /c/app {"log":"debug","replicas":2})", R"(put /c/app {"log":"debug","replicas":4})",
             "put /c/max 80"});
        const QByteArray before = all();
        QVERIFY(showHistory("/c/") && selectRevisions({6, 7}));
        QVERIFY(w->says("reviewTitle", "4 change(s), revisions 6 to 7") &&
                w->says("reviewNote", "revision 7"));
        QVERIFY(w->says("historyRevert", "Revert 4 Change") && w->click("historyRevert"));
        QVERIFY(w->says("restoreEffect", "Later changes are kept in /c/app."));
        QCOMPARE(all(), before);
        QVERIFY(w->confirm("restore"));
        QTRY_COMPARE(all(), R"(/c/app {"log":"info","replicas":4} /c/legacy on /c/max 80 /c/timeout 3000)");
        QCOMPARE(field("/c/app", "ModRevision"), field("/c/legacy", "ModRevision"));
        QCOMPARE(field("/c/max", "ModRevision"), 9);
        ETCDSCOPE_SOON(!keys().isBeingWritten() && keys().writer().writesUnderWay() == 0);
        QVERIFY(w->trigger("changes.undoWrite") && apply());
        QCOMPARE(all(), before);
    }

    void aCollisionIsAskedAndKeepsTheOtherLaterChanges()
    {
        run({R"(put /k {"a":1,"b":1})", R"(put /k {"a":2,"b":1})", R"(put /k {"a":3,"b":3})"});
        QVERIFY(showHistory("/k") && selectRevisions({3}) && w->click("historyRevert"));
        QVERIFY(w->says("restoreDanger", "collides in /k") && w->confirm("restore"));
        QVERIFY(w->says("applyText", "Resolve 1 conflict"));
        QCOMPARE(all(), R"(/k {"a":3,"b":3})");
        QVERIFY(w->click("reviewKeepMine") && apply());
        QCOMPARE(all(), R"(/k {"a":1,"b":3})");
    }

    void aKeyThatChangesDuringTheReviewIsNotOverwritten()
    {
        run({"put /k 1", "put /k 2"});
        QVERIFY(showHistory("/k") && w->click("historyRevert"));
        ETCDSCOPE_SOON(w->part("restoreConfirm") && w->part("restoreConfirm")->isEnabled());
        ctl("put /k 3");
        QVERIFY(w->says("restoreProblem", "Nothing can be written") && w->click("restoreCancel"));
        QCOMPARE(all(), "/k 3");

        QVERIFY(selectRevisions({4}) && w->click("historyRevert") && w->confirm("restore"));
        QCOMPARE(all(), "/k 2");
    }

    void aCompactedValueIsNamed()
    {
        run({"put /f/a 1", "put /f/b 1", "put /f/a 2", "compact 4", "put /f/b 2"});
        QVERIFY(showHistory("/f/a") && selectRevisions({4}) && w->click("historyRevert"));
        QVERIFY(w->says("restoreDanger", "the value was compacted: /f/a"));
        QVERIFY(!w->part("restoreConfirm")->isEnabled());
    }

    void cancellingLeavesNothingBehind()
    {
        run({"put /k 1", "put /k 2"});
        QVERIFY(showHistory("/k") && selectRevisions({2}));
        for (const char *const button : {"historyRestore", "historyRevert"}) {
            QVERIFY(w->click(button));
            ETCDSCOPE_SOON(w->part("restoreConfirm") && w->part("restoreConfirm")->isEnabled());
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Escape);
            QVERIFY(!w->part("restoreConfirm") && w->says("historyTitle", "revision 2"));
            QVERIFY(keys().drafts().size() == 0 && keys().stage().changes().isEmpty());
        }
        QCOMPARE(all(), "/k 2");
    }

    void anUnsavedEditSurvivesARestore()
    {
        run({"put /k 1", "put /k 2"});
        open();
        QVERIFY(edit("/k", "mine") && w->trigger("keys.history") && selectRevisions({2}));
        QVERIFY(w->click("historyRestore") && w->confirm("restore"));
        QTRY_COMPARE(all(), "/k 1");
        QCOMPARE(keys().drafts().find("/k")->value, "mine");
    }

    void aSummaryBetweenTwoRevisionsRestoresTheFirst()
    {
        run({"put /f/a 1", "put /f/b 1", "put /f/a 2", "put /f/brief 1", "del /f/brief", "put /f/a 3",
             "put /f/b 2"});
        QVERIFY(showHistory("/f/") && w->type("sinceRevision", "3\r") && w->type("untilRevision", "5\r"));
        QVERIFY(w->says("historyFacts", "2 change(s) · after revision 3 · up to revision 5"));
        QVERIFY(w->click("historySummary") && w->compares("1 0 1", "restore"));
        QVERIFY(w->lists("restoreRows", "a|1 → 2") && w->lists("restoreRows", "brief|+ created"));
        QVERIFY(w->click("restoreKeys") && w->confirm("restore"));
        QTRY_COMPARE(all(), "/f/a 1 /f/b 2");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestRevert, QApplication)
#include "tst_revert.moc"
