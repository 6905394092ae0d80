// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/valuedetector.h"

#include "core/values/content/json/jsonscanner.h"
#include "core/values/content/textconversion.h"
#include "core/values/kubernetes/valuemarks.h"

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

struct Magic
{
    const char *name;
    QByteArrayView bytes; ///< how binary content begins
};

template<qsizetype Size> constexpr QByteArrayView exactly(const char (&literal)[Size])
{
    return QByteArrayView(literal, Size - 1); // may contain NUL
}

constexpr std::array knownMagics{
    Magic{"Kubernetes protobuf", kubernetesProtobufMagic},
    Magic{kubernetesEncryptedName.data(), kubernetesEncryptionMagic},
    Magic{"gzip", exactly("\x1f\x8b\x08")},
    Magic{"Zstandard", exactly("\x28\xb5\x2f\xfd")},
    Magic{"bzip2", exactly("BZh")},
    Magic{"xz", exactly("\xfd\x37zXZ\0")},
    Magic{"LZ4", exactly("\x04\x22\x4d\x18")},
    Magic{"ZIP", exactly("PK\x03\x04")},
    Magic{"PNG", exactly("\x89PNG\r\n\x1a\n")},
    Magic{"JPEG", exactly("\xff\xd8\xff")},
    Magic{"GIF", exactly("GIF87a")},
    Magic{"GIF", exactly("GIF89a")},
    Magic{"PDF", exactly("%PDF-")},
    Magic{"ELF", exactly("\x7f"
                         "ELF")},
    Magic{"SQLite", exactly("SQLite format 3\0")},
    Magic{"WebAssembly", exactly("\0asm")},
    Magic{"CBOR", exactly("\xd9\xd9\xf7")},
    Magic{"Java serialization", exactly("\xac\xed\x00\x05")},
};

QLatin1String binaryContent(QByteArrayView bytes)
{
    for (const Magic &magic : knownMagics) {
        if (bytes.startsWith(magic.bytes))
            return QLatin1String(magic.name);
    }
    if (bytes.startsWith("RIFF") && bytes.size() >= 12 && bytes.sliced(8, 4) == "WEBP")
        return QLatin1String("WebP");
    return {};
}

QLatin1String textContent(QByteArrayView bytes)
{
    if (isEncrypted(bytes))
        return kubernetesEncryptedName;
    if (bytes.startsWith("-----BEGIN "))
        return QLatin1String("PEM");
    if (bytes.startsWith("<?xml "))
        return QLatin1String("XML");
    return {};
}

bool isControl(char c)
{
    const auto byte = uchar(c);
    return (byte < 0x20 && (byte < '\b' || byte > '\r') && byte != 0x1b) || byte == 0x7f;
}

/// Valid UTF-8 can still be anything: a NUL, or more than one control in 32 bytes, is not written by hand.
bool readsAsText(QByteArrayView bytes)
{
    if (bytes.contains('\0') || !bytes.isValidUtf8())
        return false;
    return std::count_if(bytes.begin(), bytes.end(), isControl) <= bytes.size() / 32;
}

/// Whether `part` is JSON, or the beginning of it when there is more to come.
bool isJson(const QByteArray &part, bool whole)
{
    const QByteArrayView text =
        QByteArrayView(part).sliced(part.startsWith("\xef\xbb\xbf") ? 3 : 0).trimmed();
    if (!text.startsWith('{') && !text.startsWith('['))
        return false;
    const std::optional<DecodingError> error = checkJson(part);
    return !error || (!whole && error->problem == DecodingProblem::UnexpectedEnd);
}

} // namespace

Detection detectValue(const QByteArray &bytes, qsizetype limit)
{
    if (bytes.isEmpty())
        return {};
    const QByteArrayView part = utf8Prefix(bytes, limit);
    if (!readsAsText(part))
        return {ValueFormat::Binary, binaryContent(part)};
    // The bytes outlive the look at them: no copy is made of the part.
    const auto borrowed = QByteArray::fromRawData(part.data(), part.size());
    return {isJson(borrowed, bytes.size() <= limit) ? ValueFormat::Json : ValueFormat::Text,
            textContent(part)};
}

} // namespace etcdscope
