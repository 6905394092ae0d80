// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>

namespace etcdscope {

/// A decoded PEM block, or a decoded run of Base64 without a label.
struct PemBlock
{
    QByteArray label = {};  ///< such as "CERTIFICATE"
    QByteArray bytes = {};  ///< empty if the block is damaged or has no end
    QByteArray cipher = {}; ///< the DEK-Info header of a key with legacy PEM encryption
    qint64 line = 0;        ///< the line on which the block begins, counted from 1

    [[nodiscard]] bool isCertificate() const { return label == "CERTIFICATE"; }
    [[nodiscard]] bool isPrivateKey() const { return label.contains("PRIVATE KEY"); }
    [[nodiscard]] QByteArray toPem() const;
};

/// Finds PEM blocks, even if they are indented, quoted with ">", or joined into one line by spaces or "\n".
/// Skips blocks that are commented out with "#". Lines of `text` must end with LF.
[[nodiscard]] QList<PemBlock> pemBlocks(const QByteArray &text);
/// Finds Base64 without labels that is long enough for a key, on one line or wrapped.
[[nodiscard]] QList<PemBlock> base64Runs(const QByteArray &text);
/// Counts the blocks that are in strict PEM format, which every program can read.
[[nodiscard]] qsizetype strictPemCount(const QByteArray &bytes);

} // namespace etcdscope
