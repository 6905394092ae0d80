// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/text/alert.h"

#include <QAbstractButton>

namespace etcdscope {

/// Paints an alert's icon, filling `place`: a red disc or an amber triangle, with an exclamation mark.
void paintAlertMark(QPainter &painter, const QRectF &place, Severity severity, const QPalette &palette);

/// Shows an alert's text in the color of its severity. Hidden while there is no alert.
class AlertButton final : public QAbstractButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AlertButton)

public:
    enum class Form {
        Word,    ///< one word without an icon, for a tab
        Summary, ///< the alert's summary, with an icon
    };

    AlertButton(Form form, QWidget *parent);

    void setAlert(const Alert &alert);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] int indent() const;

    const Form m_form;
    Severity m_severity = Severity::Note;
};

} // namespace etcdscope
