// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAction>
#include <QList>
#include <QPointer>
#include <QString>
#include <QWidget>

#include <functional>

namespace etcdscope {

/// Commands that have one action in the window, but are implemented by several widgets.
enum class SharedCommand { Undo, Redo, CopyDiff };

struct UndoStep
{
    QString name = {}; ///< translated, such as "Rename"; empty if there is nothing to undo or redo
    bool opensReview = false;
};

/// Registers `action` as the implementation of a shared command inside the widget `place`.
struct CommandOffer
{
    SharedCommand command = SharedCommand::Undo;
    QPointer<QWidget> place = {};
    QPointer<QAction> action = {};
    std::function<UndoStep()> nextStep = {}; ///< describes what Undo or Redo would do next
};

/// Adds the offer. It lasts until its `place` or its `action` is destroyed.
void offerCommand(const CommandOffer &offer);

/// The offers of `widget` and of its ancestors, the innermost first. `widget` may be null.
[[nodiscard]] QList<CommandOffer> offersAround(SharedCommand command, const QWidget *widget);
[[nodiscard]] QList<CommandOffer> offersShownIn(SharedCommand command, const QWidget &window);

} // namespace etcdscope
