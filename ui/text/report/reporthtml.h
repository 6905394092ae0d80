// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ReportDocument;

/// Returns one self-contained HTML page with inline SVG. All text is escaped, and none becomes a link. The
/// page has no script or external resource, and its Content-Security-Policy allows only its own style sheet.
[[nodiscard]] QString htmlOf(const ReportDocument &document);

} // namespace etcdscope
