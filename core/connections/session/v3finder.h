// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/firstanswer.h"
#include "core/connections/session/link.h"

#include <QObject>
#include <QUrl>

#include <memory>

namespace etcdscope {

class Channel;
class NetworkAccess;
struct SessionSettings;

/// Finds out whether a cluster serves the v3 API, and whether over gRPC or through the JSON gateway. It
/// also tells kine from etcd. Owned by the session.
class V3Finder final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V3Finder)

public:
    /// `network` is borrowed. It has to outlive the finder and the links that the finder makes.
    explicit V3Finder(NetworkAccess &network, QObject *parent = nullptr);
    ~V3Finder() override;

    /// Something answered that does not speak v3. An endpoint that cannot be reached may well speak it. This
    /// question is asked only when a session opens: later, the same errors come from a proxy or another
    /// member.
    [[nodiscard]] static bool isAbsence(const Error &error);

    /// Asks the endpoints in turn. The first answer decides. Where v2 is wanted too, "there is no v3 API"
    /// counts as an answer. Ends with found() or missed().
    void look(const SessionSettings &settings);
    void stop();

    /// Whether the database of the cluster that was found has room for several 100,000 keys.
    [[nodiscard]] bool isLarge() const;
    /// Makes a link to the cluster that was found. Precondition: found() was emitted.
    [[nodiscard]] std::unique_ptr<Link> makeLink(const SessionSettings &settings,
                                                 const Link::Scope &scope) const;

signals:
    void found(const QUrl &endpoint);
    /// `endpoint` answered, and does not speak v3. It is empty when nobody answered.
    void missed(const etcdscope::Error &error, const QUrl &endpoint);

private:
    struct Answer
    {
        std::shared_ptr<Channel> channel; ///< null where there is no v3 API
        Error absence;                    ///< the error that says so
        bool isKine = false;
    };

    NetworkAccess &m_network;
    std::shared_ptr<Channel> m_channel; // to the endpoint that was found
    bool m_isKine = false;
    Call<FirstAnswer<Answer>> m_inquiry;
};

} // namespace etcdscope
