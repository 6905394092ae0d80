// SPDX-License-Identifier: Apache-2.0
//
// Open in External Editor against a real etcd. The "editor" exits at once, and the tests save its file.
#include "core/base/files/owneronly.h"
#include "core/edit/writes/openkey.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/values/content/valuedecoder.h"
#include "tests/support/etcdserver.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/editor/external/externalfile.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/messagebar.h"

#include <QApplication>
#include <QDirIterator>
#include <QPushButton>
#include <QScopeGuard>
#include <QTextBlock>
#include <QThreadPool>

#include <filesystem>

using namespace etcdscope;

class TestExternalEditor : public QObject
{
    Q_OBJECT

    void connectTo(Environment::Kind kind = Environment::Kind::Unspecified)
    {
        SessionSettings settings;
        settings.endpoints = EndpointSet::parse({m_server.url().toString()}).value();
        settings.environment.kind = kind;
        auto session = std::make_unique<Session>(settings);
        session->open();
        QTRY_VERIFY_WITH_TIMEOUT(session->firstLink() && session->firstLink()->pulse().status() &&
                                     session->firstLink()->keys().feed().state() == LiveFeed::State::Live,
                                 20'000);
        session->firstLink()->keys().keepWork(m_folder->filePath(QStringLiteral("a.work"))).start();
        m_ui = std::make_unique<KeysFixture>(std::move(session));
        m_ui->open();
        QTRY_VERIFY(m_ui->keys->drafts().isKept());
    }
    void quit()
    {
        m_ui.reset();
        QThreadPool::globalInstance()->waitForDone();
    }
    void request(const QByteArray &value, Environment::Kind kind = Environment::Kind::Unspecified)
    {
        m_server.etcdctl({"put", "/a"}, value);
        connectTo(kind);
        m_ui->select("/a");
        m_ui->press(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    }
    void edit(const QByteArray &value)
    {
        request(value);
        QTRY_VERIFY(m_ui->isShown("externalStatus"));
    }
    static QString path()
    {
        QDirIterator files(externalEditorSettings().folder, {QStringLiteral("a.*")}, QDir::Files,
                           QDirIterator::Subdirectories);
        return files.hasNext() ? files.next() : QString();
    }
    static bool isClean() { return QDir(externalEditorSettings().folder).isEmpty(); }
    static QByteArray contents()
    {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void save(const QByteArray &text, const QString &to = path())
    {
        QFile file(to);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    void typeAtStart(const char *text)
    {
        m_ui->text()->moveCursor(QTextCursor::Start);
        QTest::keyClicks(m_ui->text(), QLatin1String(text));
    }
    QByteArray draft(const QByteArray &key = "/a") const
    {
        const Draft *found = m_ui->keys->drafts().find(key);
        return found ? found->value : "none";
    }
    QByteArray stored() const { return m_server.etcdctl({"get", "/a", "--print-value-only"}).chopped(1); }
    static QByteArray gzipped(const QByteArray &text)
    {
        return wrapValue({.encoding = {"text", {"gzip"}}}, text);
    }

    EtcdServer m_server;
    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<KeysFixture> m_ui;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        m_server.etcdctl({"put", "/b", "other"});
    }
    void init()
    {
        externalEditorSettings() = {QStringLiteral("true"),
                                    m_folder.emplace().filePath(QStringLiteral("external"))};
    }
    void cleanup() { quit(); }

    void followsEverySaveUntilTheTabCloses()
    {
        edit("one");
        const QString file = path();
        QCOMPARE(contents(), "one");
        QVERIFY(isOwnerOnly(file) && isOwnerOnly(QFileInfo(file).path()));
        save("two\n");
        QTRY_COMPARE(m_ui->text()->bytes(), "two");
        m_ui->select("/b");
        save("three", file + u'~');
        QVERIFY(QFile::remove(file) && QFile::rename(file + u'~', file));
        QTRY_COMPARE(draft(), "three");
        QVERIFY(isOwnerOnly(file));
        QCOMPARE(m_ui->text()->bytes(), "other");
        m_ui->select("/a");
        QCOMPARE(m_ui->text()->bytes(), "three");
        QCOMPARE(stored(), "one");
        save("four");
        m_ui->saveByKeyboard();
        QTRY_COMPARE(draft(), "none");
        QCOMPARE(stored(), "four");
        save("five");
        QTRY_COMPARE(draft(), "five");
        m_ui->saveByKeyboard();
        QTRY_COMPARE(draft(), "none");
        QCOMPARE(stored(), "five");
        m_ui->action("keys.closeTab")->trigger();
        QTRY_VERIFY(isClean());
    }

    void aColleaguesWriteIsAConflict()
    {
        edit("one");
        save("two");
        QTRY_COMPARE(draft(), "two");
        save("one");
        QTRY_COMPARE(m_ui->text()->bytes(), "one");
        m_server.etcdctl({"put", "/a", "theirs"});
        QTRY_COMPARE(m_ui->workspace->current().current()->value, "theirs");
        save("mine");
        QTRY_COMPARE(draft(), "mine");
        QVERIFY(m_ui->workspace->current().isOvertaken());
        QCOMPARE(m_ui->workspace->current().base().value, "one");
    }

    void typingOnBothSidesIsMerged()
    {
        edit("a\nb\nc\n");
        typeAtStart("x");
        save("a\nb\nc1\n");
        QTRY_COMPARE(draft(), "xa\nb\nc1\n");
        save("ay\nb\nc2\n");
        QTRY_VERIFY(m_ui->isShown("externalUseDraft"));
        QCOMPARE(draft(), "xa\nb\nc1\n");
        m_ui->click("externalUseDraft");
        QCOMPARE(draft(), "xa\nb\nc2\n");
        save("az\nb\nc2\n");
        QTRY_VERIFY(m_ui->isShown("externalUseFile"));
        m_ui->click("externalUseFile");
        QCOMPARE(draft(), "az\nb\nc2\n");
        typeAtStart("w");
        m_ui->action("keys.openExternally")->trigger();
        QTRY_COMPARE(contents(), "waz\nb\nc2\n");
        save("last\n");
        QTRY_COMPARE(draft(), "last\n");
    }

    void decodedValuesAreEditedAsText_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const QByteArray json = "{\"name\":\"" + QByteArray(70, 'x') + "\",\"n\":";
        QTest::newRow("gzip") << gzipped("n=1\n") << gzipped("n=2\n");
        QTest::newRow("UTF-16") << QByteArray::fromHex("fffe6e003100") << QByteArray::fromHex("fffe6e003200");
        QTest::newRow("minified") << QByteArray(json + "1}") << QByteArray(json + "2}");
    }
    void decodedValuesAreEditedAsText()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        edit(before);
        QVERIFY(!contents().contains('\0'));
        save(contents().replace('1', '2'));
        QTRY_COMPARE(draft(), after);
    }

    void textThatCannotBeEncodedSurvivesARestart()
    {
        edit(QByteArray::fromHex("d9d9f7a1616e01")); // CBOR
        const QByteArray valid = contents().replace(": 1", ": 2");
        save("{ half");
        QTRY_VERIFY(m_ui->isShown("externalDiscard"));
        quit();
        connectTo();
        m_ui->select("/a");
        QTRY_VERIFY(m_ui->isShown("externalDiscard"));
        QCOMPARE(contents(), "{ half");
        save(valid);
        QTRY_COMPARE(draft().toHex(), "d9d9f7a1616e02");
    }

    void waitsForTextHereThatCannotBeEncoded()
    {
        edit(QByteArray::fromHex("d9d9f7a1616e01"));
        const auto editors = m_ui->window().findChildren<CodeEditor *>();
        CodeEditor *const editor = *std::ranges::find_if(editors, &QWidget::isVisible);
        QTRY_VERIFY(!editor->isReadOnly());
        QTest::keyClick(editor, '?');
        save(contents().replace(": 1", ": 2"));
        QTRY_VERIFY(m_ui->isShown("externalDiscard"));
        QVERIFY(editor->bytes().contains('?'));
        QTest::keyClick(editor, Qt::Key_Backspace);
        QTRY_COMPARE(draft().toHex(), "d9d9f7a1616e02");
    }

    void discardReadsALastTime()
    {
        edit("one");
        save("late");
        m_ui->action("keys.revert")->trigger();
        QCOMPARE(draft(), "none");
        m_ui->keys->pending().undoDiscard("/a");
        QCOMPARE(draft(), "late");
    }

    void stageReadsALastTime()
    {
        edit("one");
        save("late");
        m_ui->action("keys.stage")->trigger();
        QCOMPARE(m_ui->keys->stage().find("/a")->write.value, "late");
        m_ui->keys->apply().start(StageApply::Manner::AtOnce);
        QTRY_VERIFY(m_ui->keys->stage().changes().isEmpty());
        save("later");
        QTRY_COMPARE(draft(), "later");
        m_ui->saveByKeyboard();
        QTRY_COMPARE(stored(), "later");
    }

    void quitReadsALastTime()
    {
        edit("one");
        save("late");
        quit();
        QTRY_VERIFY(isClean());
        connectTo();
        QCOMPARE(draft(), "late");
    }

    void recoversAfterACrash()
    {
        edit("one");
        const QString root = externalEditorSettings().folder;
        ExternalFile::recover(root);
        ExternalFile::removeUnused(root);
        QCOMPARE(contents(), "one"); // it is in use
        // A copy without a lock is what a crash leaves.
        std::filesystem::copy(path().section(u'/', 0, -3).toStdString(),
                              root.toStdString() + "/etcdscope-crashed",
                              std::filesystem::copy_options::recursive);
        quit();
        QTRY_COMPARE(QDir(root).entryList(QDir::Dirs | QDir::NoDotAndDotDot).size(), 1);
        save("after the crash");
        m_server.etcdctl({"put", "/a", "theirs"});
        QVERIFY(ExternalFile::recover(root, QStringLiteral("another cluster")).isEmpty());
        QCOMPARE(path(), QString());
        connectTo();
        QTRY_COMPARE(draft(), "after the crash");
        QCOMPARE(m_ui->keys->drafts().find("/a")->base.value, "one");
        QTRY_VERIFY(isClean());
    }

    void needsConsent_data()
    {
        QTest::addColumn<QByteArray>("value");
        const QByteArray secret =
            R"({"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"},"data":{"p":"eA=="}})";
        QTest::newRow("production") << QByteArray("production");
        QTest::newRow("Secret") << secret;
        QTest::newRow("compressed Secret") << gzipped(secret);
    }
    void needsConsent()
    {
        QFETCH(QByteArray, value);
        request(value, value == "production" ? Environment::Kind::Production : Environment::Kind::Test);
        QTRY_VERIFY(m_ui->isShown("externalConsent"));
        m_ui->click("externalConsent.cancel");
        QVERIFY(isClean());
        m_ui->action("keys.openExternally")->trigger();
        QTRY_VERIFY(m_ui->isShown("externalConsent"));
        m_ui->click("externalConsent.open");
        QTRY_VERIFY(!contents().isEmpty());
        m_ui->click("externalStop");
        QTRY_VERIFY(isClean());
        QCOMPARE(draft(), "none");
    }

    void refusalsLeaveNoFile()
    {
        request(QByteArray::fromHex("c1ff00c1"));
        QTRY_VERIFY(m_ui->find<MessageBar>("externalFailure")->text().contains(u"as text"));
        m_ui->select("/b");
        externalEditorSettings().command = QStringLiteral("no-such-editor");
        m_ui->action("keys.openExternally")->trigger();
        QTRY_VERIFY(m_ui->find<MessageBar>("externalFailure")->text().contains(u"no-such-editor"));
        QVERIFY(isClean());
        QCOMPARE(m_ui->keys->drafts().size(), 0);
    }

    void theValueIsNeverExecutable()
    {
        QCOMPARE(ExternalFile::nameFor("/x/run.bat", TextSyntax::Plain), u"run_bat.txt");
        QCOMPARE(ExternalFile::nameFor("/x/a&b $c.desktop", TextSyntax::Ini), u"a_b__c_desktop.ini");
        QCOMPARE(ExternalFile::nameFor("/x/app.toml", TextSyntax::Toml), u"app.toml");
        const QString file = QStringLiteral("/a b/c.txt");
        QCOMPARE(editorCommandLine(QStringLiteral("true -n"), file).mid(1).join(u'|'), u"-n|/a b/c.txt");
        QVERIFY(editorCommandLine(QStringLiteral("%f"), file).isEmpty());

        const auto restore = qScopeGuard([programs = qgetenv("PATH")] { qputenv("PATH", programs); });
        qputenv("PATH", m_folder->path().toUtf8());
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        qunsetenv("VISUAL");
        qunsetenv("EDITOR");
        const QDir folder(m_folder->path());
        for (const char *name : {"xdg-mime", "xdg-open", "mine"}) {
            save("#!/bin/sh\necho mine.desktop\n", folder.filePath(QLatin1String(name)));
            QFile::setPermissions(folder.filePath(QLatin1String(name)), QFile::ReadOwner | QFile::ExeOwner);
        }
        folder.mkdir(QStringLiteral("applications"));
        const QString entry = folder.filePath(QStringLiteral("applications/mine.desktop"));
        save("[Desktop Entry]\nExec=mine %U -n\nCategories=WebBrowser;\n", entry);
        QVERIFY(editorCommandLine({}, file).isEmpty());
        save("[Desktop Entry]\nExec=mine %U -n\nCategories=TextEditor;\n", entry);
        QTRY_COMPARE(editorCommandLine({}, file).mid(1).join(u'|'), u"/a b/c.txt|-n");
    }

    void configTextIsHighlightedInsideWrappers()
    {
        m_server.etcdctl({"put", "/gzip"}, gzipped("[s]\na = b c\n"));
        m_server.etcdctl({"put", "/utf16"}, recodeFromUtf8("\xEF\xBB\xBF<a>1</a>", Charset::Utf16Le).bytes);
        m_server.etcdctl({"put", "/one.env", "a=1"});
        connectTo();
        const auto tokenCount = [this] {
            for (const CodeEditor *editor : m_ui->window().findChildren<CodeEditor *>()) {
                if (editor->isVisible())
                    return editor->document()->firstBlock().layout()->formats().size();
            }
            return qsizetype(-1);
        };
        for (const auto &row : {std::pair("/gzip", 1), {"/utf16", 6}, {"/one.env", 3}, {"/b", 0}}) {
            m_ui->select(row.first);
            QTRY_COMPARE(tokenCount(), row.second);
        }
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestExternalEditor, QApplication)
#include "tst_externaleditor.moc"
