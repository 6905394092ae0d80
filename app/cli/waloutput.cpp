// SPDX-License-Identifier: Apache-2.0
#include "app/cli/waloutput.h"

#include "core/base/printable.h"
#include "core/transfer/exportlines.h"
#include "ui/text/datadir/requesttext.h"
#include "ui/text/textcolumns.h"

#include <QCoreApplication>
#include <QString>

#include <algorithm>
#include <array>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct WalTableText
{
    Q_DECLARE_TR_FUNCTIONS(WalTableText)
};

/// Formats one table line. The widths are fixed, so that a line can be printed before the next is read.
QByteArray walColumns(const std::array<QString, 8> &cells)
{
    constexpr std::array<qsizetype, 8> widths{9, 4, 9, 12, 12, 17, 7, 0};
    constexpr std::array isNumber{true, true, true, false, false, false, true, false};
    QString line;
    for (size_t i = 0; i + 1 < cells.size(); ++i) {
        const QString padding(std::max<qsizetype>(widths[i] - columnsOf(cells[i]), 0), u' ');
        line += isNumber[i] ? QString(padding + cells[i]) : QString(cells[i] + padding);
        line += u"  "_s;
    }
    if (cells.back().isEmpty())
        line.chop(2);
    return QString(line + cells.back() + u'\n').toUtf8();
}

/// Whether the WAL entry has a revision and is committed. Another leader may replace an uncommitted entry.
bool hasAgreedRevision(const WalRow &row)
{
    return row.outcome.revision > 0 &&
           (row.status == RequestStatus::Applied || row.status == RequestStatus::Agreed);
}

QString walStatusText(const WalRow &row)
{
    using Effect = RequestOutcome::Effect;
    using Kind = LoggedRequest::Kind;
    if (row.status == RequestStatus::Overwritten)
        return WalTableText::tr("overwritten");
    if (row.status == RequestStatus::NotKnown)
        return WalTableText::tr("not known");
    if (row.outcome.effect == Effect::Refused)
        return WalTableText::tr("refused");
    // The outcome of a user or role change is unknown: the WAL also holds those that etcd denied, and neither
    // kind creates a revision.
    const Kind kind = row.request.kind;
    if (row.outcome.effect == Effect::Unknown || kind == Kind::Access)
        return WalTableText::tr("unknown");
    const bool canChangeKeys =
        kind == Kind::Put || kind == Kind::Delete || kind == Kind::Txn || kind == Kind::RevokeLease;
    if (row.outcome.effect == Effect::NoChange && canChangeKeys)
        return WalTableText::tr("unchanged");
    return row.status == RequestStatus::Applied ? WalTableText::tr("applied") : WalTableText::tr("agreed");
}

/// Appends members to an unclosed JSON object. Each starts with a comma, so the object must not be empty.
class WalJson final
{
public:
    explicit WalJson(QByteArray &text)
        : m_text(text)
    {
    }

    void addRaw(const char *name, QByteArrayView json)
    {
        m_text.append(",\"").append(name).append("\":").append(json);
    }
    void addNumber(const char *name, qint64 value) { addRaw(name, QByteArray::number(value)); }
    void addBytes(const char *name, QByteArrayView value)
    {
        appendExportedBytes(m_text.append(','), name, value);
    }
    void addBytesIfAny(const char *name, QByteArrayView value)
    {
        if (!value.isEmpty())
            addBytes(name, value);
    }
    void addHexId(const char *name, quint64 value)
    {
        addBytes(name, QByteArray::number(value, 16).rightJustified(16, '0'));
    }
    void addFlag(const char *name, bool isSet)
    {
        if (isSet)
            addRaw(name, "true");
    }

    template<class Item, class Write>
    void addList(const char *name, const std::vector<Item> &items, Write write)
    {
        addRaw(name, "[");
        for (const Item &item : items) {
            m_text.append(&item == items.data() ? "{" : ",{");
            write(item);
            m_text.append('}');
        }
        m_text.append(']');
    }

    void addStep(const LoggedRequest::Step &step)
    {
        using enum LoggedRequest::Kind;
        if (step.kind == Txn) {
            const auto inner = [this](const LoggedRequest::Step &one) {
                appendExportedBytes(m_text, "request",
                                    one.kind == Put      ? "put"
                                    : one.kind == Delete ? "delete"
                                    : one.kind == Range  ? "range"
                                                         : "txn");
                this->addStep(one);
            };
            addList("compare", step.comparisons, [this](const auto &one) { addComparison(one); });
            addList("success", step.success, inner);
            addList("failure", step.failure, inner);
            return;
        }
        addBytes("key", step.key);
        addBytesIfAny("rangeEnd", step.rangeEnd);
        if (step.kind == Put && !step.keepsValue)
            addBytes("value", step.value);
        if (step.lease != 0)
            addHexId("lease", quint64(step.lease));
        addFlag("ignoreValue", step.keepsValue);
        addFlag("ignoreLease", step.keepsLease);
    }

    void addRequestFields(const LoggedRequest &request)
    {
        using enum LoggedRequest::Kind;
        if (request.kind == Range || request.kind == Put || request.kind == Delete || request.kind == Txn)
            addStep(request.step);
        if (request.kind == GrantLease || request.kind == RevokeLease)
            addHexId("lease", quint64(request.lease));
        if (request.kind == GrantLease || request.kind == Compact)
            addNumber(request.kind == Compact ? "compactRevision" : "ttl", request.number);
        if (request.kind == CheckpointLeases) {
            addList("leases", request.checkpoints, [this](const LoggedRequest::Checkpoint &one) {
                m_text.append("\"ttl\":").append(QByteArray::number(one.secondsLeft));
                addHexId("lease", quint64(one.lease));
            });
        }
        if (request.memberId != 0)
            addHexId("member", request.memberId);
        addBytesIfAny("subject", request.subject);
        addBytesIfAny("detail", request.detail);
    }

private:
    void addComparison(const LoggedRequest::Comparison &one)
    {
        using enum LoggedRequest::Comparison::Target;
        appendExportedBytes(m_text, "key", one.key);
        addBytesIfAny("rangeEnd", one.rangeEnd);
        addBytes("target", std::array{"version", "create", "mod", "value", "lease"}[size_t(one.target)]);
        addBytes("result", std::array{"=", ">", "<", "!="}[size_t(one.test)]);
        if (one.target == Value)
            addBytes("value", one.value);
        else if (one.target == Lease)
            addHexId("lease", quint64(one.number));
        else
            addNumber("number", one.number);
    }

    QByteArray &m_text;
};

} // namespace

QByteArray walTableHead()
{
    return walColumns({WalTableText::tr("Index"), WalTableText::tr("Term"), WalTableText::tr("Revision"),
                       WalTableText::tr("Status"), WalTableText::tr("User"), WalTableText::tr("Request"),
                       WalTableText::tr("Bytes"), WalTableText::tr("Key")});
}

QByteArray walTableLine(const WalRow &row, const RequestStepTest &matches)
{
    using enum RequestOutcome::Effect;
    const bool mayHaveOne = row.status != RequestStatus::Overwritten &&
                            (row.outcome.effect == Changed || row.outcome.effect == Unknown);
    const QString revision = hasAgreedRevision(row) ? QString::number(row.outcome.revision)
                             : mayHaveOne           ? u"?"_s
                                                    : u"-"_s;
    return walColumns({QString::number(row.entry.index), QString::number(row.entry.term), revision,
                       walStatusText(row), row.request.user.isEmpty() ? u"-"_s : printable(row.request.user),
                       requestKindText(row.request),
                       row.request.size ? QString::number(*row.request.size) : u"-"_s,
                       requestSubjectText(row.request, row.outcome, matches).joined()});
}

QByteArray walJsonLine(const WalRow &row)
{
    QByteArray text = "{\"index\":" + QByteArray::number(row.entry.index);
    WalJson json(text);
    json.addNumber("term", row.entry.term);
    json.addBytes("user", row.request.user);
    json.addBytes("request", row.request.name);
    json.addRequestFields(row.request);
    if (row.request.size)
        json.addNumber("size", *row.request.size);
    json.addBytes("status", std::array{"applied", "agreed", "unknown", "overwritten"}[size_t(row.status)]);
    json.addFlag("afterFault", row.entry.isAfterFault);
    if (row.status != RequestStatus::Overwritten) {
        json.addBytes("outcome",
                      std::array{"unknown", "changed", "unchanged", "refused"}[size_t(row.outcome.effect)]);
        if (row.request.kind == LoggedRequest::Kind::Txn)
            json.addBytes("branch", std::array{"unknown", "success", "failure"}[size_t(row.outcome.branch)]);
        if (hasAgreedRevision(row))
            json.addNumber("revision", row.outcome.revision);
    }
    text.append("}\n");
    return text;
}

} // namespace etcdscope
