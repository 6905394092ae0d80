// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <vector>

namespace etcdscope {

enum class LineEnding {
    Lf, ///< also for a value without line endings
    CrLf,
    Cr,
};

/// Why a value cannot be edited as text: saving it would change bytes that the user did not touch.
enum class TextObstacle {
    None,
    InvalidUtf8,
    ReservedCharacter, ///< U+2029, U+FDD0 or U+FDD1, which QTextDocument takes for the end of a paragraph
};

/// A value as text for an editor. Every line ends with '\n', whatever line ending the value has.
struct TextForm
{
    QString text;
    LineEnding ending = LineEnding::Lf; ///< of the first line
    bool isMixed = false;               ///< another line has another one
    std::vector<LineEnding> endings;    ///< of every line if they are mixed, else empty
    /// toBytes(text, ending, endings) gives the original bytes, even after the text was in a QTextDocument.
    bool exact = true;
    TextObstacle obstacle = TextObstacle::None; ///< the first reason why `exact` is false
    qsizetype obstacleOffset = -1;              ///< where the obstacle is, in bytes
};

/// Converts a value to text. The text can always be shown, but may be edited only if it is exact. A byte
/// order mark, NUL and all other control characters are kept. Takes about 2 ms for 1 MiB; for longer values,
/// pass a prefix or use a worker thread.
[[nodiscard]] TextForm toTextForm(const QByteArray &bytes);

/// Replaces the first '\n' by the first of `endings`, and so on. All further ones become `ending`.
[[nodiscard]] QString withLineEnding(QString text, LineEnding ending,
                                     const std::vector<LineEnding> &endings = {});

/// The same, as UTF-8.
[[nodiscard]] QByteArray toBytes(const QString &text, LineEnding ending,
                                 const std::vector<LineEnding> &endings = {});

/// "LF", "CRLF" or "CR".
[[nodiscard]] QString lineEndingName(LineEnding ending);

/// Converts the text of QTextDocument::toRawText(), which ends a block with U+2029, to text with '\n'.
/// toPlainText() cannot be used instead: it turns U+00A0 into a space and U+2028 into '\n'.
[[nodiscard]] QString fromDocumentText(QString rawText);

/// Returns the longest prefix of at most `limit` bytes that does not split a UTF-8 sequence. Bytes that are
/// not UTF-8 may be split anywhere.
[[nodiscard]] QByteArrayView utf8Prefix(QByteArrayView bytes, qsizetype limit);

} // namespace etcdscope
