// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSslCertificate>

namespace etcdscope {

/// Returns `leaf`, its issuer, the issuer of that, and so on as far as they are found. An issuer counts only
/// if its key has signed. As in OpenSSL, one of `trusted` is preferred to one of `sent`. Of several with the
/// same key, such as an authority and its renewal, the one that lasts longest is taken. Nothing else is
/// verified. Empty if `leaf` is null. May be called on any thread.
[[nodiscard]] QList<QSslCertificate> chainOf(const QSslCertificate &leaf, const QList<QSslCertificate> &sent,
                                             const QList<QSslCertificate> &trusted);

} // namespace etcdscope
