// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/secretcover.h"

#include "core/values/content/secrets/secret.h"

#include <optional>

namespace etcdscope {

QList<TextRow> maskedValueRows(const QByteArray &value, const Encoding &encoding)
{
    constexpr qsizetype maxRows = 2'000;
    QList<TextRow> rows;
    if (const std::optional<ValueText> covered = maskedValueText(value, encoding)) {
        bool isFolded = false;
        qsizetype masks = 0;
        for (const QByteArray &line : covered->text.trimmed().split('\n').mid(0, maxRows)) {
            const QByteArrayList hidden = covered->hidden.mid(masks, line.count(secretMask));
            masks += hidden.size();
            if (isFolded && (line.startsWith("  - ") || line.startsWith("    ")))
                continue;
            isFolded = line == "  managedFields:";
            rows += TextRow{QString::fromUtf8(isFolded ? QByteArray(line + " …") : line.left(1'000)), {}};
            rows.last().hidden = hidden.mid(0, line.left(1'000).count(secretMask));
        }
    }
    return rows;
}

} // namespace etcdscope
