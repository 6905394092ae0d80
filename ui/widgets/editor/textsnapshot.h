// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/secrets/textmasks.h"
#include "core/values/content/textconversion.h"

#include <QByteArray>
#include <QString>

#include <vector>

namespace etcdscope {

struct TextReplacement;

/// The editor's text at one moment. It can be converted to bytes or searched on any thread.
struct TextSnapshot
{
    QString raw;                 ///< QTextDocument::toRawText()
    std::vector<int> softStarts; ///< SoftBreaks::starts()
    LineEnding ending = LineEnding::Lf;
    std::vector<LineEnding> endings = {}; ///< of every line if they are mixed
    TextMasks masks = {};

    /// Returns the text as it is shown, with its masks. Lines end with '\n', and there are no soft breaks.
    [[nodiscard]] QString text() const;
    /// With the secrets in place of their masks.
    [[nodiscard]] QByteArray bytes() const;
    /// Like text(), with the secrets in place of their masks, and where those are. Empty if there is no mask.
    [[nodiscard]] UnmaskedText unmasked() const
    {
        return masks.isEmpty() ? UnmaskedText() : masks.restore(text().toUtf8());
    }
    /// Converts ascending positions in text() to positions of QTextCursor.
    void mapToDocument(std::vector<TextReplacement> &matches) const;
};

} // namespace etcdscope
