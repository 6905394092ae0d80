// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/health.h"
#include "ui/text/report/reportdocument.h"

#include <QJsonObject>

namespace etcdscope {

void addCheckSection(ReportDocument &document, const Health &health, const ClusterState &state);

/// Adds the health verdict, checks, members and links. Scripts rely on the names and values of these fields.
void addChecksToJson(QJsonObject &report, const Health &health, const ClusterState &state);

} // namespace etcdscope
