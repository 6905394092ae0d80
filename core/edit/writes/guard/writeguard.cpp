// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/guard/writeguard.h"

#include "core/base/async/chained.h"
#include <algorithm>

namespace etcdscope {

namespace {
constexpr QLatin1String declinedDetail("the write was declined");
}

void WriteGuard::setQuestion(Question question, bool isProduction, ObjectReader reader)
{
    m_question = std::move(question);
    m_isProduction = isProduction;
    m_reader = std::move(reader);
}

Call<ProblemReport> WriteGuard::validate(std::shared_ptr<const Writes> writes) const
{
    return m_validator ? m_validator(std::move(writes)) : answered<ProblemReport>(ProblemReport());
}

Call<void> WriteGuard::confirm(const WriteEffects &effects, const Case &known)
{
    const Answer before = m_answers.value(known.run);
    const Answer now{std::max(before.harm, effects.harmRank()),
                     before.acceptsProblems || known.problems.interrupts(),
                     before.acceptsSecrets || known.problems.changedSecrets > 0};
    const bool isRiskier =
        now.harm > before.harm && !(known.bypassesApiServer && effects.onlySkipsValidation());
    const bool isProduction = m_isProduction && !known.isConfirmed && !m_answers.contains(known.run);
    const bool hasNewKindOfFinding =
        now.acceptsProblems != before.acceptsProblems || now.acceptsSecrets != before.acceptsSecrets;
    if (!m_question || !(isRiskier || isProduction || hasNewKindOfFinding))
        return {};
    const WriteFindings findings{isRiskier ? effects : WriteEffects(), known.problems, isProduction};
    return chained<void>(m_question(findings), this,
                         [this, run = known.run, now](const Result<bool> &isConfirmed) {
                             if (!isConfirmed || !*isConfirmed)
                                 return answered<void>(Error::local(declinedDetail));
                             if (run != 0)
                                 m_answers.insert(run, now);
                             return answered<void>({});
                         });
}

bool WriteGuard::isDeclined(const Error &error)
{
    return error.kind == ErrorKind::Local && error.detail == declinedDetail;
}

} // namespace etcdscope
