// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ReportDocument;

/// Returns CommonMark with GitHub-style tables. All text is escaped, and none becomes a link. Control
/// characters are written as `\xNN`, so the result is also safe on a terminal.
[[nodiscard]] QString markdownOf(const ReportDocument &document);

} // namespace etcdscope
