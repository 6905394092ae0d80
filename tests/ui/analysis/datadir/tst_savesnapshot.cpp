// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"
#include "tests/support/realmember.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/viewaudit.h"
#include "ui/analysis/datadir/restorecommandsview.h"
#include "ui/analysis/datadir/savesnapshotdialog.h"
#include "ui/window/frame/closing.h"
#include "ui/window/frame/sessionview.h"

#include <QFileDialog>
#include <QLabel>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QPushButton>
#include <QRadioButton>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

class SaveSnapshotTest final : public QObject
{
    Q_OBJECT

    static CommandLine opening(const QString &path)
    {
        CommandLine commandLine;
        commandLine.snapshot = path;
        return commandLine;
    }

    static QDialog *dialogOf(const ProgramRun &run)
    {
        if (!QTest::qWaitFor([&] { return run.window->currentSession() != nullptr; }, 30'000))
            return nullptr;
        saveAsSnapshot(run.window->openTabs(), run.window->currentSession()->session(),
                       run.window->currentSession());
        return run.window->findChild<SaveSnapshotDialog *>();
    }

    static void saveTo(const QDialog &dialog, const QString &path)
    {
        auto *const save = dialog.findChild<QPushButton *>(u"saveSnapshotSave"_s);
        QTRY_VERIFY(save->isEnabled());
        save->click();
        auto *const chooser = dialog.findChildren<QFileDialog *>().constLast();
        emit chooser->fileSelected(path);
        chooser->close();
    }

    static QString barText(const QDialog &dialog, const QString &name)
    {
        const auto *const bar = dialog.findChild<MessageBar *>(name);
        return bar->isVisible() ? bar->text() : QString();
    }

    static bool hasSaved(const QDialog &dialog)
    {
        return dialog.findChild<RestoreCommandsView *>()->isVisible();
    }

    static void audit(QDialog &dialog, const QString &view)
    {
        QCoreApplication::processEvents();
        dialog.activateWindow();
        QTRY_COMPARE(QApplication::activeWindow(), &dialog);
        ViewAudit audit;
        audit.examine(dialog, view);
        QCOMPARE(audit.findings().join(u'\n'), QString());
        if (qEnvironmentVariableIsSet("ETCDSCOPE_REPORTS"))
            dialog.grab().save(u"%1/%2.png"_s.arg(qEnvironmentVariable("ETCDSCOPE_REPORTS"), view));
    }

private Q_SLOTS:
    void savesTheAgreedRequestsOutsideTheFolder()
    {
        EtcdServer server(laggingMember());
        QVERIFY(server.start());
        server.etcdctl({"put", "only-in-the-log", "1"});
        server.kill();
        const QString folder = dataDirectoryOf(server);
        const QByteArray before = checksumOfFolder(folder);
        const QTemporaryDir state;
        const ProgramRun run(state, opening(folder));
        QDialog *const dialog = dialogOf(run);
        QVERIFY(dialog);
        QVERIFY(dialog->findChild<QRadioButton *>(u"saveSnapshotAgreed"_s)->isChecked());
        QVERIFY(!barText(*dialog, u"saveSnapshotWarning"_s).contains(u"v2"));
        audit(*dialog, u"choices"_s);

        saveTo(*dialog, folder + u"/member/new.db"_s);
        QVERIFY(!barText(*dialog, u"saveSnapshotMessage"_s).isEmpty());
        dialog->findChild<MessageBar *>(u"saveSnapshotMessage"_s)
            ->showMessage(Severity::Critical, u"A long refusal. "_s.repeated(30));
        const auto *const note = dialog->findChild<QLabel *>(u"saveSnapshotNote"_s);
        audit(*dialog, u"refused"_s);
        QTRY_VERIFY(dialog->height() >= dialog->heightForWidth(dialog->width()));
        QVERIFY(note->height() >= note->heightForWidth(note->width()));
        saveTo(*dialog, state.filePath(u"no/such/folder.db"_s));
        QTRY_VERIFY(barText(*dialog, u"saveSnapshotMessage"_s).contains(u"cannot be written"));
        SessionView *const view = run.window->currentSession();
        QStringList atRisk;
        connect(
            &view->session().jobs(), &JobList::changed, dialog,
            [&] { atRisk = ClosingLoss::of({view}).jobs; }, Qt::SingleShotConnection);
        saveTo(*dialog, state.filePath(u"new.db"_s));
        QTRY_VERIFY(atRisk.value(0).startsWith(u"Saving a snapshot"));
        QVERIFY(!dialog->isModal());
        saveAsSnapshot(run.window->openTabs(), view->session(), view);
        QCOMPARE(view->findChildren<SaveSnapshotDialog *>().size(), 1);
        QTRY_VERIFY(hasSaved(*dialog));
        QVERIFY(ClosingLoss::of({view}).isNothing());
        QVERIFY(
            dialog->findChild<QLabel *>(u"saveSnapshotStatus"_s)->text().contains(u"Keys: 1. Revision: 2."));
        audit(*dialog, u"saved"_s);
        QCOMPARE(checksumOfFolder(folder), before);

        QVERIFY(server.restoreFrom(state.filePath(u"new.db"_s)));
        QCOMPARE(server.etcdctl({"get", "only-in-the-log", "--print-value-only"}), "1\n");
    }

    void warnsOfV2Keys()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        EtcdServer server(quickMember(v2Options().arguments));
        QVERIFY(server.start());
        QNetworkAccessManager network;
        const QNetworkReply *const reply =
            network.put(QNetworkRequest(server.url().resolved(QUrl(u"/v2/keys/a?value=1"_s))), QByteArray());
        QTRY_VERIFY(reply->isFinished());
        QCOMPARE(reply->error(), QNetworkReply::NoError);
        server.stop();
        const QTemporaryDir state;
        const ProgramRun run(state, opening(dataDirectoryOf(server)));
        QDialog *const dialog = dialogOf(run);
        QVERIFY(dialog);
        QTRY_VERIFY(barText(*dialog, u"saveSnapshotWarning"_s).contains(u"v2 keys. They are not saved"));
    }

    void saysWhatADamagedSourceMeans_data()
    {
        QTest::addColumn<bool>("losesPage");
        QTest::newRow("a lost page") << true;
        QTest::newRow("a changed byte") << false;
    }

    void saysWhatADamagedSourceMeans()
    {
        QFETCH(const bool, losesPage);
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        for (int i = 10; i < 30; ++i)
            server.etcdctl({"put", "key" + QByteArray::number(i), QByteArray(1'000, char('A' + i))});
        const QTemporaryDir state;
        QFile file(state.filePath(u"damaged.db"_s));
        server.etcdctl({"defrag"}); // then each value is in the file once
        server.etcdctl({"snapshot", "save", QFile::encodeName(file.fileName())});
        QVERIFY(file.open(QIODevice::ReadWrite));
        const qint64 offset = file.readAll().indexOf(QByteArray(1'000, 'A' + 20));
        QVERIFY(file.seek(losesPage ? offset / 4096 * 4096 : offset));
        file.write(losesPage ? QByteArray(4096, '\0') : QByteArray("?"));
        file.close();

        const ProgramRun run(state, opening(file.fileName()));
        QDialog *const dialog = dialogOf(run);
        QVERIFY(dialog);
        QTRY_VERIFY(barText(*dialog, u"saveSnapshotWarning"_s)
                        .contains(losesPage ? u"Choose which keys"_s : u"Checksum mismatch"_s));
        const auto *const status = dialog->findChild<QLabel *>(u"saveSnapshotStatus"_s);
        if (!losesPage) {
            saveTo(*dialog, state.filePath(u"new.db"_s));
            QTRY_VERIFY(status->text().contains(u"Keys: 20."));
            return;
        }
        auto *const certain = dialog->findChild<QRadioButton *>(u"saveSnapshotCertain"_s);
        auto *const both = dialog->findChild<QRadioButton *>(u"saveSnapshotUncertain"_s);
        QTRY_VERIFY(status->text().isEmpty()); // the checksum has been compared
        audit(*dialog, u"undecided"_s);
        QVERIFY(!certain->isChecked() && !both->isChecked());
        QVERIFY(!dialog->findChild<QWidget *>(u"saveSnapshotSave"_s)->isEnabled());
        certain->click();
        QVERIFY(barText(*dialog, u"saveSnapshotWarning"_s).contains(u"only the certain keys"));
        both->click();
        QVERIFY(barText(*dialog, u"saveSnapshotWarning"_s).contains(u"may be outdated or deleted"));
        audit(*dialog, u"damaged"_s);
        saveTo(*dialog, state.filePath(u"new.db"_s));
        QTRY_VERIFY(hasSaved(*dialog));
        QVERIFY(server.restoreFrom(state.filePath(u"new.db"_s)));
        const QByteArray keys = server.etcdctl({"get", "key", "--prefix", "--keys-only"});
        QVERIFY(keys.contains("key10") && keys.contains("key29") && !keys.contains("key20"));
        QVERIFY(both->text().endsWith(u": %1"_s.arg(keys.count("key"))));
    }

    void savesNoSnapshotWithoutKeys()
    {
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        for (int i = 10; i < 30; ++i)
            server.etcdctl({"put", "key" + QByteArray::number(i), QByteArray(1'000, char('A' + i))});
        const QTemporaryDir state;
        QFile file(state.filePath(u"damaged.db"_s));
        server.etcdctl({"defrag"});
        server.etcdctl({"snapshot", "save", QFile::encodeName(file.fileName())});
        QVERIFY(file.open(QIODevice::ReadWrite));
        // Without the newest change, no key is certain.
        QVERIFY(file.seek(file.readAll().indexOf(QByteArray(1'000, 'A' + 29)) / 4096 * 4096));
        file.write(QByteArray(4096, '\0'));
        file.close();

        const ProgramRun run(state, opening(file.fileName()));
        QDialog *const dialog = dialogOf(run);
        QVERIFY(dialog);
        const auto *const save = dialog->findChild<QWidget *>(u"saveSnapshotSave"_s);
        dialog->findChild<QRadioButton *>(u"saveSnapshotCertain"_s)->click();
        QTRY_VERIFY(barText(*dialog, u"saveSnapshotWarning"_s).contains(u"No key is certain."));
        QVERIFY(!save->isEnabled());
        dialog->findChild<QRadioButton *>(u"saveSnapshotUncertain"_s)->click();
        QTRY_VERIFY(save->isEnabled());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(SaveSnapshotTest, QApplication)

#include "tst_savesnapshot.moc"
