// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/tunnelfailure.h"

#include <QRegularExpression>

#include <span>

namespace etcdscope {

namespace {

struct Sign
{
    const char *text; ///< in lower case
    TunnelFailure::Cause cause;
    const char *also = ""; ///< a further text that the same line must have
};

using enum TunnelFailure::Cause;

// The first sign that is found decides. Both programs write English in every locale.
constexpr Sign signsOfSsh[] = {{"identification has changed", ChangedHostKey},
                               {"revoked host key", ChangedHostKey},
                               {"host key verification failed", UnknownHostKey},
                               {"permission denied (", LoginRefused},
                               {"too many authentication failures", LoginRefused},
                               {"administratively prohibited", ForwardRefused},
                               {"exec request failed", NoShell},
                               {"could not resolve hostname", HostNotFound},
                               {"connect to host", Unreachable},
                               {"stdio forwarding failed", Unreachable},
                               {"connect failed: name or service", FarHostNotFound},
                               {"connect failed: temporary failure in name", FarHostNotFound},
                               {"timed out during banner", NoAnswer},
                               {"not responding", NoAnswer}};
constexpr Sign signsOfKubectl[] = {{"error forwarding port", NoPort, "connection refused"},
                                   {"error forwarding port", NoTarget, "not running"},
                                   {"error forwarding port", NoTarget, "failed to find sandbox"},
                                   {"error forwarding port", NoTarget, "no such container"},
                                   {"error forwarding port", NoTarget, "network namespace for sandbox"},
                                   {"error forwarding port", ForwardBroken},
                                   {"does not have a service port", NoPort},
                                   {"context was not found", NoContext},
                                   {"error: context \"", NoContext},
                                   {"no context exists", NoContext},
                                   {"must be logged in", LoginRefused},
                                   {"(unauthorized)", LoginRefused},
                                   {"getting credentials", LoginRefused},
                                   {"forbidden", ForwardRefused},
                                   {"(notfound)", NoTarget},
                                   {"pod is not running", NoTarget},
                                   {"no such host", HostNotFound},
                                   {"unable to connect to the server", Unreachable},
                                   {"the connection to the server", Unreachable}};

/// The new fingerprint, the line of known_hosts, and the host if ssh names it. Empty until ssh has said all.
QString factsOfChangedKey(const QStringList &lines)
{
    static const QRegularExpression last(QStringLiteral("has changed and you have|is disabled to avoid"));
    static const QRegularExpression fact(
        QStringLiteral(R"(^(SHA256:|MD5:|Offending |.*[Hh]ost key for \S+ has changed and))"));
    return lines.filter(last).isEmpty() ? QString() : lines.filter(fact).join(u' ').left(600);
}

/// ssh doubles each backslash of a path, and writes the bytes of other scripts as octal numbers.
QByteArray withoutEscapesOfSsh(const QByteArray &output)
{
    QByteArray plain;
    for (qsizetype at = 0; at < output.size(); ++at) {
        char byte = output[at];
        if (byte == '\\' && output.mid(at + 1, 1) == "\\") {
            ++at;
        } else if (const int code = byte == '\\' ? output.mid(at + 1, 3).toInt(nullptr, 8) : 0;
                   code >= 0x80 && code <= 0xff) {
            byte = char(code);
            at += 3;
        }
        plain += byte;
    }
    return plain;
}

} // namespace

TunnelFailure TunnelFailure::of(TunnelSettings::Kind kind, const QByteArray &output)
{
    QString text =
        QString::fromUtf8(kind == TunnelSettings::Kind::Ssh ? withoutEscapesOfSsh(output) : output);
    text.removeIf([](QChar c) { return !c.isPrint() && c != u'\n'; }); // a server's banner is among it
    const QStringList lines = text.split(u'\n', Qt::SkipEmptyParts);
    TunnelFailure failure{.kind = kind,
                          .words = lines.mid(std::max<qsizetype>(0, lines.size() - 3)).join(u' ').right(400)};
    using Signs = std::span<const Sign>;
    for (const Sign &sign : kind == TunnelSettings::Kind::Ssh ? Signs(signsOfSsh) : Signs(signsOfKubectl)) {
        const QStringList telling = lines.filter(QLatin1String(sign.text), Qt::CaseInsensitive)
                                        .filter(QLatin1String(sign.also), Qt::CaseInsensitive);
        if (!telling.isEmpty()) {
            failure.cause = sign.cause;
            // kubectl names the cause at the end of a long line.
            const QString &line = telling.last();
            failure.words = line.size() <= 400 ? line : line.left(150) + u'…' + line.right(249);
            break;
        }
    }
    if (const QString facts = failure.cause == ChangedHostKey ? factsOfChangedKey(lines) : QString();
        !facts.isEmpty())
        failure.words = facts;
    return failure;
}

bool TunnelFailure::mayPass() const
{
    return cause == Ended || cause == HostNotFound || cause == Unreachable || cause == NoAnswer ||
           cause == NoTarget || cause == NoPort || cause == ForwardBroken;
}

} // namespace etcdscope
