// SPDX-License-Identifier: Apache-2.0
#include "core/base/searchpath.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// A temporary folder stands for the disk of a Mac.
class TestSearchPath : public QObject
{
    Q_OBJECT

    void write(const QString &path, const QByteArray &text = "#!/bin/sh\necho found\n") const
    {
        QFile file(m_root->path() + path);
        QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(text) == text.size() && file.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
    }
    void extend() const { addMacFoldersToPath(m_root->path(), m_root->filePath(u"Users/jürgen"_s)); }
    [[nodiscard]] QString found(const QString &name) const
    {
        return QStandardPaths::findExecutable(name).remove(m_root->path());
    }

    std::unique_ptr<QTemporaryDir> m_root;
    QByteArray m_originalPath = qgetenv("PATH");

private slots:
    void init()
    {
        m_root = std::make_unique<QTemporaryDir>();
        write(u"/usr/bin/ssh"_s);
        qputenv("PATH", QFile::encodeName(m_root->filePath(u"usr/bin"_s)));
    }
    void cleanup() { qputenv("PATH", m_originalPath); }

    void findsWhatTheFinderLeavesOut_data()
    {
        QTest::addColumn<QString>("program");
        QTest::newRow("Homebrew") << u"/opt/homebrew/bin/etcd"_s;
        QTest::newRow("Homebrew on Intel") << u"/usr/local/bin/kubectl"_s;
        QTest::newRow("home") << u"/Users/jürgen/.docker/bin/kubectl"_s;
        QTest::newRow("editor") << u"/Applications/Visual Studio Code.app/Contents/Resources/app/bin/code"_s;
        QTest::newRow("/etc/paths") << u"/listed/etcd"_s;
        QTest::newRow("/etc/paths.d") << u"/my tools/kubectl"_s;
    }
    void findsWhatTheFinderLeavesOut()
    {
        QFETCH(const QString, program);
        write(program);
        write(u"/etc/paths"_s, "/usr/bin\n/listed\n");
        write(u"/etc/paths.d/tools"_s, "/my tools \r\n");
        QCOMPARE(found(QFileInfo(program).fileName()), QString());
        extend();
        QCOMPARE(found(QFileInfo(program).fileName()), program);
    }

    void theGivenPathComesFirst()
    {
        write(u"/opt/homebrew/bin/ssh"_s);
        extend();
        QCOMPARE(found(u"ssh"_s), u"/usr/bin/ssh"_s);
    }

    void addsNoMissingRelativeOrRepeatedFolder()
    {
        write(u"/usr/local/bin/etcd"_s);
        write(u"/etc/paths"_s, "/usr/local/bin\n\n.\nusr\n/missing\n/usr/bin\n/etc/paths\n");
        extend();
        extend();
        QCOMPARE(qEnvironmentVariable("PATH").remove(m_root->path()), u"/usr/bin:/usr/local/bin"_s);
    }

    void aChildFindsItsPlugin()
    {
        write(u"/opt/homebrew/bin/kubectl"_s, "#!/bin/sh\nlogin-plugin\n");
        write(u"/Users/jürgen/google-cloud-sdk/bin/login-plugin"_s);
        extend();
        QProcess kubectl;
        kubectl.start(u"kubectl"_s, {});
        QVERIFY(kubectl.waitForFinished());
        QCOMPARE(kubectl.readAllStandardOutput(), "found\n");
    }
};

ETCDSCOPE_TEST_MAIN(TestSearchPath, QCoreApplication)
#include "tst_searchpath.moc"
