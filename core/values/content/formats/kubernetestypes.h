// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/formats/schema.h"

#include <QByteArrayView>

#include <string_view>
#include <vector>

namespace etcdscope {

// The table of Kubernetes' built-in types is built at its first use and then immutable, so it is thread-safe.

struct KubernetesType : MessageType
{
    /// How kubectl shows a message of this type: as fields, or as one value, such as a string for a Time.
    enum class Shape { Fields, MapEntry, Time, MicroTime, Quantity, IntOrString, Json, Strings };

    Shape shape = Shape::Fields;
    std::vector<const MessageField *> byNumber = {}; ///< `fields` indexed by field number; null = none
};

/// Null for a kind that is not built in.
[[nodiscard]] const KubernetesType *typeOfKind(QByteArrayView apiVersion, QByteArrayView kind);
/// The type for any kind that is not in the table. Its only known field is `metadata`.
[[nodiscard]] const KubernetesType &typeOfOtherKinds();
/// The protobuf envelope (runtime.Unknown), in which the object is an opaque field of bytes.
[[nodiscard]] const KubernetesType &plainEnvelopeType();
/// The type of the protobuf wrapper runtime.Unknown, with the object inside it decoded as this kind.
[[nodiscard]] MessageType envelopeTypeOf(QByteArrayView apiVersion, QByteArrayView kind);

/// The message type of a field from the Kubernetes table; null for a scalar or an unknown field.
[[nodiscard]] inline const KubernetesType *kubernetesTypeOf(const MessageField &field)
{
    return static_cast<const KubernetesType *>(field.message);
}

/// Finds a field by the name that the API shows, also inside inline messages. Null if there is none.
[[nodiscard]] const MessageField *apiFieldNamed(const MessageType &type, std::string_view name);
/// For a map field, returns the field that describes its values. Returns any other field unchanged.
[[nodiscard]] const MessageField &valueFieldOf(const MessageField &field);
/// Returns the field that describes `items[index]` of a repeated field. In a map, keys and values alternate.
[[nodiscard]] const MessageField &fieldOfItem(const MessageField &field, size_t index);

/// The apiVersion and kind that an API server adds to a StatefulSet's volume claims. Protobuf omits them.
[[nodiscard]] const Datum &impliedClaimType();
[[nodiscard]] bool isImpliedMember(const MessageType &type, const Datum &name, const Datum &value);

} // namespace etcdscope
