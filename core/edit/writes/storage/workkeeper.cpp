// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workkeeper.h"

#include "core/base/async/background.h"
#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/base/diagnosticlog.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/fileclaim.h"
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/storage/workconflicts.h"
#include "core/edit/writes/storage/workfile.h"
#include "core/edit/writes/storage/workfiles.h"
#include "core/edit/writes/storage/workkeywait.h"
#include "core/edit/writes/storage/writeaheadlog.h"
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/secretrules.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int usualPause = 2'000; // milliseconds
// A keeper that went may still be writing. Only who stays is worth a word.
constexpr int firstWait = 100;
constexpr int waitsUntilSaid = 3;
constexpr int mostDoublings = 5;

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

WorkKeeper::WorkKeeper(PendingChanges &pending, Journal &journal, TemplateStore &templates,
                       const QString &path, QObject *parent)
    : QObject(parent)
    , m_pending(pending)
    , m_journal(journal)
    , m_templates(templates)
    , m_path(path)
    , m_firstWait(firstWait)
    , m_keyWait(std::make_unique<WorkKeyWait>())
    , m_file(std::make_shared<WorkFile>(path))
    , m_log(std::make_unique<WriteAheadLog>(m_file->log(), m_secrets, m_lastingRuns))
    , m_conflicts(std::make_unique<WorkConflicts>(pending, templates))
{
    m_secrets.masks = pending.drafts().masks();
    m_pause.setSingleShot(true);
    m_pause.setInterval(usualPause);
    connect(&m_pause, &QTimer::timeout, this, [this] { (void)save(); });
    m_turn.setSingleShot(true);
    connect(&m_turn, &QTimer::timeout, this, &WorkKeeper::read);
    connect(m_keyWait.get(), &WorkKeyWait::readyToRead, this, &WorkKeeper::read);
    connect(m_keyWait.get(), &WorkKeyWait::loadingIsSlow, this, [this] {
        suspendLog();
        logState(LogCategory::Storage, this, {"waits for the keychain"});
        emit waitingForKey();
    });
    connect(m_keyWait.get(), &WorkKeyWait::keyMissing, this, [this] {
        suspendLog();
        emit keyMissing();
    });
    connect(m_keyWait.get(), &WorkKeyWait::keyAdded, this, &WorkKeeper::startEncrypting);
    connect(m_keyWait.get(), &WorkKeyWait::keychainLocked, this, &WorkKeeper::keyLocked);
    connect(m_keyWait.get(), &WorkKeyWait::waitEnded, this, &WorkKeeper::resumeSaving);
    connect(m_log.get(), &WriteAheadLog::aboutToAppend, this, &WorkKeeper::requestKey);
    connect(&pending.drafts(), &DraftStore::changed, this, &WorkKeeper::changed);
    connect(&pending.drafts(), &DraftStore::newKeyChanged, this, &WorkKeeper::changed);
    const auto historyChanged = [this] {
        ++m_journalChanges;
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
    m_keyWait->cancel(); // the last save cannot be deferred
    m_dropsValues = !m_secrets.key && !m_secrets.keepsAll && hasPassingValues();
    if ((m_dirty || m_dropsValues) && m_state == State::Open)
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
    if (m_state == State::Stopped)
        return;
    m_pause.stop();
    m_turn.stop();
    m_keyWait->cancel();
    suspendLog();
    for (const Promise<void> &save : std::exchange(m_deferredSaves, {}))
        save.finish(Error::local(QStringLiteral("work is not kept on disk")));
    m_pending.setKept(false);
    if (std::exchange(m_state, State::Stopped) != State::Open)
        return;
    m_file->disallowWriting();
    inBackground(
        this, [file = m_file] { return file->remove(); },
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

void WorkKeeper::read()
{
    inBackground(
        this,
        [file = m_file, keys = m_keyWait->loadedKeys(), secrets = m_secrets] {
            return file->read(keys, secrets);
        },
        [this, rules = m_secrets.rules](const WorkReading &reading) {
            if (m_state == State::Stopped) {
                m_file->unlock();
            } else if (reading.claim == FileClaim::Outcome::Others) {
                wait();
            } else if (!reading.missingKey.isNull()) {
                m_keyWait->loadKey(reading.missingKey);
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
        if (m_state == State::Open || m_state == State::Stopped)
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
    m_keyWait->setSource(source);
}

void WorkKeeper::setKeyWait(int milliseconds)
{
    m_keyWait->setTimeout(milliseconds);
}

void WorkKeeper::retry()
{
    m_keyWait->retry();
}

/// Asks once, and holds the log and the saves meanwhile. A key that comes later reaches startEncrypting().
void WorkKeeper::requestKey()
{
    if (m_state != State::Open || m_secrets.key || !m_keyWait->mayRequestKey())
        return;
    m_log->setAppendingPaused(true);
    m_keyWait->requestKey();
}

void WorkKeeper::startEncrypting()
{
    if (m_state != State::Open || m_secrets.key)
        return;
    m_secrets.key = m_keyWait->loadedKeys().latest();
    ++m_filterChanges;
    m_dirty = m_dirty || hasWork();
    emit encrypted();
    m_pending.emitKeptChanged();
    m_keyWait->endWait();
}

void WorkKeeper::resumeSaving()
{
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

void WorkKeeper::take(const WorkReading &reading)
{
    SavedWork mergeable = reading.work;
    m_conflicts->extractConflicts(mergeable);
    m_state = reading.isInTheWay ? State::Blocked : State::Open;
    const bool hadWork = std::exchange(m_dirty, false);
    m_secrets.key = m_keyWait->loadedKeys().latest();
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
    m_journalChanges = hadRuns || reading.hasLog || needsMigration ? 1 : 0;
    m_lostWork = reading.work.withheld;
    if (hadWork || reading.hasLog || needsMigration || !reading.work.withheld.isEmpty())
        changed();
    m_journal.setLog(m_state == State::Open ? m_log.get() : nullptr);
    if (m_state == State::Open)
        m_log->start(reading.work.lastIntent);
    else
        m_log->failWaitingIntents();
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
    if (!m_keyWait->isWaitingToEncrypt() &&
        (m_secrets.key ? m_hasStoredKubernetesSecrets : !m_secrets.stored.isEmpty()))
        emit storedSecretsFound();
}

void WorkKeeper::setSecretRules(const std::shared_ptr<const SecretRules> &rules)
{
    m_changingRules.cancel();
    if (secretPatternsOf(rules) == secretPatternsOf(m_secrets.rules))
        return;
    if (m_state != State::Open) {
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
            ++m_filterChanges;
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
    ++m_filterChanges;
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
    if (m_state == State::Open && !m_pause.isActive())
        m_pause.start();
    if (hasWork())
        requestKey();
}

Call<void> WorkKeeper::save()
{
    if (m_state != State::Open)
        return answered<void>(Error::local(QStringLiteral("%1 has another keeper").arg(m_path)));
    m_pause.stop();
    m_dirty = m_keyWait->isWaitingToEncrypt();
    if (m_keyWait->isWaitingToEncrypt())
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
    const WorkFile::HistoryState state{
        .journalChanges = m_journalChanges, .filterChanges = m_filterChanges, .dropsValues = m_dropsValues};
    auto writing = onWorker<WorkFile::Written>(
        this, [all = std::move(work), secrets = m_secrets, file = m_file, state,
               version = m_file->nextVersion()] { return file->write(version, all, secrets, state); });
    const Promise<void> promise;
    ++m_savesUnderWay;
    letFinish(std::move(writing), this, [this, promise, isWhole](const Result<WorkFile::Written> &saving) {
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
