// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>

namespace etcdscope {

/// Bytes that a text has in Base64.
struct PemBlock
{
    QByteArray label = {};  ///< such as "CERTIFICATE"
    QByteArray bytes = {};  ///< empty if the block is damaged or has no end
    QByteArray cipher = {}; ///< the header DEK-Info of a key that is encrypted in the old way
    qint64 line = 0;        ///< where it begins, from 1

    /// In the strict form of RFC 7468.
    [[nodiscard]] QByteArray toPem() const;
};

/// Finds blocks also if they are indented, quoted as in a mail, or joined into one line by spaces or by "\n".
/// A block that is commented out with "#" is none. Lines of `text` end with LF.
[[nodiscard]] QList<PemBlock> pemBlocks(const QByteArray &text);
/// Finds Base64 without labels that is long enough for a key, on one line or wrapped.
[[nodiscard]] QList<PemBlock> base64Runs(const QByteArray &text);
/// How many blocks of a file are in the form that every program reads.
[[nodiscard]] qsizetype strictPemCount(const QByteArray &bytes);

} // namespace etcdscope
