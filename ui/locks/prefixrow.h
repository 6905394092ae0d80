// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/framerow.h"

#include <QByteArrayList>
#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace etcdscope {

/// The row below the list of locks, in which the user names further prefixes to look under.
class PrefixRow final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PrefixRow)

public:
    explicit PrefixRow(QWidget *parent);

    /// The prefixes in printable form, with blanks between them.
    [[nodiscard]] const QString &text() const { return m_text; }
    void setText(const QString &text);
    [[nodiscard]] QByteArrayList prefixes() const;
    /// Shows the field and gives it the focus.
    void edit();

signals:
    void changed();

private:
    void showField(bool isShown);

    QString m_text;
    QLabel *m_label;
    QPushButton *m_link;
    QLineEdit *m_field;
};

} // namespace etcdscope
