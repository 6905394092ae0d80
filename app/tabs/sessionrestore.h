// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tabs/rememberedtabs.h"
#include "core/base/files/storedfile.h"
#include "core/connections/profiles/secretstore.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <QThreadPool>
#include <QTimer>

#include <memory>
#include <optional>

class QWidget;

namespace etcdscope {

class MainWindow;
struct Profile;
class ProfileStore;
class RestoredPage;
class SessionView;

/// Saves the tabs of the window in a file and restores them at the next start. A restored tab is a page that
/// opens its session only when the user first shows it. So nothing connects or writes by itself. What the
/// tabs show is saved every few seconds, so that it is known after a crash. Only the
/// user can read the file (0600). A worker thread writes it, always as a whole. If several copies of the
/// program run, only the first one uses the file; the others go on as after startAside().
class SessionRestore final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionRestore)

public:
    /// `window` is borrowed and must outlive this object.
    SessionRestore(MainWindow &window, const QString &path);
    ~SessionRestore() override;

    /// From now on, a tab is saved without the names of keys as soon as its connection keeps nothing on disk.
    /// `profiles` is borrowed and must outlive this object.
    void heedConsentIn(const ProfileStore &profiles);
    /// Restores the saved tabs, if the user wants that, and returns whether there were any. From then on,
    /// changes are saved. If the user does not want tabs to be restored, nothing is saved either.
    bool start();
    /// In place of start(), for a program that was started to show one cluster. Restores nothing, and leaves
    /// the saved tabs alone. The tabs of the window are saved in a file beside them, which is removed when
    /// this object is destroyed. After a crash it stays, and the next start() restores its tabs too.
    void startAside();
    /// Opens the sessions of this profile in the restored tabs, even if those were not shown yet. Returns
    /// false when there are none.
    [[nodiscard]] bool request(const QUuid &profile);
    /// Returns a restored tab of this profile that was not shown yet; null when there is none.
    [[nodiscard]] RestoredPage *pageOf(const QUuid &profile) const { return pagesOf(profile).value(0); }
    /// As request(), in a new tab. The tab comes to the front now, and not when its session is ready, because
    /// the user may be typing by then.
    void requestInFront(const Profile &profile);
    /// Lets the requested tabs of a connection that cannot open without a prompt wait for the user.
    void waitForUser(const QUuid &profile);
    /// Says that this session must not be saved.
    void leaveOut(SessionView *view);
    /// Returns the restored page for which a session with these settings was requested. Null when there is
    /// none or the page was closed.
    [[nodiscard]] RestoredPage *pageFor(const SessionSettings &settings) const;
    /// Call this for every session that is shown. Its workspaces get the state that they had.
    void sessionShown(SessionView &view);
    /// Takes key names and watches out of the tabs that were not shown yet, because nothing may be kept.
    void forgetWorkspaces();
    /// Returns what is saved of this tab of the window; nothing for a tab that is not saved.
    [[nodiscard]] std::optional<RememberedTab> rememberedTabOf(QWidget &tab) const;
    /// Opens the session of a closed tab in a new tab in front, as if the user had shown a restored one.
    void reopen(const RememberedTab &tab);

signals:
    /// A restored tab is shown for the first time: open its session in the tab. `prompting` is Never if
    /// start() or request() is the reason, and not the user.
    void openRequested(const etcdscope::RememberedTab &tab, etcdscope::Prompting prompting);
    /// The file could not be read or written. `detail` is technical.
    void failed(const QString &detail);

private:
    struct Awaited
    {
        RestoredPage *page;
        RememberedTab tab;
    };

    [[nodiscard]] QList<RestoredPage *> pagesOf(const QUuid &profile) const;
    void addPage(const RememberedTab &tab);
    void restoreCrashed(QList<RememberedTab> &tabs);
    void follow();
    void save();
    [[nodiscard]] RememberedTabs current() const;
    [[nodiscard]] static RememberedTab tabOf(SessionView &view);

    MainWindow &m_window;
    const ProfileStore *m_profiles = nullptr;
    QString m_path;
    std::unique_ptr<StoredFile> m_file; // claimed until the last write is done
    bool m_isAside = false;
    QStringList m_crashed; // files to remove once their tabs are saved
    QHash<const QObject *, RememberedTab> m_pages;
    QList<Awaited> m_awaited;        // sessions that were requested and are not shown yet
    QSet<const QObject *> m_unasked; // pages whose next request is not the user's
    QSet<const QObject *> m_leftOut;
    bool m_failing = false; // failed() still has to be emitted
    QTimer m_pause;
    QTimer m_look; // for what changes inside the tabs: the program may end without closing()
    std::optional<RememberedTabs> m_saved;
    QThreadPool m_writer; // one thread, so that the last version is written last
};

} // namespace etcdscope
