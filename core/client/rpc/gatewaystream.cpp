// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/gatewaystream.h"

#include "core/base/async/onworker.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/transporterror.h"
#include "core/client/rpc/gatewayjson.h"
#include "core/client/rpc/status.h"

#include <google/protobuf/message.h>

#include <QElapsedTimer>
#include <QNetworkReply>
#include <QNetworkRequest>

#include <utility>

namespace etcdscope {

namespace {

/// JSON up to this size is turned at once: about a millisecond.
constexpr qsizetype convertedAtOnce = 64 * 1024;
/// Counted without what Qt needs for each chunk, which is fifty times as much where chunks are of one byte.
constexpr qint64 readBuffer = 256 * 1024;
/// JSON is up to five times as long as the message (numbers in quotes, names, base64).
constexpr qint64 jsonFactor = 5;
/// Other than over gRPC a message is here as a whole, and once more as JSON.
constexpr qint64 largestInput = 256 * 1024 * 1024;
/// As much of an answer that is none is read, for its words.
constexpr qsizetype foreignInput = 64 * 1024;

int httpStatus(const QNetworkReply &reply)
{
    return reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
}

bool startsLikeJson(QByteArrayView text)
{
    return text.first(qMin(text.size(), qsizetype(16))).trimmed().startsWith('{');
}

} // namespace

GatewayStream::GatewayStream(NetworkAccess &network, const QNetworkRequest &request, const QByteArray &body,
                             const Method &method, MessageSink &sink, qint64 maxMessageSize)
    : m_method(method)
    , m_sink(sink)
    , m_maxMessageSize(maxMessageSize)
    , m_maxInput(qMin(maxMessageSize * jsonFactor + 4 * readBuffer, largestInput))
{
    m_reply = network.post(request, body);
    // Without a bound Qt would read all that comes while the consumer is paused; and while a server is fast
    // enough to be always one piece ahead, Qt gathers without ever telling us. A bound that is set before
    // Qt's thread has taken up the request never gets there (seen with 6.4).
    connect(m_reply, &QNetworkReply::requestSent, m_reply,
            [reply = m_reply.data()] { reply->setReadBufferSize(readBuffer); });
    connect(&m_continue, &QTimer::timeout, this, &GatewayStream::takeTurn);
    connect(m_reply, &QNetworkReply::readyRead, this, &GatewayStream::takeTurn);
    connect(m_reply, &QNetworkReply::finished, this, &GatewayStream::replyFinished);
}

GatewayStream::~GatewayStream()
{
    cancel();
}

bool GatewayStream::isLineByLine() const
{
    return m_method.kind != Method::Kind::Unary;
}

void GatewayStream::replyFinished()
{
    m_replyFinished = true;
    const QPointer<GatewayStream> self(this);
    takeTurn();
    // The log closes the operation after this slot, even if something is still on the worker.
    if (self && m_reply)
        NetworkAccess::annotate(m_reply, m_revision, transportOutcome(*m_reply));
}

void GatewayStream::takeTurn()
{
    if (!m_reply || m_conversion.isActive() || !readInput())
        return;
    if (isLineByLine() && httpStatus(*m_reply) == 200 && !takeLines())
        return;
    if (!m_replyFinished || m_conversion.isActive() || m_continue.isActive())
        return;
    const bool somethingWaits = m_input.size() > m_lineStart || m_reply->bytesAvailable() > 0;
    if (!m_paused || !somethingWaits)
        takeRest();
}

bool GatewayStream::readInput()
{
    if (m_paused)
        return true;
    if (m_lineStart > 0) {
        m_input.remove(0, m_lineStart);
        m_searched -= m_lineStart;
        m_lineStart = 0;
    }
    // A reply that was aborted is closed.
    if (m_reply->isReadable()) {
        const QByteArray more = m_reply->readAll();
        m_received += more.size();
        m_input.append(more);
    }
    if (isForeign()) {
        end(httpOutcome());
        return false;
    }
    if (m_input.size() <= m_maxInput)
        return true;
    return end(Error{
        .kind = ErrorKind::TooLarge,
        .fate = RequestFate::MaybeSent,
        .detail = QStringLiteral("the server sent more than %1 bytes of JSON for a message of at most %2")
                      .arg(m_maxInput)
                      .arg(m_maxMessageSize)});
}

bool GatewayStream::isForeign() const
{
    // Bytes before m_lineStart are gone when this is asked.
    return m_input.size() > foreignInput && (httpStatus(*m_reply) != 200 || !startsLikeJson(m_input));
}

bool GatewayStream::takeLines()
{
    QElapsedTimer turn;
    turn.start();
    while (!m_paused && !m_conversion.isActive()) {
        if (turn.nsecsElapsed() > longestTurn) {
            m_continue.start(0);
            break;
        }
        const auto line = nextLine();
        if (!line)
            break;
        if (!takeLine(*line))
            return false;
    }
    return announce();
}

bool GatewayStream::announce()
{
    if (!std::exchange(m_handed, false))
        return true;
    const QPointer<GatewayStream> self(this);
    emit received();
    return self && m_reply;
}

std::optional<QByteArray> GatewayStream::nextLine()
{
    const qsizetype end = m_input.indexOf('\n', m_searched);
    if (end < 0) {
        m_searched = m_input.size();
        return std::nullopt;
    }
    const QByteArray line = m_input.mid(m_lineStart, end - m_lineStart);
    m_lineStart = end + 1;
    m_searched = m_lineStart;
    return line;
}

bool GatewayStream::takeLine(const QByteArray &line)
{
    const GatewayLine parsed = parseGatewayLine(line);
    if (parsed.kind == GatewayLine::Kind::Result)
        return convert(parsed.payload.toByteArray());
    auto error =
        parsed.kind == GatewayLine::Kind::Error ? errorFromGatewayJson(parsed.payload) : std::nullopt;
    if (!error) {
        error = errorFromHttpStatus(httpStatus(*m_reply),
                                    QStringLiteral("a line of the stream is neither a result nor an error"));
    }
    return end(error);
}

void GatewayStream::takeRest()
{
    if (auto error = transportOutcome(*m_reply)) {
        end(error);
        return;
    }
    if (httpStatus(*m_reply) != 200) {
        end(httpOutcome());
        return;
    }
    if (!std::exchange(m_restTaken, true)) {
        const QByteArray rest = m_input.mid(m_lineStart);
        m_input.clear();
        m_lineStart = 0;
        m_searched = 0;
        if (!isLineByLine()) {
            if (!convert(rest))
                return;
        } else if (!rest.trimmed().isEmpty()) {
            if (!isKnownToBeWhole() && endsInsideJson(rest)) {
                end(cutOff());
                return;
            }
            if (!takeLine(rest))
                return;
        }
        if (m_conversion.isActive() || !announce())
            return;
    }
    end(std::nullopt);
}

bool GatewayStream::convert(const QByteArray &json)
{
    if (json.size() <= convertedAtOnce)
        return handOver(converted(m_method, json));
    m_conversion = onWorker(
        this, [json, &method = m_method] { return converted(method, json); },
        [this](const Converted &result) {
            if (m_reply && handOver(result) && announce())
                takeTurn();
        });
    return true;
}

GatewayStream::Converted GatewayStream::converted(const Method &method, const QByteArray &json)
{
    Converted result{.message = wireFromGatewayJson(method, json)};
    result.endsInside = !result.message && endsInsideJson(json);
    return result;
}

/// Qt may take a reset for the end even where it was told how much there is.
bool GatewayStream::isKnownToBeWhole() const
{
    return m_reply->hasRawHeader("Content-Length") &&
           m_received >= m_reply->rawHeader("Content-Length").toLongLong();
}

/// Qt does not tell the end of a connection from that of the last chunk.
Error GatewayStream::cutOff()
{
    return {.kind = ErrorKind::Network,
            .fate = RequestFate::MaybeSent,
            .detail = QStringLiteral("the connection was closed in the middle of the answer")};
}

bool GatewayStream::handOver(const Converted &converted)
{
    const std::optional<QByteArray> &message = converted.message;
    if (!message && converted.endsInside && !isLineByLine() && !isKnownToBeWhole())
        return end(cutOff());
    if (!message) {
        return end(errorFromHttpStatus(
            httpStatus(*m_reply),
            QStringLiteral("the answer is not the JSON of a %1")
                .arg(QString::fromStdString(std::string(m_method.reply().GetDescriptor()->name())))));
    }
    if (message->size() > m_maxMessageSize) {
        return end(Error{.kind = ErrorKind::TooLarge,
                         .fate = RequestFate::MaybeSent,
                         .detail = QStringLiteral("the server sent a message of %1 bytes, the limit is %2")
                                       .arg(message->size())
                                       .arg(m_maxMessageSize)});
    }
    m_handed = true;
    auto problem = m_sink.messageStarted(message->size());
    if (!problem && !message->isEmpty())
        problem = m_sink.messageData(*message);
    if (!problem)
        problem = m_sink.messageEnded();
    if (problem)
        return end(Error{.kind = ErrorKind::Protocol, .fate = RequestFate::MaybeSent, .detail = *problem});
    return true;
}

bool GatewayStream::end(const std::optional<Error> &error)
{
    NetworkAccess::annotate(m_reply, m_revision, error);
    dropReply();
    emit finished(error);
    return false;
}

Error GatewayStream::httpOutcome() const
{
    const int status = httpStatus(*m_reply);
    auto error = errorFromGatewayJson(m_input);
    if (!error) {
        error =
            errorFromHttpStatus(status, QString::fromUtf8(m_input.left(200))
                                            .simplified()
                                            .prepend(QStringLiteral("not an answer of etcd's gateway: ")));
    }
    error->httpStatus = status;
    if (error->isRedirect())
        error->detail = QStringLiteral("redirected to %1, which is not followed")
                            .arg(QString::fromUtf8(m_reply->rawHeader("Location").left(200)));
    // Gateways before 3.6 answer a path they do not have in plain text, later ones in words of their own.
    const QByteArray text = m_input.trimmed();
    const bool noRoute = text == "Not Found" || text == "404 page not found" ||
                         error->serverMessage == QLatin1String("Not Found");
    if (status == 404 && noRoute) {
        error->kind = ErrorKind::Unsupported;
        error->fate = RequestFate::Answered;
    }
    // A client certificate with a common name: its user can come over gRPC alone.
    if (status == 400 && text.startsWith("CommonName of client")) {
        error->kind = ErrorKind::Unauthenticated;
        error->fate = RequestFate::Answered;
        error->serverMessage = QString::fromUtf8(text.left(200));
        error->detail = QStringLiteral("users by certificate work over gRPC alone, not through the gateway");
    }
    return *error;
}

} // namespace etcdscope
