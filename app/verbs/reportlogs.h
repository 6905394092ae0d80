// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/reportfacts.h"

#include <QString>

#include <vector>

namespace etcdscope {

struct ReportDocument;

/// "2026-03-01 14:02:07", in UTC.
[[nodiscard]] QString reportTimeText(qint64 millisecondsSinceEpoch);

/// A panic is a warning. Slow syncs and slow requests are notes, because most logs have some.
[[nodiscard]] std::vector<ReportFinding> logFindings(const LogDigest &logs);

/// Adds the files, the events and the slow requests. Folders are cut with keyDownTo().
void addLogSections(ReportDocument &document, const LogDigest &logs, int keyLevels);

} // namespace etcdscope
