// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>

namespace etcdscope {

/// The wrapper around a binary file of local data, which released versions depend on: a line with the
/// format's name and version (`etcdscope timeline 6\n`), the body's SHA-256 (32 bytes), and the body.
struct Envelope
{
    /// For a format that has its version in the body. Its first line has no number: `etcdscope work\n`.
    static constexpr int unversioned = 0;

    int version = unversioned;
    QByteArray body = {};

    [[nodiscard]] QByteArray toBytes(const QByteArray &format) const;
    /// Accepts the versions 1 to `newestVersion`. A later version gives ErrorKind::Unsupported, whatever
    /// follows the first line. Any other first line, or a wrong checksum, gives ErrorKind::Local.
    [[nodiscard]] static Result<Envelope> fromBytes(const QByteArray &bytes, const QByteArray &format,
                                                    int newestVersion);
};

} // namespace etcdscope
