// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfindings.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

// `findings` must be reportFindings(facts). Both functions may be called on any thread.

[[nodiscard]] ReportDocument reportAsDocument(const ReportFacts &facts,
                                              const std::vector<ReportFinding> &findings);
/// Returns the JSON object that docs/command-line/report.md specifies.
[[nodiscard]] QByteArray reportAsJson(const ReportFacts &facts, const std::vector<ReportFinding> &findings);

} // namespace etcdscope
