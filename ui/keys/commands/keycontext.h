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

/// What a command acts on, and the parts of one view that it acts with. All references are borrowed. A
/// command gets a context for one call, and must not keep it.
struct KeyContext
{
    Session &session;
    OpenTabs &openTabs;
    Link &link;
    OpenKey &key;
    KeyNavigator &navigator;
    KeyBrowser &browser;
    KeyPanel &panel;
    KeyPage &page; ///< of the open key
    KeyTabs &tabs;
    KeyCopier &copier;
    KeyPlaces &places;
    ConflictResolver &conflicts;
    ExternalEditor &external;
    ReplaceLauncher &replace;

    KeyTarget target = {};
    bool hasSeveral = false;         ///< rows are selected, of which `target` is one
    bool isChecked = false;          ///< the new state of a toggle that is run
    QList<KeyTarget> tableRows = {}; ///< only for a command from the menu of these rows of a table

    /// The context for KeyCommand::whyNot. It changes nothing.
    [[nodiscard]] KeyContext forChecking() const;
    /// The context for KeyCommand::run. First hands the keystrokes that the editor holds back to the draft.
    [[nodiscard]] KeyContext forRunning(bool checked) const;
    /// The same context, with these rows of a table in place of the target and the selection.
    [[nodiscard]] KeyContext withTableRows(const QList<KeyTarget> &rows) const;

    [[nodiscard]] KeySpace &keys() const;
    [[nodiscard]] StoreFeatures features() const;
    [[nodiscard]] char separator() const;
    [[nodiscard]] SelectedKeys selection() const;
    [[nodiscard]] bool meansResults(ResultAction action) const;
    /// Shows the text in the status line.
    void say(const QString &text) const;
    void lead(const Destination &destination) const;
};

} // namespace etcdscope
