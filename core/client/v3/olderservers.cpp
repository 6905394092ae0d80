// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/olderservers.h"

#include "core/base/async/chained.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/membercall.h"

#include <algorithm>

namespace etcdscope::v3 {

namespace {

constexpr int maxWriteBackAttempts = 5;

Error unsupportedBefore(const QVersionNumber &minimum)
{
    return {.kind = ErrorKind::Unsupported,
            .detail = QStringLiteral("this request needs etcd %1 or later").arg(minimum.toString())};
}

bool keepsValueOrLease(const Step &step)
{
    const auto *const put = std::get_if<PutStep>(&step);
    return put && (put->keepValue || (put->lease.kind == LeaseChoice::Kind::Keep && !put->isNew));
}

int minimumMinorVersion(const Step &step)
{
    if (std::holds_alternative<NestedStep>(step))
        return 3;
    if (keepsValueOrLease(step))
        return 2;
    const auto *const put = std::get_if<PutStep>(&step);
    const auto *const removal = std::get_if<RemoveStep>(&step);
    return (put && put->wantPrevious) || (removal && removal->wantPrevious) ? 1 : 0;
}

int minimumMinorVersion(const Condition &condition)
{
    if (!condition.rangeEnd.isEmpty() || condition.target == Condition::Target::Lease)
        return 3;
    return condition.relation == Condition::Relation::NotEqual ? 1 : 0;
}

/// Replaces "keep the value or lease" in puts with explicit ones from `entries`, which has one per such put.
Transaction withExplicitPuts(Transaction transaction, const std::vector<Entry> &entries)
{
    auto next = entries.begin();
    for (Step &step : transaction.success) {
        if (!keepsValueOrLease(step))
            continue;
        auto &put = std::get<PutStep>(step);
        const Entry &entry = *next++;
        if (std::exchange(put.keepValue, false))
            put.value = entry.value;
        if (put.lease.kind == LeaseChoice::Kind::Keep)
            put.lease = LeaseChoice::of(entry.lease);
        // Require that the key is unchanged, unless a condition does so already: etcd limits their number.
        const bool isGuarded = std::ranges::any_of(transaction.conditions, [&](const Condition &one) {
            return one.key == put.key && one.target == Condition::Target::ModRevision &&
                   one.relation == Condition::Relation::Equal;
        });
        if (!isGuarded)
            transaction.conditions.push_back(Condition::unchangedSince(put.key, entry.modRevision));
    }
    return transaction;
}

/// Emulates puts that keep a value or lease with two transactions. The first has the caller's conditions and
/// failure branch, and reads those keys on success. The second writes, and has no failure branch. So only the
/// caller's conditions can trigger the failure branch.
Call<TransactionResult> readAndWriteBack(const Transaction &transaction, const SendTransaction &send,
                                         QObject *context, int attempt)
{
    using Answer = Result<TransactionResult>;
    if (attempt == maxWriteBackAttempts)
        return answered<TransactionResult>(
            Error{.kind = ErrorKind::Conflict, .detail = QStringLiteral("the keys keep changing")});
    Transaction reading = transaction;
    reading.success.clear();
    for (const Step &step : transaction.success) {
        if (keepsValueOrLease(step))
            reading.success.emplace_back(ReadStep{.range = KeyRange::single(std::get<PutStep>(step).key)});
    }
    const bool mayWrite = reading.mutates();
    return chained<TransactionResult>(send(reading), context, [=](const Answer &read) {
        if (!read && !mayWrite)
            return answered<TransactionResult>(notSent(read.error()));
        if (!read || !read->succeeded)
            return answered(read);
        std::vector<Entry> entries;
        for (const StepResult &step : read->steps) {
            if (step.entries.empty()) // a newer server also refuses such a put on a missing key
                return answered<TransactionResult>(
                    Error{.kind = ErrorKind::NotFound, .detail = QStringLiteral("key not found")});
            entries.push_back(step.entries.front());
        }
        Transaction writing = withExplicitPuts(transaction, entries);
        writing.failure.clear();
        return chained<TransactionResult>(send(writing), context, [=](const Answer &written) {
            return written && !written->succeeded ? readAndWriteBack(transaction, send, context, attempt + 1)
                                                  : answered(written);
        });
    });
}

} // namespace

QVersionNumber minimumVersion(const Transaction &transaction)
{
    int minorVersion = 0;
    const auto include = [&minorVersion](const auto &parts) {
        for (const auto &part : parts)
            minorVersion = std::max(minorVersion, minimumMinorVersion(part));
    };
    include(transaction.conditions);
    include(transaction.success);
    include(transaction.failure);
    return minorVersion == 0 ? QVersionNumber() : QVersionNumber(3, minorVersion);
}

Call<TransactionResult> commitOnOlderServer(const Transaction &transaction, const QVersionNumber &version,
                                            const SendTransaction &send, QObject *context)
{
    const std::vector<Entry> placeholders(transaction.success.size());
    const QVersionNumber minimum = minimumVersion(withExplicitPuts(transaction, placeholders));
    if (version < minimum)
        return answered<TransactionResult>(unsupportedBefore(minimum));
    return readAndWriteBack(transaction, send, context, 0);
}

/// Calls LeaseLeases, a harmless method added in 3.3. An older server rejects it as unknown.
Call<QVersionNumber> probeVersion(Channel &channel)
{
    using etcdserverpb::LeaseLeasesResponse;
    return channel.call<LeaseLeasesResponse>(methods::leaseLeases, etcdserverpb::LeaseLeasesRequest())
        .transform([](const Result<LeaseLeasesResponse> &answer) -> Result<QVersionNumber> {
            if (answer ||
                (answer.error().kind == ErrorKind::PermissionDenied && answer.error().grpcCode >= 0))
                return QVersionNumber(3, 3);
            if (answer.error().mayPass() || answer.error().kind == ErrorKind::Unauthenticated)
                return notSent(answer.error());
            return QVersionNumber(3, 0);
        });
}

Call<void> sendIfSupported(Channel &channel, const QVersionNumber &minimum,
                           const std::function<Call<void>()> &send)
{
    if (QVersionNumber::fromString(QString::fromLatin1(channel.probedVersion())) >= minimum)
        return send();
    return chained<void>(
        askStatus(channel), &channel, [minimum, send](const Result<etcdserverpb::StatusResponse> &status) {
            if (!status)
                return answered<void>(notSent(status.error()));
            const auto version = QVersionNumber::fromString(QString::fromStdString(status->version()));
            return version >= minimum ? send() : answered<void>(unsupportedBefore(minimum));
        });
}

} // namespace etcdscope::v3
