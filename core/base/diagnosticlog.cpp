// SPDX-License-Identifier: Apache-2.0
#include "core/base/diagnosticlog.h"

#include <QDateTime>
#include <QHash>
#include <QLoggingCategory>
#include <QMutex>

#include <array>

namespace etcdscope {

namespace {

constexpr qsizetype maxLogLines = 1'000;

struct DiagnosticLines
{
    QMutex mutex;
    QByteArrayList lines;
    const std::array<QLoggingCategory, 6> categories{
        QLoggingCategory("etcdscope.session", QtInfoMsg), QLoggingCategory("etcdscope.feed", QtInfoMsg),
        QLoggingCategory("etcdscope.writes", QtInfoMsg),  QLoggingCategory("etcdscope.monitor", QtInfoMsg),
        QLoggingCategory("etcdscope.tunnel", QtInfoMsg),  QLoggingCategory("etcdscope.storage", QtInfoMsg)};
};

/// Never destroyed, because a worker may still log while the process exits.
DiagnosticLines &diagnosticLines()
{
    static auto *const lines = new DiagnosticLines;
    return *lines;
}

} // namespace

LogWord::LogWord(const std::optional<Error> &error)
    : m_text(error ? toString(error->kind) : "no error")
{
    if (error && error->grpcCode >= 0)
        m_number = error->grpcCode;
    else if (error && (error->v2Code != 0 || error->httpStatus != 0))
        m_number = error->v2Code != 0 ? error->v2Code : error->httpStatus;
}

QByteArray LogWord::text() const
{
    if (!m_number)
        return m_text;
    const QByteArray number = QByteArray::number(*m_number);
    return m_text ? m_text + (" (" + number + ')') : number;
}

void logState(LogCategory category, const void *subject, std::initializer_list<LogWord> words)
{
    DiagnosticLines &log = diagnosticLines();
    const QLoggingCategory &target = log.categories.at(size_t(category));
    QByteArray message = '#' + QByteArray::number(quint16(qHash(subject)), 16);
    for (const LogWord &word : words)
        message += ' ' + word.text();
    qCDebug(target, "%s", message.constData());
    const QByteArray time = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toLatin1();
    const QMutexLocker locker(&log.mutex);
    if (log.lines.size() == maxLogLines)
        log.lines.removeFirst();
    log.lines += time + ' ' + target.categoryName() + ' ' + message;
}

QByteArrayList diagnosticLog()
{
    DiagnosticLines &log = diagnosticLines();
    const QMutexLocker locker(&log.mutex);
    return log.lines;
}

} // namespace etcdscope
