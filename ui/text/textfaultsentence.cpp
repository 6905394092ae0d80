// SPDX-License-Identifier: Apache-2.0
#include "ui/text/textfaultsentence.h"

#include "ui/text/format.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct TextFaultWords
{
    Q_DECLARE_TR_FUNCTIONS(TextFaultWords)

public:
    static QString fault(const TextFault &fault)
    {
        using enum TextFault::Cause;
        const QString line = formatNumber(fault.line);
        switch (fault.cause) {
        case Missing:
            return tr("The file does not exist.");
        case NotAFile:
            return tr("This is a folder, a pipe or a device, not a file.");
        case Unreadable:
            return tr("The file cannot be read: %1.").arg(fault.detail);
        case TooLarge:
            return (fault.size < 0 ? tr("The decompressed file is too large. %1")
                                   : tr("The file is too large. %1"))
                .arg(beyondLimit(fault.size, fault.limit));
        case LongLine:
            return tr("Line %1 is too long. %2").arg(line, beyondLimit(-1, fault.limit));
        case Damaged:
            return tr("The file is compressed with %1, and is corrupt or truncated.").arg(fault.detail);
        case Archive:
            return fault.detail == QLatin1String("zip")
                       ? tr("This is a zip archive or a workbook, not text. Unpack the archive, or save the "
                            "workbook as CSV.")
                       : tr("The file is compressed with %1. Extract it first.").arg(fault.detail);
        case NotInCharset:
            return (fault.hasZerosOfUtf16
                        ? tr("The file has the zero bytes of UTF-16, but no byte order mark.")
                        : tr("Line %1 is not %2.").arg(line, charsetName(fault.charset))) +
                   u' ' + tr("To convert the file, run “iconv -f CHARSET -t UTF-8” with its character set.");
        case Cancelled:
            break;
        }
        return tr("Reading was canceled.");
    }

    static QString beyondLimit(qint64 size, qint64 limit)
    {
        if (size < 0)
            return tr("It exceeds the limit of %1.").arg(formatSize(limit));
        const auto format = formatSize(size) == formatSize(limit) ? formatExactSize : formatSize;
        return tr("It has %1; the limit is %2.").arg(format(size), format(limit));
    }
};

} // namespace

QString textFaultSentence(const TextFault &fault)
{
    return TextFaultWords::fault(fault);
}

QString beyondLimitSentence(qint64 size, qint64 limit)
{
    return TextFaultWords::beyondLimit(size, limit);
}

} // namespace etcdscope
