// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/byterange.h"

#include <QByteArrayView>
#include <QList>
#include <QMetaType>
#include <QString>

#include <vector>

namespace etcdscope {

/// Part of a text, in UTF-16 units.
struct TextRange
{
    qsizetype begin = 0;
    qsizetype end = 0; ///< exclusive
};

/// One line for the screen, with the parts of it that match a search.
struct MarkedText
{
    QString text = {};
    QList<TextRange> marks = {};
};

/// Returns the key in printable form, with the byte ranges `marks` converted to ranges of that text.
[[nodiscard]] MarkedText markedKey(QByteArrayView key, const std::vector<ByteRange> &marks);
/// Returns `bytes` as one line, with spaces for unprintable characters. `marks` must be in ascending order.
[[nodiscard]] MarkedText markedValue(QByteArrayView bytes, const std::vector<ByteRange> &marks = {});

} // namespace etcdscope

Q_DECLARE_METATYPE(QList<etcdscope::TextRange>)
