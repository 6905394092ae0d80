// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/usage/sessionusage.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/shortcutconflicts.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/support/window/programrun.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/text/format.h"
#include "ui/workspace/actionregistry.h"

#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QFile>
#include <QLabel>
#include <QTemporaryDir>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The upper part of Usage, on a real etcd in which one key was written 40 times.
class TestUsageWindow : public QObject
{
    Q_OBJECT

    static constexpr char hotKey[] = "/app/<b>state";
    static constexpr qint64 valueSize = 100'000;

    void writeHotKey(int times) const
    {
        for (int i = 0; i < times; ++i)
            m_server->etcdctl({"put", hotKey}, QByteArray(valueSize, 'x'));
    }
    void open(SessionSettings settings)
    {
        settings.api = Profile::ApiChoice::V3;
        w.reset();
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), clusterWorkspace(), usageWorkspace()},
                                           settings);
    }
    void show() const
    {
        QVERIFY(w->trigger("view.usage"));
        ETCDSCOPE_SOON(w->says("usageMark", "estimated"));
        action("usageDetails")->setChecked(true);
    }
    [[nodiscard]] SessionUsage *usage() const { return w->view->observers().usage(); }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return w->view->findChild<QAction *>(QLatin1String(id));
    }
    [[nodiscard]] bool isHotKeySelected() const
    {
        const auto *const table = w->part<QAbstractItemView>("usageTable");
        return table && table->currentIndex().siblingAtColumn(0).data().toString().endsWith(u"<b>state");
    }
    [[nodiscard]] bool legendHas(const QString &text) const
    {
        return w->part("usageBar") && w->part("usageBar")->accessibleDescription().contains(text);
    }

    std::unique_ptr<EtcdServer> m_server;
    std::unique_ptr<DrivenWindow> w;

private slots:
    void init()
    {
        m_server =
            std::make_unique<EtcdServer>(EtcdOptions{.arguments = {u"--quota-backend-bytes=16777216"_s}});
        QVERIFY(m_server->start());
        m_server->etcdctl({"put", "/app/quiet", "1"});
        m_server->etcdctl({"put", "/other/quiet", "1"});
        writeHotKey(40); // revisions 4 to 43
    }

    void cleanup()
    {
        w.reset();
        m_server.reset();
    }

    void countsFromTheStartAndEstimatesWhenShown()
    {
        open(settingsAt(m_server->port()));
        ETCDSCOPE_SOON(usage()->rates()->countingStartTime() > 0);
        writeHotKey(1);
        ETCDSCOPE_SOON(w->view->session().firstLink()->keys().feed().position().value == 44);
        QVERIFY(!usage()->survey() && !usage()->unfilteredReport() &&
                !w->view->findChild<QWidget *>(u"usagePage"_s));
        QCOMPARE(action("view.usage")->shortcut(), QKeySequence(u"Ctrl+3"_s));

        show();
        QVERIFY(w->says("usageSentence", "Old revisions") && w->says("usageSentence", "/app/<b>state"));
        ETCDSCOPE_SOON(isHotKeySelected() && w->says("usageFile", " of 16 MiB"));
        QVERIFY(legendHas(u"Old revisions "_s + formatSize(40 * valueSize)));
        // The bar stands for the quota, of which less than half is used.
        QWidget *const bar = w->part("usageBar");
        ETCDSCOPE_SOON(bar->grab().toImage().pixelColor(bar->width() * 2 / 3, 16) ==
                       bar->palette().color(QPalette::Window));
        ETCDSCOPE_SOON(w->says("usageFacts", "times/s · since") && w->says("usageFacts", "never compacted"));

        w->part<QAbstractItemView>("usageTable")->setCurrentIndex({});
        QVERIFY(w->trigger("usage.culprit"));
        ETCDSCOPE_SOON(isHotKeySelected());
        QCOMPARE(shortcutcheck::conflictsIn(w->window.actions()).size(), 0);

        // Pages that the server has yet to free can hide about 1 MB of the growth.
        writeHotKey(20);
        ETCDSCOPE_SOON(w->says("usageMark", "outdated"));
        QVERIFY(w->click("usage.refreshButton"));
        ETCDSCOPE_SOON(legendHas(u"Old revisions "_s + formatSize(60 * valueSize)) &&
                       !w->says("usageMark", "outdated"));

        // A warning that leads here does not show the old culprit.
        writeHotKey(25);
        ETCDSCOPE_SOON(w->says("usageMark", "outdated"));
        w->view->workspace("usage")->showItem(ToUsage());
        ETCDSCOPE_SOON(legendHas(u"Old revisions "_s + formatSize(85 * valueSize)));
    }

    void hasOneSizeAndOneHeadline()
    {
        open(settingsAt(m_server->port()));
        QVERIFY(w->trigger("view.usage"));
        ETCDSCOPE_SOON(w->says("usageMark", "estimated"));
        QVERIFY(!w->has("usageFacts") && !w->has("usageCompactGain") && !w->has("usageFilter"));
        QVERIFY(w->part("usageCompact")->toolTip().contains(u"frees"));

        bool fits = true;
        for (int i = 0; i < 30 && fits; ++i)
            m_server->etcdctl({"put", hotKey}, QByteArray(10 * valueSize, 'x'), &fits);
        ETCDSCOPE_SOON(w->says("usageSentence", "NOSPACE") && w->says("usageSentence", "Old revisions"));
        ETCDSCOPE_SOON(
            w->says("usageMark", "outdated") &&
            w->says("usageFile",
                    formatSize(usage()->memberWithLargestDatabase()->status->databaseSize).toUtf8()));
        QStringList sizes;
        for (const QLabel *const label : w->part("usagePage")->findChildren<QLabel *>()) {
            if (label->isVisible() && !label->visibleRegion().isEmpty() && label->text().contains(u"MiB"))
                sizes += label->objectName();
        }
        QCOMPARE(sizes, QStringList{u"usageFile"_s});
        QCOMPARE(std::ranges::count_if(
                     w->part("usagePage")->findChildren<MessageBar *>(),
                     [](const MessageBar *bar) { return bar->isVisible() && bar->maximumHeight() > 0; }),
                 1);
    }

    void leadsToACompactionAndFollowsIt()
    {
        open(settingsAt(m_server->port()));
        show();
        QVERIFY(w->says("usageCompactGain", "revision 43"));
        QVERIFY(w->type("usageRevision", "44") && w->says("usageCompactGain", "from 1 to 43") &&
                !w->part("usageCompact")->isEnabled());
        QVERIFY(w->type("usageRevision", "r 24") && w->says("usageCompactGain", "revision 24"));
        QVERIFY(w->click("usageCompact") && w->confirm("plan"));
        QVERIFY(w->trigger("view.usage"));
        ETCDSCOPE_SOON(legendHas(u"Old revisions "_s + formatSize(19 * valueSize)));

        // By another client, while the page is shown.
        m_server->etcdctl({"compact", "--physical", "43"});
        m_server->etcdctl({"defrag"});
        ETCDSCOPE_SOON(legendHas(u"Old revisions 0 B"_s) &&
                       usage()->unfilteredReport()->fileBytes < 10 * valueSize);
        QVERIFY(w->click("usageDefragment"));
        ETCDSCOPE_SOON(w->part("planConfirm"));
    }

    void measuresExactly_data()
    {
        QTest::addColumn<bool>("isProduction");
        QTest::newRow("unspecified") << false;
        QTest::newRow("production") << true;
    }

    void measuresExactly()
    {
        QFETCH(const bool, isProduction);
        m_server->etcdctl({"put", "/gone"}, QByteArray(5'000, 'x'));
        m_server->etcdctl({"del", "/gone"});
        SessionSettings settings = settingsAt(m_server->port());
        settings.readOnly = true;
        if (isProduction)
            settings.environment.kind = Environment::Kind::Production;
        open(settings);
        show();
        QVERIFY(!w->part("usageCompact")->isEnabled() && !w->part("usageDefragment")->isEnabled());
        QVERIFY(w->click("usage.measureButton"));
        ETCDSCOPE_SOON(w->says("measureEffect", " free)") && w->says("measureEffect", "root") &&
                       w->says("measureEffect", "secrets"));
        QVERIFY(!usage()->survey() && w->confirm("measure"));
        ETCDSCOPE_SOON(w->says("usageMark", "exact at revision 45") &&
                       legendHas(u"Deleted keys "_s + formatSize(5'000)));

        m_server->etcdctl({"put", "/app/quiet", "2"});
        QVERIFY(w->click("usage.measureButton"));
        QCOMPARE(w->part("measureConfirm") != nullptr, isProduction);
        QVERIFY(!isProduction || w->confirm("measure"));
        ETCDSCOPE_SOON(w->says("usageMark", "exact at revision 46"));

        m_server->etcdctl({"compact", "--physical", "46"});
        m_server->etcdctl({"defrag"});
        ETCDSCOPE_SOON(w->says("usageMark", "outdated"));
        ETCDSCOPE_SOON(w->says("usageCompactGain", "is unknown"));
        QVERIFY(w->trigger("view.keys") && w->trigger("view.usage"));
        QVERIFY(!usage()->survey() && w->says("usageMark", "exact at revision 46"));
    }

    void aMeasurementStopsOrFailsAndTheFiguresStay()
    {
        open(settingsAt(m_server->port()));
        show();
        QVERIFY(w->trigger("usage.measure"));
        ETCDSCOPE_SOON(w->part("measureConfirm")->isEnabled());
        m_server->freeze();
        QVERIFY(w->click("measureConfirm"));
        ETCDSCOPE_SOON(w->says("usageStep", "Receiving the snapshot"));
        QTest::keyClick(w->window.focusWidget(), Qt::Key_Escape);
        ETCDSCOPE_SOON(w->says("usageAge", "stopped") && !w->part("usageStep"));

        QVERIFY(w->trigger("usage.measure"));
        ETCDSCOPE_SOON(w->part("usageStep"));
        m_server->kill();
        ETCDSCOPE_SOON(w->part("usageRetry"));
        QVERIFY(w->says("usageMessage", "was not measured"));
        QVERIFY(w->says("usageMark", "estimated") && w->says("usageSentence", "Old revisions"));
    }

    void theErrorOfAnOutageGoesWithIt()
    {
        open(settingsAt(m_server->port()));
        show();
        m_server->kill();
        usage()->refresh();
        ETCDSCOPE_SOON(w->part("usageRetry"));
        QVERIFY(m_server->start());
        ETCDSCOPE_SOON(!w->part("usageRetry") && w->says("usageSentence", "Old revisions"));
    }

    void aLimitedUserGetsHisKeys()
    {
        for (const char *command :
             {"user add root:pw", "user grant-role root root", "user add ada:pw", "role add app",
              "role grant-permission app --prefix read /app/", "user grant-role ada app", "auth enable"})
            m_server->etcdctl(QByteArray(command).split(' '));
        SessionSettings settings = settingsAt(m_server->port());
        settings.login = {.user = u"ada"_s, .password = u"pw"_s};
        open(settings);
        show();
        ETCDSCOPE_SOON(w->says("usageSentence", "Only keys that ada may read") && isHotKeySelected());
        QCOMPARE(usage()->unfilteredReport()->total.keys, 2);
        QVERIFY(w->says("usageCompactGain", "unknown amount") &&
                !w->says("usageDefragmentGain", "Compact first"));
        QVERIFY(ActionRegistry::reasonOf(action("usage.measure")).contains(u"root"));
    }

    void aSnapshotIsExactAndHasNoButtons()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"full.db"_s);
        m_server->etcdctl({"snapshot", "save", QFile::encodeName(path)});
        m_server->stop();
        const ProgramRun run(
            folder,
            parseCommandLine({u"etcdscope"_s, u"--snapshot"_s, path, u"--workspace"_s, u"usage"_s}, {})
                .commandLine);
        const auto text = [&run](const char *name) {
            const auto *const part = run.window->findChild<QWidget *>(QLatin1String(name));
            return part && part->isVisible() ? part->property("text").toString() : QString();
        };
        ETCDSCOPE_SOON(text("usageMark") == u"exact at revision 43");
        QVERIFY(text("usageCompactGain").isEmpty() && text("usageFile").endsWith(u"MiB"));
        run.window->findChild<QAction *>(u"usageDetails"_s)->trigger();
        QVERIFY(run.window->findChild<MessageBar *>(u"usageSentence"_s)->text().contains(u"<b>state"));
        QVERIFY(text("usageCompactGain").contains(u"MiB"));
        QCOMPARE(text("usageFacts"), u"never compacted"_s);
        QCOMPARE(text("usageCompact") + text("usageDefragment") + text("usage.measureButton"), QString());
    }

    void v2SaysWhyNot()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        EtcdServer old(v2Options());
        QVERIFY(old.start());
        SessionSettings settings = settingsAt(old.port());
        settings.api = Profile::ApiChoice::V2;
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), usageWorkspace(), clusterWorkspace()},
                                           settings);
        QVERIFY(!w->view->workspace("usage"));
        QVERIFY(ActionRegistry::reasonOf(action("view.usage")).contains(u"no database file"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestUsageWindow, QApplication)
#include "tst_usagewindow.moc"
#include "ui/widgets/messagebar.h"
