// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/clusterstream.h"

#include "core/client/net/writeconnections.h"
#include "core/client/rpc/clusterchannel.h"
#include "core/client/rpc/connectioncheck.h"
#include "core/client/rpc/methods.h"
#include "core/client/rpc/status.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int mostTokens = 2;
constexpr qint64 longestFirst = 64 * 1024;

/// The auth store changed while the password was looked at.
bool mayAskAgain(const Authenticator &authenticator)
{
    return !authenticator.isRefused() && authenticator.error()->kind == ErrorKind::Unauthenticated;
}

Error channelClosed()
{
    return {.kind = ErrorKind::Network, .detail = QStringLiteral("the channel was closed")};
}

} // namespace

ClusterStream::ClusterStream(ClusterChannel &channel, const Method &method,
                             const google::protobuf::Message &request, MessageSink &sink,
                             const CallOptions &options)
    : m_channel(&channel)
    , m_method(method)
    , m_requestBytes(request.SerializeAsString())
    , m_emptyRequest(request.New())
    , m_sink(sink)
    , m_options(options)
{
    m_clock.start();
    m_later.setSingleShot(true);
    connect(&m_later, &QTimer::timeout, this, [this] {
        disconnect(m_waiting);
        end(std::exchange(m_end, std::nullopt));
    });
    m_original = &request;
    begin();
    m_original = nullptr;
}

ClusterStream::~ClusterStream()
{
    cancel();
    if (!isAuthenticated())
        std::fill(m_requestBytes.begin(), m_requestBytes.end(), '\0');
}

bool ClusterStream::isAuthenticated() const
{
    return &m_method != &methods::authenticate;
}

/// Null for a call to one member, which may ask any cluster.
ClusterIdentity *ClusterStream::identity() const
{
    return m_channel && m_options.member.isEmpty() ? m_channel->m_identity.get() : nullptr;
}

/// Precondition: there is an identity().
std::shared_ptr<WriteConnections> ClusterStream::writeConnections() const
{
    using enum ClusterIdentity::Protocol;
    return identity()->writeConnections(m_endpoint, m_channel->isIncremental() ? Grpc : Gateway);
}

bool ClusterStream::isWrite() const
{
    return m_method.mutates && !m_options.readOnly;
}

bool ClusterStream::mayBorrowConnection() const
{
    return identity() && !isWrite() && m_method.kind == Method::Kind::Unary &&
           m_options.connection == ConnectionKind::Usual;
}

/// Other calls are verified by the header of their answer. A snapshot has none.
bool ClusterStream::awaitsVerifying() const
{
    return (isWrite() || &m_method == &methods::snapshot) && identity() &&
           identity()->needsVerifying(m_channel->endpoint());
}

void ClusterStream::begin()
{
    if ((m_channel->isInDoubt() && m_options.member.isEmpty()) || awaitsVerifying()) {
        awaitChoice();
        return;
    }
    if (!isAuthenticated()) {
        attempt();
        return;
    }
    Authenticator &authenticator = m_channel->authenticator();
    if (authenticator.isReady()) {
        attempt();
    } else if (authenticator.isRefused()) {
        endLater(*authenticator.error());
    } else {
        m_waiting = connect(&authenticator, &Authenticator::settled, this, [this] {
            disconnect(m_waiting);
            const Authenticator &settled = m_channel->authenticator();
            const std::optional<Error> &error = settled.error();
            if (settled.isReady() && !awaitsVerifying())
                attempt();
            else if (!error || (mayAskAgain(settled) && ++m_tokens <= mostTokens))
                begin();
            else
                endLater(*error);
        });
        authenticator.renew();
    }
}

/// Until some endpoint is known to serve.
void ClusterStream::awaitChoice()
{
    m_waiting = connect(m_channel, &ClusterChannel::chosen, this, [this](const std::optional<Error> &error) {
        disconnect(m_waiting);
        m_later.stop();
        if (error)
            endLater(*error);
        else
            begin();
    });
    if (m_options.deadline > 0) {
        endLater({.kind = ErrorKind::Timeout,
                  .detail = QStringLiteral("no endpoint answered within the time given")});
        m_later.start(std::max(0, m_options.deadline - int(m_clock.elapsed())));
    }
    m_channel->choose();
}

void ClusterStream::attempt()
{
    m_endpoint = m_options.member.isEmpty() ? m_channel->endpoint() : m_options.member;
    if (!isWrite() || !identity() || identity()->id() == 0)
        return sendRequest();
    m_turn = std::make_unique<WriteTurn>(
        writeConnections(),
        WriteTurn::Callbacks{
            .confirm = [this](const auto &connection) { return confirm(connection); },
            .ready = [this](const auto &error) { error ? attemptFinished(error) : sendRequest(); },
            .keys = [this] { return writtenKeys(m_method, m_requestBytes); }});
    if (m_turn->isReady())
        sendRequest();
}

Call<void> ClusterStream::confirm(const std::shared_ptr<PinnedConnection> &connection)
{
    if (!m_channel)
        return answered<void>(channelClosed());
    m_token = m_channel->authenticator().credentials().token();
    CallOptions options;
    if (m_options.deadline > 0)
        options.deadline = std::max(1, m_options.deadline - int(m_clock.elapsed()));
    options.key = m_options.key;
    options.isAutomatic = true;
    options.pinned = connection;
    return askClusterId(m_channel->channelTo(m_endpoint), options)
        .transform([this](const Result<quint64> &id) -> Result<void> {
            if (!id)
                return id.error();
            if (!identity() || !identity()->verify(m_endpoint, *id))
                return ClusterIdentity::mismatch(RequestFate::NotSent);
            return {};
        });
}

void ClusterStream::sendRequest()
{
    if (!m_channel)
        return endLater(channelClosed());
    CallOptions options = m_options;
    m_borrowed = mayBorrowConnection() ? writeConnections()->lend(&m_method == &methods::status) : nullptr;
    if (m_turn || m_borrowed)
        options.pinned = m_turn ? m_turn->connection() : m_borrowed;
    if (options.deadline > 0) {
        options.deadline -= int(m_clock.elapsed());
        if (options.deadline <= 0) {
            endLater({.kind = ErrorKind::Timeout,
                      .fate = RequestFate::NotSent,
                      .detail = QStringLiteral("the time given was over before the call could be sent")});
            return;
        }
    }
    m_holdsFirst = &m_method == &methods::watch;
    m_first.clear();
    m_token = m_channel->authenticator().credentials().token();
    const std::unique_ptr<google::protobuf::Message> again(m_original ? nullptr : m_emptyRequest->New());
    if (again)
        (void)again->ParseFromString(m_requestBytes);
    m_attempt = m_channel->channelTo(m_endpoint).open(m_method, again ? *again : *m_original, *this, options);
    if (again && !isAuthenticated()) {
        std::string &password = *static_cast<etcdserverpb::AuthenticateRequest &>(*again).mutable_password();
        std::fill(password.begin(), password.end(), '\0');
    }
    connect(m_attempt.get(), &ServerStream::received, this, &ServerStream::received);
    connect(m_attempt.get(), &ServerStream::finished, this, &ClusterStream::attemptFinished);
    if (m_paused)
        m_attempt->setPaused(true);
}

void ClusterStream::attemptFinished(std::optional<Error> error)
{
    if (m_refusal)
        error = std::exchange(m_refusal, std::nullopt);
    const bool mustRepeat = m_turn && error && m_turn->mustRepeatAfter(*error);
    if (m_turn && !(error && error->mayHaveHappened()))
        m_turn->settle();
    m_turn.reset();
    if (!error) {
        if (m_channel && m_options.member.isEmpty())
            m_channel->succeeded(m_endpoint);
        end(std::nullopt);
        return;
    }
    const QPointer<ClusterStream> alive(this);
    const bool again = m_channel && (mustRepeat || goesOn(*error));
    if (!alive)
        return;
    if (again && m_channel) {
        if (m_attempt)
            m_attempt.release()->deleteLater(); // it is the sender
        begin();
        return;
    }
    end(error);
}

/// Learns from the error, and says whether there is to be another attempt.
bool ClusterStream::goesOn(const Error &error)
{
    Authenticator &authenticator = m_channel->authenticator();
    // A member that was restarted has forgotten a simple token, which the member in use may still accept.
    const bool isBeside = authenticator.hasGivenToken() && m_endpoint != m_channel->endpoint();
    if (isAuthenticated() && !isBeside && authenticator.mends(error, m_token)) {
        if (m_handed)
            return false;
        if (++m_tokens <= mostTokens)
            return true;
        m_tokens = 0; // nothing has happened here, and another member may take its own
        return m_options.member.isEmpty() && m_channel->leaveRefusing(m_endpoint, error);
    }
    if (error.kind == ErrorKind::Timeout)
        authenticator.suspect(m_token);
    if (!error.isOfEndpoint() || !m_options.member.isEmpty())
        return false;
    if (identity())
        identity()->recordFailure(m_endpoint, error);
    m_channel->fail(m_endpoint);
    return m_channel && mayGoElsewhere(error);
}

bool ClusterStream::mayGoElsewhere(const Error &error)
{
    if (m_handed || m_channel->endpoint() == m_endpoint || ++m_left >= m_channel->endpoints().size())
        return false;
    if (error.fate == RequestFate::NotSent || error.isOfLearner())
        return true;
    return !isWrite() && !std::exchange(m_wentElsewhere, true);
}

/// Without having been sent.
void ClusterStream::endLater(const Error &error)
{
    m_turn.reset();
    m_end = notSent(error);
    m_later.start(0);
}

void ClusterStream::end(const std::optional<Error> &error)
{
    emit finished(error);
}

void ClusterStream::send(const google::protobuf::Message &message)
{
    if (m_attempt)
        m_attempt->send(message);
}

bool ClusterStream::canSend() const
{
    return m_attempt && m_attempt->canSend();
}

void ClusterStream::setPaused(bool paused)
{
    m_paused = paused;
    if (m_attempt)
        m_attempt->setPaused(paused);
}

void ClusterStream::cancel()
{
    m_later.stop();
    disconnect(m_waiting);
    m_turn.reset();
    if (!m_attempt)
        return;
    m_attempt->disconnect(this);
    m_attempt->cancel();
}

void ClusterStream::setRevision(qint64 revision)
{
    if (m_attempt)
        m_attempt->setRevision(revision);
}

std::optional<QString> ClusterStream::messageStarted(qint64 size)
{
    m_isAtHeader = true;
    m_holdsFirst = m_holdsFirst && size <= longestFirst;
    if (m_holdsFirst)
        return std::nullopt;
    m_handed = true;
    return m_sink.messageStarted(size);
}

std::optional<QString> ClusterStream::messageData(QByteArrayView bytes)
{
    const quint64 clusterId = std::exchange(m_isAtHeader, false) ? headerClusterId(bytes) : 0;
    if (clusterId != 0 && identity() && !identity()->verify(m_endpoint, clusterId)) {
        m_refusal = ClusterIdentity::mismatch(RequestFate::MaybeSent);
        return m_refusal->detail;
    }
    if (clusterId != 0 && m_turn)
        m_turn->settle();
    if (clusterId != 0 && m_borrowed && identity())
        writeConnections()->add(std::exchange(m_borrowed, nullptr));
    if (!m_holdsFirst)
        return m_sink.messageData(bytes);
    m_first.append(bytes);
    return m_first.size() > longestFirst ? passOnFirst(unknownSize) : std::nullopt;
}

std::optional<QString> ClusterStream::passOnFirst(qint64 size)
{
    m_holdsFirst = false;
    m_handed = true;
    auto problem = m_sink.messageStarted(size);
    return problem || m_first.isEmpty() ? problem : m_sink.messageData(m_first);
}

/// A watch without a valid token is taken and cancelled in one message, with success as far as gRPC goes.
std::optional<QString> ClusterStream::messageEnded()
{
    if (!std::exchange(m_holdsFirst, false))
        return m_sink.messageEnded();
    etcdserverpb::WatchResponse response;
    if (response.ParseFromArray(m_first.constData(), int(m_first.size())) && response.canceled() &&
        response.compact_revision() == 0 && !response.cancel_reason().empty()) {
        Error error = errorFromStatusText(QString::fromStdString(response.cancel_reason()));
        if (error.kind == ErrorKind::Unauthenticated) {
            m_refusal = std::move(error);
            return QStringLiteral("the watch was refused");
        }
    }
    const auto problem = passOnFirst(m_first.size());
    return problem ? problem : m_sink.messageEnded();
}

} // namespace etcdscope
