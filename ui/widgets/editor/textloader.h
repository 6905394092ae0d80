// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/slicer.h"
#include "core/values/content/textreader.h"

#include <QElapsedTimer>
#include <QObject>

#include <optional>

class QPlainTextEdit;

namespace etcdscope {

class LineEndings;

/// Appends a text to an editor's empty document in pieces, so that a large one does not block the event loop.
/// The cursor and the scroll position stay where the user has put them. The editor owns this object.
class TextLoader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TextLoader)

public:
    /// Both arguments are borrowed.
    TextLoader(QPlainTextEdit &editor, LineEndings &endings);

    /// Stops loading and forgets the text. The document stays as it is.
    void reset();
    /// Appends the first 64 KiB of `text`. Call loadRest() next.
    void loadFirstPiece(const QByteArray &text);
    /// Appends the rest in later turns of the event loop. If there is no rest, finished() comes at once.
    void loadRest();

    [[nodiscard]] bool isActive() const { return m_slicer.isActive(); }
    /// Whether a piece of the rest is being appended now, so that changes of text and cursor are not the
    /// user's.
    [[nodiscard]] bool isAppending() const { return m_isAppending; }
    [[nodiscard]] int percent() const;
    /// Describes the text once it is loaded. Its `text` is empty, because that is in the document.
    [[nodiscard]] const TextForm &form() const { return m_form; }

signals:
    /// percent() has changed. Emitted ten times a second.
    void progressed();
    /// The document has the whole text, is unmodified, and records undo steps.
    void finished();

private:
    [[nodiscard]] bool loadMore();
    void append(const TextForm &piece);
    void finish();

    QPlainTextEdit &m_editor;
    LineEndings &m_endings;
    TextForm m_form;
    std::optional<TextReader> m_reader;
    Slicer m_slicer;
    QElapsedTimer m_announced;
    bool m_isAppending = false;
};

} // namespace etcdscope
