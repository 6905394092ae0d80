// SPDX-License-Identifier: Apache-2.0
#include "core/values/valuedetector.h"

#include "core/kubernetes/valuemarks.h"
#include "core/values/jsonscanner.h"
#include "core/values/textconversion.h"

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

struct Magic
{
    KnownContent content;
    const char *name;
    QByteArrayView bytes = {}; ///< how binary content begins; empty if it is recognized in another way
};

template<qsizetype Size> constexpr QByteArrayView exactly(const char (&literal)[Size])
{
    return QByteArrayView(literal, Size - 1); // may contain NUL
}

constexpr std::array knownMagics{
    Magic{KnownContent::KubernetesProtobuf, "Kubernetes protobuf", kubernetesProtobufMagic},
    Magic{KnownContent::KubernetesEncrypted, "Kubernetes encrypted", kubernetesEncryptionMagic},
    Magic{KnownContent::Gzip, "gzip", exactly("\x1f\x8b\x08")},
    Magic{KnownContent::Zstandard, "Zstandard", exactly("\x28\xb5\x2f\xfd")},
    Magic{KnownContent::Bzip2, "bzip2", exactly("BZh")},
    Magic{KnownContent::Xz, "xz", exactly("\xfd\x37zXZ\0")},
    Magic{KnownContent::Lz4, "LZ4", exactly("\x04\x22\x4d\x18")},
    Magic{KnownContent::Zip, "ZIP", exactly("PK\x03\x04")},
    Magic{KnownContent::Png, "PNG", exactly("\x89PNG\r\n\x1a\n")},
    Magic{KnownContent::Jpeg, "JPEG", exactly("\xff\xd8\xff")},
    Magic{KnownContent::Gif, "GIF", exactly("GIF87a")},
    Magic{KnownContent::Gif, "GIF", exactly("GIF89a")},
    Magic{KnownContent::Pdf, "PDF", exactly("%PDF-")},
    Magic{KnownContent::Elf, "ELF",
          exactly("\x7f"
                  "ELF")},
    Magic{KnownContent::Sqlite, "SQLite", exactly("SQLite format 3\0")},
    Magic{KnownContent::Wasm, "WebAssembly", exactly("\0asm")},
    Magic{KnownContent::Cbor, "CBOR", exactly("\xd9\xd9\xf7")},
    Magic{KnownContent::JavaSerialized, "Java serialization", exactly("\xac\xed\x00\x05")},
    Magic{KnownContent::WebP, "WebP"},
    Magic{KnownContent::Pem, "PEM"},
    Magic{KnownContent::Xml, "XML"},
};

KnownContent binaryContent(QByteArrayView bytes)
{
    for (const Magic &magic : knownMagics) {
        if (!magic.bytes.isEmpty() && bytes.startsWith(magic.bytes))
            return magic.content;
    }
    if (bytes.startsWith("RIFF") && bytes.size() >= 12 && bytes.sliced(8, 4) == "WEBP")
        return KnownContent::WebP;
    return KnownContent::None;
}

KnownContent textContent(QByteArrayView bytes)
{
    if (isEncrypted(bytes))
        return KnownContent::KubernetesEncrypted;
    if (bytes.startsWith("-----BEGIN "))
        return KnownContent::Pem;
    if (bytes.startsWith("<?xml "))
        return KnownContent::Xml;
    return KnownContent::None;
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
    Detection detection;
    if (bytes.isEmpty())
        return detection;
    detection.whole = bytes.size() <= limit;
    const QByteArrayView part = utf8Prefix(bytes, limit);
    if (!readsAsText(part)) {
        detection.format = ValueFormat::Binary;
        detection.content = binaryContent(part);
        return detection;
    }
    // The bytes outlive the look at them: no copy is made of the part.
    const auto borrowed = QByteArray::fromRawData(part.data(), part.size());
    detection.format = isJson(borrowed, detection.whole) ? ValueFormat::Json : ValueFormat::Text;
    detection.content = textContent(part);
    return detection;
}

const char *contentName(KnownContent content)
{
    const auto found = std::ranges::find(knownMagics, content, &Magic::content);
    return found == knownMagics.end() ? "" : found->name;
}

} // namespace etcdscope
