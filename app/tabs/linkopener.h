// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QUuid>

namespace etcdscope {

class MainWindow;
class TabOpener;
struct EtcdLink;
struct ProfileServices;

/// Asks what to do with an `etcd://` link, and opens it: in a saved connection to the same cluster, or in a
/// read-only session of its own.
class LinkOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LinkOpener)

public:
    LinkOpener(MainWindow &window, const ProfileServices &profiles, TabOpener &tabs);

    /// Asks the user how to open the link. If `text` is not a valid link, the start page shows why.
    void confirmAndOpen(const QString &text);

private:
    void openReadOnly(const EtcdLink &link) const;
    void openSaved(const QUuid &id, const EtcdLink &link) const;

    MainWindow &m_window;
    const ProfileServices &m_profiles;
    TabOpener &m_tabs;
};

} // namespace etcdscope
