// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct PlannedObject;

// Translated plain texts about the objects of a NamespacePlan. Control characters in names are escaped.

/// A few words without a full stop: "Restores the claim, not its data". An object without a remark may still
/// get a text: "Decrypted with key2". Empty if there is nothing to say.
[[nodiscard]] QString remarkText(const PlannedObject &object);
/// Like remarkText(), but for several objects with the same remark: "Recreated by their controllers".
[[nodiscard]] QString sharedRemarkText(const PlannedObject &object);
/// Whole sentences with the next step, for an object that needsAttention(). Empty for any other.
[[nodiscard]] QString remarkAdvice(const PlannedObject &object);
/// Whether the object cannot be exported, or would not be restored exactly as it was.
[[nodiscard]] bool needsAttention(const PlannedObject &object);

} // namespace etcdscope
