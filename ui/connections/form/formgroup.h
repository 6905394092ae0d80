// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profile.h"
#include "core/connections/profiles/secretstore.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"

#include <QWidget>

#include <optional>

namespace etcdscope {

/// Secrets that the user typed for a profile. std::nullopt = not typed, so a stored secret does not change.
struct ProfileSecrets
{
    std::optional<QString> password;
    std::optional<QString> passphrase; ///< of the client key
    std::optional<QString> proxyPassword;
    std::optional<QString> token = {};

    bool operator==(const ProfileSecrets &) const = default;
};

/// Precondition: `kind` is not SshAnswers.
[[nodiscard]] std::optional<QString> &placeOf(ProfileSecrets &secrets, SecretKind kind);

/// A group of fields in the ProfileForm.
class FormGroup : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FormGroup)

public:
    FormGroup(QString title, QWidget *parent);

    [[nodiscard]] const QString &title() const { return m_title; }
    /// Fills the fields from `profile`. Does not emit changed().
    virtual void present(const Profile &profile) = 0;
    /// Writes the values of the fields to `profile`. Invalid fields write their default.
    virtual void apply(Profile &profile) const = 0;
    virtual void applySecrets(ProfileSecrets &) const {}
    /// Fills the fields for those secrets that are set, as if the user had typed them.
    virtual void takeSecrets(const ProfileSecrets &) {}
    /// Returns one sentence that says why the fields cannot be saved; empty when they can.
    [[nodiscard]] virtual QString problem() const { return {}; }
    /// The field that problem() is about, if it stands on the first page of the form; else null.
    [[nodiscard]] virtual QWidget *wrongFieldElsewhere() const { return nullptr; }
    virtual void focusFirst() = 0;

signals:
    /// The user has changed something.
    void changed();

protected:
    /// Updates the notes, and which fields are shown or enabled.
    virtual void check() {}
    /// Calls check(), and emits changed().
    void edited();

private:
    const QString m_title;
};

/// Sets the object name and the accessible name of a control, and returns the control. The accessible name
/// may have a mnemonic, which is left out.
template<class T> T *named(T *control, const char *objectName, const QString &accessibleName)
{
    control->setObjectName(QLatin1String(objectName));
    control->setAccessibleName(withoutMnemonic(accessibleName));
    return control;
}

} // namespace etcdscope
