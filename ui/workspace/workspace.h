// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/api.h"
#include "ui/text/destination.h"

#include <QByteArrayList>
#include <QIcon>
#include <QJsonObject>
#include <QWidget>

#include <memory>
#include <optional>

namespace etcdscope {

class Finder;
class Job;
struct Location;

/// The keys that are selected on a page other than Keys.
struct PageSelection
{
    Api api = Api::V3;
    QByteArrayList keys = {};
    QString refusal = {}; ///< translated; why no command can take the selected rows
};

/// One entry of a session's rail, with its page. Usually a list on the left and the selected item on the
/// right.
class Workspace : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Workspace)

public:
    explicit Workspace(QWidget *parent = nullptr)
        : QWidget(parent)
    {
    }

    [[nodiscard]] virtual QString title() const = 0; ///< translated

    /// Gives the focus to the widget where the user will probably start.
    virtual void focusFirst() = 0;

    /// A workspace can have several views of one kind, each with its own actions, and show only one of them.
    /// Returns false for a widget in a view that is not shown.
    [[nodiscard]] virtual bool isInFront(const QWidget &) const { return true; }
    /// Shows the view that contains `part`.
    virtual void bringToFront(const QWidget & /*part*/) {}

    /// Finds things in the view that is in front, for the command palette; null if there is nothing to find.
    [[nodiscard]] virtual Finder *finder() const { return nullptr; }

    /// Adds what the page shows to `location`, so that Back can return there.
    virtual void fillLocation(Location & /*location*/) const {}
    /// Shows a location from fillLocation() again. The page is in front by then.
    virtual void showLocation(const Location & /*location*/) {}
    /// Takes away the cover that fillLocation() has reported with Location::isCovered.
    virtual void uncover() {}
    /// The keys that the Key menu acts on while this page is in front. Emit selectionChanged() for them.
    [[nodiscard]] virtual PageSelection selectedKeys() const { return {}; }

    /// Selects the item, as soon as it is known.
    virtual void showItem(const Destination &) {}
    /// Returns true if the workspace has taken the request and need not come to the front for it.
    virtual bool actUnseen(const Destination &) { return false; }
    /// Turns to the page of a job that this workspace has started, and gives it the focus.
    virtual void showJob(const Job &) { focusFirst(); }
    /// The number on the rail; 0 = none.
    [[nodiscard]] virtual qint64 badge() const { return 0; }
    /// Leads the user from the workspace that contains `part` to another one. It is a bug if no workspace
    /// contains `part`: the program logs a warning, which fails a test.
    static void lead(QWidget *part, const Destination &destination);
    /// Shows a message in the status line of the workspace that contains `part`. Warns as lead() does.
    static void say(QWidget *part, const QString &text);

    // What would be lost if the workspace were closed.

    /// The number of keys with unsaved edits.
    [[nodiscard]] virtual int unsavedCount() const { return 0; }

    /// The number of claims on locks and elections, held or waiting. Others wait behind them until they are
    /// released or expire.
    [[nodiscard]] virtual int claimCount() const { return 0; }
    /// Releases all claims. This takes a moment.
    virtual void releaseClaims() {}
    /// The number of leases that are kept alive. They expire after closing.
    [[nodiscard]] virtual int heldLeaseCount() const { return 0; }

    /// Returns what the workspace shows, to restore it in another tab or at the next start. Contains no
    /// values. Queries with a secret belong in the member "secret", which is never stored.
    [[nodiscard]] virtual QJsonObject saveState() const { return {}; }
    /// Restores the state from saveState() as soon as the data is there. Items that no longer exist are
    /// ignored.
    virtual void restoreState(const QJsonObject &) {}

signals:
    void itemRequested(const etcdscope::Destination &destination);
    /// The result of isInFront() may have changed.
    void frontChanged();
    void claimsChanged();    ///< claimCount() may have changed
    void selectionChanged(); ///< selectedKeys() may have changed

    /// A short message for the status line, which disappears by itself. Not for anything important.
    void messageRequested(const QString &text);

    void badgeChanged();
    /// Something was written. The status line says `text`, unless it has just said so, and offers `action`
    /// beside it.
    void offerRequested(const QString &text, QAction *action);
    /// The user wants to write, but the session is read-only.
    void unlockRequested();
    /// The user wants to enter a user name and password.
    void signInRequested();
    /// The user wants to see this snapshot file in a tab of its own.
    void snapshotRequested(const QString &path);
};

} // namespace etcdscope
