// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/location.h"
#include "ui/workspace/workspace.h"

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QTimer>

class QAction;

namespace etcdscope {

class ActionRegistry;

/// The one location of a connection's tab, with the keys that its page has selected, and with Back and
/// Forward across all pages. Only the page in front is asked, so a hidden page never decides what a command
/// acts on. The tab owns this object.
class TabLocation final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabLocation)

public:
    using Arrival = LocationHistory::Arrival;

    /// Registers Back and Forward for all of `tab`.
    TabLocation(QWidget &tab, ActionRegistry &registry);

    [[nodiscard]] const Location &current() const { return m_history.current(); }
    /// Workspace::selectedKeys() of the page in front.
    [[nodiscard]] const PageSelection &selection() const { return m_selection; }
    /// Whether `part` is on the screen while the tab is.
    [[nodiscard]] bool shows(const QWidget &part) const { return part.isVisibleTo(&m_tab); }
    [[nodiscard]] QAction *backAction() const { return m_back; }
    [[nodiscard]] QAction *forwardAction() const { return m_forward; }

    /// Call this after another page has come to the front. `page` is null while the tab is connecting.
    void setPage(const QByteArray &id, Workspace *page);
    /// Reads the location from the page in front. A page calls this when the user has moved within it.
    void recordMove(Arrival arrival);
    /// Makes all moves until the next turn of the event loop one entry of the history. For example, a link
    /// first turns to a page and then selects an item there, and Back must skip the state in between.
    void beginJump();
    /// See LocationHistory::renameKeys().
    void renameKeys(Api api, const LocationHistory::NewName &newName);

signals:
    /// Another page is in front, or it has selected other keys.
    void targetChanged();
    /// The tab must bring the page and the view of `part` to the front.
    void revealRequested(const QWidget *part);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class Jump { None, Begun, Moved };

    [[nodiscard]] bool backUncovers() const;
    bool putSheetAside();
    void goBack();
    void showCurrent();
    void updateSelection();
    void updateActions();

    QWidget &m_tab;
    QAction *m_back;
    QAction *m_forward;
    LocationHistory m_history;
    PageSelection m_selection;
    QByteArray m_pageId;
    QHash<QByteArray, QPointer<Workspace>> m_pages; // all that have been in front
    Jump m_jump = Jump::None;
    QTimer m_jumpEnd;
    bool m_isAfterPageJump = false; // the user has not moved since a jump from another page
    bool m_isRestoring = false;     // Back or Forward is moving the pages
};

} // namespace etcdscope
