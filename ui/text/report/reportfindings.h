// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/findings.h"
#include "core/cluster/health.h"

#include <QString>

#include <vector>

namespace etcdscope {

struct ReportFacts;

struct ReportFinding
{
    QString id = {}; ///< scripts rely on it
    Severity severity = Severity::Note;
    QString text = {};
};

/// The findings of the cluster or the files, its usage and the logs, worst first. The verb leaves out those
/// that need two readings.
[[nodiscard]] std::vector<ReportFinding> reportFindings(const ReportFacts &facts);

/// The verdict on the cluster, from the same findings. It has no checks if no cluster was asked.
[[nodiscard]] Health reportHealth(const ReportFacts &facts);

/// The part of reportFindings() that is about a snapshot or a data directory.
[[nodiscard]] std::vector<ReportFinding> storedFileFindings(const ReportFacts &facts);

/// How many findings are more than notes.
[[nodiscard]] int seriousCount(const std::vector<ReportFinding> &findings);

} // namespace etcdscope
