// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/sheets/question.h"

#include <QPushButton>

namespace etcdscope {

/// The question on screen in the window of `part`, or in one of its dialogs. Null if there is none, or if it
/// has another object name than `name`.
[[nodiscard]] inline QuestionSheet *askedQuestion(const QWidget &part, const char *name = nullptr)
{
    for (QuestionSheet *const sheet : part.window()->findChildren<QuestionSheet *>()) {
        if (sheet->isVisibleTo(sheet->window()) && (!name || sheet->objectName() == QLatin1String(name)))
            return sheet;
    }
    return nullptr;
}

/// Presses the button with this object name in that question. False if there is none.
[[nodiscard]] inline bool answerQuestion(const QWidget &part, const char *button)
{
    const QuestionSheet *const sheet = askedQuestion(part);
    auto *const found = sheet ? sheet->findChild<QPushButton *>(QLatin1String(button)) : nullptr;
    if (found)
        found->click();
    return found;
}

/// Cancels that question, and those that wait behind it.
inline void cancelQuestions(const QWidget &part)
{
    while (QuestionSheet *const sheet = askedQuestion(part))
        sheet->cancel();
}

} // namespace etcdscope
