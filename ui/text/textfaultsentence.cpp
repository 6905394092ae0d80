// SPDX-License-Identifier: Apache-2.0
#include "ui/text/textfaultsentence.h"

#include "ui/text/format.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct TextFaultWords
{
    Q_DECLARE_TR_FUNCTIONS(TextFaultWords)
};

} // namespace

QString textFaultSentence(const TextFault &fault)
{
    using enum TextFault::Cause;
    const QString line = formatNumber(fault.line);
    switch (fault.cause) {
    case Missing:
        return TextFaultWords::tr("The file does not exist.");
    case NotAFile:
        return TextFaultWords::tr("This is a folder, a pipe or a device, not a file.");
    case Unreadable:
        return TextFaultWords::tr("The file cannot be read: %1.").arg(fault.detail);
    case TooLarge:
        return (fault.size < 0 ? TextFaultWords::tr("The decompressed file is too large. %1")
                               : TextFaultWords::tr("The file is too large. %1"))
            .arg(beyondLimitSentence(fault.size, fault.limit));
    case LongLine:
        return TextFaultWords::tr("Line %1 is too long. %2").arg(line, beyondLimitSentence(-1, fault.limit));
    case Damaged:
        return TextFaultWords::tr("The file is compressed with %1, and is corrupt or truncated.")
            .arg(fault.detail);
    case Archive:
        return fault.detail == QLatin1String("zip")
                   ? TextFaultWords::tr(
                         "This is a zip archive or a workbook, not text. Unpack the archive, or save the "
                         "workbook as CSV.")
                   : TextFaultWords::tr("The file is compressed with %1. Extract it first.")
                         .arg(fault.detail);
    case NotInCharset:
        return (fault.hasZerosOfUtf16
                    ? TextFaultWords::tr("The file has the zero bytes of UTF-16, but no byte order mark.")
                    : TextFaultWords::tr("Line %1 is not %2.").arg(line, charsetName(fault.charset))) +
               u' ' +
               TextFaultWords::tr(
                   "To convert the file, run “iconv -f CHARSET -t UTF-8” with its character set.");
    case Cancelled:
        break;
    }
    return TextFaultWords::tr("Reading was canceled.");
}

QString beyondLimitSentence(qint64 size, qint64 limit)
{
    if (size < 0)
        return TextFaultWords::tr("It exceeds the limit of %1.").arg(formatSize(limit));
    const auto format = formatSize(size) == formatSize(limit) ? formatExactSize : formatSize;
    return TextFaultWords::tr("It has %1; the limit is %2.").arg(format(size), format(limit));
}

} // namespace etcdscope
