// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/write.h"
#include "core/values/kubernetes/writeeffects.h"
#include "core/values/validation/problem.h"

#include <QHash>
#include <QObject>

#include <functional>
#include <memory>

namespace etcdscope {

class LiveFeed;

/// What a review has found, and the user has not seen yet.
struct WriteFindings
{
    WriteEffects effects = {};
    ProblemReport problems = {};
    bool isProduction = false; ///< the cluster is production, and the user has not confirmed that yet
};

/// Asks the user about the findings of a WriteReview, and remembers the answers. Each KeySpace owns one. It
/// lets every write pass until setQuestion() is called, which command-line subcommands never do.
class WriteGuard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteGuard)

public:
    /// Answers true if the writes may go on. Cancelling the call withdraws the question.
    using Question = std::function<Call<bool>(const WriteFindings &)>;
    using Validator = std::function<Call<ProblemReport>(std::shared_ptr<const Writes>)>;

    /// The inputs of confirm() besides the WriteEffects. The defaults suit a request with its own
    /// confirmation sheet, such as a typed transaction.
    struct Case
    {
        quint64 run = 0;             ///< a RunTag::id; 0 = the answer is not remembered
        ProblemReport problems = {}; ///< the problems that the user has not seen yet
        bool isConfirmed = true;     ///< this and bypassesApiServer mean the same as in Consent
        bool bypassesApiServer = false;
    };

    WriteGuard() = default;

    void setQuestion(Question question, bool isProduction, ObjectReader reader = {});
    [[nodiscard]] bool hasQuestion() const { return bool(m_question); }
    void setValidator(Validator validator) { m_validator = std::move(validator); }
    /// Finds the problems of the writes. WriteReview calls it if Consent::problems is not set.
    [[nodiscard]] Call<ProblemReport> validate(std::shared_ptr<const Writes> writes) const;

    /// Succeeds if the user confirms, and otherwise fails with an isDeclined() error. The call is inactive if
    /// there is nothing to ask. The same run prompts again only for a new kind of finding, or a greater
    /// WriteEffects::harmRank().
    [[nodiscard]] Call<void> confirm(const WriteEffects &effects, const Case &known);

    [[nodiscard]] const ObjectReader &reader() const { return m_reader; } ///< may be null
    /// Prefixes where Kubernetes objects were found. They are guarded like the usual /registry/.
    void setFoundPrefixes(const QByteArrayList &prefixes) { m_foundPrefixes = prefixes; }
    [[nodiscard]] const QByteArrayList &foundPrefixes() const { return m_foundPrefixes; }

    /// Bulk jobs write only while this feed has no doubt about the cluster's history. It is borrowed.
    void useFeed(LiveFeed &feed) { m_feed = &feed; }
    [[nodiscard]] LiveFeed *feed() const { return m_feed; } ///< may be null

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
    LiveFeed *m_feed = nullptr;
    bool m_isProduction = false;
    QByteArrayList m_foundPrefixes;
    QHash<quint64, Answer> m_answers; // by Case::run
};

} // namespace etcdscope
