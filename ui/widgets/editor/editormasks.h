// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/content/secrets/secretfinder.h"
#include "core/values/content/secrets/textmasks.h"

#include <QMimeData>
#include <QPointer>
#include <QTimer>

#include <optional>

namespace etcdscope {

class CodeEditor;

/// Masks the secrets in a CodeEditor, which owns it. The document has a placeholder character for each
/// secret, and table() restores the secrets in all text that leaves the editor. Secrets are detected when a
/// text is set or pasted among masks, not while the user types, so nothing vanishes under the cursor.
/// MaskView paints the masks.
///
/// Copy and Cut give the real text and say so. Pasting it into any CodeEditor masks it again. A primary
/// selection or a drag that contains a mask offers no text to other programs.
class EditorMasks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EditorMasks)

public:
    explicit EditorMasks(CodeEditor &editor);

    /// Takes effect with the next text or the next reapplyMasks(). Without a finder, nothing is masked.
    void setFinder(const std::optional<SecretFinder> &finder) { m_finder = finder; }
    [[nodiscard]] const std::optional<SecretFinder> &finder() const { return m_finder; }
    /// Masks the secrets that the finder detects in the current text, and reveals all others. The
    /// value's bytes do not change. The undo history is kept, unless the text has to be reloaded.
    void reapplyMasks();
    /// Reveals the secret of the mask at this document position. Undo masks it again.
    void showSecretAt(int position);
    /// Copies what an application reads for the secret at `position`, or else for the field there. See
    /// fieldValuesAt().
    void copyValueAt(int position, bool onlySecret);
    /// Changes the text to these bytes as one step of undo, and touches only what differs.
    void edit(const QByteArray &bytes);

    [[nodiscard]] const TextMasks &table() const { return m_table; }
    /// Whether the document still contains a mask. Slow: it reads the whole document.
    [[nodiscard]] bool hasMasks() const;
    /// Whether a secret has been shown since the text was masked.
    [[nodiscard]] bool showsSecrets() const { return m_showsSecrets; }
    /// Like showsSecrets(), but also true after any edit, because the user may have typed a secret.
    [[nodiscard]] bool mayShowSecrets() const { return m_showsSecrets || m_isEdited; }
    /// Whether an edit has left a mask where the finder detects no secret. Updated when typing pauses.
    [[nodiscard]] bool hasUnrecognizedMask() const { return m_hasUnrecognizedMask; }
    /// The range [first, end) of all masks of the secret at `position`. A secret has one mask per line.
    [[nodiscard]] std::pair<int, int> secretAround(int position) const;
    [[nodiscard]] const TextMasks::Mask *maskAt(int position) const;

signals:
    /// The user wants to reveal or hide all secrets. The receiver calls setFinder() and reapplyMasks().
    void showAllRequested(bool shows);
    /// Secrets were masked or revealed. The value's bytes have not changed.
    void changed();
    void hasUnrecognizedMaskChanged();
    /// CodeEditor::paste() was called while the whole text is one mask. The receiver replaces the value.
    void replacementPasted(const QByteArray &text);

private:
    friend class CodeEditor;

    void loadAndMaskText(const QByteArray &bytes);
    [[nodiscard]] bool isLoading() const { return m_loading.isActive(); }
    [[nodiscard]] QByteArray hideSecrets(const QByteArray &bytes);
    [[nodiscard]] QByteArray hidePasted(UnmaskedText pasted);
    void checkForUnrecognizedMasks();
    [[nodiscard]] QMimeData *newMimeData(const QString &selected);
    [[nodiscard]] static std::optional<UnmaskedText> copiedTextOf(const QMimeData &data);
    void addTextToClipboard();
    void copyText(const UnmaskedText &text);

    CodeEditor &m_editor;
    std::optional<SecretFinder> m_finder;
    TextMasks m_table;
    Call<void> m_loading;
    Call<void> m_updating;
    Call<void> m_checking;
    Call<void> m_copying;
    QTimer m_pause;
    QPointer<QMimeData> m_offered; // the last result of newMimeData() whose text was withheld
    bool m_showsSecrets = false;
    bool m_isEdited = false;
    bool m_hasUnrecognizedMask = false;
};

} // namespace etcdscope
