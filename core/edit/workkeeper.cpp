// SPDX-License-Identifier: Apache-2.0
#include "core/edit/workkeeper.h"

#include "core/base/background.h"
#include "core/base/chained.h"
#include "core/base/fileaccess.h"
#include "core/base/fileclaim.h"
#include "core/base/onworker.h"
#include "core/base/storedfile.h"
#include "core/base/wholefile.h"
#include "core/edit/savedwork.h"
#include "core/edit/writeaheadlog.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <atomic>
#include <utility>

namespace etcdscope {

namespace {

constexpr int usualPause = 2'000; // milliseconds
// A keeper that went may still be writing. Only who stays is worth a word.
constexpr int firstWait = 100;
constexpr int waitsUntilSaid = 3;
constexpr int mostDoublings = 5;

Result<void> writeFile(const QString &path, const SavedWork &work, WriteAheadFile &log)
{
    if (work.isEmpty() && work.openIntents.isEmpty() && work.origin.otherClusters.isEmpty()) {
        log.removeUpTo(work.lastIntent);
        if (QFile::exists(path) && !removeFile(path))
            return Error::local(QStringLiteral("the file cannot be removed"));
        return {};
    }
    const auto written = WholeFile(path, WholeFile::Rights::Owner).writeDurably(work.toBytes());
    if (!written)
        return written.error();
    synchronizeFolderOf(path);
    if (work.openIntents.isEmpty())
        log.removeUpTo(work.lastIntent);
    return {};
}

Result<SavedWork> readWorkAndLog(const QString &path)
{
    auto work = StoredFile::read(path, &SavedWork::fromBytes);
    const auto records = WriteAheadFile(path).read();
    if (!records)
        return records.error();
    if (work) {
        work->recover(*records);
        work->findSecrets();
    }
    return work;
}

void removeWorkAndLog(const QString &path)
{
    removeFile(WriteAheadFile(path).path());
    removeFile(path);
}

} // namespace

/// Lives until the last worker is done with it, so that nobody reads what is still being written.
struct WorkKeeper::File
{
    explicit File(const QString &path)
        : stored(path)
        , log(std::make_shared<WriteAheadFile>(path))
    {
    }

    StoredFile stored;
    const std::shared_ptr<WriteAheadFile> log;
    std::atomic<bool> withholds = false;
};

struct WorkKeeper::Reading
{
    FileClaim::Outcome claim = FileClaim::Outcome::Others;
    SavedWork work;
    QString complaint;
    bool hasLog = false;
    bool isInTheWay = false; ///< it can neither be read nor be renamed
};

WorkKeeper::WorkKeeper(DraftStore &drafts, Journal &journal, Stage &stage, TemplateStore &templates,
                       const QString &path, QObject *parent)
    : QObject(parent)
    , m_drafts(drafts)
    , m_journal(journal)
    , m_stage(stage)
    , m_templates(templates)
    , m_path(path)
    , m_firstWait(firstWait)
    , m_file(std::make_shared<File>(path))
    , m_log(std::make_unique<WriteAheadLog>(m_file->log, m_secrets))
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(usualPause);
    connect(&m_pause, &QTimer::timeout, this, [this] { (void)save(); });
    m_turn.setSingleShot(true);
    connect(&m_turn, &QTimer::timeout, this, &WorkKeeper::read);
    connect(&drafts, &DraftStore::changed, this, &WorkKeeper::changed);
    connect(&drafts, &DraftStore::newKeyChanged, this, &WorkKeeper::changed);
    connect(&journal, &Journal::changed, this, &WorkKeeper::changed);
    connect(&stage, &Stage::changed, this, &WorkKeeper::changed);
    connect(&templates, &TemplateStore::changed, this, &WorkKeeper::changed);
    connect(m_log.get(), &WriteAheadLog::ended, this, &WorkKeeper::changed);
    connect(m_log.get(), &WriteAheadLog::failed, this, &WorkKeeper::undoNotKept);
}

WorkKeeper::~WorkKeeper()
{
    m_drafts.setKept(false);
    m_journal.setLog(nullptr);
    if (m_dirty && m_started)
        (void)save();
}

void WorkKeeper::start()
{
    m_dirty =
        m_dirty || !workOf(m_drafts, m_journal, m_stage, m_templates).isEmpty(); // older than this keeper
    m_journal.setLog(m_log.get());
    read();
}

void WorkKeeper::stop()
{
    if (std::exchange(m_stopped, true))
        return;
    m_pause.stop();
    m_turn.stop();
    m_journal.setLog(nullptr);
    m_log->giveUp();
    m_drafts.setKept(false);
    if (!std::exchange(m_started, false))
        return;
    m_file->stored.withdrawConsent();
    inBackground(
        this,
        [file = m_file] {
            const auto guard = file->stored.lock();
            file->log->discard();
            return file->stored.remove();
        },
        [this](bool isRemoved) {
            if (!isRemoved)
                emit failed(QStringLiteral("%1 cannot be removed").arg(m_path));
        });
}

bool WorkKeeper::remove(const QString &path)
{
    FileClaim claim(path);
    if (claim.take() == FileClaim::Outcome::Others)
        return false;
    removeWorkAndLog(path);
    return true;
}

std::optional<SavedWork> WorkKeeper::removeJournal(const QString &path)
{
    FileClaim claim(path);
    if (claim.take() == FileClaim::Outcome::Others)
        return std::nullopt;
    const auto work = readWorkAndLog(path);
    if (work && !work->hasUnwritten())
        removeWorkAndLog(path);
    return work ? *work : SavedWork();
}

std::optional<SavedWork> WorkKeeper::peek(const QString &path)
{
    FileClaim claim(path);
    if (claim.take() == FileClaim::Outcome::Others)
        return std::nullopt;
    const auto work = readWorkAndLog(path);
    return work ? *work : SavedWork();
}

QStringList WorkKeeper::filesIn(const QString &folder, const QString &pattern)
{
    const QDir files(folder);
    const QString ending = WriteAheadFile(QString()).path();
    QStringList paths;
    for (const QString &name : files.entryList({pattern, pattern + ending}, QDir::Files))
        paths += files.filePath(name.endsWith(ending) ? name.chopped(ending.size()) : name);
    paths.removeDuplicates();
    return paths;
}

WorkKeeper::Reading WorkKeeper::readFile(const QString &path, File &file)
{
    const auto guard = file.stored.lock();
    Reading reading;
    reading.claim = file.stored.claim();
    if (reading.claim == FileClaim::Outcome::Others)
        return reading;
    const auto setAside = [&reading](const QString &unreadable, const Error &error) {
        const auto aside =
            WholeFile(unreadable, WholeFile::Rights::Owner).setAside(QStringLiteral("unreadable"));
        reading.isInTheWay |= !aside;
        reading.complaint =
            aside ? QStringLiteral("%1: %2; it was renamed to %3").arg(unreadable, error.detail, *aside)
                  : QStringLiteral("%1: %2; it cannot be renamed: %3")
                        .arg(unreadable, error.detail, aside.error().detail);
    };
    if (auto work = StoredFile::read(path, &SavedWork::fromBytes))
        reading.work = std::move(*work);
    else
        setAside(path, work.error());
    reading.hasLog = QFile::exists(file.log->path());
    if (const auto records = file.log->read())
        reading.work.recover(*records);
    else
        setAside(file.log->path(), records.error());
    reading.work.findSecrets();
    return reading;
}

void WorkKeeper::read()
{
    inBackground(
        this, [path = m_path, file = m_file] { return readFile(path, *file); },
        [this](const Reading &reading) {
            if (m_stopped) {
                m_file->stored.release();
            } else if (reading.claim == FileClaim::Outcome::Others) {
                wait();
            } else if (m_waits > 0 && wouldLose(reading.work)) {
                m_file->stored.release(); // no worker has it: none is asked before the next turn
                wait();
            } else {
                take(reading);
            }
        });
}

void WorkKeeper::wait()
{
    m_turn.start(m_firstWait << std::min(m_waits, mostDoublings));
    if (m_waits++ != waitsUntilSaid)
        return;
    m_journal.setLog(nullptr);
    m_log->giveUp();
    emit waiting();
}

/// What is edited here would take the place of what was left there.
bool WorkKeeper::wouldLose(const SavedWork &work) const
{
    if (std::ranges::any_of(work.staged,
                            [this](const SharedChange &left) { return bool(m_stage.find(left->write.key)); }))
        return true;
    if (!work.newKey.isEmpty() && !m_drafts.newKey().isEmpty() && work.newKey != m_drafts.newKey())
        return true;
    return std::ranges::any_of(work.drafts, [this](const Draft &left) {
        const Draft *const here = m_drafts.find(left.key);
        return here && here->value != left.value;
    });
}

void WorkKeeper::take(const Reading &reading)
{
    m_started = !reading.isInTheWay;
    const bool hadWork = std::exchange(m_dirty, false);
    m_drafts.setKept(reading.claim == FileClaim::Outcome::Ours && !reading.isInTheWay);
    if (!reading.complaint.isEmpty())
        emit failed(reading.complaint);
    QByteArrayList keys;
    for (const Draft &draft : reading.work.drafts) {
        if (!m_drafts.contains(draft.key))
            keys += draft.key;
    }
    addStoredSecrets(reading.work);
    restoreWork(reading.work, m_drafts, m_journal, m_stage, m_templates);
    addOrigin(std::exchange(m_origin, reading.work.origin));
    m_pause.stop();
    m_dirty = false; // what was just read need not be written
    if (hadWork || reading.hasLog)
        changed();
    m_journal.setLog(m_started ? m_log.get() : nullptr);
    m_started ? m_log->start(reading.work.lastIntent) : m_log->giveUp();
    emit restored(keys);
}

void WorkKeeper::addOrigin(const WorkOrigin &origin)
{
    if (!origin.connection.isEmpty())
        m_origin.connection = origin.connection;
    for (const QByteArray &user : origin.users) {
        if (!m_origin.users.contains(user))
            m_origin.users += user;
    }
    m_origin.otherClusters += origin.otherClusters;
    m_origin.otherClusters.removeDuplicates();
    if (!origin.otherClusters.isEmpty()) // the rest is saved with the next work
        changed();
}

void WorkKeeper::addStoredSecrets(const SavedWork &work)
{
    if (m_secrets.keepsAll || work.secrets.isEmpty())
        return;
    m_secrets.stored += work.secrets;
    emit storedSecretsFound();
}

void WorkKeeper::removeStoredSecrets()
{
    m_secrets.stored.clear();
    emit m_drafts.keptChanged();
    (void)save();
}

void WorkKeeper::changed()
{
    m_dirty = true;
    if (m_started && !m_pause.isActive())
        m_pause.start();
}

Call<void> WorkKeeper::save()
{
    if (!m_started)
        return answered<void>(Error::local(QStringLiteral("%1 has another keeper").arg(m_path)));
    m_pause.stop();
    m_dirty = false;
    SavedWork work = workOf(m_drafts, m_journal, m_stage, m_templates);
    work.origin = m_origin;
    work.lastIntent = m_log->lastNumber();
    work.openIntents = m_log->openNumbers();
    const bool isWhole = work.draftsLeftOut == 0;
    m_drafts.setKept(isWhole);
    if (work.draftsLeftOut > 0)
        emit failed(QStringLiteral("%1 drafts are too large to be kept").arg(work.draftsLeftOut));
    auto writing = onWorker<QString>(this, [path = m_path, all = std::move(work), secrets = m_secrets,
                                            file = m_file, version = m_file->stored.nextVersion()] {
        const Result<void> saved = file->stored.save(version, [&] {
            SavedWork kept = all;
            file->withholds = !secrets.keepsAll && kept.withhold(secrets);
            return writeFile(path, kept, *file->log);
        });
        return saved ? QString() : QStringLiteral("%1: %2").arg(path, saved.error().detail);
    });
    const Promise<void> promise;
    letFinish(std::move(writing), this, [this, promise, isWhole](const Result<QString> &complaint) {
        if (!complaint->isEmpty()) {
            m_drafts.setKept(false);
            emit failed(*complaint);
        }
        if (const bool now = m_file->withholds; std::exchange(m_withholds, now) != now) {
            emit m_drafts.keptChanged();
            if (now)
                emit secretsWithheld();
        }
        promise.finish(complaint->isEmpty() && isWhole ? Result<void>() : Error::local(*complaint));
    });
    return promise.call();
}

} // namespace etcdscope
