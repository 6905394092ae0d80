// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timelinestore.h"

#include "core/analysis/timeline/savedtimeline.h"
#include "core/base/async/background.h"
#include "core/base/files/storedfile.h"
#include "core/base/files/wholefile.h"

#include <QThreadPool>

#include <optional>
#include <utility>

namespace etcdscope {

struct TimelineStore::Attempt
{
    bool isOurs = false;
    SavedTimeline saved = {};
    std::optional<Problem> problem = {};
    QString detail = {};
};

TimelineStore::Attempt TimelineStore::load(StoredFile &file, bool readsAnyway)
{
    const auto guard = file.lock();
    if (!file.isSavingAllowed())
        return {};
    const QString &path = file.path();
    const FileClaim::Outcome outcome = file.acquireWriteLock();
    if (outcome == FileClaim::Outcome::Others && !readsAnyway)
        return {};
    Attempt attempt{.isOurs = outcome == FileClaim::Outcome::Ours};
    if (outcome == FileClaim::Outcome::Impossible)
        attempt = {.problem = Problem::NotWritten, .detail = path};
    Result<SavedTimeline> saved = StoredFile::read(path, &SavedTimeline::fromBytes, SavedTimeline::maxBytes);
    if (saved)
        attempt.saved = std::move(*saved);
    if (saved || !attempt.isOurs)
        return attempt;

    const bool isNewer = saved.error().kind == ErrorKind::Unsupported;
    const Result<QString> aside =
        WholeFile(path, WholeFile::Rights::Owner).setAside(QLatin1String(isNewer ? "newer" : "damaged"));
    if (!aside)
        return {.problem = Problem::NotWritten, .detail = path + QLatin1String(": ") + aside.error().detail};
    return {.isOurs = true,
            .problem = isNewer ? Problem::Newer : Problem::Damaged,
            .detail = *aside + QLatin1String(": ") + saved.error().detail};
}

TimelineStore::TimelineStore(const QString &path)
    : m_file(std::make_shared<StoredFile>(path))
{
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, &TimelineStore::tryToBecomeWriter);
}

TimelineStore::~TimelineStore() = default;

void TimelineStore::open()
{
    m_isOpen = m_isWriter = false;
    m_attempts = 0;
    tryToBecomeWriter();
}

/// Tries to get the file's write lock, and keeps retrying. A tab that was just closed may still be writing.
/// So while another tab has the lock, this waits until the fourth attempt before it reads the file anyway.
void TimelineStore::tryToBecomeWriter()
{
    constexpr int quickAttempts = 4;
    const bool readsAnyway = !m_isOpen && ++m_attempts >= quickAttempts;
    inBackground(
        this, [file = m_file, readsAnyway] { return std::make_shared<Attempt>(load(*file, readsAnyway)); },
        [this, readsAnyway](const std::shared_ptr<Attempt> &attempt) {
            if (attempt->isOurs || attempt->problem || readsAnyway)
                applyLoadAttempt(*attempt);
            if (!m_isWriter && (!m_isOpen || m_file->isSavingAllowed()))
                m_retry.start(m_isOpen ? 3'000 : 150);
        });
}

void TimelineStore::applyLoadAttempt(Attempt &attempt)
{
    if (!std::exchange(m_isOpen, true))
        emit opened(attempt.saved);
    else if (attempt.isOurs)
        emit tookOverAsFileWriter(attempt.saved);
    if (attempt.isOurs && m_file->isSavingAllowed()) {
        m_isWriter = true;
        m_hasFailed = false;
        emit savingToDiskChanged();
    }
    if (attempt.problem == Problem::NotWritten)
        reportWriteFailure(attempt.detail);
    else if (attempt.problem)
        emit problemFound(*attempt.problem, attempt.detail);
}

void TimelineStore::reportWriteFailure(const QString &detail)
{
    if (std::exchange(m_hasFailed, true))
        return;
    emit savingToDiskChanged();
    emit problemFound(Problem::NotWritten, detail);
}

void TimelineStore::save(SavedTimeline saved)
{
    if (!m_isWriter)
        return;
    auto write = [path = m_file->path(),
                  timeline = std::make_shared<SavedTimeline>(std::move(saved))]() -> Result<void> {
        const QByteArray bytes = timeline->toBytes();
        if (bytes.size() > SavedTimeline::maxBytes)
            return Error::local(QStringLiteral("the timeline is too large"));
        return StoredFile::write(path, bytes);
    };
    inBackground(
        this, [file = m_file, version = m_file->nextVersion(), write] { return file->save(version, write); },
        [this](const Result<void> &written) {
            if (!written)
                reportWriteFailure(m_file->path() + QLatin1String(": ") + written.error().detail);
            else if (std::exchange(m_hasFailed, false))
                emit savingToDiskChanged();
        });
}

void TimelineStore::withdrawConsent()
{
    if (!m_file->isSavingAllowed())
        return;
    m_file->disallowSaving();
    QThreadPool::globalInstance()->start([file = m_file] { file->remove(); });
    if (std::exchange(m_isWriter, false))
        emit savingToDiskChanged();
}

} // namespace etcdscope
