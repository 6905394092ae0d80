// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct PlannedObject;

// What the window and the verb say about the objects of a namespace, as translated plain text. Nothing here
// needs a widget or a display. Control characters in names are escaped.

/// A few words without a full stop: "Brings back the claim, not its data". An object without a remark may
/// still have some: "Decrypted with key2". Empty if there is nothing to say.
[[nodiscard]] QString remarkText(const PlannedObject &object);
/// The same for several objects with the remark of `object`: "Their controllers make them again". Empty if
/// there is nothing to say about them all.
[[nodiscard]] QString sharedRemarkText(const PlannedObject &object);
/// Whole sentences with the next step, for an object that needsAttention(). Empty for any other.
[[nodiscard]] QString remarkAdvice(const PlannedObject &object);
/// Whether the object has no manifest, or does not come back as it was.
[[nodiscard]] bool needsAttention(const PlannedObject &object);

} // namespace etcdscope
