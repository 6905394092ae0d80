// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// A self-signed certificate of "etcd.example" for the year 2020, made by `openssl ca`. Its key was not kept.
inline QByteArray expiredCertificate()
{
    return QByteArray("-----BEGIN CERTIFICATE-----\n"
                      "MIIBtTCCAVugAwIBAgICChswCgYIKoZIzj0EAwIwLzEWMBQGA1UECgwNRXhhbXBs\n"
                      "ZSwgSW5jLjEVMBMGA1UEAwwMZXRjZC5leGFtcGxlMB4XDTIwMDEwMTAwMDAwMFoX\n"
                      "DTIxMDEwMTAwMDAwMFowLzEWMBQGA1UECgwNRXhhbXBsZSwgSW5jLjEVMBMGA1UE\n"
                      "AwwMZXRjZC5leGFtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEsW/xPb7g\n"
                      "5g2UEYHRitlaC0qUe+dSLUTiALo1/gV5nDz3wAacaQiyBMd5Ja3r1AUhr4FQRS1T\n"
                      "LGFuXDzybcQPEqNnMGUwLwYDVR0RBCgwJoIMZXRjZC5leGFtcGxlhwQKAAABhxD9\n"
                      "AAAAAAAAAAAAAAAAAAABMBMGA1UdJQQMMAoGCCsGAQUFBwMBMB0GA1UdDgQWBBT7\n"
                      "G+MwH+qbO/ovX/PjW1gDQEsQdDAKBggqhkjOPQQDAgNIADBFAiBGmczbkRq7Ub0D\n"
                      "h/X93OSGg5mOBFcL+bJe6cmJJ9aGHAIhAPSE6hnztZ/GuuMgJYceBs87uVLcgXqM\n"
                      "z2Jw6e8HX5hI\n"
                      "-----END CERTIFICATE-----\n");
}

inline QByteArray expiredCertificateAsDer()
{
    const QByteArray pem = expiredCertificate();
    const qsizetype begin = pem.indexOf('\n');
    return QByteArray::fromBase64(pem.mid(begin, pem.indexOf("-----END") - begin));
}

/// A JWT with a signature that is made up.
inline QByteArray tokenWithClaims(const QByteArray &claims)
{
    constexpr auto options = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;
    return QByteArray(R"({"alg":"HS256","typ":"JWT"})").toBase64(options) + '.' + claims.toBase64(options) +
           ".c2ln";
}

} // namespace etcdscope
