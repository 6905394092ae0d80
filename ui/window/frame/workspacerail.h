// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/alert.h"

#include <QList>
#include <QWidget>

class QButtonGroup;
class QIcon;
class QVBoxLayout;

namespace etcdscope {

/// The column of workspaces on the left of a session. One entry is current. The arrow keys move between
/// entries.
class WorkspaceRail final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkspaceRail)

public:
    explicit WorkspaceRail(QWidget *parent = nullptr);

    /// Adds an entry below the others and returns its index.
    int addEntry(const QByteArray &id, const QString &title, const QIcon &icon, const QString &shortcut);

    /// Does not emit chosen().
    void setCurrent(int index);
    /// Without titles, where there is little room.
    void setNarrow(bool narrow);

    /// Shows a number on an entry; 0 = none.
    void setBadge(int index, qint64 number);
    /// Marks an entry, and puts the words of the alert into its tooltip.
    void setAlert(int index, const Alert &alert);
    /// Greys out an entry and shows the reason in its tooltip. An empty reason makes the entry available.
    void setUnavailable(int index, const QString &reason);

    /// The height that all entries need with their titles, in pixels.
    [[nodiscard]] int heightWithTitles() const;

signals:
    void chosen(int index);

private:
    QButtonGroup *m_group;
    QVBoxLayout *m_layout;
    QList<QString> m_toolTips;
};

} // namespace etcdscope
