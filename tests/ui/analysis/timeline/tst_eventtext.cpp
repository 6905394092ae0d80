// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QSet>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestEventText final : public QObject
{
    Q_OBJECT

    using Kind = TimelineEvent::Kind;
    using Source = TimelineEvent::Source;

    static QString line(const TimelineEvent &event)
    {
        const EventText text = EventText::of(event);
        return text.title + u" | "_s + text.detail + u" | "_s + text.source;
    }

private slots:
    void everyKindHasItsOwnTitle()
    {
        QSet<QString> titles;
        for (int kind = 0; kind <= int(Kind::AppEventsOmitted); ++kind) {
            const QString title = EventText::of({.kind = Kind(kind)}).title;
            QVERIFY2(!title.isEmpty() && !title.contains(u"%1") && !titles.contains(title),
                     qPrintable(title));
            titles.insert(title);
        }
    }

    void linesReadAsInTheList()
    {
        QCOMPARE(line({.member = u"etcd-1"_s, .term = 15, .words = u"etcd-2"_s}),
                 u"Leader changed | from etcd-2 to etcd-1, term 15 | Cluster"_s);
        QCOMPARE(line({.member = u"a"_s, .term = 16, .words = u"a"_s}),
                 u"a was elected again | term 16 | Cluster"_s);
        QCOMPARE(line({.kind = Kind::MemberRestarted, .member = u"etcd-2"_s, .seconds = 36}),
                 u"etcd-2 restarted | unreachable for about 36 s | Cluster"_s);
        QCOMPARE(EventText::of({.kind = Kind::MemberReturned, .seconds = 5.1}).detail,
                 u"unreachable for about 5 s"_s);
        QCOMPARE(EventText::of({.kind = Kind::MemberReturned, .seconds = 0.2}).detail,
                 u"unreachable for about 1 s"_s);
        QCOMPARE(line({.kind = Kind::MemberRestarted, .member = u"a"_s}), u"a restarted |  | Cluster"_s);
        QCOMPARE(line({.kind = Kind::Compacted, .source = Source::You, .count = 300}),
                 u"You compacted | history now starts at revision 300 | You"_s);
        QCOMPARE(line({.kind = Kind::Burst, .source = Source::Watch, .key = "/a/\n/", .isFolder = true}),
                 u"Burst of writes | below /a/\\x0a/ | Watch"_s);
        QCOMPARE(line({.kind = Kind::Burst, .isFolder = true}), u"Burst of writes |  | Cluster"_s);
        QVERIFY(line({.kind = Kind::OwnWrites, .count = 2, .words = u"delete"_s, .formerWords = u"unknown"_s})
                    .startsWith(u"You may have changed 2 key"));
        QVERIFY(
            line({.kind = Kind::OwnWrites, .count = 2, .words = u"delete"_s, .formerWords = u"revocation"_s})
                .startsWith(u"You revoked the lease of 2 key"));
    }

    void rowsHaveTheirFigures()
    {
        QCOMPARE(
            line({.kind = Kind::Restored, .count = 490, .words = u"335"_s}),
            u"The cluster was restored or replaced | it was at revision 490, next seen at revision 335 | Cluster"_s);
        QCOMPARE(EventText::of({.kind = Kind::Restored, .count = 490}).detail, u"it was at revision 490"_s);
        QVERIFY(EventText::of({.kind = Kind::Burst, .count = 300}).detail.startsWith(u"300 write"));
        QCOMPARE(line({.kind = Kind::LeaderLost, .source = Source::Log, .member = u"a"_s, .term = 5}),
                 u"A member lost its leader | it was a | Log"_s);
    }

    void aBurstGivesItsCountOnce()
    {
        const EventText text = EventText::of({.kind = Kind::Burst, .count = 177, .bytes = 2048});
        QVERIFY(text.detail.contains(u"177") && !text.sentence.contains(u"177") &&
                text.sentence.contains(u"KiB"));
    }

    void namesAreNoPlaceholders()
    {
        QCOMPARE(line({.member = u"%1"_s, .words = u"%2"_s}), u"Leader changed | from %2 to %1 | Cluster"_s);
    }

    void aPanicHasItsMessage()
    {
        QCOMPARE(line({.kind = Kind::Panic,
                       .source = Source::Log,
                       .member = u"a"_s,
                       .words = u"cannot open /var/lib/etcd"_s,
                       .file = u"a.log"_s}),
                 u"Panic or fatal error on a | cannot open /var/lib/etcd | a.log"_s);
    }

    void figuresHaveUnits()
    {
        using enum TimelineChart::Kind;
        QCOMPARE(EventText::chartValueText(SlowestRequest, 4.8), u"4.8 s"_s);
        QCOMPARE(EventText::chartValueText(LogSync, 0.012), u"12 ms"_s);
        QCOMPARE(EventText::chartValueText(WrittenBytes, 540 * 1024), u"540 KiB"_s);
    }
};

ETCDSCOPE_TEST_MAIN(TestEventText, QCoreApplication)
#include "tst_eventtext.moc"
