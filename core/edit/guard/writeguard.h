// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/write.h"
#include "core/kubernetes/writeeffects.h"
#include "core/validation/problem.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <memory>

namespace etcdscope {

/// What a review has found, and the user has not seen yet.
struct WriteFindings
{
    WriteEffects effects = {};
    ProblemReport problems = {};
    bool isProduction = false; ///< and the user has not confirmed the writes there
};

/// Asks the user about the findings of a WriteReview, and remembers the answers. Each KeySpace owns one. A
/// guard without a question, as in subcommands, asks nothing.
class WriteGuard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteGuard)

public:
    /// Answers true if the writes may go on. Cancelling the call withdraws the question.
    using Question = std::function<Call<bool>(const WriteFindings &)>;
    using Validator = std::function<Call<ProblemReport>(std::shared_ptr<const Writes>)>;

    /// What is known of some writes besides their WriteEffects. The default suits a request that is no Write,
    /// and has a sheet of its own.
    struct Case
    {
        quint64 run = 0;             ///< a RunTag::id; 0 = the answer is not remembered
        ProblemReport problems = {}; ///< that the user has not seen
        bool isConfirmed = true;     ///< these two are as in Consent
        bool bypassesApiServer = false;
    };

    WriteGuard() = default;

    void setQuestion(Question question, bool isProduction, ObjectReader reader = {});
    [[nodiscard]] bool hasQuestion() const { return bool(m_question); }
    void setValidator(Validator validator) { m_validator = std::move(validator); }
    /// Finds the problems of writes for which the Consent has none.
    [[nodiscard]] Call<ProblemReport> validate(std::shared_ptr<const Writes> writes) const;

    /// Succeeds if there is nothing to ask, or if the user confirms. Otherwise the error is isDeclined(). It
    /// is not active if there is nothing to ask. A run is asked about again only for a new kind of finding,
    /// or a greater WriteEffects::harm().
    [[nodiscard]] Call<void> confirm(const WriteEffects &effects, const Case &known);

    [[nodiscard]] const ObjectReader &reader() const { return m_reader; } ///< may be null
    /// The prefixes below which API servers are known to keep objects. They count like the usual ones.
    void setFoundPrefixes(const QByteArrayList &prefixes) { m_foundPrefixes = prefixes; }
    [[nodiscard]] const QByteArrayList &foundPrefixes() const { return m_foundPrefixes; }

    /// Whether nothing was sent because the user has declined.
    [[nodiscard]] static bool isDeclined(const Error &error);

private:
    struct Answer
    {
        int harm = 0;
        bool acceptsProblems = false;
        bool acceptsSecrets = false;
    };

    Question m_question;
    Validator m_validator;
    ObjectReader m_reader;
    bool m_isProduction = false;
    QByteArrayList m_foundPrefixes;
    QHash<quint64, Answer> m_answers; // by run
};

} // namespace etcdscope
