// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/jsonscanner.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

enum class JsonLayout {
    Indented, ///< a line for each member or element, two spaces a level (up to 64), closed `{}` and `[]`
    Minified, ///< no white space between tokens
};

/// Writes a JSON text with other white space. Every token stays byte for byte as it was. The work is done in
/// bounded steps: give `[&] { return rewriter.step(32 * 1024); }` to a Slicer, or loop on a worker.
class JsonRewriter final
{
public:
    JsonRewriter(QByteArray bytes, JsonLayout layout);

    /// Reads about `budget` more bytes, in whole tokens. Returns true while there is more to do.
    [[nodiscard]] bool step(qsizetype budget);

    /// Why there is no result; to be asked when step() has returned false.
    [[nodiscard]] const std::optional<DecodingError> &error() const { return m_error; }
    /// The new text when step() has returned false and there is no error.
    [[nodiscard]] const QByteArray &result() const { return m_result; }
    [[nodiscard]] qsizetype position() const { return m_scanner.position(); }

private:
    void write();
    void breakLine();

    JsonScanner m_scanner;
    QByteArray m_result;
    std::optional<DecodingError> m_error;
    qsizetype m_limit;
    qsizetype m_stepEnd = 0;
    JsonLayout m_layout;
    JsonTokenType m_previous = JsonTokenType::Colon;
};

} // namespace etcdscope
