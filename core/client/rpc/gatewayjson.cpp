// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/gatewayjson.h"

#include "core/client/rpc/status.h"

#include <google/protobuf/util/json_util.h>

#include <QJsonDocument>
#include <QJsonObject>

#include <memory>

namespace etcdscope {

namespace {

namespace json = google::protobuf::util;

bool take(QByteArrayView &bytes, QByteArrayView expected)
{
    if (!bytes.startsWith(expected))
        return false;
    bytes = bytes.sliced(expected.size()).trimmed();
    return true;
}

} // namespace

std::optional<QByteArray> gatewayJson(const google::protobuf::Message &message)
{
    json::JsonPrintOptions options;
    options.preserve_proto_field_names = true;
    std::string text;
    if (!json::MessageToJsonString(message, &text, options).ok())
        return std::nullopt;
    return QByteArray::fromStdString(text);
}

std::optional<QByteArray> wireFromGatewayJson(const Method &method, QByteArrayView text)
{
    // libprotobuf takes nothing at all for an empty message.
    if (!text.trimmed().startsWith('{'))
        return std::nullopt;
    // Each object becomes some hundred bytes of message. Those that etcd sends are longer than this; keys and
    // values are base64 and have no brace.
    constexpr qsizetype smallest = 8;
    constexpr qsizetype allowance = 64 * 1024;
    if (text.count('{') * smallest > text.size() + allowance)
        return std::nullopt;
    const std::unique_ptr<google::protobuf::Message> message(method.reply().New());
    json::JsonParseOptions options;
    options.ignore_unknown_fields = true;
    // The parameter is a StringPiece up to protobuf 3.21, and a string_view in later versions.
    if (!json::JsonStringToMessage({text.data(), size_t(text.size())}, message.get(), options).ok())
        return std::nullopt;
    QByteArray bytes(qsizetype(message->ByteSizeLong()), Qt::Uninitialized);
    (void)message->SerializeWithCachedSizesToArray(reinterpret_cast<uint8_t *>(bytes.data()));
    return bytes;
}

bool endsInsideJson(QByteArrayView json)
{
    json = json.trimmed();
    if (json.isEmpty())
        return true;
    if (json.front() != '{')
        return false;
    qint64 depth = 0;
    bool inString = false;
    for (qsizetype i = 0; i < json.size(); ++i) {
        const char c = json[i];
        if (inString) {
            if (c == '\\')
                ++i;
            else if (c == '"')
                inString = false;
        } else if (c == '"') {
            inString = true;
        } else if (c == '{' || c == '[') {
            ++depth;
        } else if ((c == '}' || c == ']') && --depth == 0) {
            return false;
        }
    }
    return true;
}

GatewayLine parseGatewayLine(QByteArrayView line)
{
    QByteArrayView rest = line.trimmed();
    if (!take(rest, "{") || !rest.endsWith('}'))
        return {};
    rest.chop(1);
    const bool isResult = take(rest, "\"result\"");
    if (!isResult && !take(rest, "\"error\""))
        return {};
    if (!take(rest, ":"))
        return {};
    return {isResult ? GatewayLine::Kind::Result : GatewayLine::Kind::Error, rest.trimmed()};
}

std::optional<Error> errorFromGatewayJson(QByteArrayView text)
{
    const QJsonDocument document = QJsonDocument::fromJson(text.toByteArray());
    if (!document.isObject())
        return std::nullopt;
    const QJsonObject object = document.object();
    const QJsonValue code = object.contains(QLatin1String("code")) ? object.value(QLatin1String("code"))
                                                                   : object.value(QLatin1String("grpc_code"));
    QJsonValue message = object.value(QLatin1String("message"));
    if (!message.isString())
        message = object.value(QLatin1String("error"));
    // Gateways before 3.4 send an error without its code.
    if (!code.isDouble() && !message.isString())
        return std::nullopt;
    return errorFromStatus(code.toInt(int(GrpcCode::Unknown)), message.toString());
}

} // namespace etcdscope
