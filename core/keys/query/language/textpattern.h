// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/base/threadclock.h"
#include "core/keys/index/byterange.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/search/keymatcher.h"

#include <QByteArray>
#include <QRegularExpression>
#include <QString>

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace etcdscope {

/// Returns UTF-8 after simple case folding, in `buffer`. Bytes that are not UTF-8 stay as they are.
[[nodiscard]] std::string_view caseFolded(std::string_view text, std::string &buffer);

/// The processor time that regular expressions may take for one key.
class MatchBudget final
{
public:
    explicit MatchBudget(StopToken stop)
        : m_stop(std::move(stop))
    {
    }

    void restart()
    {
        m_starts = 0;
        m_deadline = 0;
        m_isSpent = false;
    }
    /// Runs `work`, such as decoding, without charging its time to the budget. Returns its result.
    /// This costs two system calls.
    template<class Work> auto exempt(const Work &work)
    {
        const qint64 begin = m_deadline == 0 ? 0 : threadTime();
        auto result = work();
        m_deadline += m_deadline == 0 ? 0 : threadTime() - begin;
        return result;
    }
    /// Call it before a regex is tried at `starts` positions. Returns false if the time is used up.
    [[nodiscard]] bool allowsAttempts(qsizetype starts);
    /// Like allowsAttempts(), but always checks the time.
    [[nodiscard]] bool hasTimeLeft();
    [[nodiscard]] bool isCancelled() const { return m_stop.isStopped(); }

private:
    StopToken m_stop;
    qsizetype m_starts = 0; // start positions tried since the clock was last read
    qint64 m_deadline = 0;
    std::chrono::steady_clock::time_point m_earliestEnd; // the budget cannot be spent before this
    bool m_isSpent = false;
};

/// A substring or a regular expression that is looked for in texts of any length.
class TextPattern final
{
public:
    /// Both borrow `budget`.
    [[nodiscard]] static TextPattern substring(const QByteArray &bytes, bool matchCase, MatchBudget &budget);
    [[nodiscard]] static TextPattern expression(const QString &text, bool matchCase, MatchBudget &budget);
    /// An expression as editors read it: ^ and $ match at each line, a dot matches no line break, and \w
    /// matches the letters of all scripts.
    [[nodiscard]] static TextPattern lineExpression(const QString &text, bool matchCase, MatchBudget &budget);

    /// Yes, No or TooCostly.
    [[nodiscard]] QueryVerdict find(std::string_view text);
    /// The ranges of the first few dozen matches, in ascending order.
    [[nodiscard]] std::vector<ByteRange> marks(std::string_view text);

    struct Found
    {
        QueryVerdict verdict = QueryVerdict::No;
        qsizetype begin = 0; ///< a position in the text from setSubject()
        qsizetype end = 0;
        std::optional<QRegularExpressionMatch> groups = {};
    };

    // These step through the matches of an expression. The subject must be valid UTF-16.
    void setSubject(const QString &subject) { m_subject = subject; }
    [[nodiscard]] Found search(qsizetype from);
    [[nodiscard]] Found matchAt(qsizetype at);

private:
    TextPattern(bool matchCase, MatchBudget &budget)
        : m_budget(&budget)
        , m_matchCase(matchCase)
    {
    }

    [[nodiscard]] const QRegularExpression &compiled(bool isWindow);
    [[nodiscard]] Found tryMatch(const QRegularExpression &compiled, qsizetype from, qsizetype starts);
    [[nodiscard]] Found searchEachPlace(qsizetype from);

    MatchBudget *m_budget;
    bool m_matchCase;
    QRegularExpression::PatternOptions m_options = QRegularExpression::DotMatchesEverythingOption;
    QByteArray m_bytes;
    std::string m_needle; // m_bytes, case-folded unless m_matchCase
    std::string m_folded;
    std::optional<QString> m_expression;
    std::array<std::optional<QRegularExpression>, 10> m_compiled; // two per step limit, see compiled()
    size_t m_level = 0; // an index into stepLimits; a higher level allows fewer steps
    QString m_subject;
};

} // namespace etcdscope
