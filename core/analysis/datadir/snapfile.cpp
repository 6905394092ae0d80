// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapfile.h"

#include "core/analysis/datadir/replay/storedmessage.h"
#include "core/base/crc32c.h"
#include "core/base/wire.h"
#include "core/client/snapshot/rawfile.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace etcdscope {

/// A .snap file is a protobuf message. Field 1 is the CRC of field 2, which has the data.
bool snapFileMatchesChecksum(const RawFile &file, const StopToken &stop)
{
    constexpr qint64 pieceSize = qint64(1024) * 1024;
    FileWindow window(file);
    const QByteArrayView head =
        window.bytes(0, std::min<qint64>(file.size(), 2 * wire::maximumHead)).value_or(QByteArrayView());
    const char *at = head.data();
    wire::Head stored;
    wire::Head data;
    if (wire::readHead(at, head.end(), stored) != wire::Outcome::Ok ||
        wire::readHead(at, head.end(), data) != wire::Outcome::Ok || stored.field != 1 || data.field != 2)
        return false;
    qint64 offset = at - head.data();
    if (data.value == 0 || data.value != quint64(file.size() - offset))
        return false;
    quint32 checksum = 0;
    for (; offset < file.size() && !stop.isStopped(); offset += pieceSize) {
        const auto piece = window.bytes(offset, std::min(pieceSize, file.size() - offset));
        if (!piece)
            return false;
        checksum = crc32c(*piece, checksum);
    }
    return checksum == stored.value;
}

/// Field 2 of the file is a raft snapshot. Field 1 of that snapshot is the v2 store as JSON.
std::optional<SnappedStore> parseSnapFile(QByteArrayView bytes)
{
    const auto field = [](QByteArrayView message, quint32 number) {
        return StoredMessage::read(message).value_or(StoredMessage()).bytes(number);
    };
    const auto children = [](const QJsonValue &node) { return node[u"Children"].toObject(); };
    const QJsonObject root = children(QJsonDocument::fromJson(field(field(bytes, 2), 1))[u"Root"]);
    const QJsonObject members = children(children(root[u"0"]).value(u"members"));
    SnappedStore store{.hasKeys = !children(root[u"1"]).isEmpty()};
    for (const QString &id : members.keys()) {
        QJsonObject member;
        const QJsonObject parts = children(members[id]); // "attributes" and "raftAttributes"
        for (const QJsonValue part : parts) {
            const QJsonObject attributes =
                QJsonDocument::fromJson(part[u"Value"].toString().toUtf8()).object();
            for (const QString &name : attributes.keys())
                member[name] = attributes[name];
        }
        store.members[id.toUtf8()] = QJsonDocument(member).toJson(QJsonDocument::Compact);
    }
    return store.members.empty() ? std::nullopt : std::optional(store);
}

} // namespace etcdscope
