// SPDX-License-Identifier: Apache-2.0
#pragma once

class QToolButton;
class QWidget;

namespace etcdscope {

class CommandPlaces;
class FrameRow;

/// Makes the row below the tabs, with the Back and Forward arrows. Add the path, its facts with a stretch,
/// and the controls of the view.
[[nodiscard]] FrameRow *newLocationRow(const CommandPlaces &actions, QWidget *parent);
/// Makes the History button of a page that shows a history. The caller closes the page when it is clicked.
[[nodiscard]] QToolButton *newPressedHistoryButton(const CommandPlaces &actions, QWidget *parent);

} // namespace etcdscope
