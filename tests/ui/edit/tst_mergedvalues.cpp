// SPDX-License-Identifier: Apache-2.0
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/history/historylist.h"
#include "ui/workspace/problemlist.h"

#include <QApplication>

using namespace etcdscope;

/// The places in the window that merge a value. etcdctl says what was written.
class TestMergedValues : public QObject, ChangesFixture
{
    Q_OBJECT

    void put(const QByteArray &value) const { server->etcdctl({"put", "/k"}, value); }
    [[nodiscard]] QByteArray stored() const { return ctl("get /k --print-value-only").chopped(1); }

    /// Opens the review for reverting the second version of the key.
    [[nodiscard]] bool reviewRevert()
    {
        open();
        const auto select = [this] {
            auto *const list = w->view->findChild<HistoryList *>();
            return w->part("historyTable") && list->model().rowCount() == 3 &&
                   list->selectIds({list->model().idOf(1)}) >= 0;
        };
        return goTo("/k") && w->trigger("keys.history") && soon(select) && w->click("historyRevert");
    }

    /// `form` has a place for the timeout at the top, one further down, and one for the port.
    static void addForms()
    {
        QTest::addColumn<QByteArray>("form");
        QTest::addColumn<QByteArray>("timeout");
        const auto row = [](const char *name, const QByteArray &form, const QByteArray &timeout) {
            QTest::newRow(name) << form << timeout;
        };
        row("JSON", "{\n<top>  \"a\": 1,\n  \"b\": 1,\n<down>  \"c\": 1,\n  \"port\": <port>\n}\n",
            "  \"timeout\": ?,\n");
        row("YAML", "# mine\n<top>a: 1\nb: 1\n<down>c: 1\nport: <port>\n", "timeout: ?\n");
        row("TOML", "[db]\n<top>a = 1\nb = 1\n<down>c = 1\nport = <port>\n", "timeout = ?\n");
        row("INI", "[db]\n<top>a = x\nb = x\n<down>c = x\nport = <port>\n", "timeout = ?\n");
        row(".env", "<top>A=1\nB=1\n<down>C=1\nPORT=<port>\n", "TIMEOUT=?\n");
    }
    /// An empty `top` or `down` means that the timeout is not there.
    static QByteArray filled(const QByteArray &top, const QByteArray &down, const QByteArray &port)
    {
        QFETCH(QByteArray, form);
        QFETCH(const QByteArray, timeout);
        const auto line = [&timeout](const QByteArray &value) {
            return value.isEmpty() ? value : QByteArray(timeout).replace('?', value);
        };
        return form.replace("<top>", line(top)).replace("<down>", line(down)).replace("<port>", port);
    }
    void verifyStored(const QByteArray &timeout, const QByteArray &port) const
    {
        ETCDSCOPE_SOON(stored() == filled(timeout, {}, port) || stored() == filled({}, timeout, port));
    }

    void verifyThatApplyAsks() const
    {
        const QByteArray before = all();
        QVERIFY(w->trigger("changes.apply") && w->says("applyConfirm", "Apply Anyway"));
        QVERIFY(w->part<ProblemList>("applyValueProblems")
                    ->text()
                    .contains(QLatin1String("ends with whitespace")));
        QCOMPARE(all(), before);
    }

    const QByteArray m_slip = R"({"host":"db ","port":1})";
    const QByteArray m_fixed = R"({"host":"db","port":1})";
    const QByteArray m_later = R"({"host":"db","port":2})";

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void aRevertedRemovalCollidesWithTheFieldThatWasAddedAgain_data() { addForms(); }
    void aRevertedRemovalCollidesWithTheFieldThatWasAddedAgain()
    {
        put(filled("5", {}, "1"));
        put(filled({}, {}, "1"));
        put(filled({}, "9", "2"));
        QVERIFY(reviewRevert());
        QVERIFY(w->says("restoreDanger", "collides in /k") && w->confirm("restore"));
        QCOMPARE(stored(), filled({}, "9", "2"));
        QVERIFY(w->click("reviewKeepMine") && apply());
        verifyStored("5", "2");
    }

    void aFieldThatBothAddedIsOneConflictOfASave_data() { addForms(); }
    void aFieldThatBothAddedIsOneConflictOfASave()
    {
        put(filled({}, {}, "1"));
        open();
        QVERIFY(goTo("/k"));
        keys().pending().replaceEdit({.key = "/k", .base = entry("/k"), .value = filled("5", {}, "2")});
        put(filled({}, "9", "1"));
        QVERIFY(w->click("resolveButton") && w->says("resolveStatus", "1 unresolved"));
        QVERIFY(w->click("resolveTheirs") && w->click("resolveSave") && w->click("saveConfirm"));
        verifyStored("9", "2");
    }

    void theStageMergesAFieldThatBothAddedAlike_data() { addForms(); }
    void theStageMergesAFieldThatBothAddedAlike()
    {
        put(filled({}, {}, "1"));
        open();
        putOnStage(keys(), {Write::save(entry("/k"), filled("5", {}, "2"))});
        put(filled({}, "5", "1"));
        QVERIFY(w->trigger("view.changes") && w->click("reviewTakeBoth") && apply());
        verifyStored("5", "2");
    }

    void aMergedRevertIsChecked()
    {
        for (const QByteArray &value : {m_slip, m_fixed, m_later})
            put(value);
        QVERIFY(reviewRevert() && w->says("restoreEffect", "Later changes are kept") &&
                w->click("restoreConfirm"));
        QVERIFY(w->says("writeQuestionText", "ends with whitespace"));
        QCOMPARE(stored(), m_later);
    }

    void aMergedUndoIsChecked()
    {
        put(m_slip);
        open();
        putOnStage(keys(), {Write::save(entry("/k"), m_fixed)});
        QVERIFY(apply() && w->trigger("changes.undoWrite"));
        ETCDSCOPE_SOON(keys().stage().find("/k"));
        put(m_later);
        QVERIFY(w->click("reviewTakeBoth"));
        verifyThatApplyAsks();
    }

    void aMergedRenameIsChecked()
    {
        put(m_fixed);
        open();
        Write from = Write::remove(entry("/k"));
        Write to = Write::create("/renamed", m_slip);
        from.partner = to.key;
        to.partner = from.key;
        to.isVerbatim = true;
        QCOMPARE(keys().pending().add({sharedChange({from}), sharedChange({to})}), 0);
        put(m_later);
        QVERIFY(w->trigger("view.changes") && w->click("reviewTakeBoth"));
        verifyThatApplyAsks();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMergedValues, QApplication)
#include "tst_mergedvalues.moc"
