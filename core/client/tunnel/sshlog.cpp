// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/sshlog.h"

#include <QByteArray>
#include <QList>
#include <QRegularExpression>
#include <QString>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr qsizetype maxLogLineSize = 8'192; // bytes

bool isVerboseLine(const QByteArray &line)
{
    constexpr std::array beginnings{"Authenticated to ", "Authenticated using ", "Transferred: sent ",
                                    "Bytes per second: "};
    return std::ranges::any_of(beginnings, [&line](const char *text) { return line.startsWith(text); });
}

} // namespace

QByteArray SshLog::parseOutput(const QByteArray &bytes)
{
    static const QRegularExpression debug(QStringLiteral("debug[123]: "));
    static const QRegularExpression taken(QStringLiteral(R"(cannot listen to port: (\d{1,5}))"));
    QList<QByteArray> lines = QByteArray(m_unfinished + bytes).split('\n');
    m_unfinished = lines.takeLast().right(maxLogLineSize);
    QByteArray plain;
    for (const QByteArray &line : lines) {
        // "debug1: " may be in the middle of a line, after a server's banner that lacks a final line feed.
        const auto match = debug.match(QString::fromLatin1(line));
        if (match.hasMatch())
            parseDebugMessage(line.mid(match.capturedEnd()));
        else if (const auto port = taken.match(QString::fromLatin1(line)); port.hasMatch())
            m_takenPorts.insert(port.captured(1).toInt());
        if (match.capturedStart() != 0 && !isVerboseLine(line))
            plain += (match.hasMatch() ? line.left(match.capturedStart()) : line) + '\n';
    }
    return plain;
}

void SshLog::parseDebugMessage(const QByteArray &message)
{
    static const QRegularExpression version(QStringLiteral(R"(OpenSSH_[A-Za-z_]*(\d{1,3})\.(\d{1,2}))"));
    static const QRegularExpression confirmed(QStringLiteral(R"(^channel \d+: open confirm)"));
    // Trust only the first such line. It comes before the server's banner, which could imitate it.
    if (m_version < 0 && message.startsWith("Local version string ")) {
        const auto match = version.match(QString::fromLatin1(message));
        m_version = match.captured(1).toInt() * 100 + match.captured(2).toInt();
    } else if (message.startsWith("Entering interactive session")) {
        m_stage = std::max(m_stage, Stage::LoggedIn);
    } else if (m_stage == Stage::LoggedIn && confirmed.match(QString::fromLatin1(message)).hasMatch()) {
        m_stage = Stage::Forwarding;
    } else if (m_stage == Stage::Forwarding && message.contains(": output drain -> closed")) {
        m_stage = Stage::Drained;
    }
}

} // namespace etcdscope
