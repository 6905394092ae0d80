// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <functional>

class QFileDialog;
class QObject;
class QWidget;

namespace etcdscope {

class OpenTabs;

/// Why the user may not save at `path`, as sentences; empty when the user may. Nothing is saved inside a
/// data directory that a tab has open, over its archive, or over a damaged file that was salvaged. Links are
/// followed. An existing folder that contains one of these is refused too, because an export writes below it.
[[nodiscard]] QString savePathRefusal(const OpenTabs &openTabs, const QString &path);

/// Preselects `name`. On Windows, if the user types a name without an extension, it gets that of `name`.
void proposeFileName(QFileDialog &dialog, const QString &name);

/// Calls `chosen` with the path that the user chooses in `dialog`, which must have a parent. A new name
/// without an extension gets the dialog's defaultSuffix(). If that file exists, the user is asked first.
void onFileNameChosen(QFileDialog &dialog, QObject *context, std::function<void(const QString &path)> chosen);
/// Like onFileNameChosen(), but if savePathRefusal() rejects the path, the current tab shows why instead.
void onSavePathChosen(OpenTabs &openTabs, QFileDialog &dialog, QObject *context,
                      std::function<void(const QString &path)> chosen);

/// Opens the platform's save dialog and returns at once. For `chosen`, see onSavePathChosen().
void askForFile(OpenTabs &openTabs, QWidget *parent, const QString &title, const QString &suggestedName,
                const std::function<void(const QString &path)> &chosen);
/// Like askForFile(), for a name that comes from a key. Its ending, such as ".com", is not treated as a
/// default extension. If `suggestedName` is empty, asks for a file to read.
void askForValueFile(OpenTabs &openTabs, QWidget *parent, const QString &title, const QString &suggestedName,
                     const std::function<void(const QString &path)> &chosen);

} // namespace etcdscope
