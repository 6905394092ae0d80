// SPDX-License-Identifier: Apache-2.0
#include "core/v2/v2members.h"

namespace etcdscope {

Call<std::vector<Member>> V2Members::list(const QUrl &endpoint)
{
    return m_members.list(endpoint).transform(
        [](const Result<std::vector<v2::Member>> &listed) -> Result<std::vector<Member>> {
            if (!listed)
                return listed.error();
            std::vector<Member> members;
            for (const v2::Member &member : *listed)
                members.push_back({.id = member.id.toULongLong(nullptr, 16),
                                   .name = member.name,
                                   .peerUrls = member.peerUrls,
                                   .clientUrls = member.clientUrls});
            return members;
        });
}

Call<void> V2Members::change(const MemberChange &change, const QUrl &)
{
    const QByteArray id = QByteArray::number(change.id, 16);
    switch (change.kind) {
    case MemberChange::Kind::AddVoter:
        return m_members.add(change.peerUrls).transform([](const Result<v2::Member> &added) {
            return added ? Result<void>() : Result<void>(added.error());
        });
    case MemberChange::Kind::Update:
        return m_members.change(id, change.peerUrls);
    case MemberChange::Kind::Remove:
        return m_members.remove(id);
    default:
        return answered<void>(Error{.kind = ErrorKind::Unsupported});
    }
}

} // namespace etcdscope
