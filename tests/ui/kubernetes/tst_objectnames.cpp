// SPDX-License-Identifier: Apache-2.0
#include "core/models/keytreemodel.h"
#include "tests/support/etcdserver.h"
#include "tests/support/keysaccess.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/otherclient.h"
#include "tests/ui/kubernetes/objectpagefixture.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QByteArray>
#include <QLabel>
#include <QLineEdit>
#include <QObject>
#include <QTest>

#include <algorithm>

using namespace etcdscope;

/// The tree, tables, the query and Watch name Kubernetes objects, also encrypted ones.
class TestObjectNames : public QObject, ObjectPageFixture
{
    Q_OBJECT

    const QByteArray m_encrypted = "k8s:enc:aesgcm:v1:key2:0123456789abcdef0123456789abcdef";

    [[nodiscard]] bool search(const QByteArray &query) const
    {
        if (!w->type("keyFilter", query))
            return false;
        QTest::keyClick(w->part("keyFilter"), Qt::Key_Return);
        return true;
    }
    [[nodiscard]] bool anyLabelSays(const char *text) const
    {
        return std::ranges::any_of(w->window.findChildren<QLabel *>(), [text](const QLabel *label) {
            return label->isVisible() && label->text().contains(QString::fromUtf8(text));
        });
    }

private slots:
    void init()
    {
        begin();
        store(secretKey, m_encrypted);
        store("/registry/pods/shop/web", testing::protobufObject("Pod", "shop", "web"));
    }
    void cleanup() { end(); }

    void theTreeAndATableNameAnEncryptedSecret()
    {
        open();
        QVERIFY(goTo(secretKey));
        const auto current = [this] { return keyTree(*w->view)->currentIndex().siblingAtColumn(0); };
        ETCDSCOPE_SOON(KeyTreeDelegate::stateText(current()).startsWith(u"Secret shop/db"));
        QCOMPARE(KeyTreeDelegate::cellText(current().siblingAtColumn(KeyTreeModel::ValueColumn)).toUtf8(),
                 "Secret · encrypted with key2 (aesgcm)");
        QVERIFY(goTo("/registry/secrets/shop/"));
        ETCDSCOPE_SOON(w->lists("tableRows", "db", "Secret"));
        picture("names-table");
    }

    void theQueryFindsItAndProposesAKind()
    {
        open();
        QVERIFY(search("@kind = secret and @namespace = shop"));
        ETCDSCOPE_SOON(w->lists("queryResults", "db", "|Secret|shop|"));
        QVERIFY(!anyLabelSays("skipped"));
        picture("names-query");
        QVERIFY(search("@kind = pods"));
        ETCDSCOPE_SOON(anyLabelSays("No built-in kind is called") && anyLabelSays("Pod"));
        picture("names-hint");
    }

    void watchNamesObjectsAndFiltersThem()
    {
        open({watchWorkspace()});
        QVERIFY(w->view->showWorkspace("watch"));
        w->view->findChild<WatchWorkspace *>()->showItem(ToWatch{.item = "/", .isFolder = true});
        QVERIFY(w->select("watchList", "watching"));
        store("/tenant-a/pods/lab/web", testing::protobufObject("Pod", "lab", "web"));
        store("/app/jobs/mail/7", "text");
        ctl("del " + secretKey);
        QVERIFY(
            w->select("eventTable", "|Secret shop/db|deleted|was Secret · encrypted with key2 (aesgcm)|"));
        QVERIFY(w->lists("eventTable", "|Pod lab/web · /tenant-a/|created|"));
        QVERIFY(w->lists("eventTable", "|/app/jobs/mail/7|created|"));
        ETCDSCOPE_SOON(anyLabelSays("Secret shop/db · /registry/secrets/shop/db"));
        picture("names-watch");
        QVERIFY(w->type("eventFilter", "@kind = Secret"));
        ETCDSCOPE_SOON(w->part("eventTable") &&
                       w->part<QAbstractItemView>("eventTable")->model()->rowCount() == 1);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestObjectNames, QApplication)
#include "tst_objectnames.moc"
