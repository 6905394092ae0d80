// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/transfer/keypair.h"
#include "core/validation/problem.h"

#include <QObject>

#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace etcdscope {

/// Where the values of a copy come from. It decides which of them are validated.
enum class ValueOrigin {
    File,    ///< all values
    Cluster, ///< those that overwrite another value
    Past,    ///< none: a snapshot or an older revision is restored
};

/// See Write::isVerbatim.
[[nodiscard]] constexpr bool isVerbatim(ValueOrigin origin, bool overwrites)
{
    return origin == ValueOrigin::Past || (origin == ValueOrigin::Cluster && !overwrites);
}

/// Validates the values that a copy may write, on workers, while its preview reads on.
class CopyValidation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CopyValidation)

public:
    /// Later values are not compared with their siblings, which takes several times as long.
    static constexpr qsizetype maxWithSiblings = 1'000;

    explicit CopyValidation(ValueOrigin origin)
        : m_origin(origin)
    {
    }

    /// Starts to validate one part. If `destination` ends meanwhile, the part may stay pending.
    void add(KeySpace &destination, const std::vector<KeyPair> &pairs);
    /// Starts to judge all parts together by the definitions of apps, for each outcome that CopyChoices can
    /// have. `rows` are the pairs that differ. Unless they are all, the result is "not checked".
    void checkApps(KeySpace &destination, const QList<std::shared_ptr<const KeyPair>> &rows, bool hasAllRows);
    /// Calls `next` as soon as at most `maxPending` batches are being validated, which may be at once. It
    /// replaces an earlier `next`, and may destroy this object.
    void whenPending(int maxPending, std::function<void()> next);
    /// The problems of the keys that these choices write.
    [[nodiscard]] ProblemReport report(const CopyChoices &choices) const;

private:
    using Group = std::pair<KeyPair::Standing, KeyPair::Sort>; // CopyChoices take all of a group or none

    using Outcome = std::pair<std::vector<Group>, bool>; // the groups that are taken, and whether they expire

    [[nodiscard]] Outcome outcomeOf(const CopyChoices &choices) const;
    void collect(ProblemReport &into, Call<ProblemReport> validating);
    void proceed();

    const ValueOrigin m_origin;
    std::map<Group, ProblemReport> m_reports;
    std::map<Outcome, ProblemReport> m_appReports; // these replace m_reports
    ProblemReport m_unchecked;
    QByteArray m_firstKey;
    QByteArray m_lastKey;
    qsizetype m_withSiblings = 0;
    int m_pending = 0;
    int m_maxPending = 0;
    std::function<void()> m_next;
};

} // namespace etcdscope
