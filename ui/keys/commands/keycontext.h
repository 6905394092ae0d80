// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keylist/results/resultscope.h"
#include "ui/keytree/keytarget.h"
#include "ui/keytree/selectedkeys.h"
#include "ui/text/destination.h"

#include <QString>

namespace etcdscope {

class ConflictResolver;
class ExternalEditor;
class KeyBrowser;
class KeyCopier;
class KeyNavigator;
class KeyPage;
class KeyPanel;
class KeyPlaces;
class KeySpace;
class KeyTabs;
class Link;
class OpenKey;
class OpenTabs;
class ReplaceLauncher;
class Session;

/// The target of a command, and the objects of the view that the command may use. A context is valid for one
/// call, so a command must not keep it.
struct KeyContext
{
    Session &session;
    OpenTabs &openTabs;
    Link &link;
    OpenKey &key;
    KeyNavigator &navigator;
    KeyBrowser &browser;
    KeyPanel &panel;
    KeyPage &page;
    KeyTabs &tabs;
    KeyCopier &copier;
    KeyPlaces &places;
    ConflictResolver &conflicts;
    ExternalEditor &external;
    ReplaceLauncher &replace;

    KeyTarget target = {};
    bool hasSeveral = false;         ///< several rows are selected; `target` is one of them
    bool isChecked = false;          ///< the new state of a toggle that is run
    QList<KeyTarget> tableRows = {}; ///< set if the command comes from these table rows' menu

    /// Returns a copy with the current target, for KeyCommand::whyNot. It has no side effects.
    [[nodiscard]] KeyContext forChecking() const;
    /// Returns a copy for KeyCommand::run, after flushing the editor's pending keystrokes to the draft.
    [[nodiscard]] KeyContext forRunning(bool checked) const;
    /// The same context, with these rows of a table in place of the target and the selection.
    [[nodiscard]] KeyContext withTableRows(const QList<KeyTarget> &rows) const;

    [[nodiscard]] KeySpace &keys() const;
    [[nodiscard]] StoreFeatures features() const;
    [[nodiscard]] char separator() const;
    [[nodiscard]] SelectedKeys selection() const;
    [[nodiscard]] bool targetsResults(ResultAction action) const;
    void showStatus(const QString &text) const;
    void navigateTo(const Destination &destination) const;
};

} // namespace etcdscope
