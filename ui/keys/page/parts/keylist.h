// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/keytarget.h"
#include "ui/workspace/location.h"

#include <QObject>

namespace etcdscope {

class KeyBrowser;
class ListAndPage;

/// The list of a Keys page in terms of locations. The browser, its search field and the splitter signal every
/// change, whoever caused it. This class signals only what the user did: none of its methods emits a signal.
/// The navigator owns it.
class KeyList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyList)

public:
    /// `browser` is the list of `parts`. Both are borrowed.
    KeyList(KeyBrowser &browser, ListAndPage &parts, QObject *parent);

    /// Lists the search of `location`, or else the tree, and selects its key or folder.
    void showLocation(const Location &location);
    /// Brings the list to the front and focuses it. Its first row may become current, but is not chosen.
    void takeFocus();
    /// See KeyBrowser::selectNeighbour().
    [[nodiscard]] bool selectNeighbour();
    /// Whether the user is stepping through the rows with the keyboard. Ask this on rowChosen().
    [[nodiscard]] bool isStepping() const;

signals:
    void rowChosen(const etcdscope::KeyTarget &row);
    /// Other rows may be selected, or the list with its selection was covered or uncovered.
    void selectionChanged();
    /// KeyBrowser::listedQuery() may have changed.
    void searchEdited();

private:
    KeyBrowser &m_browser;
    ListAndPage &m_parts;
};

} // namespace etcdscope
