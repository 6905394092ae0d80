// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/cluster/page/members/clustermapview.h"
#include "ui/text/cluster/membertext.h"
#include "ui/window/frame/sessionview.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The playground's scenario that cuts a link, as the Cluster page shows it. The functions share one
/// playground, and run in order.
class TestCutLink : public QObject
{
    Q_OBJECT
    using Column = MemberText::Column;

    static constexpr int patience = 60'000;

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(*m_run->window, name);
    }
    [[nodiscard]] SessionView &view() const { return *m_run->window->currentSession(); }
    [[nodiscard]] ClusterMapView *map() const { return part<ClusterMapView>("clusterMap"); }
    [[nodiscard]] QAbstractItemView *table() const { return part<QAbstractItemView>("clusterMembers"); }

    [[nodiscard]] bool trigger(const char *id) const
    {
        auto *const action = view().findChild<QAction *>(QLatin1String(id));
        if (!action || !QTest::qWaitFor([action] { return action->isEnabled(); }, patience))
            return false;
        action->trigger();
        return true;
    }

    [[nodiscard]] QString cell(int row, Column column) const
    {
        return table()->model()->index(row, int(column)).data(Qt::AccessibleTextRole).toString();
    }

    /// "Follower: OK" for each member, sorted.
    [[nodiscard]] QString stops() const
    {
        QStringList rows;
        for (int row = 0; table() && row < table()->model()->rowCount(); ++row)
            rows += cell(row, Column::Role) + u": "_s + cell(row, Column::IfItStops).section(u',', 0, 0);
        rows.sort();
        return rows.join(u'|');
    }

    [[nodiscard]] bool isSelectedInTable(const ClusterMap::Node &node) const
    {
        return cell(table()->currentIndex().row(), Column::Name).startsWith(node.name);
    }

    [[nodiscard]] OtherClient put(int timeoutSeconds) const
    {
        const QUrl follower = view().findChild<ClusterWorkspace *>()->state().find(m_followerId)->endpoint;
        return {u"etcdctl"_s,
                {u"--endpoints="_s + follower.toString(), u"--command-timeout=%1s"_s.arg(timeoutSeconds),
                 u"put"_s, u"/probe"_s, u"1"_s}};
    }

private slots:
    void initTestCase()
    {
        m_run = std::make_unique<ProgramRun>(m_state);
        m_run->window->resize(1'280, 800);
        emit m_run->window->playgroundRequested();
        QTRY_VERIFY_WITH_TIMEOUT(m_run->window->currentSession() && view().workspace("cluster"), patience);
        QVERIFY(view().showWorkspace("cluster"));
        QTRY_COMPARE_WITH_TIMEOUT(stops(), u"Follower: OK|Follower: OK|Leader: OK"_s, patience);
    }

    void arrowsSelectAndEnterOpens()
    {
        const std::vector<ClusterMap::Node> nodes = map()->map().nodes;
        QTest::mouseClick(map(), Qt::LeftButton, {}, nodes[0].box.center().toPoint());
        QVERIFY(isSelectedInTable(nodes[0]));
        QTest::keyClick(map(), Qt::Key_Down);
        QVERIFY(isSelectedInTable(nodes[1]) && map()->accessibleName().contains(nodes[1].name));
        QTest::keyClick(map(), Qt::Key_Return);
        QTRY_VERIFY(!table());
        QVERIFY(trigger("cluster.showBoard"));
        QTRY_VERIFY(map());
        QTest::keyClick(map(), Qt::Key_Up);
        QVERIFY(isSelectedInTable(nodes[0]));
    }

    void aNarrowWindowHasTheMapBesideTheFindings()
    {
        const auto placeOf = [this](const char *name) {
            return QRect(part(name)->mapTo(m_run->window, QPoint()), part(name)->size());
        };
        part<QAbstractButton>("checksToggle")->click();
        QTRY_VERIFY(placeOf("clusterMap").bottom() < placeOf("check.reachable").top());
        m_run->window->resize(900, 800);
        QTRY_VERIFY(placeOf("clusterMap").right() < placeOf("check.reachable").left());
        QTRY_VERIFY(placeOf("clusterMap").bottom() < placeOf("clusterCharts").top());
        part<QAbstractButton>("checksToggle")->click();
        m_run->window->resize(1'280, 800);
    }

    void theCutLinkIsShown()
    {
        QVERIFY(trigger("playground.cutLink"));
        QTRY_COMPARE_WITH_TIMEOUT(view().summary().alert.word, u"Link down"_s, patience);
        QTRY_COMPARE_WITH_TIMEOUT(stops(), u"Follower: OK|Follower: OK|Leader: Would lose quorum"_s,
                                  patience);
        const std::vector<ClusterMap::Node> nodes = map()->map().nodes;
        m_followerId = nodes[1].id;
        const QString finding = u"%1 and %2 are not connected"_s.arg(std::min(nodes[1].name, nodes[2].name),
                                                                     std::max(nodes[1].name, nodes[2].name));
        QTRY_VERIFY(part("findingHeadline") && part<QLabel>("findingHeadline")->text().contains(finding));
        QTRY_VERIFY_WITH_TIMEOUT(map()->accessibleDescription().contains(finding), patience);
        QVERIFY(map()->accessibleDescription().contains(nodes[0].name + u" is the leader"_s));
        QVERIFY(put(30).says("OK"));
    }

    void removingTheLeaderNeedsTheTypedName()
    {
        QTest::mouseClick(map(), Qt::LeftButton, {}, map()->map().nodes[0].box.center().toPoint());
        QVERIFY(trigger("cluster.remove"));
        QTRY_VERIFY(part("memberTyped") && part("memberConfirm"));
        QVERIFY(!part("memberConfirm")->isEnabled());
        QTest::keyClicks(part("memberTyped"), view().session().name());
        QTRY_VERIFY(part("memberConfirm")->isEnabled());
        part<QAbstractButton>("memberCancel")->click();
    }

    void withoutTheLeaderWritesFailUntilTheLinkIsRepaired()
    {
        QVERIFY(trigger("playground.stopLeader"));
        QTRY_VERIFY_WITH_TIMEOUT(m_run->said().contains(u"Stopped the leader"), patience);
        QTRY_VERIFY_WITH_TIMEOUT(stops().count(u": –"_s) == 3, patience);
        QVERIFY(put(3).says("Error:")); // six election timeouts

        QVERIFY(trigger("playground.repairLink"));
        QVERIFY(!m_run->said().contains(u"Cut the link"));
        QTRY_COMPARE_WITH_TIMEOUT(
            stops(), u"Follower: Would lose quorum|Leader: Would lose quorum|Voter: –"_s, patience);
        QVERIFY(put(30).says("OK"));
    }

    void cleanupTestCase() { m_run.reset(); }

private:
    QTemporaryDir m_state;
    std::unique_ptr<ProgramRun> m_run;
    quint64 m_followerId = 0;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCutLink, QApplication)
#include "tst_cutlink.moc"
