// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QEvent>
#include <QString>

class QKeyEvent;
class QWidget;

namespace etcdscope {

/// Shows a sentence as a tooltip at the text cursor of `view`, and lets a screen reader speak it.
void showHint(QWidget &view, const QString &text);

/// Whether the key would change a text that can be edited.
[[nodiscard]] bool wouldEdit(const QKeyEvent &event);

/// Goes to a view before answerRefusedEdit() shows `answer`. An event filter that knows the reason can change
/// it, or clear it and answer in its own way.
class RefusedEditEvent final : public QEvent
{
public:
    RefusedEditEvent();
    [[nodiscard]] static Type registeredType();

    QString answer;
};

/// Tells the user that `view` is read-only.
void answerRefusedEdit(QWidget &view);

/// From now on, a key that wouldEdit() gets that answer in every widget whose property "readOnly" is true,
/// unless the widget or a parent has a use for the key. Call it once.
void installReadOnlyHint();

} // namespace etcdscope
