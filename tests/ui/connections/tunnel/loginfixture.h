// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/memorysecretstore.h"
#include "ui/connections/connections.h"

#include <QDialog>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

namespace etcdscope {

/// A keychain in memory that counts how often it was allowed to prompt.
class CountingKeychain final : public SecretStore
{
public:
    int prompts = 0;

    Call<std::optional<QString>> read(const SecretId &id) override { return m_secrets.read(id); }
    Call<std::monostate> write(const SecretId &id, const QString &secret) override
    {
        return m_secrets.write(id, secret);
    }
    Call<std::monostate> remove(const SecretId &id) override { return m_secrets.remove(id); }

protected:
    SecretStore &promptingStore() override
    {
        ++prompts;
        return *this;
    }

private:
    MemorySecretStore m_secrets;
};

/// Saved connections in a temporary folder, with a keychain in memory and a window to ask in.
struct LoginFixture
{
    explicit LoginFixture(const QProcessEnvironment &environment = {})
        : keeper(keychain, thisRun, environment)
    {
        (void)store.load();
        window.show();
    }

    /// The dialog of this name that is shown; null if there is none.
    [[nodiscard]] QDialog *shown(const char *name) const
    {
        for (QDialog *dialog : window.findChildren<QDialog *>(QLatin1String(name))) {
            if (dialog->isVisible())
                return dialog;
        }
        return nullptr;
    }

    [[nodiscard]] std::optional<QString> saved(const QUuid &profile, SecretKind kind)
    {
        std::optional<std::optional<QString>> secret;
        const auto call =
            keychain.read({.profile = profile, .kind = kind}).then(&keychain, [&secret](const auto &read) {
                secret.emplace(*read);
            });
        return QTest::qWaitFor([&secret] { return secret.has_value(); }) ? secret.value_or(std::nullopt)
                                                                         : std::nullopt;
    }

    QTemporaryDir folder;
    ProfileStore store{folder.filePath(QStringLiteral("profiles.json"))};
    CountingKeychain keychain;
    MemorySecretStore thisRun;
    SecretKeeper keeper;
    Connections connections{store, keeper};
    QWidget window;
};

template<class Widget> [[nodiscard]] Widget *controlOf(const QWidget *parent, const char *name)
{
    return parent->findChild<Widget *>(QLatin1String(name));
}

} // namespace etcdscope
