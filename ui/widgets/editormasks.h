// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/values/secretfinder.h"
#include "core/values/textmasks.h"

#include <QMimeData>
#include <QPointer>
#include <QTimer>

#include <optional>

namespace etcdscope {

class CodeEditor;

/// Masks the secrets in a CodeEditor, which owns it. The document has the characters of TextMasks, and every
/// text leaves the editor through that table. Secrets are looked for when a text is set, and not while the
/// user types, so nothing vanishes under the cursor. MaskView paints the masks.
///
/// Copy and Cut give the real text and say so. Pasted into any CodeEditor, it has its masks again. The
/// primary selection and a drag offer other programs nothing if they have a mask.
class EditorMasks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EditorMasks)

public:
    explicit EditorMasks(CodeEditor &editor);

    /// Counts for the next text, and for update(). Without a finder, nothing is masked.
    void setFinder(const std::optional<SecretFinder> &finder) { m_finder = finder; }
    /// Masks what the finder finds in the present text, and shows the rest. While the secret rules are the
    /// same, a mask stays even if an edit has hidden it from the finder. The bytes stay, and so do the steps
    /// of undo, unless the text has to be loaded again.
    void update();
    /// Shows the secret of the mask at this position of a QTextCursor. Undo masks it again.
    void showSecretAt(int position);
    /// Changes the text to these bytes as one step of undo, and touches only what differs.
    void edit(const QByteArray &bytes);

    [[nodiscard]] const TextMasks &table() const { return m_table; }
    /// Reads the whole document.
    [[nodiscard]] bool hasMasks() const;
    /// Whether a secret has been shown since the text was masked.
    [[nodiscard]] bool showsSecrets() const { return m_showsSecrets; }
    /// The same, but also true if the user may have typed one.
    [[nodiscard]] bool mayShowSecrets() const { return m_showsSecrets || m_isEdited; }
    /// Whether an edit has left a mask where the finder sees no secret. Known when typing pauses.
    [[nodiscard]] bool hasUnrecognizedMask() const { return m_hasUnrecognizedMask; }
    /// The positions from the first to behind the last mask of the secret at `position`.
    [[nodiscard]] std::pair<int, int> secretAround(int position) const;
    /// Null if no mask begins at this position.
    [[nodiscard]] const TextMasks::Mask *maskAt(int position) const;

signals:
    /// The user wants to see all secrets, or none. The owner sets the finder and calls update().
    void showAllRequested(bool shows);
    /// Masks have come or gone, and the bytes are the same.
    void changed();
    /// hasUnrecognizedMask() has changed.
    void recognitionChanged();

private:
    friend class CodeEditor;

    void load(const QByteArray &bytes);
    [[nodiscard]] bool isLoading() const { return m_loading.isActive(); }
    [[nodiscard]] QByteArray hideSecrets(const QByteArray &bytes);
    void checkRecognition();
    [[nodiscard]] QMimeData *newMimeData(const QString &selected);
    [[nodiscard]] static std::optional<UnmaskedText> copiedTextOf(const QMimeData &data);
    void addTextToClipboard();

    CodeEditor &m_editor;
    std::optional<SecretFinder> m_finder;
    std::shared_ptr<const SecretRules> m_appliedRules; // those of the last load() or update()
    TextMasks m_table;
    Call<void> m_loading;
    Call<void> m_updating;
    Call<void> m_checking;
    QTimer m_pause;                // until checkRecognition()
    QPointer<QMimeData> m_offered; // the last result of newMimeData() that has no text
    bool m_showsSecrets = false;
    bool m_isEdited = false;
    bool m_hasUnrecognizedMask = false;
};

} // namespace etcdscope
