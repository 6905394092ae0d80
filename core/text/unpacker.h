// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <memory>

namespace etcdscope {

/// Names the compression or archive format that begins with `start`, such as "gzip" or "zip"; empty if none.
[[nodiscard]] QString packingOf(QByteArrayView start);

/// Decompresses piece by piece. The input may be several compressed streams, concatenated.
class Unpacker
{
    Q_DISABLE_COPY_MOVE(Unpacker)

public:
    virtual ~Unpacker() = default;

    /// Returns null unless `packing` is "gzip", "zlib", "zstd" or "lz4".
    [[nodiscard]] static std::unique_ptr<Unpacker> of(const QString &packing);

    /// Consumes bytes from the front of `input`, and appends at most 64 KiB to `output`. Another call may
    /// give more output even if `input` is empty. Returns false if the data is damaged.
    [[nodiscard]] virtual bool unpack(QByteArrayView &input, QByteArray &output) = 0;
    /// Whether a compressed stream has just ended, so that the input may end here without being truncated.
    [[nodiscard]] bool isAtStreamEnd() const { return m_isAtStreamEnd; }
    /// The library's English words for the damage, after unpack() has returned false.
    [[nodiscard]] QString damage() const { return QString::fromLatin1(m_damage); }

protected:
    Unpacker() = default;

    bool m_isAtStreamEnd = false;
    const char *m_damage = nullptr;
};

} // namespace etcdscope
