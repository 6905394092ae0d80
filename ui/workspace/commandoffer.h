// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAction>
#include <QList>
#include <QPointer>
#include <QString>
#include <QWidget>

#include <functional>

namespace etcdscope {

/// The commands that the window has once, and that different widgets carry out.
enum class SharedCommand { Undo, Redo, CopyDiff };

/// What Undo or Redo would act on.
struct UndoStep
{
    QString name = {}; ///< translated: "Rename"; empty if there is no step
    bool opensReview = false;
};

/// Says that `action` carries out a shared command for the widget `place`.
struct CommandOffer
{
    SharedCommand command = SharedCommand::Undo;
    QPointer<QWidget> place = {};
    QPointer<QAction> action = {};
    std::function<UndoStep()> nextStep = {}; ///< only for Undo and Redo
};

/// The offer lasts until its place or its action is destroyed.
void offerCommand(const CommandOffer &offer);

/// The offers of `widget` and of the widgets around it, the innermost first. `widget` may be null.
[[nodiscard]] QList<CommandOffer> offersAround(SharedCommand command, const QWidget *widget);
/// The offers of all visible widgets in `window`.
[[nodiscard]] QList<CommandOffer> offersShownIn(SharedCommand command, const QWidget &window);

} // namespace etcdscope
