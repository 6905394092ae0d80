// SPDX-License-Identifier: Apache-2.0
#include "core/commands/txnsource.h"

#include "core/commands/quoting.h"

#include <QList>
#include <QStringList>

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

using Target = Condition::Target;

/// The name of a target for etcdctl and Python, and for Go.
std::pair<QString, QString> namesOf(Target target)
{
    switch (target) {
    case Target::Value:
        return {QStringLiteral("value"), QStringLiteral("Value")};
    case Target::Version:
        return {QStringLiteral("version"), QStringLiteral("Version")};
    case Target::ModRevision:
        return {QStringLiteral("mod"), QStringLiteral("ModRevision")};
    case Target::Lease:
        return {QStringLiteral("lease"), QStringLiteral("LeaseValue")};
    case Target::CreateRevision:
    case Target::Existence:
        break;
    }
    return {QStringLiteral("create"), QStringLiteral("CreateRevision")};
}

/// A key exists if its create revision is above 0.
QString signOf(const Condition &condition)
{
    if (condition.target == Target::Existence)
        return (condition.number != 0) == (condition.relation == Condition::Relation::Equal)
                   ? QStringLiteral(">")
                   : QStringLiteral("=");
    return QLatin1String(std::array{"=", "!=", "<", ">"}[size_t(condition.relation)]);
}

QString numberOf(const Condition &condition)
{
    return QString::number(condition.target == Target::Existence ? 0 : condition.number);
}

QString when(bool holds, const QString &text)
{
    return holds ? text : QString();
}

const KeyRange &rangeOfStep(const Step &step)
{
    return std::holds_alternative<ReadStep>(step) ? std::get<ReadStep>(step).range
                                                  : std::get<RemoveStep>(step).range;
}

bool isPrefix(const KeyRange &range)
{
    return range == KeyRange::prefix(range.begin);
}

QString stepText(const Step &step)
{
    if (const auto *const inner = std::get_if<NestedStep>(&step)) {
        QStringList lines = txnText(*inner->transaction).split(u'\n');
        while (!lines.isEmpty() && lines.last().isEmpty())
            lines.removeLast();
        QString text = QStringLiteral("txn {\n");
        for (const QString &line : std::as_const(lines))
            text += when(!line.isEmpty(), QStringLiteral("  ")) + line + u'\n';
        return text + u'}';
    }
    QString text;
    QList<QByteArray> words;
    if (const auto *const put = std::get_if<PutStep>(&step)) {
        text = QStringLiteral("put") +
               when(put->lease.id != 0, QStringLiteral(" --lease=%1").arg(quint64(put->lease.id), 0, 16)) +
               when(put->lease.kind == LeaseChoice::Kind::Keep, QStringLiteral(" --ignore-lease")) +
               when(put->keepValue, QStringLiteral(" --ignore-value")) +
               when(put->wantPrevious, QStringLiteral(" --prev-kv"));
        words = put->keepValue ? QList{put->key} : QList{put->key, put->value};
    } else {
        if (const auto *const read = std::get_if<ReadStep>(&step))
            text = QStringLiteral("get") + when(read->keysOnly, QStringLiteral(" --keys-only")) +
                   when(read->limit > 0, QStringLiteral(" --limit=%1").arg(read->limit)) +
                   when(read->at.isValid(), QStringLiteral(" --rev=%1").arg(read->at.value));
        else
            text = QStringLiteral("del") +
                   when(std::get<RemoveStep>(step).wantPrevious, QStringLiteral(" --prev-kv"));
        const KeyRange &range = rangeOfStep(step);
        words += range.begin;
        if (isPrefix(range) || range.extent == KeyRange::Extent::OpenEnd)
            text += isPrefix(range) ? QStringLiteral(" --prefix") : QStringLiteral(" --from-key");
        else if (range.extent == KeyRange::Extent::Span)
            words += range.end;
    }
    text += when(words.first().startsWith('-') || words.last().startsWith('-'), QStringLiteral(" --"));
    for (const QByteArray &word : std::as_const(words))
        text += u' ' + goLiteral(word);
    return text;
}

/// A language in which a transaction is three lists. A part that it has no words for is empty.
struct Language
{
    QString (*compare)(const Condition &);
    QString (*step)(const Step &);
    QString indent;

    /// Puts the lists into %1, %2 and %3 of `frame`.
    [[nodiscard]] QString fill(const QString &frame, const Transaction &transaction) const
    {
        std::array<QString, 3> lists;
        bool isComplete = true;
        const auto add = [&](QString &list, QString part) {
            isComplete &= !part.isEmpty();
            list += when(list.isEmpty(), QStringLiteral("\n")) + indent +
                    part.replace(u'\n', u'\n' + indent) + QStringLiteral(",\n");
        };
        for (const Condition &condition : transaction.conditions)
            add(lists[0], compare(condition));
        for (const Step &one : transaction.success)
            add(lists[1], step(one));
        for (const Step &one : transaction.failure)
            add(lists[2], step(one));
        return when(isComplete, frame.arg(lists[0], lists[1], lists[2]));
    }
};

QString goCompare(const Condition &condition)
{
    return QStringLiteral("clientv3.Compare(clientv3.%1(%2), \"%3\", %4)")
               .arg(namesOf(condition.target).second, goLiteral(condition.key), signOf(condition),
                    condition.target == Target::Value ? goLiteral(condition.value) : numberOf(condition)) +
           when(!condition.rangeEnd.isEmpty(),
                QStringLiteral(".WithRange(%1)").arg(goLiteral(condition.rangeEnd)));
}

QString goStep(const Step &step)
{
    if (const auto *const inner = std::get_if<NestedStep>(&step))
        return Language{goCompare, goStep, QStringLiteral("\t")}.fill(
            QStringLiteral("clientv3.OpTxn([]clientv3.Cmp{%1}, []clientv3.Op{%2}, []clientv3.Op{%3})"),
            *inner->transaction);
    const auto with = [](bool holds, const char *option, const QString &argument = {}) {
        return when(holds, QStringLiteral(", clientv3.With%1(%2)").arg(QLatin1String(option), argument));
    };
    if (const auto *const put = std::get_if<PutStep>(&step))
        return QStringLiteral("clientv3.OpPut(%1, %2").arg(goLiteral(put->key), goLiteral(put->value)) +
               with(put->lease.id != 0, "Lease", QString::number(put->lease.id)) +
               with(put->lease.kind == LeaseChoice::Kind::Keep, "IgnoreLease") +
               with(put->keepValue, "IgnoreValue") + with(put->wantPrevious, "PrevKV") + u')';
    const KeyRange &range = rangeOfStep(step);
    const QString keys =
        goLiteral(range.begin) + with(isPrefix(range), "Prefix") +
        with(!isPrefix(range) && range.extent == KeyRange::Extent::OpenEnd, "FromKey") +
        with(!isPrefix(range) && range.extent == KeyRange::Extent::Span, "Range", goLiteral(range.end));
    if (const auto *const read = std::get_if<ReadStep>(&step))
        return QStringLiteral("clientv3.OpGet(") + keys + with(read->keysOnly, "KeysOnly") +
               with(read->limit > 0, "Limit", QString::number(read->limit)) +
               with(read->at.isValid(), "Rev", QString::number(read->at.value)) + u')';
    return QStringLiteral("clientv3.OpDelete(") + keys +
           with(std::get<RemoveStep>(step).wantPrevious, "PrevKV") + u')';
}

QString pythonKeys(const QByteArray &key, const QByteArray &end)
{
    return pythonLiteral(key.isEmpty() ? QByteArray(1, '\0') : key) +
           when(!end.isEmpty(), QStringLiteral(", range_end=") + pythonLiteral(end));
}

QString pythonCompare(const Condition &condition)
{
    const QString sign = signOf(condition);
    return when(
        condition.target != Target::Lease,
        QStringLiteral("etcd.transactions.%1(%2) %3 %4")
            .arg(namesOf(condition.target).first, pythonKeys(condition.key, condition.rangeEnd),
                 sign == u'=' ? QStringLiteral("==") : sign,
                 condition.target == Target::Value ? pythonLiteral(condition.value) : numberOf(condition)));
}

QString pythonStep(const Step &step)
{
    if (const auto *const inner = std::get_if<NestedStep>(&step))
        return Language{pythonCompare, pythonStep, QStringLiteral("    ")}.fill(
            QStringLiteral("etcd.transactions.txn(compare=[%1], success=[%2], failure=[%3])"),
            *inner->transaction);
    if (const auto *const put = std::get_if<PutStep>(&step))
        return when(!put->keepValue && put->lease.kind != LeaseChoice::Kind::Keep,
                    QStringLiteral("etcd.transactions.put(%1, %2%3%4)")
                        .arg(pythonLiteral(put->key), pythonLiteral(put->value),
                             when(put->lease.id != 0, QStringLiteral(", lease=%1").arg(put->lease.id)),
                             when(put->wantPrevious, QStringLiteral(", prev_kv=True"))));
    const KeyRange &range = rangeOfStep(step);
    const QString keys =
        pythonKeys(range.begin, range.extent == KeyRange::Extent::OpenEnd ? QByteArray(1, '\0') : range.end);
    if (const auto *const read = std::get_if<ReadStep>(&step))
        return when(!read->keysOnly && read->limit == 0 && !read->at.isValid(),
                    QStringLiteral("etcd.transactions.get(%1)").arg(keys));
    return QStringLiteral("etcd.transactions.delete(%1%2)")
        .arg(keys, when(std::get<RemoveStep>(step).wantPrevious, QStringLiteral(", prev_kv=True")));
}

} // namespace

QString txnText(const Transaction &transaction)
{
    QString text;
    for (const Condition &one : transaction.conditions) {
        const QByteArray operand = one.target == Target::Value   ? one.value
                                   : one.target == Target::Lease ? QByteArray::number(quint64(one.number), 16)
                                                                 : numberOf(one).toLatin1();
        text += QStringLiteral("%1(%2%3) %4 %5\n")
                    .arg(namesOf(one.target).first, goLiteral(one.key),
                         when(!one.rangeEnd.isEmpty(), QStringLiteral(", ") + goLiteral(one.rangeEnd)),
                         signOf(one), goLiteral(operand));
    }
    for (const std::vector<Step> *const steps : {&transaction.success, &transaction.failure}) {
        text += u'\n';
        for (const Step &step : *steps)
            text += stepText(step) + u'\n';
    }
    return text + u'\n';
}

bool fitsEtcdctl(const Transaction &transaction)
{
    const auto isNested = [](const Step &step) { return std::holds_alternative<NestedStep>(step); };
    return std::ranges::none_of(transaction.success, isNested) &&
           std::ranges::none_of(transaction.failure, isNested) &&
           std::ranges::none_of(transaction.conditions, [](const Condition &one) {
               return one.target == Target::Lease || !one.rangeEnd.isEmpty();
           });
}

QString goSource(const Transaction &transaction)
{
    return Language{goCompare, goStep, QStringLiteral("\t")}.fill(
        QStringLiteral("resp, err := cli.Txn(ctx).If(%1).Then(%2).Else(%3).Commit()\n"), transaction);
}

QString pythonSource(const Transaction &transaction)
{
    return Language{pythonCompare, pythonStep, QStringLiteral("    ")}.fill(
        QStringLiteral("succeeded, responses = etcd.transaction(compare=[%1], success=[%2], failure=[%3])\n"),
        transaction);
}

} // namespace etcdscope
