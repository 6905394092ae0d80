// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"
#include "ui/keys/browser/results/resultscope.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/keys/tree/selectedkeys.h"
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
class RowPanel;
class Session;
class TablePanel;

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

    // The CommandTarget. It stays as it is when the command turns to the Keys page.
    CommandTarget::Source source = CommandTarget::Source::Panel;
    KeyTarget target = {};
    bool hasSeveral = false; ///< several rows are selected; `target` is one of them
    QString refusal = {};

    // These are set only for KeyCommand::run.
    QList<KeyTarget> listedRows =
        {}; ///< for rows(); empty if those are several rows of the tree or the results
    SelectedKeys selection = {};
    bool areAllStaged = false; ///< none of several rows has a stored key
    bool isChecked = false;    ///< the new state of a toggle

    /// Returns a copy with the current target, for KeyCommand::whyNot. It has no side effects.
    [[nodiscard]] KeyContext forChecking() const;
    /// Returns a copy for KeyCommand::run, after flushing the editor's pending keystrokes to the draft.
    [[nodiscard]] KeyContext forRunning(bool checked, bool needsRows = true) const;

    [[nodiscard]] KeySpace &keys() const;
    [[nodiscard]] StoreFeatures features() const;
    [[nodiscard]] char separator() const;
    [[nodiscard]] bool isOnOtherPage() const { return source == CommandTarget::Source::OtherPage; }
    /// Whether the target is the open key and nothing else, so that its editor is meant.
    [[nodiscard]] bool isOpenKey() const;
    /// The selected rows; no more than `limit`. Only for KeyCommand::run.
    [[nodiscard]] QList<KeyTarget> rows(int limit = CommandTarget::maxRows) const;
    /// The table on the screen, or null. keyTable() is also null for the table of an app, and typedTable()
    /// for that of any folder.
    [[nodiscard]] RowPanel *table() const;
    [[nodiscard]] TablePanel *keyTable() const;
    [[nodiscard]] TablePanel *typedTable() const;
    /// Whether the command for `action` applies to the search results instead of the rows.
    [[nodiscard]] bool targetsResults(ResultAction action) const;
    /// Brings the Keys page to the front, if another page is shown, and goes to the target there.
    void showTargetOnKeysPage() const;
    void showStatus(const QString &text) const;
    void navigateTo(const Destination &destination) const;
};

} // namespace etcdscope
