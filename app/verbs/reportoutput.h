// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/verbs/reportdocument.h"
#include "app/verbs/reportfacts.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// How many findings are more than notes.
[[nodiscard]] int seriousCount(const std::vector<ReportFinding> &findings);

/// `findings` are reportFindings() of `facts`.
[[nodiscard]] ReportDocument reportAsDocument(const ReportFacts &facts,
                                              const std::vector<ReportFinding> &findings);
/// The object that docs/command-line.md promises.
[[nodiscard]] QByteArray reportAsJson(const ReportFacts &facts, const std::vector<ReportFinding> &findings);

} // namespace etcdscope
