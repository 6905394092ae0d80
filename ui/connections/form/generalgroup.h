// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/form/formgroup.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QToolButton;

namespace etcdscope {

class EnvironmentChip;

/// Name, folder and environment, and how carefully the connection is used.
class GeneralGroup final : public FormGroup
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(GeneralGroup)

public:
    /// Choosing production also makes the connection read-only and applies makeProduction(), unless the
    /// user has set these fields. If `isNew`, choosing another environment does the opposite.
    GeneralGroup(const QList<QStringList> &folders, bool isNew, QWidget *parent = nullptr);

    void present(const Profile &profile) override;
    void apply(Profile &profile) const override;
    void focusFirst() override;

    // These fields stand on other pages of the form.
    void addNameTo(FormLayout &layout); ///< with the environment
    void addReadOnlyTo(FormLayout &layout);
    [[nodiscard]] QWidget *localDataFields() const { return m_localData; }

    void focusName();
    /// Sets the text that is shown while the name is empty.
    void setNamePlaceholder(const QString &text);

private:
    void environmentChosen();
    void chooseColour(const QString &colour);
    void buildColours();
    void updateEnvironment();
    [[nodiscard]] Environment environment() const;

    const bool m_isNew;
    QLineEdit *m_name;
    QComboBox *m_folder;
    QComboBox *m_kind;
    QLineEdit *m_label;
    QToolButton *m_colourButton;
    EnvironmentChip *m_chip;
    QCheckBox *m_readOnly;
    QCheckBox *m_autoOpen;
    QCheckBox *m_keepWork;
    QWidget *m_localData;
    QCheckBox *m_keepSecrets;
    QCheckBox *m_keepHistory;
    QCheckBox *m_keepVisits;
    QString m_colour;
    Profile m_presented;
    bool m_readOnlyChosen = false; // the user has set the field
    bool m_keepWorkChosen = false;
};

} // namespace etcdscope
