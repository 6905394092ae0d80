// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/filepaths.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestFilePaths : public QObject
{
    Q_OBJECT

private slots:
    void windowsTakesWhatItsProgramsCopy_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("path");
        QTest::newRow("drive") << u" C:\\my certs\\证书.pem "_s << u"C:/my certs/证书.pem"_s;
        QTest::newRow("Copy as path") << u"\"C:\\a b\\c.pem\""_s << u"C:/a b/c.pem"_s;
        QTest::newRow("escaped quote") << u"C:\\a b\""_s << u"C:/a b"_s;
        QTest::newRow("properties") << u"\u202aC:\\a"_s << u"C:/a"_s;
        QTest::newRow("share") << u"\\\\nas\\c$\\a"_s << u"//nas/c$/a"_s;
        QTest::newRow("long") << u"\\\\?\\C:\\a"_s << u"C:/a"_s;
        QTest::newRow("long share") << u"\\\\?\\UNC\\nas\\b\\a"_s << u"//nas/b/a"_s;
        QTest::newRow("URL") << u"file:///C:/a%20b/%E8%AF%81"_s << u"C:/a b/证"_s;
        QTest::newRow("careless URL") << u"FILE://C:\\a b"_s << u"C:/a b"_s;
        QTest::newRow("URL of a share") << u"file://nas/b/a"_s << u"//nas/b/a"_s;
        QTest::newRow("home") << u"~\\a"_s << QString(QDir::homePath() + u"/a"_s);
        QTest::newRow("no home") << u"~a"_s << u"~a"_s;
        QTest::newRow("variable") << u"%ETCDSCOPE_PLACE%\\a"_s << u"D:/my place/a"_s;
        QTest::newRow("unknown variable") << u"%ETCDSCOPE_NONE%\\a"_s << u"%ETCDSCOPE_NONE%/a"_s;
        QTest::newRow("percent") << u"C:\\%key=a%3Ab"_s << u"C:/%key=a%3Ab"_s;
        QTest::newRow("nothing") << u" "_s << QString();
    }

    void windowsTakesWhatItsProgramsCopy()
    {
        QFETCH(const QString, typed);
        QFETCH(const QString, path);
        qputenv("ETCDSCOPE_PLACE", "D:\\my place");
        QCOMPARE(typedPath(typed, PathRules::Windows), path);
        QCOMPARE(pathOfArgument(typed, PathRules::Windows), path);
    }

    void elsewhereQuotesAndBackslashesBelongToTheName()
    {
        QCOMPARE(typedPath(u" \"a\\b\" "_s, PathRules::Posix), u"\"a\\b\""_s);
        QCOMPARE(typedPath(u"~\\a"_s, PathRules::Posix), u"~\\a"_s);
        QCOMPARE(typedPath(u"~/a"_s, PathRules::Posix), QDir::home().filePath(u"a"_s));
        QCOMPARE(pathOfArgument(u"~/a "_s, PathRules::Posix), u"~/a "_s);
    }

    void onlyWindowsIgnoresCase()
    {
        QVERIFY(isSamePath(u"c:\\Übung\\A"_s, u"C:/übung/a"_s, PathRules::Windows));
        QVERIFY(!isSamePath(u"C:/Maße"_s, u"C:/MASSE"_s, PathRules::Windows));
        QVERIFY(!isSamePath(u"/A"_s, u"/a"_s, PathRules::Posix));
        QVERIFY(isPathInside(u"c:\\DATA\\member"_s, u"C:/data"_s, PathRules::Windows));
        QVERIFY(isPathInside(u"C:/data"_s, u"c:/"_s, PathRules::Windows));
        QVERIFY(!isPathInside(u"C:/data2"_s, u"C:/data"_s, PathRules::Windows));
        QVERIFY(isPathInside(u"/data"_s, u"/data"_s, PathRules::Posix));
        QVERIFY(!isPathInside(u"/DATA/member"_s, u"/data"_s, PathRules::Posix));
    }

    void devicesAreKnownWithAnyEnding()
    {
        for (const char *name : {"CON", "nul.tar.gz", "Aux .txt", "com1", "LPT²", "conout$"})
            QVERIFY2(isWindowsDeviceName(name), name);
        for (const char *name : {"console", "com10", "a.nul", "com", ""})
            QVERIFY2(!isWindowsDeviceName(name), name);
    }

    void allSpellingsHaveOneRealPath()
    {
        const QTemporaryDir around;
        const QString folder = around.filePath(u"Long name 订单"_s);
        QVERIFY(QDir().mkdir(folder));
        const QString real = realPath(folder);
        QVERIFY2(real.endsWith(u"/Long name 订单") && QDir(real).exists(), qPrintable(real));
        QCOMPARE(realPath(folder + u"/../Long name 订单/."_s), real);
        QCOMPARE(realPath(folder + u"/none"_s), QString());
        QCOMPARE(realPath({}), QString());
#ifdef Q_OS_WIN
        QVERIFY(isSamePath(realPath(QDir::toNativeSeparators(folder).toUpper()), real));
#else
        QVERIFY(QFile::link(folder, around.filePath(u"link"_s)));
        QCOMPARE(realPath(around.filePath(u"link"_s)), real);
#endif
    }
};

ETCDSCOPE_TEST_MAIN(TestFilePaths, QCoreApplication)
#include "tst_filepaths.moc"
