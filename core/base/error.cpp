// SPDX-License-Identifier: Apache-2.0
#include "core/base/error.h"

#include "core/base/async/refusingalarm.h"

namespace etcdscope {

const char *toString(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Network:
        return "network";
    case ErrorKind::Tls:
        return "tls";
    case ErrorKind::Timeout:
        return "timeout";
    case ErrorKind::Unauthenticated:
        return "unauthenticated";
    case ErrorKind::PermissionDenied:
        return "permission denied";
    case ErrorKind::NotFound:
        return "not found";
    case ErrorKind::AlreadyExists:
        return "already exists";
    case ErrorKind::Conflict:
        return "conflict";
    case ErrorKind::Compacted:
        return "compacted";
    case ErrorKind::NoSpace:
        return "no space";
    case ErrorKind::Unavailable:
        return "unavailable";
    case ErrorKind::Unsupported:
        return "unsupported";
    case ErrorKind::TooLarge:
        return "too large";
    case ErrorKind::Protocol:
        return "protocol";
    case ErrorKind::ReadOnly:
        return "read-only";
    case ErrorKind::Local:
        return "local";
    case ErrorKind::Unreadable:
        return "unreadable";
    }
    return "unknown";
}

bool Error::mayPass() const
{
    switch (kind) {
    case ErrorKind::Network:
    case ErrorKind::Timeout:
        return true;
    case ErrorKind::Unavailable: // an alarm stays until somebody disarms it
        return refusingAlarm(*this).isEmpty();
    default:
        return mayHaveHappened();
    }
}

bool Error::isOfEndpoint() const
{
    switch (kind) {
    case ErrorKind::Network:
    case ErrorKind::Tls:
    case ErrorKind::Timeout:
        return true;
    case ErrorKind::Unavailable: // these are true of the whole cluster
        return refusingAlarm(*this).isEmpty() &&
               !serverMessage.contains(QLatin1String("is a future revision")) &&
               !serverMessage.contains(QLatin1String("too many requests"));
    case ErrorKind::Protocol: // without a code of etcd, something else has answered, such as a proxy
        return grpcCode < 0 && v2Code == 0;
    default:
        return false;
    }
}

bool Error::concernsAll() const
{
    switch (kind) {
    case ErrorKind::Tls:
    case ErrorKind::Unauthenticated:
    case ErrorKind::NoSpace:
    case ErrorKind::Unsupported:
    case ErrorKind::Protocol:
    case ErrorKind::ReadOnly:
    case ErrorKind::Unreadable:
        return true;
    default:
        return !refusingAlarm(*this).isEmpty();
    }
}

QString Error::toString() const
{
    QString text = QString::fromLatin1(etcdscope::toString(kind));
    if (grpcCode >= 0)
        text += QStringLiteral(" (gRPC code %1)").arg(grpcCode);
    else if (httpStatus > 0)
        text += QStringLiteral(" (HTTP %1)").arg(httpStatus);
    const QString &words = serverMessage.isEmpty() ? detail : serverMessage;
    if (!words.isEmpty())
        text += QStringLiteral(": ") + words;
    return text;
}

} // namespace etcdscope
