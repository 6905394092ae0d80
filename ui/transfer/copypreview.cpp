// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copypreview.h"

#include "core/base/async/onworker.h"

namespace etcdscope {

void CopyPreview::setSurvey(Survey *survey)
{
    m_listing.cancel();
    m_survey = survey;
    if (!survey)
        return;
    m_listing = onWorker(
        this,
        [rows = survey->rows(), same = survey->sameNames(), prefix = survey->mapping().to] {
            return CopyModel::listKeys(rows, same, prefix);
        },
        [this](const CopyModel::Keys &keys) {
            m_listing = {};
            emit keysListed(keys);
        });
}

bool CopyPreview::hasDifferences() const
{
    return result() && result()->counts().all() > result()->counts().of(KeyPair::Standing::Same);
}

void CopyPreview::setChoices(const CopyChoices &choices)
{
    m_validating.cancel();
    m_report.reset();
    m_choices = choices;
    m_totals = result() ? m_survey->totals(m_choices) : CopyTotals();
    if (!result())
        return;
    if (m_choices.byHand.isEmpty()) {
        m_report = m_survey->problems(m_choices);
        return;
    }
    m_validating = m_survey->findProblems(m_choices);
    m_validating.then(this, [this](const Result<ProblemReport> &report) {
        m_report = *report;
        emit validated();
    });
}

} // namespace etcdscope
