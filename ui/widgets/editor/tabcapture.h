// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>

class QWidget;

namespace etcdscope {

/// Keeps Tab, Enter and Space inside a multi-line field, so that typing never presses a button. This also
/// holds while the field is read-only. Escape goes to the page around the field, which moves the focus away.
/// After Ctrl+M, the next Tab or Shift+Tab moves the focus. The accessible description says both.
///
/// `onTab` is called for Tab and Shift+Tab. Without it, Tab inserts a tab into a QPlainTextEdit. Only the
/// first call for a field has an effect.
void captureTab(QWidget &field, std::function<void(bool backwards)> onTab = {});
[[nodiscard]] bool capturesTab(const QWidget &field);

/// Makes Escape in the Tab-capturing fields of `form` move to the next control, and not close the form.
void escapeToNextControl(QWidget &form);

} // namespace etcdscope
