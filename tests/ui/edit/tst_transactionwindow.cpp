// SPDX-License-Identifier: Apache-2.0
#include "core/commands/txnsource.h"
#include "core/edit/transactions/txnparser.h"
#include "tests/support/askedquestion.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLineEdit>
#include <QList>
#include <QMenu>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Transactions by hand, beside etcdctl and python-etcd3.
class TestTransactionWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    /// The example in the documentation of aetcd3 and python-etcd3.
    void theDocumentedExampleInTheForm()
    {
        ctl("put /doot/testing doot");
        show("");
        QVERIFY(w->click("txnAsForm"));
        const auto add = [&](const char *button, const QString &kind, const QString &relation,
                             const QString &operand) {
            QVERIFY(w->click(button));
            const QWidget *const row = w->window.focusWidget()->parentWidget();
            row->findChild<QComboBox *>(u"txnKind"_s)->setCurrentText(kind);
            row->findChild<QComboBox *>(u"txnRelation"_s)->setCurrentText(relation);
            row->findChild<QLineEdit *>(u"txnKey"_s)->setText(u"/doot/testing"_s);
            QTest::keyClicks(row->findChild<QLineEdit *>(u"txnOperand"_s), operand);
        };
        add("txnAddIf", u"value"_s, u"="_s, u"doot"_s);
        add("txnAddIf", u"version"_s, u">"_s, u"0"_s);
        add("txnAddThen", u"put"_s, {}, u"success"_s);
        add("txnAddElse", u"put"_s, {}, u"failure"_s);
        QVERIFY(textOf("txnWords").contains("and the version of \"/doot/testing\" is greater than 0"));
        QVERIFY(run("All comparisons succeeded"));
        QCOMPARE(all(), "/doot/testing success");
        QVERIFY(run("A comparison failed"));
        QCOMPARE(all(), "/doot/testing failure");
        QVERIFY(textOf("txnResponses").contains("was \"success\"") && w->click("txnBack") &&
                w->trigger("changes.undoWrite") && apply());
        ETCDSCOPE_SOON(all() == "/doot/testing success");
    }

    void etcdctlAndPythonDoTheSameWithOurText()
    {
        QByteArray bytes;
        for (int i = 0; i < 256; ++i)
            bytes += "\\x" + QByteArray(1, char(i)).toHex();
        const QByteArray text = "val(\"/a (b)\") != \"x y\"\nc(\"/none\") = \"0\"\n\nput \"/q\\\"uote\" "
                                "\"one\\ntwo \\\\n \\u00e4\\101 %1\"\nput /bin \"" +
                                bytes +
                                "\"\nput -- /dash -1\nput /empty \"\"\ndel \"/a (b)\"\n\nget / --prefix\n\n";
        const auto outcome = [&] {
            const QByteArray found = ctl("get --prefix /");
            ctl("del --prefix /");
            server->etcdctl({"put", "/a (b)", "1"});
            return found;
        };
        outcome();
        QVERIFY(server->etcdctl({"txn"}, text).startsWith("SUCCESS"));
        const QByteArray expected = outcome();
        show(text);
        QVERIFY(w->click("txnAsForm") && w->has("txnKey") && run("succeeded"));
        QCOMPARE(outcome(), expected);
        server->etcdctl({"txn"}, copied("txnCopyText"));
        QCOMPARE(outcome(), expected);
        if (!OtherClient::hasPythonModule("etcd3"))
            QSKIP("no python-etcd3");
        QVERIFY(OtherClient::python(*server, "import etcd3\netcd = etcd3.client('127.0.0.1', port)\n" +
                                                 copied("txnCopyPython") + "print(succeeded)")
                    .says("True"));
        QCOMPARE(outcome(), expected);
    }

    void rangesLeasesAndNesting_data() { bothTransports(); }
    void rangesLeasesAndNesting()
    {
        QFETCH(const Transport, transport);
        settings.transport = transport;
        const QByteArray lease = QByteArray::number(leaseWithKeys(*server, 600, {"/d/a", "/d/b"}), 16);
        const QByteArray before = all();
        show("lease(\"/d/\", \"/d0\") = \"" + lease +
             "\"\n\nget --prefix /d/\ntxn {\nmod(\"/d/a\") < 2\n\n\ndel --prefix /d/\nput /inner 1\n}");
        QVERIFY(w->click("txnAsForm") && w->has("txnKey"));
        QCOMPARE(copied("txnCopyText"), "");
        QVERIFY(copied("txnCopyGo").contains("\t\tclientv3.OpDelete(\"/d/\", clientv3.WithPrefix()),\n") &&
                w->click("txnRun"));
        ETCDSCOPE_SOON(w->says("txnAskDanger", "currently affects 2 key"));
        QVERIFY(w->confirm("txnAsk"));
        ETCDSCOPE_SOON(textOf("txnResponses").contains("nested transaction: a comparison failed"));
        QCOMPARE(all(), "/inner 1");
        QVERIFY(w->click("status.offer") && apply());
        QCOMPARE(all(), before);
    }

    void problemsAreNamedAndOnlyReadsRunWhileReadOnly()
    {
        settings.readOnly = true;
        const QByteArray nestedPut = "\ntxn {\n\nput a 1\n}";
        for (const auto &[text, problem] :
             QList<std::pair<QByteArray, QByteArray>>{{"put a 1", "Line 1: A comparison"},
                                                      {"\nput a \"1", "Line 2: A quote"},
                                                      {"\nput a \"\\x1\"", "A quote"},
                                                      {"\nput a b c", "An operation"},
                                                      {"\ndel a --prefx", "An option"},
                                                      {"mod(\"a\") = x", "A number"},
                                                      {"val(\"a\") <= x", "A comparison"},
                                                      {"\n\n\nget a", "three lists"},
                                                      {QByteArray("\ntxn {\n").repeated(500), "three lists"},
                                                      {"\nput ab 1\ndel --prefix a", "twice"},
                                                      {nestedPut, "read-only"}}) {
            show(text);
            QVERIFY2(w->says("txnState", problem) && !w->part("txnRun")->isEnabled(), text.constData());
        }
        QCOMPARE(
            awaited(keys().store().commit(parseTxn(QString::fromLatin1(nestedPut)).transaction)).error().kind,
            ErrorKind::ReadOnly);
        for (const int gets : {127, 128}) {
            show("\ntxn {\n\n" + QByteArray("get a\n").repeated(gets) + '}');
            QCOMPARE(w->says("txnState", "refuses"), gets == 128);
            QVERIFY(run(gets == 128 ? "Nothing was written" : "It ran"));
        }
    }

    void aLostAnswerIsCalledUnknown()
    {
        show("\nput /a marker");
        relay->loseAnswersTo("marker");
        QVERIFY(run("not known"));
        QCOMPARE(field("/a", "Version"), 1);
    }

    void aTemplateSurvivesARestart()
    {
        const QTemporaryDir folder;
        for (const bool isFirst : {true, false}) {
            w.reset();
            QThreadPool::globalInstance()->waitForDone();
            show(isFirst ? "\nput /a kept" : "");
            keys().keepWork(folder.filePath(u"work"_s)).start();
            ETCDSCOPE_SOON(keys().drafts().isKept());
            auto *const menu = w->view->findChild<QMenu *>(u"txnTemplateMenu"_s);
            emit menu->aboutToShow();
            for (QAction *const action : menu->actions()) {
                if (action->text().startsWith(isFirst ? u"&Save" : u"Template 1"))
                    action->trigger();
            }
            if (isFirst)
                QVERIFY(answerQuestion(w->window, "templateSave"));
        }
        QVERIFY(run("It ran"));
        QCOMPARE(all(), "/a kept");
    }

    void v2ComparesAndSwaps()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        const auto holdsOnce = [&](const QByteArray &text, const QByteArray &value) {
            show(text);
            QVERIFY(w->click("txnAsForm") && w->has("txnKey") && run("succeeded") &&
                    run("Nothing was written"));
            QCOMPARE(entry("/k").value, value);
        };
        holdsOnce("create(\"/k\") = 0\n\nput /k 1", "1");
        holdsOnce("value(\"/k\") = 1\n\nput /k 2", "2");
        holdsOnce("mod(\"/k\") = " + QByteArray::number(entry("/k").modRevision) + "\n\nput /k 3", "3");
        holdsOnce("value(\"/k\") = 3\n\ndel /k", "");
        QVERIFY(w->click("txnBack") && w->trigger("changes.undoWrite") && apply());
        ETCDSCOPE_SOON(entry("/k").value == "3");
    }

private:
    void show(const QByteArray &text)
    {
        if (!w)
            open();
        QVERIFY(w->trigger("view.changes") && w->trigger("changes.transaction") && w->click("txnAsText"));
        w->part("txnText")->setProperty("plainText", QString::fromUtf8(text));
    }
    bool run(const QByteArray &outcome)
    {
        return w->click("txnRun") && QTest::qWaitFor([&] { return w->says("txnOutcome", outcome); }, 30'000);
    }
    QByteArray copied(const char *action)
    {
        QGuiApplication::clipboard()->clear();
        return w->trigger(action) ? QGuiApplication::clipboard()->text().toUtf8() : QByteArray();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTransactionWindow, QApplication)
#include "tst_transactionwindow.moc"
