// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/base/severity.h"

#include <QString>

#include <optional>

namespace etcdscope {

enum class V2Hazard;

/// Returns one sentence for the user that says what went wrong, withRawError() where that says more. Never
/// empty.
[[nodiscard]] QString errorSentence(const Error &error);

/// Quotes the untranslated words of a server or of the system after a finished sentence, never inside it:
/// The cluster cannot be reached. Error: “Connection refused”. `raw` may be empty.
[[nodiscard]] QString withRawError(const QString &sentence, const QString &raw);

/// Returns one sentence that says what the user can do; empty when there is no advice.
[[nodiscard]] QString errorRemedy(const Error &error);

/// Says that the file at `path` could not be written, and why.
[[nodiscard]] QString fileNotWrittenText(const QString &path, const Error &error);

/// Says why v2 entries are refused; empty for V2Hazard::None.
[[nodiscard]] QString v2HazardText(V2Hazard hazard);

/// Returns errorSentence() and errorRemedy(), with a space between.
[[nodiscard]] QString errorText(const Error &error);

/// Whether the user has declined the question about Kubernetes objects. That is a choice, not a failure.
[[nodiscard]] bool isDeclined(const Error &error);
/// Returns the message for a write that has not happened: "Nothing was written." and why.
[[nodiscard]] QString notWrittenText(const Error &error);
/// Returns Information if the write isDeclined(), else `ofFailure`.
[[nodiscard]] Severity severityOf(const std::optional<Error> &error, Severity ofFailure = Severity::Critical);

/// As errorText(), for a call that administers the cluster.
[[nodiscard]] QString changeFailureText(const Error &error);
/// Returns the advice for a server that redirects requests to another address.
[[nodiscard]] QString redirectRemedy();

/// Explains why keys are read again every few seconds instead of being live, and what the user can do.
[[nodiscard]] QString heldBackText();

/// Say what is wrong with a certificate or a port, and what the user can do. Empty when the cause does not
/// say.
[[nodiscard]] QString tlsSentence(TlsCause cause);
[[nodiscard]] QString tlsRemedy(TlsCause cause);

/// A sentence for a server that has accepted the connection and then stayed silent; empty for other errors.
[[nodiscard]] QString lostQuorumHint(const Error &error);

} // namespace etcdscope
