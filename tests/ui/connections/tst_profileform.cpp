// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/profilesettings.h"
#include "tests/support/askedquestion.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/ui/connections/connectionsfixture.h"
#include "ui/connections/form/profileform.h"
#include "ui/connections/importdialog.h"
#include "ui/connections/secretdialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QTabWidget>

using namespace etcdscope;

/// The form of a connection, as a person fills it in, and what becomes of what they typed.
class TestProfileForm : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void itBeginsWithNameAddressAndLogin();
    void aPageWithChangedSettingsGetsADot();
    void aTestIsShownUntilAFieldChanges();
    void enterSavesAndOpens();
    void enterOnlySavesWhatIsOpenAlready();
    void aPathInTheAddressBecomesTheBasePath();
    void whatIsTypedIsKept();
    void aWrongAddressIsNamedWithItsLine();
    void nothingIsSavedWithoutAnEndpoint();
    void newProductionIsReadOnlyAndKeepsNoWork();
    void whatThePersonChoseIsLeftAlone();
    void existingProductionKeepsItsStorage();
    void aConnectionThatBecomesProductionKeepsNothingUnasked();
    void versionPrefixAndRedirectsAreForV2Alone();
    void prefixesAreReadAsTheyAreShown();
    void anAsteriskIsDroppedUnlessItWasStored();
    void escapeAsksOnlyWhenSomethingChanged();
    void filesOfTlsAreExplained();
    void keysThatCannotBeUsedAreNamed();
    void aPinnedCertificateCanBeRemoved();
    void aPastedCommandLineFillsTheFields();
    void pastedAddressesFillTheUserToo();
    void httpsCanBeChosenForSrvRecords();
    void everyFieldSavesWithTheSameKeys();
    void whatWasNotUnderstoodIsListed();
    void aPasswordIsInNoFile();
    void missingKeychainIsSaid();
    void aPasswordThatNobodyKnowsIsAskedFor();
    void everyControlHasItsNames();

private:
    ProfileForm *create(const Profile &profile = {});
    template<class T> [[nodiscard]] T *part(const char *name) const
    {
        return m_window->findChild<T *>(QString::fromLatin1(name));
    }
    [[nodiscard]] QString note(const char *field) const
    {
        return part<QLabel>((QByteArray(field) + ".note").constData())->text();
    }
    void choose(const char *box, int data);
    void click(const char *button) { QTest::mouseClick(part<QAbstractButton>(button), Qt::LeftButton); }

    std::unique_ptr<ConnectionsFixture> m_data;
    std::unique_ptr<QWidget> m_window;
    std::unique_ptr<QSignalSpy> m_opened;
};

void TestProfileForm::init()
{
    m_data = std::make_unique<ConnectionsFixture>();
    m_window = std::make_unique<QWidget>();
    m_window->show();
    m_opened = std::make_unique<QSignalSpy>(&m_data->connections, &Connections::sessionRequested);
}

void TestProfileForm::cleanup()
{
    m_window.reset();
    m_opened.reset();
    m_data.reset();
}

ProfileForm *TestProfileForm::create(const Profile &profile)
{
    return m_data->connections.create(profile, m_window.get());
}

void TestProfileForm::choose(const char *box, int data)
{
    auto *combo = part<QComboBox>(box);
    const int index = combo->findData(data);
    combo->setCurrentIndex(index);
    emit combo->activated(index);
}

void TestProfileForm::itBeginsWithNameAddressAndLogin()
{
    const ProfileForm *form = create();
    QVERIFY(QTest::qWaitForWindowActive(form->windowHandle()));
    QCOMPARE(form->focusWidget()->objectName(), QLatin1String("form.endpoints"));
    int top = part<QWidget>("form.name")->mapTo(form, QPoint()).y();
    for (const char *name : {"form.endpoints", "form.user", "form.keeping", "form.readOnly"}) {
        const auto *const field = part<QWidget>(name);
        for (int tabs = 0; tabs < 6 && !field->hasFocus(); ++tabs)
            QTest::keyClick(form->focusWidget(), Qt::Key_Tab);
        const QPoint place = field->mapTo(form, QPoint());
        QVERIFY2(field->hasFocus() && place.y() > top, name);
        QCOMPARE(place.x(), part<QWidget>("form.name")->mapTo(form, QPoint()).x());
        top = place.y();
    }
    QVERIFY(part<QWidget>("form.environment")->isVisible());
    QVERIFY(!part<QWidget>("form.domain")->isVisible() && !part<QWidget>("form.authority")->isVisible());
}

void TestProfileForm::aPageWithChangedSettingsGetsADot()
{
    create();
    const auto titles = [pages = part<QTabWidget>("form.pages")] {
        return QStringList{pages->tabText(0), pages->tabText(1), pages->tabText(2)}.join(u'|');
    };
    QCOMPARE(titles(), QStringLiteral("General|Security|Advanced"));
    part<QLineEdit>("form.serverName")->setText(QStringLiteral("etcd"));
    QCOMPARE(titles(), QStringLiteral("General|Security •|Advanced"));
    part<QLineEdit>("form.serverName")->clear();
    part<QLineEdit>("form.basePath")->setText(QStringLiteral("/etcd"));
    QCOMPARE(titles(), QStringLiteral("General|Security|Advanced •"));
}

void TestProfileForm::aTestIsShownUntilAFieldChanges()
{
    create();
    part<QPlainTextEdit>("form.endpoints")->setPlainText(QStringLiteral("127.0.0.1:2"));
    part<QTabWidget>("form.pages")->setCurrentIndex(2);
    click("form.test");
    QTRY_VERIFY_WITH_TIMEOUT(part<QWidget>("form.copyReport")->isVisible(), 30'000);
    QVERIFY(part<QLabel>("form.verdict")->text().contains(u"127.0.0.1:2"));
    part<QPlainTextEdit>("form.endpoints")->setPlainText(QStringLiteral("127.0.0.1:3"));
    QVERIFY(!part<QLabel>("form.verdict")->text().contains(u"127.0.0.1"));
}

void TestProfileForm::enterSavesAndOpens()
{
    for (const char *name : {"form.endpoints", "form.authority", "form.name"}) {
        m_opened->clear();
        const QPointer<ProfileForm> form = create();
        auto *const addresses = part<QWidget>("form.endpoints");
        QTest::keyClicks(addresses, QStringLiteral("127.0.0.1:1"));
        QTest::keyClick(addresses, Qt::Key_Return, Qt::ShiftModifier);
        QTest::keyClicks(addresses, QStringLiteral("127.0.0.1:2"));
        QTest::keyClick(part<QWidget>(name), Qt::Key_Return);
        QTRY_COMPARE(m_opened->size(), 1);
        const auto settings = m_opened->at(0).at(0).value<SessionSettings>();
        QCOMPARE(settings.endpoints.size(), 2);
        QVERIFY(m_data->store.profile(settings.profile));
        QTRY_VERIFY(!form);
    }
}

void TestProfileForm::enterOnlySavesWhatIsOpenAlready()
{
    Profile profile;
    profile.endpoints = {QStringLiteral("127.0.0.1:1")};
    ProfileForm *const form = create(profile);
    form->hideSaveAndOpen();
    bool opens = true;
    connect(form, &ProfileForm::saved, this,
            [&opens](const Profile &, const ProfileSecrets &, bool open) { opens = open; });
    QCOMPARE(form->focusWidget()->objectName(), QLatin1String("form.name"));
    QTest::keyClick(form->focusWidget(), Qt::Key_Return);
    QVERIFY(!opens);
}

void TestProfileForm::aPathInTheAddressBecomesTheBasePath()
{
    const ProfileForm *form = create();
    auto *const field = part<QPlainTextEdit>("form.endpoints");
    QTest::keyClicks(field, QStringLiteral("https://host/etcd/client/v2/keys/a"));
    QCOMPARE(form->profile().endpoints, QStringList{QStringLiteral("https://host:443")});
    QCOMPARE(form->profile().basePath, QStringLiteral("/etcd/client"));
    QVERIFY(note("form.endpoints").contains(QStringLiteral("/etcd/client")));
    part<QLineEdit>("form.basePath")->setText(QStringLiteral("/own"));
    QTest::keyClicks(field, QStringLiteral(", https://other:443"));
    QCOMPARE(form->profile().basePath, QStringLiteral("/own"));

    for (const auto &[pasted, basePath] :
         {std::pair{"http://a:1/version", ""}, {"http://a:1/etcd", "/etcd"}}) {
        field->clear();
        QApplication::clipboard()->setText(QLatin1String(pasted));
        field->paste();
        QCOMPARE(field->toPlainText(), QStringLiteral("http://a:1"));
        QCOMPARE(form->profile().basePath, QLatin1String(basePath));
    }
}

void TestProfileForm::whatIsTypedIsKept()
{
    create();
    part<QPlainTextEdit>("form.endpoints")->setPlainText(QStringLiteral("10.0.0.4\nhttp://10.0.0.5:4001"));
    QTest::keyClicks(part<QLineEdit>("form.name"), QStringLiteral("payments"));
    part<QLineEdit>("form.folder.text")->setText(QStringLiteral("team / eu"));
    part<QPlainTextEdit>("form.prefixes")->setPlainText(QStringLiteral("/app/"));
    part<QLineEdit>("form.user")->setText(QStringLiteral("reader"));
    choose("form.transport", int(Transport::Gateway));
    click("form.save");
    const Profile kept = m_data->named(QStringLiteral("payments"));
    QCOMPARE(kept.endpoints,
             QStringList({QStringLiteral("10.0.0.4"), QStringLiteral("http://10.0.0.5:4001")}));
    QCOMPARE(kept.folder, QStringList({QStringLiteral("team"), QStringLiteral("eu")}));
    QCOMPARE(kept.prefixes, QByteArrayList{"/app/"});
    QCOMPARE(kept.user, QStringLiteral("reader"));
    QCOMPARE(kept.transport, Transport::Gateway);
    QCOMPARE(m_opened->size(), 0);
}

void TestProfileForm::aWrongAddressIsNamedWithItsLine()
{
    create();
    auto *field = part<QPlainTextEdit>("form.endpoints");
    const QString usual = note("form.endpoints");
    field->setPlainText(QStringLiteral("10.0.0.4\nftp://10.0.0.5"));
    QVERIFY2(note("form.endpoints").contains(QLatin1Char('2')), qPrintable(note("form.endpoints")));
    QVERIFY(note("form.endpoints").contains(QStringLiteral("ftp")));
    click("form.save");
    QVERIFY(m_data->store.profiles().isEmpty());
    field->setPlainText(QStringLiteral("http://a\nhttps://b"));
    QVERIFY(note("form.endpoints") != usual);
    field->setPlainText(QStringLiteral("10.0.0.4"));
    QCOMPARE(note("form.endpoints"), usual);
}

void TestProfileForm::nothingIsSavedWithoutAnEndpoint()
{
    const ProfileForm *form = create();
    part<QTabWidget>("form.pages")->setCurrentIndex(2);
    click("form.save");
    QVERIFY(form->isVisible());
    QVERIFY(m_data->store.profiles().isEmpty());
    QCOMPARE(part<QTabWidget>("form.pages")->currentIndex(), 0); // where it is missing
    part<QLineEdit>("form.domain")->setText(QStringLiteral("example.com"));
    click("form.save");
    QCOMPARE(m_data->store.profiles().size(), 1);
}

void TestProfileForm::newProductionIsReadOnlyAndKeepsNoWork()
{
    create();
    QVERIFY(part<QCheckBox>("form.keepWork")->isChecked());
    choose("form.environment", int(Environment::Kind::Production));
    QVERIFY(!part<QCheckBox>("form.keepWork")->isChecked());
    QVERIFY(part<QCheckBox>("form.keepHistory")->isChecked() &&
            part<QCheckBox>("form.keepHistory")->isEnabled());
    QVERIFY(part<QCheckBox>("form.keepVisits")->isChecked());
    QVERIFY(part<QCheckBox>("form.readOnly")->isChecked());
    choose("form.environment", int(Environment::Kind::Test));
    QVERIFY(part<QCheckBox>("form.keepWork")->isChecked() &&
            !part<QCheckBox>("form.keepHistory")->isEnabled());
    QVERIFY(!part<QCheckBox>("form.readOnly")->isChecked());
}

void TestProfileForm::existingProductionKeepsItsStorage()
{
    for (const bool keepsWork : {false, true}) {
        Profile profile =
            *m_data->store.profile(m_data->add(QString::number(keepsWork), QStringLiteral("a")));
        profile.environment.kind = Environment::Kind::Production;
        profile.keepWork = keepsWork;
        QVERIFY(m_data->store.replace(profile));
        const QPointer<ProfileForm> form = m_data->connections.edit(profile.id, m_window.get());
        choose("form.environment", int(Environment::Kind::Production));
        part<QCheckBox>("form.keepVisits")->click();
        click("form.save");
        const Profile saved = *m_data->store.profile(profile.id);
        QVERIFY(saved.keepWork == keepsWork && !saved.keepHistory && !saved.keepVisits);
        QTRY_VERIFY(!form);
    }
}

void TestProfileForm::whatThePersonChoseIsLeftAlone()
{
    create();
    part<QCheckBox>("form.keepWork")->click();
    part<QCheckBox>("form.keepWork")->click();
    choose("form.environment", int(Environment::Kind::Production));
    QVERIFY(part<QCheckBox>("form.keepWork")->isChecked());
}

void TestProfileForm::aConnectionThatBecomesProductionKeepsNothingUnasked()
{
    const QUuid id = m_data->add(QStringLiteral("old"), QStringLiteral("a"));
    m_data->connections.edit(id, m_window.get());
    choose("form.environment", int(Environment::Kind::Production));
    QVERIFY(!part<QCheckBox>("form.keepWork")->isChecked());
    QVERIFY(part<QCheckBox>("form.readOnly")->isChecked());
    choose("form.environment", int(Environment::Kind::Test));
    QVERIFY(!part<QCheckBox>("form.readOnly")->isChecked());
    choose("form.environment", int(Environment::Kind::Production));
    click("form.save");
    QCOMPARE(m_data->store.profile(id)->environment.kind, Environment::Kind::Production);
    QVERIFY(m_data->store.profile(id)->readOnly);
}

void TestProfileForm::versionPrefixAndRedirectsAreForV2Alone()
{
    const ProfileForm *form = create();
    part<QTabWidget>("form.pages")->setCurrentIndex(2);
    QVERIFY(part<QLineEdit>("form.versionPrefix")->isVisible());
    QVERIFY(part<QComboBox>("form.redirects")->isVisible());
    QCOMPARE(form->profile().redirects, Redirects::SameEndpoints);
    choose("form.redirects", int(Redirects::Refuse));
    QCOMPARE(form->profile().redirects, Redirects::Refuse);
    choose("form.api", int(Profile::ApiChoice::V3));
    QVERIFY(!part<QLineEdit>("form.versionPrefix")->isVisible());
    QVERIFY(!part<QComboBox>("form.redirects")->isVisible());
}

void TestProfileForm::prefixesAreReadAsTheyAreShown()
{
    Profile profile;
    profile.endpoints = {QStringLiteral("a")};
    profile.prefixes = {QByteArray("/odd\x00\xff", 6)};
    const ProfileForm *form = create(profile);
    QCOMPARE(form->profile().prefixes, profile.prefixes);
    part<QPlainTextEdit>("form.prefixes")->setPlainText(QStringLiteral("/\\x01/\nC:\\temp"));
    QCOMPARE(form->profile().prefixes, (QByteArrayList{"/\x01/", "C:\\temp"}));
}

void TestProfileForm::anAsteriskIsDroppedUnlessItWasStored()
{
    Profile profile;
    profile.endpoints = {QStringLiteral("a")};
    profile.prefixes = {"/star/*"};
    const ProfileForm *form = create(profile);
    QCOMPARE(form->profile().prefixes, profile.prefixes);
    part<QPlainTextEdit>("form.prefixes")->setPlainText(QStringLiteral("/db/*"));
    QCOMPARE(form->profile().prefixes, QByteArrayList{"/db/"});
    QVERIFY(part<QLabel>("form.prefixes.note")->text().contains(u"Treated as the prefix “/db/”"));
}

void TestProfileForm::escapeAsksOnlyWhenSomethingChanged()
{
    QPointer<ProfileForm> form = create();
    QTest::keyClick(form, Qt::Key_Escape);
    QTRY_VERIFY(!form);
    form = create();
    part<QPlainTextEdit>("form.endpoints")->setPlainText(QStringLiteral("a"));
    QTest::keyClick(form, Qt::Key_Escape);
    QVERIFY(form->isVisible());
    QVERIFY(askedQuestion(*form, "form.unsaved"));
    QVERIFY(answerQuestion(*form, "form.keepEditing"));
    QVERIFY(form->isVisible());
    QTRY_VERIFY(!askedQuestion(*form, "form.unsaved"));
    form->reject();
    QVERIFY(answerQuestion(*form, "form.discard"));
    QTRY_VERIFY(!form);
    QVERIFY(m_data->store.profiles().isEmpty());
}

void TestProfileForm::filesOfTlsAreExplained()
{
    TlsCertificates certificates;
    if (!certificates.isValid())
        QSKIP("no openssl");
    const QString other = certificates.issueClient(QStringLiteral("other"));
    create();
    auto *certificate = part<QLineEdit>("form.certificate");
    auto *key = part<QLineEdit>("form.key");
    certificate->setText(certificates.clientFile());
    key->setText(certificates.clientKeyFile());
    QTRY_VERIFY(note("form.certificate").contains(QStringLiteral("root")));
    const QString right = note("form.key");
    key->setText(other + QStringLiteral(".key"));
    QTRY_VERIFY(note("form.key") != right);
    QVERIFY(!note("form.key").isEmpty());
    certificate->setText(certificates.clientKeyFile());
    QTRY_VERIFY(note("form.certificate").contains(QStringLiteral("key")));
    part<QLineEdit>("form.authority")->setText(QStringLiteral("/nowhere/ca.pem"));
    QTRY_VERIFY(!note("form.authority").isEmpty());
}

void TestProfileForm::keysThatCannotBeUsedAreNamed()
{
    QTemporaryDir folder;
    const auto openssl = [&folder](const QStringList &arguments) {
        QProcess process;
        process.setWorkingDirectory(folder.path());
        process.start(QStringLiteral("openssl"), arguments);
        return process.waitForFinished() && process.exitCode() == 0;
    };
    if (!openssl({QStringLiteral("genpkey"), QStringLiteral("-algorithm"), QStringLiteral("ed25519"),
                  QStringLiteral("-out"), QStringLiteral("ed.key")}) ||
        !openssl({QStringLiteral("genrsa"), QStringLiteral("-aes128"), QStringLiteral("-passout"),
                  QStringLiteral("pass:opensesame"), QStringLiteral("-out"), QStringLiteral("locked.key"),
                  QStringLiteral("2048")}))
        QSKIP("no openssl");
    create();
    auto *key = part<QLineEdit>("form.key");
    auto *passphrase = part<QLineEdit>("form.passphrase");
    key->setText(folder.filePath(QStringLiteral("ed.key")));
    QTRY_VERIFY2(note("form.key").contains(QStringLiteral("ed25519"), Qt::CaseInsensitive),
                 qPrintable(note("form.key")));
    key->setText(folder.filePath(QStringLiteral("locked.key")));
    QTRY_VERIFY2(note("form.key").contains(QStringLiteral("passphrase")), qPrintable(note("form.key")));
    const QString needed = note("form.key");
    passphrase->setText(QStringLiteral("wrong"));
    QTRY_VERIFY(note("form.key") != needed);
    QVERIFY(note("form.key").contains(QStringLiteral("passphrase")));
    passphrase->setText(QStringLiteral("opensesame"));
    QTRY_VERIFY2(note("form.key").contains(QStringLiteral("RSA")), qPrintable(note("form.key")));
}

void TestProfileForm::aPinnedCertificateCanBeRemoved()
{
    Profile profile;
    profile.endpoints = {QStringLiteral("https://a")};
    profile.tls.acceptedFingerprints = {QByteArray(32, '\x4f')};
    ProfileForm *form = create(profile);
    QVERIFY(part<QLineEdit>("form.pin")->text().startsWith(QStringLiteral("4F:4F:")));
    part<QPushButton>("form.unpin")->click();
    QVERIFY(form->profile().tls.acceptedFingerprints.isEmpty());
    QVERIFY(form->isChanged());
    const QByteArrayList pinned{QByteArray(32, '\x11'), QByteArray(32, '\x22')};
    form->setPinned(pinned);
    QVERIFY(part<QLineEdit>("form.pin")->text().contains(QStringLiteral("22:22")));
    QCOMPARE(form->profile().tls.acceptedFingerprints, pinned);
}

void TestProfileForm::aPastedCommandLineFillsTheFields()
{
    const ProfileForm *form = create();
    click("form.import");
    auto *sheet = m_window->findChild<ImportDialog *>();
    QVERIFY(sheet);
    QVERIFY(!part<QPushButton>("import.continue")->isEnabled());
    part<QPlainTextEdit>("import.text")
        ->setPlainText(QStringLiteral("etcdctl --endpoints=https://10.0.0.4:2379,https://10.0.0.5:2379 "
                                      "--cacert=/etc/ca.pem --user root:secret get /app"));
    click("import.continue");
    QCOMPARE(form->profile().endpoints.size(), 2);
    QCOMPARE(form->profile().tls.authorityFile, QStringLiteral("/etc/ca.pem"));
    QCOMPARE(form->profile().user, QStringLiteral("root"));
    QCOMPARE(form->secrets().password, QStringLiteral("secret"));
    QVERIFY(form->isChanged());
}

void TestProfileForm::pastedAddressesFillTheUserToo()
{
    const ProfileForm *form = create();
    auto *field = part<QPlainTextEdit>("form.endpoints");
    QApplication::clipboard()->setText(QStringLiteral("https://alice@h1:2379,h2:2379"));
    field->paste();
    QCOMPARE(field->toPlainText(), QStringLiteral("https://h1:2379\nhttps://h2:2379"));
    QCOMPARE(form->profile().user, QStringLiteral("alice"));
    QVERIFY(note("form.endpoints").contains(QStringLiteral("One per line")));
    QApplication::clipboard()->setText(QStringLiteral("\nhttps://h3"));
    field->moveCursor(QTextCursor::End);
    field->paste(); // beside others it is a text like any other
    QCOMPARE(form->profile().endpoints.size(), 3);
}

void TestProfileForm::httpsCanBeChosenForSrvRecords()
{
    const ProfileForm *form = create();
    QCOMPARE(srvSchemeOf(form->profile()), SrvScheme::AsNamed);
    part<QComboBox>("form.srvScheme")->setCurrentText(QStringLiteral("Always (https)"));
    QCOMPARE(srvSchemeOf(form->profile()), SrvScheme::Https);
}

void TestProfileForm::everyFieldSavesWithTheSameKeys()
{
    for (const Qt::Key key : {Qt::Key_S, Qt::Key_Return}) {
        QPointer<ProfileForm> form = create();
        auto *field = part<QPlainTextEdit>("form.endpoints");
        field->setPlainText(QStringLiteral("10.0.0.%1").arg(int(key) % 100));
        const qsizetype before = m_data->store.profiles().size();
        QTest::keyClick(field, key, Qt::ControlModifier);
        QCOMPARE(m_data->store.profiles().size(), before + 1);
        QTRY_VERIFY(!form);
    }
}

void TestProfileForm::whatWasNotUnderstoodIsListed()
{
    create();
    click("form.import");
    part<QPlainTextEdit>("import.text")
        ->setPlainText(QStringLiteral("etcdctl --endpoints=10.0.0.4 --frobnicate=1"));
    QVERIFY2(note("import.text").contains(QStringLiteral("frobnicate")), qPrintable(note("import.text")));
    QVERIFY(part<QPushButton>("import.continue")->isEnabled());
    part<QPlainTextEdit>("import.text")->setPlainText(QStringLiteral("etcdctl version"));
    QVERIFY(!part<QPushButton>("import.continue")->isEnabled());
}

void TestProfileForm::aPasswordIsInNoFile()
{
    create();
    part<QPlainTextEdit>("form.endpoints")->setPlainText(QStringLiteral("10.0.0.4"));
    part<QLineEdit>("form.user")->setText(QStringLiteral("root"));
    part<QLineEdit>("form.password")->setText(QStringLiteral("hunter2secret"));
    click("form.save");
    const Profile kept = m_data->store.profiles().first();
    std::optional<QString> found;
    auto call = m_data->keychain.read({kept.id, SecretKind::Password});
    call.then(this,
              [&found](const Result<std::optional<QString>> &read) { found = read ? *read : std::nullopt; });
    QTRY_COMPARE(found, QStringLiteral("hunter2secret"));
    QVERIFY(m_data->store.saveNow());
    const auto files = QDir(m_data->folder.path()).entryInfoList(QDir::Files | QDir::Hidden);
    QVERIFY(!files.isEmpty());
    for (const QFileInfo &info : files) {
        QFile file(info.filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY2(!file.readAll().contains("hunter2secret"), qPrintable(info.filePath()));
    }
}

void TestProfileForm::missingKeychainIsSaid()
{
    m_data = std::make_unique<ConnectionsFixture>(false);
    create();
    QTRY_VERIFY2(note("form.keeping").contains(QStringLiteral("keychain is not available")),
                 qPrintable(note("form.keeping")));
    QCOMPARE(part<QComboBox>("form.keeping")->currentData().toInt(), int(Profile::SecretKeeping::ThisRun));
    QVERIFY(!m_window->findChild<ProfileForm *>()->isChanged()); // nobody typed anything
}

void TestProfileForm::aPasswordThatNobodyKnowsIsAskedFor()
{
    Profile profile;
    profile.name = QStringLiteral("payments");
    profile.endpoints = {QStringLiteral("10.0.0.4")};
    profile.user = QStringLiteral("root");
    profile.secretKeeping = Profile::SecretKeeping::ThisRun;
    const QUuid id = m_data->store.add(profile);
    m_data->connections.open(id, m_window.get());
    QTRY_VERIFY(m_window->findChild<SecretDialog *>());
    QCOMPARE(m_opened->size(), 0);
    QTest::keyClicks(part<QLineEdit>("secrets.password"), QStringLiteral("pw"));
    QTest::keyClick(part<QLineEdit>("secrets.password"), Qt::Key_Return);
    QTRY_COMPARE(m_opened->size(), 1);
    QCOMPARE(m_opened->at(0).at(0).value<SessionSettings>().login.password, QStringLiteral("pw"));
    // It is kept as chosen, so nobody is asked a second time.
    QTRY_VERIFY(!m_window->findChild<SecretDialog *>());
    m_data->connections.open(id, m_window.get());
    QTRY_COMPARE(m_opened->size(), 2);
    QVERIFY(!m_window->findChild<SecretDialog *>());
}

void TestProfileForm::everyControlHasItsNames()
{
    create();
    auto *groups = part<QTabWidget>("form.pages");
    for (int row = 0; row < groups->count(); ++row) {
        groups->setCurrentIndex(row);
        const auto widgets = m_window->findChildren<QWidget *>();
        for (const QWidget *widget : widgets) {
            if (widget->focusPolicy() == Qt::NoFocus || !widget->isVisible() ||
                widget->objectName().startsWith(QLatin1String("qt_")))
                continue;
            QVERIFY2(!widget->objectName().isEmpty(), widget->metaObject()->className());
            QVERIFY2(!widget->accessibleName().isEmpty(), qPrintable(widget->objectName()));
        }
    }
}

ETCDSCOPE_TEST_MAIN(TestProfileForm, QApplication)
#include "tst_profileform.moc"
