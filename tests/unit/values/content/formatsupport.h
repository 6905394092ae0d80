// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/notation.h"
#include "core/values/content/valuetext.h"
#include "places.h"

#include <QProcess>
#include <QTest>

namespace etcdscope {

[[nodiscard]] inline QString valuesFolder()
{
    return QStringLiteral(ETCDSCOPE_SOURCE_FOLDER "/tests/unit/values/content/");
}
[[nodiscard]] inline Encoding protobufOrder()
{
    return {"protobuf", {}, valuesFolder() + QLatin1String("order.proto"), QStringLiteral("shop.Order")};
}
[[nodiscard]] inline Encoding flatOrder()
{
    return {"flatbuffers", {}, valuesFolder() + QLatin1String("order.fbs"), QStringLiteral("shop.Order")};
}

inline constexpr char flatOrderText[] =
    R"({"customer": "ada", "count": 41, "state": "Paid", "place": {"x": 1.5, "y": -2}, )"
    R"("lines": [{"sku": "tea"}], "sizes": [1, 2], "gift_type": "Line", "gift": {"sku": "cup"}})";

[[nodiscard]] inline Datum datumOf(const QByteArray &notation)
{
    Coding coding(notation);
    return parseNotation(coding);
}

/// Runs a shell command in the folder of the schemas. Its output is empty if it has failed.
[[nodiscard]] inline QByteArray outputOf(const QByteArray &command, const QByteArray &input = {})
{
    QProcess shell;
    shell.setWorkingDirectory(valuesFolder());
    shell.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    shell.start(QStringLiteral("sh"), {QStringLiteral("-c"), QString::fromUtf8(command)});
    shell.write(input);
    shell.closeWriteChannel();
    return shell.waitForFinished() && shell.exitCode() == 0 ? shell.readAllStandardOutput() : QByteArray();
}

/// Replaces a part of the text that a person sees.
[[nodiscard]] inline EncodedValue retyped(const QByteArray &value, const QByteArray &from,
                                          const QByteArray &to, const Encoding &encoding = {})
{
    const ValueText shown = textOfValue(value, encoding);
    if (shown.isEditable && shown.text.contains(from))
        return valueOfText(shown, QByteArray(shown.text).replace(shown.text.indexOf(from), from.size(), to));
    return {"cannot be retyped: " + shown.text};
}

} // namespace etcdscope
