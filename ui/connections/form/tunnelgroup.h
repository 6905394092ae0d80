// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/kubectlquery.h"
#include "ui/connections/form/formgroup.h"

#include <array>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace etcdscope {

class FileField;

/// The tunnel of a connection. While the user works in the fields of kubectl, kubectl proposes their values.
class TunnelGroup final : public FormGroup
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TunnelGroup)

public:
    explicit TunnelGroup(QWidget *parent = nullptr);

    void present(const Profile &profile) override;
    void apply(Profile &profile) const override;
    [[nodiscard]] QString problem() const override;
    void focusFirst() override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    /// A field of kubectl with its proposals.
    struct Choice
    {
        TunnelSettings::Field field = TunnelSettings::Field::None;
        QComboBox *box = nullptr;
        FieldNote *note = nullptr;
        KubectlQuery *query = nullptr;
        std::optional<QStringList> askedFor; ///< the values of the fields above it
    };

    void addChoice(Choice &choice, TunnelSettings::Field field, const char *name, const QString &label);
    [[nodiscard]] TunnelSettings settings() const;
    void check() override;
    void showKind();
    void askKubectl();
    void propose(Choice &choice, const QStringList &names);

    FormLayout *m_layout;
    QComboBox *m_kind;
    FieldNote *m_kindNote;
    QLineEdit *m_host;
    QLineEdit *m_jumpHosts;
    FileField *m_identity;
    QCheckBox *m_logsInOnce; // shown only where ssh cannot use sockets
    FieldNote *m_loginNote;
    std::array<Choice, 3> m_choices; // context, namespace, pod or service
    FieldNote *m_problemNote;
    QTimer m_rest; // delays asking until the user stops typing
};

} // namespace etcdscope
