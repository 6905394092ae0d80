// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/form/formgroup.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;

namespace etcdscope {

/// Which keys are shown, and how they are loaded.
class KeysGroup final : public FormGroup
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeysGroup)

public:
    explicit KeysGroup(QWidget *parent = nullptr);

    void present(const Profile &profile) override;
    void apply(Profile &profile) const override;
    [[nodiscard]] QString problem() const override;
    void focusFirst() override;

private:
    void check() override;

    QPlainTextEdit *m_prefixes;
    FieldNote *m_prefixesNote;
    QLineEdit *m_separator;
    FieldNote *m_separatorNote;
    QComboBox *m_loadMode;
};

} // namespace etcdscope
