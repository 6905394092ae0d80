// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

struct Indentation
{
    bool usesTabs = false;
    int width = 2; ///< spaces per level

    [[nodiscard]] QString unit() const { return usesTabs ? QStringLiteral("\t") : QString(width, u' '); }
};

/// Returns the most common style in the first 32 KiB. A text without indented lines uses tabs if it has any,
/// and two spaces otherwise.
[[nodiscard]] Indentation detectIndentation(QByteArrayView text);

} // namespace etcdscope
