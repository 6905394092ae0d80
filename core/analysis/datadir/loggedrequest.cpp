// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/loggedrequest.h"

#include "core/analysis/datadir/logrecord.h"
#include "core/base/wire.h"
#include "core/client/snapshot/storedrecords.h"

#include <QByteArrayList>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>

#include <algorithm>
#include <array>
#include <compare>
#include <utility>

// The field numbers come from etcd's raft_internal.proto, rpc.proto and etcdserver.proto, and from
// raft.proto. Only the fields named here are copied, so no password or token can get into a result.

namespace etcdscope {

namespace {

using stored::MessageFields;

constexpr int maxTxnDepth = 128; // deeper transactions are rejected; 128 is etcd's default --max-txn-ops
// A request with more comparisons and operations than this is not decoded. That bounds the memory, because a
// decoded one can need 100 times its encoded size.
constexpr int maxTxnParts = 200'000;

/// `name` must be a string literal, because it is not copied.
void nameRequest(LoggedRequest &request, LoggedRequest::Kind kind, const char *name)
{
    request.kind = kind;
    request.name = QByteArray::fromRawData(name, qsizetype(qstrlen(name)));
}

bool readLoggedComparison(QByteArrayView bytes, LoggedRequest::Comparison &comparison)
{
    using Comparison = LoggedRequest::Comparison;
    const MessageFields message(bytes);
    if (message.id(1) > 3 || message.id(2) > 4)
        return false;
    comparison.test = Comparison::Test(message.id(1));
    comparison.target = Comparison::Target(message.id(2));
    comparison.key = message.bytes(3);
    // Each comparison target has its own operand field, 4 to 8. If it is unset, etcd compares with 0 or "".
    comparison.number = message.number(4 + message.id(2));
    if (comparison.target == Comparison::Target::Value)
        comparison.value = message.bytes(7);
    return wire::readFields(bytes, [&comparison](const wire::Head &head, QByteArrayView contents) {
        if (head.field == 64)
            comparison.rangeEnd = contents.toByteArray();
        return true;
    });
}

struct LoggedStepContext
{
    const char *entry = nullptr; // the start of the WAL entry's data, for Step::valueOffset
    int parts = 0;
};

/// `operation` is the field number in RequestOp: 1 = range, 2 = put, 3 = delete, 4 = transaction.
bool readLoggedStep(quint32 operation, QByteArrayView bytes, LoggedRequest::Step &step, int depth,
                    LoggedStepContext &context)
{
    using enum LoggedRequest::Kind;
    if (operation == 4) {
        step.kind = Txn;
        const auto takePart = [&](const wire::Head &part, QByteArrayView contents) {
            if (part.field > 3)
                return true;
            if (++context.parts > maxTxnParts || part.type != wire::Type::Length)
                return false;
            if (part.field == 1)
                return readLoggedComparison(contents, step.comparisons.emplace_back());
            auto &branch = part.field == 2 ? step.success : step.failure;
            bool isFirst = true;
            return wire::readFields(contents, [&](const wire::Head &head, QByteArrayView inner) {
                return std::exchange(isFirst, false) && head.field <= 4 && head.type == wire::Type::Length &&
                       readLoggedStep(head.field, inner, branch.emplace_back(), depth + 1, context);
            });
        };
        return depth <= maxTxnDepth && wire::readFields(bytes, takePart);
    }
    const MessageFields message(bytes);
    step.key = message.bytes(1);
    if (operation == 2) {
        step.kind = Put;
        step.value = message.bytes(2);
        step.valueOffset = step.value.isEmpty() ? 0 : message.view(2).data() - context.entry;
        step.lease = message.number(3);
        step.wantsPrevious = message.id(4) != 0;
        step.keepsValue = message.id(5) != 0;
        step.keepsLease = message.id(6) != 0;
    } else {
        step.kind = operation == 1 ? Range : Delete;
        step.rangeEnd = message.bytes(2);
        step.revision = operation == 1 ? message.number(4) : 0;
        step.wantsPrevious = operation == 3 && message.id(3) != 0;
    }
    return message.isValid();
}

/// Copies a member's name and URLs from etcd's JSON into `request`, and returns the parsed object.
QJsonObject readMemberJson(QByteArrayView json, QStringView urlsName, LoggedRequest &request)
{
    QJsonObject member = QJsonDocument::fromJson(json.toByteArray()).object();
    request.subject = member.value(u"name").toString().toUtf8();
    QByteArrayList urls;
    const QJsonArray stored = member.value(urlsName).toArray();
    for (const QJsonValue url : stored)
        urls += url.toString().toUtf8();
    request.detail = urls.join(',');
    return member;
}

bool readConfChange(QByteArrayView data, LoggedRequest &request)
{
    // Detect the format: field 2 is a number in raft's ConfChange ("first form"), a list in ConfChangeV2.
    int changes = 0;
    bool isFirstForm = false;
    const bool isValid = wire::readFields(data, [&](const wire::Head &head, QByteArrayView) {
        changes += int(head.field == 2 && head.type == wire::Type::Length);
        isFirstForm |= (head.field == 2 || head.field == 3) && head.type == wire::Type::Varint;
        return true;
    });
    if (!isFirstForm && changes != 1) {
        nameRequest(request, LoggedRequest::Kind::Member, "member-change");
        return isValid;
    }
    const MessageFields message(data);
    const MessageFields change(isFirstForm ? QByteArrayView() : message.view(2));
    const quint64 type = isFirstForm ? message.id(2) : change.id(1);
    constexpr std::array names{"member-add", "member-remove", "member-update", "learner-add"};
    if (type >= names.size())
        return false;
    request.memberId = isFirstForm ? message.id(3) : change.id(2);
    const QJsonObject member = readMemberJson(message.view(isFirstForm ? 4 : 3), u"peerURLs", request);
    nameRequest(request, LoggedRequest::Kind::Member,
                type == 0 && member.value(u"isPromote").toBool() ? "member-promote" : names[type]);
    return isValid && change.isValid();
}

const char *nameOfV2Method(QByteArrayView method)
{
    constexpr std::array<std::pair<const char *, const char *>, 7> names{{{"PUT", "v2-put"},
                                                                          {"POST", "v2-post"},
                                                                          {"DELETE", "v2-delete"},
                                                                          {"GET", "v2-get"},
                                                                          {"QGET", "v2-get"},
                                                                          {"HEAD", "v2-get"},
                                                                          {"SYNC", "v2-sync"}}};
    for (const auto &[word, name] : names) {
        if (method == QByteArrayView(word))
            return name;
    }
    return nullptr;
}

/// The v2 store has the cluster below /0, the keys below /1, and users with their passwords below /2.
bool isV2Key(const QByteArray &path)
{
    return path.startsWith("/1/") && !path.contains("/../");
}

bool readV2Request(QByteArrayView bytes, LoggedRequest &request)
{
    const MessageFields message(bytes);
    const char *const name = nameOfV2Method(message.view(2));
    if (name == nullptr)
        return false;
    const QByteArray path = message.bytes(3);
    const bool isPut = message.view(2) == QByteArrayView("PUT");
    if (isPut && path == "/0/version") {
        nameRequest(request, LoggedRequest::Kind::Cluster, "cluster-version");
        request.subject = message.bytes(4);
    } else if (isPut && path.startsWith("/0/members/") && path.endsWith("/attributes")) {
        nameRequest(request, LoggedRequest::Kind::Member, "member-publish");
        request.memberId = path.split('/').at(3).toULongLong(nullptr, 16);
        readMemberJson(message.view(4), u"clientURLs", request);
    } else {
        nameRequest(request, LoggedRequest::Kind::V2, name);
        request.subject = path;
        if (isV2Key(path))
            request.detail = message.bytes(4);
    }
    return message.isValid();
}

bool readAccessRequest(quint32 field, const MessageFields &message, LoggedRequest &request)
{
    struct Form
    {
        quint32 field;
        const char *name;
        bool hasSubject;
    };
    static constexpr std::array<Form, 17> forms{{{1000, "auth-enable", false},
                                                 {1011, "auth-disable", false},
                                                 {1012, "sign-in", true},
                                                 {1013, "auth-status", false},
                                                 {1100, "user-add", true},
                                                 {1101, "user-delete", true},
                                                 {1102, "user-get", true},
                                                 {1103, "user-passwd", true},
                                                 {1104, "user-grant-role", true},
                                                 {1105, "user-revoke-role", true},
                                                 {1106, "user-list", false},
                                                 {1107, "role-list", false},
                                                 {1200, "role-add", true},
                                                 {1201, "role-delete", true},
                                                 {1202, "role-get", true},
                                                 {1203, "role-grant-permission", true},
                                                 {1204, "role-revoke-permission", true}}};
    const auto *const form = std::ranges::find(forms, field, &Form::field);
    if (form == forms.end())
        return false;
    nameRequest(request, field == 1012 ? LoggedRequest::Kind::SignIn : LoggedRequest::Kind::Access,
                form->name);
    if (form->hasSubject)
        request.subject = message.bytes(1);
    if (field == 1104 || field == 1105 || field == 1204)
        request.detail = message.bytes(2);
    else if (field == 1203)
        request.detail = MessageFields(message.view(2)).bytes(2);
    return true;
}

bool readLoggedCheckpoints(QByteArrayView bytes, LoggedRequest &request)
{
    return wire::readFields(bytes, [&request](const wire::Head &head, QByteArrayView contents) {
        if (head.field != 1)
            return true;
        const MessageFields checkpoint(contents);
        request.checkpoints.push_back({checkpoint.number(1), checkpoint.number(2)});
        return checkpoint.isValid() && request.checkpoints.size() <= maxTxnParts;
    });
}

bool readPublishedMember(const MessageFields &message, LoggedRequest &request)
{
    request.memberId = message.id(1);
    return wire::readFields(message.view(2), [&request](const wire::Head &head, QByteArrayView contents) {
        if (head.field == 1)
            request.subject = contents.toByteArray();
        else if (head.field == 2)
            request.detail.append(request.detail.isEmpty() ? "" : ",").append(contents);
        return true;
    });
}

/// `field` is the number of the InternalRaftRequest field that contains `bytes`.
bool readRequestBody(quint32 field, QByteArrayView bytes, QByteArrayView entry, LoggedRequest &request)
{
    using enum LoggedRequest::Kind;
    if (field == 2)
        return readV2Request(bytes, request);
    if (field <= 6) {
        LoggedStepContext context{entry.data()};
        const bool isRead = readLoggedStep(field - 2, bytes, request.step, 0, context);
        nameRequest(request, request.step.kind, std::array{"range", "put", "delete", "txn"}[field - 3]);
        return isRead;
    }
    const MessageFields message(bytes);
    if (!message.isValid())
        return false;
    switch (field) {
    case 7:
        nameRequest(request, Compact, "compact");
        request.number = message.number(1);
        return true;
    case 8:
        nameRequest(request, GrantLease, "lease-grant");
        request.number = message.number(1);
        request.lease = message.number(2);
        return true;
    case 9:
        nameRequest(request, RevokeLease, "lease-revoke");
        request.lease = message.number(1);
        return true;
    case 10:
        if (message.id(1) > 2 || message.id(3) > 2)
            return false;
        nameRequest(request, Alarm,
                    std::array{"alarm-list", "alarm-activate", "alarm-deactivate"}[message.id(1)]);
        request.memberId = message.id(2);
        request.subject = std::array{"", "NOSPACE", "CORRUPT"}[message.id(3)];
        return true;
    case 11:
        nameRequest(request, CheckpointLeases, "lease-checkpoint");
        return readLoggedCheckpoints(bytes, request);
    case 1300:
    case 9900:
        nameRequest(request, Cluster, field == 1300 ? "cluster-version" : "downgrade-test");
        request.subject = message.bytes(1);
        return true;
    case 1301:
        nameRequest(request, Member, "member-publish");
        return readPublishedMember(message, request);
    case 1302:
        nameRequest(request, Cluster, message.id(1) != 0 ? "downgrade-enable" : "downgrade-cancel");
        request.subject = message.bytes(2);
        return true;
    default:
        return readAccessRequest(field, message, request);
    }
}

bool readNormalEntry(QByteArrayView data, LoggedRequest &request)
{
    if (data.isEmpty()) {
        nameRequest(request, LoggedRequest::Kind::NewLeader, "new-leader");
        return true;
    }
    QByteArrayView header;
    QByteArrayView body;
    quint32 field = 0;
    int bodies = 0;
    bool isBareV2 = false;
    const bool isValid = wire::readFields(data, [&](const wire::Head &head, QByteArrayView contents) {
        if (head.field == 100) {
            header = contents;
        } else if (head.field != 1 && head.type == wire::Type::Length) {
            isBareV2 = isBareV2 || (head.field == 2 && nameOfV2Method(contents) != nullptr);
            field = head.field;
            body = contents;
            ++bodies;
        }
        return true;
    });
    if (isBareV2)
        return readV2Request(data, request);
    const MessageFields sender(header);
    if (!isValid || !sender.isValid() || bodies != 1 || !readRequestBody(field, body, data, request))
        return false;
    request.user = sender.bytes(2);
    request.authRevision = sender.number(3);
    return true;
}

/// Whether this kind of request may contain a password. etcd 3.4 logs passwords in plaintext, and an entry
/// does not show which release wrote it, so the answer does not depend on the version.
bool mayHavePassword(const LoggedRequest &request)
{
    using enum LoggedRequest::Kind;
    const bool setsPassword = request.name == "user-add" || request.name == "user-passwd";
    const bool mayBeV2User = request.kind == V2 && !request.subject.isEmpty() && !isV2Key(request.subject);
    return request.kind == Unknown || request.kind == SignIn || setsPassword || mayBeV2User;
}

void collectKeySteps(const LoggedRequest::Step &step, std::vector<const LoggedRequest::Step *> &steps)
{
    if (step.kind != LoggedRequest::Kind::Txn)
        steps.push_back(&step);
    for (const LoggedRequest::Step &inner : step.success)
        collectKeySteps(inner, steps);
    for (const LoggedRequest::Step &inner : step.failure)
        collectKeySteps(inner, steps);
}

} // namespace

bool LoggedRequest::Comparison::holdsFor(const StoredVersion &version, const QByteArray &storedValue) const
{
    const qint64 found = target == Target::Created    ? version.createRevision
                         : target == Target::Modified ? version.modRevision
                         : target == Target::Lease    ? version.lease
                                                      : version.version;
    const std::strong_ordering order =
        target == Target::Value ? storedValue.compare(value) <=> 0 : found <=> number;
    return test == Test::Equal     ? std::is_eq(order)
           : test == Test::Greater ? std::is_gt(order)
           : test == Test::Less    ? std::is_lt(order)
                                   : std::is_neq(order);
}

std::vector<const LoggedRequest::Step *> LoggedRequest::keySteps() const
{
    std::vector<const Step *> steps;
    if (kind == Kind::Range || kind == Kind::Put || kind == Kind::Delete || kind == Kind::Txn)
        collectKeySteps(step, steps);
    return steps;
}

LoggedRequest decodeRequest(QByteArrayView data, bool isConfChange)
{
    LoggedRequest request;
    if (!(isConfChange ? readConfChange(data, request) : readNormalEntry(data, request))) {
        request = {};
        nameRequest(request, LoggedRequest::Kind::Unknown, "unknown");
    }
    if (!mayHavePassword(request))
        request.size = data.size();
    return request;
}

} // namespace etcdscope
