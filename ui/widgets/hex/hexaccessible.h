// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Makes every HexView accessible to screen readers as a text. The text is the row of the cursor: offset, hex
/// digits and characters. Only the first call has an effect.
void installHexAccessibility();

} // namespace etcdscope
