// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// How serious a finding, an event or a message is. The worst compares lowest, so it sorts first.
enum class Severity { Critical, Warning, Note };

} // namespace etcdscope
