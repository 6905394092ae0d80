// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

#include <vector>

namespace etcdscope {

/// Converts a key to the text that regular expressions are matched with. Valid UTF-8 is decoded. Any other
/// byte becomes the character with the same number, such as U+00FF for the byte 0xff. So `\xff` in an
/// expression finds that byte and also the letter ÿ. The text is neither shortened nor normalised.
///
/// `bytes` receives, for each UTF-16 unit, the offset of the byte at which its character begins, and at the
/// end the size of the key.
void decodeKey(QByteArrayView key, QString *text, std::vector<qsizetype> *bytes = nullptr);

} // namespace etcdscope
