// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QString>
#include <QStringList>

namespace etcdscope {

/// Joins the non-empty sentences. The separator is translated, because Chinese puts no space between them.
[[nodiscard]] inline QString joinSentences(const QStringList &sentences)
{
    QString text;
    for (const QString &next : sentences) {
        text = text.isEmpty() || next.isEmpty()
                   ? text + next
                   : QCoreApplication::translate("Sentences", "%1 %2", "two sentences").arg(text, next);
    }
    return text;
}

} // namespace etcdscope
