// SPDX-License-Identifier: Apache-2.0
#include "core/base/childprocess.h"
#include "tests/support/processsignals.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QFile>
#include <QList>
#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>
#include <QtEndian>

#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// Children end with the program.
class TestChildProcess : public QObject
{
    Q_OBJECT

    static QString standIn() { return QString::fromUtf8(STAND_IN); }

    static QList<qint64> idsFrom(QProcess &process)
    {
        QList<qint64> ids;
        if (QTest::qWaitFor([&process] { return process.canReadLine(); }, 30'000)) {
            for (const QByteArray &id : process.readLine().trimmed().split(' '))
                ids += id.toLongLong();
        }
        return ids;
    }

    /// On Linux, an orphan stays in the table of processes until somebody waits for it.
    static bool isRunning(qint64 id)
    {
#ifdef Q_OS_LINUX
        QFile status(u"/proc/%1/stat"_s.arg(id));
        return status.open(QIODevice::ReadOnly) && !status.readAll().contains(") Z ");
#else
        return processExists(id);
#endif
    }

private slots:
    void aKilledProgramTakesItsChildrenButNotWhatItOpened()
    {
        QProcess owner;
        owner.start(standIn(), {u"owner"_s});
        const QList<qint64> ids = idsFrom(owner); // the child, its child, and what was opened
        QCOMPARE(ids.size(), 3);
        const auto tidy = qScopeGuard([&ids] {
            for (const qint64 id : ids) {
                if (isRunning(id))
                    killProcess(id);
            }
        });
        QVERIFY(isRunning(ids[0]) && isRunning(ids[1]));
        owner.kill();
        QVERIFY(owner.waitForFinished());
        QTRY_VERIFY(!isRunning(ids[0]));
#ifdef Q_OS_WIN
        QTRY_VERIFY(!isRunning(ids[1]));
#endif
        QVERIFY(isRunning(ids[2]));
    }

    void aProcessCanStartAgain()
    {
        QProcess process;
        dieWithThisProgram(process);
        for (int run = 0; run < 2; ++run) {
            process.start(standIn(), {u"parent"_s});
            const QList<qint64> ids = idsFrom(process);
            QCOMPARE(ids, QList{process.processId()});
            process.kill();
            QVERIFY(process.waitForFinished());
        }
    }

#ifdef Q_OS_WIN
    void descendantsEndExceptThoseWithWindows()
    {
        // The same program, with a header that says it has windows.
        QFile original(standIn());
        QVERIFY(original.open(QIODevice::ReadOnly));
        QByteArray bytes = original.readAll();
        bytes[qFromLittleEndian<qint32>(bytes.constData() + 0x3c) + 0x5c] = 2;
        const QTemporaryDir folder;
        QFile browser(folder.filePath(u"browser.exe"_s));
        QVERIFY(browser.open(QIODevice::WriteOnly) && browser.write(bytes) == bytes.size());
        browser.close();

        auto process = std::make_unique<QProcess>();
        dieWithThisProgram(*process);
        process->start(standIn(), {u"parent"_s, standIn(), browser.fileName()});
        const QList<qint64> ids = idsFrom(*process);
        QCOMPARE(ids.size(), 3);
        QVERIFY(isChildOrDescendant(*process, ids[1]));
        QVERIFY(!isChildOrDescendant(*process, QCoreApplication::applicationPid()));
        QCOMPARE(argumentsOfParent(ids[1]), process->arguments());

        killWithDescendants(*process);
        QTRY_VERIFY(process->state() == QProcess::NotRunning && !isRunning(ids[1]));
        process.reset();
        QVERIFY(!QTest::qWaitFor([&ids] { return !isRunning(ids[2]); }, 300));
        killProcess(ids[2]);
        QTRY_VERIFY(!isRunning(ids[2]));
    }

    void aChildShowsNoConsoleWindow()
    {
        QProcess console;
        dieWithThisProgram(console);
        console.start(standIn(), {u"console"_s});
        QVERIFY(console.waitForFinished());
        QCOMPARE(console.exitCode(), 0);
    }
#endif
};

ETCDSCOPE_TEST_MAIN(TestChildProcess, QCoreApplication)
#include "tst_childprocess.moc"
