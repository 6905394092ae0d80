// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfindings.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

// `findings` are reportFindings() of `facts`. Both may be called on any thread.

[[nodiscard]] ReportDocument reportAsDocument(const ReportFacts &facts,
                                              const std::vector<ReportFinding> &findings);
/// The object that docs/command-line/report.md promises.
[[nodiscard]] QByteArray reportAsJson(const ReportFacts &facts, const std::vector<ReportFinding> &findings);

} // namespace etcdscope
