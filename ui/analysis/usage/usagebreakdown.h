// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QWidget>

#include <memory>

class QMenu;

namespace etcdscope {

class UsageTreemap;
class ActionRegistry;
class Session;
class SessionUsage;

/// The lower part of the Usage page: Group By, the filter, the tree table, the treemap, and the actions for
/// the selected row. While it is visible, it updates itself from SessionUsage.
class UsageBreakdown final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageBreakdown)

public:
    /// `parent` must be inside `workspace`, throughout which the shortcut of the filter works.
    UsageBreakdown(Session &session, SessionUsage &usage, ActionRegistry &registry, QWidget &workspace,
                   QWidget *parent);
    ~UsageBreakdown() override;

    void focusFirst();
    /// Adds the selected row's actions, and the entries for filtering, grouping, sorting and columns.
    void fillMenu(QMenu &menu);
    /// Clears filter and grouping, then selects this key or folder, or else the nearest folder above it.
    void reveal(const QByteArray &name, bool isFolder);
    [[nodiscard]] QJsonObject saveState() const;
    void restoreState(const QJsonObject &state);
    [[nodiscard]] UsageTreemap &treemap() const;

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
