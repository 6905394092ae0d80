// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/txnwords.h"

#include "core/commands/quoting.h"
#include "core/edit/transactions/handtransaction.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/textconversion.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"

#include <QMap>

#include <algorithm>

namespace etcdscope {

namespace {

QString shortLiteral(const QByteArray &bytes, qsizetype most = 80)
{
    return bytes.size() <= most
               ? goLiteral(bytes)
               : QStringLiteral("%1… (%2)").arg(goLiteral(bytes.first(most)), formatSize(bytes.size()));
}

QString valueLiteral(const QByteArray &value, const Encoding &encoding, qsizetype most = 80)
{
    const bool isRevealed = encoding.secrets && maskingRules(encoding) == nullptr;
    if (!isRevealed && looksLikeSecret(value))
        return QString::fromUtf8(secretMask);
    // Only the start is shown, and this runs while the user types.
    const QByteArray start = value.left(4'096);
    const QByteArray masked = maskedText(start, encoding);
    if (masked == start)
        return shortLiteral(value, most);
    return goLiteral(utf8Prefix(masked, 2 * most).toByteArray()) +
           (masked.size() > 2 * most ? QStringLiteral("…") : QString());
}

} // namespace

QString TxnWords::keys(const KeyRange &range)
{
    const QString begin = shortLiteral(range.begin);
    if (range.extent == KeyRange::Extent::Single)
        return begin;
    if (range == KeyRange::prefix(range.begin))
        return range.begin.isEmpty() ? tr("all keys") : tr("every key that starts with %1").arg(begin);
    return range.extent == KeyRange::Extent::OpenEnd
               ? tr("every key from %1 on").arg(begin)
               : tr("every key from %1 to before %2").arg(begin, shortLiteral(range.end));
}

QString TxnWords::condition(const Condition &condition) const
{
    using enum Condition::Target;
    const QString key = keys(condition.range());
    if (condition.target == Existence && !condition.rangeEnd.isEmpty())
        return (condition.number != 0 ? tr("this range is not empty: %1") : tr("this range is empty: %1"))
            .arg(key);
    if (condition.target == Existence)
        return (condition.number != 0 ? tr("%1 exists") : tr("%1 does not exist")).arg(key);
    const QMap<Condition::Target, QString> subjects{
        {Value, tr("the value of %1")},
        {Version, tr("the version of %1")},
        {Lease, tr("the lease of %1")},
        {CreateRevision, tr("the create revision of %1")},
        {ModRevision, m_features.history ? tr("the mod revision of %1") : tr("the index of %1")}};
    const QStringList relations{
        tr("%1 is %2"), condition.target == Value ? tr("%1 exists and is not %2") : tr("%1 is not %2"),
        tr("%1 is less than %2"), tr("%1 is greater than %2")};
    return relations[int(condition.relation)].arg(
        subjects[condition.target].arg(key),
        condition.target == Value   ? valueLiteral(condition.value, m_rules.ruleOf(condition.key).encoding)
        : condition.target == Lease ? leaseText(condition.number)
                                    : formatNumber(condition.number));
}

QString TxnWords::step(const Step &step) const
{
    if (const auto *const read = std::get_if<ReadStep>(&step)) {
        const QString text =
            read->at.isValid()
                ? tr("read %1 at revision %2").arg(keys(read->range), formatNumber(read->at.value))
                : tr("read %1").arg(keys(read->range));
        return read->limit > 0 ? tr("%1, at most %2").arg(text, formatNumber(read->limit)) : text;
    }
    if (const auto *const removal = std::get_if<RemoveStep>(&step))
        return tr("delete %1").arg(keys(removal->range));
    const auto &put = std::get<PutStep>(step);
    const QString text = put.keepValue ? tr("write %1 with its current value").arg(shortLiteral(put.key))
                                       : tr("set %1 to %2")
                                             .arg(shortLiteral(put.key),
                                                  valueLiteral(put.value, m_rules.ruleOf(put.key).encoding));
    if (!m_features.leases)
        return tr("%1, and keep its TTL").arg(text);
    return put.lease.id != 0 ? tr("%1, with lease %2").arg(text, leaseText(put.lease.id))
                             : (put.lease.kind == LeaseChoice::Kind::Keep ? tr("%1, and keep its lease")
                                                                          : tr("%1, without a lease"))
                                   .arg(text);
}

QStringList TxnWords::lines(const Transaction &transaction) const
{
    QStringList all;
    for (const Condition &one : transaction.conditions)
        all += (all.isEmpty() ? tr("If %1") : tr("and %1")).arg(condition(one));
    const auto addBranch = [&](const QString &title, const std::vector<Step> &steps) {
        all += title;
        QStringList below;
        for (const Step &one : steps)
            below += std::holds_alternative<NestedStep>(one) ? lines(*std::get<NestedStep>(one).transaction)
                                                             : QStringList{step(one)};
        for (const QString &line : below.isEmpty() ? QStringList{tr("do nothing")} : below)
            all += QStringLiteral("      ") + line;
    };
    const bool compares = !transaction.conditions.empty();
    addBranch(compares ? tr("then") : tr("Always"), transaction.success);
    if (compares || !transaction.failure.empty())
        addBranch(compares ? tr("otherwise") : tr("Never (no comparisons)"), transaction.failure);
    return all;
}

QList<TextRow> TxnWords::responses(const Transaction &transaction, bool succeeded,
                                   const std::vector<StepResult> &results) const
{
    constexpr qsizetype mostRows = 1'000;
    QList<TextRow> rows;
    const auto add = [&rows](const QString &text, RowKind kind = RowKind::Plain) {
        rows.append({.text = text, .gutter = {}, .kind = kind});
    };
    const std::vector<Step> &steps = succeeded ? transaction.success : transaction.failure;
    for (size_t i = 0; i < std::min(steps.size(), results.size()); ++i) {
        const StepResult &result = results[i];
        if (const auto *const inner = std::get_if<NestedStep>(&steps[i])) {
            add(result.succeeded ? tr("nested transaction: comparisons succeeded")
                                 : tr("nested transaction: a comparison failed"),
                RowKind::Heading);
            for (const TextRow &row : responses(*inner->transaction, result.succeeded, result.steps))
                add(QStringLiteral("  ") + row.text, row.kind);
            continue;
        }
        const auto *const read = std::get_if<ReadStep>(&steps[i]);
        const qint64 all = std::max({result.count, result.removed, qint64(result.entries.size())});
        add(step(steps[i]), RowKind::Heading);
        add(read                                        ? tr("%1 found").arg(keysText(all))
            : std::holds_alternative<PutStep>(steps[i]) ? tr("written")
                                                        : tr("%1 deleted").arg(keysText(all)));
        qint64 shown = 0;
        for (; shown < qint64(result.entries.size()) && rows.size() < mostRows; ++shown) {
            const Entry &entry = result.entries[size_t(shown)];
            add(read && read->keysOnly
                    ? shortName(entry.key)
                    : (read ? tr("%1 is %2 (%3)") : tr("%1 was %2 (%3)"))
                          .arg(shortName(entry.key),
                               valueLiteral(entry.value, m_rules.ruleOf(entry.key).encoding, 200),
                               positionText(m_features, entry.modRevision)));
        }
        if (shown < all && !result.entries.empty())
            add(tr("%1 not shown").arg(keysText(all - shown)));
    }
    return rows;
}

QString TxnWords::problem(const Transaction &transaction) const
{
    const TransactionFacts facts = factsOf(transaction);
    if (facts.operations == 0)
        return tr("Add a comparison or an operation.");
    if (facts.hasEmptyKey)
        return tr("Enter a key in every row.");
    if (!facts.writtenTwice.isEmpty())
        return tr("%1 is written twice in one branch, which etcd rejects.")
            .arg(shortLiteral(facts.writtenTwice));
    return m_features.transactions ? QString() : problemWithoutTransactions(transaction);
}

QString TxnWords::problemWithoutTransactions(const Transaction &transaction) const
{
    const Step *const only = transaction.success.size() == 1 && transaction.failure.empty()
                                 ? &transaction.success.front()
                                 : nullptr;
    const auto *const put = std::get_if<PutStep>(only);
    const auto *const removal = std::get_if<RemoveStep>(only);
    if (!put && (!removal || removal->range.extent != KeyRange::Extent::Single))
        return tr("The v2 API can compare and then write or delete one key.");
    const QByteArray &key = put ? put->key : removal->range.begin;
    if (std::ranges::any_of(transaction.conditions, [&key](const Condition &one) { return one.key != key; }))
        return tr("The v2 API can only compare the key that it writes.");
    const QString wrongKey = keyProblem(m_features, key);
    return wrongKey.isEmpty() && put ? valueProblem(m_features, put->value) : wrongKey;
}

QString TxnWords::size(const Transaction &transaction) const
{
    if (!m_features.transactions)
        return {};
    const TransactionFacts facts = factsOf(transaction);
    const QString text = tr("Longest list: %1 of at most %2 operations. Size: %3 of at most %4.")
                             .arg(formatNumber(facts.operations), formatNumber(m_features.transactionLimit),
                                  formatSize(facts.bytes), formatSize(m_features.requestLimit));
    return facts.operations > m_features.transactionLimit || facts.bytes > m_features.requestLimit
               ? tr("%1 The server refuses this unless its limits were raised.").arg(text)
               : text;
}

QString TxnWords::problem(const ParsedTxn &parsed)
{
    using enum ParsedTxn::Problem;
    const QMap<ParsedTxn::Problem, QString> texts{
        {Quotes, tr("A quote is not closed, or an escape is unknown.")},
        {Compare,
         tr("A comparison looks like value(\"key\") = \"text\". Operations follow after an empty line.")},
        {Operation, tr("An operation is get KEY [END], put KEY VALUE or del KEY [END].")},
        {Option, tr("An option is unknown or conflicts with another.")},
        {Number, tr("A number is expected. Leases are hexadecimal.")},
        {Heading,
         tr("This heading is out of order. The order is: compares, success requests, failure requests.")},
        {NoHeading,
         tr("It is not clear whether this runs on success or on failure. Remove the empty line above "
            "it, or write the heading “failure requests:” there.")},
        {Typography,
         tr("A word begins with a curly quote or a long dash. Type \" or -- instead. If the sign is "
            "part of a key or value, put straight quotes around that.")},
        {ShellCommand, tr("The input to etcdctl is ambiguous, or there are other commands. Keep only the "
                          "lines that etcdctl txn reads.")},
        {ShellVariable, tr("A shell would expand $ or ` in this command. Replace them with their values.")},
        {Structure,
         tr("A transaction has three lists, with one empty line between them. Each “txn {” needs its “}”.")}};
    return parsed.problem == None ? QString() : tr("Line %1: %2").arg(parsed.line).arg(texts[parsed.problem]);
}

} // namespace etcdscope
