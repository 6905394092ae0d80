// SPDX-License-Identifier: Apache-2.0
#include "app/tabs/rememberedtabs.h"
#include "app/tabs/sessionrestore.h"
#include "core/history/watch/savedwatch.h"
#include "core/store/keyrange.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "ui/watch/watchworkspace.h"

#include <QApplication>
#include <QByteArray>
#include <QFile>
#include <QIODevice>
#include <QJsonDocument>
#include <QJsonObject>
#include <QObject>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Watches are saved with their tab, and start again with it.
class TestSavedWatches : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void cleanup() { end(); }

    void everyKindOfRangeSurvives()
    {
        for (const KeyRange &range :
             {KeyRange::all(), KeyRange::prefix("/a\xff"), KeyRange::single(QByteArray(1, '\0')),
              KeyRange::span("a", "x"), KeyRange::from("k")}) {
            const SavedWatch saved{Api::V2, {.range = range, .since = {7}, .puts = false, .timeout = 5'000}};
            const SavedWatch read = SavedWatch::fromJson(saved.toJson()).value_or(SavedWatch());
            QVERIFY(read.options.range == range && read.api == Api::V2);
            QVERIFY(!read.options.since.isValid() && !read.options.puts && read.options.timeout == 5'000);
        }
        QVERIFY(!SavedWatch::fromJson({{u"key"_s, 5}}));
    }

    void watchesGoOnAfterARestart()
    {
        begin();
        show();
        QVERIFY(start("/a/", "watchNotify") && start("/once", "watchOnce"));
        QVERIFY(start("/paused") && w->trigger("watch.pause"));
        ctl("put /once 1");
        ETCDSCOPE_SOON(w->lists("watchList", "ended"));
        const QJsonObject states = savedStates();

        w.reset();
        ctl("put /a/unseen 1");
        show();
        w->view->restoreWorkspaces(states);
        ETCDSCOPE_SOON(w->lists("watchList", "watching", "notifies"));
        QVERIFY(w->lists("watchList", "/paused", "paused ·") && !w->lists("watchList", "/once"));
        QVERIFY(w->says("watchMessage", "before this tab was reopened"));
        ctl("put /paused 1");
        ctl("put /a/seen 1");
        const EventLog &log = w->view->findChild<WatchWorkspace *>()->log();
        ETCDSCOPE_SOON(log.end() > 0);
        QCOMPARE(log.find(0)->key, "/a/seen");
        QCOMPARE(savedStates().value(u"watch"), states.value(u"watch"));
    }

    void aWatchWaitsForItsApi()
    {
        begin();
        settings.api = Profile::ApiChoice::V3;
        show();
        w->view->restoreWorkspaces(
            QJsonDocument::fromJson(R"({"watch":{"watches":[{"api":2,"prefix":"L3Yy"}]}})").object());
        QVERIFY(!w->lists("watchList", "/v2"));
        QVERIFY(QJsonDocument(savedStates()).toJson().contains("L3Yy"));
    }

    void aConnectionThatKeepsNoWorkKeepsNoWatches()
    {
        begin();
        settings.keepWork = false;
        show();
        QVERIFY(start("/a/"));
        QVERIFY(w->view->workspaceStates().contains(u"watch") && savedStates().isEmpty());
    }

private:
    void show()
    {
        open({watchWorkspace()});
        w->view->showWorkspace("watch");
    }
    bool start(const QByteArray &prefix, const char *option = nullptr)
    {
        return w->trigger("watch.new") && w->type("watchKey", prefix) && (!option || w->click(option)) &&
               w->confirm("newWatch") &&
               QTest::qWaitFor([&] { return w->lists("watchList", prefix, "watching"); }, 30'000);
    }
    /// What the file of tabs has of the tab's workspaces when the window closes.
    QJsonObject savedStates()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"tabs.json"_s));
        {
            SessionRestore restore(w->window, file.fileName());
            restore.start();
            emit w->window.closing();
        }
        const auto read =
            RememberedTabs::fromJson(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
        return read && read->tabs.size() == 1 ? read->tabs.first().workspaces
                                              : QJsonObject{{u"unread"_s, true}};
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSavedWatches, QApplication)
#include "tst_savedwatches.moc"
