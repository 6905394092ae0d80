// SPDX-License-Identifier: Apache-2.0
#include "tests/support/leaselessrelay.h"

#include "rpc.pb.h"

#include <QTcpSocket>
#include <QtEndian>

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <google/protobuf/unknown_field_set.h>
#include <nghttp2/nghttp2.h>

namespace etcdscope {

namespace {

constexpr qsizetype frameHeadSize = 9;
constexpr qsizetype messageHeadSize = 5;

/// Moves each lease to a field that nobody knows. So the message keeps its size, and flow control its counts.
void hideLeases(const etcdserverpb::RangeRequest &request, etcdserverpb::RangeResponse &response)
{
    constexpr int unusedField = 15;
    for (mvccpb::KeyValue &key : *response.mutable_kvs()) {
        if (request.keys_only() && key.lease() != 0) {
            key.GetReflection()->MutableUnknownFields(&key)->AddVarint(unusedField, quint64(key.lease()));
            key.clear_lease();
        }
    }
}

template<class Message> Message parsedMessage(const std::string &framed)
{
    Message message;
    return message.ParseFromString(framed.substr(messageHeadSize)) ? message : Message();
}

std::string answerOfNewerEtcd(const QByteArray &path, const std::string &request, const std::string &answer)
{
    using namespace etcdserverpb;
    if (path.endsWith("/Range")) {
        auto response = parsedMessage<RangeResponse>(answer);
        hideLeases(parsedMessage<RangeRequest>(request), response);
        return response.SerializeAsString();
    }
    if (path.endsWith("/Txn")) {
        const auto txn = parsedMessage<TxnRequest>(request);
        auto response = parsedMessage<TxnResponse>(answer);
        const auto &steps = response.succeeded() ? txn.success() : txn.failure();
        for (int i = 0; i < steps.size(); ++i) {
            if (steps[i].has_request_range())
                hideLeases(steps[i].request_range(),
                           *response.mutable_responses(i)->mutable_response_range());
        }
        return response.SerializeAsString();
    }
    auto status = parsedMessage<StatusResponse>(answer);
    status.mutable_version()->replace(0, 3, "3.7");
    return status.SerializeAsString();
}

/// One connection. It reads the frames of HTTP/2 in both directions, and changes bytes of answers in place.
class LeaselessConnection final : public QObject
{
public:
    LeaselessConnection(QTcpSocket *client, quint16 targetPort)
        : QObject(client)
        , m_client(client)
    {
        nghttp2_hd_inflater *inflater = nullptr;
        nghttp2_hd_inflate_new(&inflater);
        m_inflater.reset(inflater);
        connect(client, &QTcpSocket::readyRead, this, &LeaselessConnection::readRequests);
        connect(&m_server, &QTcpSocket::readyRead, this, &LeaselessConnection::readAnswers);
        connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        connect(&m_server, &QTcpSocket::disconnected, client, &QTcpSocket::disconnectFromHost,
                Qt::QueuedConnection);
        m_server.connectToHost(QHostAddress::LocalHost, targetPort);
        m_server.waitForConnected();
        for (QTcpSocket *const socket : {client, &m_server})
            socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    }

private:
    struct Frame
    {
        quint8 type = 0;
        quint32 stream = 0;
        qsizetype begin = 0; // of the payload
        qsizetype size = 0;
    };
    struct Exchange
    {
        QByteArray path;
        std::string request = {};
        std::string answer = {};
        std::vector<Frame> frames = {}; // of the answer, in m_answers
    };

    /// Returns false if the frame at `at` is not whole yet. Otherwise it moves `at` behind the frame.
    static bool nextFrame(const QByteArray &bytes, qsizetype &at, Frame &frame)
    {
        if (bytes.size() < at + frameHeadSize)
            return false;
        const auto word = qFromBigEndian<quint32>(bytes.constData() + at);
        frame = {quint8(word), qFromBigEndian<quint32>(bytes.constData() + at + 5), at + frameHeadSize,
                 word >> 8};
        if (bytes.size() < frame.begin + frame.size)
            return false;
        at = frame.begin + frame.size;
        return true;
    }

    QByteArray pathIn(QByteArrayView headers)
    {
        QByteArray path;
        for (int flags = 0; !(flags & NGHTTP2_HD_INFLATE_FINAL);) {
            nghttp2_nv field{};
            const auto used = nghttp2_hd_inflate_hd2(m_inflater.get(), &field, &flags,
                                                     reinterpret_cast<const uint8_t *>(headers.data()),
                                                     size_t(headers.size()), 1);
            if (used < 0)
                qFatal("the relay cannot read the headers of a request");
            headers = headers.sliced(used);
            if (flags & NGHTTP2_HD_INFLATE_EMIT &&
                QByteArrayView(field.name, qsizetype(field.namelen)) == ":path")
                path = QByteArrayView(field.value, qsizetype(field.valuelen)).toByteArray();
        }
        nghttp2_hd_inflate_end_headers(m_inflater.get());
        return path;
    }

    void readRequests()
    {
        const QByteArray bytes = m_client->readAll();
        m_server.write(bytes);
        m_requests += bytes;
        m_isHttp2 = m_isHttp2 || m_requests.startsWith(NGHTTP2_CLIENT_MAGIC);
        for (Frame frame; m_isHttp2 && nextFrame(m_requests, m_requestAt, frame);) {
            const QByteArrayView payload = QByteArrayView(m_requests).sliced(frame.begin, frame.size);
            if (frame.type == NGHTTP2_HEADERS) {
                const QByteArray path = pathIn(payload);
                if (path.endsWith("/Range") || path.endsWith("/Txn") || path.endsWith("/Status"))
                    m_exchanges[frame.stream] = {path};
            } else if (frame.type == NGHTTP2_DATA && m_exchanges.contains(frame.stream)) {
                m_exchanges[frame.stream].request.append(payload.data(), size_t(payload.size()));
            } else if (frame.type == NGHTTP2_RST_STREAM) {
                m_exchanges.erase(frame.stream);
            }
        }
        readAnswers();
    }

    void readAnswers()
    {
        m_answers += m_server.readAll();
        if (!m_isHttp2)
            m_answerAt = m_answers.size();
        for (Frame frame; nextFrame(m_answers, m_answerAt, frame);) {
            const auto found = m_exchanges.find(frame.stream);
            if (frame.type == NGHTTP2_DATA && found != m_exchanges.end() && takePart(found->second, frame))
                m_exchanges.erase(found);
        }
        if (std::ranges::all_of(m_exchanges, [](const auto &one) { return one.second.frames.empty(); })) {
            m_client->write(m_answers.first(m_answerAt));
            m_answers.remove(0, std::exchange(m_answerAt, 0));
        }
    }

    /// Returns whether the answer is whole, and rewritten.
    bool takePart(Exchange &exchange, const Frame &frame)
    {
        std::string &answer = exchange.answer;
        answer.append(m_answers.constData() + frame.begin, size_t(frame.size));
        exchange.frames.push_back(frame);
        if (std::ssize(answer) < messageHeadSize ||
            std::ssize(answer) < messageHeadSize + qFromBigEndian<quint32>(answer.data() + 1))
            return false;
        const std::string changed =
            answer.substr(0, messageHeadSize) + answerOfNewerEtcd(exchange.path, exchange.request, answer);
        if (changed.size() != answer.size())
            qFatal("the relay has changed the size of an answer");
        qsizetype done = 0;
        for (const Frame &part : exchange.frames) {
            std::copy_n(changed.begin() + done, part.size, m_answers.begin() + part.begin);
            done += part.size;
        }
        return true;
    }

    QTcpSocket *const m_client;
    QTcpSocket m_server;
    std::unique_ptr<nghttp2_hd_inflater, decltype(&nghttp2_hd_inflate_del)> m_inflater{
        nullptr, nghttp2_hd_inflate_del};
    std::map<quint32, Exchange> m_exchanges;
    QByteArray m_requests;
    QByteArray m_answers; // not passed on yet
    qsizetype m_requestAt = NGHTTP2_CLIENT_MAGIC_LEN;
    qsizetype m_answerAt = 0;
    bool m_isHttp2 = false;
};

} // namespace

LeaselessRelay::LeaselessRelay(quint16 targetPort)
{
    QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this, targetPort] {
        while (QTcpSocket *const client = m_server.nextPendingConnection())
            new LeaselessConnection(client, targetPort);
    });
    m_server.listen(QHostAddress::LocalHost);
}

} // namespace etcdscope
