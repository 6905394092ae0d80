// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/profileimport.h"
#include "tests/support/testclass.h"
#include "tests/ui/connections/connectionsfixture.h"
#include "ui/connections/connectionspage.h"
#include "ui/widgets/messagebar.h"
#include "ui/window/frame/startpage.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/opentabs.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestStartPage : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void enterOpensWhatWasTyped();
    void emptyFieldOpensTheAddressItShows();
    void severalMembersAreOneCluster();
    void theOlderPortIsTriedWhereNoneWasTyped();
    void aPathIsTheBasePathUnlessEtcdServesIt_data();
    void aPathIsTheBasePathUnlessEtcdServesIt();
    void aLinkIsDescribedAndHandedOn();
    void anEtcdctlLineIsUnderstood();
    void aLongNoteLeavesTheFieldInSight();
    void aPasswordIsNeverShown_data();
    void aPasswordIsNeverShown();
    void aLineWithAGapDoesNotFallBackToThisComputer();
    void wrongAddressIsExplainedInPlace_data();
    void wrongAddressIsExplainedInPlace();
    void playgroundCanBeGivenUp();
    void problemStaysUntilTheNextAttempt();
    void tabLeadsThroughTheParts();
    void connectionsTakeTheSpaceAndTheKeyboard();
    void cardsStandBelowEachOtherInANarrowWindow();

private:
    template<class T> [[nodiscard]] T *part(const char *name) const
    {
        return m_page->findChild<T *>(QString::fromLatin1(name));
    }

    std::unique_ptr<StartPage> m_page;
    std::unique_ptr<QSignalSpy> m_opened;
    QLineEdit *m_field = nullptr;
};

void TestStartPage::init()
{
    qRegisterMetaType<EndpointSet>();
    m_page = std::make_unique<StartPage>();
    m_opened = std::make_unique<QSignalSpy>(m_page.get(), &StartPage::openRequested);
    m_field = part<QLineEdit>("start.endpoint");
    m_page->show();
    m_page->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_page.get()));
    m_page->focusFirst();
    QVERIFY(m_field->hasFocus());
}

void TestStartPage::enterOpensWhatWasTyped()
{
    QTest::keyClicks(m_field, QStringLiteral("etcd.example:4001"));
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(m_opened->size(), 1);
    QCOMPARE(m_opened->at(0).at(0).value<EndpointSet>().current(),
             QUrl(QStringLiteral("http://etcd.example:4001")));
}

void TestStartPage::emptyFieldOpensTheAddressItShows()
{
    QTest::mouseClick(part<QPushButton>("start.open"), Qt::LeftButton);
    QCOMPARE(m_opened->size(), 1);
    QCOMPARE(m_opened->at(0).at(0).value<EndpointSet>().current(),
             QUrl(QStringLiteral("http://127.0.0.1:2379")));
}

void TestStartPage::severalMembersAreOneCluster()
{
    QTest::keyClicks(m_field, QStringLiteral("a:2379, b:2379"));
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(m_opened->size(), 1);
    QCOMPARE(m_opened->at(0).at(0).value<EndpointSet>().size(), 2);
    m_field->setText(u"127.0.0.1:1 127.0.0.1:2"_s);
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(m_opened->size(), 2);
    QCOMPARE(m_opened->at(1).at(0).value<EndpointSet>().size(), 2);
}

void TestStartPage::theOlderPortIsTriedWhereNoneWasTyped()
{
    QTest::keyClicks(m_field, QStringLiteral("a, b:2379"));
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(m_opened->size(), 1);
    QCOMPARE(m_opened->at(0).at(0).value<EndpointSet>().size(), 2);
    QCOMPARE(m_opened->at(0).at(1).value<QList<QUrl>>(), QList<QUrl>{QUrl(QStringLiteral("http://a:4001"))});
}

void TestStartPage::aPathIsTheBasePathUnlessEtcdServesIt_data()
{
    QTest::addColumn<QString>("endpoint");
    QTest::addColumn<QString>("basePath");
    const auto row = [](const char *typed, const char *endpoint, const char *basePath) {
        QTest::newRow(typed) << QString::fromLatin1(endpoint) << QString::fromLatin1(basePath);
    };
    row("https://host/etcd/client", "https://host:443", "/etcd/client");
    row("http://[::1]/etcd/", "http://[::1]:80", "/etcd");
    row("host/etcd", "http://host:2379", "/etcd");
    row("http://a:1/etcd, http://b:1/etcd", "http://a:1", "/etcd");
    row("http://ann:p/w@a:1/etcd", "http://a:1", "/etcd");
    row("http://a:1/etcd/v2/keys/app/version?recursive=true", "http://a:1", "/etcd");
    row("http://a:1/health/etcd/version", "http://a:1", "/health/etcd");
    row("http://a:1/v2x", "http://a:1", "/v2x");
    for (const char *own :
         {"a:1/v2/keys/b", "a:1/version", "http://a:1/health?serializable=true", "a:1/v3", "a:1/v3/kv/range",
          "a:1/v3beta/watch", "a:1/metrics", "a:1/readyz/linearizable_read"})
        row(own, "http://a:1", "");
}

void TestStartPage::aPathIsTheBasePathUnlessEtcdServesIt()
{
    QFETCH(QString, endpoint);
    QFETCH(QString, basePath);
    Profile way;
    connect(m_page.get(), &StartPage::commandRequested, this,
            [&way](const ProfileImport &read) { way = read.profile; });
    m_field->setText(QString::fromLatin1(QTest::currentDataTag()));
    const QString note = part<QLabel>("start.hint")->text();
    QVERIFY2(note.contains(u"base path "_s + basePath) == !basePath.isEmpty(), qPrintable(note));
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(way.basePath, basePath);
    QVERIFY(!way.endpoints.isEmpty());
    QCOMPARE(EndpointSet::parse(way.endpoints)->current(), QUrl(endpoint));
}

void TestStartPage::aLinkIsDescribedAndHandedOn()
{
    const QSignalSpy links(m_page.get(), &StartPage::linkRequested);
    m_field->setText(u"etcd://a:2379//app/port"_s);
    QCOMPARE(part<QLabel>("start.hint")->text(),
             u"A link to /app/port on a:2379. Enter asks before opening it."_s);
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(links.size(), 1);
    QCOMPARE(m_opened->size(), 0);
}

void TestStartPage::anEtcdctlLineIsUnderstood()
{
    ProfileImport read;
    connect(m_page.get(), &StartPage::commandRequested, this,
            [&read](const ProfileImport &one) { read = one; });
    m_field->setText(
        u"export ETCDCTL_CERT=/c.pem\netcdctl --endpoints a:1,b:2 --key /k.pem \\\n --user root del --prefix /"_s);
    QCOMPARE(part<QLabel>("start.hint")->text(),
             u"Found: a:1 and 1 more, the user root, a client certificate\nNot used: del --prefix /"_s);
    QCOMPARE(m_field->echoMode(), QLineEdit::Normal);
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(read.profile.endpoints, QStringList({u"https://a:1"_s, u"https://b:2"_s}));
    QCOMPARE(read.profile.tls.keyFile, u"/k.pem"_s);

    m_field->setText(u"etcdctl get /app"_s);
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(read.profile.endpoints, QStringList{u"127.0.0.1:2379"_s});

    m_field->setText(u"etcdctl --endpoints c:3 put k "_s + QString(5'000, u'v'));
    QVERIFY(!part<QPushButton>("start.open")->isEnabled()); // a worker reads it
    QTRY_VERIFY(part<QPushButton>("start.open")->isEnabled());
    QCOMPARE(m_field->echoMode(), QLineEdit::Normal);
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(read.profile.endpoints, QStringList{u"c:3"_s});
}

void TestStartPage::aLongNoteLeavesTheFieldInSight()
{
    m_page->resize(900, m_field->mapTo(m_page.get(), QPoint()).y() / 2 + 100);
    const int before = m_field->parentWidget()->height();
    m_field->setText(u"etcd --advertise-client-urls=http://a:1 --client-cert-auth"_s +
                     u" --other"_s.repeated(30));
    QTRY_VERIFY(m_field->parentWidget()->height() > before);
    QTRY_COMPARE(m_field->visibleRegion().boundingRect(), m_field->rect());
}

void TestStartPage::aPasswordIsNeverShown_data()
{
    QTest::addColumn<QString>("typed");
    QTest::newRow("user") << u"etcdctl --user root:hunter2 get a"_s;
    QTest::newRow("flag") << u"etcdctl --user root --password='hunter2'"_s;
    QTest::newRow("variable") << u"ETCDCTL_PASSWORD=hunter2 etcdctl"_s;
    QTest::newRow("token") << u"etcdctl --auth-jwt-token hunter2"_s;
    QTest::newRow("unknown flag") << u"etcdctl user add ann --new-user-password=hunter2"_s;
    QTest::newRow("quoted") << u"ssh node1 'etcdctl --user root:hunter2 get a'"_s;
    QTest::newRow("address") << u"http://root:hunter2@a:2379"_s;
    QTest::newRow("address beside a user") << u"etcdctl --user me --endpoints http://root:hunter2@a"_s;
    QTest::newRow("link") << u"etcd://root:hunter2@a/key"_s;
}

void TestStartPage::aPasswordIsNeverShown()
{
    QFETCH(QString, typed);
    for (const QString &text : {typed, u"ftp://hunter2"_s}) {
        m_field->setText(text);
        const QString shown =
            m_field->displayText() + part<QLabel>("start.hint")->text() + m_field->accessibleDescription();
        QVERIFY2(!shown.contains(u"hunter2"), qPrintable(shown));
        if (text.contains(u"token"))
            QVERIFY2(shown.contains(u"password or token"), qPrintable(shown));
    }
    m_field->setText(u"a:2379"_s);
    QCOMPARE(m_field->displayText(), u"a:2379"_s);
}

void TestStartPage::aLineWithAGapDoesNotFallBackToThisComputer()
{
    m_field->setText(u"etcdctl --endpoints $PRODUCTION get a"_s);
    QVERIFY(part<QLabel>("start.hint")->text().contains(u"depends on your shell"));
    QVERIFY(!part<QPushButton>("start.open")->isEnabled());
    for (const QString &text :
         {u"etcdctl $OPTS get a"_s, u"kubectl exec etcd-0 -- etcdctl get a"_s,
          u"source env.sh; etcdctl get a"_s, u"cd /pki"_s, u"etcdctl --endpionts=a:1 get a"_s,
          u"etcd --listen-client-urls=http://0.0.0.0:2379"_s}) {
        m_field->setText(text);
        QVERIFY2(!part<QPushButton>("start.open")->isEnabled(), qPrintable(text));
    }
}

void TestStartPage::wrongAddressIsExplainedInPlace_data()
{
    QTest::addColumn<QString>("typed");
    QTest::newRow("scheme") << QStringLiteral("ftp://a");
    QTest::newRow("port") << QStringLiteral("a:99999");
    QTest::newRow("path") << QStringLiteral("http://a/../b");
    QTest::newRow("mixed") << QStringLiteral("http://a,https://b");
}

void TestStartPage::wrongAddressIsExplainedInPlace()
{
    QFETCH(QString, typed);
    const QString before = part<QLabel>("start.hint")->text();
    m_field->setText(typed);
    QVERIFY(part<QLabel>("start.hint")->text() != before);
    QVERIFY(!part<QPushButton>("start.open")->isEnabled());
    QTest::keyClick(m_field, Qt::Key_Return);
    QCOMPARE(m_opened->size(), 0);
    m_field->clear();
    QCOMPARE(part<QLabel>("start.hint")->text(), before);
    QVERIFY(part<QPushButton>("start.open")->isEnabled());
}

void TestStartPage::playgroundCanBeGivenUp()
{
    QSignalSpy wanted(m_page.get(), &StartPage::playgroundRequested);
    QSignalSpy cancelled(m_page.get(), &StartPage::playgroundCancelled);
    QVERIFY(!part<QPushButton>("start.cancel")->isVisible());
    QTest::mouseClick(part<QPushButton>("start.playground"), Qt::LeftButton);
    QCOMPARE(wanted.size(), 1);
    m_page->setPlaygroundStarting(true);
    QVERIFY(!part<QPushButton>("start.playground")->isVisible());
    QVERIFY(part<QProgressBar>("start.progress")->isVisible());
    QTest::mouseClick(part<QPushButton>("start.cancel"), Qt::LeftButton);
    QCOMPARE(cancelled.size(), 1);
    m_page->setPlaygroundStarting(false);
    QVERIFY(part<QPushButton>("start.playground")->isVisible());
}

void TestStartPage::problemStaysUntilTheNextAttempt()
{
    const auto *bar = m_page->findChild<MessageBar *>();
    QVERIFY(!bar->isVisible());
    m_page->showProblem(QStringLiteral("no etcd"));
    QVERIFY(bar->isVisible());
    QCOMPARE(bar->text(), QStringLiteral("no etcd"));
    m_field->setText(QStringLiteral("a"));
    QVERIFY(bar->isVisible());
    QTest::keyClick(m_field, Qt::Key_Return);
    QVERIFY(!bar->isVisible());
}

void TestStartPage::tabLeadsThroughTheParts()
{
    for (const char *next : {"start.open", "start.file", "start.folder", "start.playground"}) {
        QTest::keyClick(m_page->focusWidget(), Qt::Key_Tab);
        QVERIFY2(part<QPushButton>(next)->hasFocus(), next);
    }
}

void TestStartPage::connectionsTakeTheSpaceAndTheKeyboard()
{
    ConnectionsFixture data;
    ActionRegistry actions;
    OpenTabs openTabs;
    const auto closePage = qScopeGuard([this] { m_page.reset(); });
    m_page->resize(1'200, 750);
    m_page->setConnections(new ConnectionsPage(openTabs, data.connections, actions, m_page.get()));
    QTRY_VERIFY(part<QWidget>("connections.link.create")->isVisible());
    m_page->focusFirst();
    QVERIFY(m_field->hasFocus());

    data.add(u"payments"_s, u"a"_s);
    const auto *const list = part<QWidget>("connections.list");
    QTRY_VERIFY(list->isVisible() && list->height() > m_page->height() / 2);
    QVERIFY(m_field->isVisible() && !part<QWidget>("connections.link.create")->isVisible());
    m_page->focusFirst();
    QVERIFY(m_field->hasFocus());
    QTest::keyClick(m_field, Qt::Key_Down);
    QVERIFY(list->hasFocus());
}

void TestStartPage::cardsStandBelowEachOtherInANarrowWindow()
{
    const auto top = [this](const char *name) {
        return part<QWidget>(name)->mapTo(m_page.get(), QPoint()).y();
    };
    m_page->resize(1'200, 700);
    QTRY_COMPARE(top("start.playground"), top("start.file"));
    m_page->resize(700, 700);
    QTRY_VERIFY(top("start.playground") > top("start.file"));
}

ETCDSCOPE_TEST_MAIN(TestStartPage, QApplication)
#include "tst_startpage.moc"
