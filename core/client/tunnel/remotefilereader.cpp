// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/remotefilereader.h"

#include "core/client/tunnel/sshquestion.h"

#include <QRegularExpression>
#include <QUuid>

#include <utility>

namespace etcdscope {

namespace {

// For each file, send() prints: contents, marker, exit status and error message, marker. The markers keep a
// private key out of the error message. Pipes and devices are refused, as cat could hang.
constexpr const char *readingFunctions = R"sh(
LC_ALL=C; export LC_ALL
contents() {
    if [ -e "$1" ] && [ ! -f "$1" ]; then echo 'Not a regular file' >&2; return 1; fi
    if [ -r "$1" ]; then cat "$1"; else restricted "$1"; fi
}
send() {
    { message=$(contents "$1" 2>&1 >&3 </dev/null); status=$?; } 3>&1
    printf '%s' "$first$second$status $message$first$second"
    [ "$status" = 0 ]
}
printf '%s' "$first$second")sh";

/// Quotes the path for sh. A relative path is prefixed with $HOME, so cat never reads it as an option.
QByteArray quotedRemotePath(const QString &path)
{
    QByteArray bytes = (path.startsWith(u"~/") ? path.mid(2) : path).toUtf8();
    const QByteArray start = path.startsWith(u'/') ? "'" : R"("$HOME"/')";
    return start + bytes.replace('\'', R"('\'')") + '\'';
}

} // namespace

RemoteFileReader::RemoteFileReader(QStringList paths, bool usesSudo)
    : m_paths(std::move(paths))
    , m_usesSudo(usesSudo)
    , m_mark(QUuid::createUuid().toByteArray(QUuid::Id128))
{
}

QByteArray RemoteFileReader::script() const
{
    // Send the marker in two halves, so that an echo of this script is not mistaken for the marker.
    QByteArray text = "first=" + m_mark.left(16) + " second=" + m_mark.mid(16) + "\nrestricted() { " +
                      (m_usesSudo ? "sudo -n cat" : "cat") + " \"$1\"; }" + readingFunctions;
    for (const QString &path : m_paths)
        text += " && send " + quotedRemotePath(path);
    return text + '\n';
}

void RemoteFileReader::addOutput(const QByteArray &bytes)
{
    m_pending += bytes;
    while (!m_failure && !isComplete()) {
        const qsizetype end = m_pending.indexOf(m_mark);
        if ((end < 0 ? m_pending.size() - m_mark.size() : end) > maxFileSize) {
            fail(m_part == Part::Contents ? TunnelFailure::Cause::FileTooLarge
                                          : TunnelFailure::Cause::NoShell);
        } else if (end < 0) {
            return;
        } else {
            parsePart(m_pending.left(end));
            m_pending.remove(0, end + m_mark.size());
        }
    }
    m_pending.clear();
}

void RemoteFileReader::parsePart(const QByteArray &bytes)
{
    if (m_part == Part::Contents)
        m_contents.insert(m_paths.at(m_next), bytes);
    else if (m_part == Part::Status)
        parseStatus(bytes);
    m_part = m_part == Part::Contents ? Part::Status : Part::Contents;
}

void RemoteFileReader::parseStatus(const QByteArray &status)
{
    using enum TunnelFailure::Cause;
    if (status.startsWith("0 ")) {
        ++m_next;
        return;
    }
    // Use only the last line, because sudo may print a warning first, such as "unable to resolve host".
    const QString message =
        visibleText(QString::fromUtf8(status.mid(status.indexOf(' ') + 1))).section(u'\n', -1).right(300);
    static const QRegularExpression ofCat(QStringLiteral(R"(^(\S*/)?cat: |^Not a regular file$)"));
    const bool isOfCat = message.contains(ofCat);
    const QString reason = isOfCat ? message.section(QLatin1String(": "), -1) : message;
    if (!isOfCat)
        fail(m_usesSudo ? SudoRefused : FileUnreadable, reason);
    else if (reason.startsWith(u"No such file") || reason == u"Not a directory")
        fail(FileMissing);
    else if (reason.startsWith(u"Permission denied") && !m_usesSudo)
        fail(FileDenied);
    else
        fail(FileUnreadable, reason);
}

void RemoteFileReader::fail(TunnelFailure::Cause cause, const QString &message)
{
    QString words = cause == TunnelFailure::Cause::NoShell ? QString() : visibleText(m_paths.at(m_next));
    if (!message.isEmpty())
        words += QLatin1String(": ") + message;
    m_failure = {.kind = TunnelSettings::Kind::Ssh, .cause = cause, .words = words};
    m_contents.clear();
}

} // namespace etcdscope
