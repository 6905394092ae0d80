// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/journal.h"
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <optional>

using namespace etcdscope;

/// The unsaved edit of a key contains its staged change, also if the two had the same text.
class TestPendingChanges : public QObject
{
    Q_OBJECT

    [[nodiscard]] QByteArray editedValue() { return m_pending->drafts().find(m_stored.key)->value; }

    const Entry m_stored{.key = "/a", .value = "x: 0\ny: 0\n", .modRevision = 5};
    const QByteArray m_typed = "x: 1\ny: 0\n";
    const QByteArray m_both = "x: 1\ny: 2\n";
    Journal m_journal;
    Preferences m_preferences;
    std::optional<PendingChanges> m_pending;

private slots:
    void init()
    {
        m_pending.emplace(m_journal, m_preferences);
        const Draft draft{.key = m_stored.key, .base = m_stored, .value = m_typed};
        m_pending->updateEdit(draft);
        QVERIFY(m_pending->stageEdits({draft.key}).isEmpty());
        m_pending->updateEdit(draft); // as after typing a character and deleting it
    }

    void theEditGetsALaterChangeOfTheStagedValue()
    {
        const auto put = m_pending->put({Write::save(m_stored, m_both)}, m_pending->stage().changes());
        QVERIFY(put.blockedKey.isEmpty());
        QCOMPARE(editedValue(), m_both);
    }

    void theEditGetsTheResolutionOfAStagedConflict()
    {
        const SharedChange staged = m_pending->stage().find(m_stored.key);
        QVERIFY(m_pending->resolveStagedConflict(staged, m_both));
        QCOMPARE(editedValue(), m_both);
    }

    void theEditGetsAStoredChangeThatTheUserHasChosen()
    {
        m_pending->replaceWithStored(StagedChanges{sharedChange({Write::save(m_stored, m_both)})});
        QCOMPARE(editedValue(), m_both);
    }

    void onlyTypedValuesReturnAsEditsAfterARestart()
    {
        const auto stored = [](const QByteArray &key) {
            return Entry{.key = key, .value = "0", .modRevision = 5};
        };
        Write rollback = Write::save(stored("/rollback"), "1");
        rollback.isVerbatim = true;
        QVERIFY(m_pending->put({rollback, Write::save(stored("/import"), "1")}).blockedKey.isEmpty());
        m_pending->updateEdit({.key = "/version", .base = stored("/version"), .value = "1"});
        QVERIFY(m_pending->stageEdits({"/version"}, true).isEmpty());
        SavedWork work;
        work.staged = m_pending->stage().changes();
        m_pending.emplace(m_journal, m_preferences);
        m_pending->restoreUnwritten(*SavedWork::fromBytes(work.toBytes()));
        QCOMPARE(m_pending->unstage([](const StagedChange &) { return true; }).changes, 4);
        QCOMPARE(m_pending->drafts().keys(), QByteArrayList{m_stored.key});
    }

    void aDeletionKeepsOnlyTypedValuesAsEdits()
    {
        const Entry imported{.key = "/import", .value = "0", .modRevision = 5};
        const Entry row{.key = "/row", .value = "0", .modRevision = 5};
        Write cell = Write::save(row, "1");
        cell.isTypedInForm = true;
        QVERIFY(m_pending->put({Write::save(imported, "1"), cell}).blockedKey.isEmpty());
        QVERIFY(m_pending->put({Write::remove(imported), Write::remove(row)}).blockedKey.isEmpty());
        QVERIFY(m_pending->drafts().contains(row.key) && !m_pending->drafts().contains(imported.key));
        m_pending->undoStaging();
        QCOMPARE(m_pending->stage().find(imported.key)->write.value, "1");
    }

    void aDeletionKeepsACellEditAfterARestart()
    {
        const Entry row{.key = "/row", .value = "0", .modRevision = 5};
        Write cell = Write::save(row, "1");
        cell.isTypedInForm = true;
        QVERIFY(m_pending->put({cell}).blockedKey.isEmpty());
        SavedWork work;
        work.staged = m_pending->stage().changes();
        m_pending.emplace(m_journal, m_preferences);
        m_pending->restoreUnwritten(*SavedWork::fromBytes(work.toBytes()));
        QVERIFY(m_pending->put({Write::remove(row)}).blockedKey.isEmpty());
        QVERIFY(m_pending->drafts().contains(row.key));
        QCOMPARE(m_pending->drafts().find(row.key)->value, "1");
    }

    void typedTextSurvivesACellEditAndARename()
    {
        m_pending->endEdit(m_stored.key);
        QVERIFY(m_pending->put({Write::save(m_stored, m_both)}, m_pending->stage().changes())
                    .blockedKey.isEmpty());
        Write from = Write::remove(m_stored);
        Write to = Write::create("/b", m_stored.value);
        from.partner = to.key;
        to.partner = from.key;
        QCOMPARE(m_pending->add({sharedChange({from}), sharedChange({to})}), 0);
        m_pending->undoStaging();
        QCOMPARE(m_pending->drafts().size(), 0);
        m_pending->redoStaging();
        QCOMPARE(m_pending->unstage([](const StagedChange &) { return true; }).edits, 1);
        QCOMPARE(editedValue(), m_both);
    }

    void undoDiscardBringsBackTheValueOfAStagedRename()
    {
        m_pending.emplace(m_journal, m_preferences);
        Write from = Write::remove(m_stored);
        Write to = Write::create("/b", m_both); // not typed, as after Replace in Keys
        from.partner = to.key;
        to.partner = from.key;
        QCOMPARE(m_pending->add({sharedChange({from}), sharedChange({to})}), 0);
        m_pending->discard(m_stored.key);
        QVERIFY(m_pending->stage().changes().isEmpty() && m_pending->drafts().size() == 0);
        m_pending->undoDiscard(m_stored.key);
        QVERIFY(m_pending->drafts().contains(m_stored.key));
        QCOMPARE(editedValue(), m_both);
    }

    void undoKeepsTheTypedTextInTheEdit()
    {
        m_pending->undoStaging();
        QVERIFY(m_pending->stage().changes().isEmpty());
        QCOMPARE(editedValue(), m_typed);
    }
};

ETCDSCOPE_TEST_MAIN(TestPendingChanges, QCoreApplication)
#include "tst_pendingchanges.moc"
