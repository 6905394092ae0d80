// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <algorithm>
#include <memory>

namespace etcdscope {

/// Owns an object of OpenSSL: `owned<X509_free>(X509_new())`.
template<auto Free, class T> [[nodiscard]] auto owned(T *object)
{
    return std::unique_ptr<T, decltype(Free)>(object, Free);
}

/// Decodes DER into an OpenSSL object: `fromDer<d2i_X509, X509_free>(bytes)`. Null if decoding fails.
template<auto Decode, auto Free> [[nodiscard]] auto fromDer(const QByteArray &der)
{
    const auto *bytes = reinterpret_cast<const uchar *>(der.constData());
    return owned<Free>(Decode(nullptr, &bytes, long(der.size())));
}

/// Encodes an OpenSSL object as DER: `toDer<i2d_X509>(certificate)`. Empty if `object` is null.
template<auto Encode, class T> [[nodiscard]] QByteArray toDer(T *object)
{
    QByteArray der(object ? std::max(Encode(object, nullptr), 0) : 0, '\0');
    if (auto *bytes = reinterpret_cast<uchar *>(der.data()); !der.isEmpty())
        Encode(object, &bytes);
    return der;
}

} // namespace etcdscope
