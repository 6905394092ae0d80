// SPDX-License-Identifier: Apache-2.0
//
// The frame that all pages share: where the content begins, and how a sheet covers a page.
#include "core/base/async/heartbeat.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/keysaccess.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/timing.h"
#include "tests/support/window/drivenwindow.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/edit/changes/changesworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheet.h"

#include <QAbstractScrollArea>
#include <QHeaderView>
#include <QLineEdit>
#include <QScrollArea>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

std::vector<WorkspaceSpec> allPages()
{
    return {keysWorkspace(),    watchWorkspace(), leasesWorkspace(), locksWorkspace(),   changesWorkspace(),
            clusterWorkspace(), usageWorkspace(), accessWorkspace(), transferWorkspace()};
}

/// The places of lists, texts, charts, forms and empty views in the window, without heads of columns.
QList<QPair<QRect, const QWidget *>> contentsOf(const QWidget &page)
{
    QList<QPair<QRect, const QWidget *>> found;
    for (const QWidget *const part : page.findChildren<QWidget *>()) {
        const auto *const area = qobject_cast<const QAbstractScrollArea *>(part);
        const QByteArray name = QByteArray(part->metaObject()->className()).replace("etcdscope::", "");
        const bool isView =
            area && !qobject_cast<const QScrollArea *>(area) && !qobject_cast<const QHeaderView *>(area);
        const bool isOther = part->objectName() == u"stageHint" ||
                             part->inherits("etcdscope::RevisionSlider") ||
                             QByteArrayList{"EmptyView",  "Card",           "UsageBar",  "TimelineCharts",
                                            "LeaseChart", "AccessQuestion", "HealthPane"}
                                 .contains(name);
        const QWidget *const shown = isView ? area->viewport() : part;
        if ((isView || isOther) && part->isVisible() && !shown->visibleRegion().isEmpty())
            found += {QRect(shown->mapTo(page.window(), QPoint()), shown->size()), part};
    }
    return found;
}

/// Empty if the content of each pane begins high enough, and there is at most one notice.
QString faultOf(const SessionView &view, int *lowest)
{
    const auto bars = view.findChildren<MessageBar *>();
    const auto notices = std::ranges::count_if(
        bars, [](const MessageBar *bar) { return bar->isVisible() && bar->height() > 0; });
    const auto contents = contentsOf(view);
    if (notices > 1 || contents.isEmpty())
        return u"%1 notices, %2 contents"_s.arg(notices).arg(contents.size());
    // The verdict on a cluster takes the place of a notice.
    const auto *const verdict = view.findChild<QWidget *>(u"clusterVerdict"_s);
    const bool hasNotice = notices > 0 || (verdict && verdict->isVisible());
    *lowest = 0;
    for (const auto &[place, part] : contents) {
        const bool isBelowAnother = std::ranges::any_of(contents, [&own = place](const auto &other) {
            return other.first.top() < own.top() && other.first.left() < own.right() &&
                   own.left() < other.first.right();
        });
        if (isBelowAnother)
            continue;
        *lowest = std::max(*lowest, place.top());
        if (place.top() > (hasNotice ? 220 : 170))
            return u"%1 %2 at %3"_s.arg(QLatin1String(part->metaObject()->className()), part->objectName())
                .arg(place.top());
    }
    return {};
}

bool isFramed(const QWidget &part)
{
    return part.layout() && part.layout()->objectName() == u"pageFrame";
}

/// Cards and sheets are forms, and the sections of a review have heads of their own.
bool isInFormOrList(const QWidget *part)
{
    const QByteArrayList owners{"Card", "SheetLayer", "TargetHeader", "ReviewSection"};
    for (; part; part = part->parentWidget()) {
        if (owners.contains(QByteArray(part->metaObject()->className()).replace("etcdscope::", "")))
            return true;
    }
    return false;
}

/// Whether `strip` fills a slot of a frame, alone or in turn with others.
bool isInSlot(QWidget &strip)
{
    QWidget *const holder = strip.parentWidget();
    if (isFramed(*holder))
        return holder->layout()->indexOf(&strip) >= 0;
    if (!holder->parentWidget() || !isFramed(*holder->parentWidget()))
        return false;
    const auto *const frame = static_cast<const QBoxLayout *>(holder->parentWidget()->layout());
    const auto rows = holder->findChildren<FrameRow *>(Qt::FindDirectChildrenOnly);
    return frame->stretch(frame->indexOf(holder)) == 0 &&
           std::ranges::count_if(rows, [](const FrameRow *row) { return !row->isHidden(); }) <= 1;
}

/// Names the rows and message bars of `page`, also hidden ones, that stand outside the slots of a frame.
QStringList strayStrips(const QWidget &page)
{
    QStringList found;
    if (!isFramed(page))
        found += u"the page has no frame"_s;
    for (QWidget *const part : page.findChildren<QWidget *>()) {
        const bool isStrip = qobject_cast<FrameRow *>(part) || qobject_cast<MessageBar *>(part);
        if (isStrip && !isInFormOrList(part) && !isInSlot(*part))
            found += u"%1 %2 in %3"_s.arg(QLatin1String(part->metaObject()->className()), part->objectName(),
                                          QLatin1String(part->parentWidget()->metaObject()->className()));
    }
    return found;
}

} // namespace

class TestFirstRow : public QObject
{
    Q_OBJECT

private slots:
    void theContentBeginsNearTheTop_data()
    {
        QTest::addColumn<QString>("state");
        for (const char *state : {"healthy", "NOSPACE", "dead member", "Pod"})
            QTest::newRow(state) << QString::fromLatin1(state);
    }

    void theContentBeginsNearTheTop()
    {
        QFETCH(const QString, state);
        EtcdOptions options = EtcdServer::hasV2() ? v2Options() : EtcdOptions();
        options.arguments += u"--quota-backend-bytes=1000000"_s;
        EtcdCluster cluster(options, state == u"dead member" ? 3 : 1);
        QVERIFY(cluster.start());
        const EtcdServer &server = cluster.at(0);
        const QByteArray key = state == u"Pod" ? "/registry/pods/shop/web" : "/config/app.json";
        server.etcdctl({"put", key},
                       state == u"Pod" ? testing::protobufObject("Pod", "shop", "web") : "{\"a\": 1}");
        for (bool hasRoom = state == u"NOSPACE"; hasRoom;)
            server.etcdctl({"put", "/big"}, QByteArray(200'000, 'x'), &hasRoom);
        DrivenWindow w(allPages(), settingsAt(server.port()));
        w.window.resize(1366, 768);
        selectKey(*w.view, key);
        if (state == u"dead member")
            cluster.killMember(2);
        if (state == u"NOSPACE" || state == u"dead member") {
            QVERIFY(w.view->showWorkspace("cluster"));
            QTRY_VERIFY_WITH_TIMEOUT(bool(w.view->summary().alert), 60'000);
        }

        QStringList tops;
        QStringList strays;
        for (const char *page :
             {"keys", "watch", "leases", "locks", "changes", "cluster", "usage", "access", "transfer"}) {
            Heartbeat gaps;
            gaps.start();
            QVERIFY(w.view->showWorkspace(page));
            QTest::qWait(QByteArray(page) == "usage" || QByteArray(page) == "access"
                             ? 1'500
                             : 200); // what they read may add a notice
            reportTime(QByteArray("longest UI stall on opening "_ba + page).constData(),
                       gaps.longestGap() / 1'000, 50);
            int top = 0;
            QTRY_VERIFY2(faultOf(*w.view, &top).isEmpty(),
                         qPrintable(QLatin1String(page) + u": "_s + faultOf(*w.view, &top)));
            tops += u"%1 %2"_s.arg(QLatin1String(page)).arg(top);
            for (const QString &stray : strayStrips(*w.view->workspace(page)))
                strays += QLatin1String(page) + u": "_s + stray;
        }
        QVERIFY2(strays.isEmpty(), qPrintable(strays.join(u'\n')));
        qInfo().noquote() << tops.join(u", ");
    }

    void aStripOutsideTheFrameIsFound()
    {
        QWidget page;
        auto *const content = new QWidget;
        QCOMPARE(strayStrips(page).size(), 1);
        framePage(
            page,
            {.header = new FrameRow(FrameRow::Kind::Head), .notices = {new MessageBar}, .content = content});
        QCOMPARE(strayStrips(page), QStringList());
        newColumn(content)->addWidget(new FrameRow(FrameRow::Kind::Second));
        content->layout()->addWidget(new MessageBar);
        QCOMPARE(strayStrips(page).size(), 2);
    }

    void aSheetStandsOverItsPage()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/key", "1"});
        DrivenWindow w(allPages(), settingsAt(server.port()));
        QVERIFY(QTest::qWaitForWindowActive(&w.window));
        QVERIFY(w.view->showWorkspace("leases"));
        QWidget *const filter = w.part("leasesFilter");
        QVERIFY(w.trigger("leases.grant"));
        const auto *const sheet = w.view->workspace("leases")->findChild<Sheet *>();
        QVERIFY(sheet && sheet->isVisible() && filter->isVisible());
        QTRY_VERIFY(sheet->isAncestorOf(w.window.childAt(filter->mapTo(&w.window, filter->rect().center()))));
        for (int presses = 0; presses < 40; ++presses) {
            QTest::keyClick(w.window.focusWidget(), Qt::Key_Tab);
            const QWidget *const focused = w.window.focusWidget();
            QVERIFY2(sheet->isAncestorOf(focused) || !w.view->workspace("leases")->isAncestorOf(focused),
                     qPrintable(focused->objectName()));
        }

        // Other pages stay usable, and the sheet waits.
        QVERIFY(w.trigger("view.keys") && !sheet->isVisible());
        QVERIFY(w.trigger("view.leases") && sheet->isVisible() &&
                sheet->isAncestorOf(w.window.focusWidget()));
        QVERIFY(w.trigger("leases.filter"));
        QVERIFY(!w.has("sheetLayer") && filter->hasFocus());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestFirstRow, QApplication)
#include "tst_firstrow.moc"
