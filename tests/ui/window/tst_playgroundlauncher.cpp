// SPDX-License-Identifier: Apache-2.0
#include "app/tour/playgroundlauncher.h"
#include "core/connections/session/session.h"
#include "core/playground/playgroundmember.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/etcdserver.h"
#include "tests/support/window/programrun.h"
#include "ui/window/frame/sessionview.h"

#include <QApplication>
#include <QDir>
#include <QFileInfo>
#include <QScopeGuard>
#include <QSignalSpy>

#include <csignal>

using namespace etcdscope;

class TestPlaygroundLauncher : public QObject
{
    Q_OBJECT

private slots:
    void saysHowToGetAnEtcd();
    void withoutEtcdASnapshotShowsTheSamples();
    void fillsAndLivesAndEndsWithItsSession();
    void cancelGivesUpSilently();
    void sessionNobodyTakesEndsIt();
};

namespace {

bool runs(qint64 process)
{
    return ::kill(pid_t(process), 0) == 0;
}

qint64 etcdOf(const PlaygroundLauncher &launcher)
{
    const QList<const PlaygroundMember *> members = launcher.playground().members();
    return members.isEmpty() ? 0 : members.first()->processId();
}

} // namespace

void TestPlaygroundLauncher::saysHowToGetAnEtcd()
{
    const QByteArray path = qgetenv("PATH");
    qputenv("PATH", "/nowhere");
    PlaygroundLauncher launcher;
    QSignalSpy failed(&launcher, &PlaygroundLauncher::failed);
    launcher.start(1);
    qputenv("PATH", path);
    QCOMPARE(failed.size(), 1);
    QVERIFY(failed[0][0].toString().contains(QStringLiteral("etcd-server")));
    QVERIFY(!launcher.isStarting());
}

void TestPlaygroundLauncher::withoutEtcdASnapshotShowsTheSamples()
{
    const auto restore = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
    qputenv("PATH", "/nowhere");
    const QTemporaryDir state;
    CommandLine commandLine;
    commandLine.playground = true;
    auto run = std::make_unique<ProgramRun>(state, commandLine);
    QTRY_VERIFY_WITH_TIMEOUT(run->window->currentSession(), 20'000);
    Session &session = run->window->currentSession()->session();
    QVERIFY(session.snapshot());
    QVERIFY(!session.snapshot()->facts().loss);
    QTRY_VERIFY2(run->said().contains(QStringLiteral("etcd-server")), qPrintable(run->said()));
    QVERIFY(!run->window->findChild<QObject *>(QStringLiteral("playground.trouble")));
    KeySpace &keys = session.firstLink()->keys();
    QTRY_VERIFY(keys.index().keyCount() > 5000);
    QTRY_VERIFY(!keys.preferences().encryptionFile().path.isEmpty());
    std::optional<Entry> limits;
    const auto reading = keys.store()
                             .get("/config/payments/limits.json")
                             .then(this, [&limits](const Result<ReadResult> &read) {
                                 limits = read ? read->entry : std::nullopt;
                             });
    QTRY_VERIFY(limits);
    QVERIFY(limits->value.contains("\"refundDays\": 30"));
    QCOMPARE(limits->version, 3);

    const QDir folder = QFileInfo(session.snapshot()->facts().path).dir();
    QVERIFY(folder.exists());
    run.reset();
    QTRY_VERIFY(!QFileInfo::exists(folder.path()));
}

void TestPlaygroundLauncher::fillsAndLivesAndEndsWithItsSession()
{
    PlaygroundLauncher launcher;
    QSignalSpy failed(&launcher, &PlaygroundLauncher::failed);
    std::unique_ptr<Session> session;
    connect(&launcher, &PlaygroundLauncher::ready, this,
            [&session](std::unique_ptr<Session> &offered) { session = std::move(offered); });
    launcher.start(1);
    QVERIFY(launcher.isStarting());
    QTRY_VERIFY_WITH_TIMEOUT(session, 20'000);
    const qint64 etcd = etcdOf(launcher);
    QVERIFY(etcd > 0 && runs(etcd));
    session->open();
    QTRY_VERIFY_WITH_TIMEOUT(
        session->firstLink() && session->firstLink()->keys().feed().state() == LiveFeed::State::Live, 20'000);
    KeySpace &keys = session->firstLink()->keys();
    const Position position = keys.feed().position();
    QVERIFY(keys.index().keyCount() > 5000);
    QByteArray welcome;
    const auto reading = keys.store().get(welcomeKey).then(this, [&welcome](const Result<ReadResult> &read) {
        welcome = read && read->entry ? read->entry->value : QByteArray();
    });
    QTRY_VERIFY(welcome.contains("only one member"));
    QTRY_VERIFY(session->firstLink()->keys().feed().position() > position); // something changes every second
    session.reset();
    QTRY_VERIFY(!runs(etcd));
    QCOMPARE(failed.size(), 0);
}

void TestPlaygroundLauncher::cancelGivesUpSilently()
{
    PlaygroundLauncher launcher;
    QSignalSpy failed(&launcher, &PlaygroundLauncher::failed);
    bool isReady = false;
    connect(&launcher, &PlaygroundLauncher::ready, this, [&isReady] { isReady = true; });
    launcher.start(1);
    QTRY_VERIFY(etcdOf(launcher) > 0);
    const qint64 etcd = etcdOf(launcher);
    launcher.cancel();
    QTRY_VERIFY(!runs(etcd));
    QVERIFY(!isReady);
    QCOMPARE(failed.size(), 0);
}

void TestPlaygroundLauncher::sessionNobodyTakesEndsIt()
{
    PlaygroundLauncher launcher;
    qint64 etcd = 0;
    connect(&launcher, &PlaygroundLauncher::ready, this, [&] { etcd = etcdOf(launcher); });
    launcher.start(1);
    QTRY_VERIFY_WITH_TIMEOUT(etcd > 0, 20'000);
    QTRY_VERIFY(!runs(etcd));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestPlaygroundLauncher, QApplication)
#include "tst_playgroundlauncher.moc"
