// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace etcdscope {

/// Reports how long something took, and the time that it should stay below. A test never asserts such a
/// bound, because a busy machine breaks it. If $ETCDSCOPE_TIMING names a file, this appends a JSON line to
/// it; otherwise it does nothing. The name of the current row of data is added to `figure`.
///
/// Call it in the test function itself: tests/checks/timing/run looks for the calls, and runs those
/// functions.
template<class Number> void reportTime(const char *figure, Number milliseconds, int bound)
{
    QFile file(qEnvironmentVariable("ETCDSCOPE_TIMING"));
    if (file.fileName().isEmpty())
        return;
    QByteArray name = figure;
    if (const QByteArray row = QTest::currentDataTag(); !row.isEmpty())
        name += ": " + row;
    const QJsonObject line{{QStringLiteral("figure"), QString::fromUtf8(name)},
                           {QStringLiteral("ms"), static_cast<double>(milliseconds)},
                           {QStringLiteral("bound"), bound}};
    QVERIFY2(file.open(QIODevice::Append) &&
                 file.write(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n') > 0,
             qPrintable(file.errorString()));
}

} // namespace etcdscope
