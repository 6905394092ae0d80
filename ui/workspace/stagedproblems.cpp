// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/stagedproblems.h"

#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/values/preferences/preferences.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/workspace/problemlist.h"

#include <utility>

namespace etcdscope {

StagedProblems::StagedProblems(KeySpace &keys, const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_list(new ProblemList(name, this))
{
    m_list->enableIgnoreMenu(keys.preferences(), keys.index().separator());
    m_list->setContentsMargins(16, 6, 12, 6);
    newColumn(this)->addWidget(m_list);

    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &StagedProblems::start);
    connect(&keys.preferences(), &Preferences::changed, this, &StagedProblems::invalidate);
    connect(&keys.stage(), &Stage::edited, this, &StagedProblems::invalidate);
    // Stage::changed also fires when other clients rewrite a staged key. React only to a new key count.
    const auto followSize = [this] {
        if (!m_keys.apply().isActive() && m_keys.stage().changes().size() != m_stageSize)
            invalidate();
    };
    connect(&keys.stage(), &Stage::changed, this, followSize);
    connect(&keys.apply(), &StageApply::finished, this, &StagedProblems::invalidate);
    connect(&keys, &KeySpace::closing, this, [this] {
        m_soon.stop();
        m_validating.cancel();
    });
}

void StagedProblems::setPrefix(const QByteArray &prefix)
{
    if (std::exchange(m_prefix, prefix) == prefix)
        return;
    m_list->setReport({});
    invalidate();
}

void StagedProblems::showEvent(QShowEvent *)
{
    validate();
}

void StagedProblems::invalidate()
{
    const bool isWanted = isVisible() || m_validating.isActive();
    m_validating.cancel();
    m_report.reset();
    if (isWanted)
        validate();
    else
        m_list->setReport({});
}

void StagedProblems::revalidateIfKnownAppAffected()
{
    if (AppCheck::of(m_keys.stage().changes()).mayAffectKnownApp(m_keys))
        invalidate();
}

void StagedProblems::validate()
{
    if (!m_report && !m_validating.isActive())
        m_soon.start(0);
}

void StagedProblems::start()
{
    const StagedChanges changes = m_keys.stage().changes();
    m_stageSize = changes.size();
    m_validating = validateChanges(m_keys, changes, AppCheck::of(changes).run(m_keys), m_prefix);
    m_validating.then(this, [this](const Result<ProblemReport> &report) {
        m_report = *report;
        m_list->setReport(*report);
        emit validated();
    });
}

} // namespace etcdscope
