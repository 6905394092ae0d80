// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/secretmarks.h"
#include "core/values/coding.h"
#include "core/values/datum.h"
#include "core/values/difference.h"
#include "core/values/encoding.h"
#include "core/values/valuepair.h"
#include "core/values/valuetext.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

// A Kubernetes Secret is shown with a mask in place of each of its values, until the user asks for them. It
// is recognised by its content, whatever its key is and whatever format was chosen for it: as protobuf, JSON,
// YAML or CBOR, also compressed, inside a list, or encrypted with a key that the encoding has. A Secret that
// cannot be decoded is one mask as a whole.
//
// The secrets of other applications are masked if the encoding has SecretRules. Only the secret parts of such
// a value are masked, and so are the Secrets in a text that has more. If the rules reveal all, nothing is
// masked, not even a Secret.
//
// What these functions return is only for the screen. They run on any thread. All that take an encoding and
// return an optional may decode the whole value, and return std::nullopt if there is nothing to mask.

/// Has this length whatever it stands for.
inline constexpr char secretMask[] = "••••••••";
/// Follows a mask on the right side of a diff if the left side has another secret there.
inline constexpr char changedSecretMark[] = "‹changed›";

/// False if the value certainly has nothing to mask. Quick enough for the GUI thread.
[[nodiscard]] bool mayBeSecret(const QByteArray &value, const Encoding &encoding = {});

/// Returns the object with masks, if the value is a Kubernetes Secret.
[[nodiscard]] std::optional<Datum> coveredSecret(const QByteArray &value, const Encoding &encoding = {},
                                                 const DecodingLimits &limits = {});
/// The same for several versions of a value, of which at least one is a Secret. An empty version is Null.
/// Any other version that is no Secret is one mask, because it may be what is left of one.
[[nodiscard]] std::optional<std::vector<Datum>>
coveredVersions(const QByteArrayList &versions, const Encoding &encoding, const DecodingLimits &limits = {});
[[nodiscard]] bool isMask(const Datum &datum);
/// Whether two masks at the same place of coveredVersions() stand for different values.
[[nodiscard]] bool masksDiffer(const Datum &one, const Datum &other);

/// Returns textOfValue() with masks; a Secret as YAML. It is not editable.
[[nodiscard]] std::optional<ValueText> coveredText(const QByteArray &value, const Encoding &encoding = {});
/// Returns readableDifference() with masks. A line whose hidden value differs counts as changed, and has the
/// changedSecretMark.
[[nodiscard]] std::optional<Difference> coveredDifference(const QByteArray &left, const QByteArray &right,
                                                          const Encoding &encoding = {});
/// The same for a diff of the pair's values. Its blocks stay, unless a side is a Kubernetes Secret.
[[nodiscard]] std::optional<Difference> maskedDifference(Difference difference, const ValuePair &pair);
/// The Difference::changedSecrets of coveredDifference().
[[nodiscard]] qsizetype countChangedSecrets(const QByteArray &before, const QByteArray &after,
                                            const Encoding &encoding);

// The functions below do not look for Kubernetes Secrets.

/// As hasSecretParts(), but quick enough for the GUI thread and for millions of values. It also finds a
/// secret in half-typed text, and decodes only small binary values. `chosen` may be null for the built-in
/// rules.
[[nodiscard]] bool holdsSecretQuickly(const std::shared_ptr<const SecretRules> &chosen, const QByteArray &key,
                                      const QByteArray &value);
/// Whether the decoded value has a secret by the encoding's rules, even if they reveal all.
[[nodiscard]] bool hasSecretParts(const QByteArray &value, const Encoding &encoding);
/// Returns the text of a whole value with one mask for each secret part.
[[nodiscard]] QByteArray maskedText(const QByteArray &text, const Encoding &encoding);
/// Masks the secret parts of a decoded value, or of its field at `path`.
void maskFields(Datum &datum, const Encoding &encoding, const std::string &path = {});
/// The path by which the member `name` of the map at `above` is judged. In `{name: PASSWORD, value: x}`, the
/// value is judged by that name.
[[nodiscard]] std::string secretPathOf(const Datum &map, const std::string &name, const std::string &above);
/// The rules of the encoding; null if it has none or if they reveal all.
[[nodiscard]] const SecretRules *maskingRules(const Encoding &encoding);
/// With the result, Kubernetes Secrets are always masked, and nothing else is.
[[nodiscard]] Encoding withoutSecretRules(Encoding encoding);

} // namespace etcdscope
