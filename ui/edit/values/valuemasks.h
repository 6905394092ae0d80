// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>

#include <optional>

namespace etcdscope {

class CodeEditor;
class ValueDocument;

/// Decides whether the secrets of an editor's value are masked. It tells the two text views what to mask. The
/// hex, image and JWT views cannot mask a secret, so it fills a cover, which replaces them with a single
/// mask. The value editor owns it.
class ValueMasks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueMasks)

public:
    enum class Mode {
        Off, ///< this editor does not look for secrets
        Masked,
        Revealed, ///< the user has asked to see all secrets of this value
    };

    /// All references are borrowed. `text` shows the document's bytes, and `reader` their decoded text.
    ValueMasks(const ValueDocument &document, CodeEditor &text, CodeEditor &reader, CodeEditor &cover,
               QObject *parent);

    /// Off at first. A change reaches the views with updateFinders() or reapply().
    [[nodiscard]] Mode mode() const { return m_mode; }
    /// Goes from Off to Masked. Nothing leads back to Off.
    void enable();
    /// Switches between Masked and Revealed. Does nothing while Off.
    void setRevealed(bool isRevealed);

    /// Tells both text views which secrets to mask. Call it for a new value or rules, before a view is
    /// filled.
    void updateFinders();
    /// Like updateFinders(), and also masks or reveals the texts that the views have now.
    void reapply();
    /// Whether a secret was revealed in a text view, or may have been typed there.
    [[nodiscard]] bool mayShowSecrets() const;

    /// Call it before showing a view that cannot mask. Returns whether the cover must be shown instead: if
    /// the value has a secret, or while that is not known. A large value is checked on a worker, but only if
    /// `isFormatKnown`; checked() follows.
    [[nodiscard]] bool fillCover(bool isFormatKnown);
    /// Whether the value has neither been checked for the cover, nor is being checked.
    [[nodiscard]] bool isUnchecked() const { return !m_hasSecret && !m_findingSecrets.isActive(); }

signals:
    /// A worker has found out whether the value has a secret. Call fillCover() again.
    void checked();

private:
    const ValueDocument &m_document;
    CodeEditor &m_text;
    CodeEditor &m_reader;
    CodeEditor &m_cover;
    Mode m_mode = Mode::Off;
    std::optional<bool> m_hasSecret;
    Call<void> m_findingSecrets;
};

} // namespace etcdscope
