// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ReportDocument;

/// Writes CommonMark with the tables of GitHub. No text becomes markup or a link. Control characters are
/// written as `\xNN`, so the result is also safe on a terminal.
[[nodiscard]] QString markdownOf(const ReportDocument &document);

} // namespace etcdscope
