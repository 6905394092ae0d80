// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/transfer/import/importchoice.h"

#include <QByteArray>

#include <memory>
#include <optional>

namespace etcdscope {

struct ImportedKey
{
    static constexpr qint64 maxTtl = 9'000'000'000; ///< in seconds; the longest lease that etcd grants

    QByteArray key = {};
    QByteArray value = {};
    bool isDirectory = false; ///< a v2 directory that is empty or has a TTL; its key ends with '/'
    qint64 lease = 0;
    qint64 seconds = 0;      ///< the TTL; 0 = none; -1 = the lease has expired or is unknown
    qint64 line = 0;         ///< the line in which the key begins, from 1; 0 for a folder
    bool lacksValue = false; ///< the file does not say what the value is; see ImportChoice::emptiesKeys
};

/// The cause to report for an invalid TTL: LongTtl if it is too large, and `otherwise` if not.
[[nodiscard]] inline ImportFault::Cause causeOfBadTtl(const QByteArray &seconds, ImportFault::Cause otherwise)
{
    return seconds.toDouble() > double(ImportedKey::maxTtl) ? ImportFault::Cause::LongTtl : otherwise;
}

[[nodiscard]] inline ImportFault importFaultOf(const TextFault &fault)
{
    return {.cause = ImportFault::Cause::Text, .line = fault.line, .text = fault};
}

/// Limits how much a reader of nested names repeats: each key gets the names of all its parents, so a long
/// name above many short keys would make a small file huge.
class RepeatedNames final
{
public:
    static constexpr qint64 freeBytes = qint64(4) * 1024 * 1024;
    static constexpr qint64 maxFactor = 64;

    /// Counts a key that repeats `parentBytes`, and adds `ownBytes` of its name and value. Returns the fault
    /// if more was repeated than freeBytes, plus maxFactor times what the keys have added.
    [[nodiscard]] std::optional<ImportFault> add(qint64 parentBytes, qint64 ownBytes, qint64 line)
    {
        constexpr qint64 punctuation = 4;
        m_room += maxFactor * (ownBytes + punctuation) - parentBytes;
        if (m_room >= 0)
            return std::nullopt;
        return ImportFault{.cause = ImportFault::Cause::RepeatedNames, .line = line, .limit = maxFactor};
    }

private:
    qint64 m_room = freeBytes;
};

/// Opens ImportChoice::pasted, or else the file, in the chosen character set.
[[nodiscard]] inline std::unique_ptr<TextInput>
openImportedText(const QString &path, const ImportChoice &choice, TextOptions options)
{
    options.charset = choice.charset;
    return choice.pasted.isEmpty() ? std::make_unique<TextInput>(path, options)
                                   : std::make_unique<TextInput>(choice.pasted, options);
}

/// Reads the keys of one file or folder, in the file's order. It blocks; use it on one worker at a time.
class KeyReader
{
    Q_DISABLE_COPY_MOVE(KeyReader)

public:
    /// `choice.format` is the format to read.
    KeyReader(QString path, const ImportChoice &choice)
        : m_facts{.used = choice}
        , m_path(std::move(path))
    {
    }
    virtual ~KeyReader() = default;

    /// Returns std::nullopt at the end and after a fault.
    [[nodiscard]] virtual std::optional<ImportedKey> next() = 0;

    /// Call this before the first next(). Once `stop` is set, a running next() soon ends with some fault.
    void cancelBy(StopToken stop) { m_stop = std::move(stop); }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] const ImportFacts &facts() const { return m_facts; } ///< valid after the first next()

protected:
    std::nullopt_t fail(ImportFault fault)
    {
        m_fault = std::move(fault);
        return std::nullopt;
    }

    /// Returns the whole text, and records its facts. After a fault, the text is empty.
    [[nodiscard]] QByteArray readAllText(qint64 limit, bool keepsLineEnds = false)
    {
        ImportChoice &used = m_facts.used;
        const TextOptions options{
            .charset = used.charset, .limit = limit, .keepsLineEnds = keepsLineEnds, .stop = m_stop};
        WholeText whole =
            used.pasted.isEmpty() ? readWholeText(m_path, options) : wholeTextOf(used.pasted, options);
        m_facts.text = whole.facts;
        used.charset = whole.facts.charset;
        if (whole.fault)
            fail(importFaultOf(*whole.fault));
        return std::move(whole.utf8);
    }

    /// As readAllText(), but a lone CR stays, as in a shell. It only ends a line in a text without any LF.
    [[nodiscard]] QByteArray readShellText(qint64 limit)
    {
        QByteArray text = readAllText(limit, true);
        return text.replace(text.contains('\n') ? "\r\n" : "\r", "\n");
    }

    ImportFacts m_facts;
    const QString m_path;
    std::optional<ImportFault> m_fault;
    StopToken m_stop; ///< for TextOptions::stop
};

} // namespace etcdscope
