// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "tests/support/etcdcluster.h"
#include "tests/support/testclass.h"
#include "tests/support/window/drivenwindow.h"
#include "tests/support/window/rafttrace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/text/errortext.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>

#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Upgrades three real members from etcd 3.5 with the v2 API to 3.6.
class TestRollingUpgrade : public QObject
{
    Q_OBJECT

    static EtcdOptions version(const char *variable, const QStringList &arguments = {})
    {
        return {.arguments = arguments, .program = qEnvironmentVariable(variable) + u"/etcd"_s};
    }

    [[nodiscard]] bool restartAs(int member, const EtcdOptions &options)
    {
        m_cluster->at(member).stop();
        m_cluster->at(member).setOptions(options);
        return m_cluster->restartMember(member);
    }

    void openWindow(int member)
    {
        w = std::make_unique<DrivenWindow>(std::vector{keysWorkspace(), locksWorkspace(), clusterWorkspace()},
                                           settingsAt(m_cluster->at(member).port()));
        QTRY_VERIFY_WITH_TIMEOUT(session().linkOf(Api::V2), 30'000);
        w->view->showWorkspace("cluster");
    }

    [[nodiscard]] Session &session() const { return w->view->session(); }

    /// Writes past all buttons. Empty if the key was written.
    [[nodiscard]] std::optional<Error> writeV2()
    {
        std::optional<Result<TransactionResult>> written;
        const auto call =
            session()
                .linkOf(Api::V2)
                ->keys()
                .store()
                .commit({.conditions = {}, .success = {PutStep{.key = "/a", .value = "1"}}, .failure = {}})
                .then(this, [&written](const Result<TransactionResult> &result) { written = result; });
        if (!QTest::qWaitFor([&written] { return written.has_value(); }, 30'000) || !written)
            return Error{.kind = ErrorKind::Timeout};
        return *written ? std::nullopt : std::optional(written->error());
    }

    [[nodiscard]] bool isDiagnosed(int member) const
    {
        const QStringList report{u"report"_s, u"--json"_s, u"--snapshot"_s,
                                 m_cluster->at(member).dataDirectory()};
        return outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), report).contains("wal-v2-entries");
    }

    void verifyUpgraded()
    {
        for (int member = 0; member < m_cluster->size(); ++member) {
            QTRY_VERIFY_WITH_TIMEOUT(
                curlAt(m_cluster->at(member), "/version").contains(R"("etcdcluster":"3.6.0")"), 30'000);
            QCOMPARE(m_cluster->at(member).etcdctl({"get", "/v3", "--print-value-only"}), "kept\n");
        }
    }

private slots:
    void init()
    {
        if (qEnvironmentVariableIsEmpty("ETCDSCOPE_ETCD35") ||
            qEnvironmentVariableIsEmpty("ETCDSCOPE_ETCD36"))
            QSKIP("needs ETCDSCOPE_ETCD35 and ETCDSCOPE_ETCD36");
        m_cluster = std::make_unique<EtcdCluster>(version("ETCDSCOPE_ETCD35", {u"--enable-v2"_s}));
        QVERIFY(m_cluster->start());
        m_cluster->at(0).etcdctl({"put", "/v3", "kept"});
    }

    void cleanup()
    {
        w.reset();
        m_cluster.reset();
    }

    void theUpgradeCompletesBesideAnOpenWindow()
    {
        openWindow(2);
        const WriteTarget &target = *new WriteTarget(session(), w->view, Api::V2);
        QTest::qWait(6'000); // every poll has run
        QCOMPARE(target.refusal(), QString());

        m_cluster->at(0).stop();
        QTRY_COMPARE_WITH_TIMEOUT(session().v2Hazard(), V2Hazard::UnknownVersion, 30'000);
        QCOMPARE(v2HazardOf(writeV2().value_or(Error())), V2Hazard::UnknownVersion);
        QVERIFY(target.canUnlock() && target.refusal().contains(u"version is unknown"));

        QVERIFY(restartAs(0, version("ETCDSCOPE_ETCD36")) && restartAs(1, version("ETCDSCOPE_ETCD36")));
        QTRY_COMPARE_WITH_TIMEOUT(session().v2Hazard(), V2Hazard::NewerMember, 30'000);
        QVERIFY(errorText(writeV2().value_or(Error())).contains(u"a member runs etcd 3.6"));
        QVERIFY(!target.canUnlock() && target.refusal().contains(u"a member runs etcd 3.6"));

        // A window and a subcommand that first meet the cluster now.
        openWindow(2);
        QCOMPARE(v2HazardOf(writeV2().value_or(Error())), V2Hazard::NewerMember);
        const QStringList find{u"find"_s, u"a"_s, u"--api=v2"_s, u"--endpoint"_s,
                               m_cluster->at(2).url().toString()};
        int status = 0;
        outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), find + QStringList{u"--quorum"_s}, &status);
        QCOMPARE(status, 2);
        outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM), find, &status);
        QCOMPARE(status, 1);
        QTest::qWait(6'000);

        QVERIFY(restartAs(2, version("ETCDSCOPE_ETCD36")));
        verifyUpgraded();
        for (int member = 0; member < m_cluster->size(); ++member)
            QVERIFY(!m_cluster->at(member).log().contains("disallowed v2"));
        QTRY_COMPARE_WITH_TIMEOUT(session().firstLink()->keys().feed().state(), LiveFeed::State::Live,
                                  30'000);
    }

    void aMemberOfUnknownVersionIsAskedAbout()
    {
        openWindow(2);
        QVERIFY(!writeV2());
        m_cluster->at(0).stop();
        QVERIFY(w->trigger("session.allowV2Writes"));
        QVERIFY(w->says("v2Question", "is unknown: m"));
        QVERIFY(w->click("v2Confirm") && m_cluster->leader() >= 0);
        QVERIFY(!writeV2());
    }

    /// Follows v2UpgradeSteps().
    void theRemedyRevivesMembersThatPanic()
    {
        curlAt(m_cluster->at(0), "/v2/keys/old", "-X PUT -d value=1");
        QTRY_VERIFY_WITH_TIMEOUT(curlAt(m_cluster->at(1), "/v2/keys/old").contains("value"), 30'000);
        m_cluster->at(1).stop();
        m_cluster->at(1).setOptions(version("ETCDSCOPE_ETCD36"));
        QVERIFY(isDiagnosed(1) && m_cluster->at(1).launch());
        QTRY_VERIFY_WITH_TIMEOUT(m_cluster->at(1).log().contains("detected disallowed v2 WAL"), 30'000);

        QVERIFY(m_cluster->leader() >= 0);
        QVERIFY(curlAt(m_cluster->at(0), "/v2/keys/old", "-X DELETE").contains("delete"));
        for (const int member : {1, 0, 2})
            QVERIFY(restartAs(member, version("ETCDSCOPE_ETCD35", {u"--snapshot-count=1"_s})));
        m_cluster->at(0).etcdctl({"put", "/one", "1"});
        m_cluster->at(0).etcdctl({"put", "/two", "2"});
        for (int member = 0; member < m_cluster->size(); ++member) {
            QTRY_VERIFY_WITH_TIMEOUT(m_cluster->at(member).log().contains("saved snapshot"), 30'000);
            m_cluster->at(member).stop();
            QVERIFY(!isDiagnosed(member) && restartAs(member, version("ETCDSCOPE_ETCD36")));
        }
        verifyUpgraded();
    }

private:
    std::unique_ptr<EtcdCluster> m_cluster;
    std::unique_ptr<DrivenWindow> w;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestRollingUpgrade, QApplication)
#include "tst_rollingupgrade.moc"
