// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#ifdef Q_OS_WIN
#include "core/base/files/windowsfile.h"

#include <qt_windows.h>

#include <sddl.h>
#endif

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestOwnerOnly : public QObject
{
    Q_OBJECT

    [[nodiscard]] QString at(const QString &name) const { return m_folder.filePath(name); }

    [[nodiscard]] static bool makePublicFile(const QString &path)
    {
        QFile file(path);
        constexpr auto rights = QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup | QFile::ReadOther;
        return file.open(QIODevice::NewOnly, rights) && file.setPermissions(rights) && file.write("old") == 3;
    }

    QTemporaryDir m_folder;

private slots:
    void aNewFolderIsTheOwnersAlone()
    {
        const QString path = at(u"parent/数据 ä"_s);
        QVERIFY(!isOwnerOnly(path));
        QVERIFY(makeOwnerOnlyFolder(path));
        QVERIFY(isOwnerOnly(path));
        QVERIFY(!driveIgnoresRights(path));
        QVERIFY(makeOwnerOnlyFolder(path));
        QVERIFY(makePublicFile(at(u"in the way"_s)));
        QVERIFY(!makeOwnerOnlyFolder(at(u"in the way"_s)));
    }

    void aNewFileIsTheOwnersAloneAndKeepsItsBytes()
    {
        const QByteArray bytes("a\nb\r\n\x1a\0c", 8);
        QFile file(at(u"ключ"_s));
        QVERIFY(!openOwnerOnly(file, QIODevice::Append | QIODevice::ExistingOnly));
        QVERIFY(!file.exists());
        QVERIFY(openOwnerOnly(file, QIODevice::NewOnly));
        QVERIFY(isOwnerOnly(file.fileName()));
        QVERIFY(!driveIgnoresRights(file.fileName()));
        file.write(bytes);
        file.close();
        const Result<void> again = openOwnerOnly(file, QIODevice::NewOnly);
        QVERIFY(!again && !again.error().detail.isEmpty());
        QVERIFY(openOwnerOnly(file, QIODevice::Append));
        file.write("d");
        file.close();
        QVERIFY(openOwnerOnly(file, QIODevice::ReadWrite));
        QCOMPARE(file.readAll(), bytes + 'd');
        file.close();
        QVERIFY(openOwnerOnly(file, QIODevice::WriteOnly));
        QCOMPARE(file.size(), 0);
    }

    void aFileThatOthersCanReadIsSeenAndRestricted()
    {
        const QString path = at(u"public"_s);
        QVERIFY(makePublicFile(path));
        QVERIFY(!isOwnerOnly(path));
#ifdef Q_OS_WIN
        QVERIFY(driveIgnoresRights(path)); // as if it had been saved on FAT
#endif
        QVERIFY(restrictToOwner(path));
        QVERIFY(isOwnerOnly(path));
        QVERIFY(!restrictToOwner(at(u"missing"_s)));
    }

    void aPathMayBeLong()
    {
        const QString part(100, u'x');
        const QString folder = at(part + u'/' + part + u'/' + part);
        QVERIFY(makeOwnerOnlyFolder(folder));
        QFile file(folder + u"/file"_s);
        QVERIFY(openOwnerOnly(file, QIODevice::WriteOnly));
        QVERIFY(isOwnerOnly(folder) && isOwnerOnly(file.fileName()));
    }

#ifdef Q_OS_WIN
    /// Wine keeps only a mode of each file, so the DACL is looked at before it gets there.
    void theDaclIsProtectedAndNamesOneUser()
    {
        const auto shapeOf = [](const SECURITY_ATTRIBUTES *attributes) {
            wchar_t *text = nullptr;
            ::ConvertSecurityDescriptorToStringSecurityDescriptorW(
                attributes->lpSecurityDescriptor, SDDL_REVISION_1,
                OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION, &text, nullptr);
            const QString sddl = text ? QString::fromWCharArray(text) : QString();
            ::LocalFree(text);
            return sddl;
        };
        const QString file = shapeOf(ownerOnlyFileAttributes(at(u"file"_s)));
        const QString user = file.mid(2, file.indexOf(u"D:") - 2);
        QCOMPARE(file, u"O:%1D:P(A;;FA;;;%1)"_s.arg(user));
        QCOMPARE(shapeOf(ownerOnlyFolderAttributes()), u"O:%1D:P(A;OICI;FA;;;%1)"_s.arg(user));
        QCOMPARE(shapeOf(ownerOnlyFileAttributes(u"//server/share/file"_s)).replace(u"S-1-3-4"_s, u"OW"_s),
                 u"D:P(A;;FA;;;%1)(A;;FA;;;OW)"_s.arg(user));
    }

    void pathsGetThePrefixOfLongPaths()
    {
        const auto wide = [](const QString &path) { return QString::fromStdWString(widePath(path)); };
        QCOMPARE(wide(u"C:/a/../b c/ü"_s), u"\\\\?\\C:\\b c\\ü"_s);
        QCOMPARE(wide(u"//server/share/a"_s), u"\\\\?\\UNC\\server\\share\\a"_s);
        QCOMPARE(wide(u"\\\\?\\C:\\a"_s), u"\\\\?\\C:\\a"_s);
        QCOMPARE(wide(u"a"_s), wide(QDir::current().filePath(u"a"_s)));
    }
#endif
};

ETCDSCOPE_TEST_MAIN(TestOwnerOnly, QCoreApplication)
#include "tst_owneronly.moc"
