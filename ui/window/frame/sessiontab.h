// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/window/frame/sessionsummary.h"

#include <QString>
#include <QWidget>

class QToolButton;

namespace etcdscope {

class AlertButton;
struct Environment;

/// Returns the text for a session's tab: "PROD payments".
[[nodiscard]] QString tabText(const QString &name, const Environment &environment);

/// Shown before the name on a session's tab: the shape of the session's state, and the label of its
/// environment.
class TabMark final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabMark)

public:
    explicit TabMark(const Environment &environment, QWidget *parent = nullptr);

    /// The mark of an alert takes the place of the state's shape, unless the session has failed.
    void setState(SessionSummary::Level level, Severity severity);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    SessionSummary::Level m_level = SessionSummary::Level::Idle;
    Severity m_severity = Severity::Note;
};

/// Shown after the name on a tab: the word of the session's alert, and the button that closes the tab.
class TabEnd final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabEnd)

public:
    explicit TabEnd(QWidget *parent = nullptr);

    [[nodiscard]] AlertButton &alertButton() const { return *m_alert; }
    [[nodiscard]] QToolButton &closeButton() const { return *m_close; }
    /// Returns whether the size has changed. A tab bar does not notice that by itself.
    [[nodiscard]] bool setAlert(const Alert &alert);

private:
    AlertButton *m_alert;
    QToolButton *m_close;
};

} // namespace etcdscope
