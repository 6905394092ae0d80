// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/envelope.h"

#include <QCryptographicHash>

namespace etcdscope {

namespace {

constexpr auto envelopeHash = QCryptographicHash::Sha256;

QByteArray envelopeLine(const QByteArray &format, int version)
{
    const QByteArray name = "etcdscope " + format;
    return (version == Envelope::unversioned ? name : name + ' ' + QByteArray::number(version)) + '\n';
}

} // namespace

QByteArray Envelope::toBytes(const QByteArray &format) const
{
    return envelopeLine(format, version) + QCryptographicHash::hash(body, envelopeHash) + body;
}

Result<Envelope> Envelope::fromBytes(const QByteArray &bytes, const QByteArray &format, int newestVersion)
{
    const bool isVersioned = newestVersion != unversioned;
    const QByteArray line = bytes.left(64).split('\n').front();
    const QByteArray name = "etcdscope " + format + ' ';
    const int found = isVersioned && line.startsWith(name) ? line.sliced(name.size()).toInt() : unversioned;
    if (found > newestVersion)
        return Error{.kind = ErrorKind::Unsupported, .detail = QString::fromLatin1(line)};
    const QByteArray head = envelopeLine(format, found);
    if ((isVersioned && found < 1) || !bytes.startsWith(head))
        return Error::local(QStringLiteral("not a %1 file").arg(QString::fromLatin1(format)));
    const qsizetype hashSize = QCryptographicHash::hashLength(envelopeHash);
    const QByteArray rest = bytes.mid(head.size() + hashSize);
    if (bytes.mid(head.size(), hashSize) != QCryptographicHash::hash(rest, envelopeHash))
        return Error::local(QStringLiteral("the file is damaged: checksum mismatch"));
    return Envelope{found, rest};
}

} // namespace etcdscope
