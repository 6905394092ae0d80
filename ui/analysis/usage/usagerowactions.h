// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/analysis/usage/usagenode.h"
#include "ui/workspace/workspace.h"

#include <QList>
#include <QWidget>

#include <optional>

class QAction;
class QItemSelectionModel;

namespace etcdscope {

class ActionRegistry;
class UsageModel;

/// The actions that open the selected row's keys, their history or a watch. The widget shows the first two as
/// links. On a remainder row such as "45 more keys", the actions apply to the parent.
class UsageRowActions final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageRowActions)

public:
    /// `scope` must be inside a Workspace. It owns the actions and this widget.
    UsageRowActions(UsageModel &model, QItemSelectionModel &selection, ActionRegistry &registry,
                    QWidget *scope);

    [[nodiscard]] QList<QAction *> all() const { return {m_open, m_history, m_watch, m_copy}; }
    void open();
    void refresh();

private:
    enum class Target { Keys, History, Watch };

    [[nodiscard]] UsageNode &row() const;
    /// std::nullopt if no query can name the keys of the row.
    [[nodiscard]] std::optional<Destination> destination(Target target) const;
    void navigateTo(Target target);

    UsageModel &m_model;
    QItemSelectionModel &m_selection;
    QAction *m_open = nullptr;
    QAction *m_history = nullptr;
    QAction *m_watch = nullptr;
    QAction *m_copy = nullptr;
};

} // namespace etcdscope
