// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/listcontent.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QPainter>
#include <QString>
#include <QStyleOptionViewItem>

#include <optional>

namespace etcdscope {

/// Paints the contents of a cell, without its background. The alignment is that of `option`. Set
/// `option.index` if the text is a name: see fitName().
void paintListCell(QPainter &painter, const QStyleOptionViewItem &option, const ListCell &cell);
/// Leaves out facts from the end of "a · b · c" until the rest fits. The first one always stays.
[[nodiscard]] QString wholeFactsThatFit(QString facts, const QFontMetrics &metrics, int width);

} // namespace etcdscope
