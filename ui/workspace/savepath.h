// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <functional>

class QFileDialog;
class QObject;
class QWidget;

namespace etcdscope {

class OpenTabs;

struct SnapshotFacts;

/// Why the user may not save at `path`, as sentences; empty when the user may. Nothing is saved inside an
/// opened data directory, over its archive, or over a damaged file that was salvaged. Links are followed. An
/// existing folder that contains one of these is refused too, because an export writes below it.
[[nodiscard]] QString savePathRefusal(const SnapshotFacts &opened, const QString &path);
/// The same for all tabs of a window.
[[nodiscard]] QString savePathRefusal(const OpenTabs &openTabs, const QString &path);

/// On Windows, another name that is typed without an ending gets that of `name`.
void proposeFileName(QFileDialog &dialog, const QString &name);

/// Calls `chosen` with the path that the user chooses in `dialog`, which must have a parent. A new name
/// without an ending gets the dialog's defaultSuffix(), and the user is asked if that file exists.
void onFileNameChosen(QFileDialog &dialog, QObject *context, std::function<void(const QString &path)> chosen);
/// The same, unless savePathRefusal() objects. Then the tab in front says why.
void onSavePathChosen(OpenTabs &openTabs, QFileDialog &dialog, QObject *context,
                      std::function<void(const QString &path)> chosen);

/// Asks with the dialog of the platform for a file to write.
/// Returns at once. Calls `chosen` when the user has chosen a file; see onSavePathChosen().
void askForFile(OpenTabs &openTabs, QWidget *parent, const QString &title, const QString &suggestedName,
                const std::function<void(const QString &path)> &chosen);
/// The same for a name that comes from a key, whose ending, such as ".com", is added to no other name.
/// Without a `suggestedName` it asks for a file to read.
void askForValueFile(OpenTabs &openTabs, QWidget *parent, const QString &title, const QString &suggestedName,
                     const std::function<void(const QString &path)> &chosen);

} // namespace etcdscope
