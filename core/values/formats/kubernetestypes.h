// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/formats/schema.h"

#include <QByteArrayView>

#include <string_view>
#include <vector>

namespace etcdscope {

// The table of Kubernetes' built-in types. It is made at the first call and never changes, so threads share
// it.

struct KubernetesType : MessageType
{
    /// How the API writes a message. Most shapes are a single value there.
    enum class Shape { Fields, MapEntry, Time, MicroTime, Quantity, IntOrString, Json, Strings };

    Shape shape = Shape::Fields;
    std::vector<const MessageField *> byNumber = {}; ///< `fields` for quick look-ups; null = no such field
};

/// Null for a kind that is not built in.
[[nodiscard]] const KubernetesType *typeOfKind(QByteArrayView apiVersion, QByteArrayView kind);
/// What all other kinds have in common: their metadata.
[[nodiscard]] const KubernetesType &typeOfOtherKinds();
/// The envelope of protobuf (runtime.Unknown), in which the object is just bytes.
[[nodiscard]] const KubernetesType &plainEnvelopeType();
/// The envelope with an object of this kind. The fields of both are those of one map in the API.
[[nodiscard]] MessageType envelopeTypeOf(QByteArrayView apiVersion, QByteArrayView kind);

/// The message of a field of this table; null for a scalar or an unknown field.
[[nodiscard]] inline const KubernetesType *kubernetesTypeOf(const MessageField &field)
{
    return static_cast<const KubernetesType *>(field.message);
}

/// The field that the API shows under this name, which may be one of an inline message. Null if there is
/// none.
[[nodiscard]] const MessageField *apiFieldNamed(const MessageType &type, std::string_view name);
/// The field that describes one value of a map. For all other fields, that is the field itself.
[[nodiscard]] const MessageField &valueFieldOf(const MessageField &field);
/// The field that describes `items[index]` of a repeated field: for a map, the names and the values take
/// turns.
[[nodiscard]] const MessageField &fieldOfItem(const MessageField &field, size_t index);

/// The apiVersion and kind that an API server adds to each claim of a StatefulSet. Protobuf does not store
/// them.
[[nodiscard]] const Datum &impliedClaimType();
[[nodiscard]] bool isImpliedMember(const MessageType &type, const Datum &name, const Datum &value);

} // namespace etcdscope
