// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/foreignconnections.h"
#include "tests/support/shareddata.h"
#include "tests/support/testclass.h"
#include "tests/ui/connections/connectionsfixture.h"
#include "ui/connections/form/profileform.h"
#include "ui/connections/importdialog.h"
#include "ui/widgets/fields/charsetbox.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Commands and files in the import dialog and in the form. Nothing is opened or tested.
class TestPasting : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void sharedTextsGiveTheirResults();
    void unusedWordsAreNamed();
    void whatIsMissingIsSaid();
    void aFileOfCommandsIsReadLikeAPaste();
    void anExportSavedByWindowsIsImported();
    void brokenJsonIsNamedWithItsLine();
    void anotherCharacterSetCanBeChosen();
    void aLargeFileIsRefusedWithItsSize();
    void theAddressFieldTakesListsAndCommands();

private:
    template<class T> [[nodiscard]] T *part(const char *name) const
    {
        return m_window->findChild<T *>(QString::fromLatin1(name));
    }
    [[nodiscard]] QString found() const { return part<QLabel>("import.text.note")->text(); }
    void paste(const char *field, const QString &text);
    void choose(const QString &path);
    [[nodiscard]] QString fileWith(const QByteArray &bytes) const;
    /// Presses Continue, and returns the form that it opens.
    [[nodiscard]] ProfileForm *proceed();

    std::unique_ptr<ConnectionsFixture> m_data;
    std::unique_ptr<QWidget> m_window;
};

void TestPasting::init()
{
    m_data = std::make_unique<ConnectionsFixture>();
    m_window = std::make_unique<QWidget>();
    m_window->show();
    m_data->connections.import(m_window.get());
}

void TestPasting::cleanup()
{
    m_window.reset();
    m_data.reset();
}

void TestPasting::paste(const char *field, const QString &text)
{
    QApplication::clipboard()->setText(text);
    part<QPlainTextEdit>(field)->paste();
}

void TestPasting::choose(const QString &path)
{
    part<QPushButton>("import.file")->click();
    auto *const dialog = part<QFileDialog>("import.files");
    emit dialog->fileSelected(path);
    delete dialog;
}

QString TestPasting::fileWith(const QByteArray &bytes) const
{
    QFile file(m_data->folder.filePath(u"chosen"_s));
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName() : QString();
}

ProfileForm *TestPasting::proceed()
{
    part<QPushButton>("import.continue")->click();
    return m_window->findChild<ProfileForm *>();
}

void TestPasting::sharedTextsGiveTheirResults()
{
    const QDir folder(dataPath(u"inputs/connections"_s));
    const QString one = u"https://127.0.0.1:26310"_s;
    const QString authority = one + u" /pki/ca.crt"_s;
    const QString client = authority + u" /pki/c.crt /pki/c.key"_s;
    const QList<std::pair<QString, QString>> results{
        {u"kubectl-shc alias backslash-oneline prompt-hash-sudo brackets export"_s, client},
        {u"en-dash-mixed prompt-export etcd-env static-pod"_s, authority},
        {u"smart-user"_s, one + u" ann pw1"_s},
        {u"comma-space endpoints-twice"_s, u"127.0.0.1:26300 127.0.0.1:26302"_s},
        {u"cd-and-export"_s, one},
        {u"ps-dotslash ps-env"_s, one + u" C:\\pki\\ca.crt"_s}};
    for (const auto &[names, result] : results) {
        for (const QString &name : names.split(u' ')) {
            for (const bool isChosen : {false, true}) {
                QFile file(folder.filePath(name + u".txt"_s));
                QVERIFY(file.open(QIODevice::ReadOnly));
                if (isChosen)
                    choose(file.fileName());
                else
                    paste("import.text", QString::fromUtf8(file.readAll()));
                QTRY_VERIFY2(found().startsWith(u"Found: 127.0.0.1:263"), qPrintable(name));
                QCOMPARE(found().contains(u"a server's settings"),
                         name == u"etcd-env" || name == u"static-pod");
                const ProfileForm *form = proceed();
                QVERIFY(form);
                const Profile profile = form->profile();
                const QStringList fields =
                    profile.endpoints + QStringList{profile.tls.authorityFile, profile.tls.certificateFile,
                                                    profile.tls.keyFile, profile.user,
                                                    form->secrets().password.value_or(QString())};
                QCOMPARE(QString(name + u' ' + fields.join(u' ').simplified()),
                         QString(name + u' ' + result));
                QVERIFY(profile.api != Profile::ApiChoice::V2);
                QVERIFY(name != u"export" || profile.api == Profile::ApiChoice::V3);
                cleanup();
                init();
            }
        }
    }
}

void TestPasting::unusedWordsAreNamed()
{
    paste("import.text",
          u"$ cd /pki\n$ etcdctl --endpoints=a:1 --auth-jwt-token=x.y.z put k swordfish\nOK"_s);
    QCOMPARE(found(), u"Found: a:1, a token\nNot used: cd /pki, put k …\nLines not used: 3"_s);
    const QSize size = part<ImportDialog>("import")->size();
    QString many;
    for (int i = 0; i < 400; ++i)
        many += u"\n$ NAME_%1=x"_s.arg(i);
    paste("import.text", many);
    QTRY_VERIFY2(found().contains(u"more") && !found().contains(u"NAME_99"), qPrintable(found()));
    QVERIFY(part<QLabel>("import.text.note")->toolTip().contains(u"NAME_99"));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    QCOMPARE(part<ImportDialog>("import")->size(), size);
    const ProfileForm *form = proceed();
    QVERIFY(form && form->profile().usesToken);
    QCOMPARE(form->secrets().token, u"x.y.z"_s);
}

void TestPasting::whatIsMissingIsSaid()
{
    paste("import.text", u"etcd3:\n  protocol: https\n"_s);
    QVERIFY2(found().contains(u"Supported: addresses"), qPrintable(found()));
    paste("import.text", u"etcdctl --user ann"_s);
    QVERIFY2(found().startsWith(u"Found: the user ann\nNo endpoint found."), qPrintable(found()));
    paste("import.text", u" --endpoints a:1"_s);
    QVERIFY2(found().startsWith(u"Found: a:1") && !found().contains(u"No endpoint"), qPrintable(found()));
}

void TestPasting::aFileOfCommandsIsReadLikeAPaste()
{
    choose(fileWith("export ETCDCTL_ENDPOINTS=a:1\rexport ETCDCTL_USER=ann:swordfish\r"));
    QTRY_COMPARE(found(), u"Found: a:1, the user ann, a password"_s);
    QCOMPARE(part<QPlainTextEdit>("import.text")->toPlainText(), QString());
    QCOMPARE(proceed()->secrets().password, u"swordfish"_s);
}

void TestPasting::anExportSavedByWindowsIsImported()
{
    ConnectionsFixture theirs;
    theirs.add(u"Zürich"_s, u"a:1"_s);
    const QByteArray text = "\xef\xbb\xbf" + theirs.store.exported().replace("\n", "\r\n");
    choose(fileWith(recodeFromUtf8(text, Charset::Utf16Le).bytes));
    QTRY_COMPARE(m_data->named(u"Zürich"_s).endpoints, QStringList{u"a:1"_s});
}

void TestPasting::brokenJsonIsNamedWithItsLine()
{
    const auto *const message = part<MessageBar>("import.message");
    choose(fileWith("{\n\n\"datasources\": [],}"));
    QTRY_VERIFY2(message->text().contains(u"line 3"), qPrintable(message->text()));
    choose(fileWith("// ours\n{\"datasources\": []}"));
    QTRY_VERIFY2(message->text().contains(u"line 1"), qPrintable(message->text()));
}

void TestPasting::anotherCharacterSetCanBeChosen()
{
    choose(fileWith("ETCDCTL_ENDPOINTS=a:1\nETCDCTL_USER=j\xfcrg\n"));
    auto *const box = part<CharsetBox>("import.charset");
    QTRY_VERIFY(box->isVisible());
    QCOMPARE(box->charset(), Charset::Utf8);
    QVERIFY2(part<MessageBar>("import.message")->text().contains(u"Line 2 is not UTF-8"),
             qPrintable(part<MessageBar>("import.message")->text()));
    box->setCharset(Charset::Windows1251);
    emit box->activated(box->currentIndex());
    QTRY_COMPARE(found(), u"Found: a:1, the user jьrg"_s);
}

void TestPasting::aLargeFileIsRefusedWithItsSize()
{
    const QString path = fileWith("{");
    QVERIFY(QFile::resize(path, maxConnectionsFileSize * 2));
    choose(path);
    const auto *const message = part<MessageBar>("import.message");
    QTRY_VERIFY2(message->text().contains(u"32") && message->text().contains(u"16"),
                 qPrintable(message->text()));
    QVERIFY(!part<QPushButton>("import.continue")->isEnabled());
}

void TestPasting::theAddressFieldTakesListsAndCommands()
{
    const ProfileForm *form = m_data->connections.create({}, m_window.get());
    auto *const field = part<QPlainTextEdit>("form.endpoints");
    QTest::keyClicks(field, u"127.0.0.1:1 127.0.0.1:2"_s);
    QCOMPARE(form->profile().endpoints, QStringList({u"127.0.0.1:1"_s, u"127.0.0.1:2"_s}));
    paste("form.endpoints", u"sudo etcdctl --endpoints a:1 --user ann:swordfish get k"_s);
    QCOMPARE(field->toPlainText(), u"a:1"_s);
    QCOMPARE(form->secrets().password, u"swordfish"_s);
    QVERIFY(part<QLabel>("form.endpoints.note")->text().endsWith(u"Not used: sudo, get k"));
    paste("form.endpoints", u"etcdctl --endpoints $HOSTS"_s);
    QCOMPARE(field->toPlainText(), u"a:1"_s);
    QVERIFY(part<QLabel>("form.endpoints.note")->text().contains(u"does not set $HOSTS"));
    paste("form.endpoints", u"etcdctl --endpoints b:2 put k "_s + QString(5'000, u'v'));
    QCOMPARE(field->toPlainText(), u"a:1"_s); // a worker reads it
    QTRY_COMPARE(field->toPlainText(), u"b:2"_s);
}

ETCDSCOPE_TEST_MAIN(TestPasting, QApplication)
#include "tst_pasting.moc"
