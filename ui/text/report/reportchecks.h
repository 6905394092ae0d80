// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health.h"
#include "ui/text/report/reportdocument.h"

#include <QJsonObject>

namespace etcdscope {

void addCheckSection(ReportDocument &document, const Health &health, const ClusterState &state);

/// Adds the fields "health" and "checks", whose names and values scripts rely on.
void addChecksToJson(QJsonObject &report, const Health &health, const ClusterState &state);

} // namespace etcdscope
