// SPDX-License-Identifier: Apache-2.0
#pragma once

class QJsonArray;

namespace etcdscope {

struct ReportDocument;
struct ReportFacts;

// Each adds nothing where its subject does not apply. Where it applies and is not known, it says so.

void addMemberFilesSection(ReportDocument &document, const ReportFacts &facts);
void addSnapshotSection(ReportDocument &document, const ReportFacts &facts);
/// With their versions, the comparison of their data, and their certificates.
void addMemberSection(ReportDocument &document, const ReportFacts &facts);
void addTimelineSection(ReportDocument &document, const ReportFacts &facts);
/// The files, their warnings, and the slow requests in the span of the timeline.
void addLogSection(ReportDocument &document, const ReportFacts &facts);
void addUsageSection(ReportDocument &document, const ReportFacts &facts);

/// Requires `facts.logs`.
[[nodiscard]] QJsonArray logWarningsAsJson(const ReportFacts &facts);

} // namespace etcdscope
