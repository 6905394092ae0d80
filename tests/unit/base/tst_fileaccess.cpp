// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/fileaccess.h"
#include "core/base/files/owneronly.h"
#include "core/base/files/wholefile.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <chrono>
#include <memory>
#include <thread>

#ifdef Q_OS_WIN
#include "core/base/files/windowsfile.h"

#include <qt_windows.h>
#endif

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Files that somebody else has open.
class TestFileAccess : public QObject
{
    Q_OBJECT

    [[nodiscard]] QString path() const { return m_folder->filePath(u"file"_s); }
    [[nodiscard]] WholeFile whole() const { return {path(), WholeFile::Rights::Owner}; }
    [[nodiscard]] QStringList names() const { return QDir(m_folder->path()).entryList(QDir::Files); }

    [[nodiscard]] static QByteArray bytesIn(const QString &path)
    {
        QFile file(path);
        return openFile(file, QIODevice::ReadOnly) ? file.readAll() : QByteArray("cannot be read");
    }

    /// Keeps the file open for a moment, as a virus scanner does.
    [[nodiscard]] std::jthread scan() const
    {
        auto reader = std::make_unique<QFile>(path());
        if (!reader->open(QIODevice::ReadOnly))
            qFatal("the file cannot be opened");
        return std::jthread([reader = std::move(reader)] {
            std::this_thread::sleep_for(std::chrono::milliseconds(150));
            reader->close();
        });
    }

    std::unique_ptr<QTemporaryDir> m_folder;

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(whole().write("old"));
    }

    void replacingOutlastsAReader()
    {
        const std::jthread scanner = scan();
        QVERIFY(whole().writeDurably("new"));
        QCOMPARE(bytesIn(path()), "new");
        QVERIFY(isOwnerOnly(path()));
        QCOMPARE(names(), QStringList{u"file"_s});
    }

    void removingOutlastsAReader()
    {
        const std::jthread scanner = scan();
        QVERIFY(removeFile(path()));
        QCOMPARE(names(), QStringList());
        QVERIFY(!removeFile(path()));
    }

    void settingAsideOutlastsAReader()
    {
        const std::jthread scanner = scan();
        const Result<QString> name = whole().setAside(u"damaged"_s);
        QVERIFY(name);
        QCOMPARE(bytesIn(*name), "old");
        QCOMPARE(names(), QStringList{u"file.damaged"_s});
    }

    void renamingTakesNoOtherFilesPlace()
    {
        const QString other = m_folder->filePath(u"other"_s);
        QVERIFY(WholeFile(other, WholeFile::Rights::Owner).write("other"));
        QVERIFY(!renameFile(path(), other));
        QCOMPARE(bytesIn(other), "other");
        QCOMPARE(bytesIn(path()), "old");
    }

#ifdef Q_OS_WIN
    void aReaderThatStaysIsNamedAndNothingIsLost()
    {
        QFile reader(path());
        QVERIFY(reader.open(QIODevice::ReadOnly));
        const Result<void> written = whole().write("new");
        QVERIFY(!written);
        QCOMPARE(written.error().detail, qt_error_string(ERROR_SHARING_VIOLATION));
        QCOMPARE(bytesIn(path()), "old");
        QCOMPARE(names(), QStringList{u"file"_s});
    }

    void openingOutlastsAProgramThatSharesNothing()
    {
        const HANDLE other =
            ::CreateFileW(widePath(path()).c_str(), GENERIC_READ, 0, nullptr, OPEN_EXISTING, 0, nullptr);
        QVERIFY(other != INVALID_HANDLE_VALUE);
        const std::jthread closer([other] {
            ::Sleep(150);
            ::CloseHandle(other);
        });
        QCOMPARE(bytesIn(path()), "old");
    }

    void aReadOnlyFileAndAStreamAreRefused()
    {
        QVERIFY(!WholeFile(m_folder->filePath(u"new:stream"_s), WholeFile::Rights::Owner).write("new"));
        QVERIFY(::SetFileAttributesW(widePath(path()).c_str(), FILE_ATTRIBUTE_READONLY));
        const Result<void> written = whole().write("new");
        QVERIFY(!written && !written.error().detail.isEmpty());
        QCOMPARE(bytesIn(path()), "old");
        QCOMPARE(names(), QStringList{u"file"_s});
    }

    void aFullDiskIsRecognised()
    {
        QVERIFY(meansFullDisk(Error::local(qt_error_string(ERROR_DISK_FULL))));
        QVERIFY(!meansFullDisk(Error::local(qt_error_string(ERROR_ACCESS_DENIED))));
    }
#endif
};

ETCDSCOPE_TEST_MAIN(TestFileAccess, QCoreApplication)
#include "tst_fileaccess.moc"
