// SPDX-License-Identifier: Apache-2.0
#include "core/edit/guard/writeguard.h"

#include "core/base/chained.h"

namespace etcdscope {

namespace {
constexpr QLatin1String declinedDetail("the write to a Kubernetes object was declined");
}

void WriteGuard::setQuestion(Question question, ObjectReader reader)
{
    m_question = std::move(question);
    m_reader = std::move(reader);
}

Call<void> WriteGuard::confirm(const WriteEffects &effects, quint64 run)
{
    const int harm = effects.harm();
    if (!m_question || harm <= m_confirmedHarm.value(run) ||
        (m_warned.contains(run) && effects.onlySkipsValidation()))
        return answered<void>({});
    return chained<void>(m_question(effects), this, [this, run, harm](const Result<bool> &isConfirmed) {
        if (!isConfirmed || !*isConfirmed)
            return answered<void>(Error::local(declinedDetail));
        if (run != 0)
            m_confirmedHarm.insert(run, harm);
        return answered<void>({});
    });
}

bool WriteGuard::isDeclined(const Error &error)
{
    return error.kind == ErrorKind::Local && error.detail == declinedDetail;
}

} // namespace etcdscope
