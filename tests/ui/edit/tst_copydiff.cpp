// SPDX-License-Identifier: Apache-2.0
#include "tests/support/kubernetessecrets.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "tests/support/window/emptyworkspace.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"

#include <QApplication>
#include <QClipboard>
#include <QMenu>
#include <QPlainTextEdit>
#include <QProcess>
#include <QRandomGenerator>
#include <QStandardPaths>
#include <QTemporaryDir>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

class TestCopyDiff : public QObject, ChangesFixture
{
    Q_OBJECT

    static QByteArray copiedAfter(const std::function<void()> &act)
    {
        QClipboard *const clipboard = QGuiApplication::clipboard();
        clipboard->clear();
        act();
        return QTest::qWaitFor([&] { return !clipboard->text().isEmpty(); }, 10'000)
                   ? clipboard->text().toUtf8()
                   : "nothing"_ba;
    }
    static QByteArray copied(const std::vector<ComparedValues> &keys)
    {
        EmptyWorkspace owner;
        return copiedAfter([&] { (new DiffCopier(&owner))->copy(keys); });
    }
    QByteArray byKeyboard(const char *view) const
    {
        if (!QTest::qWaitFor([&] { return textOf(view).contains("+ "); }, 30'000))
            return "no diff";
        w->window.activateWindow();
        w->part(view)->setFocus();
        return copiedAfter([&] {
            if (QTest::qWaitForWindowActive(&w->window))
                QTest::keyClick(w->part(view), Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        });
    }
    QByteArray byMenu(const char *view, const QString &name) const
    {
        return copiedAfter([&] {
            QWidget *const viewport = w->part<QPlainTextEdit>(view)->viewport();
            QContextMenuEvent event(QContextMenuEvent::Mouse, {5, 5}, viewport->mapToGlobal(QPoint(5, 5)));
            QApplication::sendEvent(viewport, &event);
            auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            for (QAction *const action : menu ? menu->actions() : QList<QAction *>()) {
                if (action->objectName() == name)
                    action->trigger();
            }
            if (menu)
                menu->close();
        });
    }
    /// Since version 2.8, `patch` refuses to write a file with a line break in its name.
    static bool patchAllowsLineBreaks()
    {
        QProcess patch;
        patch.start(u"patch"_s, {u"--version"_s});
        return patch.waitForFinished() && patch.readLine().startsWith("GNU patch 2.7");
    }
    static QByteArray config(int version)
    {
        return "port: " + QByteArray::number(version) + "\npassword: hunter" + QByteArray::number(version) +
               '\n';
    }
    static QByteArray diffOf(int before, int after, const QByteArray &newKey = "/a/db")
    {
        return "--- /a/db\n+++ " + newKey + "\n@@ -1,2 +1,2 @@\n-port: " + QByteArray::number(before) +
               "\n-password: ••••••••\n+port: " + QByteArray::number(after) +
               "\n+password: ••••••••‹changed›\n";
    }

private slots:
    void cleanup()
    {
        if (w)
            end();
    }

    void patchTurnsTheOldValuesIntoTheNewOnes()
    {
        if (QStandardPaths::findExecutable(u"patch"_s).isEmpty())
            QSKIP("no patch on PATH");
        const QByteArrayList lines{"a\n",           "b: 1\n", "\n",    "ü \n", "-- x\n",
                                   "@@ -1 +1 @@\n", "\\ y\n", "c\r\n", "\td\n"};
#ifdef Q_OS_WIN
        const QByteArrayList endings{"", " with spaces", " ü"};
#else
        const QByteArrayList endings{
            "", " with spaces", " ü", " ", "\t\"a\\b\"", "\\ b", patchAllowsLineBreaks() ? "\n" : "\r"};
#endif
        const QTemporaryDir folder;
        std::vector<ComparedValues> keys;
        for (int seed = 0; seed < 200 * std::max(1, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS"));
             ++seed) {
            QRandomGenerator random(testSeed(seed));
            const bool isJson = seed % 4 == 0;
            std::array<QByteArray, 2> values;
            values.fill(isJson ? "{\n  \"a\": 1,\n" : "first\n");
            for (int left = random.bounded(30); left > 0; --left) {
                const QByteArray line = isJson ? QByteArray("  \"n" + QByteArray::number(left) + "\": 1,\n")
                                               : lines[random.bounded(lines.size())];
                for (QByteArray &value : values)
                    value += random.bounded(8) > 0 ? line : QByteArray();
            }
            for (QByteArray &value : values)
                value += QByteArray(isJson ? "  \"z\": 1\n}" : "last") + (random.bounded(2) ? "\n" : "");
            const QByteArray name = QByteArray::number(seed) + endings[seed % endings.size()];
            keys.push_back(ComparedValues::of(values[0], values[1], {.key = '/' + name}));
            if (seed % 10 == 1)
                keys.back().values[random.bounded(2)].reset();
            QFile file(folder.filePath(QString::fromUtf8(name)));
            if (keys.back().values[0])
                QVERIFY(file.open(QIODevice::WriteOnly) && file.write(values[0]) > 0);
        }
        QProcess patch;
        patch.setWorkingDirectory(folder.path());
        patch.start(u"patch"_s, {u"-p1"_s, u"--binary"_s, u"--fuzz=0"_s, u"--force"_s, u"--silent"_s});
        patch.write(copied(keys));
        patch.closeWriteChannel();
        QVERIFY2(patch.waitForFinished() && patch.exitCode() == 0,
                 patch.readAllStandardOutput().append(patch.readAllStandardError()).constData());
        for (const ComparedValues &key : keys) {
            QFile file(folder.path() + QString::fromUtf8(key.encodings[0].key));
            QCOMPARE(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray(),
                     key.values[1].value_or(""));
        }
    }

    void secretsAreMaskedWithoutRulesToo()
    {
        const QByteArray text =
            copied({ComparedValues::of(protobufSecret("hunter2"), protobufSecret("hunter3"), {.key = "/s"}),
                    ComparedValues::of({}, "hunter4", {.key = "/db/password"}),
                    ComparedValues::of(config(1), {}, {.key = "/c"}),
                    ComparedValues::of("\0\1"_ba, "\0\2"_ba, {.key = "/b"})});
        QVERIFY2(!text.contains("hunter") && text.contains("password: ••••••••‹changed›") &&
                     text.contains("--- /dev/null\n+++ /db/password\n") &&
                     text.contains("--- /c\n+++ /dev/null\n") &&
                     text.endsWith("+++ /b\nBinary values differ.\n"),
                 text.constData());
    }

    void everyDiffCanBeCopied()
    {
        begin();
        put("/a/db", config(1));
        put("/b/db", config(9));
        open({watchWorkspace(), transferWorkspace()});
        QVERIFY(w->trigger("view.revealSecrets"));
        QVERIFY(goTo("/a/") && w->trigger("keys.watch") && w->select("watchList", "watching"));
        put("/a/db", config(2));
        QVERIFY(w->select("eventTable", "port: 1 → 2"));
        QCOMPARE(byKeyboard("eventRows"), diffOf(1, 2));
        QVERIFY(w->says("status.note", "with secrets masked"));
        QCOMPARE(byMenu("eventRows", u"copyDiff"_s), diffOf(1, 2));
        QVERIFY(byMenu("eventRows", u"copyDiffWithSecrets"_s).endsWith("+password: hunter2\n"));
        QVERIFY(w->says("status.note", "in the clear"));

        QVERIFY(goTo("/a/db") && w->trigger("keys.history"));
        QCOMPARE(byKeyboard("historyRows"), diffOf(1, 2));
        QVERIFY(goTo("/a/db") && w->trigger("keys.compare") && w->type("compareRightKey", "/b/db"));
        QCOMPARE(byKeyboard("compareRightRows"), diffOf(2, 9, "/b/db"));
        QVERIFY(w->click("compareClose"));
        QVERIFY(goTo("/a/") && w->trigger("keys.differences") && w->type("rightPrefix", "/b/") &&
                w->click("differencesStart") && w->select("differencesRows", "db|"));
        QCOMPARE(byKeyboard("reviewRows"), diffOf(9, 2).replace("/a/db", "/b/db"));

        putOnStage(keys(), {Write::save(entry("/a/db"), config(3))});
        QVERIFY(w->trigger("view.changes") && w->select("stageList", "port: 2 → 3"));
        QCOMPARE(byKeyboard("reviewRows"), diffOf(2, 3));
        QVERIFY(apply() && w->select("journalList", "port: 2 → 3"));
        QCOMPARE(byKeyboard("reviewRows"), diffOf(2, 3));

        Workspace::lead(
            w->view->workspace("keys"),
            ToFolderHistory{.folder = "/a/", .view = ToFolderHistory::View::Summary, .revision = 2});
        QVERIFY(w->select("restoreRows", "port: "));
        QCOMPARE(byKeyboard("reviewRows"), diffOf(1, 3));
    }

    void soCanASaveAndItsConflict()
    {
        begin();
        put("/a/db", "one");
        open();
        const QByteArray head = "--- /a/db\n+++ /a/db\n@@ -1,1 +1,1 @@\n-one\n";
        const QByteArray end = "\\ No newline at end of file\n";
        QVERIFY(edit("/a/db", "two") && w->trigger("keys.save"));
        QCOMPARE(byKeyboard("diffRows"), head + end + "+two\n" + end);
        relay->setPaused(true);
        put("/a/db", "three");
        QVERIFY(w->confirm("save"));
        relay->setPaused(false);
        QCOMPARE(byKeyboard("resolveMineRows"), head + end + "+two\n" + end);
        QCOMPARE(byKeyboard("resolveTheirRows"), head + end + "+three\n" + end);
    }

private:
    void put(const QByteArray &key, const QByteArray &value) const
    {
        server->etcdctl({"put", key}, value);
    }
};

ETCDSCOPE_TEST_MAIN(TestCopyDiff, QApplication)
#include "tst_copydiff.moc"
