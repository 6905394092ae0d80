// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/childprocess.h"
#include "tests/support/etcdserver.h"

#include <QByteArrayList>
#include <QObject>
#include <QProcess>
#include <QStringList>
#include <QTest>

#include <csignal>
#include <optional>

namespace etcdscope {

/// Another program that uses the same cluster and goes on running, such as `etcdctl lock`.
class OtherClient final
{
    Q_DISABLE_COPY_MOVE(OtherClient)

public:
    /// Runs etcdctl. `arguments` have blanks between them.
    OtherClient(const EtcdServer &server, const QByteArray &arguments)
        : OtherClient(QStringLiteral("etcdctl"),
                      QString::fromUtf8("--endpoints=" + server.endpoint() + ' ' + arguments).split(u' '))
    {
    }
    OtherClient(const QString &program, const QStringList &arguments)
    {
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        dieWithThisProgram(m_process);
        m_process.start(program, arguments);
        m_process.waitForStarted();
    }
    ~OtherClient()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    /// Runs a script with Debian's Python. The script finds the server's port in `port`.
    [[nodiscard]] static OtherClient python(const EtcdServer &server, const QByteArray &script)
    {
        return {QStringLiteral("/usr/bin/python3"),
                {QStringLiteral("-uc"),
                 QString::fromUtf8("port = " + QByteArray::number(server.port()) + '\n' + script)}};
    }
    [[nodiscard]] static bool hasPythonModule(const char *name)
    {
        return QProcess::execute(QStringLiteral("/usr/bin/python3"),
                                 {QStringLiteral("-c"), QLatin1String("import ") + QLatin1String(name)}) == 0;
    }

    [[nodiscard]] const QByteArray &output() { return m_output += m_process.readAll(); }
    /// Waits until it has printed this.
    [[nodiscard]] bool says(const QByteArray &text)
    {
        const bool hasSaid = QTest::qWaitFor([&] { return output().contains(text); }, 30'000);
        if (!hasSaid)
            qWarning("the other client said: %s", output().constData());
        return hasSaid;
    }
    void pressEnter() { m_process.write("\n"); }
#ifndef Q_OS_WIN
    /// With SIGINT, etcdctl gives back what it holds.
    void send(int signal)
    {
        if (m_process.processId() > 0)
            ::kill(pid_t(m_process.processId()), signal);
    }
#endif

private:
    QProcess m_process;
    QByteArray m_output;
};

/// Runs the event loop until the call is answered.
template<class T> [[nodiscard]] Result<T> awaited(Call<T> call)
{
    std::optional<Result<T>> answer;
    QObject context;
    call.then(&context, [&answer](Result<T> result) { answer = std::move(result); });
    return QTest::qWaitFor([&answer] { return answer.has_value(); }, 60'000)
               ? *answer
               : Result<T>(Error::local(QStringLiteral("no answer")));
}

/// Grants a lease with etcdctl, and attaches these keys. The value of each key is "of <key>".
inline qint64 leaseWithKeys(const EtcdServer &server, int seconds, const QByteArrayList &keys)
{
    const QByteArray id = server.etcdctl({"lease", "grant", QByteArray::number(seconds)}).split(' ').value(1);
    for (const QByteArray &key : keys)
        server.etcdctl({"put", "--lease=" + id, key, "of " + key});
    return id.toLongLong(nullptr, 16);
}

/// What etcdctl says of a lease and its keys.
[[nodiscard]] inline QByteArray leaseReport(const EtcdServer &server, qint64 id)
{
    return server.etcdctl({"lease", "timetolive", "--keys", QByteArray::number(id, 16)});
}

/// A number that etcdctl reports of a key, such as "Lease"; -1 = the key does not exist.
[[nodiscard]] inline qint64 fieldOfKey(const EtcdServer &server, const QByteArray &key,
                                       const QByteArray &field)
{
    for (const QByteArray &line : server.etcdctl({"get", key, "-w", "fields"}).split('\n')) {
        if (line.startsWith('"' + field + '"'))
            return line.split(' ').last().toLongLong();
    }
    return -1;
}

} // namespace etcdscope
