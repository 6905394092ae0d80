// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/varint.h"
#include "core/base/wire.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QtEndian>

#include <map>
#include <optional>

namespace etcdscope {

/// The items of a database by bucket and key, as in SnapshotContents::records.
using BucketRecords = std::map<QByteArray, std::map<QByteArray, QByteArray>>;

[[nodiscard]] inline const QByteArray *recordIn(const BucketRecords &records, const QByteArray &bucket,
                                                const QByteArray &key)
{
    const auto items = records.find(bucket);
    if (items == records.end())
        return nullptr;
    const auto item = items->second.find(key);
    return item == items->second.end() ? nullptr : &item->second;
}

[[nodiscard]] inline QByteArray storedNumber(qint64 number)
{
    QByteArray bytes(8, '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

/// A small protobuf message of numbers and byte strings, to read, change and write again.
class StoredMessage final
{
public:
    [[nodiscard]] static std::optional<StoredMessage> read(QByteArrayView bytes)
    {
        StoredMessage message;
        const bool isRead =
            wire::readFields(bytes, [&message](const wire::Head &head, QByteArrayView contents) {
                if (head.type == wire::Type::Length)
                    message.m_fields[head.field].items += contents.toByteArray();
                else
                    message.m_fields[head.field].number = head.value;
                return true;
            });
        return isRead ? std::optional(std::move(message)) : std::nullopt;
    }

    [[nodiscard]] qint64 number(quint32 field) const { return qint64(fieldOf(field).number); }
    [[nodiscard]] QByteArrayList items(quint32 field) const { return fieldOf(field).items; }
    [[nodiscard]] bool hasItems(quint32 field) const { return !items(field).isEmpty(); }
    /// The value of a string or bytes field. If the field occurs several times, the last one counts.
    [[nodiscard]] QByteArray bytes(quint32 field) const
    {
        const QByteArrayList all = items(field);
        return all.isEmpty() ? QByteArray() : all.last();
    }

    StoredMessage &setNumber(quint32 field, qint64 number)
    {
        m_fields[field] = {.number = quint64(number)};
        return *this;
    }
    StoredMessage &setItems(quint32 field, const QByteArrayList &items)
    {
        m_fields[field] = {.items = items};
        return *this;
    }
    StoredMessage &setBytes(quint32 field, const QByteArray &bytes)
    {
        return setItems(field, bytes.isEmpty() ? QByteArrayList() : QByteArrayList{bytes});
    }

    /// Serializes the message as etcd does: sorted by field number, and without numbers that are 0.
    [[nodiscard]] QByteArray serialized() const
    {
        QByteArray bytes;
        const auto add = [&bytes](quint64 number) { wire::appendVarint(bytes, number); };
        for (const auto &[field, value] : m_fields) {
            if (value.number != 0) {
                add(quint64(field) << 3 | quint64(wire::Type::Varint));
                add(value.number);
            }
            for (const QByteArray &item : value.items) {
                add(quint64(field) << 3 | quint64(wire::Type::Length));
                add(quint64(item.size()));
                bytes += item;
            }
        }
        return bytes;
    }

private:
    struct Field
    {
        quint64 number = 0;
        QByteArrayList items = {};
    };

    [[nodiscard]] Field fieldOf(quint32 field) const
    {
        const auto found = m_fields.find(field);
        return found == m_fields.end() ? Field() : found->second;
    }

    std::map<quint32, Field> m_fields;
};

} // namespace etcdscope
