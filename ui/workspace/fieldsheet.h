// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/sheet.h"

class QLineEdit;

namespace etcdscope {

/// Asks for one key or one short value, in printable form.
class FieldSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FieldSheet)

public:
    /// All texts are translated.
    struct Words
    {
        QString title;
        QString label; ///< with mnemonic
        QString consequence;
        QString button;
    };

    /// The object name of the field is `name` + "Field".
    FieldSheet(WriteTarget &target, const QString &name, const Words &words, const QByteArray &initial = {});

signals:
    void accepted(const QByteArray &bytes); ///< never empty

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] QString typed() const override;

private:
    QLineEdit *m_field;
};

} // namespace etcdscope
