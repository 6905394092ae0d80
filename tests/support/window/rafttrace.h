// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdserver.h"
#include "tests/support/tlscertificates.h"

#include <QByteArrayList>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QStringList>
#include <QTest>

namespace etcdscope {

/// Runs a program to its end while the window goes on, and returns its standard output.
inline QByteArray outputOfProgram(const QString &program, const QStringList &arguments, int *status = nullptr)
{
    QProcess process;
    process.start(program, arguments);
    process.closeWriteChannel();
    if (!QTest::qWaitFor([&process] { return process.state() == QProcess::NotRunning; }, 120'000))
        qWarning() << "has not ended:" << arguments;
    if (status)
        *status = process.exitCode();
    return process.readAllStandardOutput();
}

/// Sends a request with curl. `more` are further arguments, separated by spaces.
inline QByteArray curlAt(const EtcdServer &server, const QByteArray &path, const QByteArray &more = {})
{
    QStringList arguments = QString::fromUtf8("-s --noproxy * " + more).split(u' ', Qt::SkipEmptyParts);
    if (const TlsCertificates *const tls = server.options().tls)
        arguments += {QStringLiteral("--cacert"), tls->caFile(),           QStringLiteral("--cert"),
                      tls->clientFile(),          QStringLiteral("--key"), tls->clientKeyFile()};
    arguments += server.url().toString() + QString::fromUtf8(path);
    return outputOfProgram(QStringLiteral("curl"), arguments);
}

/// The length of the raft log, as the server counts it. Asking adds no entry, and needs no login.
inline qint64 committedEntries(const EtcdServer &server)
{
    const QRegularExpression line(QStringLiteral("\netcd_server_proposals_committed_total (\\d+)"));
    return line.match(QString::fromUtf8(curlAt(server, "/metrics"))).captured(1).toLongLong();
}

/// The requests in the member's WAL after the entry `index`, such as "v2-get" or "user-get ann".
inline QStringList requestsInWal(const EtcdServer &server, qint64 index)
{
    const QByteArray lines =
        outputOfProgram(QStringLiteral(ETCDSCOPE_PROGRAM),
                        {QStringLiteral("wal"), QStringLiteral("--json"), QStringLiteral("--from-index"),
                         QString::number(index + 1), server.dataDirectory()});
    QStringList requests;
    for (const QByteArray &line : lines.split('\n')) {
        const QJsonDocument entry = QJsonDocument::fromJson(line);
        if (!entry.isNull())
            requests += QString(entry[u"request"].toString() + u' ' + entry[u"subject"].toString()).trimmed();
    }
    return requests;
}

} // namespace etcdscope
