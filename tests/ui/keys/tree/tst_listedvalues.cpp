// SPDX-License-Identifier: Apache-2.0
//
// Values, sizes and times that the tree shows beside the keys of a real etcd.
#include "core/analysis/timeline/sessionobservers.h"
#include "core/base/steadytime.h"
#include "core/connections/session/session.h"
#include "core/keys/feed/rowdetails.h"
#include "core/models/keytreemodel.h"
#include "tests/support/etcdserver.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/opentabs.h"
#include "ui/workspace/tablocation.h"

#include <QApplication>
#include <QHeaderView>
#include <QScrollBar>
#include <QTest>
#include <QVBoxLayout>

using namespace etcdscope;

class TestListedValues : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();

    void valuesSizesAndTimesStandBesideTheKeys();
    void othersChangesAreShownAtOnce();
    void onlyTheRowsOnScreenAreRead();
    void aRenewedLeaseGetsItsTimeBack();
    void v2KeysShowValuesAndTimes();

private:
    void open(Profile::ApiChoice api);
    void expand(const QByteArray &directory);
    [[nodiscard]] QString cell(const QByteArray &key, int column) const
    {
        return KeyTreeDelegate::cellText(m_tree->keys().indexOf(key).siblingAtColumn(column));
    }
    [[nodiscard]] qint64 secondsLeft(const QByteArray &key) const
    {
        const qint64 ends = m_tree->keys().indexOf(key).data(KeyTreeModel::ExpiresRole).toLongLong();
        return ends == 0 ? 0 : (ends - steadyNow()) / 1'000;
    }
    [[nodiscard]] QByteArray grant(const QByteArray &seconds)
    {
        return m_server.etcdctl({"lease", "grant", seconds}).split(' ').value(1); // "lease ID granted with …"
    }

    EtcdServer m_server{EtcdServer::hasV2() ? v2Options() : EtcdOptions()};
    std::unique_ptr<Session> m_session;
    std::unique_ptr<SessionObservers> m_observers;
    std::unique_ptr<ActionRegistry> m_registry;
    OpenTabs m_openTabs;
    std::unique_ptr<QWidget> m_window;
    KeyTreeView *m_tree = nullptr;
};

void TestListedValues::initTestCase()
{
    QVERIFY(m_server.start());
}

void TestListedValues::init()
{
    m_server.etcdctl({"del", "", "--from-key"});
}

void TestListedValues::cleanup()
{
    m_window.reset();
    m_observers.reset();
    m_session.reset();
    m_registry.reset();
}

void TestListedValues::open(Profile::ApiChoice api)
{
    SessionSettings settings;
    settings.endpoints = std::move(EndpointSet::parse({m_server.url().toString()})).value();
    settings.api = api;
    m_session = std::make_unique<Session>(settings);
    m_registry = std::make_unique<ActionRegistry>();
    m_session->open();
    QTRY_VERIFY_WITH_TIMEOUT(m_session->firstLink() &&
                                 m_session->firstLink()->keys().feed().state() == LiveFeed::State::Live,
                             20'000);
    m_window = std::make_unique<QWidget>();
    m_observers = std::make_unique<SessionObservers>(*m_session);
    (new QVBoxLayout(m_window.get()))
        ->addWidget(new KeysWorkspace(
            {*m_session, *m_observers, *m_registry, m_openTabs, *new TabLocation(*m_window, *m_registry)},
            m_window.get()));
    m_window->resize(1280, 500);
    m_window->show();
    m_tree = m_window->findChild<KeyTreeView *>(QStringLiteral("keyTree"));
    QVERIFY(m_tree);
}

void TestListedValues::expand(const QByteArray &directory)
{
    m_tree->expand(m_tree->keys().indexOfDirectory(directory));
}

void TestListedValues::valuesSizesAndTimesStandBesideTheKeys()
{
    const QByteArray lease = grant("100");
    m_server.etcdctl({"put", "/a/json", "{\n  \"port\": 8080\n}"});
    m_server.etcdctl({"put", "/a/large"}, QByteArray(300'000, 'x'));
    m_server.etcdctl({"put", "/a/leased", "here", "--lease=" + lease});
    open(Profile::ApiChoice::V3);
    expand("/a/");
    QTRY_COMPARE(cell("/a/json", KeyTreeModel::ValueColumn), QStringLiteral("{ \"port\": 8080 }"));
    QTRY_COMPARE(cell("/a/large", KeyTreeModel::SizeColumn), QStringLiteral("293 KiB"));
    QTRY_VERIFY(cell("/a/large", KeyTreeModel::ValueColumn).startsWith(QLatin1String("xxxx")));
    QTRY_VERIFY(secondsLeft("/a/leased") > 80);
    QVERIFY(!m_tree->header()->isSectionHidden(KeyTreeModel::ExpiresColumn));
    QCOMPARE(cell("/a/json", KeyTreeModel::ExpiresColumn), QString());
}

void TestListedValues::othersChangesAreShownAtOnce()
{
    m_server.etcdctl({"put", "/a/1", "before"});
    open(Profile::ApiChoice::V3);
    expand("/a/");
    QTRY_COMPARE(cell("/a/1", KeyTreeModel::ValueColumn), QStringLiteral("before"));
    // The watch brings the value together with the change, so it is never shown without.
    const auto changes = [this] { return m_session->firstLink()->keys().feed().changesSeen(); };
    const qint64 before = changes();
    QString shown;
    connect(&m_session->firstLink()->keys().feed(), &LiveFeed::applied, m_tree,
            [&] { shown = cell("/a/1", KeyTreeModel::ValueColumn); });
    m_server.etcdctl({"put", "/a/1", "after"});
    QTRY_COMPARE(changes(), before + 1);
    QCOMPARE(shown, QStringLiteral("after"));
}

void TestListedValues::onlyTheRowsOnScreenAreRead()
{
    QByteArray puts;
    for (int i = 0; i < 1'000; ++i)
        puts +=
            "put /many/" + QByteArray::number(i).rightJustified(4, '0') + " v" + QByteArray::number(i) + '\n';
    for (qsizetype from = 0; from < puts.size();) { // a transaction takes 128
        qsizetype end = from;
        for (int i = 0; i < 100; ++i)
            end = puts.indexOf('\n', end) + 1;
        m_server.etcdctl({"txn"}, '\n' + puts.mid(from, end - from) + "\n\n");
        from = end;
    }
    open(Profile::ApiChoice::V3);
    expand("/many/");
    QTRY_COMPARE(cell("/many/0003", KeyTreeModel::ValueColumn), QStringLiteral("v3"));
    m_tree->verticalScrollBar()->setValue(m_tree->verticalScrollBar()->maximum());
    QTRY_COMPARE(cell("/many/0999", KeyTreeModel::ValueColumn), QStringLiteral("v999"));
    QCOMPARE(cell("/many/0500", KeyTreeModel::ValueColumn), QString());
    QCOMPARE(cell("/many/0003", KeyTreeModel::ValueColumn), QStringLiteral("v3"));
}

void TestListedValues::aRenewedLeaseGetsItsTimeBack()
{
    const QByteArray lease = grant("24");
    m_server.etcdctl({"put", "/a/leased", "here", "--lease=" + lease});
    open(Profile::ApiChoice::V3);
    expand("/a/");
    QTRY_VERIFY(secondsLeft("/a/leased") > 0);
    QTRY_VERIFY_WITH_TIMEOUT(secondsLeft("/a/leased") <= 12, 30'000);
    m_server.etcdctl({"lease", "keep-alive", "--once", lease});
    QTRY_VERIFY_WITH_TIMEOUT(secondsLeft("/a/leased") > 12, 12'000); // no watch tells of this
}

void TestListedValues::v2KeysShowValuesAndTimes()
{
    if (!EtcdServer::hasV2())
        QSKIP("this etcd has no v2 API");
    open(Profile::ApiChoice::V2);
    KeyStore &store = m_session->firstLink()->keys().store();
    const auto put = [&store, this](const PutStep &step) {
        bool isDone = false;
        Transaction write;
        write.success.push_back(step);
        Call<TransactionResult> call = store.commit(write);
        call.then(this, [&isDone](const Result<TransactionResult> &result) { isDone = result.ok(); });
        return QTest::qWaitFor([&isDone] { return isDone; });
    };
    QVERIFY(put({.key = "/a/plain", .value = "one"}));
    QVERIFY(put({.key = "/a/short", .value = "two", .timeToLive = TimeToLive::of(100)}));
    QTRY_VERIFY(m_tree->keys().indexOf("/a/short").isValid());
    expand("/a/");
    QTRY_COMPARE(cell("/a/plain", KeyTreeModel::ValueColumn), QStringLiteral("one"));
    QTRY_COMPARE(cell("/a/short", KeyTreeModel::SizeColumn), QStringLiteral("3 B"));
    QVERIFY(secondsLeft("/a/short") > 80);
    QTRY_VERIFY(!m_tree->header()->isSectionHidden(KeyTreeModel::ExpiresColumn));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestListedValues, QApplication)
#include "tst_listedvalues.moc"
