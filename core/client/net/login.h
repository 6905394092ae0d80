// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// The user that calls are made as. The password is a secret: it is sent in an Authenticate call and goes
/// nowhere else.
struct Login
{
    QString user; ///< empty = nobody, or the user named by the client certificate
    QString password;
    QString token = {}; ///< a secret that the user was given, instead of user and password; see isToken()

    [[nodiscard]] bool isSet() const { return !user.isEmpty() || !token.isEmpty(); }
};

/// Empties the text. Its memory is overwritten first, unless another QString shares it.
inline void wipe(QString &secret)
{
    if (secret.isDetached()) {
        for (QChar &character : secret)
            const_cast<volatile char16_t &>(character.unicode()) = 0;
    }
    secret.clear();
}

inline void wipe(Login &login)
{
    wipe(login.password);
    wipe(login.token);
}

} // namespace etcdscope
