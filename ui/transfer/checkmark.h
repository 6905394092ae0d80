// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <Qt>

class QPainter;
class QRect;

namespace etcdscope {

/// Covers the style's check box in a list, whose "partly" is a grey square that looks disabled. It paints
/// nothing over an unchecked box.
void paintCheckMark(QPainter &painter, const QRect &box, Qt::CheckState state);

} // namespace etcdscope
