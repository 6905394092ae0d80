// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"

namespace etcdscope {

struct ClusterMap;

/// Lays out the diagram of the cluster's members for a report, and returns it as a drawing.
[[nodiscard]] ReportDocument::Drawing mapDrawing(ClusterMap map);

} // namespace etcdscope
