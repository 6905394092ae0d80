// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/windowsupport.h"
#include "ui/window/frame/sessionview.h"

#include <QClipboard>
#include <QDir>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSet>
#include <QSysInfo>
#include <QTextBlock>
#include <QTextBrowser>
#include <QWhatsThisClickedEvent>

using namespace etcdscope;

class TestHelp : public QObject
{
    Q_OBJECT

    template<class T> static T *part(const ProgramRun &run, const char *name)
    {
        return run.window->findChild<T *>(QLatin1String(name));
    }

    static QStringList filesIn(const QString &language)
    {
        return QDir(QLatin1String(":/docs/manual/") + language).entryList(QDir::Files);
    }

    static QString manualIn(const QString &language)
    {
        QString text;
        for (const QString &name : filesIn(language)) {
            QFile file(QStringLiteral(":/docs/manual/%1/%2").arg(language, name));
            if (name != u"index.md" && file.open(QIODevice::ReadOnly))
                text += QString::fromUtf8(file.readAll());
        }
        return text;
    }

private slots:
    void theManualIsWhole_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("word");
        QTest::newRow("English") << QStringLiteral("en") << QStringLiteral("key");
        QTest::newRow("German") << QStringLiteral("de") << QStringLiteral("Schlüssel");
        QTest::newRow("Chinese") << QStringLiteral("zh_CN") << QStringLiteral("键");
    }

    void theManualIsWhole()
    {
        QFETCH(QString, language);
        QFETCH(QString, word);
        const Language spoken(language);
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        part<QAction>(run, "help.manual")->trigger();
        auto *const chapters = part<QListWidget>(run, "manual.chapters");
        auto *const page = part<QTextBrowser>(run, "manual.page");
        QCOMPARE(filesIn(language), filesIn(QStringLiteral("en")));
        const qsizetype chapterCount = filesIn(language).size() - 1; // all but the index
        QCOMPARE(chapters->item(int(chapterCount))->text(), QStringLiteral("Details of the window"));
        QVERIFY(page->toPlainText().contains(word));
        QCOMPARE(namelessWidgets(*page->window()), QString());
        for (int row = 0; row < chapters->count(); ++row) {
            chapters->setCurrentRow(row);
            QVERIFY2(row >= chapterCount || !page->toPlainText().contains(u"**"),
                     qPrintable(page->toPlainText()));
            QTRY_VERIFY2(page->horizontalScrollBar()->maximum() == 0,
                         qPrintable(chapters->currentItem()->text()));
        }
        QWhatsThisClickedEvent link(QStringLiteral("finding-keys.md"));
        QCoreApplication::sendEvent(run.window, &link);
        QVERIFY(page->toPlainText().contains(u"@modified"));
        emit page->anchorClicked(QUrl(QStringLiteral("nospace.md")));
        QTRY_VERIFY(chapters->currentItem()->text().contains(u"NOSPACE"));
        const QUrl picture(QStringLiteral("../pictures/nospace.png"));
        QVERIFY(page->toHtml().contains(u'"' + picture.path()));
        QVERIFY(!page->document()->resource(QTextDocument::ImageResource, picture).isNull());
        // Every link and picture is built in.
        auto targets = QRegularExpression(QStringLiteral(R"(\]\(([^)]+)\))")).globalMatch(manualIn(language));
        QVERIFY(targets.hasNext());
        while (targets.hasNext()) {
            const QString target = targets.next().captured(1);
            QVERIFY2(
                QFile::exists(QDir::cleanPath(QStringLiteral(":/docs/manual/%1/%2").arg(language, target))),
                qPrintable(target));
        }
    }

    void everyLinkOfTheReferenceLeadsToItsHeading()
    {
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        part<QAction>(run, "help.manual")->trigger();
        auto *const chapters = part<QListWidget>(run, "manual.chapters");
        auto *const page = part<QTextBrowser>(run, "manual.page");
        for (const char *title :
             {"Command line", "etcdscope find", "App definitions", "Limits", "Details of the window"})
            QVERIFY2(!chapters->findItems(QLatin1String(title), Qt::MatchEndsWith).isEmpty(), title);
        static const QRegularExpression href(QStringLiteral("href=\"([\\w./#-]+)\""));
        static const QRegularExpression nonLetter(QStringLiteral("[^a-z0-9]"));
        int headings = 0;
        const int pages = chapters->count();
        for (int row = int(filesIn(QStringLiteral("en")).size()) - 1; row < pages; ++row) {
            chapters->setCurrentRow(row);
            for (auto links = href.globalMatch(page->toHtml()); links.hasNext();) {
                const QUrl link(links.next().captured(1));
                chapters->setCurrentRow(row);
                emit page->anchorClicked(link);
                QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
                QVERIFY2(link.path().isEmpty() || chapters->currentRow() != row, qPrintable(link.toString()));
                if (!link.hasFragment())
                    continue;
                QCOMPARE(page->textCursor().block().text().toLower().remove(nonLetter),
                         link.fragment().remove(nonLetter));
                ++headings;
            }
        }
        QVERIFY(headings > 20);
    }

    void theManualOpensAtTheWorkspace()
    {
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        SessionView *const view = run.window->addSession(sessionOn(deafAddress()));
        QSet<int> rows;
        for (const char *id :
             {"keys", "watch", "leases", "locks", "changes", "cluster", "usage", "access", "transfer"}) {
            QVERIFY2(view->showWorkspace(id), id);
            part<QAction>(run, "help.manual")->trigger();
            rows.insert(part<QListWidget>(run, "manual.chapters")->currentRow());
        }
        QCOMPARE(rows.size(), 9);
        QVERIFY(!rows.contains(0));
        QCOMPARE(part<QListWidget>(run, "manual.chapters")->currentItem()->text(),
                 QStringLiteral("Export, import and compare"));
    }

    void theManualIsSearched()
    {
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        run.window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(run.window));
        QTest::keyClick(run.window, Qt::Key_F1);
        QVERIFY(part<QWidget>(run, "manual"));
        auto *const search = part<QLineEdit>(run, "manual.search");
        auto *const chapters = part<QListWidget>(run, "manual.chapters");
        auto *const page = part<QTextBrowser>(run, "manual.page");
        QTest::keyClicks(search, QStringLiteral("nospace"));
        QVERIFY(chapters->currentItem()->text().contains(u"NOSPACE"));
        QVERIFY(chapters->item(1)->isHidden());
        QCOMPARE(page->textCursor().selectedText(), QStringLiteral("NOSPACE"));
        const int first = page->textCursor().position();
        QTest::keyClick(search, Qt::Key_Return);
        QVERIFY(page->textCursor().position() != first);
        QTest::keyClicks(search, QStringLiteral(" xyzzy"));
        QVERIFY(part<QLabel>(run, "manual.nothing")->isVisible());
        QTest::keyClick(search, Qt::Key_Escape);
        QVERIFY(!chapters->item(1)->isHidden() && !page->toPlainText().isEmpty());
    }

    void theReportHasErrorsAndNoNames()
    {
        EtcdServer server;
        QVERIFY(server.start());
        server.etcdctl({"put", "/private-key", "private-value"});
        server.etcdctl({"user", "add", "root:rootpw"});
        server.etcdctl({"user", "add", "private-user:private-password"});
        server.etcdctl({"auth", "enable"});
        const QTemporaryDir folder;
        const ProgramRun run(folder);
        SessionSettings settings =
            sessionOn(QString::fromLatin1(server.endpoint()), QStringLiteral("private-name"))->settings();
        settings.login = {.user = QStringLiteral("private-user"),
                          .password = QStringLiteral("private-password")};
        Session &session = run.window->addSession(std::make_unique<Session>(settings))->session();
        run.window->addSession(sessionOn(deafAddress()));
        QTRY_VERIFY_WITH_TIMEOUT(session.firstLink() && session.firstLink()->pulse().status(), 30'000);
        const auto refused = session.firstLink()->keys().store().get("/private-key", {});
        KeySpace &keys = session.firstLink()->keys();
        keys.writer().start(Draft{.key = "/private-key", .base = {}, .value = "private-secret"}.write());
        QTRY_COMPARE_WITH_TIMEOUT(keys.writer().writesUnderWay(), 0, 30'000);
        const auto report = [&run] {
            part<QAction>(run, "help.report")->trigger();
            part<QPushButton>(run, "report.copy")->click();
            delete part<QWidget>(run, "report");
            return QApplication::clipboard()->text();
        };
        QTRY_VERIFY_WITH_TIMEOUT(
            report().contains(QLatin1String("KV/Range: ") +
                              QString::fromLatin1(toString(ErrorKind::PermissionDenied))) &&
                report().contains(u"Session 2: Retrying"),
            30'000);
        const QString text = report();
        qInfo().noquote() << text;
        QVERIFY(text.contains(QLatin1String(qVersion())) && text.contains(QSysInfo::prettyProductName()));
        QVERIFY(text.contains(u"etcd 3."));
        for (const char *line : {R"(session #\w+ Open)", R"(session #\w+ Retrying after network)",
                                 R"(feed #\w+ Failed .* permission denied)", R"(writes #\w+ run \d+ )"})
            QVERIFY2(text.contains(QRegularExpression(QLatin1String(line))), line);
        for (const QString &unwanted :
             {QStringLiteral("private"), QStringLiteral("127.0.0.1"), QString::number(server.port())})
            QVERIFY2(!text.contains(unwanted), qPrintable(unwanted));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestHelp, QApplication)
#include "tst_help.moc"
