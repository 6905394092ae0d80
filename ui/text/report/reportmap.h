// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"

namespace etcdscope {

struct ClusterMap;

[[nodiscard]] ReportDocument::Drawing mapDrawing(ClusterMap map);

} // namespace etcdscope
