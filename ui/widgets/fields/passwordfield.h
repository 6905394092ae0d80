// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLineEdit>

namespace etcdscope {

/// Makes `field` a field for a password, a passphrase or a token. Its text is hidden until the user clicks
/// the eye or presses the shortcut that shows a secret, and again whenever the field comes on the screen.
void makePasswordField(QLineEdit &field);

} // namespace etcdscope
