// SPDX-License-Identifier: Apache-2.0
#include "ui/window/requests/operationtext.h"

#include "core/base/async/refusingalarm.h"
#include "core/base/printable.h"
#include "core/client/net/operation.h"
#include "core/commands/writecommand.h"
#include "ui/text/format.h"
#include "ui/workspace/chosenshell.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

namespace etcdscope {

namespace {

struct OperationText
{
    Q_DECLARE_TR_FUNCTIONS(OperationText)

public:
    static QString failure(ErrorKind kind)
    {
        switch (kind) {
        case ErrorKind::Network:
            return tr("unreachable");
        case ErrorKind::Tls:
            return tr("TLS failed");
        case ErrorKind::Timeout:
            return tr("timed out");
        case ErrorKind::Unauthenticated:
            return tr("not signed in");
        case ErrorKind::PermissionDenied:
            return tr("permission denied");
        case ErrorKind::NotFound:
            return tr("not found");
        case ErrorKind::AlreadyExists:
            return tr("already exists");
        case ErrorKind::Conflict:
            return tr("conflict");
        case ErrorKind::Compacted:
            return tr("compacted");
        case ErrorKind::NoSpace:
            return tr("no space");
        case ErrorKind::Unavailable:
            return tr("unavailable");
        case ErrorKind::Unsupported:
            return tr("not supported");
        case ErrorKind::TooLarge:
            return tr("too large");
        case ErrorKind::Protocol:
            return tr("invalid response");
        case ErrorKind::ReadOnly:
            return tr("blocked: read-only");
        case ErrorKind::Local:
        case ErrorKind::Unreadable:
            return tr("failed locally");
        }
        return tr("failed");
    }

    static QString fate(RequestFate fate)
    {
        switch (fate) {
        case RequestFate::NotSent:
            return tr("not sent");
        case RequestFate::MaybeSent:
            return tr("may have been sent, no response");
        case RequestFate::Answered:
            return tr("answered by the server");
        }
        return {};
    }
};

} // namespace

QString shortCall(const Operation &operation)
{
    const QString method = QString::fromLatin1(operation.method);
    const qsizetype slash = method.lastIndexOf(u'/');
    const qsizetype dot = slash > 0 ? method.lastIndexOf(u'.', slash) : -1;
    const QString name = method.mid(dot + 1);
    const bool writes = operation.txn && operation.mutates;
    if (writes && operation.txn->kind == TxnNote::Kind::Put)
        return OperationText::tr("%1 (put)").arg(name);
    if (writes && operation.txn->kind == TxnNote::Kind::Delete)
        return OperationText::tr("%1 (delete)").arg(name);
    return name;
}

QString durationText(qint64 microseconds)
{
    const auto number = [](double amount) {
        const int decimals = amount < 9.995 ? 2 : amount < 99.95 ? 1 : 0;
        return QLocale().toString(amount, 'f', decimals);
    };
    if (microseconds < 999'500)
        return OperationText::tr("%1 ms").arg(number(double(microseconds) / 1e3));
    return OperationText::tr("%1 s").arg(number(double(microseconds) / 1e6));
}

QString resultText(const Operation &operation)
{
    if (operation.running)
        return OperationText::tr("running");
    if (operation.cancelled)
        return OperationText::tr("canceled");
    if (const QByteArray alarm = operation.error ? refusingAlarm(*operation.error) : QByteArray();
        !alarm.isEmpty())
        return OperationText::tr("alarm %1").arg(QLatin1String(alarm));
    if (operation.error)
        return OperationText::failure(operation.error->kind);
    return operation.txn && operation.txn->compareFailed ? OperationText::tr("compare failed")
                                                         : OperationText::tr("OK");
}

QString operationDetails(const Operation &operation)
{
    QStringList lines;
    const auto add = [&lines](const QString &name, const QString &value) {
        if (!value.isEmpty())
            lines += OperationText::tr("%1: %2", "name of a fact, the fact").arg(name, value);
    };
    add(OperationText::tr("Request"), QString::fromLatin1(operation.method));
    add(OperationText::tr("Key"), printable(operation.key));
    add(OperationText::tr("Endpoint"), QString::fromUtf8(operation.endpoint));
    add(OperationText::tr("Started"), formatExactTime(operation.started.toLocalTime()));
    if (!operation.running)
        add(OperationText::tr("Duration"), durationText(operation.duration));
    if (operation.revision > 0)
        add(OperationText::tr("Revision"), formatNumber(operation.revision));
    add(OperationText::tr("Result"), resultText(operation));
    if (const auto &error = operation.error) {
        add(OperationText::tr("Server"), error->serverMessage);
        add(OperationText::tr("Detail"), error->detail);
        if (error->grpcCode >= 0)
            add(OperationText::tr("gRPC status"), QString::number(error->grpcCode));
        if (error->httpStatus > 0)
            add(OperationText::tr("HTTP status"), QString::number(error->httpStatus));
        add(OperationText::tr("Delivery"), OperationText::fate(error->fate));
    }
    return lines.join(u'\n');
}

QString operationRow(const Operation &operation)
{
    return QStringList{
        operation.started.toLocalTime().toString(Qt::ISODateWithMs),
        QString::fromLatin1(operation.method),
        printable(operation.key),
        operation.revision > 0 ? QString::number(operation.revision) : QString(),
        operation.running ? QString() : durationText(operation.duration),
        operation.error ? operation.error->toString() : resultText(operation),
    }
        .join(u'\t');
}

CommandSource commandsOf(Session &session)
{
    return [&session](const Operation &operation) {
        return operationCommand(operation, session,
                                OperationText::tr("This repeats the write without its comparisons."),
                                chosenShell());
    };
}

} // namespace etcdscope
