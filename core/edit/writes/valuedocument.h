// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/decodingerror.h"
#include "core/values/content/secrets/secretfinder.h"
#include "core/values/content/valuedetector.h"
#include "core/values/content/viewers/richcontent.h"
#include "core/values/validation/validator.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// A value that is being edited: its bytes with their earlier states, its format, its masks and its problems.
/// ValueEditor shows it, and runs what takes long on workers.
class ValueDocument final
{
public:
    /// Above this size in bytes, work on the whole value takes milliseconds and waits for a pause in typing.
    static constexpr qsizetype maxQuickSize = qsizetype(64) * 1024;

    // The bytes.

    [[nodiscard]] const QByteArray &bytes() const { return m_bytes; }
    /// Takes another state of the value that was not typed, and so ends isBlocked().
    void setBytes(const QByteArray &bytes);
    /// Takes a typed edit. Without `bytes`, the typed text cannot be encoded because of `error`.
    void edit(const std::optional<QByteArray> &bytes, const std::optional<DecodingError> &error = {});
    /// The value as it is saved; bytes() until setSaved() is called.
    [[nodiscard]] const QByteArray &saved() const { return m_saved ? *m_saved : m_bytes; }
    /// Returns whether saved() has changed.
    bool setSaved(const QByteArray &bytes);
    /// Whether the typed text cannot be encoded. Then bytes() is the last text that could.
    [[nodiscard]] bool isBlocked() const { return m_blockingError.has_value(); }
    [[nodiscard]] const std::optional<DecodingError> &blockingError() const { return m_blockingError; }
    void unblock() { m_blockingError.reset(); }
    /// An object of a Kubernetes API server is locked until the user asks to edit it.
    [[nodiscard]] bool isLocked() const { return m_isOwned && !m_isUnlocked; }
    void unlock() { m_isUnlocked = true; }

    // Undo and redo of whole values. A view has its own steps for typing. Undo ends at saved().

    [[nodiscard]] bool hasUndoStep() const { return !m_earlier.empty(); }
    [[nodiscard]] bool canUndo() const { return hasUndoStep() || saved() != m_bytes; }
    [[nodiscard]] bool canRedo() const { return !m_later.empty(); }
    void addUndoStep(const QByteArray &bytes) { m_earlier.push_back(bytes); }
    /// Call it before bytes() is replaced by an edit.
    void beginReplacement();
    /// These return the bytes to show next, and remember bytes() for the way back.
    [[nodiscard]] QByteArray takeUndoStep();
    [[nodiscard]] QByteArray takeRedoStep();
    void forgetRedoSteps() { m_later.clear(); }
    void forgetSteps();

    // The format.

    /// As the user or a rule has chosen it, with the key and the secret rules.
    [[nodiscard]] const Encoding &chosenEncoding() const { return m_chosen; }
    void chooseEncoding(const Encoding &encoding) { m_chosen = encoding; }
    /// As chosen, or else as detected. Automatic while it is not known.
    [[nodiscard]] const Encoding &encoding() const { return m_encoding; }
    void setDetectedEncoding(const Encoding &encoding) { m_encoding = encoding; }
    /// Like encoding(), but a chosen character set counts before the format in it is detected.
    [[nodiscard]] const Encoding &expectedEncoding() const;
    /// The encoding of the formatted view. A text without a format is tried as JSON, to say where it fails.
    [[nodiscard]] Encoding formattedEncoding() const;
    /// Whether nothing but a character set stands between the bytes and their text.
    [[nodiscard]] bool isRecoded() const;
    [[nodiscard]] const Detection &detection() const { return m_detection; }
    /// An image, a certificate or a JWT, unless the user has chosen a format.
    [[nodiscard]] RichContent richContent() const;

    // The masks.

    /// Finds the secrets in bytes(), or in the text that is decoded from them.
    [[nodiscard]] SecretFinder secretFinder(bool ofDecodedText) const;
    /// Keeps the masks of an edited text; see KeptMasks. `encoded` has its bytes if it is a decoded text.
    void keepMasks(const UnmaskedText &text, TextSyntax syntax,
                   const std::optional<QByteArray> &encoded = {}) const;

    // The problems.

    /// Validates the value as that of a new key from now on. `ofRule` comes from FormatRules::ruleOf().
    void setNewKey(const Encoding &ofRule) { m_newKey = ofRule; }
    [[nodiscard]] const QByteArray &key() const { return m_newKey ? m_newKey->key : m_chosen.key; }
    [[nodiscard]] Validation validation() const;
    void setValidationResult(const ValidationResult &result) { m_found = result.problems; }
    /// What to list below the value.
    [[nodiscard]] Problems problems() const;

    /// Starts over with the value of another key. setNewKey() stays in effect.
    void open(const QByteArray &bytes, const Encoding &encoding);

private:
    void rememberForUndo();
    void updateOwnership();

    QByteArray m_bytes;
    std::optional<QByteArray> m_saved;
    std::vector<QByteArray> m_earlier; // the next one to bring back is last
    std::vector<QByteArray> m_later;
    Encoding m_chosen;
    Encoding m_encoding;
    std::optional<Encoding> m_newKey;
    Detection m_detection;
    RichContent m_content = RichContent::None;
    Problems m_found;
    std::optional<DecodingError> m_blockingError;
    bool m_isOwned = false;
    bool m_isUnlocked = false;
};

/// Whether the encoding reads a value as bare text or bare bytes.
[[nodiscard]] bool hasNoFormat(const Encoding &encoding);

} // namespace etcdscope
