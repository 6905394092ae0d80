// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QWidget>

#include <memory>

class QMenu;

namespace etcdscope {

class ActionRegistry;
class Session;
class SessionUsage;

/// The lower part of Usage: "Group by", the filter, the tree table and the treemap, and the actions that lead
/// from a row to its keys. It follows the reports and the rates by itself while it is shown.
class UsageBreakdown final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageBreakdown)

public:
    /// Everything is borrowed. `parent` is in a Workspace.
    UsageBreakdown(Session &session, SessionUsage &usage, ActionRegistry &registry, QWidget *parent);
    ~UsageBreakdown() override;

    void focusFirst();
    /// Adds the actions of the selected row, and what filters, groups and sorts the rows, and chooses their
    /// columns.
    void fillMenu(QMenu &menu);
    /// Opens the tree by folder down to this key or folder, and selects it or the nearest row.
    void reveal(const QByteArray &name, bool isFolder);
    [[nodiscard]] QJsonObject saveState() const;
    void restoreState(const QJsonObject &state);

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
