// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/replay/requestapplier.h"

#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr RequestApplier::Result refusedByEtcd{.effect = RequestOutcome::Effect::Refused};
constexpr RequestApplier::Result needsLostData{.stop = LogReplay::Stop::DamagedDatabase};

/// Converts etcd's verdict on a request that changes no keys into a Result.
RequestApplier::Result resultOfVerdict(ReplayVerdict verdict)
{
    if (verdict == ReplayVerdict::DependsOnServer)
        return {.stop = LogReplay::Stop::DependsOnServer};
    return verdict == ReplayVerdict::Refused ? refusedByEtcd : RequestApplier::Result();
}

/// Whether the database has lost its current revision, or a bucket that any request's outcome may depend on.
bool hasLostState(const SnapshotContents &database)
{
    if (!database.facts.loss)
        return !database.areRecordsComplete;
    const DatabaseLoss &loss = *database.facts.loss;
    constexpr std::array needed{"meta", "lease", "alarm", "auth", "authUsers", "authRoles"};
    return loss.isEndLost || loss.isGarbled || std::ranges::any_of(needed, [&loss](const char *name) {
               return loss.damagedBuckets.contains(name);
           });
}

} // namespace

RequestApplier::RequestApplier(const RaftLog &log, const SnapshotContents &database, ReplayedKeys &keys)
    : m_log(log)
    , m_reader(log)
    , m_keys(keys)
    , m_records(database.records)
    , m_compacted(database.facts.compacted.isValid() ? database.facts.compacted.value : -1)
    , m_isStateLost(hasLostState(database))
{
}

RequestApplier::Result RequestApplier::apply(qsizetype row)
{
    using enum LoggedRequest::Kind;
    if (m_isStateLost)
        return needsLostData;
    const std::optional<QByteArrayView> data = m_reader.dataOf(row);
    if (!data)
        return {.stop = LogReplay::Stop::DamagedLog};
    const LoggedRequest request = decodeRequest(*data, m_log.at(row).isConfChange);
    switch (request.kind) {
    case Unknown:
        return {.stop = LogReplay::Stop::UnknownRequest};
    case Put:
    case Delete:
    case Txn:
        return changeKeys(request);
    case Compact:
        return compact(request);
    case GrantLease:
        return grantLease(request);
    case RevokeLease:
        return revokeLease(request);
    case Access:
        return changeAccounts(request, *data);
    case Member:
        return resultOfVerdict(m_cluster.applyToMembers(request));
    case CheckpointLeases:
        checkpointLeases(request);
        break;
    case Alarm:
        m_cluster.applyToAlarms(request);
        break;
    case Cluster:
        m_cluster.applyToVersion(request);
        break;
    case NewLeader:
    case Range:
    case SignIn:
    case V2:
        break;
    }
    return {};
}

bool RequestApplier::hasLease(qint64 id) const
{
    return recordIn(m_records, "lease", storedNumber(id)) != nullptr;
}

ReplayVerdict RequestApplier::verdictIfDenied() const
{
    return m_cluster.maySkipPermissions() ? ReplayVerdict::DependsOnServer : ReplayVerdict::Refused;
}

/// etcd 3.7 always makes the stricter checks of a transaction. Before that, the permission checks depend on
/// the patch release, and only the member that answers the client checks a top-level range's revision.
ReplayVerdict RequestApplier::verdictIfOnlyNewEtcdRejects() const
{
    return m_cluster.isAtLeast(7) ? ReplayVerdict::Refused : ReplayVerdict::DependsOnServer;
}

std::optional<bool> RequestApplier::permitsLease(const LoggedRequest &request, qint64 lease)
{
    const AccessRights &rights = m_accounts.rightsOf(request);
    if (rights.everything || !hasLease(lease))
        return true;
    const std::optional<std::vector<StoredVersion>> keys = m_keys.keysOfLease(lease);
    if (!keys)
        return std::nullopt;
    return std::ranges::all_of(*keys,
                               [&rights](const StoredVersion &one) { return rights.mayWrite(one.key); });
}

std::optional<bool> RequestApplier::permits(const LoggedRequest &request, const Step &step, Checks checks)
{
    using enum LoggedRequest::Kind;
    const AccessRights &rights = m_accounts.rightsOf(request);
    const auto covers = [](const KeyRanges &ranges, const QByteArray &key, const QByteArray &end) {
        // If a range ends before it begins, etcd requires a permission for all keys between the two ends.
        const KeyRange range = requestedRange(key, end);
        return ranges.covers(range.isEmpty() ? KeyRange::span(end, successorOf(key)) : range);
    };
    if (step.kind == Delete)
        return covers(rights.writable, step.key, step.rangeEnd) &&
               (!step.wantsPrevious || covers(rights.readable, step.key, step.rangeEnd));
    if (step.kind == Put && !rights.mayWrite(step.key))
        return false;
    if (checks == Checks::OfAllServers && &step != &request.step)
        return true;
    if (step.kind == Range)
        return covers(rights.readable, step.key, step.rangeEnd);
    if (step.kind == Put)
        return step.wantsPrevious && !rights.mayRead(step.key) ? false : permitsLease(request, step.lease);

    for (const LoggedRequest::Comparison &comparison : step.comparisons) {
        if (!covers(rights.readable, comparison.key, comparison.rangeEnd))
            return false;
    }
    for (const std::vector<Step> *branch : {&step.success, &step.failure}) {
        for (const Step &inner : *branch) {
            if (const std::optional<bool> isPermitted = permits(request, inner, checks); isPermitted != true)
                return isPermitted;
        }
    }
    return true;
}

std::optional<ReplayVerdict> RequestApplier::permissionVerdict(const LoggedRequest &request)
{
    if (m_accounts.rightsOf(request).everything)
        return ReplayVerdict::Allowed;
    for (const Checks checks : {Checks::OfAllServers, Checks::OfStrictest}) {
        const std::optional<bool> isPermitted = permits(request, request.step, checks);
        if (!isPermitted)
            return std::nullopt;
        if (!*isPermitted)
            return checks == Checks::OfAllServers ? verdictIfDenied() : verdictIfOnlyNewEtcdRejects();
    }
    return ReplayVerdict::Allowed;
}

std::optional<bool> RequestApplier::evaluateComparison(const LoggedRequest::Comparison &comparison) const
{
    const KeyRange range = requestedRange(comparison.key, comparison.rangeEnd);
    if (!m_keys.isRangeFreeOfDataLoss(range))
        return std::nullopt;
    const bool isOfValue = comparison.target == LoggedRequest::Comparison::Target::Value;
    const std::vector<StoredVersion> versions = m_keys.within(range);
    if (versions.empty())
        return !isOfValue && comparison.holdsFor({}, {});
    for (const StoredVersion &version : versions) {
        const std::optional<QByteArray> value =
            isOfValue ? m_keys.valueOf(version, comparison.value.size() + 1) : QByteArray();
        if (!value)
            return std::nullopt;
        if (!comparison.holdsFor(version, *value))
            return false;
    }
    return true;
}

std::optional<bool> RequestApplier::chooseSteps(const Step &transaction,
                                                std::vector<const Step *> &chosen) const
{
    std::optional<bool> succeeds = true;
    for (auto next = transaction.comparisons.begin();
         succeeds == true && next != transaction.comparisons.end(); ++next)
        succeeds = evaluateComparison(*next);
    if (!succeeds)
        return std::nullopt;
    for (const Step &step : *succeeds ? transaction.success : transaction.failure) {
        if (step.kind != LoggedRequest::Kind::Txn)
            chosen.push_back(&step);
        else if (!chooseSteps(step, chosen).has_value())
            return std::nullopt;
    }
    return succeeds;
}

/// Applies one put or delete. False for an invalid step, which etcd would never have logged.
bool RequestApplier::write(const Step &step)
{
    if (step.kind == LoggedRequest::Kind::Delete) {
        for (const StoredVersion &version : m_keys.within(requestedRange(step.key, step.rangeEnd)))
            m_keys.remove(version.key);
    } else if (step.kind == LoggedRequest::Kind::Put) {
        const bool keeps = step.keepsValue || step.keepsLease;
        const std::optional<StoredVersion> former = keeps ? m_keys.find(step.key) : std::nullopt;
        if (step.key.isEmpty() || (keeps && !former))
            return false;
        StoredVersion version{.key = step.key, .lease = step.keepsLease ? former->lease : step.lease};
        if (step.keepsValue) {
            version.valueOffset = former->valueOffset;
            version.valueSize = former->valueSize;
        } else if (!step.value.isEmpty()) {
            const RaftLog::Place place = m_reader.locationOfLastRead();
            version.valueOffset = m_keys.valueOffsetOf(place.file, place.offset + step.valueOffset);
            version.valueSize = step.value.size();
        }
        m_keys.put(version);
    }
    return true;
}

/// As in etcd, all comparisons and checks see the keys as they were before the request.
RequestApplier::Result RequestApplier::changeKeys(const LoggedRequest &request)
{
    using enum LoggedRequest::Kind;
    const std::optional<ReplayVerdict> permission = permissionVerdict(request);
    ReplayVerdict verdict =
        std::max(m_cluster.alarmVerdict(request), permission.value_or(ReplayVerdict::Allowed));
    if (verdict == ReplayVerdict::Refused)
        return refusedByEtcd;
    std::vector<const Step *> steps;
    std::optional<bool> succeeds = true;
    if (request.kind == Txn)
        succeeds = chooseSteps(request.step, steps);
    else
        steps.push_back(&request.step);
    if (!permission || !succeeds)
        return needsLostData;

    const std::vector<Step> &ownSteps = *succeeds ? request.step.success : request.step.failure;
    for (const Step *step : steps) {
        if (step->kind == Range) {
            if (step->revision == 0 || (step->revision >= m_compacted && step->revision <= m_keys.revision()))
                continue;
            const bool isOwn =
                std::ranges::any_of(ownSteps, [step](const Step &own) { return &own == step; });
            verdict = std::max(verdict, isOwn ? verdictIfOnlyNewEtcdRejects() : ReplayVerdict::Refused);
        } else if (step->lease != 0 && !hasLease(step->lease)) {
            verdict = ReplayVerdict::Refused;
        } else if (!m_keys.isRangeFreeOfDataLoss(requestedRange(step->key, step->rangeEnd))) {
            // The key's old state may be lost. Even a put needs it, for its version and create revision.
            return needsLostData;
        } else if ((step->keepsValue || step->keepsLease) && !m_keys.find(step->key)) {
            return refusedByEtcd;
        }
        if (verdict == ReplayVerdict::Refused)
            return refusedByEtcd;
    }

    if (!std::ranges::all_of(steps, [&](const Step *step) { return write(*step); }))
        return {.stop = LogReplay::Stop::UnknownRequest};
    const bool hasChanged = m_keys.finishRequest();
    if (verdict == ReplayVerdict::DependsOnServer)
        return hasChanged ? resultOfVerdict(verdict) : Result();
    const auto branch = *succeeds ? RequestOutcome::Branch::Success : RequestOutcome::Branch::Failure;
    return {.effect = hasChanged ? RequestOutcome::Effect::Changed : RequestOutcome::Effect::NoChange,
            .branch = request.kind == Txn ? branch : RequestOutcome::Branch::Unknown};
}

RequestApplier::Result RequestApplier::compact(const LoggedRequest &request)
{
    if (request.number <= m_compacted || request.number > m_keys.revision())
        return refusedByEtcd;
    const ReplayVerdict verdict = m_cluster.alarmVerdict(request);
    if (verdict == ReplayVerdict::Allowed) {
        // Only schedule the compaction. The old versions stay, as in etcd until its compaction has run.
        m_compacted = request.number;
        m_records["meta"]["scheduledCompactRev"] = storedNumber(m_compacted) + '_' + storedNumber(0);
    }
    return resultOfVerdict(verdict);
}

RequestApplier::Result RequestApplier::grantLease(const LoggedRequest &request)
{
    constexpr qint64 longest = 9'000'000'000; // seconds; etcd's MaxLeaseTTL
    if (request.lease == 0 || request.number > longest || hasLease(request.lease))
        return refusedByEtcd;
    const ReplayVerdict verdict = m_cluster.alarmVerdict(request);
    // Ignore etcd's minimum TTL, which depends on a flag. etcd enforces it when it loads the lease.
    if (verdict == ReplayVerdict::Allowed)
        m_records["lease"][storedNumber(request.lease)] =
            StoredMessage()
                .setNumber(1, request.lease)
                .setNumber(2, std::max<qint64>(1, request.number))
                .serialized();
    return resultOfVerdict(verdict);
}

RequestApplier::Result RequestApplier::revokeLease(const LoggedRequest &request)
{
    if (!hasLease(request.lease) || m_cluster.alarmVerdict(request) == ReplayVerdict::Refused)
        return refusedByEtcd;
    const std::optional<std::vector<StoredVersion>> keys = m_keys.keysOfLease(request.lease);
    if (!keys)
        return needsLostData;
    ReplayVerdict verdict = m_cluster.alarmVerdict(request);
    // Before 3.6, some patch releases reject even root's request if users or roles changed after it was sent.
    const ReplayVerdict rootVerdict =
        m_cluster.isAtLeast(6) ? ReplayVerdict::Allowed : ReplayVerdict::DependsOnServer;
    if (permitsLease(request, request.lease) != true)
        verdict = std::max(verdict, m_accounts.isFromRoot(request) ? rootVerdict : verdictIfDenied());
    if (verdict != ReplayVerdict::Allowed)
        return resultOfVerdict(verdict);
    for (const StoredVersion &version : *keys)
        m_keys.remove(version.key);
    m_records["lease"].erase(storedNumber(request.lease));
    return {.effect =
                m_keys.finishRequest() ? RequestOutcome::Effect::Changed : RequestOutcome::Effect::NoChange};
}

void RequestApplier::checkpointLeases(const LoggedRequest &request)
{
    for (const auto &[id, secondsLeft] : request.checkpoints) {
        const QByteArray *const record = recordIn(m_records, "lease", storedNumber(id));
        if (std::optional<StoredMessage> lease = record ? StoredMessage::read(*record) : std::nullopt)
            m_records["lease"][storedNumber(id)] = lease->setNumber(3, secondsLeft).serialized();
    }
}

RequestApplier::Result RequestApplier::changeAccounts(const LoggedRequest &request, QByteArrayView data)
{
    if (request.name.endsWith("-get") || request.name.endsWith("-list") || request.name == "auth-status")
        return {};
    if (!m_accounts.isFromRoot(request))
        return resultOfVerdict(verdictIfDenied());
    const std::optional<StoredMessage> entry = StoredMessage::read(data);
    return entry ? resultOfVerdict(m_accounts.apply(*entry))
                 : Result{.stop = LogReplay::Stop::UnknownRequest};
}

} // namespace etcdscope
