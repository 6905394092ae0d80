// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"
#include "core/values/content/compare/difference.h"
#include "core/values/content/compare/valuepair.h"
#include "core/values/content/datum.h"
#include "core/values/content/encoding.h"
#include "core/values/content/valuetext.h"
#include "core/values/kubernetes/secretmarks.h"

#include <QByteArray>
#include <QByteArrayList>

#include <optional>
#include <string>
#include <vector>

namespace etcdscope {

// A Kubernetes Secret is shown with a mask in place of each of its values, until the user reveals them. It is
// recognised by its content, whatever its key or chosen format is: as protobuf, JSON, YAML or CBOR, also
// compressed, inside a list, or encrypted with a key that the encoding has. A Secret that cannot be decoded
// becomes a single mask.
//
// The secrets of other applications are masked if the encoding has SecretRules. Only the secret parts are
// masked then, as they are in a larger text that contains a Secret. If the rules reveal all, nothing is
// masked, not even a Secret.
//
// The results are only for the screen. The functions run on any thread. Those that take an encoding and
// return an optional may decode the whole value, and return std::nullopt if there is nothing to mask.

/// The text shown in place of a secret. Its length is fixed, so that it does not reveal the secret's length.
inline constexpr char secretMask[] = "••••••••";
/// Follows a mask on the right side of a diff if the left side has another secret there.
inline constexpr char changedSecretMark[] = "‹changed›";

/// False if the value certainly has nothing to mask. Quick enough for the GUI thread.
[[nodiscard]] bool mayBeSecret(const QByteArray &value, const Encoding &encoding = {});
/// Whether `datum` is a Kubernetes Secret or contains one at any depth, as a list or a template can.
[[nodiscard]] bool holdsSecretObject(const Datum &datum);

/// Returns the object with masks, if the value is a Kubernetes Secret.
[[nodiscard]] std::optional<Datum> maskedSecret(const QByteArray &value, const Encoding &encoding = {},
                                                const DecodingLimits &limits = {});
/// Masks several versions of a value, if at least one is a Kubernetes Secret. An empty version becomes Null.
/// A version that is no Secret becomes a single mask, because it may be a damaged Secret.
[[nodiscard]] std::optional<std::vector<Datum>> maskedSecretVersions(const QByteArrayList &versions,
                                                                     const Encoding &encoding,
                                                                     const DecodingLimits &limits = {});
[[nodiscard]] bool isMask(const Datum &datum);
/// Whether two masks for the same field in maskedSecretVersions() hide different values.
[[nodiscard]] bool masksDiffer(const Datum &one, const Datum &other);

/// Returns textOfValue() with masks. A Kubernetes Secret is shown as YAML. The text is not editable.
[[nodiscard]] std::optional<ValueText> maskedValueText(const QByteArray &value,
                                                       const Encoding &encoding = {});
/// Returns readableDifference() with masks. A line whose hidden value differs counts as changed, and has the
/// changedSecretMark.
[[nodiscard]] std::optional<Difference> maskedValueDifference(const QByteArray &left, const QByteArray &right,
                                                              const Encoding &encoding = {});
/// Masks an existing diff of the pair's values. Its blocks stay, unless a side is a Kubernetes Secret.
[[nodiscard]] std::optional<Difference> maskedDifference(Difference difference, const ValuePair &pair);
/// Counts the masked secrets that differ between two versions of a value.
[[nodiscard]] qsizetype countChangedSecrets(const QByteArray &before, const QByteArray &after,
                                            const Encoding &encoding);

// The functions below do not look for Kubernetes Secrets.

/// Whether the decoded value has a secret by the encoding's rules, even if the user has turned masking off.
[[nodiscard]] bool hasSecretParts(const QByteArray &value, const Encoding &encoding);
/// Returns the text of a whole value with one mask for each secret part.
[[nodiscard]] QByteArray maskedText(const QByteArray &text, const Encoding &encoding);
/// Masks the secret parts of a decoded value, or of its field at `path`.
void maskFields(Datum &datum, const Encoding &encoding, const std::string &path = {});
/// Returns the path that the secret rules use for the member `name` of `map`, whose own path is `above`. In
/// `{name: PASSWORD, value: x}`, the path of `value` ends with PASSWORD.
[[nodiscard]] std::string secretPathOf(const Datum &map, const std::string &name, const std::string &above);
/// The encoding's secret rules; null if it has none, or if the user has turned masking off.
[[nodiscard]] const SecretRules *maskingRules(const Encoding &encoding);
/// Whether an edit of the encoding's key keeps masks; see KeptMasks.
[[nodiscard]] bool hasKeptMasks(const Encoding &encoding);
/// Whether such a mask covers a part of `text`. An edit can put one where no rule looks, as in a field's
/// name.
[[nodiscard]] bool isKeptSecret(const QByteArray &text, const Encoding &encoding);
/// Whether `value` has a secret that is masked only until its edit is saved.
[[nodiscard]] bool savingUncoversSecret(const QByteArray &value, const Encoding &encoding);
/// Removes the SecretRules, so that Kubernetes Secrets are always masked, and nothing else is.
[[nodiscard]] Encoding withoutSecretRules(Encoding encoding);

} // namespace etcdscope
