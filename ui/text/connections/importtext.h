// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profileimport.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

constexpr qsizetype maxReadAtOnce = 4'096; ///< characters; a longer text is read on a worker

// These functions describe the result of parsing pasted text. They never include a password or a token.

[[nodiscard]] QString importNoteText(const ProfileImport::Note &note);
/// Lists the supported kinds of text. Empty unless the import's only note is NothingFound.
[[nodiscard]] QString readableKindsText(const ProfileImport &read);
/// Says that no endpoint was found. Empty if there is one, if nothing was found, or if a note explains it.
[[nodiscard]] QString noEndpointText(const ProfileImport &read);

/// The settings that were found, the notes, and what was not used. The list of unused words is cut after
/// about `maxUnused` characters.
[[nodiscard]] QStringList importLines(const ProfileImport &read, qsizetype maxUnused);
/// The list of unused words for a tooltip, with a higher limit. Empty if importLines() has them all.
[[nodiscard]] QString allUnusedText(const ProfileImport &read, qsizetype maxUnused);

} // namespace etcdscope
