// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/runsheet.h"

#include "core/edit/transactions/handtransaction.h"
#include "core/edit/transactions/transactionvalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/transactions/txnwords.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/workspace/problemlist.h"
#include "ui/workspace/writetarget.h"

#include <QFrame>
#include <QPlainTextEdit>

#include <algorithm>
#include <optional>

namespace etcdscope {

RunSheet::RunSheet(WriteTarget &target, KeySpace &keys, const Transaction &transaction, bool keepsFormer,
                   const std::optional<ProblemReport> &report)
    : EffectSheet(target, QStringLiteral("txnAsk"), Kind::Question)
    , m_store(keys.store())
    , m_wantsFormer(keepsFormer)
    , m_ranges(factsOf(transaction).deletedRanges)
{
    setWords(tr("Run this transaction on %1?").arg(target.text()), tr("Run"), !m_ranges.empty());
    constexpr qsizetype maxLines = 8; // a longer text scrolls
    const QStringList lines = TxnWords(m_store.features(), keys.preferences().rules()).lines(transaction);
    auto *const words = new QPlainTextEdit(lines.join(u'\n'), this);
    words->document()->setDocumentMargin(0);
    words->setReadOnly(true);
    words->setFrameShape(QFrame::NoFrame);
    words->setAccessibleName(tr("Summary"));
    words->setFixedHeight(int(std::min(lines.size() + 1, maxLines)) * fontMetrics().lineSpacing() + 4);
    add(words);
    expectProblems().enableIgnoreMenu(keys.preferences(), keys.index().separator());
    showEffect([this] { return effect(); });

    const auto show = [this](const Result<ProblemReport> &found) { setProblems(*found, tr("Run Anyway")); };
    const auto validate = [this, &keys, transaction, show] {
        m_validating = validateTransaction(keys, transaction).then(this, show);
    };
    connect(&keys.preferences(), &Preferences::changed, this, validate);
    report ? show(*report) : validate();
    countNext();
}

bool RunSheet::keepsFormer() const
{
    constexpr qint64 mostKept = 10'000;
    return m_wantsFormer && !m_isUncounted && m_keys <= mostKept;
}

void RunSheet::countNext()
{
    follow();
    if (m_ranges.empty())
        return;
    m_counting = m_store.list({.range = m_ranges.back(), .countOnly = true});
    connect(m_counting.get(), &Listing::finished, this, [this](const std::optional<Error> &error) {
        const QString range = TxnWords::keys(m_ranges.back());
        m_counted +=
            error ? tr("It may delete %1. They could not be counted. %2").arg(range, errorSentence(*error))
                  : tr("Deleting %1 currently affects %2.").arg(range, keysText(m_counting->total()));
        m_keys += error ? 0 : m_counting->total();
        m_isUncounted |= error.has_value();
        m_ranges.pop_back();
        m_counting.release()->deleteLater();
        countNext();
    });
}

EffectSheet::Effect RunSheet::effect() const
{
    Effect now{.text = keepsFormer() ? tr("Up to 64 MiB of previous values are kept for Undo.")
                                     : tr("This cannot be undone: previous values are not kept."),
               .problem = m_ranges.empty() ? QString() : tr("Counting keys…")};
    (m_isUncounted || m_keys > WriteTarget::mostWithoutTyping ? now.danger : now.warning) =
        m_counted.join(u'\n');
    return now;
}

bool RunSheet::isNeeded(const WriteTarget &target, const Transaction &transaction)
{
    return transaction.mutates() &&
           (target.environment().isProduction() || !factsOf(transaction).deletedRanges.empty());
}

} // namespace etcdscope
