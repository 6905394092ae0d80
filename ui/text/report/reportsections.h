// SPDX-License-Identifier: Apache-2.0
#pragma once

class QJsonArray;

namespace etcdscope {

struct ReportDocument;
struct ReportFacts;

// Each function adds one section, or nothing if it does not apply. A section says so if its data is unknown.

void addMemberFilesSection(ReportDocument &document, const ReportFacts &facts);
void addSnapshotSection(ReportDocument &document, const ReportFacts &facts);
/// Adds the members with their versions, the comparison of their data, and their certificates.
void addMemberSection(ReportDocument &document, const ReportFacts &facts);
void addTimelineSection(ReportDocument &document, const ReportFacts &facts);
/// Adds the log files, their warnings, and the slow requests within the timeline's span.
void addLogSection(ReportDocument &document, const ReportFacts &facts);
void addUsageSection(ReportDocument &document, const ReportFacts &facts);

/// Requires `facts.logs`.
[[nodiscard]] QJsonArray logWarningsAsJson(const ReportFacts &facts);

} // namespace etcdscope
