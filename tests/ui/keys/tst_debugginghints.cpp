// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "core/coordination/lockobserver.h"
#include "core/models/keytreemodel.h"
#include "core/values/content/valueline.h"
#include "tests/support/window/changesfixture.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/text/format.h"
#include "ui/text/timetext.h"
#include "ui/widgets/editor/codeeditor.h"

#include <QHelpEvent>
#include <QToolTip>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What the window says unasked about broken values, times, locks and keys that went.
class TestDebuggingHints : public QObject, ChangesFixture
{
    Q_OBJECT

    [[nodiscard]] QByteArray grant(int seconds) const
    {
        return ctl("lease grant " + QByteArray::number(seconds)).split(' ').at(1);
    }

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void aRevokedLeaseIsNotCalledExpired()
    {
        const QByteArray lease = grant(600);
        ctl("put /deleted x --lease " + lease);
        ctl("put /revoked x --lease " + lease);
        open();
        QVERIFY(goTo("/deleted"));
        ctl("del /deleted");
        ETCDSCOPE_SOON(w->says("keyNotice", "Key deleted"));
        QVERIFY(goTo("/revoked"));
        ctl("lease revoke " + lease);
        ETCDSCOPE_SOON(w->says("keyNotice", "Lease ended"));
    }

    void brokenValuesAreMarkedAndFound()
    {
        ctl("put /c/bad {\"a\":1,");
        ctl("put /c/good {\"a\":1}");
        ctl("put /c/text hello");
        open();
        QVERIFY(goTo("/c/good"));
        const auto lineOf = [this](const QByteArray &key) {
            const QModelIndex row = w->part<KeyTreeView>("keyTree")->keys().indexOf(key);
            return row.siblingAtColumn(KeyTreeModel::ValueColumn).data().value<ValueLine>();
        };
        ETCDSCOPE_SOON(lineOf("/c/bad").hasSyntaxError && !lineOf("/c/text").text.isEmpty());
        QVERIFY(!lineOf("/c/good").hasSyntaxError);
        QVERIFY(!lineOf("/c/text").hasSyntaxError);
        QVERIFY(goTo("/c/"));
        ETCDSCOPE_SOON(w->lists("tableRows", "bad"));
        const QAbstractItemModel &table = *w->part<QAbstractItemView>("tableRows")->model();
        QCOMPARE(table.index(0, 0).data(Qt::AccessibleDescriptionRole), u"has a syntax error"_s);
        QVERIFY(!table.index(1, 0).data(Qt::AccessibleDescriptionRole).isValid());
        QVERIFY(w->trigger("keys.findInvalid"));
        ETCDSCOPE_SOON(w->lists("queryResults", "bad"));
        QVERIFY(w->row("queryResults", "good").isEmpty());
    }

    void aUnixTimeShowsItsDate()
    {
        const QString date = formatExactTime(QDateTime::fromSecsSinceEpoch(1'767'225'601));
        for (const QString &number :
             {u"1767225601"_s, u"1767225601.25"_s, u"1767225601123"_s, u"1767225601123456789"_s})
            QCOMPARE(unixTimeText(number), date);
        for (const QString &other :
             {u"1073741824"_s, u"2147483648"_s, u"2000000000"_s, u"17672256011"_s, u"1767225601s"_s, u""_s})
            QCOMPARE(unixTimeText(other), QString());
        ctl("put /c/a {\"at\":1767225601123}");
        open();
        QVERIFY(goTo("/c/a"));
        ETCDSCOPE_SOON(w->part("valueText"));
        auto *const text = w->part<CodeEditor>("valueText");
        text->goTo(1, 12);
        const QPoint point = text->cursorRect().center();
        QHelpEvent help(QEvent::ToolTip, point, text->viewport()->mapToGlobal(point));
        QCoreApplication::sendEvent(text->viewport(), &help);
        QVERIFY(QToolTip::text().contains(date));
        QVERIFY(goTo("/c/"));
        ETCDSCOPE_SOON(w->lists("tableRows", "a", date.toUtf8()));
    }

    void anOlderLockCountsFromConnecting()
    {
        const QByteArray lease = grant(600);
        ctl("put /lock/" + QByteArray::number(lease.toLongLong(nullptr, 16), 16) + "  --lease=" + lease);
        const qint64 before = steadyNow();
        open();
        ETCDSCOPE_SOON(keys().feed().state() == LiveFeed::State::Live);
        const qint64 connected = steadyNow();
        ctl("put /other 1");
        ETCDSCOPE_SOON(keys().index().find("/other") && steadyNow() > connected + 50);
        LockObserver &observer = *w->view->session().firstLink()->lockObserver();
        observer.start();
        ETCDSCOPE_SOON(!observer.locks().empty());
        const LockTurn &holder = observer.locks().begin()->second.queue.at(0);
        QVERIFY(holder.wasThereBefore);
        QVERIFY(holder.heldSince >= before && holder.heldSince <= connected);
    }

    void aLockIsDatedAlthoughLocksWasClosed()
    {
        open();
        ETCDSCOPE_SOON(keys().feed().isComplete());
        const auto queueUp = [this] {
            const QByteArray lease = grant(600);
            const QByteArray key = "/lock/" + QByteArray::number(lease.toLongLong(nullptr, 16), 16);
            server->etcdctl({"put", key, "", "--lease", lease});
            return key;
        };
        const QByteArray first = queueUp();
        queueUp();
        const QByteArray impatient = queueUp();
        ETCDSCOPE_SOON(keys().index().find(impatient));
        const qint64 before = steadyNow();
        const auto remove = [this](const QByteArray &key) {
            const size_t seen = keys().feed().seen().all().size();
            ctl("del " + key);
            ETCDSCOPE_SOON(keys().feed().seen().all().size() > seen);
        };
        remove(first);
        const qint64 after = steadyNow();
        QTest::qWait(50);
        remove(impatient);
        LockObserver &observer = *w->view->session().firstLink()->lockObserver();
        observer.start();
        ETCDSCOPE_SOON(!observer.locks().empty());
        const LockTurn &holder = observer.locks().begin()->second.queue.at(0);
        QVERIFY(!holder.wasThereBefore);
        QVERIFY(holder.heldSince >= before - 2);
        QVERIFY(holder.heldSince <= after + 2);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestDebuggingHints, QApplication)
#include "tst_debugginghints.moc"
