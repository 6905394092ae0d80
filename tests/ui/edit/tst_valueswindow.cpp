// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/valuetext.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QGuiApplication>
#include <QMenu>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>
#include <QTextCursor>
#include <QThreadPool>
#include <QToolButton>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Values are edited where they are read, copied and compared.
class TestValuesWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void initTestCase()
    {
        if (!OtherClient::hasPythonModule("cbor2, etcd3, snappy, yaml"))
            QSKIP("the other writers are not installed, see ./dev");
    }

    void formattedJsonChangesOneToken_data()
    {
        QTest::addColumn<int>("members");
        QTest::newRow("small") << 10;
        QTest::newRow("encoded on a worker") << 20'000;
    }

    void formattedJsonChangesOneToken()
    {
        QFETCH(int, members);
        const QByteArray rest = QByteArray(", \"a\":1.10").repeated(members) + '}';
        server->etcdctl({"put", "/j"}, "{\"port\":8080" + rest);
        open();
        QVERIFY(goTo("/j") && retype("8080", "8081") && saved());
        QCOMPARE(entry("/j").value, "{\"port\":8081" + rest);
        QVERIFY(retype("8081", "80 81"));
        ETCDSCOPE_SOON(w->says("valueProblem", "Not valid JSON") &&
                       w->says("valueProblemPlace", "line 2, column 14"));
        QVERIFY(!w->part<CodeEditor>("valueReader")->extraSelections().isEmpty());
        QVERIFY(w->trigger("keys.save"));
        ETCDSCOPE_SOON(w->says("saveProblem", "Not valid JSON") && w->says("saveConfirm", "Anyway"));
        w->part("saveConfirm")->setFocus();
        QTest::keyClick(w->part("saveConfirm"), Qt::Key_Return);
        QVERIFY(w->has("saveSheet"));
        QVERIFY(textOf("diffRows").contains("\"port\": 8081,\n"));
        QCOMPARE(field("/j", "Version"), 2);
        QVERIFY(w->confirm("save"));
        ETCDSCOPE_SOON(field("/j", "Version") == 3);
    }

    void brokenYamlIsStagedWithoutASheet()
    {
        server->etcdctl({"put", "/a.yaml"}, "port: 8080\n");
        open();
        QVERIFY(goTo("/a.yaml") && retype("8080", "a: b", "valueText"));
        ETCDSCOPE_SOON(w->says("valueProblem", "Not valid YAML"));
        QVERIFY(w->trigger("keys.stage") && !w->has("saveSheet"));
        ETCDSCOPE_SOON(keys().stage().find("/a.yaml"));
        QCOMPARE(field("/a.yaml", "Version"), 1);
    }

    void onlyJsonHasAJsonViewer()
    {
        server->etcdctl({"put", "/a.toml"}, "[server]\nport = 8080\n");
        server->etcdctl({"put", "/a.json"}, "{\"port\":8080}");
        open();
        QVERIFY(goTo("/a.toml"));
        ETCDSCOPE_SOON(w->says("valueFormat", "TOML") && !w->says("valueAsDecoded", "JSON"));
        QVERIFY(goTo("/a.json"));
        ETCDSCOPE_SOON(w->says("valueAsDecoded", "JSON") && !w->part("valueMore"));
    }

    void aFixTakesOneClick_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::newRow("CRLF, byte order mark") << QByteArray("\xef\xbb\xbfname: \xc3\xa9\r\nport: 8080\r\n");
        QTest::newRow("formatted view") << "{\"name\":\"" + QByteArray(70, 'x') + "\",\"port\":8080}";
    }

    void aFixTakesOneClick()
    {
        QFETCH(QByteArray, stored);
        server->etcdctl({"put", "/k"}, stored);
        open();
        QVERIFY(goTo("/k") &&
                retype("8080", "\"8081\"", stored.startsWith('{') ? "valueReader" : "valueText"));
        ETCDSCOPE_SOON(w->says("valueProblem", "“port” was a number and is now a string"));
        QVERIFY(w->click("valueProblemFix"));
        ETCDSCOPE_SOON(!w->part("valueProblems"));
        QVERIFY(saved());
        QCOMPARE(entry("/k").value, stored.replace("8080", "8081"));
    }

    void brokenJsonOpensAsJson()
    {
        server->etcdctl({"put", "/k"}, "{\"host\":\"a\"");
        open();
        QVERIFY(goTo("/k"));
        ETCDSCOPE_SOON(w->says("valueFormat", "JSON") && w->says("valueProblem", "Not valid JSON"));
    }

    void aCheckCanBeIgnoredForAFolder()
    {
        server->etcdctl({"put", "/raw/k"}, "a");
        open();
        QVERIFY(edit("/raw/k", "b "));
        ETCDSCOPE_SOON(w->says("valueProblem", "ends with whitespace"));
        QMenu *const menu = w->part<QToolButton>("valueProblemMenu")->menu();
        emit menu->aboutToShow();
        QCOMPARE(menu->actions().at(1)->text(), QStringLiteral("Ignore for /raw/*"));
        menu->actions().at(1)->trigger();
        ETCDSCOPE_SOON(!w->part("valueProblems"));
        QVERIFY(w->trigger("keys.save"));
        ETCDSCOPE_SOON(w->part("saveConfirm")->isEnabled());
        QVERIFY(w->says("saveConfirm", "Save to"));
    }

    void brokenYamlIsSaid()
    {
        server->etcdctl({"put", "/y"}, "a: 1\nb: 2\n");
        open();
        QVERIFY(edit("/y", "a: b: c"));
        ETCDSCOPE_SOON(w->says("valueProblem", "Not valid YAML") &&
                       w->says("valueProblemPlace", "line 1, column 5"));
    }

    void aTextWithoutBytesCannotBeSaved()
    {
        QVERIFY(python("etcd.put('/c', zlib.compress(cbor2.dumps({'n': 41, 'word': 'needle'})))"));
        open();
        QVERIFY(goTo("/c") && retype("41", "42x"));
        QVERIFY(w->says("valueFormat", "zlib > CBOR") && w->says("valueProblem", "Cannot be saved") &&
                w->says("valueProblemPlace", "line 2"));
        QVERIFY(goTo("/other") && goTo("/c") && textOf("valueReader").contains("42x"));
        QVERIFY(!w->part("saveButton")->isEnabled() && !w->part("stageButton")->isEnabled());
        QVERIFY(w->trigger("keys.revert") && retype("41", "43") && saved());
        QVERIFY(
            python("assert etcd.get('/c')[0] == zlib.compress(cbor2.dumps({'n': 43, 'word': 'needle'}))"));
        QVERIFY(w->click("valueFormat") && w->pick("MessagePack"));
        ETCDSCOPE_SOON(w->says("valueNote", "Not valid MessagePack (byte 3"));
        QVERIFY(w->click("valueFormat") && w->pick("Auto-Detect") && w->click("valueAsHex"));
        QVERIFY(w->says("valueInspector", "16 bit: 30876") && w->click("valueInspectorOrder") &&
                w->says("valueInspector", "40056 or -25480"));

        QVERIFY(w->type("keyFilter", "\"needle\"") && w->click("searchValues") &&
                w->select("searchResults", "/c"));
    }

    void aSchemaIsChosenForAPattern()
    {
        QTemporaryFile schema(QDir::tempPath() + u"/XXXXXX.proto"_s);
        QVERIFY(
            schema.open() &&
            schema.write("syntax = 'proto3'; message A {} message B { string name = 1; sint32 n = 2; }") &&
            schema.flush());
        for (const char *key : {"/p/1", "/p/2"})
            server->etcdctl({"put", key}, "\x0a\x03tea\x10\x03");
        open();
        QVERIFY(goTo("/p/1") && w->click("valueFormat") && w->pick("Schema and Key Pattern…") &&
                w->type("ruleSchema", schema.fileName().toUtf8()));
        ETCDSCOPE_SOON(w->choose("ruleMessage", "B"));
        QVERIFY(w->click("ruleKeep"));
        ETCDSCOPE_SOON(textOf("valueReader").contains("\"n\": -2"));
        QVERIFY(goTo("/p/2") && retype("-2", "2") && saved());
        QCOMPARE(entry("/p/2").value, "\x0a\x03tea\x10\x04");

        // The rule is not the first of the dialog's list.
        keys().preferences().setRule({u"/p/other/*"_s, {"json"}});
        QVERIFY(w->click("valueFormat") && w->pick("Schema and Key Pattern…"));
        ETCDSCOPE_SOON(w->choose("ruleMessage", "A"));
        auto *const messages = w->part<QComboBox>("ruleMessage");
        messages->activateWindow();
        w->part("rulePattern")->setFocus();
        ETCDSCOPE_SOON(w->part("rulePattern")->hasFocus());
        messages->setFocus(Qt::MouseFocusReason);
        QVERIFY(messages->hasFocus() && w->part("ruleKeep")->isEnabled());
        messages->showPopup();
        QVERIFY(messages->view()->isVisible());
        messages->hidePopup();
        w->part("ruleRemove")->setFocus();
        QTest::keyClick(w->part("ruleRemove"), Qt::Key_Return);
        QCOMPARE(keys().preferences().rules().ruleOf("/p/2").encoding.message, u"A"_s);
    }

    void kubernetesIsReadOnlyUnlessAskedFor()
    {
        QByteArray pod =
            QByteArray("k8s\0", 4) + "\x0a\x09\x0a\x02v1\x12\x03Pod\x12\x0d\x0a\x0b\x0a\x03web\x1a\x04shop";
        server->etcdctl({"put", "/pod"}, pod);
        server->etcdctl({"put", "/secret"}, "k8s:enc:aescbc:v1:x:\xff\x01");
        server->etcdctl({"put", "/printed"}, pod + '\n');
        open();
        QVERIFY(goTo("/printed"));
        ETCDSCOPE_SOON(w->says("valueNote", "ends with a line feed") &&
                       textOf("valueReader").contains("name: web"));
        QVERIFY(goTo("/secret"));
        ETCDSCOPE_SOON(w->says("valueNote", "is encrypted with x (aescbc)"));
        QVERIFY(goTo("/pod"));
        ETCDSCOPE_SOON(textOf("valueReader") ==
                           "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  namespace: shop\n" &&
                       w->says("valueRemark", "Pod shop/web"));
        QVERIFY(w->part<CodeEditor>("valueReader")->isReadOnly() && w->click("valueAsHex") &&
                w->part("valueHex")->property("readOnly").toBool());
        QVERIFY(w->click("valueAsDecoded") && w->click("noteUnlock") && retype("web", "api"));
        QVERIFY(w->trigger("keys.save") && w->click("saveConfirm") && w->click("writeConfirm"));
        ETCDSCOPE_SOON(keys().drafts().size() == 0);
        QCOMPARE(entry("/pod").value, pod.replace("web", "api"));
    }

    void whatIsCopiedWritesTheSameBytes()
    {
        const QByteArray value("\xa1\x61k\x63'\0%", 7);
        server->etcdctl({"put", "/k"}, value);
        open();
        QVERIFY(goTo("/k"));
        const auto copied = [this](const char *action) {
            QGuiApplication::clipboard()->clear();
            return w->trigger(action) &&
                           QTest::qWaitFor([] { return !QGuiApplication::clipboard()->text().isEmpty(); })
                       ? QGuiApplication::clipboard()->text().toUtf8()
                       : QByteArray();
        };
        QCOMPARE(copied("keys.copyGo"), "_, err = cli.Put(ctx, \"/k\", \"\\xa1akc'\\x00%\")");
        QVERIFY(python("assert yaml.safe_load(bytes.fromhex('" + copied("keys.copyYaml").toHex() +
                       "')) == {'/k': cbor2.loads(etcd.get('/k')[0])}\n" + copied("keys.copyPython")));
        QCOMPARE(field("/k", "Version"), 2);
        if (!QStandardPaths::findExecutable(u"curl"_s).isEmpty())
            QVERIFY(
                OtherClient(u"sh"_s, {u"-c"_s, QString::fromUtf8(copied("keys.copyCurl") + " --noproxy '*'")})
                    .says("\"revision\":\"4\""));
        QCOMPARE(entry("/k").value, value);
    }

    void aSlowCopyDoesNotReplaceALaterOne()
    {
        ctl("put /k value");
        open();
        QVERIFY(goTo("/k"));
        for (const char *later : {"keys.copyKeyAs", "keys.copyKey", "keys.copyLink"}) {
            QVERIFY(w->trigger("keys.copyHex") && w->trigger(later));
            const QString copied = QGuiApplication::clipboard()->text();
            QVERIFY(awaited(keys().store().get("/k"))); // answered after the read of the first copy
            QThreadPool::globalInstance()->waitForDone();
            QCoreApplication::sendPostedEvents();
            QCOMPARE(QGuiApplication::clipboard()->text(), copied);
        }
    }

    void keysOfTwoClustersStandSideBySide()
    {
        EtcdServer other;
        QVERIFY(other.start());
        ctl("put /k {\"a\":1,\"b\":2}");
        other.etcdctl({"put", "/k", "{\"a\":1,\"b\":3}"});
        open();
        w->view = w->window.addSession(std::make_unique<Session>(settingsAt(other.port())));
        ETCDSCOPE_SOON(w->view->workspace("keys") && keys().feed().isComplete());
        QVERIFY(goTo("/k") && w->trigger("keys.compare"));
        ETCDSCOPE_SOON(textOf("compareLeftRows").contains("\"b\": 3") &&
                       textOf("compareRightRows").contains("\"b\": 2") &&
                       w->says("compareSummary", "1 left, 1 right"));
        ctl("put /k {\"a\":1,\"b\":3}");
        ETCDSCOPE_SOON(w->says("compareSummary", "identical"));
    }

    void favouritesAndRecentKeysComeBack()
    {
        ctl("put /a 1");
        ctl("put /b 2");
        const QTemporaryDir folder;
        const auto reopen = [&](bool keepsRecent) {
            open();
            keys().preferences().keepIn(folder.filePath(u"a.ini"_s), keepsRecent);
        };
        reopen(true);
        QVERIFY(goTo("/a") && w->trigger("keys.favourite") && goTo("/b"));
        ETCDSCOPE_SOON(keys().preferences().recent().contains("/b"));
        reopen(true);
        ETCDSCOPE_SOON(keys().preferences().isFavourite("/a"));
        QVERIFY(w->trigger("keys.places") && w->pick("/b"));
        ETCDSCOPE_SOON(textOf("valueText") == "2");
        reopen(false);
        ETCDSCOPE_SOON(keys().preferences().isFavourite("/a"));
        QVERIFY(keys().preferences().recent().isEmpty());
        w.reset();
    }

private:
    [[nodiscard]] bool retype(const char *from, const char *to, const char *editor = "valueReader") const
    {
        const auto reader = [this, editor] { return w->part<CodeEditor>(editor); };
        if (!QTest::qWaitFor([&] { return reader() && !reader()->isReadOnly(); }, 30'000))
            return false;
        reader()->moveCursor(QTextCursor::Start);
        const bool isFound = reader()->find(QLatin1String(from));
        QTest::keyClicks(reader(), QLatin1String(to));
        return isFound;
    }

    [[nodiscard]] bool saved() const
    {
        return w->trigger("keys.save") && w->confirm("save") &&
               QTest::qWaitFor([this] { return keys().drafts().size() == 0; }, 30'000);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestValuesWindow, QApplication)
#include "tst_valueswindow.moc"
