// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

namespace etcdscope {

class KeyNavigator;
class Link;
class ReplacePage;

/// Opens Replace in Value, or Replace in Keys with the keys that are meant. The view owns this object.
class ReplaceLauncher final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceLauncher)

public:
    /// Both are borrowed.
    ReplaceLauncher(Link &link, KeyNavigator &navigator, QObject *parent);

    void replaceInValue();
    void replaceInKeys();

private:
    void createPage();
    [[nodiscard]] bool takeScope();

    Link &m_link;
    KeyNavigator &m_navigator;
    ReplacePage *m_page = nullptr; // created at its first use
    QByteArray m_opened;           // by Open Key; from there, the page returns with its scope
};

} // namespace etcdscope
