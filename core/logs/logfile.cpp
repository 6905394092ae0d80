// SPDX-License-Identifier: Apache-2.0
#include "core/logs/logfile.h"

#include "core/text/unpacker.h"

#include <QFile>
#include <QStringDecoder>

#include <algorithm>
#include <cstring>
#include <future>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype maxLogLine = 4 * 1024 * 1024;
constexpr qsizetype logPiece = 64 * 1024;
constexpr size_t piecesInBatch = 16;

/// The text of a log. TextInput ends at the first byte outside its character set, and a byte order mark
/// overrules the choice of one that has all bytes. So the file is then read again, unchecked, up to that
/// place and beyond it.
class LogText final
{
public:
    LogText(const QString &path, const LogOptions &options)
        : m_input(path, {.keepsLineEnds = true, .isCancelled = options.isCancelled})
        , m_file(path)
        , m_options(options)
    {
    }

    /// Empty at the end and after a fault.
    std::vector<QByteArray> readBatch()
    {
        std::vector<QByteArray> batch;
        while (!m_hasEnded && batch.size() < piecesInBatch) {
            if (m_options.isCancelled && *m_options.isCancelled)
                end(TextFault{TextFault::Cause::Cancelled});
            else if (QByteArray piece = m_file.isOpen() ? uncheckedPiece() : checkedPiece(); !piece.isEmpty())
                batch.push_back(std::move(piece));
        }
        const qint64 stored = std::max(m_input.bytesRead(), m_file.isOpen() ? m_file.pos() : 0);
        if (m_options.bytesRead)
            *m_options.bytesRead += stored - std::exchange(m_reported, stored);
        return batch;
    }

    [[nodiscard]] const std::optional<TextFault> &fault() const { return m_fault; }

private:
    void end(std::optional<TextFault> fault)
    {
        m_hasEnded = true;
        m_fault = std::move(fault);
    }

    QByteArray checkedPiece()
    {
        QByteArray piece = m_input.read();
        if (!piece.isEmpty()) {
            m_givenLines = m_input.facts().isFenced ? m_givenLines + piece.count('\n') : 0;
            const qsizetype lineEnd = m_input.facts().isFenced ? piece.lastIndexOf('\n') : -1;
            m_givenBytes = lineEnd < 0 ? m_givenBytes + piece.size() : piece.size() - lineEnd - 1;
        } else if (!m_input.fault() || m_input.fault()->cause != TextFault::Cause::NotInCharset) {
            end(m_input.fault());
        } else if (m_file.open(QIODevice::ReadOnly)) {
            m_unpacker = Unpacker::of(m_input.facts().packing);
            if (const Charset charset = m_input.facts().charset; charset != Charset::Utf8)
                m_decoder.emplace(charset == Charset::Utf16Le ? QStringDecoder::Utf16LE
                                                              : QStringDecoder::Utf16BE);
        } else {
            end(TextFault{TextFault::Cause::Unreadable, m_file.errorString()});
        }
        return piece;
    }

    QByteArray uncheckedPiece()
    {
        if (m_packedLeft.isEmpty()) {
            m_packed = m_file.read(logPiece);
            m_packedLeft = m_packed;
        }
        QByteArray piece;
        if (!m_unpacker)
            piece.append(std::exchange(m_packedLeft, {}));
        const bool isSound = !m_unpacker || m_unpacker->unpack(m_packedLeft, piece);
        const bool isDry = m_packed.isEmpty() && piece.isEmpty();
        if (m_file.error() != QFile::NoError)
            end(TextFault{TextFault::Cause::Unreadable, m_file.errorString()});
        else if (!isSound || (isDry && m_unpacker && !m_unpacker->isWhole()))
            end(TextFault{TextFault::Cause::Damaged, m_input.facts().packing});
        else if (isDry)
            end({});
        if (m_decoder)
            piece = QString(m_decoder->decode(piece)).toUtf8();
        return piece.sliced(givenPartOf(piece));
    }

    /// How many bytes at the start of `piece` TextInput has given already, or has dropped.
    qsizetype givenPartOf(const QByteArray &piece)
    {
        qsizetype at = 0;
        if (!piece.isEmpty() && !std::exchange(m_hasBegunAgain, true)) {
            while (QByteArrayView(piece).sliced(at).startsWith("\xef\xbb\xbf"))
                at += 3;
        }
        for (; m_givenLines > 0; --m_givenLines) {
            at = piece.indexOf('\n', at) + 1;
            if (at == 0)
                return piece.size();
        }
        const qint64 bytes = std::min<qint64>(m_givenBytes, piece.size() - at);
        m_givenBytes -= bytes;
        return at + bytes;
    }

    TextInput m_input;
    QFile m_file;
    const LogOptions &m_options;
    std::unique_ptr<Unpacker> m_unpacker;
    std::optional<QStringDecoder> m_decoder;
    QByteArray m_packed;
    QByteArrayView m_packedLeft;
    qint64 m_givenLines = 0; // counted only in a code fence, whose removal keeps lines but not offsets
    qint64 m_givenBytes = 0; // after those lines
    qint64 m_reported = 0;
    bool m_hasBegunAgain = false;
    bool m_hasEnded = false;
    std::optional<TextFault> m_fault;
};

class LogSplitter final
{
public:
    explicit LogSplitter(const std::function<void(std::optional<QByteArrayView>)> &take)
        : m_take(take)
    {
    }

    /// After a power cut, the first line of the next start follows the NULs without a line end.
    void add(QByteArrayView text)
    {
        while (!text.isEmpty()) {
            const qsizetype length = offsetOf('\0', text);
            addLines(text.first(length));
            m_isInNuls = m_isInNuls && length == 0;
            if (length == text.size())
                return;
            endLine({});
            if (!std::exchange(m_isInNuls, true))
                m_take(std::nullopt);
            text = {std::find_if(text.begin() + length, text.end(), [](char c) { return c != 0; }),
                    text.end()};
        }
    }

    void finish(bool isWhole)
    {
        m_isLost = m_isLost || (!isWhole && !m_begun.isEmpty());
        endLine({});
    }

private:
    static qsizetype offsetOf(char wanted, QByteArrayView text)
    {
        const void *const found = std::memchr(text.data(), wanted, size_t(text.size()));
        return found ? static_cast<const char *>(found) - text.data() : text.size();
    }

    void addLines(QByteArrayView text)
    {
        while (!text.isEmpty()) {
            const qsizetype length = offsetOf('\n', text);
            if (length == text.size())
                return keep(text);
            endLine(text.first(length));
            text = text.sliced(length + 1);
        }
    }

    void keep(QByteArrayView part)
    {
        m_isLost = m_isLost || m_begun.size() + part.size() > maxLogLine;
        if (!m_isLost)
            m_begun.append(part);
    }

    void endLine(QByteArrayView line)
    {
        if (!m_begun.isEmpty()) {
            keep(line);
            line = m_begun;
        }
        if (std::exchange(m_isLost, false)) {
            m_take(std::nullopt);
            line = {};
        }
        while (!line.isEmpty()) {
            const qsizetype length = offsetOf('\r', line);
            if (length > 0)
                m_take(line.first(length));
            line = line.sliced(std::min(length + 1, line.size()));
        }
        m_begun.clear();
    }

    const std::function<void(std::optional<QByteArrayView>)> &m_take;
    QByteArray m_begun;
    bool m_isLost = false;
    bool m_isInNuls = false;
};

} // namespace

std::optional<TextFault> readLogFile(const QString &path, const LogOptions &options,
                                     const std::function<void(std::optional<QByteArrayView>)> &take)
{
    LogText text(path, options);
    LogSplitter splitter(take);
    for (std::vector<QByteArray> batch = text.readBatch(); !batch.empty();) {
        // Unpacking and checking cost as much as parsing. The caller may hold the last thread of the pool.
        auto next = std::async(std::launch::async, &LogText::readBatch, &text);
        for (const QByteArray &piece : batch)
            splitter.add(piece);
        batch = next.get();
    }
    splitter.finish(!text.fault());
    return text.fault();
}

} // namespace etcdscope
