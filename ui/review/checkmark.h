// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <Qt>

class QPainter;
class QRect;

namespace etcdscope {

/// Paints our check mark over the style's check box in a list. The style draws "partially checked" as a grey
/// square, which looks disabled. An unchecked box is left as it is.
void paintCheckMark(QPainter &painter, const QRect &box, Qt::CheckState state);

} // namespace etcdscope
