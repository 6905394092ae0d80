// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/session/link.h"
#include "core/connections/session/logmark.h"

namespace etcdscope {

class ClusterChannel;

/// The link to etcd's v3 API, by gRPC or through the JSON gateway.
class V3Link final : public Link
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V3Link)

public:
    /// `services` use `channel`.
    V3Link(std::shared_ptr<ClusterChannel> channel, Services services, const Scope &scope,
           QObject *parent = nullptr);
    ~V3Link() override;

    [[nodiscard]] QString transportName() const override;
    void setLogin(const Login &login) override;
    void forgive() override;
    /// True until setLogin() or forgive().
    [[nodiscard]] bool isLoginRefused() const;

protected:
    [[nodiscard]] bool watchesNoticeSilence() const override;
    [[nodiscard]] const EndpointSet *endpoints() const override;
    bool addEndpoint(const QUrl &endpoint) override;

private:
    void compareWithLog(const MemberStatus &status);
    void tryExpiredToken();

    const std::shared_ptr<ClusterChannel> m_channel;
    std::optional<MemberStatus> m_marked; // the status of m_mark
    LogMark m_mark;
    bool m_wasInterrupted = false; // since m_mark was taken
};

} // namespace etcdscope
