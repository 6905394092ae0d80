// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>

struct z_stream_s;

namespace etcdscope {

/// Compresses with gzip's fastest level. Returns an empty array if that fails.
[[nodiscard]] QByteArray gzipped(QByteArrayView bytes);

/// Decompresses one gzip stream after another, each in pieces of any size.
class Inflater final
{
    Q_DISABLE_COPY_MOVE(Inflater)

public:
    Inflater();
    ~Inflater();

    void reset();

    /// Consumes bytes from the start of `input`, and returns up to 64 KiB of output, valid until the next
    /// call. Call it until it returns an empty view. Returns std::nullopt for corrupt data or trailing bytes.
    [[nodiscard]] std::optional<QByteArrayView> next(QByteArrayView &input);

    [[nodiscard]] bool isComplete() const { return m_isComplete; }

private:
    std::unique_ptr<z_stream_s> m_stream;
    QByteArray m_output;
    bool m_isComplete = false;
};

} // namespace etcdscope
