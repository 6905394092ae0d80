// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/filesource.h"

#include "core/base/onworker.h"
#include "core/transfer/exportlines.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>

namespace etcdscope {

struct FileSource::Reading
{
    static constexpr qsizetype partKeys = 2'000;
    static constexpr qsizetype partBytes = 1024 * 1024;
    static constexpr qsizetype longestLine = 128 * 1024 * 1024;

    Result<SharedPart> read()
    {
        using enum TransferFailure::Cause;
        const auto part = std::make_shared<SourcePart>();
        if (!file.isOpen()) {
            // A pipe or a device could block for ever, and cannot be read twice.
            if (QFileInfo(file).exists() && !QFileInfo(file).isFile())
                return fail(NoExport);
            if (!file.open(QIODevice::ReadOnly))
                return fail(File);
            const std::optional<SourceFacts> head = readHeadLine(nextLine(1024 * 1024));
            if (!head)
                return fail(NoExport);
            facts = *head;
            facts.stamp = stamp.isEmpty() ? stampNow() : stamp;
        } else if (file.atEnd()) {
            return SharedPart();
        } else {
            while (!file.atEnd() && part->keys.size() < partKeys && part->keys.byteSize() < partBytes) {
                const QByteArray text = nextLine(longestLine);
                if (file.error() != QFile::NoError)
                    return fail(File);
                if (!QByteArrayView(text).trimmed().isEmpty() && !readKeyLine(text, *part))
                    return fail(BadLine);
            }
        }
        return facts.stamp == stampNow() ? Result<SharedPart>(part) : fail(TransferFailure::Cause::Changed);
    }

    /// A longer line is cut, and so is no JSON.
    QByteArray nextLine(qsizetype longest)
    {
        QByteArray text;
        for (qint64 size = 1; size > 0 && !text.endsWith('\n') && text.size() < longest;) {
            char piece[16 * 1024];
            size = file.readLine(piece, sizeof(piece));
            text.append(piece, std::max<qint64>(size, 0));
        }
        ++line;
        return text;
    }

    [[nodiscard]] QByteArray stampNow() const
    {
        return QByteArray::number(file.size()) + ' ' +
               QByteArray::number(file.fileTime(QFile::FileMetadataChangeTime).toMSecsSinceEpoch());
    }

    Error fail(TransferFailure::Cause cause)
    {
        failure = {cause, Error::local(file.errorString()), line};
        return failure.error;
    }

    QFile file;
    QByteArray stamp;
    SourceFacts facts;
    TransferFailure failure;
    qint64 line = 0;
};

FileSource::FileSource(const SourceChoice &choice)
    : m_reading(std::make_shared<Reading>())
{
    m_reading->file.setFileName(choice.file);
    m_reading->file.moveToThread(nullptr); // any worker may be the last to hold it
    m_reading->stamp = choice.stamp;
}

Call<SharedPart> FileSource::next()
{
    return onWorker<SharedPart>(this, [reading = m_reading] { return reading->read(); })
        .transform([this](Result<SharedPart> part) {
            m_facts = m_reading->facts;
            m_failure = m_reading->failure;
            return part;
        });
}

} // namespace etcdscope
