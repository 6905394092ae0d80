// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/conflicts.h"
#include "tests/support/seeds.h"
#include "tests/support/window/changesfixture.h"
#include "ui/edit/review/resulteditor.h"

#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Resolve Conflicts in the window. etcdctl and git are the judges.
class TestResolving : public QObject, ChangesFixture
{
    Q_OBJECT

    void put(const QByteArray &value) const { server->etcdctl({"put", "/k"}, value); }
    [[nodiscard]] QByteArray stored() const { return ctl("get /k --print-value-only").chopped(1); }
    [[nodiscard]] Draft draft() const
    {
        return keys().drafts().contains("/k") ? *keys().drafts().find("/k") : Draft();
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }
    void typeText(const QString &text) const { QTest::keyClicks(w->window.focusWidget(), text); }

    void resolve(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs)
    {
        begin();
        put(base);
        ctl("put /other 1");
        open();
        QVERIFY(goTo("/k"));
        keys().pending().replaceEdit({.key = "/k", .base = entry("/k"), .value = mine});
        put(theirs);
        QVERIFY(w->click("resolveButton"));
        ETCDSCOPE_SOON(w->says("resolveStatus", "unresolved"));
    }

    void saveAs(const QByteArray &expected)
    {
        QVERIFY(w->click("resolveSave") && w->click("saveConfirm"));
        ETCDSCOPE_SOON(!keys().drafts().contains("/k"));
        QCOMPARE(stored(), expected);
    }

private slots:
    void cleanup() { end(); }

    void line219TakesFourSteps()
    {
        QByteArray base;
        for (int line = 1; line <= 300; ++line)
            base += "line " + QByteArray::number(line) + "\r\n";
        const QByteArray theirs = QByteArray(base).replace("219", "theirs").replace("290", "also");
        resolve(base, "my " + QByteArray(base).replace("219", "mine"), theirs);
        const auto *const result = w->part<ResultEditor>("resolveResult");
        QCOMPARE(result->textCursor().blockNumber(), 218);
        QVERIFY(result->viewport()->rect().contains(result->cursorRect()));
        QVERIFY(!w->has("keyTree") && textOf("resolveTheirRows").contains("+ line theirs"));
        QVERIFY(!w->part("resolveSave")->isEnabled() && !w->part("resolveStage")->isEnabled());
        for (const QString &id : {u"keys.save"_s, u"keys.stage"_s})
            QVERIFY(!w->view->findChild<QAction *>(id)->isEnabled());
        press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(w->says("resolveMessage", "Resolve all"));
        press(Qt::Key_Right, Qt::AltModifier);
        QVERIFY(w->says("resolveStatus", "No unresolved") && !w->has("resolveMessage"));
        saveAs("my " + theirs);
        QVERIFY(w->has("keyTree"));
    }

    void typedTextSurvivesLeavingAndAnotherWrite()
    {
        resolve("a\n-\nb\n=\nc\n", "a1\n-\nb1\n=\nc\n", "a2\n-\nb2\n=\nc2\n");
        const Entry base = draft().base;
        typeText(u"typed "_s);
        press(Qt::Key_Escape);
        press(Qt::Key_Escape);
        QCOMPARE(textOf("valueText"), "typed a\n-\nb1\n=\nc2\n");
        QVERIFY(draft().base == base); // a restart finds the conflict again
        QVERIFY(w->click("resolveButton"));
        typeText(u"more "_s);
        QVERIFY(goTo("/other") && goTo("/k"));
        ETCDSCOPE_SOON(textOf("valueText").contains("more "));
        QVERIFY(w->trigger("keys.resolve") && w->says("resolveStatus", "1 unresolved"));
        put("a2\n-\nb3\n=\nc\n");
        ETCDSCOPE_SOON(w->says("resolveMessage", "again"));
        QVERIFY(w->click("resolveNext") && w->click("resolveMine") && draft().base == base &&
                w->click("resolveSave"));
        ETCDSCOPE_SOON(textOf("resolveTheirRows").contains("+ b3"));
        QVERIFY(w->click("resolveBoth"));
        saveAs("typed more a\n-\nb1\nb3\n=\nc\n");
    }

    void goingBackKeepsTheResolution()
    {
        resolve("a\n-\nb\n", "a1\n-\nb1\n", "a2\n-\nb2\n");
        QVERIFY(w->click("resolveTheirs") && w->click("resolveBack"));
        QCOMPARE(textOf("valueText"), "a2\n-\nb1\n");
        QVERIFY(w->click("resolveButton") && w->says("resolveStatus", "1 unresolved"));
        typeText(u"x"_s);
        QVERIFY(w->click("resolveBack") && !w->has("resolveButton"));
        QCOMPARE(textOf("valueText"), "a2\n-\nxb\n");
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(stored() == "a2\n-\nxb\n");
    }

    void undoAfterResolvingBringsTheConflictBack_data()
    {
        QTest::addColumn<QByteArray>("theirs");
        QTest::newRow("the result is new") << QByteArray("theirs\n-\nalso theirs\n");
        QTest::newRow("the result is my edit") << QByteArray("theirs\n-\nb\n");
    }

    void undoAfterResolvingBringsTheConflictBack()
    {
        QFETCH(const QByteArray, theirs);
        resolve("a\n-\nb\n", "mine\n-\nb\n", theirs);
        const Draft before = draft();
        QVERIFY(w->click("resolveMine") && w->click("resolveSave") && w->click("saveCancel"));
        QVERIFY(draft().base != before.base);
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(draft().value, before.value);
        QVERIFY(draft().base == before.base);
    }

    void undoReopensAConflict()
    {
        resolve("a", "b", "c");
        typeText(u"x"_s);
        QVERIFY(w->click("resolveTheirs"));
        press(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(textOf("resolveResult"), "xa");
        press(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(w->says("resolveStatus", "1 unresolved") && w->click("resolveAsIs"));
        saveAs("a");
    }

    void acceptingOnlyTheirsWritesNothing()
    {
        resolve("a", "b", "c");
        QVERIFY(w->click("resolveTheirs") && w->click("resolveSave"));
        QVERIFY(!keys().drafts().contains("/k"));
        QCOMPARE(textOf("valueText"), "c");
    }

    void aBinaryValueIsTakenWhole()
    {
        resolve("\xff\1", "\xff\2", "\xff\3");
        QVERIFY(!w->has("resolveBoth") && w->click("resolveMine"));
        saveAs("\xff\2");
    }

    void aSecretIsHiddenUntilAskedFor()
    {
        const auto secret = [](const QByteArray &word) -> QByteArray {
            return QByteArray(R"({"kind":"Secret","apiVersion":"v1","stringData":{"p":"?"}})")
                .replace('?', word);
        };
        resolve(secret("one"), secret("two"), secret("three"));
        QVERIFY(textOf("resolveMineRows").contains("••••") && !textOf("resolveMineRows").contains("two"));
        QVERIFY(!textOf("resolveResult").contains("one") && w->click("resolveShowValues"));
        QVERIFY(textOf("resolveMineRows").contains("two"));
        QVERIFY(w->click("resolveBack") && w->click("resolveButton"));
        QVERIFY(!textOf("resolveMineRows").contains("two") && !textOf("resolveResult").contains("one"));
    }

    void aStagedConflictIsResolvedAndKeepsItsLease()
    {
        begin();
        const qint64 lease = leaseWithKeys(*server, 600, {"/k"});
        open();
        QVERIFY(edit("/k", "mine") && w->trigger("keys.stage") && w->trigger("view.changes"));
        ctl("put /k theirs --ignore-lease");
        QVERIFY(w->click("reviewResolve") && w->click("resolveBoth"));
        QCOMPARE(keys().stage().counts().conflicts, 1);
        QVERIFY(w->click("resolveStage") && apply());
        QCOMPARE(stored(), "mine\ntheirs");
        QCOMPARE(field("/k", "Lease"), lease);
    }

    void takingTheirsOverAStagedEditCanBeUndone()
    {
        begin();
        put("base");
        open();
        QVERIFY(edit("/k", "mine") && w->trigger("keys.stage") && w->trigger("view.changes"));
        put("theirs");
        QVERIFY(w->click("reviewAcceptTheirs"));
        QVERIFY(!keys().stage().find("/k") && !keys().drafts().contains("/k"));
        keys().pending().undoDiscard("/k");
        QCOMPARE(draft().value, "mine");
    }

    void stageAllSkipsAnOpenConflict()
    {
        resolve("a\n-\nb", "a1\n-\nb1", "a2\n-\nb2");
        typeText(u"x"_s);
        keys().pending().updateEdit({.key = "/other", .base = entry("/other"), .value = "2"});
        QVERIFY(w->trigger("session.stageAll"));
        ETCDSCOPE_SOON(keys().stage().find("/other") != nullptr);
        QVERIFY(!keys().stage().find("/k"));
        QCOMPARE(draft().value, "xa\n-\nb1");
    }

    /// All lines are unique, so that there is only one shortest diff.
    void seededMergesAgreeWithGit()
    {
        using enum Resolution::Choice;
        const QTemporaryDir folder;
        QRandomGenerator random(testSeed(219));
        int conflicts = 0;
        for (int round = 0; round < 100; ++round) {
            const QByteArray ending = round % 2 ? "\r\n" : "\n";
            QByteArrayList texts;
            for (const char *name : {"base", "mine", "theirs"}) {
                QByteArray text;
                for (int line = 0; line < 30; ++line) {
                    const int roll = texts.isEmpty() ? 9 : random.bounded(16);
                    if (roll < 2)
                        text += name + QByteArray::number(line) + ending;
                    if (roll != 1 && roll != 2)
                        text += "line" + QByteArray::number(line) + ending;
                }
                QFile file(folder.filePath(QLatin1String(name)));
                QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) > 0);
                texts += text;
            }
            const Conflicts found = findConflicts(texts[0], texts[1], texts[2]);
            conflicts += found.merge.conflicts;
            for (const auto &[choice, flag] :
                 {std::pair{Mine, u"--ours"_s}, {Theirs, u"--theirs"_s}, {Both, u"--union"_s}}) {
                Resolution result(found.merge);
                for (int i = 0; i < found.merge.conflicts; ++i)
                    result.accept(i, choice);
                QProcess git;
                git.setWorkingDirectory(folder.path());
                git.start(u"git"_s, u"merge-file -p --diff3 %1 mine base theirs"_s.arg(flag).split(u' '));
                if (!git.waitForStarted())
                    QSKIP("git is not installed");
                QVERIFY(git.waitForFinished());
                QCOMPARE(found.encodeResolvedText(result.text()).bytes, git.readAllStandardOutput());
            }
        }
        QVERIFY(conflicts > 100);
    }
};

ETCDSCOPE_TEST_MAIN(TestResolving, QApplication)
#include "tst_resolving.moc"
