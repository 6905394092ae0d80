// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <memory>

namespace etcdscope {

/// The packing or archive that begins with these bytes, such as "gzip" or "zip"; empty if none does.
[[nodiscard]] QString packingOf(QByteArrayView start);

/// Unpacks gzip or zstd piece by piece, also several files that were joined.
class Unpacker
{
    Q_DISABLE_COPY_MOVE(Unpacker)

public:
    virtual ~Unpacker() = default;

    /// Null for any other packing.
    [[nodiscard]] static std::unique_ptr<Unpacker> of(const QString &packing);

    /// Takes bytes from the front of `input`, and appends at most 64 KiB to `output`. More may follow without
    /// further input. False if the bytes are damaged.
    [[nodiscard]] virtual bool unpack(QByteArrayView &input, QByteArray &output) = 0;
    /// Whether the input may end here.
    [[nodiscard]] bool isWhole() const { return m_isWhole; }

protected:
    Unpacker() = default;

    bool m_isWhole = false;
};

} // namespace etcdscope
