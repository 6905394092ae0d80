// SPDX-License-Identifier: Apache-2.0
#include "core/values/preferences/preferences.h"
#include "tests/support/putonstage.h"
#include "tests/support/window/changesfixture.h"
#include "tests/support/window/viewaudit.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/bulk/replace/replacelist.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/fields/patternfield.h"

#include <QAbstractItemModelTester>
#include <QApplication>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {
// Outside of the class, because moc cannot read raw strings of several lines.
constexpr char replaceSamples[] = R"py(
def texts(host):
    text = 'Zürich ' + host + '\r\nb\n'
    return {'/latin': text.encode('latin1'), '/utf16': text.encode('utf-16'), '/plain': text.encode(),
            '/json': b'{ "n":1.50,  "h":"%s"}' % host.encode()}
skipped = {'/cbor': b'\xd9\xd9\xf7' + cbor2.dumps({'h': 'db-old'}), '/raw': b'\xff\0\xffdb-old',
           '/enc': b'k8s:enc:aescbc:v1:key1:' + bytes(32), '/escaped': b'{"h":"[\\"db\\\\u002dold\\"]"}',
           '/secret': b'{"apiVersion":"v1","kind":"Secret","metadata":{"name":"s"},"stringData":{"u":"db-old"}}'}
)py";
constexpr char escapedSamples[] = R"py(
etcd.put('/e/city', json.dumps({'city': '\u5317\u4eac'}))
etcd.put('/e/route1', json.dumps({'uri': '/api/orders/' + '*'}, separators=',:').replace('/', r'\/'))
etcd.put('/e/route2', '{"uri":"/api/orders/v2"}')
etcd.put('/e/nested', json.dumps({'id': 7, 'config': json.dumps({'city': '\u5317\u4eac', 'ports': [80]})}))
)py";
} // namespace

class TestReplaceInKeys : public QObject, ChangesFixture
{
    Q_OBJECT

    [[nodiscard]] bool shows(const char *label, const QByteArray &text) const
    {
        return QTest::qWaitFor([&] { return w->says(label, text) && !w->part("replaceStop"); }, 30'000);
    }
    [[nodiscard]] bool preview(const QByteArray &text, const QByteArray &replacement,
                               const QByteArray &summary) const
    {
        view().findChild<QAction *>(u"keys.replaceInKeys"_s)->trigger();
        return w->type("replaceText", text) && w->type("replaceWith", replacement) &&
               shows("replaceSummary", summary);
    }
    [[nodiscard]] bool stage() const
    {
        return w->click("replaceStage") &&
               QTest::qWaitFor([this] { return w->part("stageList") != nullptr; }, 30'000);
    }
    [[nodiscard]] KeySpaceView &view() const { return w->view->findChild<KeysWorkspace *>()->openView(); }

private slots:
    void cleanup() { end(); }

    void longNamesDoNotReadTheSame()
    {
        begin();
        const QByteArray side(150, 'x');
        for (const char *middle : {"blue", "green"})
            ctl("put /long/" + side + middle + side + " old");
        open();
        QVERIFY(goTo("/long/") && preview("old", "new", "2 match"));
        const auto lists = w->window.findChildren<QTableView *>();
        QString painted;
        for (const QTableView *list : lists) {
            if (dynamic_cast<const ReplaceList *>(list) && list->isVisible()) {
                for (const PaintedTexts shown(*list->viewport());
                     const PaintedTexts::Text &text : shown.texts)
                    painted += text.words;
            }
        }
        QVERIFY2(painted.contains(u"blue") && painted.contains(u"green"), qPrintable(painted));
    }

    void aFolderIsReplacedThroughTheStage()
    {
        begin();
        fill(40);
        ctl("put /manyother b");
        open();
        ETCDSCOPE_SOON(keys().index().keyCount() == 41);
        const QByteArray before = all();
        QVERIFY(goTo("/many/") && preview("b", "x", "40 match") && stage());
        QCOMPARE(all(), before);
        QVERIFY(apply());
        QCOMPARE(all(), QByteArray(before).replace("a b c", "a x c"));
    }

    void uncheckedMatchesStay()
    {
        begin();
        ctl("put /a x,x,x");
        ctl("put /b x");
        open();
        QVERIFY(preview("x", "y", "4 match"));
        auto *const list = w->part<ReplaceList>("replaceMatches");
        const QAbstractItemModelTester tester(list->model(),
                                              QAbstractItemModelTester::FailureReportingMode::Fatal);
        for (const int row : {2, 4}) {
            list->setCurrentIndex(list->replaceModel().index(row));
            QTest::keyClick(list, Qt::Key_Space);
        }
        QCOMPARE(list->replaceModel().index(0).data(Qt::CheckStateRole).toInt(), int(Qt::PartiallyChecked));
        QVERIFY(w->type("replaceWith", "z") && !w->part("replaceStage")->isEnabled());
        QVERIFY(shows("replaceSummary", "4 match") && w->select("replaceMatches", "/a"));
        ETCDSCOPE_SOON(textOf("replaceDiffRows").contains("z,x,z"));
        for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Left}) {
            QTest::keyClick(list, key);
            QCOMPARE(list->replaceModel().rowCount(), key == Qt::Key_Left ? 3 : 6);
        }
        QVERIFY(stage() && apply());
        QCOMPARE(all(), "/a z,x,z /b x");
    }

    void encodingsAndLeasesStayAndTheRestIsListed()
    {
        begin();
        QVERIFY(python(replaceSamples +
                       "for k, v in {**texts('db-old'), **skipped}.items(): etcd.put(k, v)\n"
                       "etcd.put('/gzip', gzip.compress(b'at db-old'), etcd.lease(900, 77))"_ba));
        open();
        keys().preferences().setRule({u"/latin"_s, withCharset({}, Charset::Latin1)});
        QVERIFY(preview("db-old", "x", "5 match"));
        w->part<QLineEdit>("replaceWith")->setText(u"中"_s);
        QVERIFY(shows("replaceSummary", "4 match") && w->click("replaceShowSkipped"));
        for (const char *row : {"/cbor, binary format (CBOR)", "/raw, binary", "/enc, encrypted",
                                "/secret, masked", "/escaped, match contains", "cannot store"})
            QVERIFY2(w->lists("replaceSkipped", row), row);
        w->part<QLineEdit>("replaceWith")->setText(u"né"_s);
        QVERIFY(stage() && apply());
        QVERIFY(python(replaceSamples +
                       "for k, v in {**texts('né'), **skipped}.items(): assert etcd.get(k)[0] == v, k\n"
                       "assert gzip.decompress(etcd.get('/gzip')[0]).decode() == 'at né'"_ba));
        QCOMPARE(field("/gzip", "Lease"), 77);
    }

    void escapedJsonIsText()
    {
        begin();
        QVERIFY(python(escapedSamples));
        open();
        const auto viewHas = [this](const char *text) {
            return QTest::qWaitFor([&] { return textOf("valueReader").contains(text); }, 30'000);
        };
        QVERIFY(goTo("/e/route1") && viewHas("/api/orders/*"));
        QVERIFY(goTo("/e/nested") && w->click("valueFormat") && w->pick("Expand JSON in Strings"));
        QVERIFY(viewHas("json({\n    \"city\": \"北京\"") &&
                w->part<CodeEditor>("valueReader")->isReadOnly());
        QVERIFY(goTo("/e/city") && viewHas("北京"));
        auto *const reader = w->part<CodeEditor>("valueReader");
        QVERIFY(reader->find(u"北京"_s));
        reader->insertPlainText(u"上海"_s);
        QVERIFY(w->trigger("keys.save") && w->confirm("save"));
        ETCDSCOPE_SOON(entry("/e/city").value == "{\"city\": \"\\u4e0a\\u6d77\"}");

        QVERIFY(goTo("/e/"));
        QVERIFY(preview("/api/orders", "/v2/sales", "2 match"));
        QVERIFY(w->lists("replaceMatches", "\"/api/orders/*\"} becomes {\"uri\":\"/v2/sales/*"));
        QVERIFY(stage() && apply());
        QCOMPARE(entry("/e/route1").value, "{\"uri\":\"\\/v2\\/sales\\/*\"}");
        QCOMPARE(entry("/e/route2").value, "{\"uri\":\"/v2/sales/v2\"}");
    }

    void stagedChangesAndUnsavedEditsAreKept()
    {
        begin();
        for (const char *key : {"/draft", "/gone", "/staged", "/ttl"})
            server->etcdctl({"put", key, "x"});
        const qint64 lease = leaseWithKeys(*server, 900, {});
        open();
        QVERIFY(preview("x", "y", "4 match"));
        putOnStage(keys(),
                   {Write::save(entry("/staged"), "x+mine"), Write::remove(entry("/gone")),
                    Write::create("/new", "x"), Write::setLease(entry("/ttl"), LeaseChoice::of(lease))});
        keys().pending().updateEdit({.key = "/draft", .base = entry("/draft"), .value = "typed"});
        QVERIFY(shows("replaceSummary", "3 match") && w->click("replaceShowSkipped"));
        QVERIFY(w->select("replaceSkipped", "/draft, has an unsaved") &&
                w->select("replaceSkipped", "/gone, staged for"));
        QVERIFY(stage() && apply());
        QCOMPARE(all(), "/draft x /new y /staged y+mine /ttl y");
        QCOMPARE(field("/ttl", "Lease"), lease);
        QCOMPARE(keys().drafts().find("/draft")->value, "typed");
    }

    void onlyTheResultsOfAQueryChange()
    {
        begin();
        ctl(R"(put /a {"n":1,"h":"x"})");
        ctl(R"(put /b {"n":2,"h":"x"})");
        open();
        view().showQuery({.pattern = {u"n = 2"_s}});
        ETCDSCOPE_SOON(view().browser().resultBar().scope().count == 1);
        QVERIFY(preview("x", "y", "1 match") && stage() && apply());
        QCOMPARE(all(), R"(/a {"n":1,"h":"x"} /b {"n":2,"h":"y"})"_ba);
    }

    void aWriteAfterThePreviewIsAConflict()
    {
        begin();
        ctl("put /a x");
        open();
        QVERIFY(preview("x", "y", "1 match"));
        ctl("put /a theirs");
        QVERIFY(stage());
        ETCDSCOPE_SOON(keys().stage().counts().conflicts == 1);
    }

    void aReadOnlyTabStagesButCannotApply()
    {
        begin();
        ctl("put /a x");
        settings.readOnly = true;
        open();
        QVERIFY(preview("x", "y", "1 match") && stage());
        QVERIFY(!w->view->findChild<QAction *>(u"changes.apply"_s)->isEnabled());
        QCOMPARE(all(), "/a x");
    }

    void aBadRegexCannotBeStaged()
    {
        begin();
        ctl("put /a " + QByteArray(60, 'a') + '!');
        open();
        QVERIFY(preview("a", "a", "60 match") && w->click("replaceStage") &&
                shows("replaceProblem", "changes nothing"));
        QVERIFY(w->says("replaceStage", "Stage 1"));
        QVERIFY(w->click("replaceRegex") && w->type("replaceText", "a[") &&
                shows("replaceProblem", "Invalid"));
        QCOMPARE(w->part<PatternField>("replaceText")->markedText(), u"["_s);
        QVERIFY(!w->part("replaceStage")->isEnabled());
        QVERIFY(preview("(a+)+$", "b", "Incomplete") && w->says("replaceProblem", "timed out"));
        QVERIFY(!w->part("replaceStage")->isEnabled());
    }

    void aKeyOfV2KeepsItsTimeToLive()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        begin(v2Options().arguments);
        const QByteArray client =
            "from urllib.request import *\nurl = f'http://127.0.0.1:{port}/v2/keys/d/a'\n";
        QVERIFY(python(client + "urlopen(Request(url, b'value=x1&ttl=900', method='PUT'))"));
        open();
        ETCDSCOPE_SOON(w->view->session().links().size() == 2);
        KeySpace &v2 = w->view->session().links().back()->keys();
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->viewOf(v2));
        w->view->findChild<KeysWorkspace *>()->openKeySpace(v2);
        ETCDSCOPE_SOON(v2.index().find("/d/a"));
        QVERIFY(preview("x", "y", "1 match"));
        QVERIFY(shows("replaceProblem", "Hidden keys"));
        QVERIFY(stage());
        auto *const applyV2 = w->view->findChildren<QAction *>(u"changes.apply"_s).constLast();
        ETCDSCOPE_SOON(applyV2->isEnabled());
        applyV2->trigger();
        QVERIFY(shows("changesMessage", "Applied"));
        QVERIFY(python(
            client +
            "node = json.load(urlopen(url))['node']\nassert node['value'] == 'y1' and node['ttl'] > 0"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestReplaceInKeys, QApplication)
#include "tst_replaceinkeys.moc"
