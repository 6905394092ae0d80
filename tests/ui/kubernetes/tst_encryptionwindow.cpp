// SPDX-License-Identifier: Apache-2.0
#include "app/cli/filekind.h"
#include "app/storage/workshelf.h"
#include "core/models/operationlogmodel.h"
#include "core/values/content/encryption/encryption.h"
#include "tests/support/kubernetesencryption.h"
#include "tests/support/kubernetessecrets.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "tests/ui/kubernetes/objectpagefixture.h"
#include "ui/edit/values/encryptionchooser.h"
#include "ui/keys/tree/keytreeview.h"

#include <QApplication>
#include <QByteArray>
#include <QDirIterator>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QObject>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <algorithm>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The ways to choose an EncryptionConfiguration, and what is left of it on disk.
class TestEncryptionWindow : public QObject, ObjectPageFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        m_state.emplace();
        m_files.emplace();
        m_file = writeEncryptionConfiguration(m_files->path());
    }
    void cleanup()
    {
        end();
        QThreadPool::globalInstance()->waitForDone();
    }

    void aSecretIsEditedAndNothingClearIsLeft()
    {
        beginWithSecret();
        store(secretKey + '2', "next");
        settings.keepSecrets = true; // so the work file gets whatever it is offered
        openKept();
        QVERIFY(goTo(secretKey) && w->says("valueNote", "encrypted with key2 (aesgcm). Reading it needs"));
        picture("encrypted");
        QVERIFY(w->click("noteChooseEncryption") && answer(w->window, m_file) && shows("kind: Secret"));

        QVERIFY(goTo(secretKey + '2'));
        auto *const tree = w->view->findChild<KeyTreeView *>();
        tree->setFocus();
        QTest::keyClick(tree, Qt::Key_Up);
        ETCDSCOPE_SOON(w->view->findChild<KeysWorkspace *>()->current().key() == secretKey && reader());
        QVERIFY(shows("password: ") && !revealsPassword(textOf("valueReader"), "hunter"));
        const QByteArray typed = "password: " + "hunter3"_ba.toBase64();
        QVERIFY(showSecret("password: ") && w->click("noteUnlock") &&
                retype("password: " + "hunter2"_ba.toBase64(), typed));
        QVERIFY(w->says("keyNote", "Not saved") && !w->says("keyNote", "changed"));
        picture("decrypted");
        const std::weak_ptr<const EncryptionKeys> first = keys().preferences().rules().encryptionKeys();

        openKept(); // the draft and the choice come back
        ETCDSCOPE_SOON(first.expired() && keys().drafts().contains(secretKey));
        QVERIFY(!isClearOnDisk() && goTo(secretKey) && showSecret("password: ") && shows(typed));
        QVERIFY(w->trigger("keys.save") && w->click("saveConfirm") && isSaved());
        const QByteArray stored = entry(secretKey).value;
        QVERIFY(stored.startsWith("k8s:enc:aesgcm:v1:key2:") && !isRevealing(stored));
        QVERIFY(clearValue(stored, secretKey, encryptionKeys().get()).bytes.contains("hunter3"));
        ETCDSCOPE_SOON(logText().contains("Txn") && logText().contains(secretKey));
        QVERIFY(!isClearOnDisk() && !isRevealing(logText()));
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        QVERIFY(!isClearOnDisk() && contentsOnDisk().contains(m_file.toUtf8()));

        QVERIFY(QFile::remove(m_file));
        openKept();
        QVERIFY(w->says("session.messages", "cannot be used for decrypting. The file does not exist."));
        picture("file-gone");
        QVERIFY(w->click("session.stopDecrypting") && keys().preferences().encryptionFile().path.isEmpty());
    }

    void deletingARejectedCopySaysWhatIsKnown()
    {
        beginWithSecret();
        const QByteArray copy = secretKey + '2';
        store(copy, encrypted(protobufSecret("hunter2"), secretKey));
        open();
        QVERIFY(goTo(secretKey) && w->click("noteChooseEncryption") && answer(w->window, m_file) &&
                shows("kind: Secret"));
        keys().writer().start(Write::remove(entry(copy)));
        QVERIFY(w->says("writeQuestion", "does not decrypt this value"));
        QVERIFY(w->says("writeConfirm", "Delete Anyway") && !w->says("writeQuestion", "safe way"));
        QVERIFY(w->click("writeCancel"));
    }

    void theLineOfAQueryOffersTheFile_data()
    {
        QTest::addColumn<bool>("isPlain");
        QTest::newRow("condition") << false;
        QTest::newRow("plain text") << true;
    }
    void theLineOfAQueryOffersTheFile()
    {
        QFETCH(const bool, isPlain);
        beginWithSecret();
        open();
        QVERIFY(w->type("keyFilter", isPlain ? "Opaque" : "type = Opaque"));
        if (isPlain)
            QVERIFY(w->click("searchValues"));
        else
            QTest::keyClick(w->window.focusWidget(), Qt::Key_Return);
        QVERIFY(w->says("queryLineText", "Choose EncryptionConfiguration…"));
        picture("query");
        emit w->part<QLabel>("queryLineText")->linkActivated(u"decrypt"_s);
        QVERIFY(answer(w->window, m_file) && w->select(isPlain ? "searchResults" : "queryResults", "db"));
        QVERIFY(w->says("session.messages", "in encryption-config.yaml. Keys stay"));
        ETCDSCOPE_SOON(!w->says("queryLineText", "Choose EncryptionConfiguration…"));
        QVERIFY(w->trigger("session.endDecryption") && w->says("queryLineText", "are encrypted"));
    }

    void theChooserSaysWhyAFileCannotBeUsed()
    {
        auto preferences = std::make_unique<Preferences>();
        EncryptionChooser chooser(*preferences);
        chooser.show();
        auto *const button = chooser.findChild<QPushButton *>(u"encryptionFile"_s);
        const auto problem = [button] { return button->accessibleDescription(); };
        QCOMPARE(button->text(), u"Choose File…");
        button->click();
        QVERIFY(answer(chooser, m_file));
        QTRY_VERIFY(preferences->rules().encryptionKeys());
        QVERIFY(button->text() == u"encryption-config.yaml" && button->menu() && problem().isEmpty());

        writeEncryptionConfiguration(m_files->path(),
                                     encryptionConfiguration().replace("secret: ", "secret: x"));
        chooser.findChild<QAction *>(u"encryptionReload"_s)->trigger();
        QTRY_VERIFY(!problem().isEmpty());
        QVERIFY(problem().endsWith(u"The secret in line 9 is not the Base64 of 16, 24 or 32 bytes."));
        QVERIFY(preferences->rules().encryptionKeys());
        chooser.findChild<QAction *>(u"encryptionStop"_s)->trigger();
        QVERIFY(!preferences->rules().encryptionKeys() && problem().isEmpty() && !button->menu());
        preferences.reset();
        button->click();
    }

    void anOpenedFileDecryptsTheSnapshotInFront()
    {
        beginWithSecret();
        const QString snapshot = m_files->filePath(u"backup.db"_s);
        server->etcdctl({"snapshot", "save", snapshot.toUtf8()});
        const ProgramRun run(*m_state);
        const auto openFile = [&run](const QString &path) {
            emit run.window->fileRequested();
            return answer(*run.window, path);
        };
        QVERIFY(openFile(m_file));
        ETCDSCOPE_SOON(run.said().contains(u"Open the cluster or snapshot first"_s));
        QVERIFY(openFile(snapshot));
        ETCDSCOPE_SOON(run.window->currentSession() && run.window->currentSession()->session().firstLink());
        QVERIFY(openFile(m_file));
        ETCDSCOPE_SOON(run.said().contains(u"in encryption-config.yaml. Keys stay"_s));
        QVERIFY(run.window->currentSession()
                    ->session()
                    .firstLink()
                    ->keys()
                    .preferences()
                    .rules()
                    .encryptionKeys());
    }

    void aBrokenConfigurationIsNoFileOfKeys()
    {
        const auto kindOf = [this](const QByteArray &text) {
            return recogniseFile(writeEncryptionConfiguration(m_files->path(), text)).kind;
        };
        QVERIFY(kindOf(encryptionConfiguration() + "a: [") == RecognisedFile::Kind::EncryptionConfiguration);
        QVERIFY(kindOf("/a:\n  kind: EncryptionConfiguration\n/b: 1\n") == RecognisedFile::Kind::Keys);
    }

private:
    void beginWithSecret()
    {
        begin();
        store(secretKey, encrypted(protobufSecret("hunter2"), secretKey));
    }
    void openKept()
    {
        w.reset();
        QThreadPool::globalInstance()->waitForDone();
        open();
        new WorkShelf(*w->view, m_state->filePath(u"work"_s));
        emit w->view->session().statusChanged();
        ETCDSCOPE_SOON(keys().drafts().isKept());
    }
    [[nodiscard]] static bool answer(const QWidget &window, const QString &path)
    {
        for (QFileDialog *const dialog : window.findChildren<QFileDialog *>()) {
            if (dialog->isVisible()) {
                dialog->close();
                emit dialog->fileSelected(path);
                window.window()->activateWindow();
                return true;
            }
        }
        return false;
    }

    [[nodiscard]] static bool isRevealing(const QByteArray &bytes)
    {
        return revealsPassword(bytes, "hunter") || bytes.contains("Opaque") ||
               std::ranges::any_of(QByteArrayList{"aescbc", "aesgcm", "secretbox"},
                                   [&](const QByteArray &name) {
                                       const QByteArray secret = encryptionSecret(name).first(12);
                                       return bytes.contains(secret) || bytes.contains(secret.toBase64()) ||
                                              bytes.contains(secret.toHex());
                                   });
    }
    [[nodiscard]] QByteArray contentsOnDisk() const
    {
        QByteArray all;
        for (QDirIterator files(m_state->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             files.hasNext();) {
            if (QFile file(files.next()); file.open(QIODevice::ReadOnly))
                all += file.readAll();
        }
        return all;
    }
    /// The cipher text must be there, or the search would prove nothing.
    [[nodiscard]] bool isClearOnDisk() const
    {
        const QByteArray all = contentsOnDisk();
        return isRevealing(all) || !all.contains("k8s:enc:aesgcm:");
    }
    [[nodiscard]] QByteArray logText() const
    {
        const QAbstractItemModel &log = w->view->log();
        QByteArray text;
        for (int row = 0; row < log.rowCount(); ++row) {
            for (int column = 0; column < log.columnCount(); ++column) {
                for (const QVariant &shown : log.itemData(log.index(row, column)))
                    text += shown.toString().toUtf8();
            }
        }
        return text;
    }

    std::optional<QTemporaryDir> m_state; // what the program keeps
    std::optional<QTemporaryDir> m_files; // the user's own
    QString m_file;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestEncryptionWindow, QApplication)
#include "tst_encryptionwindow.moc"
