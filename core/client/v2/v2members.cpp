// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/v2members.h"

#include "core/base/async/foreachcall.h"
#include "core/client/v2/answers.h"

#include <QJsonArray>

namespace etcdscope {

Call<std::vector<Member>> V2Members::list(const QUrl &endpoint)
{
    return m_client->send({.path = "/members", .endpoint = endpoint})
        .transform([](const Result<v2::Response> &response) -> Result<std::vector<Member>> {
            const Result<QJsonObject> object = v2::objectOf(response);
            if (!object)
                return object.error();
            std::vector<Member> members;
            const QJsonArray listed = object->value(u"members").toArray();
            for (const QJsonValue member : listed)
                members.push_back({.id = member[u"id"].toString().toULongLong(nullptr, 16),
                                   .name = member[u"name"].toString(),
                                   .peerUrls = v2::textsOf(member[u"peerURLs"]),
                                   .clientUrls = v2::textsOf(member[u"clientURLs"])});
            return members;
        });
}

Call<void> V2Members::change(const MemberChange &change, const QUrl &)
{
    using enum v2::Request::Verb;
    const QByteArray path = "/members/" + QByteArray::number(change.id, 16);
    const QJsonObject peers{{QStringLiteral("peerURLs"), QJsonArray::fromStringList(change.peerUrls)}};
    switch (change.kind) {
    case MemberChange::Kind::AddVoter:
        return withoutValue(m_client->send(v2::jsonRequest(Post, "/members", peers)).transform(v2::objectOf));
    case MemberChange::Kind::Update:
        return withoutValue(m_client->send(v2::jsonRequest(Put, path, peers)));
    case MemberChange::Kind::Remove:
        return withoutValue(m_client->send({.verb = Delete, .path = path}));
    default:
        return answered<void>(Error{.kind = ErrorKind::Unsupported});
    }
}

} // namespace etcdscope
