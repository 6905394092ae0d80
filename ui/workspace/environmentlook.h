// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/environment.h"

#include <QColor>
#include <QString>

class QPalette;

namespace etcdscope {

/// Returns the name of the kind for forms: "Production".
[[nodiscard]] QString environmentKindName(Environment::Kind kind);

/// Returns the label to show beside the cluster's name: the environment's own, or that of its kind ("PROD").
/// Empty when there is neither.
[[nodiscard]] QString environmentLabel(const Environment &environment);

/// Returns the environment's own colour, or that of its kind. Invalid when there is neither.
[[nodiscard]] QColor environmentColour(const Environment &environment);

/// Whether the environment's colour should always be visible: for production, and for a colour that the user
/// chose.
[[nodiscard]] bool warns(const Environment &environment);

/// Returns environmentColour() for lines and marks. Its contrast with the palette's window colour is at least
/// 3:1.
[[nodiscard]] QColor environmentMark(const Environment &environment, const QPalette &palette);

/// Returns black or white, whichever is easier to read on `fill`. The contrast is at least 4.5:1.
[[nodiscard]] QColor textOn(const QColor &fill);

} // namespace etcdscope
