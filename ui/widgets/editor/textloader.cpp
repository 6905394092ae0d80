// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/textloader.h"

#include "ui/widgets/editor/lineendings.h"

#include <QAbstractTextDocumentLayout>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSignalBlocker>

namespace etcdscope {

namespace {

constexpr qsizetype firstPiece = 64 * 1024;  // bytes; some 8 ms
constexpr qsizetype furtherPiece = 4 * 1024; // well below what the slicer gives a turn
constexpr int announcements = 100;           // milliseconds between two of progressed()

} // namespace

TextLoader::TextLoader(QPlainTextEdit &editor, LineEndings &endings)
    : m_editor(editor)
    , m_endings(endings)
{
    connect(&m_slicer, &Slicer::finished, this, &TextLoader::finish);
}

void TextLoader::reset()
{
    m_slicer.cancel();
    m_reader.reset();
    m_form = {};
    m_endings.setLoaded(m_form);
}

void TextLoader::loadFirstPiece(const QByteArray &text)
{
    m_reader.emplace(text);
    append(m_reader->next(firstPiece));
}

void TextLoader::loadRest()
{
    if (m_reader->atEnd())
        return finish();
    m_announced.start();
    m_slicer.start([this] { return loadMore(); });
}

int TextLoader::percent() const
{
    return m_reader && m_reader->size() > 0 ? int(100 * m_reader->position() / m_reader->size()) : 100;
}

bool TextLoader::loadMore()
{
    m_isAppending = true;
    const int keptPosition = m_editor.textCursor().position();
    const int keptAnchor = m_editor.textCursor().anchor();
    const int keptScroll = m_editor.verticalScrollBar()->value();
    {
        // What comes is below what is seen: nothing of it has to be painted, and the scroll bar can wait.
        const QSignalBlocker quiet(m_editor.document()->documentLayout());
        append(m_reader->next(furtherPiece));
    }
    // A cursor at the end moves along with what comes there.
    if (m_editor.textCursor().position() != keptPosition || m_editor.textCursor().anchor() != keptAnchor) {
        QTextCursor cursor = m_editor.textCursor();
        cursor.setPosition(keptAnchor);
        cursor.setPosition(keptPosition, QTextCursor::KeepAnchor);
        m_editor.setTextCursor(cursor);
        m_editor.verticalScrollBar()->setValue(keptScroll);
    }
    m_isAppending = false;
    if (m_announced.hasExpired(announcements)) {
        m_announced.start();
        QAbstractTextDocumentLayout *const layout = m_editor.document()->documentLayout();
        emit layout->documentSizeChanged(layout->documentSize());
        emit progressed();
    }
    return !m_reader->atEnd();
}

void TextLoader::append(const TextForm &piece)
{
    m_endings.setLoaded(m_reader->form());
    QTextCursor end(m_editor.document());
    end.setPosition(m_editor.document()->characterCount() - 1); // to move there would lay out the last block
    m_endings.insertLines(end, piece);
}

void TextLoader::finish()
{
    m_form = m_reader->form();
    m_reader.reset();
    QAbstractTextDocumentLayout *const layout = m_editor.document()->documentLayout();
    emit layout->documentSizeChanged(layout->documentSize());
    m_editor.setUndoRedoEnabled(true);
    m_editor.document()->setModified(false);
    emit finished();
}

} // namespace etcdscope
