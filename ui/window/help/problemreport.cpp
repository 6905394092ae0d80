// SPDX-License-Identifier: Apache-2.0
#include "ui/window/help/problemreport.h"

#include "core/base/diagnosticlog.h"
#include "core/connections/session/session.h"
#include "core/models/operationlogmodel.h"

#include <QApplication>
#include <QMetaEnum>
#include <QRegularExpression>
#include <QScreen>
#include <QSslSocket>
#include <QSysInfo>
#include <QTextStream>
#include <utility>

namespace etcdscope {

namespace {

constexpr int mostErrors = 15; // of one session

/// The part at the start of `text` that has this form.
QString startOf(const QByteArray &text, const char *form)
{
    return QRegularExpression(QLatin1String(form)).match(QString::fromLatin1(text)).captured();
}

template<class Enum> const char *wordFor(Enum value)
{
    return QMetaEnum::fromType<Enum>().valueToKey(int(value));
}

void describeError(QTextStream &out, const Error &error)
{
    out << toString(error.kind);
    if (error.grpcCode >= 0)
        out << ", gRPC code " << error.grpcCode;
    if (error.v2Code != 0)
        out << ", v2 code " << error.v2Code;
    if (error.httpStatus > 200)
        out << ", HTTP " << error.httpStatus;
    if (error.tlsCause != TlsCause::None)
        out << ", TLS cause " << int(error.tlsCause);
    out << (error.fate == RequestFate::NotSent ? ", not sent\n"
            : error.mayHaveHappened()          ? ", outcome unknown\n"
                                               : ", answered\n");
}

void describeSystem(QTextStream &out)
{
    const QScreen *const screen = QApplication::primaryScreen();
    out << "Etcdscope " << QApplication::applicationVersion() << '\n'
        << "Qt " << qVersion() << " (built with " QT_VERSION_STR "), " << QApplication::platformName() << '\n'
        << "TLS: "
        << (QSslSocket::supportsSsl() ? QSslSocket::sslLibraryVersionString() : QStringLiteral("none"))
        << '\n'
        << "System: " << QSysInfo::prettyProductName() << ", " << QSysInfo::kernelType() << ' '
        << QSysInfo::kernelVersion() << ", " << QSysInfo::currentCpuArchitecture() << '\n'
        << "Screen: " << screen->size().width() << 'x' << screen->size().height() << " at "
        << qRound(screen->devicePixelRatio() * 100) << " %, locale " << QLocale().name() << '\n';
}

void describeSession(QTextStream &out, const Session &session)
{
    out << wordFor(session.state());
    for (const auto &[applies, words] :
         {std::pair{session.snapshot() != nullptr, ", snapshot file"},
          {session.endpointInUse().scheme() == QLatin1String("https"), ", TLS"},
          {!session.user().isEmpty(), ", with a user"},
          {session.isReadOnly(), ", read-only"}}) {
        if (applies)
            out << words;
    }
    out << '\n';
    for (Link *link : session.links()) {
        const auto &status = link->pulse().status();
        out << "  " << (link->api() == Api::V2 ? "v2" : "v3") << " API, etcd "
            << (status ? startOf(status->version, R"(^\d{1,3}(\.\d{1,3}){0,2})") : QStringLiteral("unknown"))
            << ", " << wordFor(link->keys().feed().state()) << ", " << link->keys().index().keyCount()
            << (link->keys().index().keyCount() == 1 ? " key\n" : " keys\n");
    }
    if (session.lastError())
        describeError(out << "  Now: ", *session.lastError());
}

void describeErrors(QTextStream &out, const OperationLogModel &log)
{
    int count = 0;
    int repeats = 0;
    QString previous;
    const auto endRepeats = [&] {
        if (repeats > 0)
            out << "      and " << std::exchange(repeats, 0) << " more like it\n";
    };
    for (int row = log.rowCount() - 1; row >= 0 && count < mostErrors; --row) {
        const Operation &operation = log.operation(row);
        if (!operation.error || operation.cancelled)
            continue;
        QString text;
        QTextStream line(&text);
        // The later parts of a v2 path can be the name of a user.
        line << startOf(operation.method, R"(^(v2 [A-Z]+ (/v2)?/[a-z]+|[\w.]+/\w+))") << ": ";
        describeError(line, *operation.error);
        if (std::exchange(previous, text) == text) {
            ++repeats;
            continue;
        }
        endRepeats();
        if (count++ == 0)
            out << "  Last errors, the newest first:\n";
        out << "    " << operation.started.toString(Qt::ISODate) << ' ' << text;
    }
    endRepeats();
    if (count == 0)
        out << "  No errors in the log.\n";
}

} // namespace

QString problemReport(const QList<ReportedSession> &sessions)
{
    QString text;
    QTextStream out(&text);
    describeSystem(out);
    for (qsizetype i = 0; i < sessions.size(); ++i) {
        describeSession(out << "\nSession " << i + 1 << ": ", *sessions[i].session);
        describeErrors(out, *sessions[i].log);
    }
    out << "\nDiagnostic log:\n" << diagnosticLog().join('\n') << '\n';
    return text;
}

} // namespace etcdscope
