// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/releases.h"

#include <QRegularExpression>

#include <algorithm>

namespace etcdscope {

QVersionNumber ReleaseFault::fixFor(const QVersionNumber &version) const
{
    const auto found = std::ranges::find_if(
        spans, [&version](const Span &span) { return span.first <= version && version < span.fixed; });
    return found == spans.end() ? QVersionNumber() : found->fixed;
}

QVersionNumber Releases::parseKnownVersion(const QString &reported) const
{
    static const QRegularExpression release(
        QStringLiteral(R"(\A(\d{1,4})\.(\d{1,4})\.(\d{1,4})(?:\z|(?!-alpha|-beta|-rc|-pre|\+git)[-+]))"));
    const QRegularExpressionMatch match = release.match(reported);
    if (!match.hasMatch())
        return {};
    const QVersionNumber version(match.captured(1).toInt(), match.captured(2).toInt(),
                                 match.captured(3).toInt());
    const ReleaseLine *const line = lineOf(version);
    return version <= (line ? line : &lines.front())->newest ? version : QVersionNumber();
}

const ReleaseLine *Releases::lineOf(const QVersionNumber &version) const
{
    const auto found = std::ranges::find_if(lines, [&version](const ReleaseLine &line) {
        return line.newest.majorVersion() == version.majorVersion() &&
               line.newest.minorVersion() == version.minorVersion();
    });
    return found == lines.end() ? nullptr : &*found;
}

const ReleaseLine *Releases::lineAfter(const QVersionNumber &version) const
{
    return lineOf(QVersionNumber(version.majorVersion(), version.minorVersion() + 1));
}

bool Releases::isSupported(const QVersionNumber &version, QDate today) const
{
    const ReleaseLine *const line = lineOf(version);
    return line && line->isSupported && (line->supportEnd.isNull() || today <= line->supportEnd);
}

QVersionNumber Releases::nextUpgradeVersion(const QVersionNumber &version) const
{
    const ReleaseLine *const line = lineOf(version);
    if (!line)
        return {};
    const ReleaseLine *const target = version < line->newest ? line : lineAfter(version);
    return target ? target->newest : QVersionNumber();
}

} // namespace etcdscope
