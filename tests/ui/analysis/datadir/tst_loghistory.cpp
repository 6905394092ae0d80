// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "tests/support/otherclient.h"
#include "tests/support/realmember.h"
#include "tests/support/serverfiles.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "tests/support/window/windowsupport.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QFileDialog>
#include <QLabel>
#include <QPushButton>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The history of a key in the tab of a data directory.
class TestLogHistory : public QObject
{
    Q_OBJECT

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(*m_run->window, name);
    }
    [[nodiscard]] QString textOf(const char *label) const
    {
        return part<QLabel>(label) ? part<QLabel>(label)->text() : QString();
    }
    [[nodiscard]] SessionView *view() const { return m_run->window->currentSession(); }

    void open(const QString &path)
    {
        m_run = std::make_unique<ProgramRun>(
            m_state, parseCommandLine({u"etcdscope"_s, u"--snapshot"_s, path}, {}).commandLine);
        m_run->window->resize(1'280, 800);
        ETCDSCOPE_SOON(view() && view()->workspace("keys") &&
                       view()->session().firstLink()->keys().feed().isComplete());
    }

    void showHistory(const QByteArray &key)
    {
        Workspace::lead(view()->workspace("keys"), ToKey{.key = key, .show = ToKey::Show::History});
        ETCDSCOPE_SOON(textOf("historyNote").contains(u"The WAL has no timestamps"));
    }

    /// What is said of each version, without the number of its entry.
    [[nodiscard]] QStringList story() const
    {
        auto *const table = part<QAbstractItemView>("historyTable");
        QStringList lines;
        for (int row = table ? table->model()->rowCount() - 1 : -1; row >= 0; --row) {
            table->setCurrentIndex(table->model()->index(row, 0));
            lines += textOf("historyRequest").section(u": "_s, 1);
        }
        return lines;
    }

    [[nodiscard]] QString copiedValue() const
    {
        if (!soon([this] { return part("historyRecoveredSave")->isEnabled(); }))
            return {};
        QGuiApplication::clipboard()->clear();
        part<QAbstractButton>("historyCopy")->click();
        (void)soon([] { return !QGuiApplication::clipboard()->text().isEmpty(); });
        return QGuiApplication::clipboard()->text();
    }

    QTemporaryDir m_state;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void cleanup() { m_run.reset(); }

    void aDeletedKeyIsFoundByItsName()
    {
        const ServerFiles server(u"3.7.1"_s, ServerFiles::Log::Unpacked);
        QVERIFY(server.isAvailable());
        open(server.path(u"data"_s));
        QVERIFY(!QTest::currentTestFailed() && view()->showWorkspace("keys"));
        QTest::keyClicks(part("keyFilter"), u"/app/db/url"_s);
        QTest::keyClick(part("keyFilter"), Qt::Key_Return);
        const auto offer = [this]() -> QPushButton * {
            for (QPushButton *const button : m_run->window->findChildren<QPushButton *>()) {
                if (button->isVisible() && button->text() == u"Search WAL")
                    return button;
            }
            return nullptr;
        };
        ETCDSCOPE_SOON(offer());
        offer()->click();
        ETCDSCOPE_SOON(textOf("historyRequest").contains(u"alice deleted it."));
        QCOMPARE(copiedValue(), u"postgres://db.example/shop"_s);
        QCOMPARE(namelessWidgets(*part("historyPage")), QString());
        QVERIFY(!part("historyRestore") && part("historyRecoveredStage"));

        part<QPushButton>("historyRecoveredSave")->click();
        ETCDSCOPE_SOON(m_run->window->findChild<QFileDialog *>());
        auto *const dialog = m_run->window->findChild<QFileDialog *>();
        QFile saved(m_state.filePath(u"url"_s));
        dialog->close();
        emit dialog->fileSelected(saved.fileName());
        ETCDSCOPE_SOON(saved.size() > 0 && saved.open(QIODevice::ReadOnly));
        QCOMPARE(saved.readAll(), "postgres://db.example/shop");

        QVERIFY(story().first().startsWith(u"root wrote it. It is only in the WAL"));
        QVERIFY(story().last().startsWith(u"alice deleted it."));
        part<QPushButton>("historyRequestLink")->click();
        QCOMPARE(view()->currentWorkspace(), "cluster");
    }

    void tellsWhatDidNotHappen()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdServer server(laggingMember());
        QVERIFY(server.start());
        const auto swap = [&server](const QByteArray &from, const QByteArray &to) {
            server.etcdctl({"txn"}, "value(\"/k\") = \"" + from + "\"\n\nput /k " + to + "\n\n\n");
        };
        server.etcdctl({"put", "/k", "one"});
        swap("one", "two");
        swap("one", "never");
        server.etcdctl({"put", "/k", "three"});
        server.etcdctl({"compact", "4", "--physical"});
        server.etcdctl({"put", "/k", "refused", "--lease=7"});
        server.etcdctl({"put", "/k", "four"});
        server.kill();

        open(dataDirectoryOf(server));
        showHistory("/k");
        QVERIFY(!QTest::currentTestFailed());
        QVERIFY(textOf("historyNote").contains(u"names only while authentication is enabled"));
        const QString compacted =
            u"it was written. It is only in the WAL: the database was compacted since."_s;
        const QString lacked = u" The entry was committed, but is missing from the database on disk."_s;
        QCOMPARE(story(),
                 (QStringList{compacted, compacted,
                              u"a request to write it. Not applied: the transaction took its other branch."_s,
                              u"it was written."_s, u"a request to write it. It was refused."_s + lacked,
                              u"it was written."_s + lacked}));
        QCOMPARE(copiedValue(), u"four"_s);
        auto *const table = part<QAbstractItemView>("historyTable");
        table->setCurrentIndex(table->model()->index(4, 0));
        QCOMPARE(copiedValue(), u"two"_s);
        QCOMPARE(table->model()->rowCount(), 6);
    }
};

ETCDSCOPE_TEST_MAIN(TestLogHistory, QApplication)

#include "tst_loghistory.moc"
