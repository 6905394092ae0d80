// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/v3finder.h"

#include "core/base/async/chained.h"
#include "core/client/rpc/channelprobe.h"
#include "core/client/rpc/clusterchannel.h"
#include "core/client/v3/kineservices.h"
#include "core/client/v3/v3services.h"
#include "core/connections/session/sessionsettings.h"
#include "core/connections/session/v3link.h"

#include <utility>

namespace etcdscope {

V3Finder::V3Finder(NetworkAccess &network, QObject *parent)
    : QObject(parent)
    , m_network(network)
{
}

V3Finder::~V3Finder() = default;

bool V3Finder::isAbsence(const Error &error)
{
    return error.kind == ErrorKind::Protocol || error.kind == ErrorKind::Unsupported ||
           error.httpStatus == 404;
}

void V3Finder::look(const SessionSettings &settings)
{
    m_channel.reset();
    const QList<QUrl> urls = settings.endpoints.inTurn();
    const bool takesAbsence = settings.api != Profile::ApiChoice::V3;
    m_inquiry =
        askInTurn<Answer>(size_t(urls.size()), [this, urls, takesAbsence, transport = settings.transport,
                                                timeout = settings.callTimeout,
                                                basePath = settings.basePath.toUtf8()](size_t index) {
            const auto identify = [takesAbsence](const Result<std::shared_ptr<Channel>> &channel) {
                if (!channel && takesAbsence && isAbsence(channel.error()))
                    return answered<Answer>(Answer{.channel = nullptr, .absence = channel.error()});
                if (!channel)
                    return answered<Answer>(channel.error());
                return isKine(**channel).transform([channel](const Result<bool> &kine) -> Result<Answer> {
                    if (!kine)
                        return kine.error();
                    return Answer{.channel = *channel, .absence = {}, .isKine = *kine};
                });
            };
            return chained<Answer>(
                openChannel(m_network, urls[qsizetype(index)], transport, nullptr, timeout, basePath), this,
                identify);
        });
    m_inquiry.then(this, [this, urls](Result<FirstAnswer<Answer>> answer) {
        if (!answer) {
            emit missed(answer.error(), {});
            return;
        }
        const QUrl endpoint = urls[qsizetype(answer->index)];
        m_channel = std::move(answer->value.channel);
        m_isKine = answer->value.isKine;
        if (m_channel)
            emit found(endpoint);
        else
            emit missed(answer->value.absence, endpoint);
    });
}

void V3Finder::stop()
{
    m_inquiry.cancel();
}

bool V3Finder::isLarge() const
{
    constexpr qint64 largeDatabase = 64 << 20;
    return m_channel->probedSize() >= largeDatabase;
}

std::unique_ptr<Link> V3Finder::makeLink(const SessionSettings &settings, const Link::Scope &scope) const
{
    auto channel = std::make_shared<ClusterChannel>(settings.endpoints,
                                                    ClusterChannel::connectLike(*m_channel, m_network));
    channel->setProbedVersion(m_channel->probedVersion());
    channel->setCallTimeout(settings.callTimeout);
    channel->authenticator().setLogin(settings.login);
    Services services = m_isKine ? kineServices(channel) : v3Services(channel);
    return std::make_unique<V3Link>(std::move(channel), std::move(services), scope);
}

} // namespace etcdscope
