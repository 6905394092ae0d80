// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"
#include "ui/workspace/workspacespec.h"

#include <QByteArrayList>
#include <QList>
#include <QPointer>

#include <memory>
#include <vector>

class QAction;
class QStackedWidget;

namespace etcdscope {

class ApiSwitch;
class KeySpace;
class KeySpaceView;
class Link;
class OpenKey;
class RestoredTree;
class TimeTravelPage;

/// The keys of a session. Of several key spaces, the one that the ApiSwitch chooses is open. Each keeps what
/// it shows while another one is.
class KeysWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeysWorkspace)

public:
    /// Key spaces that join the session later are added when they do.
    explicit KeysWorkspace(const TabContext &tab, QWidget *parent = nullptr);
    ~KeysWorkspace() override;

    [[nodiscard]] QString title() const override;
    void focusFirst() override;
    [[nodiscard]] bool isInFront(const QWidget &part) const override;
    void bringToFront(const QWidget &part) override;
    void showItem(const Destination &destination) override;
    void fillLocation(Location &location) const override;
    void uncover() override;
    void showLocation(const Location &location) override;
    void showJob(const Job &job) override;
    [[nodiscard]] Finder *finder() const override;
    [[nodiscard]] int unsavedCount() const override;
    [[nodiscard]] QJsonObject saveState() const override;
    /// saveState() with the keys that can be reopened, for a connection that may be reopened in this run.
    [[nodiscard]] QJsonObject stateWithClosedKeys() const;
    void restoreState(const QJsonObject &state) override;
    /// A state for restoreState(): the person stands on this key of the API that opened the session.
    [[nodiscard]] static QJsonObject stateAt(const QByteArray &key);

    /// Another key space beside those shown; nothing happens for one of them.
    void add(Link &link);
    /// Opens this one of them.
    void openKeySpace(const KeySpace &keys);
    [[nodiscard]] KeySpaceView &openView() const;
    /// Null when it is none of those shown.
    [[nodiscard]] KeySpaceView *viewOf(const KeySpace &keys) const;

    /// In the key space that is open: opens exactly this key, reading it alone, and shows it in the tree as
    /// soon as it is loaded.
    void goToKey(const QByteArray &key);
    [[nodiscard]] const OpenKey &current() const;

protected:
    bool eventFilter(QObject *tab, QEvent *event) override;

private:
    [[nodiscard]] QJsonObject treeStates(bool withClosedKeys) const;
    [[nodiscard]] KeySpaceView &viewForCommands() const;
    KeySpaceView &openApi(Api api);
    void showKey(const ToKey &to);
    void travel(const ToPast &destination);
    void leavePast();
    void takeQueryOfPast();
    void returnToNow();
    void addJoined();
    void openWhereKeysAre();
    [[nodiscard]] QByteArrayList objectPrefixes() const;
    void offerNamespaces();
    void restoreNamespace();
    void open(int number);

    const TabContext m_tab;
    ApiSwitch *m_api; // in the header of the open view
    QStackedWidget *m_stack;
    QAction *m_restoreNamespace = nullptr; // not a view's, because it also works in the past
    TimeTravelPage *m_past = nullptr;      // the tree of the past, in place of m_stack; null = the present
    std::shared_ptr<const Destination> m_pastDestination; // that has led to m_past
    std::vector<KeySpaceView *> m_views;                  // in the order of Session::links()
    QList<QPointer<RestoredTree>> m_restoring;
    bool m_hasSeenKeys = false; // of both APIs
};

/// The entry of the rail, for every session.
[[nodiscard]] WorkspaceSpec keysWorkspace();

} // namespace etcdscope
