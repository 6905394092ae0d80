// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/findings.h"
#include "core/cluster/health/health.h"

#include <QString>

#include <vector>

namespace etcdscope {

struct ReportFacts;

struct ReportFinding
{
    QString id = {}; ///< stable, because scripts rely on it
    Severity severity = Severity::Note;
    QString text = {};
};

/// All findings about the cluster or its files, the database usage and the logs, worst first. A report of the
/// subcommand omits the findings that need samples over a longer time.
[[nodiscard]] std::vector<ReportFinding> reportFindings(const ReportFacts &facts);

/// The cluster's health, derived from the same findings as the report. Empty if there is no cluster.
[[nodiscard]] Health reportHealth(const ReportFacts &facts);

/// The part of reportFindings() that is about a snapshot or a data directory.
[[nodiscard]] std::vector<ReportFinding> storedFileFindings(const ReportFacts &facts);

[[nodiscard]] int seriousCount(const std::vector<ReportFinding> &findings);

} // namespace etcdscope
