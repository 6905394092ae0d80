// SPDX-License-Identifier: Apache-2.0
//
// No typed text is lost, and none reaches the server unasked. ETCDSCOPE_SEEDS=100 tries more random orders.
#include "app/storage/workshelf.h"
#include "core/edit/writes/storage/savedwork.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QApplication>
#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QThreadPool>

#include <cstring>
#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestUnsavedEdits : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        begin();
        m_folder.emplace();
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void aModelPredictsEveryBuffer_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < std::max(3, qEnvironmentVariableIntValue("ETCDSCOPE_SEEDS")); ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void aModelPredictsEveryBuffer()
    {
        QFETCH(const int, seed);
        m_random.seed(testSeed(seed));
        m_model.clear();
        // So many tabs that typing never changes the style of indentation.
        const QByteArray text = QByteArray("server\n\tlisten\n").repeated(40) + "end";
        for (const QByteArray &key : m_names) {
            server->etcdctl({"put", key, key + text});
            m_model[key] = {.stored = key + text, .buffer = key + text};
        }
        restart();
        visit(m_names.first());
        for (int step = 0; step < 150 && !QTest::currentTestFailed(); ++step) {
            const int choice = m_random.bounded(24);
            act(choice);
            compareWithModel();
            if (QTest::currentTestFailed())
                qInfo() << "step" << step << "choice" << choice;
        }
        for (const auto &[key, model] : m_model) {
            QCOMPARE(ctl("get --print-value-only " + key).trimmed(), model.stored.trimmed());
            QCOMPARE(field(key, "Version"), model.version);
        }
    }

    void aNewKeySurvivesACrashAndKeepsItsTtlWhenUnstaged()
    {
        restart();
        QVERIFY(w->trigger("keys.new") && w->type("newKeyName", "/new") &&
                w->type("newKeyTimeToLive", "600") && w->type("newKeyValueText", "hal"));
        // Only what is on disk while the program runs.
        QFile file(keys().workPath());
        ETCDSCOPE_SOON(file.exists());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(SavedWork::fromBytes(file.readAll())->newKey, keys().drafts().newKey());
        restart();
        QVERIFY(w->click("keptContinue"));
        QTest::keyClicks(w->window.focusWidget(), u"f"_s);
        QVERIFY(w->click("newKeyStage") && unstage("/new"));
        restart();
        QVERIFY(!w->has("keptContinue") && goTo("/new") && w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(all() == "/new half");
        QVERIFY(field("/new", "Lease") != 0);
    }

    void aNewSecretStaysOffTheDisk()
    {
        SavedWork work;
        work.newKey = {.name = u"/registry/secrets/shop/db"_s, .value = "hunter2"};
        work.withhold({});
        QVERIFY(!work.toBytes().contains("hunter2"));
        restart();
        keys().pending().updateEdit({.key = "/e",
                                     .base = {},
                                     .value = "k8s:enc:aescbc:v1:k:0123456789abcdef",
                                     .unencodedText = "hunter2"});
        QVERIFY(!workOf(keys().drafts(), keys().journal(), keys().stage(), keys().templates())
                     .toBytes()
                     .contains("hunter2"));
        QCOMPARE(keys().draftsInMemoryOnly(), 1);
    }

    void textThatCannotBeEncodedSurvivesDiscardAndRestart()
    {
        server->etcdctl({"put", "/cbor"}, QByteArray::fromHex("d9d9f7a1646e616d6563616461"));
        restart();
        QVERIFY(goTo("/cbor") && w->type("valueReader", "{\"name\": \"half") && w->trigger("keys.revert"));
        QVERIFY(textOf("valueReader").contains("ada") && w->trigger("keys.undoDiscard"));
        QCOMPARE(textOf("valueReader"), "{\"name\": \"half");
        restart();
        ETCDSCOPE_SOON(textOf("valueReader") == "{\"name\": \"half");
        QVERIFY(!w->part("saveButton")->isEnabled());
        QTest::keyClick(w->part("valueReader"), Qt::Key_End, Qt::ControlModifier);
        QTest::keyClicks(w->part("valueReader"), u"\"}"_s);
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(entry("/cbor").value.endsWith("dnamedhalf"));
    }

    void theStatusBarListsEditsAndStagesTheValidOnes()
    {
        for (const char *words : {"put /a 1", "put /b 1", "put /json {\"a\":1}"})
            ctl(words);
        restart();
        QVERIFY(edit("/a", "2") && edit("/b", "3") && edit("/json", "{\"a\":") && w->trigger("view.changes"));
        ETCDSCOPE_SOON(w->says("status.unsaved", "3 unsaved edit"));
        QVERIFY(w->click("status.unsaved") && w->pick("/b"));
        QCOMPARE(textOf("valueText"), "3");
        QVERIFY(w->trigger("session.stageAll"));
        ETCDSCOPE_SOON(w->says("session.messages", "Open /json"));
        QCOMPARE(keys().drafts().keys(), QByteArrayList{"/json"});
        QVERIFY(apply());
        QCOMPARE(all(), "/a 2 /b 3 /json {\"a\":1}");
    }

    void anUnstagedEditStillMeetsItsConflict()
    {
        ctl("put /a 1");
        restart();
        QVERIFY(edit("/a", "mine") && w->trigger("keys.stage"));
        ctl("put /a theirs");
        QVERIFY(unstage("/a") && goTo("/a"));
        QCOMPARE(textOf("valueText"), "mine");
        ETCDSCOPE_SOON(workspace().current().isOvertaken());
    }

private:
    struct KeyModel
    {
        QByteArray stored;
        QByteArray buffer;
        qint64 version = 1;
        std::optional<QByteArray> staged = {};

        [[nodiscard]] bool isEdited() const { return buffer != staged.value_or(stored); }
        void stage() { staged = buffer == stored ? std::nullopt : std::optional(buffer); }
        void write(const QByteArray &value)
        {
            stored = value;
            staged.reset();
            ++version;
        }
    };

    [[nodiscard]] KeysWorkspace &workspace() const { return *w->view->findChild<KeysWorkspace *>(); }
    [[nodiscard]] KeyTabBar &bar() const { return *w->view->findChild<KeyTabBar *>(); }
    [[nodiscard]] QByteArrayList pinnedKeys() const
    {
        QByteArrayList pinned = bar().keys();
        pinned.removeOne(bar().previewKey());
        return pinned;
    }
    [[nodiscard]] bool unstage(const QByteArray &key) const
    {
        return w->trigger("view.changes") && w->select("stageList", key) && w->trigger("changes.drop");
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }
    void visit(const QByteArray &key)
    {
        m_key = key;
        QVERIFY(goTo(key) && w->trigger("keys.pinTab"));
    }
    void restart()
    {
        const QJsonObject state = w ? workspace().saveState() : QJsonObject();
        const QByteArrayList tabs = w ? pinnedKeys() : QByteArrayList();
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        workspace().restoreState(state);
        QCOMPARE(pinnedKeys(), tabs);
        new WorkShelf(*w->view, m_folder->path());
        emit w->view->session().statusChanged();
        ETCDSCOPE_SOON(keys().drafts().isKept() && keys().feed().state() == LiveFeed::State::Live);
        QVERIFY(QTest::qWaitForWindowActive(&w->window));
    }

    /// The keys go to whatever has the focus, as those of a person do.
    void type(KeyModel &model)
    {
        press(Qt::Key_End, Qt::ControlModifier);
        for (int count = m_random.bounded(1, 9); count > 0; --count) {
            const char letter = "ab  \t\t\t\n"[m_random.bounded(8)];
            const QByteArray line = model.buffer.mid(model.buffer.lastIndexOf('\n') + 1);
            QTest::keyClick(w->window.focusWidget(), letter == '\n' ? '\r' : letter);
            model.buffer += letter;
            if (letter == '\n')
                model.buffer += line.first(qsizetype(std::strspn(line.constData(), " \t")));
        }
    }
    void typeElsewhereAndUndo()
    {
        const QByteArray key = m_key;
        press(Qt::Key_Home, Qt::ControlModifier);
        press(Qt::Key_X);
        visit(m_names[(m_names.indexOf(key) + 1) % m_names.size()]);
        type(m_model[m_key]);
        visit(key);
        press(Qt::Key_Z, Qt::ControlModifier);
    }
    void act(int choice)
    {
        KeyModel &model = m_model[m_key];
        if (choice < 6) {
            type(model);
        } else if (choice < 8) {
            visit(m_names[m_random.bounded(m_names.size())]);
        } else if (choice < 10) {
            const QByteArrayList tabs = bar().keys();
            m_key = tabs[(tabs.indexOf(m_key) + 1) % tabs.size()];
            do
                press(Qt::Key_PageDown, Qt::ControlModifier);
            while (bar().current().isFolder);
        } else if (choice == 10) {
            typeElsewhereAndUndo();
        } else if (choice == 11) {
            press(Qt::Key_W, Qt::ControlModifier);
            visit(m_names[m_random.bounded(m_names.size())]);
        } else if (choice == 12) {
            restart();
            visit(m_key);
        } else if (choice < 18) {
            actOnStage(choice, model);
        } else {
            actOnEdit(choice, model);
        }
    }
    void actOnStage(int choice, KeyModel &model)
    {
        if (choice == 13 && keys().drafts().size() > 0) {
            QVERIFY(w->trigger("session.stageAll"));
            ETCDSCOPE_SOON(keys().drafts().size() == 0);
            for (auto &one : m_model)
                one.second.stage();
        } else if (choice == 14 && model.staged) {
            QVERIFY(apply());
            for (auto &one : m_model) {
                if (one.second.staged)
                    one.second.write(*one.second.staged);
            }
        } else if (choice == 15 && model.staged) {
            QVERIFY(unstage(m_key) && w->click("undoUnstage"));
        } else if (model.staged) {
            QVERIFY(unstage(m_key));
            model.staged.reset();
        }
        visit(m_key);
    }
    void actOnEdit(int choice, KeyModel &model)
    {
        if (!model.isEdited())
            return;
        if (choice < 20) {
            press(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
            model.stage();
        } else if (choice == 20) {
            QVERIFY(w->trigger("keys.stage") && w->trigger("changes.undoWrite"));
        } else if (choice == 21) {
            QVERIFY(w->trigger("keys.save") && w->confirm("save"));
            ETCDSCOPE_SOON(!workspace().current().isWriting());
            model.write(model.buffer);
        } else if (choice == 22) {
            QVERIFY(w->trigger("keys.revert"));
            model.buffer = model.staged.value_or(model.stored);
        } else {
            const QByteArray key = m_key;
            QVERIFY(w->trigger("keys.revert"));
            visit(m_names[m_random.bounded(m_names.size())]);
            visit(key);
            QVERIFY(w->click("bringBackButton"));
        }
    }
    void compareWithModel()
    {
        ETCDSCOPE_SOON(workspace().current().current() &&
                       workspace().current().current()->value == m_model[m_key].stored);
        QCOMPARE(workspace().current().key(), m_key);
        QCOMPARE(w->window.focusWidget(), w->part("valueText"));
        QCOMPARE(w->part<CodeEditor>("valueText")->bytes().right(60), m_model[m_key].buffer.right(60));
        QCOMPARE(w->part<CodeEditor>("valueText")->bytes(), m_model[m_key].buffer);
        QVERIFY(!workspace().current().isOvertaken()); // nobody else writes
        for (const auto &[key, model] : m_model) {
            const Draft *const draft = keys().drafts().find(key);
            const SharedChange staged = keys().stage().find(key);
            QCOMPARE(draft ? draft->value : QByteArray(), model.isEdited() ? model.buffer : QByteArray());
            QCOMPARE(staged ? staged->write.value : QByteArray(), model.staged.value_or(QByteArray()));
            const Entry stored = entry(key);
            QCOMPARE(stored.value, model.stored);
            QCOMPARE(stored.version, model.version);
        }
    }

    const QByteArrayList m_names{"/a/one", "/a/two", "/b/three", "/four"};
    std::optional<QTemporaryDir> m_folder;
    QRandomGenerator m_random;
    std::map<QByteArray, KeyModel> m_model;
    QByteArray m_key;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestUnsavedEdits, QApplication)
#include "tst_unsavededits.moc"
