// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

namespace etcdscope {

class KeyNavigator;
class Link;
class ReplacePage;
struct ResultScope;
struct SelectedKeys;

/// Opens Replace in Value, or Replace in Keys for the selection or search results. The view owns this object.
class ReplaceLauncher final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceLauncher)

public:
    ReplaceLauncher(Link &link, KeyNavigator &navigator, QObject *parent);

    void replaceInValue();
    /// `results` is empty if no search is active.
    void replaceInKeys(const SelectedKeys &selected, const ResultScope &results);

private:
    void createPage();
    [[nodiscard]] bool setScope(const SelectedKeys &rows, const ResultScope &results);

    Link &m_link;
    KeyNavigator &m_navigator;
    ReplacePage *m_page = nullptr;
    // The key last opened from the Replace page. While it is selected, reopening the page keeps its scope.
    QByteArray m_opened;
};

} // namespace etcdscope
