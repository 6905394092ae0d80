// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workkeeper.h"

#include "core/base/async/background.h"
#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/base/diagnosticlog.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/fileclaim.h"
#include "core/base/files/storedfile.h"
#include "core/base/files/wholefile.h"
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workconflicts.h"
#include "core/edit/writes/storage/workfiles.h"
#include "core/edit/writes/storage/workkeysource.h"
#include "core/edit/writes/storage/writeaheadlog.h"
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/secretrules.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

constexpr int usualPause = 2'000; // milliseconds
// A keeper that went may still be writing. Only who stays is worth a word.
constexpr int firstWait = 100;
constexpr int waitsUntilSaid = 3;
constexpr int mostDoublings = 5;
constexpr int usualKeyWait = 2'000; // milliseconds

bool needsFile(const SavedWork &work)
{
    return !work.isEmpty() || !work.withheld.isEmpty() || !work.openIntents.isEmpty() ||
           !work.origin.otherClusters.isEmpty();
}

void removeWorkAndLog(const QString &path)
{
    for (const QString &file : {WriteAheadFile(path).path(), historyPathOf(path), path}) {
        removeFile(replacementOf(file));
        removeFile(file);
    }
}

SecretPatterns secretPatternsOf(const std::shared_ptr<const SecretRules> &rules)
{
    return rules ? rules->patterns() : SecretPatterns();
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

    [[nodiscard]] Result<void> replace(const QString &path, const SavedWork &work,
                                       const std::optional<WorkKey> &key, bool isNeeded)
    {
        if (!isNeeded) {
            if (QFile::exists(path) && !removeFile(path))
                return Error::local(QStringLiteral("the file cannot be removed"));
            return {};
        }
        const QByteArray plain = work.toBytes();
        const auto written = key && !readBack.contains(path)
                                 ? work.migrate(path, plain, *key)
                                 : WholeFile(path, WholeFile::Rights::Owner)
                                       .writeDurably(key ? work.encrypted(plain, *key) : plain);
        if (!written)
            return written.error();
        if (key)
            readBack += path;
        synchronizeFolderOf(path);
        return {};
    }

    [[nodiscard]] Result<void> writeHistory(SavedWork history, const SecretFilter &secrets,
                                            const HistoryState &state)
    {
        if (savedState == state && !hasRunsInWorkFile)
            return {};
        if (state.dropsValues) { // the log has the values of writes that are still under way
            const auto records = log->read();
            if (!records)
                return records.error();
            history.recover(*records);
        }
        auto former = std::exchange(filtered, {});
        if (std::exchange(filterChanges, state.filterChanges) != state.filterChanges)
            former.clear();
        for (JournalRun &run : history.runs) {
            const quint64 id = run.tag.id;
            const bool isPassing = state.dropsValues && !history.lastingRuns.contains(id);
            filtered[id] = {run, isPassing ? withoutValues(run) : secrets.withoutSecrets(run, former[id])};
            run = filtered[id].storable;
        }
        Result<void> written =
            replace(historyPathOf(stored.path()), history, secrets.key, needsFile(history));
        if (!written)
            return written;
        savedState = state;
        hasRunsInWorkFile = false;
        if (state.dropsValues)
            log->discard();
        return {};
    }

    /// The history comes last: if a crash prevents it, the log still has its writes. Only runs that leave a
    /// work file of an older format have to be safe first.
    [[nodiscard]] Result<void> write(const SavedWork &work, const SavedWork &history,
                                     const SecretFilter &secrets, const HistoryState &state)
    {
        Result<void> written = hasRunsInWorkFile ? writeHistory(history, secrets, state) : Result<void>();
        if (written)
            written = replace(stored.path(), work, secrets.key, needsFile(work) || needsFile(history));
        if (written)
            written = writeHistory(history, secrets, state);
        if (written && history.openIntents.isEmpty())
            log->removeUpTo(history.lastIntent);
        return written && secrets.key ? log->encrypt(*secrets.key) : written;
    }

    StoredFile stored;
    const std::shared_ptr<WriteAheadFile> log;
    // The lock of `stored` guards these.
    QSet<QString> readBack; ///< the paths that were, in their encrypted form
    QSet<QByteArray> withheld;
    bool hasRunsInWorkFile = false;
    HistoryState savedState;
    std::map<quint64, FilteredRun> filtered; ///< by id
    quint64 filterChanges = 0;               ///< as of `filtered`
};

struct WorkKeeper::Saving
{
    QString complaint;
    QSet<QByteArray> withheld;
};

struct WorkKeeper::Reading
{
    FileClaim::Outcome claim = FileClaim::Outcome::Others;
    SavedWork work;
    QString complaint;
    QUuid missingKey;
    bool hasLog = false;
    bool isInTheWay = false; ///< it can neither be read nor be renamed
};

WorkKeeper::WorkKeeper(PendingChanges &pending, Journal &journal, TemplateStore &templates,
                       const QString &path, QObject *parent)
    : QObject(parent)
    , m_pending(pending)
    , m_journal(journal)
    , m_templates(templates)
    , m_path(path)
    , m_firstWait(firstWait)
    , m_file(std::make_shared<File>(path))
    , m_log(std::make_unique<WriteAheadLog>(m_file->log, m_secrets, m_lastingRuns))
    , m_conflicts(std::make_unique<WorkConflicts>(pending, templates))
{
    m_secrets.masks = pending.drafts().masks();
    m_pause.setSingleShot(true);
    m_pause.setInterval(usualPause);
    connect(&m_pause, &QTimer::timeout, this, [this] { (void)save(); });
    m_turn.setSingleShot(true);
    connect(&m_turn, &QTimer::timeout, this, &WorkKeeper::read);
    m_keyWait.setSingleShot(true);
    m_keyWait.setInterval(usualKeyWait);
    connect(&m_keyWait, &QTimer::timeout, this, [this] {
        if (m_isWaitingForKey)
            return endKeyWait();
        suspendLog();
        logState(LogCategory::Storage, this, {"waits for the keychain"});
        emit waitingForKey();
    });
    connect(m_log.get(), &WriteAheadLog::aboutToAppend, this, &WorkKeeper::requestKey);
    connect(&pending.drafts(), &DraftStore::changed, this, &WorkKeeper::changed);
    connect(&pending.drafts(), &DraftStore::newKeyChanged, this, &WorkKeeper::changed);
    const auto historyChanged = [this] {
        ++m_history.journalChanges;
        changed();
    };
    connect(&journal, &Journal::changed, this, historyChanged);
    connect(&pending.stage(), &Stage::changed, this, &WorkKeeper::changed);
    connect(&templates, &TemplateStore::changed, this, &WorkKeeper::changed);
    connect(m_log.get(), &WriteAheadLog::writeRunEnded, this, historyChanged);
    // Pending work has moved to new names, which the log does not record. Save it as soon as the run has
    // ended.
    connect(&pending, &PendingChanges::renamed, this, [this] {
        if (m_log->unfinishedIntentNumbers().isEmpty())
            (void)save();
    });
    connect(m_log.get(), &WriteAheadLog::appendFailed, this, &WorkKeeper::undoNotKept);
    connect(m_conflicts.get(), &WorkConflicts::conflictsResolved, this, [this] { (void)save(); });
}

WorkKeeper::~WorkKeeper()
{
    m_pending.setKept(false);
    m_journal.setLog(nullptr);
    m_isWaitingForKey = false;
    m_history.dropsValues = !m_secrets.key && !m_secrets.keepsAll && hasPassingValues();
    if ((m_dirty || m_history.dropsValues) && m_started)
        (void)save();
}

/// Whether the files may have values outside of the lasting runs.
bool WorkKeeper::hasPassingValues() const
{
    for (const auto &[id, run] : m_journal.runs()) {
        for (qsizetype i = 0; i < run.size() && !m_lastingRuns.contains(id); ++i) {
            if (hasValues(run.at(i)))
                return true;
        }
    }
    return !m_log->unfinishedIntentNumbers().isEmpty();
}

void WorkKeeper::start()
{
    m_dirty = m_dirty || hasWork(); // older than this keeper
    m_journal.setLog(m_log.get());
    read();
}

void WorkKeeper::stop()
{
    if (std::exchange(m_stopped, true))
        return;
    m_pause.stop();
    m_turn.stop();
    m_keyWait.stop();
    m_keyCall.cancel();
    m_missingKey = QUuid();
    m_isWaitingForKey = false;
    suspendLog();
    for (const Promise<void> &save : std::exchange(m_deferredSaves, {}))
        save.finish(Error::local(QStringLiteral("work is not kept on disk")));
    m_pending.setKept(false);
    if (!std::exchange(m_started, false))
        return;
    m_file->stored.disallowSaving();
    inBackground(
        this,
        [file = m_file] {
            const auto guard = file->stored.lock();
            file->log->discard();
            const QString history = historyPathOf(file->stored.path());
            const bool isHistoryRemoved = removeFile(history) || !QFile::exists(history);
            return file->stored.remove() && isHistoryRemoved;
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

std::optional<SavedWork> WorkKeeper::removeJournal(const QString &path, WorkKeys *keys)
{
    FileClaim claim(path);
    if (claim.take() == FileClaim::Outcome::Others)
        return std::nullopt;
    const auto work = readWorkAndLog(path, keys);
    if (work && !work->hasUnwritten())
        removeWorkAndLog(path);
    return work ? *work : SavedWork();
}

std::optional<SavedWork> WorkKeeper::peek(const QString &path, WorkKeys *keys,
                                          const std::shared_ptr<const SecretRules> &rules)
{
    FileClaim claim(path);
    if (claim.take() == FileClaim::Outcome::Others)
        return std::nullopt;
    auto work = readWorkAndLog(path, keys);
    if (work)
        work->findSecrets(rules);
    return work ? *work : SavedWork();
}

Result<void> WorkKeeper::encrypt(const QString &path, const WorkKey &key)
{
    FileClaim claim(path);
    if (claim.take() != FileClaim::Outcome::Ours)
        return Error::local(QStringLiteral("the file cannot be locked"));
    for (const QString &file : {path, historyPathOf(path)}) {
        if (!QFile::exists(file) || SavedWork::isEncryptedFile(file))
            continue;
        const Result<QByteArray> bytes = workFileBytes(file);
        const Result<SavedWork> work = bytes ? SavedWork::fromBytes(*bytes) : bytes.error();
        // The bytes keep their version, which tells a WorkOffer whether users shared the file.
        if (Result<void> migrated = work ? work->migrate(file, *bytes, key) : work.error(); !migrated)
            return migrated;
    }
    WorkKeys none;
    WriteAheadFile log(path);
    if (const auto records = log.read(&none); !records)
        return none.missing().isNull() ? records.error() : Result<void>();
    return log.encrypt(key);
}

QStringList WorkKeeper::filesIn(const QString &folder, const QString &pattern)
{
    const QDir files(folder);
    QStringList paths;
    for (const QString &ending : {QString(), WriteAheadFile(QString()).path(), historyPathOf({})}) {
        for (const QString &name : files.entryList({pattern + ending}, QDir::Files))
            paths += files.filePath(name.chopped(ending.size()));
    }
    paths.removeDuplicates();
    return paths;
}

WorkKeeper::Reading WorkKeeper::readFile(File &file, WorkKeys keys, const SecretFilter &secrets)
{
    const QString &path = file.stored.path();
    const auto guard = file.stored.lock();
    Reading reading;
    reading.claim = file.stored.acquireWriteLock();
    if (reading.claim == FileClaim::Outcome::Others)
        return reading;
    auto work = readWork(path, keys);
    const auto history = readWork(historyPathOf(path), keys);
    const auto records = file.log->read(&keys);
    reading.missingKey = keys.missing();
    if (!reading.missingKey.isNull()) {
        file.stored.releaseWriteLock(); // so that Clear Local Data can delete a file whose key is gone
        return reading;
    }
    const auto setAside = [&reading](const QString &unreadable, const Error &error) {
        const auto aside =
            WholeFile(unreadable, WholeFile::Rights::Owner).setAside(QStringLiteral("unreadable"));
        reading.isInTheWay |= !aside;
        reading.complaint =
            aside ? QStringLiteral("%1: %2; it was renamed to %3").arg(unreadable, error.detail, *aside)
                  : QStringLiteral("%1: %2; it cannot be renamed: %3")
                        .arg(unreadable, error.detail, aside.error().detail);
    };
    if (work)
        reading.work = std::move(*work);
    else
        setAside(path, work.error());
    file.hasRunsInWorkFile = !reading.work.runs.empty() || !reading.work.openIntents.isEmpty();
    if (!history)
        setAside(historyPathOf(path), history.error());
    else if (QFile::exists(historyPathOf(path)))
        reading.work.addHistory(*history);
    reading.hasLog = QFile::exists(file.log->path());
    if (records)
        reading.work.recover(*records);
    else
        setAside(file.log->path(), records.error());
    if (!secrets.keepsAll)
        reading.work.findSecrets(secrets.rules);
    return reading;
}

void WorkKeeper::read()
{
    inBackground(
        this,
        [file = m_file, keys = m_keys ? m_keys->loadedKeys() : WorkKeys(), secrets = m_secrets] {
            return readFile(*file, keys, secrets);
        },
        [this, rules = m_secrets.rules](const Reading &reading) {
            if (m_stopped) {
                m_file->stored.releaseWriteLock();
            } else if (reading.claim == FileClaim::Outcome::Others) {
                wait();
            } else if (!reading.missingKey.isNull()) {
                loadKey(reading.missingKey);
            } else if (rules != m_secrets.rules && reading.complaint.isEmpty()) {
                read(); // the new rules may find more secrets that have to stay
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
    suspendLog();
    // The lock file that a crash has left cannot be replaced on a full disk.
    letFinish(m_log->checkDiskSpace(1), this, [this](const Result<void> &room) {
        if (m_started || m_stopped)
            return;
        if (room)
            emit waiting();
        else
            emit failed(QStringLiteral("%1: %2").arg(m_path, room.error().detail));
    });
}

/// Lets writes go on without the log.
void WorkKeeper::suspendLog()
{
    m_journal.setLog(nullptr);
    m_log->failWaitingIntents();
}

void WorkKeeper::useKeys(WorkKeySource *source)
{
    m_keys = source;
    if (source)
        connect(source, &WorkKeySource::keyAdded, this, &WorkKeeper::takeKey);
}

void WorkKeeper::loadKey(const QUuid &id)
{
    m_keyWait.start();
    m_keyCall =
        m_keys ? m_keys->loadKeyFromKeychain(id) : answered<void>(Error{.kind = ErrorKind::Unsupported});
    m_keyCall.then(this, [this, id](const Result<void> &loaded) {
        m_keyWait.stop();
        if (loaded)
            return read();
        m_missingKey = id;
        suspendLog();
        emit keyMissing();
    });
}

void WorkKeeper::retry()
{
    if (!std::exchange(m_missingKey, {}).isNull())
        read();
}

/// Asks once. A key that comes later reaches takeKey().
void WorkKeeper::requestKey()
{
    if (!m_started || !m_keys || m_secrets.key || std::exchange(m_hasAskedForKey, true))
        return;
    m_isWaitingForKey = true;
    m_log->setAppendingPaused(true);
    m_keyWait.start();
    m_keyCall = m_keys->loadOrCreateEncryptionKey();
    m_keyCall.then(this, [this](const Result<void> &provided) {
        if (!provided && m_keys && m_keys->isKeychainLocked())
            emit keyLocked();
        if (m_isWaitingForKey) // else takeKey() was called, or the time is over
            endKeyWait();
    });
}

void WorkKeeper::takeKey()
{
    if (m_keys->loadedKeys().contains(m_missingKey))
        return retry();
    if (!m_started || m_secrets.key)
        return;
    m_secrets.key = m_keys->loadedKeys().latest();
    ++m_history.filterChanges;
    m_dirty = m_dirty || hasWork();
    emit encrypted();
    m_pending.emitKeptChanged();
    endKeyWait();
}

void WorkKeeper::endKeyWait()
{
    m_keyWait.stop();
    m_isWaitingForKey = false;
    m_log->setAppendingPaused(false);
    reportStoredSecrets();
    if (m_deferredSaves.empty() && !(m_secrets.key && m_dirty))
        return;
    letFinish(save(), this, [deferred = std::exchange(m_deferredSaves, {})](const Result<void> &saved) {
        for (const Promise<void> &promise : deferred)
            promise.finish(saved);
    });
}

bool WorkKeeper::hasWork() const
{
    const DraftStore &drafts = m_pending.drafts();
    const bool hasEdits = drafts.size() > 0 || !drafts.newKey().isEmpty() || m_cellBackup;
    return hasEdits || !m_journal.runs().empty() || m_pending.stage().counts().changes > 0 ||
           !m_templates.texts().isEmpty();
}

void WorkKeeper::take(const Reading &reading)
{
    SavedWork mergeable = reading.work;
    m_conflicts->extractConflicts(mergeable);
    m_started = !reading.isInTheWay;
    const bool hadWork = std::exchange(m_dirty, false);
    m_secrets.key = m_keys ? m_keys->loadedKeys().latest() : std::nullopt;
    const bool needsMigration = m_secrets.key && !reading.work.key && !reading.work.isEmpty();
    if (!reading.work.isEmpty())
        requestKey();
    m_pending.setKept(reading.claim == FileClaim::Outcome::Ours && !reading.isInTheWay &&
                      m_conflicts->all().isEmpty());
    if (!reading.complaint.isEmpty())
        emit failed(reading.complaint);
    QByteArrayList keys;
    for (const Draft &draft : reading.work.drafts) {
        if (!m_pending.drafts().contains(draft.key))
            keys += draft.key;
    }
    addStoredSecrets(reading.work);
    const bool hadRuns = !m_journal.runs().empty();
    m_pending.restore(mergeable, m_templates);
    addOrigin(std::exchange(m_origin, reading.work.origin));
    m_pause.stop();
    m_dirty = false; // what was just read need not be written
    m_history.journalChanges = hadRuns || reading.hasLog || needsMigration ? 1 : 0;
    m_lostWork = reading.work.withheld;
    if (hadWork || reading.hasLog || needsMigration || !reading.work.withheld.isEmpty())
        changed();
    m_journal.setLog(m_started ? m_log.get() : nullptr);
    m_started ? m_log->start(reading.work.lastIntent) : m_log->failWaitingIntents();
    logState(LogCategory::Storage, this,
             {"read", reading.work.drafts.size(), "drafts and", reading.work.staged.size(),
              "staged changes, encrypted", reading.work.key.has_value(), "problem",
              !reading.complaint.isEmpty()});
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
    m_lastingRuns += QSet<quint64>(work.lastingRuns.begin(), work.lastingRuns.end());
    if (m_secrets.keepsAll || work.secrets.isEmpty())
        return;
    m_secrets.stored += work.secrets;
    m_hasStoredKubernetesSecrets = m_hasStoredKubernetesSecrets || work.hasKubernetesSecrets;
    reportStoredSecrets();
}

void WorkKeeper::reportStoredSecrets()
{
    if (!m_isWaitingForKey && (m_secrets.key ? m_hasStoredKubernetesSecrets : !m_secrets.stored.isEmpty()))
        emit storedSecretsFound();
}

void WorkKeeper::setSecretRules(const std::shared_ptr<const SecretRules> &rules)
{
    m_changingRules.cancel();
    if (secretPatternsOf(rules) == secretPatternsOf(m_secrets.rules))
        return;
    if (!m_started) {
        m_secrets.rules = rules;
        return;
    }
    SavedWork onDisk = workOf(m_pending.drafts(), m_journal, m_pending.stage(), m_templates);
    m_conflicts->insertStoredSides(onDisk);
    m_changingRules = onWorker(
        this,
        [work = std::move(onDisk), former = m_secrets, rules]() mutable {
            work.withhold(former);
            work.findSecrets(rules);
            work.secrets -= former.stored;
            return work;
        },
        [this, rules](const SavedWork &stored) {
            m_secrets.rules = rules;
            ++m_history.filterChanges;
            addStoredSecrets(stored);
            m_pending.emitKeptChanged();
            changed();
        });
}

qsizetype WorkKeeper::withheldChangeCount() const
{
    const Stage &stage = m_pending.stage();
    // A mask can be newer than the last save, and the destructor may save once more.
    const auto hasMask = [&](const auto &one) { return m_secrets.masks->wasUsedFor(one->write.key); };
    const bool isSaved = !m_dirty && m_savesUnderWay == 0 && std::ranges::none_of(stage.changes(), hasMask);
    const auto isKept = [&](const SharedChange &change) {
        return !change->isNewName() && !(isSaved && withholdsChange(change->write.key));
    };
    const StagedChanges changes = isSaved ? stage.changes() : m_secrets.withoutSecrets(stage.changes());
    return stage.counts().changes - std::ranges::count_if(changes, isKept);
}

void WorkKeeper::removeStoredSecrets()
{
    m_secrets.stored.clear();
    ++m_history.filterChanges;
    m_hasStoredKubernetesSecrets = false;
    m_pending.emitKeptChanged();
    (void)save();
}

void WorkKeeper::setCellBackup(std::optional<Draft> draft)
{
    m_cellBackup = std::move(draft);
    changed();
}

void WorkKeeper::changed()
{
    m_dirty = true;
    if (m_started && !m_pause.isActive())
        m_pause.start();
    if (hasWork())
        requestKey();
}

WorkKeeper::Saving WorkKeeper::writeFile(File &file, quint64 version, const SavedWork &all,
                                         const SecretFilter &secrets, const HistoryState &state)
{
    const auto guard = file.stored.lock();
    Result<void> saved = file.stored.save(version, [&] {
        SavedWork kept = all;
        const SavedWork history = kept.takeHistory();
        file.withheld = {};
        if (!secrets.keepsAll && kept.withhold(secrets)) {
            for (const SharedChange &change : all.staged) {
                if (!changeOf(kept.staged, change->write.key))
                    file.withheld += change->write.key;
            }
        }
        return file.write(kept, history, secrets, state);
    });
    // A lock file that cannot be written does not tell why.
    if (const Result<void> room = saved ? saved : file.log->checkDiskSpace(1); !room)
        saved = room;
    return {saved ? QString() : QStringLiteral("%1: %2").arg(file.stored.path(), saved.error().detail),
            file.withheld};
}

Call<void> WorkKeeper::save()
{
    if (!m_started)
        return answered<void>(Error::local(QStringLiteral("%1 has another keeper").arg(m_path)));
    m_pause.stop();
    m_dirty = m_isWaitingForKey;
    if (m_isWaitingForKey)
        return m_deferredSaves.emplace_back().call();
    SavedWork work = workOf(m_pending.drafts(), m_journal, m_pending.stage(), m_templates);
    if (m_cellBackup && !m_pending.drafts().contains(m_cellBackup->key))
        work.drafts += *m_cellBackup;
    m_conflicts->insertStoredSides(work);
    work.origin = m_origin;
    for (const JournalRun &run : work.runs) {
        if (m_secrets.keepsAll || m_lastingRuns.contains(run.tag.id))
            work.lastingRuns += run.tag.id;
    }
    work.lastIntent = m_log->lastIntentNumber();
    work.openIntents = m_log->unfinishedIntentNumbers();
    const bool isWhole = work.draftsLeftOut == 0 && m_conflicts->all().isEmpty();
    m_pending.setKept(isWhole);
    if (work.draftsLeftOut > 0)
        emit failed(QStringLiteral("%1 drafts are too large to be kept").arg(work.draftsLeftOut));
    auto writing = onWorker<Saving>(this, [all = std::move(work), secrets = m_secrets, file = m_file,
                                           state = m_history, version = m_file->stored.nextVersion()] {
        return writeFile(*file, version, all, secrets, state);
    });
    const Promise<void> promise;
    ++m_savesUnderWay;
    letFinish(std::move(writing), this, [this, promise, isWhole](const Result<Saving> &saving) {
        --m_savesUnderWay;
        if (!saving->complaint.isEmpty()) {
            m_pending.setKept(false);
            emit failed(saving->complaint);
        }
        if (const auto former = std::exchange(m_withheld, saving->withheld); former != m_withheld) {
            m_pending.emitKeptChanged();
            if (former.isEmpty())
                emit secretsWithheld();
        }
        promise.finish(saving->complaint.isEmpty() && isWhole ? Result<void>()
                                                              : Error::local(saving->complaint));
    });
    return promise.call();
}

} // namespace etcdscope
