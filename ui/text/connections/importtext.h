// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/profileimport.h"

#include <QString>
#include <QStringList>

namespace etcdscope {

constexpr qsizetype maxReadAtOnce = 4'096; ///< characters; a longer text is read on a worker

// What a pasted text has given, in words. None of them is a password or a token.

[[nodiscard]] QString importNoteText(const ProfileImport::Note &note);
/// Which kinds of text can be read; empty unless nothing was found and no note says why.
[[nodiscard]] QString readableKindsText(const ProfileImport &read);
/// That the settings lack an endpoint; empty if they have one, or if a note says why not.
[[nodiscard]] QString noEndpointText(const ProfileImport &read);

/// The settings that were found, the notes, and what was not used. The list of unused words is cut after
/// about `maxUnused` characters.
[[nodiscard]] QStringList importLines(const ProfileImport &read, qsizetype maxUnused);
/// All unused words, for a tooltip; empty if importLines() has them all.
[[nodiscard]] QString allUnusedText(const ProfileImport &read, qsizetype maxUnused);

} // namespace etcdscope
