// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QEvent>
#include <QString>

class QKeyEvent;
class QWidget;

namespace etcdscope {

/// Shows a sentence as a tooltip at the text cursor of `view`, and lets a screen reader speak it.
void showHint(QWidget &view, const QString &text);

[[nodiscard]] bool wouldEdit(const QKeyEvent &event);

/// Sent to a read-only view before answerRefusedEdit() shows `answer` as a hint. An event filter can put a
/// better reason in `answer`, or clear it to suppress the hint.
class RefusedEditEvent final : public QEvent
{
public:
    RefusedEditEvent();
    [[nodiscard]] static Type registeredType();

    QString answer;
};

void answerRefusedEdit(QWidget &view);

/// Installs a global filter that calls answerRefusedEdit() when the user tries to edit a widget whose
/// property "readOnly" is true. Keys that the widget or a parent handles are left alone. Call it once.
void installReadOnlyHint();

} // namespace etcdscope
