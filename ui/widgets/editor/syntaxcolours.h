// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/configline.h"
#include "core/values/content/encoding.h"

#include <QTextCharFormat>
#include <QTextLayout>

namespace etcdscope {

/// Colours the lines of a text in any TextSyntax, one at a time. The editor asks only for the lines
/// that it paints. A QSyntaxHighlighter would lay out every line of the document, which takes seconds and
/// hundreds of MiB for 10 MiB. Lines of more than 10,000 characters are not coloured.
class SyntaxColours final
{
public:
    static constexpr qsizetype longestLine = 10'000;

    void setPalette(const QPalette &palette);
    [[nodiscard]] QList<QTextLayout::FormatRange> ofLine(const QString &text, TextSyntax syntax,
                                                         ConfigState before = {}) const;

private:
    QTextCharFormat m_name;
    QTextCharFormat m_string;
    QTextCharFormat m_number;
    QTextCharFormat m_literal;
    QTextCharFormat m_punctuation;
    QTextCharFormat m_invalid;
};

} // namespace etcdscope
