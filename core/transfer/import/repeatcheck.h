// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArray>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Finds the keys that a file has twice. Ascending keys cannot repeat, so a sorted file of any size needs no
/// memory. At the first key that is out of order, the earlier ones are read again. From then on each key
/// takes 16 bytes in a table of hashes: 32 MiB for a million.
class RepeatCheck final
{
public:
    enum class Verdict {
        New,
        Repeated,    ///< the key appeared before with the same value and expiry, as in two joined exports
        Conflicting, ///< the key appeared before with another value or expiry; see lineOfFirstOccurrence()
    };

    /// `reopen` returns a reader that gives the same keys from the start.
    explicit RepeatCheck(std::function<std::unique_ptr<KeyReader>()> reopen);

    /// Call this for each key, in the order of the file.
    [[nodiscard]] Verdict checkKey(const ImportedKey &key);
    [[nodiscard]] qint64 lineOfFirstOccurrence() const { return m_firstLine; }

private:
    struct Hashes
    {
        size_t name = 0; ///< 0 = the slot is free
        size_t content = 0;
    };

    [[nodiscard]] static Hashes hashesOf(const ImportedKey &key);
    void insert(Hashes hashes);
    /// Reads the first `count` keys again, until `visit` returns true. Returns whether it did.
    bool findEarlier(qint64 count, const std::function<bool(const ImportedKey &)> &visit) const;

    std::function<std::unique_ptr<KeyReader>()> m_reopen;
    qint64 m_noted = 0;
    qint64 m_firstLine = 0;
    std::optional<QByteArray> m_last;
    // A hash table with open addressing. Its size is a power of two, or 0 while the keys are ascending.
    std::vector<Hashes> m_slots;
    size_t m_used = 0;
};

} // namespace etcdscope
