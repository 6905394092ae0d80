// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"

#include "core/base/steadytime.h"
#include "core/edit/writes/deletioncauses.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/renewal.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/edit/writes/storage/journalrecovery.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// A key can get a lease after an edit has begun. The edit has to know, or recreating the key would make it
/// permanent without a word.
void noteGainedExpiries(PendingChanges &pending, const KeyIndex &index)
{
    const DraftStore &drafts = pending.drafts();
    const QList<QByteArray> edited = drafts.keys();
    for (const QByteArray &key : edited) {
        const std::optional<RowRef> found = index.find(key);
        const Draft *const draft = drafts.find(key);
        if (!found || !draft || draft->base.lease != 0 || draft->base.timeToLive)
            continue;
        const KeyIndex::Row row = index.row(*found);
        if (row.modRevision <= draft->base.modRevision || (row.lease == 0 && row.expires == 0))
            continue;
        drafts.collect(key);
        if (!drafts.contains(key))
            continue;
        Draft known = *drafts.find(key);
        known.base.lease = row.lease;
        if (row.lease == 0)
            known.base.timeToLive = std::max<qint64>((row.expires - steadyNow()) / 1'000, 1);
        pending.updateEdit(known);
    }
}

} // namespace

KeySpace::KeySpace(std::unique_ptr<KeyStore> store, char separator, QObject *parent)
    : QObject(parent)
    , m_store(std::move(store))
    , m_index(separator)
    , m_feed(*m_store, m_index)
    , m_writer(*m_store, m_journal, m_guard)
    , m_bulk(*m_store, m_journal, m_guard)
    , m_preferences(std::make_unique<Preferences>())
    , m_pending(m_journal, *m_preferences)
    , m_deletions(std::make_unique<DeletionCauses>(m_feed, m_index))
    , m_apply(std::make_unique<StageApply>(*this, m_pending.stageToApply()))
    , m_recovery(std::make_unique<JournalRecovery>(*this))
{
    m_preferences->useKeptMasks(drafts().masks());
    m_pending.trackRenames();
    useJobs(m_ownJobs);
    followQuietRefreshes(*this);
    m_guard.useFeed(m_feed);
    m_guard.setValidator(
        [this](std::shared_ptr<const Writes> writes) { return validateRun(*this, std::move(writes)); });
    connect(&m_feed, &LiveFeed::applied, this, [this] { noteGainedExpiries(m_pending, m_index); });
    connect(&m_feed, &LiveFeed::historyReplaced, &m_bulk, &BulkRunner::forgetHistory);
    connect(&m_bulk, &BulkRunner::currentChanged, this, [this] {
        if (BulkRun *const run = m_bulk.current())
            m_jobs->add(*run, this);
    });
}

KeySpace::~KeySpace()
{
    emit closing();
    m_appServices.rules.reset();
    m_appServices.checker.reset();
}

WorkKeeper &KeySpace::keepWork(const QString &path)
{
    Q_ASSERT(!m_work);
    m_work = std::make_unique<WorkKeeper>(m_pending, m_journal, m_templates, path);
    const auto passRules = [this] { m_work->setSecretRules(m_preferences->rules().secrets()); };
    connect(m_preferences.get(), &Preferences::changed, m_work.get(), passRules);
    passRules();
    m_workPath = path;
    emit workKept();
    return *m_work;
}

void KeySpace::stopKeepingWork()
{
    m_workPath.clear();
    m_preferences->stopKeepingRecent();
    if (m_work)
        m_work->stop();
    emit workKept();
}

qsizetype KeySpace::draftsInMemoryOnly() const
{
    const NewKeyDraft &newKey = drafts().newKey();
    if (!drafts().isKept() || !m_work)
        return drafts().isKept() ? 0 : drafts().size() + (newKey.isEmpty() ? 0 : 1);
    const SecretFilter &secrets = m_work->secrets();
    const qsizetype withheld = std::ranges::count_if(drafts().keys(), [&](const QByteArray &key) {
        const Draft &draft = *drafts().find(key);
        return secrets.withholds(draft) || hasDecryptedText(draft);
    });
    return withheld + (secrets.withholds(newKey) ? 1 : 0);
}

qsizetype KeySpace::changesInMemoryOnly() const
{
    if (!drafts().isKept() || !m_work)
        return drafts().isKept() ? 0 : stage().counts().changes;
    return m_work->withheldChangeCount();
}

bool KeySpace::keepsTemplate(const QString &text) const
{
    return drafts().isKept() && !(m_work && m_work->secrets().withholdsTemplate(text));
}

void KeySpace::useJobs(JobList &jobs)
{
    m_jobs = &jobs;
    jobs.add(*m_apply, this);
}

void KeySpace::useLeases(Leases *leases)
{
    m_leases = leases;
    m_deletions->useLeases(leases);
    m_writer.useLeases(leases);
}

} // namespace etcdscope
