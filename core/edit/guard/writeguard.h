// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/kubernetes/writeeffects.h"

#include <QByteArrayList>
#include <QHash>
#include <QObject>
#include <QSet>

#include <functional>

namespace etcdscope {

/// Asks the user before a write touches what a Kubernetes API server owns. Each KeySpace owns one, and every
/// way to write takes it as an argument; see checkWrites(). A guard without a question asks nothing.
class WriteGuard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteGuard)

public:
    /// Answers true if the write may go on. Cancelling the call withdraws the question.
    using Question = std::function<Call<bool>(const WriteEffects &)>;

    WriteGuard() = default;

    void setQuestion(Question question, ObjectReader reader = {});
    [[nodiscard]] bool hasQuestion() const { return bool(m_question); }

    /// Succeeds if there is no question or no effect, or if the user confirms them. Otherwise the error is
    /// isDeclined(). `run` is a RunTag::id, or 0 for a write that has none. A run is asked about again only
    /// for a greater WriteEffects::harm().
    [[nodiscard]] Call<void> confirm(const WriteEffects &effects, quint64 run = 0);
    /// Says that the user has confirmed this run beside a warning that it bypasses the API server. The guard
    /// then asks only if it finds more than WriteEffects::onlySkipsValidation(). Call it in the turn of the
    /// event loop in which the run starts.
    void noteWarned(quint64 run) { m_warned.insert(run); }
    /// Asks nothing more about this run.
    void allow(quint64 run) { m_allowed.insert(run); }
    [[nodiscard]] bool isAllowed(quint64 run) const { return m_allowed.contains(run); }
    [[nodiscard]] const ObjectReader &reader() const { return m_reader; } ///< may be null
    /// The prefixes below which API servers are known to keep objects. They count like the usual ones.
    void setFoundPrefixes(const QByteArrayList &prefixes) { m_foundPrefixes = prefixes; }
    [[nodiscard]] const QByteArrayList &foundPrefixes() const { return m_foundPrefixes; }

    /// Whether nothing was sent because the user has declined.
    [[nodiscard]] static bool isDeclined(const Error &error);

private:
    Question m_question;
    ObjectReader m_reader;
    QByteArrayList m_foundPrefixes;
    QSet<quint64> m_allowed;
    QSet<quint64> m_warned;
    QHash<quint64, int> m_confirmedHarm; // by run
};

} // namespace etcdscope
