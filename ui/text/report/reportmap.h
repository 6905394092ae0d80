// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"

namespace etcdscope {

struct ClusterMap;

/// Arranges the map for a report, and returns its shapes and its description.
[[nodiscard]] ReportDocument::Drawing mapDrawing(ClusterMap map);

} // namespace etcdscope
