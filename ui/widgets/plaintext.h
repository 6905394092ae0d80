// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

class QLabel;
class QWidget;

namespace etcdscope {

// Qt treats a text that looks like HTML as HTML, and loads the files that it refers to. Keys, values, names
// and server messages come from others: a key named `<img src="file:///dev/zero">` would fill the memory.
// These functions always show plain text. tests/checks/layers forbids the calls that do not.

/// Use this for every tooltip whose text is not a constant.
[[nodiscard]] QString plainToolTip(const QString &text);

[[nodiscard]] QLabel *plainLabel(const QString &text, QWidget *parent);

/// Returns the text of a button or a label without its mnemonic: "&Open" becomes "Open". Chinese puts the
/// mnemonic in brackets, and these go too.
[[nodiscard]] QString withoutMnemonic(QString text);

/// Returns somebody's text for a tab, a button or a menu, where "&" would make a mnemonic.
[[nodiscard]] QString withPlainAmpersands(QString text);

/// Makes a label of several lines that does not widen its panel. `name` is its object name.
[[nodiscard]] QLabel *makeSentences(const QString &name, QWidget *parent);
/// Shows the label in bold, as a heading.
void makeBold(QLabel *label);

} // namespace etcdscope
