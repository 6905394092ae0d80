// SPDX-License-Identifier: Apache-2.0
#pragma once

class QWidget;

namespace etcdscope {

class CommandPlaces;
class FrameRow;

/// Makes the row for the path and the facts of a key or folder. It begins with the arrows for Back and
/// Forward.
[[nodiscard]] FrameRow *newLocationRow(const CommandPlaces &actions, QWidget *parent);

} // namespace etcdscope
