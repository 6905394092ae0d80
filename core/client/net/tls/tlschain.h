// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QSslCertificate>

namespace etcdscope {

/// Returns `leaf`, its issuer, that one's issuer, and so on, as far as they are found. Only signatures are
/// verified. As in OpenSSL, an issuer in `trusted` is preferred to one in `sent`. Among issuers with the same
/// key, such as a CA and its renewal, the last to expire wins. Empty if `leaf` is null. Thread-safe.
[[nodiscard]] QList<QSslCertificate> chainOf(const QSslCertificate &leaf, const QList<QSslCertificate> &sent,
                                             const QList<QSslCertificate> &trusted);

} // namespace etcdscope
