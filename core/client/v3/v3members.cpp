// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3members.h"

#include "core/client/rpc/channel.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/olderservers.h"

#include "rpc.pb.h"

#include <utility>

namespace etcdscope {

namespace {

template<class Urls> QStringList urlsOf(const Urls &listed)
{
    QStringList urls;
    for (const std::string &url : listed)
        urls.append(QString::fromStdString(url));
    return urls;
}

template<class Request> Request withPeerUrls(const QStringList &urls)
{
    Request request;
    for (const QString &url : urls)
        request.add_peerurls(url.toStdString());
    return request;
}

} // namespace

Call<std::vector<Member>> V3Members::list(const QUrl &endpoint)
{
    CallOptions options;
    options.isAutomatic = true;
    return (endpoint.isEmpty() ? *m_channel : m_channel->at(endpoint))
        .call<etcdserverpb::MemberListResponse>(methods::memberList, etcdserverpb::MemberListRequest(),
                                                options)
        .transform([](Result<etcdserverpb::MemberListResponse> response) -> Result<std::vector<Member>> {
            if (!response)
                return response.error();
            std::vector<Member> members;
            for (const auto &listed : response->members())
                members.push_back({.id = listed.id(),
                                   .name = QString::fromStdString(listed.name()),
                                   .peerUrls = urlsOf(listed.peerurls()),
                                   .clientUrls = urlsOf(listed.clienturls()),
                                   .isLearner = listed.islearner()});
            return members;
        });
}

Call<void> V3Members::change(const MemberChange &change, const QUrl &endpoint)
{
    const auto send = [cluster = QPointer(m_channel.get()),
                       endpoint](const Method &method, const google::protobuf::Message &request) {
        Channel &channel = endpoint.isEmpty() ? *cluster : cluster->at(endpoint);
        using Header =
            etcdserverpb::MoveLeaderResponse; // all these answers begin like it, and the rest is not needed
        return channel.call<Header>(method, request)
            .transform([cluster, endpoint](const Result<Header> &answer) {
                if (!answer && cluster)
                    cluster->noteRefusal(endpoint, answer.error());
                return answer ? Result<void>() : Result<void>(answer.error());
            });
    };
    const auto sendForMember = [&](const Method &method, auto request) {
        request.set_id(change.id);
        return send(method, request);
    };
    using enum MemberChange::Kind;
    if (change.adds()) {
        auto request = withPeerUrls<etcdserverpb::MemberAddRequest>(change.peerUrls);
        request.set_islearner(change.kind == AddLearner);
        const auto add = [send, request] { return send(methods::memberAdd, request); };
        // An older server would add a voting member, which can cost the quorum.
        return change.kind == AddLearner ? v3::sendIfSupported(*m_channel, QVersionNumber(3, 4), add) : add();
    }
    if (change.kind == Promote)
        return sendForMember(methods::memberPromote, etcdserverpb::MemberPromoteRequest());
    if (change.kind == Update)
        return sendForMember(methods::memberUpdate,
                             withPeerUrls<etcdserverpb::MemberUpdateRequest>(change.peerUrls));
    if (change.kind == Remove)
        return sendForMember(methods::memberRemove, etcdserverpb::MemberRemoveRequest());
    etcdserverpb::MoveLeaderRequest request;
    request.set_targetid(change.id);
    return send(methods::moveLeader, request);
}

} // namespace etcdscope
