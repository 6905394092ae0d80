// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/filesource.h"

#include "core/base/onworker.h"
#include "core/transfer/exportlines.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QHash>

#include <optional>
#include <utility>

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
            lineOfKey.clear(); // here, and not on the thread of the window
            return SharedPart();
        } else {
            while (!file.atEnd() && part->keys.size() < partKeys && part->keys.byteSize() < partBytes) {
                const QByteArray text = nextLine(longestLine);
                if (file.error() != QFile::NoError)
                    return fail(File);
                if (QByteArrayView(text).trimmed().isEmpty())
                    continue;
                if (!readKeyLine(text, *part))
                    return fail(BadLine);
                const QByteArray key = part->keys.key(part->keys.size() - 1).toByteArray();
                if (const qint64 first = noteKey(key); first != line) {
                    failure = {RepeatedKey, Error::local({}), line, first, key};
                    return failure.error;
                }
            }
        }
        return facts.stamp == stampNow() ? Result<SharedPart>(part) : fail(TransferFailure::Cause::Changed);
    }

    /// Returns the first line that has this key. Ascending keys cannot repeat, so an export of any size needs
    /// no memory. At the first key that is out of order, the earlier lines are read again.
    qint64 noteKey(const QByteArray &key)
    {
        if (lineOfKey.isEmpty() && (!lastKey || *lastKey < key)) {
            lastKey = key;
            return line;
        }
        if (lineOfKey.isEmpty())
            recallKeys();
        qint64 &first = lineOfKey[key];
        return first = first == 0 ? line : first;
    }

    void recallKeys()
    {
        const qint64 position = file.pos();
        const qint64 present = std::exchange(line, 0);
        file.seek(0);
        while (line < present - 1) {
            if (SourcePart one; readKeyLine(nextLine(longestLine), one))
                lineOfKey[one.keys.key(0).toByteArray()] = line;
        }
        file.seek(position);
        line = present;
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
    std::optional<QByteArray> lastKey;
    QHash<QByteArray, qint64> lineOfKey; // empty while the keys are ascending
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
