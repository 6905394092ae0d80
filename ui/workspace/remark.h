// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"
#include "ui/text/destination.h"

#include <QObject>

class QWidget;

namespace etcdscope {

class MessageBar;

/// A notice that states a lasting fact, and may offer one button. The user cannot close it, and it is
/// announced only when it changes. The page owns it and places its bar().
class Remark : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Remark)

public:
    /// `name` is the object name of the bar. That of the button is `name` + "Link".
    Remark(const QString &name, QWidget *page, Severity severity = Severity::Note);

    [[nodiscard]] MessageBar *bar() const { return m_bar; }
    /// `link` is the button's label. Both are plain text. An empty `text` hides the bar.
    /// A click emits linkClicked(), and leads to `destination` if there is one.
    void setText(const QString &text, const QString &link = {}, std::optional<Destination> destination = {});
    /// Applies to the texts that are set from now on.
    void setSeverity(Severity severity) { m_severity = severity; }

signals:
    void linkClicked();

private:
    MessageBar *m_bar;
    Severity m_severity;
    std::optional<Destination> m_destination;
};

} // namespace etcdscope
