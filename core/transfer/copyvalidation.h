// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/transfer/keypair.h"
#include "core/values/validation/problem.h"

#include <QObject>

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace etcdscope {

/// Where the values of a copy come from. It decides which of them are validated.
enum class ValueOrigin {
    File,    ///< a file: all values are validated
    Cluster, ///< another key: a value is validated only if it overwrites a value
    Past,    ///< a snapshot or an older revision: no value is validated
};

/// Whether the validator skips the value; see Write::isVerbatim.
[[nodiscard]] constexpr bool isVerbatim(ValueOrigin origin, bool overwrites)
{
    return origin == ValueOrigin::Past || (origin == ValueOrigin::Cluster && !overwrites);
}

/// Validates the values that a copy may write, on workers, while the copy's preview is still reading.
class CopyValidation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CopyValidation)

public:
    /// Only this many values are compared with their sibling keys, because that check is much slower.
    static constexpr qsizetype maxWithSiblings = 1'000;

    explicit CopyValidation(ValueOrigin origin)
        : m_origin(origin)
    {
    }

    /// Starts to validate one batch. If `destination` is closed meanwhile, the batch may never finish.
    void add(KeySpace &destination, const std::vector<KeyPair> &pairs);
    /// Starts to check the whole copy against the app definitions, once for each distinct set of writes that
    /// the user's CopyChoices can lead to. `rows` are the pairs that differ. If `hasAllRows` is false, the
    /// result is "not checked".
    void checkAgainstAppDefinitions(KeySpace &destination, const QList<std::shared_ptr<const KeyPair>> &rows,
                                    bool hasAllRows);
    /// Calls `next` as soon as at most `maxPending` batches are still being validated, which may be at once.
    /// A new `next` replaces one that is still waiting. `next` may destroy this object.
    void callWhenPendingAtMost(int maxPending, std::function<void()> next);
    /// Validates exactly what a copy of `rows` with these choices writes, also against the app definitions.
    [[nodiscard]] Call<ProblemReport> validateCopy(KeySpace &destination,
                                                   const QList<std::shared_ptr<const KeyPair>> &rows,
                                                   const CopyChoices &choices);
    [[nodiscard]] ProblemReport report(const CopyChoices &choices) const;

private:
    // A class of keys, such as new keys with a TTL. The user's CopyChoices copy all keys of a class or none.
    using Group = std::pair<KeyPair::Standing, KeyPair::Sort>;

    // What one setting of CopyChoices does: which Groups it copies, and whether any copied key gets a TTL.
    using Outcome = std::pair<std::vector<Group>, bool>;

    [[nodiscard]] Outcome outcomeOf(const CopyChoices &choices) const;
    void collectReport(ProblemReport &into, Call<ProblemReport> validating);
    void callNextIfReady();

    const ValueOrigin m_origin;
    std::map<Group, ProblemReport> m_reports;
    // Reports that include app problems. For an Outcome that is listed here, m_reports is not used.
    std::map<Outcome, ProblemReport> m_appReports;
    ProblemReport m_unchecked;
    QByteArray m_firstKey;
    QByteArray m_lastKey;
    qsizetype m_withSiblings = 0;
    int m_pending = 0;
    int m_maxPending = 0;
    std::function<void()> m_next;
};

} // namespace etcdscope
