// SPDX-License-Identifier: Apache-2.0
#pragma once

class QWidget;

namespace etcdscope {

class CommandPlaces;
class FrameRow;

/// Makes the row for the path and metadata of a key or folder. It begins with the Back and Forward arrows.
[[nodiscard]] FrameRow *newLocationRow(const CommandPlaces &actions, QWidget *parent);

} // namespace etcdscope
