// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ReportDocument;

/// Writes one page with inline SVG. No text becomes markup or a link. The page has no script and refers to
/// nothing, and its Content-Security-Policy allows only its own style sheet.
[[nodiscard]] QString htmlOf(const ReportDocument &document);

} // namespace etcdscope
