// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QUuid>

#include <functional>

namespace etcdscope {

class MainWindow;
class SessionView;
struct EtcdLink;
struct ProfileServices;
struct SessionSettings;

/// Asks what to do with an `etcd://` link, and opens it: in a saved connection to the same cluster, or in a
/// read-only session of its own.
class LinkOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LinkOpener)

public:
    using Arrive = std::function<void(SessionView &)>;
    struct Tabs
    {
        /// Shows the tab of a saved connection, and calls `arrive` once it has a session.
        std::function<void(const QUuid &id, const Arrive &arrive)> showSaved;
        std::function<SessionView *(SessionSettings)> openByAddress;
    };

    LinkOpener(MainWindow &window, const ProfileServices &profiles, Tabs tabs);

    /// Asks the user how to open the link. If `text` is not a valid link, the start page shows why.
    void confirmAndOpen(const QString &text);

private:
    void openReadOnly(const EtcdLink &link) const;
    void openSaved(const QUuid &id, const EtcdLink &link) const;

    MainWindow &m_window;
    const ProfileServices &m_profiles;
    const Tabs m_tabs;
};

} // namespace etcdscope
