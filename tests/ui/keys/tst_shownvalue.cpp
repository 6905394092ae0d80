// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/support/window/transferfixture.h"
#include "ui/keys/editor/external/editorcommand.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/parts/keynavigator.h"

#include <QApplication>
#include <QClipboard>
#include <QDirIterator>
#include <QFileDialog>
#include <QFileInfo>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Saving, copying and the external editor take the value on the screen, and a new key needs a chosen name.
class TestShownValue : public QObject, TransferFixture
{
    Q_OBJECT

    [[nodiscard]] static QString clipboard() { return QGuiApplication::clipboard()->text(); }
    /// Runs the command without a turn of the event loop.
    void runNow(const char *id) const { w->view->findChild<QAction *>(QLatin1String(id))->trigger(); }

    [[nodiscard]] bool showVersion(const QByteArray &place, const QByteArray &row) const
    {
        return goTo(place) && w->trigger("keys.history") && w->select("historyTable", row);
    }

    [[nodiscard]] QString externalFile() const
    {
        QDirIterator found(path("external"), {u"*k.*"_s}, QDir::Files, QDirIterator::Subdirectories);
        return found.hasNext() ? found.next() : QString();
    }

private slots:
    void init()
    {
        begin();
        files.emplace();
        externalEditorSettings() = {u"true"_s, path("external")};
        for (const char *const words : {"put /f/k one", "put /f/k two", "put /f/k three", "put /f/other 1"})
            ctl(words);
        open();
        QGuiApplication::clipboard()->setText(u"stale"_s);
    }
    void cleanup() { end(); }

    void aFileGetsTheShownVersion_data()
    {
        QTest::addColumn<QByteArray>("place");
        QTest::addColumn<QByteArray>("row");
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("key") << "/f/k"_ba
                             << "one → two"_ba
                             << "two"_ba;
        QTest::newRow("folder") << "/f/"_ba
                                << "one → two"_ba
                                << "two"_ba;
        QTest::newRow("deleted") << "/f/"_ba
                                 << "Deleted"_ba
                                 << "three"_ba;
    }
    void aFileGetsTheShownVersion()
    {
        QFETCH(const QByteArray, place);
        QFETCH(const QByteArray, row);
        QFETCH(const QByteArray, value);
        if (row == "Deleted")
            ctl("del /f/k");
        QVERIFY(showVersion(place, row) && w->trigger("keys.saveFile"));
        ETCDSCOPE_SOON(w->window.findChild<QFileDialog *>());
        auto *const dialog = w->window.findChild<QFileDialog *>();
        emit dialog->fileSelected(path("value"));
        dialog->close();
        QVERIFY(w->says("status.note", "Saved to") && w->has("historyTable"));
        QCOMPARE(bytesOf("value"), value);
    }

    void anOldVersionOpensAsAReadOnlyCopy()
    {
        QVERIFY(showVersion("/f/k", "one → two") && w->trigger("keys.openExternally"));
        QVERIFY(w->says("status.note", "read-only copy"));
        QFile file(externalFile());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "two");
        file.close();
        const auto writable = QFile::WriteOwner | QFile::WriteGroup | QFile::WriteOther;
        QCOMPARE(file.permissions() & writable, QFile::Permissions());
        QVERIFY(!keys().drafts().contains("/f/k"));
        w.reset();
        ETCDSCOPE_SOON(externalFile().isEmpty());
    }

    void theCurrentVersionOpensForEditing()
    {
        QVERIFY(showVersion("/f/k", "two → three") && w->trigger("keys.openExternally"));
        ETCDSCOPE_SOON(keys().drafts().contains("/f/k"));
    }

    void anOldSecretNeedsConsentForItsFile()
    {
        ctl(R"(put /s/k {"password":"hunter2"})");
        ctl("put /s/k harmless");
        QVERIFY(showVersion("/s/k", "Created") && w->trigger("keys.openExternally"));
        QVERIFY(w->has("externalConsent.open"));
        QVERIFY(externalFile().isEmpty());
        QVERIFY(w->click("externalConsent.open"));
        QVERIFY(!externalFile().isEmpty());
    }

    void aValueOnTheScreenIsCopiedAtOnce()
    {
        QVERIFY(goTo("/f/k") && w->has("valueText"));
        runNow("keys.copyValue");
        QCOMPARE(clipboard(), u"three"_s);
        QVERIFY(showVersion("/f/k", "one → two"));
        runNow("keys.copyValue");
        QCOMPARE(clipboard(), u"two"_s);
    }

    void aValueThatMustBeReadEmptiesTheClipboardFirst()
    {
        w->view->findChild<KeySpaceView *>()->navigator().goToFolder("/f/");
        QVERIFY(w->select("tableRows", "three"));
        relay->setPaused(true);
        runNow("keys.copyValue");
        QCOMPARE(clipboard(), QString());
        QVERIFY(w->says("status.note", "Copying…"));
        relay->setPaused(false);
        QVERIFY(w->says("status.note", "Value copied"));
        QCOMPARE(clipboard(), u"three"_s);
    }

    void aPrefilledNameCreatesNothing_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("nothing typed") << "keys.save"_ba
                                       << ""_ba;
        QTest::newRow("only a value") << "keys.save"_ba
                                      << "typed"_ba;
        QTest::newRow("stage") << "keys.stage"_ba
                               << ""_ba;
    }
    void aPrefilledNameCreatesNothing()
    {
        QFETCH(const QByteArray, command);
        QFETCH(const QByteArray, value);
        QVERIFY(goTo("/f/k") && w->trigger("keys.new") && w->type("newKeyValueText", value));
        QVERIFY(w->trigger(command.constData()) && w->says("newKeyMessage", "Enter a name first"));
        QCOMPARE(w->window.focusWidget(), w->part("newKeyName"));
        waitUntilIdle();
        QVERIFY(ctl("get /f/").isEmpty() && !keys().stage().find("/f/"));
        QVERIFY(w->click("newKeyUsePrefilled"));
        ETCDSCOPE_SOON(command == "keys.stage" ? bool(keys().stage().find("/f/"))
                                               : !ctl("get /f/").isEmpty());
    }
};

ETCDSCOPE_TEST_MAIN(TestShownValue, QApplication)
#include "tst_shownvalue.moc"
