// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clusterstate.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/support/window/clusterfixture.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTest>
#include <QTimer>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The list of a member's metrics, and the findings that need several readings of a real server.
class TestMemberMetrics : public QObject, ClusterFixture
{
    Q_OBJECT

    /// The entries of the open menu, with "|" for a separator.
    static QString menuEntries()
    {
        QStringList texts;
        const QWidget *const menu = QApplication::activePopupWidget();
        for (const QAction *action : menu ? menu->actions() : QList<QAction *>())
            texts += action->isSeparator() ? u"|"_s : action->text().remove(u'&');
        return texts.join(u' ');
    }

private slots:
    void cleanup() { w.reset(); }

    void allMetricsAreListedWithRates()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster") && w->select("clusterMembers", "|Up|") &&
                w->trigger("cluster.showMember"));
        auto *const table = w->part<QAbstractItemView>("memberFigures");
        ETCDSCOPE_SOON(table->model()->rowCount() > 1'000);
        QVERIFY(std::ranges::all_of(state().members[0].metrics,
                                    [](const auto &reading) { return reading.second.text.isEmpty(); }));

        QTest::keySequence(table, QKeySequence::Find);
        QCOMPARE(w->window.focusWidget(), w->part("memberFilter"));
        QVERIFY(w->type("memberFilter", "PUT_total etcd_mvcc"));
        QCOMPARE(table->model()->rowCount(), 2); // with the head of its group
        QVERIFY(table->model()->index(1, 0).data(Qt::ToolTipRole).toString().contains(u"number of puts"));
        ETCDSCOPE_SOON(w->row("memberFigures", "put_total") == "etcd_mvcc_put_total|0|0/s|");
        server.etcdctl({"put", "/a", "1"});
        // The next reading comes after one to five seconds.
        const QRegularExpression hasRate(uR"(^etcd_mvcc_put_total\|1\|(0\.|1)[.\d]*/s\|$)"_s);
        ETCDSCOPE_SOON(QString::fromUtf8(w->row("memberFigures", "put_total")).contains(hasRate));

        QVERIFY(w->type("memberFilter", "nothing like it") &&
                w->says("memberMetricsNote", "No metric matches"));
        QVERIFY(w->type("memberFilter", "has_leader"));
        QCOMPARE(w->row("memberFigures", "has_leader"), "etcd_server_has_leader|1||");
        server.kill();
        ETCDSCOPE_SOON(w->says("memberMetricsNote", "reachable again") && table->model()->rowCount() == 0);
    }

    void theHeaderOfTheMembersOffersColumnsThatDoNotFit()
    {
        EtcdServer server;
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        QVERIFY(w->select("clusterMembers", "|Up|"));
        auto *const list = w->part<QTreeView>("clusterMembers");
        const int last = list->header()->count() - 1;
        list->setFixedWidth(600);
        QTRY_VERIFY(list->isColumnHidden(last));
        const auto toggle = [&] {
            QContextMenuEvent click(QContextMenuEvent::Mouse, {5, 5}, list->mapToGlobal(QPoint(5, 5)));
            QApplication::sendEvent(list->header()->viewport(), &click);
            return w->pick(qUtf8Printable(list->model()->headerData(last, Qt::Horizontal).toString()));
        };
        QVERIFY(toggle());
        QVERIFY(!list->isColumnHidden(last));
        QTRY_VERIFY(list->horizontalScrollBar()->isVisible());
        list->horizontalScrollBar()->triggerAction(QAbstractSlider::SliderToMaximum);
        QTRY_VERIFY(list->viewport()->rect().contains(list->visualRect(list->model()->index(0, last))));
        QVERIFY(toggle());
        QVERIFY(list->isColumnHidden(last));
    }

    void idAndUrlsAreCopiedAsEtcdctlListsThem()
    {
        EtcdServer server;
        QVERIFY(server.start());
        const QStringList listed = QString::fromUtf8(server.etcdctl({"member", "list"})).split(u", "_s);
        const QClipboard *const clipboard = QGuiApplication::clipboard();
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster") && w->select("clusterMembers", "|Up|"));
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {5, 5}, {5, 5});
        QApplication::sendEvent(w->part<QAbstractItemView>("clusterMembers")->viewport(), &event);
        QCOMPARE(menuEntries(),
                 u"Show Member | Copy ID Copy Client URL Copy Peer URL | Move Leader… Promote… "
                 u"Defragment Member… Update Peer URLs… | Replace Member… Remove Member… | "
                 u"Copy Cell Columns Sort By"_s);
        QApplication::activePopupWidget()->close();
        for (const auto &[id, field] :
             {std::pair{"cluster.copyId", 0}, {"cluster.copyPeerUrl", 3}, {"cluster.copyClientUrl", 4}}) {
            QVERIFY(w->trigger(id));
            QCOMPARE(clipboard->text(), listed.value(field));
        }

        QVERIFY(w->click("clusterMore"));
        const QStringList groups = menuEntries().split(u" | "_s);
        QCOMPARE(QApplication::activePopupWidget()->actions().size(), 15 + 3);
        QVERIFY(groups.size() == 4 && groups[0].contains(u"Add Member") && groups[1].contains(u"Hashes") &&
                groups[2].contains(u"Pause Charts") && groups[3].contains(u"Lost Quorum"));
        QApplication::activePopupWidget()->close();

        w->window.activateWindow();
        QVERIFY(w->trigger("cluster.showMember") && w->select("memberFigures", "ID|"));
        ETCDSCOPE_SOON(w->part("memberFigures")->hasFocus());
        QTest::keySequence(w->part("memberFigures"), QKeySequence::Copy);
        QCOMPARE(clipboard->text(), listed.first());
        w->part("memberFigures")->findChild<QAction *>(u"memberCopyName"_s)->trigger();
        QCOMPARE(clipboard->text(), u"ID"_s);
    }

    void aMemberWithoutMetricsLeadsToTheirUrls()
    {
        EtcdCluster cluster;
        cluster.addArguments(2, {u"--advertise-client-urls=http://"_s + deafAddress()});
        QVERIFY(cluster.start());
        open(settingsAt(cluster.at(0).port()));
        QVERIFY(w->trigger("view.cluster") && w->select("clusterMembers", "m3") &&
                w->trigger("cluster.showMember"));
        ETCDSCOPE_SOON(w->says("memberMetricsNote", "cannot be read"));
        QVERIFY(w->click("memberMetricsNoteLink") && w->has("metricsAddresses"));
    }

    void oversizedWritesAreAProblem()
    {
        EtcdServer server({.arguments = {u"--max-request-bytes=1000"_s}});
        QVERIFY(server.start());
        open(settingsAt(server.port()));
        QVERIFY(w->trigger("view.cluster"));
        QTimer writer;
        connect(&writer, &QTimer::timeout, this, [&server] {
            bool isAccepted = false;
            server.etcdctl({"put", "/large"}, QByteArray(2'000, 'x'), &isAccepted);
        });
        writer.start(1'000);
        QVERIFY(QTest::qWaitFor([&] { return w->says("findings", "rejects writes as invalid"); }, 120'000));
        QVERIFY(w->says("findings", "--max-request-bytes") &&
                state().members[0].now[Figure::FailedShare] > 0);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMemberMetrics, QApplication)
#include "tst_membermetrics.moc"
