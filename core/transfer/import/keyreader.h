// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/importchoice.h"

#include <QByteArray>

#include <atomic>
#include <memory>
#include <optional>

namespace etcdscope {

struct ImportedKey
{
    static constexpr qint64 maxTtl = 9'000'000'000; ///< in seconds; the longest lease that etcd grants

    QByteArray key = {};
    QByteArray value = {};
    bool isDirectory = false; ///< an empty v2 directory; its key ends with '/'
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

inline void openImportedText(std::optional<TextInput> &input, const QString &path, const ImportChoice &choice,
                             const TextOptions &options)
{
    choice.pasted.isEmpty() ? input.emplace(path, options) : input.emplace(choice.pasted, options);
}

/// Reads the keys of one file or folder, in the file's order. It blocks; use it on one worker at a time.
class KeyReader
{
    Q_DISABLE_COPY_MOVE(KeyReader)

public:
    virtual ~KeyReader() = default;

    /// Returns std::nullopt at the end and after a fault.
    [[nodiscard]] virtual std::optional<ImportedKey> next() = 0;

    /// Call this before the first next(). Once `flag` is set, a running next() soon ends with some fault.
    void cancelBy(std::shared_ptr<std::atomic<bool>> flag) { m_isCancelled = std::move(flag); }

    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] const ImportFacts &facts() const { return m_facts; } ///< valid after the first next()

protected:
    explicit KeyReader(const ImportChoice &choice) { m_facts.used = choice; }

    std::nullopt_t fail(ImportFault fault)
    {
        m_fault = std::move(fault);
        return std::nullopt;
    }

    [[nodiscard]] WholeText readAllText(const QString &path, qint64 limit, bool keepsLineEnds = false) const
    {
        const ImportChoice &used = m_facts.used;
        const TextOptions options{.charset = used.charset,
                                  .limit = limit,
                                  .keepsLineEnds = keepsLineEnds,
                                  .isCancelled = m_isCancelled};
        return used.pasted.isEmpty() ? readWholeText(path, options) : wholeTextOf(used.pasted, options);
    }

    /// As readAllText(), but a lone CR stays, as in a shell. It only ends a line in a text without any LF.
    [[nodiscard]] WholeText readShellText(const QString &path, qint64 limit) const
    {
        WholeText whole = readAllText(path, limit, true);
        whole.utf8.replace(whole.utf8.contains('\n') ? "\r\n" : "\r", "\n");
        return whole;
    }

    ImportFacts m_facts;
    std::optional<ImportFault> m_fault;
    std::shared_ptr<std::atomic<bool>> m_isCancelled; ///< for TextOptions::isCancelled; may be null
};

} // namespace etcdscope
