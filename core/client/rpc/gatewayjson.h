// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/rpc/method.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

/// The JSON of etcd's gateway: protobuf's JSON mapping with the field names of the .proto files and without
/// default values, and the gateway's own format for streams and errors. All functions may be called on any
/// thread.
namespace etcdscope {

/// Returns the request body. std::nullopt when a string field is not UTF-8.
[[nodiscard]] std::optional<QByteArray> gatewayJson(const google::protobuf::Message &message);

/// Converts an answer of `method` to protobuf's wire bytes. Unknown fields are ignored. std::nullopt when
/// `json` is no such answer.
[[nodiscard]] std::optional<QByteArray> wireFromGatewayJson(const Method &method, QByteArrayView json);

/// Whether `json` is the beginning of a JSON object that was cut off, or empty. Looks only at brackets and
/// strings.
[[nodiscard]] bool endsInsideJson(QByteArrayView json);

/// One line of a stream: `{"result":...}` or `{"error":...}`.
struct GatewayLine
{
    enum class Kind { Result, Error, Malformed };

    Kind kind = Kind::Malformed;
    QByteArrayView payload; ///< the value; points into the line
};
[[nodiscard]] GatewayLine parseGatewayLine(QByteArrayView line);

/// Reads the error from a body, or from the payload of an error line. Knows all formats of gateways 1.x and
/// 2.x: `{"error":M,"message":M,"code":N}`, `{"code":N,"message":M}`, `{"grpc_code":N,"message":M}`.
/// std::nullopt when `json` has none of them.
[[nodiscard]] std::optional<Error> errorFromGatewayJson(QByteArrayView json);

} // namespace etcdscope
