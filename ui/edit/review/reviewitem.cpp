// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/reviewitem.h"

#include "core/base/printable.h"

namespace etcdscope {

ListCell ReviewItem::title() const
{
    constexpr qsizetype longestName = 2'000;
    QString text = printable(key.left(longestName));
    if (!newName.isEmpty()) {
        const QByteArray folder = key.first(key.lastIndexOf('/') + 1);
        const bool staysThere = newName.startsWith(folder) && newName != folder;
        text += QStringLiteral(" → ") + printable(newName.mid(staysThere ? folder.size() : 0, longestName));
    }
    if (!isBeforeKnown)
        return {.text = QStringLiteral("? ") + text, .isFixed = true};
    return {.text = readableKey.isEmpty() ? text : QStringLiteral("%1 · %2").arg(readableKey, text),
            .glyph = !newName.isEmpty() ? Glyph::GoTo
                     : !after           ? Glyph::Remove
                     : before           ? Glyph::Edit
                                        : Glyph::Add,
            .glyphTone = !after   ? Tone::Removed
                         : before ? Tone::Information
                                  : Tone::Added,
            .isFixed = true};
}

ComparedValues ReviewItem::values() const
{
    ComparedValues compared = ComparedValues::of(before, after, encoding);
    compared.encodings[0].key = key;
    compared.encodings[1].key = newName.isEmpty() ? key : newName;
    return compared;
}

} // namespace etcdscope
