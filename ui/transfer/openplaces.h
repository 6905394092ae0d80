// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"

#include <QList>
#include <QObject>

#include <optional>

namespace etcdscope {

class KeySpace;
class WriteTarget;
struct TabContext;

/// A key space of an open session.
struct Place
{
    KeySpace *keys = nullptr;
    WriteTarget *target = nullptr;   ///< has its name
    Workspace *workspace = nullptr;  ///< the Transfer workspace of its session, which owns `target`
    const TabContext *tab = nullptr; ///< that of `workspace`
    QByteArray connection = {};      ///< is the same whenever its connection or address is opened
};

/// The key spaces of all sessions in a window. All Transfer workspaces share one such list.
class OpenPlaces final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OpenPlaces)

public:
    OpenPlaces() = default;

    void add(const Place &place);
    void removeAllOf(const Workspace &workspace);
    [[nodiscard]] const QList<Place> &all() const { return m_places; }
    /// `keys` need not exist any more.
    [[nodiscard]] std::optional<Place> find(const KeySpace *keys) const;

    /// The name of its connection. Places with the same name get their addresses, or else a number.
    [[nodiscard]] QString nameOf(const Place &place) const;
    /// nameOf() with the environment, for a list to choose from.
    [[nodiscard]] QString choiceOf(const Place &place) const;

    /// Brings the tab of the place to the front, and leads to `destination` in it.
    static void lead(const Place &place, Destination destination);

signals:
    void changed();
    /// The cluster of a place has another history now.
    void historyReplaced();

private:
    QList<Place> m_places;
};

} // namespace etcdscope
