// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/text/cluster/clustermap.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reporthtml.h"
#include "ui/text/report/reportmarkdown.h"
#include "ui/text/report/reportsections.h"

#include <QCoreApplication>
#include <QTest>
#include <QXmlStreamReader>

#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The texts and the geometry of the map, its drawing in a report, and the column "If it stops".
class TestClusterMap : public QObject
{
    Q_OBJECT
    using Tunnel = TunnelSettings::Kind;
    using Reach = MemberState::Reach;
    using LinkState = ClusterMap::Link::State;

    static QUrl addressOf(quint64 id) { return QUrl(u"http://10.0.0.%1:2379"_s.arg(id)); }

    /// All members answer, have metrics and are connected. etcd-1 leads.
    static ClusterState healthy(quint64 count)
    {
        ClusterState state;
        state.isListed = true;
        state.leaderId = 1;
        for (quint64 id = 1; id <= count; ++id) {
            MemberState &one = state.members.emplace_back();
            one.member.id = id;
            one.member.name = u"etcd-%1"_s.arg(id);
            one.reach = Reach::Answers;
            one.endpoint = addressOf(id);
            one.answeredAt = one.evidence.failingReads.absentAt = 1'000;
            one.status.emplace().leaderId = 1;
            Metrics metrics;
            metrics.memberId = id;
            metrics.hasLeader = 1;
            for (quint64 peer = 1; peer <= count; ++peer)
                metrics.peers[peer].active = peer == id ? 0 : 1;
            one.metrics = {{900, metrics}, {1'000, metrics}};
        }
        return state;
    }

    static void setRoundTrip(ClusterState &state, quint64 from, quint64 to, double seconds)
    {
        state.find(from)->metrics.back().second.roundTripTo[to].buckets = {{seconds, 0}, {qInf(), 2}};
    }

    static void losePeer(ClusterState &state, quint64 witness, quint64 peer)
    {
        for (auto &reading : state.find(witness)->metrics)
            reading.second.peers[peer].active = 0;
    }

    static void setSilent(ClusterState &state, quint64 id, Reach reach)
    {
        MemberState &one = *state.find(id);
        one.reach = reach;
        one.status.reset();
        one.metrics.clear();
    }

    static ClusterState pictured()
    {
        ClusterState state = healthy(3);
        setRoundTrip(state, 1, 2, 0.0024);
        setRoundTrip(state, 3, 1, 0.0031);
        losePeer(state, 2, 3);
        losePeer(state, 3, 2);
        return state;
    }

    static ClusterMap arranged(const ClusterState &state, quint64 entrance = 1)
    {
        ClusterMap map = ClusterMap::of(state, addressOf(entrance), Tunnel::Kubectl);
        map.computeGeometry(320, {15, [](const QString &text) { return 6.0 * double(text.size()); }});
        return map;
    }

    static QString stops(const ClusterState &state)
    {
        QStringList cells;
        for (const MemberState &one : state.members)
            cells += MemberText::ifItStops(state, state.graph(), one).text;
        return cells.join(u'|');
    }

    static ReportDocument reportOf(const ClusterState &state)
    {
        ReportDocument document;
        addMemberSection(document, {.cluster = state, .endpointUrl = addressOf(1), .tunnel = Tunnel::Ssh});
        return document;
    }

private slots:
    void aCutLinkIsNamed()
    {
        const ClusterMap map = arranged(pictured());
        QCOMPARE(map.description,
                 u"etcd-1 is the leader, reached through a port-forward. It is connected to etcd-2, 2.4 ms, "
                 "and etcd-3, 3.1 ms. etcd-2 and etcd-3 are not connected."_s);
        QCOMPARE(map.links.back().state, LinkState::Down);
        QVERIFY(!map.links.back().sign.place.isNull() && !map.links.front().roundTrip.place.isNull());
        QVERIFY(!map.entrance->way.place.isNull() && !map.needsMetrics);
        QCOMPARE(stops(pictured()), u"Would lose quorum|OK|OK"_s);
    }

    void anUnseenLinkIsNotHealthy()
    {
        ClusterState state = healthy(3);
        setSilent(state, 2, Reach::Hidden);
        setSilent(state, 3, Reach::Hidden);
        const ClusterMap map = arranged(state);
        QCOMPARE(map.links.back().state, LinkState::Unknown);
        QVERIFY(map.needsMetrics);
        QVERIFY(map.description.endsWith(u"Whether etcd-2 is connected to etcd-3 is unknown."));
        QCOMPARE(stops(state), u"Unknown|Unknown|Unknown"_s); // a member out of view may hang
        QVERIFY(MemberText::ifItStops(state, state.graph(), state.members[0]).toolTip.contains(u"etcd-3"));
    }

    void aOneWayLinkStartsAtTheEndThatCanConnect()
    {
        ClusterState state = healthy(3);
        losePeer(state, 2, 3);
        const ClusterMap map = arranged(state);
        QCOMPARE(map.links.back().state, LinkState::OneWay);
        QVERIFY(map.description.endsWith(u"etcd-3 can connect to etcd-2, but not the other way."));
    }

    void aDeadMemberHasNoLinksAndNoPrediction()
    {
        ClusterState state = healthy(3);
        setSilent(state, 3, Reach::Down);
        losePeer(state, 1, 3);
        losePeer(state, 2, 3);
        const ClusterMap map = arranged(state);
        QCOMPARE(map.nodes.back().caption, u"Unreachable"_s);
        QCOMPARE(map.links.size(), size_t(1));
        QCOMPARE(stops(state), u"Would lose quorum|Would lose quorum|–"_s);

        setSilent(state, 2, Reach::Down);
        losePeer(state, 1, 2);
        state.leaderId = state.members[0].status->leaderId = 0;
        QVERIFY(arranged(state).description.contains(u"No leader is known."));
        QCOMPARE(stops(state), u"–|–|–"_s);
    }

    void aMemberThatItsPeersStillSeeIsOnlyUnreachable()
    {
        ClusterState state = healthy(3);
        setSilent(state, 3, Reach::Down);
        state.members[2].error = Error{.kind = ErrorKind::Timeout};
        QCOMPARE(arranged(state).nodes.back().caption, u"Unreachable"_s);
    }

    void aLearnerMayStop()
    {
        ClusterState state = healthy(2);
        state.members[1].member.isLearner = true;
        QCOMPARE(arranged(state).nodes.back().caption, u"Learner"_s);
        QCOMPARE(stops(state), u"Would lose quorum|OK"_s);
    }

    void onlyWhatIsKnownIsDrawn()
    {
        ClusterState state = healthy(3);
        QVERIFY(ClusterMap::of(state, addressOf(1), Tunnel::None).entrance->way.text.isEmpty());
        state.members[0].isBalanced = true;
        QVERIFY(!arranged(state).entrance);
        state.isListed = false;
        QVERIFY(arranged(state).nodes.empty());
    }

    void nothingOverlaps_data()
    {
        QTest::addColumn<quint64>("count");
        QTest::addColumn<quint64>("entrance");
        QTest::addColumn<QString>("name");
        for (quint64 count = 1; count <= 9; ++count) {
            QTest::addRow("%d at the leader", int(count)) << count << quint64(1) << u"etcd-%1"_s;
            QTest::addRow("%d with long names", int(count))
                << count << count << u"control-plane-%1.eu-west.compute.internal"_s;
        }
    }

    void nothingOverlaps()
    {
        QFETCH(const quint64, count);
        QFETCH(const quint64, entrance);
        QFETCH(const QString, name);
        ClusterState state = healthy(count);
        for (MemberState &one : state.members) {
            one.member.name = name.arg(one.member.id);
            setRoundTrip(state, 1, one.member.id, 0.012);
        }
        const ClusterMap map = arranged(state, entrance);
        QCOMPARE(map.nodes[map.entrance->node].id, entrance);
        std::vector<QRectF> places{map.entrance->you.place, map.entrance->way.place};
        const QRectF arrow(map.entrance->line.p1(), map.entrance->line.p2() + QPointF(0, 1));
        for (const ClusterMap::Node &node : map.nodes) {
            places.push_back(node.box);
            QVERIFY(node.shownName.endsWith(u"-%1"_s.arg(node.id)));
            QVERIFY(node.isLeader || node.box.center().x() > map.nodes[0].box.center().x());
            QVERIFY(!node.box.intersects(arrow));
        }
        for (const ClusterMap::Link &link : map.links) {
            QCOMPARE(link.toolTip.contains(u"12 ms"), link.from == 0);
            if (link.from == 0 && count <= 3)
                places.push_back(link.roundTrip.place);
            QVERIFY(count < 5 || link.roundTrip.place.isNull());
        }
        for (size_t i = 0; i < places.size(); ++i) {
            QVERIFY(QRectF(QPointF(), map.size).contains(places[i]));
            for (size_t other = 0; other < i; ++other)
                QVERIFY(!places[i].intersects(places[other]));
        }
    }

    void theReportAndTheWindowNameTheSameRole_data()
    {
        QTest::addColumn<int>("reach");
        QTest::addColumn<quint64>("leader");
        QTest::addColumn<QString>("role");
        QTest::newRow("refuses its status") << int(Reach::Refuses) << quint64(1) << u"Follower"_s;
        QTest::newRow("refuses, and leads") << int(Reach::Refuses) << quint64(2) << u"Leader"_s;
        QTest::newRow("down") << int(Reach::Down) << quint64(1) << u"Voter"_s;
    }

    void theReportAndTheWindowNameTheSameRole()
    {
        QFETCH(const int, reach);
        QFETCH(const quint64, leader);
        QFETCH(const QString, role);
        ClusterState state = healthy(3);
        state.leaderId = leader;
        setSilent(state, 2, Reach(reach));
        QCOMPARE(MemberText::role(state, *state.find(2)).text, role);
        const QString report = markdownOf(reportOf(state)).simplified();
        QVERIFY2(report.contains(u"| etcd-2 | 2 | %1 |"_s.arg(role)), qPrintable(report));
    }

    void theReportHasTheMapAndTheColumn()
    {
        ClusterState state = pictured();
        state.members[1].member.name = u"<b>\"&%1"_s;
        const QString description = ClusterMap::of(state, addressOf(1), Tunnel::Ssh).description;
        const QString html = htmlOf(reportOf(state));
        QVERIFY(html.contains(u"<th>Reach</th><th>If it stops</th></tr>") &&
                html.contains(u">Would lose quorum</td></tr>"));

        QXmlStreamReader svg(html.section(u"<div>"_s, -1).section(u"</div>"_s, 0, 0));
        QVERIFY(svg.readNextStartElement());
        QCOMPARE(svg.attributes().value(u"aria-label"_s).toString(), description);
        QStringList texts;
        int brokenLines = 0;
        while (svg.readNextStartElement()) {
            brokenLines += svg.attributes().value(u"class"_s) == u"critical dashed" ? 1 : 0;
            const bool isText = svg.name() == u"text";
            const QString text = svg.readElementText(QXmlStreamReader::SkipChildElements);
            if (isText)
                texts += text;
        }
        QVERIFY2(!svg.hasError(), qPrintable(svg.errorString()));
        QCOMPARE(texts.join(u'|'), u"You|tunnel|etcd-1|Leader|<b>\"&%1|etcd-3|2.4 ms|3.1 ms|×"_s);
        QCOMPARE(brokenLines, 1);

        QVERIFY(
            markdownOf(reportOf(pictured()))
                .contains(u'\n' + ClusterMap::of(pictured(), addressOf(1), Tunnel::Ssh).description + u'\n'));
    }
};

ETCDSCOPE_TEST_MAIN(TestClusterMap, QCoreApplication)
#include "tst_clustermap.moc"
