// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"
#include "core/transfer/folderexport.h"
#include "core/transfer/folderwriter.h"
#include "core/transfer/import/filenames.h"
#include "core/transfer/import/folderreader.h"
#include "tests/support/fulldisk.h"
#include "tests/support/testclass.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>

#include <functional>
#include <map>
#include <memory>
#include <optional>

#ifdef Q_OS_WIN
#include "core/base/files/windowsfile.h"

#include <qt_windows.h>
#else
#include <sys/stat.h>
#endif

#ifdef Q_OS_LINUX
#include <cerrno>
#include <sys/syscall.h>
#include <unistd.h>

namespace {
/// While it is set, this gets the path of each flushed file, and returns an error number or 0.
std::function<int(const QString &path)> onFsync;
} // namespace

/// Replaces the function of the C library in this executable.
extern "C" int fsync(int handle)
{
    errno = onFsync ? onFsync(QFile::symLinkTarget(QStringLiteral("/proc/self/fd/%1").arg(handle))) : 0;
    return errno != 0 ? -1 : int(::syscall(SYS_fsync, handle));
}
#endif

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Keys as files in a real folder, and back.
class TestFolders : public QObject
{
    Q_OBJECT

    using Keys = std::map<QByteArray, QByteArray>;

    /// The folder is "in", so that a test can see what is written beside it.
    [[nodiscard]] QString at(const QByteArray &path = {}) const
    {
        return m_around->filePath(u"in/"_s + QString::fromUtf8(path));
    }

    void put(const QByteArray &path, const QByteArray &bytes) const
    {
        QDir().mkpath(QFileInfo(at(path)).path());
        QFile file(at(path));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

    /// A pipe; on Windows, whose pipes lie in no folder, a folder.
    [[nodiscard]] bool putNoFile(const QByteArray &path) const
    {
#ifdef Q_OS_WIN
        return QDir().mkdir(at(path));
#else
        return ::mkfifo(QFile::encodeName(at(path)).constData(), 0600) == 0;
#endif
    }

    [[nodiscard]] QByteArray get(const QByteArray &path) const
    {
        QFile file(at(path));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : "(none)"_ba;
    }

    /// Files and folders, also those beside the folder.
    [[nodiscard]] QStringList entries() const
    {
        QStringList paths;
        for (QDirIterator entry(m_around->path(),
                                QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                                QDirIterator::Subdirectories);
             entry.hasNext();)
            paths += entry.next().mid(m_around->path().size() + 1);
        paths.sort();
        return paths;
    }

    [[nodiscard]] static SourcePart partOf(const Keys &keys)
    {
        SourcePart part;
        for (const auto &[key, value] : keys)
            part.keys.append(QByteArray("/p/" + key), value, {});
        part.seconds.resize(keys.size());
        return part;
    }

    /// Compares, and changes nothing.
    [[nodiscard]] std::unique_ptr<FolderWriter> planned(const Keys &keys, FolderWriter::Order order = {},
                                                        const QByteArrayList &leftOut = {}) const
    {
        order.path = at();
        order.prefix = "/p/";
        auto writer = std::make_unique<FolderWriter>(order);
        SourcePart part = partOf(keys);
        part.leftOut = leftOut;
        if (writer->compare(&part, m_never) || writer->compare(nullptr, m_never))
            qFatal("the comparison has failed");
        return writer;
    }

    [[nodiscard]] bool exported(const Keys &keys) const
    {
        return !planned(keys)->write(partOf(keys), m_never);
    }

    Keys imported()
    {
        m_reader = folderReader(at(), {});
        Keys keys;
        while (const std::optional<ImportedKey> key = m_reader->next()) {
            if (!keys.empty() && keys.rbegin()->first >= key->key)
                qFatal("the keys are not ascending");
            keys[key->key] = key->value;
        }
        return keys;
    }

    [[nodiscard]] static QByteArray randomBytes(QRandomGenerator &random, int most)
    {
        QByteArray bytes(random.bounded(most + 1), '\0');
        for (char &byte : bytes)
            byte = char(random.bounded(256));
        return bytes;
    }

    [[nodiscard]] static Keys randomKeys(QRandomGenerator &random)
    {
        const QByteArrayList pieces =
            "/|/|/|/|.|..|a|A|a/| |%|%41|%key=|%KEY2=|.git|.GIT|nul|COM1|\\|:|\n|\xc3\xa9|e\xcc\x81|\xc3\x89|"
            "\xff|\xef\xbb\xbf|\xe2\x80\x8c|.name"_ba.split('|') +
            QByteArrayList{QByteArray(1, '\0'), QByteArray(250, 'x'), QByteArray("y/").repeated(15),
                           hashedNameOf("a")};
        Keys keys;
        while (keys.size() < 150) {
            QByteArray key = random.bounded(8) == 0 ? randomBytes(random, 20) : QByteArray();
            for (int count = random.bounded(6); count > 0; --count)
                key += pieces[random.bounded(int(pieces.size()))];
            keys[key] = randomBytes(random, random.bounded(30) == 0 ? 70'000 : 40);
        }
        return keys;
    }

    std::optional<QTemporaryDir> m_around;
    std::unique_ptr<KeyReader> m_reader;
    const StopToken m_never = {};

private slots:
    void init()
    {
        QVERIFY(QDir(m_around.emplace().path()).mkdir(u"in"_s));
    }

    void keysGetTheseNames_data()
    {
        QTest::addColumn<QByteArrayList>("keys");
        QTest::addColumn<QByteArrayList>("paths");
        const auto add = [](const char *name, const QByteArray &keys, const QByteArray &paths) {
            QTest::newRow(name) << keys.split('|') << paths.split('|');
        };
        add("ordinary", "a/b.json|.env|50%.txt|a%20b|a b|Zürich/订单",
            "a/b.json|.env|50%.txt|a%20b|a b|Zürich/订单");
        add("dots", "../x|./y|a.|b ", "%key=.%2E/x|%key=%2E/y|%key=a%2E|%key=b%20");
        add("empty segments", "|/a|b/|c//d", "%key2=|%key=/a|b/%key=|c/%key=/d");
        add("also a folder", "a|a-b|a/b", "%key=a|a-b|a/b");
        add("git", ".git/config|.gitignore|x/GIT~1", "%key=.git/config|%key=.gitignore|x/%key=GIT~1");
        add("left out by diff and check", "a/.gitkeep|.mailmap|.git-blame-ignore-revs",
            "a/%key=.gitkeep|%key=.mailmap|%key=.git-blame-ignore-revs");
        add("bytes", "a\0b|\xff|50%\n"_ba, "%key=a%00b|%key=%FF|%key=50%25%0A");
        add("Windows", "a:b|c\\d|NUL.txt|com1|console",
            "%key=a%3Ab|%key=c%5Cd|%key=NUL.txt|%key=com1|console");
        add("case", "AB|Ab|ab|D/x|d/x", "AB|%key=Ab|%key2=ab|D/x|%key=d/x");
        add("normalisation", "e\xcc\x81|\xc3\xa9", "%key=e%CC%81|\xc3\xa9");
        add("the mark", "%key=a", "%key=%25key=a");
        const QByteArray longest(255, 'x');
        add("a long name", longest + '|' + longest + 'x', longest + '|' + hashedNameOf(longest + 'x'));
        const QByteArray deep = QByteArray("a/").repeated(3'000);
        add("a long path", deep, hashedNameOf(deep));
        add("many folders", deep.left(64) + "b|" + deep.left(66),
            deep.left(64) + "b|" + hashedNameOf(deep.left(66)));
    }

    void keysGetTheseNames()
    {
        QFETCH(const QByteArrayList, keys);
        QFETCH(const QByteArrayList, paths);
        QCOMPARE(FileNames().assignPathsToKeys(keys), paths);
        Keys all;
        for (const QByteArray &key : keys)
            all[key] = "of " + key;
        QVERIFY(exported(all) && imported() == all);
    }

    void randomKeysComeBack_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 5; ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    /// The second export meets the files of the first.
    void randomKeysComeBack()
    {
        QFETCH(const int, seed);
        QRandomGenerator random(testSeed(seed));
        const QRegularExpression unfit(
            uR"([<>:\x22\\|?*\x00-\x1f]|[. ](/|$)|/(\.git|nul|com1)(/|$)|[^/]{256})"_s,
            QRegularExpression::CaseInsensitiveOption);
        for (int round = 0; round < 2; ++round) {
            const Keys keys = randomKeys(random);
            const std::unique_ptr<FolderWriter> writer = planned(keys);
            QVERIFY(!writer->write(partOf(keys), m_never) && !writer->deleteUnmatched(m_never));
            QVERIFY(imported() == keys && !m_reader->fault() && m_reader->facts().skippedCount == 0);
            QVERIFY(planned(keys)->plan().writes() == 0 && planned(keys)->plan().unmatched.isEmpty());
            QSet<QString> folded;
            const QStringList paths = entries().mid(1);
            for (const QString &path : paths) {
                QVERIFY2(path.startsWith(u"in/") && !path.contains(unfit), qPrintable(path));
#ifndef Q_OS_WIN
                QCOMPARE(QFile::permissions(m_around->filePath(path)).toInt() & 0x77, 0);
#endif
                folded.insert(path.normalized(QString::NormalizationForm_C).toLower());
            }
            QCOMPARE(folded.size(), paths.size());
        }
    }

    void aShortNameOfWindowsGetsAMark()
    {
        const QByteArrayList keys = "SETTIN~1.JSO|progra~2/x|a~b|backup.txt~1|a-long-name~1"_ba.split('|');
        QCOMPARE(FileNames(PathRules::Windows).assignPathsToKeys(keys).join('|'),
                 "%key=SETTIN~1.JSO|%key=progra~2/x|a~b|backup.txt~1|a-long-name~1");
        QCOMPARE(FileNames(PathRules::Posix).assignPathsToKeys(keys), keys);
    }

    void keysThatWindowsWouldMisreadStayInsideAndApart()
    {
        Keys keys;
        for (const QByteArray &key :
             "..\\x|C:\\x|\\\\nas\\x|a|A|a.|a |a:b|a::$DATA|*|CON|nul.txt|aux/x|a.lnk|"
             "settings.json|SETTIN~1.JSO"_ba.split('|'))
            keys[key] = "of " + key;
        QVERIFY(exported(keys) && imported() == keys);
        QCOMPARE(QDir(m_around->path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList{u"in"_s});
        QVERIFY(isOwnerOnly(at("a.lnk")) && isOwnerOnly(at("%key=aux")));
    }

    void namesThatOthersMadeAreTakenAsTheyAre()
    {
#ifdef Q_OS_WIN
        for (const wchar_t *name : {L"a.", L"nul.txt"}) {
            const HANDLE file = ::CreateFileW((widePath(at()) + name).c_str(), GENERIC_WRITE, 0, nullptr,
                                              CREATE_NEW, FILE_ATTRIBUTE_NORMAL, nullptr);
            QVERIFY(file != INVALID_HANDLE_VALUE && ::CloseHandle(file));
        }
        put("a", "other");
        QVERIFY((imported() == Keys{{"a", "other"}, {"a.", ""}, { "nul.txt", "" }}));
        const Keys keys{{"a", "other"}, {"a.", "1"}, { "nul.txt", "2" }};
        QVERIFY(exported(keys) && imported() == keys);
        const DiskFolder folder(at());
        for (const char *path : {"..\\x", "../x", "a:stream", "C:x"})
            QVERIFY2(!folder.write(path, "1", DiskFolder::Existing::Replace), path);
        QVERIFY(!planned({})->deleteUnmatched(m_never));
        QCOMPARE(entries(), QStringList{u"in"_s});
#else
        put("a.", "1");
        put("nul.txt", "2");
        QVERIFY((imported() == Keys{{"a.", "1"}, {"nul.txt", "2"}}));
#endif
    }

    void aFolderMadeByHandReadsAsItLooks()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs names that Windows forbids");
        Keys keys{{"50%.txt", "\xef\xbb\xbfmark\r\n"},
                  {"a%20b", ""},
                  {"%keyboard", "\x1f\x8b"},
                  {"x/a:b", "1"},
                  {"A", "2"},
                  {"a", "3"},
                  {".gitignore", "4"}};
        for (const auto &[path, bytes] : keys)
            put(path, bytes);
        QVERIFY(imported() == keys);
        const QStringList before = entries();
        QVERIFY(QFile::setPermissions(at("x/a:b"), QFile::permissions(at("x/a:b")) | QFile::ExeOwner));
        keys["x/a:b"] = "new";
        QCOMPARE(planned(keys)->plan().replaced, QByteArrayList{"x/a:b"});
        QVERIFY(exported(keys) && imported() == keys && QFileInfo(at("x/a:b")).isExecutable());
        QCOMPARE(entries(), before);
    }

    void linksPipesAndGitAreListedAndLeftAlone()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs symbolic links");
        put("../outside/secret", "theirs");
        put(".git/config", "git's");
        put("sub/.git", "gitdir: elsewhere");
        QVERIFY(QFile::link(at("../outside"), at("folder")) &&
                QFile::link(at("../outside/secret"), at("file")) &&
                QFile::link(at("../outside/new"), at("dangling")));
        QVERIFY(putNoFile("pipe"));
        QVERIFY(imported().empty() && !m_reader->fault());
        QByteArray skipped;
        for (const SkippedFile &file : m_reader->facts().skipped)
            skipped += file.key + '=' + QByteArray::number(int(file.reason)) + ' ';
        QCOMPARE(skipped, ".git=0 dangling=1 file=1 folder=1 pipe=2 sub/.git=0 ");

        const Keys keys{{"folder/secret", "1"}, {"file", "2"},        {"dangling", "3"},
                        {"pipe", "4"},          {".git/config", "5"}, {"../outside/secret", "6"}};
        QVERIFY(planned(keys)->plan().skipped == 4 && planned(keys)->plan().unmatched.isEmpty());
        QVERIFY(exported(keys) && imported() == keys);
        QCOMPARE(get("../outside/secret") + get("../outside/new") + get(".git/config"), "theirs(none)git's");
    }

    void whatAppearsAfterTheComparisonIsNotTouched()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("needs symbolic links");
        put("../outside/k", "theirs");
        put("old/k", "ours");
        const std::unique_ptr<FolderWriter> writer = planned({{"a/k", "1"}, {"b", "2"}});
        QVERIFY(QDir(at("old")).removeRecursively() && QFile::link(at("../outside"), at("old")) &&
                QFile::link(at("../outside"), at("a")));
        put("b", "mine");
        QVERIFY(writer->write(partOf({{"a/k", "1"}}), m_never));
        QVERIFY(writer->write(partOf({{"b", "2"}}), m_never));
        QVERIFY(writer->deleteUnmatched(m_never));
        QCOMPARE(get("../outside/k") + get("b"), "theirsmine");
    }

    void anExportIsOnTheDiskWhenItFinishes()
    {
#ifdef Q_OS_LINUX
        for (const char *path : {"same", "replaced", "old/gone"})
            put(path, "1");
        const Keys keys{{"same", "1"}, {"replaced", "2"}, { "a/b/new", "3" }};
        const std::shared_ptr<FolderWriter> writer = planned(keys);
        QVERIFY(!writer->write(partOf(keys), m_never));
        QStringList flushed;
        const auto restore = qScopeGuard([] { onFsync = nullptr; });
        onFsync = [&flushed, root = QDir(QFileInfo(at()).canonicalFilePath())](const QString &path) {
            flushed += root.relativeFilePath(path);
            return 0;
        };
        const FolderExport finishing(FolderExport::Step::WriteAndDelete, nullptr, writer, 0);
        ETCDSCOPE_SOON(finishing.state() == Job::State::Finished);
        flushed.sort();
        QCOMPARE(flushed.join(u' '), u". a a/b a/b/new replaced"_s);

        onFsync = [](const QString &path) { return path.endsWith(u"/new") ? EIO : 0; };
        const FolderExport failing(FolderExport::Step::Write, nullptr, writer, 0);
        ETCDSCOPE_SOON(failing.state() == Job::State::Failed);
#else
        const std::shared_ptr<FolderWriter> writer = planned({{"a/new", "1"}});
        QVERIFY(!writer->write(partOf({{"a/new", "1"}}), m_never) && !writer->flush(m_never));
#endif
    }

    void onlyAFileWhoseKeyIsKnownToBeGoneIsUnmatched()
    {
        for (const char *path : {"deep/er/gone", "filtered", "unlisted", "same"})
            put(path, "1");
        const std::unique_ptr<FolderWriter> writer =
            planned({{"same", "1"}},
                    {.path = {}, .isListed = [](const QByteArray &key) { return key != "/p/unlisted"; }},
                    {"/p/filtered"});
        QCOMPARE(writer->plan().unmatched, QByteArrayList{"deep/er/gone"});
        QVERIFY(writer->plan().keys == 1 && writer->plan().writes() == 0 &&
                !writer->deleteUnmatched(m_never));
        QCOMPARE(entries().join(u' '), u"in in/filtered in/same in/unlisted"_s);
    }

    void aFullDiskLeavesWholeFiles()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS("there is no limit on the size of files here");
        put("b", "former");
        const Keys keys{{"a", "1"}, {"b", QByteArray(2'000'000, 'x')}};
        const std::unique_ptr<FolderWriter> writer = planned(keys);
        const SourcePart part = partOf(keys);
        FolderWriter::Failure failure;
        {
            const FullDisk disk(1'000'000);
            failure = writer->write(part, m_never);
        }
        QVERIFY(failure && failure->error.detail.startsWith(u"b: ") && writer->plan().written == 1);
        QVERIFY((imported() == Keys{{"a", "1"}, {"b", "former"}}));
    }

    void whatIsAmbiguousIsRefused_data()
    {
        using enum ImportFault::Cause;
        QTest::addColumn<QByteArrayList>("files");
        QTest::addColumn<int>("cause");
        const QByteArray hashed = hashedNameOf("long");
        QTest::newRow("two files") << QByteArrayList{"%key=a/b", "a/b"} << int(SameKey);
        QTest::newRow("half an escape") << QByteArrayList{"%key=50%.txt"} << int(BadFileName);
        QTest::newRow("an escaped slash") << QByteArrayList{"%key=a%2Fb"} << int(BadFileName);
        QTest::newRow("an edited name") << QByteArrayList{nameFileOf(hashed), hashed} << int(BadFileName);
        QTest::newRow("a lost name") << QByteArrayList{hashed} << int(FolderUnreadable);
    }

    void whatIsAmbiguousIsRefused()
    {
        QFETCH(const QByteArrayList, files);
        QFETCH(const int, cause);
        for (const QByteArray &path : files)
            put(path, "long\n");
        QVERIFY(imported().empty() && m_reader->fault());
        QCOMPARE(int(m_reader->fault()->cause), cause);
        QVERIFY(m_reader->fault()->detail.startsWith(QString::fromUtf8(files.first())));
        QVERIFY(FolderWriter({at()}).compare(nullptr, m_never));
    }

    void aLargeFileIsRefusedBeforeAnyIsRead()
    {
        put("a", "1");
        put("z", "");
        QVERIFY(QFile::resize(at("z"), 5'000'000'000));
        QVERIFY(imported().empty() && m_reader->fault());
        const ImportFault &fault = *m_reader->fault();
        QVERIFY(fault.cause == ImportFault::Cause::FileTooLarge && fault.detail == u"z");
        QVERIFY(fault.size == 5'000'000'000 && fault.limit == 64 * 1024 * 1024);
    }

    void aFileThatCannotBeReadEndsTheReading()
    {
        put("a", "1");
        put("b", "2");
        const std::unique_ptr<KeyReader> reader = folderReader(at(), {});
        QVERIFY(reader->next() && QFile::remove(at("b")));
        QVERIFY(putNoFile("b"));
        QVERIFY(!reader->next() && reader->fault() && reader->fault()->detail == u"b");
        const std::unique_ptr<KeyReader> ofNothing = folderReader(at("missing"), {});
        QVERIFY(!ofNothing->next() && ofNothing->fault());
    }

    void tooManyKeysAreRefusedBeforeAnyIsWritten()
    {
        SourcePart part;
        for (qsizetype i = 0; i <= FolderListing::maxEntries; ++i)
            part.keys.append(QByteArray::number(i), {}, {});
        part.seconds.resize(size_t(part.keys.size()));
        const FolderWriter::Failure failure = FolderWriter({at()}).compare(&part, m_never);
        QVERIFY(failure && failure->import.cause == ImportFault::Cause::TooManyFiles);
    }

    void theStampFollowsTheFilesButNotGit()
    {
        put("a/b", "1");
        put(".git/index", "1");
        QSet<QByteArray> stamps{folderStamp(at())};
        put(".git/index", "22");
        QVERIFY(stamps.contains(folderStamp(at())));
        put("a/b", "22");
        stamps += folderStamp(at());
        QVERIFY(QFile::rename(at("a/b"), at("a/c")));
        stamps += folderStamp(at());
        QVERIFY(QFile::link(at("a"), at("link")));
        stamps += folderStamp(at());
        QCOMPARE(stamps.size(), 4);
    }
};

ETCDSCOPE_TEST_MAIN(TestFolders, QCoreApplication)
#include "tst_folders.moc"
