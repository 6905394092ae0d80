// SPDX-License-Identifier: Apache-2.0
#include "core/text/textinput.h"

#include "core/text/unpacker.h"

#include <QBuffer>
#include <QFile>
#include <QFileInfo>
#include <QStringDecoder>

#include <algorithm>
#include <utility>

#ifdef Q_OS_WIN
#include <fcntl.h>
#include <io.h>
#endif

namespace etcdscope {

namespace {

constexpr qsizetype textPiece = 64 * 1024;
constexpr QByteArrayView utf8Mark("\xef\xbb\xbf", 3);

bool isLineEnd(char c)
{
    return c == '\n' || c == '\r';
}

bool isBlank(char c)
{
    return c == ' ' || c == '\t' || isLineEnd(c);
}

qint64 lineEndsIn(const QByteArray &text)
{
    return text.count('\n') + (text.contains('\r') ? text.count('\r') - text.count("\r\n") : 0);
}

bool openForText(QFile &file, bool isStandardInput)
{
    constexpr QIODevice::OpenMode mode = QIODevice::ReadOnly | QIODevice::Unbuffered;
#ifdef Q_OS_WIN
    if (isStandardInput)
        _setmode(0, _O_BINARY);
#endif
    return isStandardInput ? file.open(0, mode) : file.open(mode);
}

/// Removes an opening Markdown fence such as "```json". Returns the fence's character, or 0 if there is none.
char removeOpeningFence(QByteArray &text)
{
    const auto begin = std::ranges::find_if_not(std::as_const(text), isBlank);
    const auto end = std::find_if(begin, text.cend(), isLineEnd);
    const QByteArrayView line(begin, end);
    if (end == text.cend() || (!line.startsWith("```") && !line.startsWith("~~~")))
        return 0;
    const char fence = line.front();
    const auto language = std::find_if(begin, end, [fence](char c) { return c != fence; });
    const QByteArrayView word = QByteArrayView(language, end).trimmed();
    if (word.contains(fence) || word.contains(' ') || word.size() > 20)
        return 0;
    text.remove(begin - text.cbegin(), line.size());
    return fence;
}

/// Returns where the trailing whitespace and `fence` characters begin. They may close a Markdown code block.
qsizetype startOfFenceTail(const QByteArray &text, char fence)
{
    qsizetype at = text.size();
    while (at > 0 && text.size() - at < 4096 && (text[at - 1] == fence || isBlank(text[at - 1])))
        --at;
    return at;
}

void removeClosingFence(QByteArray &tail, char fence)
{
    const qsizetype end = tail.lastIndexOf(fence) + 1;
    if (end <= startOfFenceTail(tail, fence))
        return;
    qsizetype begin = end;
    while (begin > 0 && !isLineEnd(tail[begin - 1]))
        --begin;
    const QByteArray line = tail.sliced(begin, end - begin).trimmed();
    if (begin > 0 && line.size() >= 3 && line.count(fence) == line.size())
        tail.remove(begin, end - begin);
}

} // namespace

/// The input passes through four buffers: `packed` (as read), `unpacked` (decompressed), `held` (UTF-8 that
/// waits for the next piece) and `ready` (finished UTF-8).
struct TextInput::State
{
    using enum TextFault::Cause;

    /// Appends more text to `ready`. Returns false at the end of the input and after a fault.
    bool fillReadyBuffer()
    {
        const qsizetype before = ready.size() - taken;
        ready.remove(0, std::exchange(taken, 0));
        while (ready.size() == before && !hasEnded) {
            if (!stop)
                unpackPiece();
            const bool isFirst = !std::exchange(hasBegun, true);
            if (isFirst)
                detectArchiveAndCharset();
            appendToReady(decodePiece(), isFirst);
        }
        if (ready.size() == before && !fault)
            fault = stop;
        return ready.size() > before;
    }

    void unpackPiece()
    {
        for (const qsizetype wanted = unpacked.size() + textPiece;
             unpacked.size() < wanted && !isExhausted && !stop;) {
            const bool isStart = bytesRead == 0;
            if (packedLeft.isEmpty()) {
                packed.resize(textPiece);
                const qint64 count = device->read(packed.data(), textPiece);
                if (count < 0)
                    stop = {Unreadable, device->errorString()};
                packed.resize(std::max<qint64>(count, 0));
                packedLeft = packed;
                bytesRead += packed.size();
            }
            if (isStart && (unpacker = Unpacker::of(packingOf(packed))))
                facts.packing = packingOf(packed);
            const qsizetype before = unpacked.size();
            if (!unpacker)
                unpacked.append(std::exchange(packedLeft, {}));
            const bool isSound = !unpacker || unpacker->unpack(packedLeft, unpacked);
            unpackedBytes += unpacked.size() - before;
            isExhausted = packed.isEmpty() && unpacked.size() == before;
            if (stop)
                return;
            if (!isSound || (isExhausted && unpacker && !unpacker->isAtStreamEnd()))
                stop = {Damaged, facts.packing};
            else if (options.limit >= 0 && unpackedBytes > options.limit)
                stop = {.cause = TooLarge, .limit = options.limit};
            else if (options.stop.isStopped())
                stop = {Cancelled};
        }
    }

    void detectArchiveAndCharset()
    {
        if (const QString archive = packingOf(unpacked); !archive.isEmpty()) {
            stop = {Archive, archive};
            unpacked.clear();
        }
        std::optional<Charset> charset = markedCharset(unpacked);
        if (!charset)
            charset = options.charset;
        if (!charset && !stop && hasZerosOfUtf16(unpacked)) {
            stop = {.cause = NotInCharset, .line = 1, .hasZerosOfUtf16 = true};
            unpacked.clear();
        }
        facts.charset = charset.value_or(Charset::Utf8);
        if (options.acceptsAnyBytes && (charset == Charset::Utf16Le || charset == Charset::Utf16Be))
            decoder.emplace(charset == Charset::Utf16Le ? QStringDecoder::Utf16LE : QStringDecoder::Utf16BE);
    }

    [[nodiscard]] bool refusesInvalidBytes() const
    {
        return !options.acceptsAnyBytes || (facts.charset != Charset::Utf8 && !decoder);
    }

    QByteArray decodePiece()
    {
        if (!refusesInvalidBytes()) {
            hasEnded = isExhausted || stop;
            const QByteArray bytes = std::exchange(unpacked, {});
            return decoder ? QString(decoder->decode(bytes)).toUtf8() : QByteArray(bytes);
        }
        const Recoded recoded = recodeToUtf8(unpacked, facts.charset);
        if (!recoded.ok() && (!recoded.isCutOff || isExhausted) && !stop) {
            const qint64 line = lineEnds + lineEndsIn(held + recoded.bytes) + 1;
            stop = {.cause = NotInCharset, .line = line, .charset = facts.charset};
        }
        unpacked.remove(0, recoded.ok() ? unpacked.size() : recoded.failedAt);
        hasEnded = isExhausted || stop;
        return recoded.bytes;
    }

    void appendToReady(const QByteArray &piece, bool isFirst)
    {
        QByteArray text = std::exchange(held, {}) + piece;
        if (isFirst) {
            qsizetype marks = 0;
            while (QByteArrayView(text).sliced(marks).startsWith(utf8Mark))
                marks += utf8Mark.size();
            fence = removeOpeningFence(text.remove(0, marks));
            facts.isFenced = fence != 0;
        }
        if (!hasEnded) {
            qsizetype end = fence ? startOfFenceTail(text, fence) : text.size();
            end -= end > 0 && text[end - 1] == '\r' ? 1 : 0;
            held = text.sliced(end);
            text.truncate(end);
        } else if (fence && !stop) {
            removeClosingFence(text, fence);
        }
        if (!options.keepsLineEnds && text.contains('\r'))
            text.replace("\r\n", "\n").replace('\r', '\n');
        if (refusesInvalidBytes())
            lineEnds += lineEndsIn(text);
        ready += text;
    }

    void refuseIfLarge()
    {
        size = device->size();
        if (options.limit >= 0 && size > options.limit)
            stop = {.cause = TooLarge, .size = size, .limit = options.limit};
    }

    TextOptions options;
    std::unique_ptr<QIODevice> device;
    std::unique_ptr<Unpacker> unpacker;
    std::optional<QStringDecoder> decoder; // decodes UTF-16 leniently, for TextOptions::acceptsAnyBytes
    QByteArray packed;
    QByteArrayView packedLeft;
    QByteArray unpacked;
    QByteArray held; // text held back, because it may be the first half of a CRLF or the closing fence
    QByteArray ready;
    qsizetype taken = 0; // how many bytes of `ready` the caller has already read
    char fence = 0;
    bool hasBegun = false;
    bool isExhausted = false; // all of the input has gone into `unpacked`
    bool hasEnded = false;
    qint64 size = 0;
    qint64 bytesRead = 0;
    qint64 unpackedBytes = 0;
    qint64 lineEnds = 0; // counts the line ends appended to `ready`, to report an invalid byte's line
    qint64 line = 0;
    std::optional<TextFault> stop; // a pending fault; reported once the caller has read the text before it
    std::optional<TextFault> fault;
    TextFacts facts;
};

TextInput::TextInput(const QString &path, TextOptions options)
    : m_state(std::make_unique<State>())
{
    using enum TextFault::Cause;
    State &state = *m_state;
    state.options = std::move(options);
    state.device = std::make_unique<QFile>(path);
    state.device->moveToThread(nullptr); // no thread affinity, because any worker may destroy the device
    const QFileInfo file(path);
    // Refuse a pipe or a device unless it is allowed: it could block for ever, and cannot be read twice.
    if (file.exists() && !file.isFile() && (file.isDir() || !state.options.acceptsPipes))
        state.stop = {NotAFile};
    else if (openForText(static_cast<QFile &>(*state.device),
                         state.options.acceptsPipes && path == TextOptions::standardInput))
        state.refuseIfLarge();
    else if (const QFileInfo folder(file.path());
             !file.exists() && (!folder.isDir() || folder.isExecutable()))
        state.stop = {Missing};
    else
        state.stop = {Unreadable, state.device->errorString()};
    state.fault = state.stop;
}

TextInput::TextInput(QByteArray bytes, TextOptions options)
    : m_state(std::make_unique<State>())
{
    auto buffer = std::make_unique<QBuffer>();
    buffer->buffer() = std::move(bytes);
    buffer->open(QIODevice::ReadOnly);
    buffer->moveToThread(nullptr);
    m_state->device = std::move(buffer);
    m_state->options = std::move(options);
    m_state->refuseIfLarge();
    m_state->fault = m_state->stop;
}

TextInput::~TextInput() = default;

QByteArray TextInput::read()
{
    State &state = *m_state;
    if (state.taken == state.ready.size() && !state.fillReadyBuffer())
        return {};
    return std::exchange(state.ready, {}).mid(std::exchange(state.taken, 0));
}

QByteArray TextInput::peek(qsizetype size)
{
    State &state = *m_state;
    for (bool hasMore = true; hasMore && state.ready.size() - state.taken < size;)
        hasMore = state.fillReadyBuffer();
    return state.ready.mid(state.taken, size);
}

bool TextInput::readLine(QByteArray &line, qsizetype longest)
{
    State &state = *m_state;
    qsizetype length = 0;
    bool hasEnd = false;
    do {
        const char *const begin = state.ready.constData() + state.taken;
        const char *const end = state.ready.constData() + state.ready.size();
        length = std::find_if(begin + length, end, isLineEnd) - begin;
        hasEnd = begin + length != end;
    } while (!hasEnd && length <= longest && state.fillReadyBuffer());
    if (length > longest) {
        state.fault = {.cause = TextFault::Cause::LongLine, .line = state.line + 1, .limit = longest};
        state.hasEnded = true;
        state.ready.clear();
        state.taken = 0;
        return false;
    }
    // Text without a line end is returned as the last line, unless an error has cut it off.
    if (!hasEnd && (length == 0 || state.fault))
        return false;
    line = QByteArray(state.ready.constData() + state.taken, length);
    state.taken += length;
    if (hasEnd)
        state.taken += QByteArrayView(state.ready).sliced(state.taken).startsWith("\r\n") ? 2 : 1;
    ++state.line;
    return true;
}

qint64 TextInput::line() const
{
    return m_state->line;
}

const std::optional<TextFault> &TextInput::fault() const
{
    return m_state->fault;
}

const TextFacts &TextInput::facts() const
{
    return m_state->facts;
}

qint64 TextInput::bytesRead() const
{
    return m_state->bytesRead;
}

qint64 TextInput::size() const
{
    return m_state->size;
}

namespace {

WholeText allTextOf(TextInput &&input)
{
    QByteArray text;
    for (QByteArray piece = input.read(); !piece.isEmpty(); piece = input.read())
        text += piece;
    return {input.fault() ? QByteArray() : text, input.facts(), input.fault()};
}

} // namespace

WholeText readWholeText(const QString &path, TextOptions options)
{
    return allTextOf(TextInput(path, std::move(options)));
}

WholeText wholeTextOf(QByteArray bytes, TextOptions options)
{
    return allTextOf(TextInput(std::move(bytes), std::move(options)));
}

QString pastedText(const QString &text)
{
    // The byte order mark in front keeps the text from being mistaken for compressed data or an archive.
    const WholeText whole = wholeTextOf(utf8Mark.toByteArray() + text.toUtf8());
    return whole.fault ? text : QString::fromUtf8(whole.utf8);
}

} // namespace etcdscope
