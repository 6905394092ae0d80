// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/textconversion.h"

#include <QByteArray>

namespace etcdscope {

/// Does the same as toTextForm(), but in pieces, for values that are too large for one turn of the event
/// loop. The pieces together are the text of the whole value. Whether the text is exact is known at the end.
class TextReader final
{
public:
    explicit TextReader(QByteArray bytes);

    /// Returns the text of about `budget` more bytes, and of at least one. Lines end with '\n'.
    [[nodiscard]] TextForm next(qsizetype budget);
    [[nodiscard]] bool atEnd() const { return m_position == m_bytes.size(); }
    /// How many bytes were read so far.
    [[nodiscard]] qsizetype position() const { return m_position; }
    [[nodiscard]] qsizetype size() const { return m_bytes.size(); }

    /// The result for the pieces read so far. Its `text` and `endings` stay empty.
    [[nodiscard]] const TextForm &form() const { return m_form; }

private:
    void refuse(TextObstacle obstacle, qsizetype offset);

    QByteArray m_bytes;
    TextForm m_form;
    bool m_hasEnding = false;
    qsizetype m_position = 0;
};

} // namespace etcdscope
