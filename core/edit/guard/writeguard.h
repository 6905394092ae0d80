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

class KeyStore;

/// Asks the user before a write touches what a Kubernetes API server owns. The guard is a child of the store
/// that it guards, so that every way to write finds it; see checkWrites(). A store without a guard asks
/// nothing.
class WriteGuard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteGuard)

public:
    /// Answers true if the write may go on. Cancelling the call withdraws the question.
    using Question = std::function<Call<bool>(const WriteEffects &)>;

    WriteGuard(KeyStore &store, Question question, ObjectReader reader = {});

    /// Null if the store has no guard.
    [[nodiscard]] static WriteGuard *of(const KeyStore &store);

    /// Succeeds if there are no effects, or if the user confirms them. Otherwise the error is isDeclined().
    /// `run` is a RunTag::id, or 0 for a write that has none. A run is asked about again only for a greater
    /// WriteEffects::harm().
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
    const Question m_question;
    const ObjectReader m_reader;
    QByteArrayList m_foundPrefixes;
    QSet<quint64> m_allowed;
    QSet<quint64> m_warned;
    QHash<quint64, int> m_confirmedHarm; // by run
};

} // namespace etcdscope
