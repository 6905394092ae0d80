// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <QStringList>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdscope {

struct MessageType;

struct Enumerator
{
    std::string name;
    qint32 number = 0;
};

/// A field of a protobuf message.
struct MessageField
{
    /// In the order of FieldDescriptor::Type.
    enum class Type {
        Unknown,
        Double,
        Float,
        Int64,
        Uint64,
        Int32,
        Fixed64,
        Fixed32,
        Bool,
        String,
        Group,
        Message,
        Bytes,
        Uint32,
        Enum,
        Sfixed32,
        Sfixed64,
        Sint32,
        Sint64
    };

    std::string name = {};
    Type type = Type::Unknown;
    const MessageType *message = nullptr;     ///< in the same Schema
    std::vector<Enumerator> enumerators = {}; ///< in the order of the schema
    int oneOf = -1;                           ///< fields with the same number exclude each other; -1 = none
    bool isRepeated = false;
    bool isPacked = false;
    bool hasPresence = true; ///< false = a missing field has its default value
    bool isMap = false;      ///< `message` has the name as field 1 and the value as field 2
    bool isInline = false;   ///< Kubernetes shows its fields as those of the parent
    bool omitsEmpty = false; ///< Kubernetes does not show 0, false and ""
};

struct MessageType
{
    std::string name;
    std::map<quint32, MessageField> fields; ///< by number
};

/// The contents of a schema file. It never changes, so threads can share it.
struct Schema
{
    QString error;                               ///< why the file cannot be used, in the library's words
    QStringList names;                           ///< of the messages or tables, the most likely one first
    std::map<std::string, MessageType> messages; ///< protobuf
    QByteArray reflection;                       ///< FlatBuffers: a verified binary schema
};

/// Reads `encoding.schemaFile`: a .proto file or a descriptor set, or an .fbs or .bfbs file. Imports are
/// looked for in its folder and in those above. The result is kept until the file changes. Never null.
/// Blocks.
[[nodiscard]] std::shared_ptr<const Schema> schemaOf(const Encoding &encoding);
/// The same for a decoder. Fails with NoSchema and returns null unless the schema has the chosen message.
[[nodiscard]] std::shared_ptr<const Schema> schemaFor(Coding &coding);

} // namespace etcdscope
