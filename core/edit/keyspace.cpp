// SPDX-License-Identifier: Apache-2.0
#include "core/edit/keyspace.h"

#include "core/edit/bulk/bulkcopy.h"
#include "core/edit/journalrecovery.h"
#include "core/edit/renewal.h"
#include "core/edit/savedwork.h"
#include "core/edit/stage/stageapply.h"
#include "core/preferences/preferences.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Unsaved edits go along with the keys that were renamed, unless there is an edit under the new name.
void moveDrafts(DraftStore &drafts, const BulkRun &run)
{
    const BulkPlan &plan = run.plan();
    const BulkMapping &mapping = static_cast<const BulkCopy &>(run).mapping();
    const QList<QByteArray> edited = drafts.keys();
    for (const QByteArray &key : edited) {
        const quint32 number = plan.lowerBound(key);
        if (number == plan.size() || plan.key(number) != key || run.outcomeOf(number) != KeyOutcome::Done)
            continue;
        Draft draft = *drafts.find(key);
        // A run can rest several times. An edit that began after it is one of a new key with the old name.
        if (draft.base.modRevision > plan.position().value)
            continue;
        draft.key = mapping.nameFor(plan, number);
        draft.base.key = draft.key;
        if (drafts.restore(draft))
            drafts.remove(key);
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
    , m_apply(std::make_unique<StageApply>(*this))
    , m_recovery(std::make_unique<JournalRecovery>(*this))
{
    useJobs(m_ownJobs);
    followQuietRefreshes(*this);
    connect(&m_feed, &LiveFeed::historyReplaced, &m_bulk, &BulkRunner::forgetHistory);
    connect(&m_bulk, &BulkRunner::currentChanged, this, [this] {
        BulkRun *const run = m_bulk.current();
        if (run)
            m_jobs->add(*run, this);
        if (run && run->kind() == BulkKind::Rename)
            connect(run, &Job::finished, this, [this, run] { moveDrafts(m_drafts, *run); });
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
    m_work = std::make_unique<WorkKeeper>(m_drafts, m_journal, m_stage, m_templates, path);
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
    const NewKeyDraft &newKey = m_drafts.newKey();
    if (!m_drafts.isKept() || !m_work)
        return m_drafts.isKept() ? 0 : m_drafts.size() + (newKey.isEmpty() ? 0 : 1);
    const SecretFilter &secrets = m_work->secrets();
    const qsizetype withheld = std::ranges::count_if(m_drafts.keys(), [&](const QByteArray &key) {
        const Draft &draft = *m_drafts.find(key);
        return secrets.withholds(draft) || hasDecryptedText(draft);
    });
    return withheld + (secrets.withholds(newKey.name.toUtf8(), newKey.value) ? 1 : 0);
}

qsizetype KeySpace::changesInMemoryOnly() const
{
    if (!m_drafts.isKept() || !m_work)
        return m_drafts.isKept() ? 0 : m_stage.counts().changes;
    return m_stage.counts().changes -
           std::ranges::count_if(m_work->secrets().passed(m_stage.changes()),
                                 [](const SharedChange &change) { return !change->isNewName(); });
}

bool KeySpace::keepsTemplate(const QString &text) const
{
    return m_drafts.isKept() && !(m_work && m_work->secrets().withholdsTemplate(text));
}

void KeySpace::useJobs(JobList &jobs)
{
    m_jobs = &jobs;
    jobs.add(*m_apply, this);
}

void KeySpace::useLeases(Leases *leases)
{
    m_leases = leases;
    m_writer.useLeases(leases);
}

} // namespace etcdscope
