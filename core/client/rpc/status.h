// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// The status codes of gRPC, with their numbers on the wire.
enum class GrpcCode {
    Ok = 0,
    Cancelled = 1,
    Unknown = 2,
    InvalidArgument = 3,
    DeadlineExceeded = 4,
    NotFound = 5,
    AlreadyExists = 6,
    PermissionDenied = 7,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    Aborted = 10,
    OutOfRange = 11,
    Unimplemented = 12,
    Internal = 13,
    Unavailable = 14,
    DataLoss = 15,
    Unauthenticated = 16,
};

/// Makes an Error from a status other than Ok. Its fate is Answered when the server refused the call. It is
/// MaybeSent when the server only stopped waiting, because a write may still take effect. Known messages of
/// etcd decide the kind first, because etcd wraps errors in other codes (locks and elections use Unknown for
/// everything). Otherwise the code decides.
[[nodiscard]] Error errorFromStatus(int code, const QString &message);

/// Makes an Error from a text that contains a status, such as the reason of a cancelled watch: "rpc error:
/// code = PermissionDenied desc = etcdserver: permission denied". Other texts count as status Unknown.
[[nodiscard]] Error errorFromStatusText(const QString &text);

/// Makes an Error from an HTTP answer that has neither a gRPC status nor an error of etcd, so that something
/// other than etcd must have sent it.
[[nodiscard]] Error errorFromHttpStatus(int httpStatus, const QString &detail);

/// Decodes the `grpc-message` header: percent-encoded UTF-8. Malformed escapes are left as they are.
[[nodiscard]] QString decodedGrpcMessage(QByteArrayView raw);

/// Returns the revision in the ResponseHeader of an answer (field 1 in all answers of etcd that have one). 0
/// when there is none.
[[nodiscard]] qint64 headerRevision(QByteArrayView message);

/// Returns the cluster ID in the header of an answer, given its first bytes; 0 if they have none.
[[nodiscard]] quint64 headerClusterId(QByteArrayView start);

} // namespace etcdscope
