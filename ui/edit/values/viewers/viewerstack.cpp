// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewers/viewerstack.h"

#include "core/edit/writes/valuedocument.h"
#include "core/values/content/syntaxdetection.h"
#include "ui/edit/values/valuefinder.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewers/credentialview.h"
#include "ui/edit/values/viewers/hexinspector.h"
#include "ui/edit/values/viewers/imageview.h"
#include "ui/edit/values/viewers/viewer.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/hex/hexview.h"

#include <optional>

namespace etcdscope {

namespace {

/// Shows the bytes as text. It is also the base of the other viewers that have a text.
class TextViewer : public Viewer
{
public:
    TextViewer(const ValueDocument &document, CodeEditor &text)
        : m_document(document)
        , m_text(text)
    {
    }

    QWidget *widget() const override { return &m_text; }
    void fill(const Encoding &, NestedJson) override { m_text.updateBytes(m_document.bytes()); }
    void searchWith(ValueFinder &finder) const override { finder.lookIn(&m_text); }
    bool needsCover() const override { return false; }
    bool onlyReads() const override { return false; }
    bool canUndo() const override { return m_text.document()->isUndoAvailable(); }
    bool canRedo() const override { return m_text.document()->isRedoAvailable(); }
    void redo() override { m_text.document()->redo(); }

    std::function<TypedEdit()> editReader() const override
    {
        const bool needsText = !m_text.masks().table().isEmpty() || m_text.isModified();
        return [document = m_document, text = needsText ? m_text.snapshot() : TextSnapshot(),
                syntax = m_text.syntax(),
                // All undone: the very bytes that were given, which others share.
                unedited = m_text.isModified() ? std::nullopt : std::optional(m_text.bytes())] {
            TypedEdit edit{unedited ? *unedited : text.bytes()};
            document.keepMasks(text.unmasked(), syntax);
            return edit;
        };
    }

protected:
    const ValueDocument &valueDocument() const { return m_document; }

private:
    const ValueDocument &m_document;
    CodeEditor &m_text;
};

class DecodedViewer final : public TextViewer
{
public:
    DecodedViewer(const ValueDocument &document, ValueReader &reader)
        : TextViewer(document, reader)
        , m_reader(reader)
    {
    }

    bool onlyReads() const override { return !m_reader.isEditable(); }

    void fill(const Encoding &encoding, NestedJson nested) override
    {
        m_reader.decode(valueDocument().bytes(), encoding, nested);
    }

    std::function<TypedEdit()> editReader() const override
    {
        return [document = valueDocument(), encode = m_reader.encoder(),
                text = m_reader.masks().table().isEmpty() ? TextSnapshot() : m_reader.snapshot(),
                syntax = m_reader.syntax()] {
            TypedEdit edit = encode();
            document.keepMasks(text.unmasked(), syntax, edit.bytes);
            return edit;
        };
    }

private:
    ValueReader &m_reader;
};

/// Shows an image, a certificate or a JWT.
class RichViewer final : public TextViewer
{
public:
    RichViewer(const ValueDocument &document, CredentialView &credential, ImageView &image)
        : TextViewer(document, credential)
        , m_credential(credential)
        , m_image(image)
    {
    }

    QWidget *widget() const override { return isImage() ? &m_image : TextViewer::widget(); }
    // The certificate view may stay visible, because it never shows a private key.
    bool needsCover() const override { return valueDocument().richContent() != RichContent::Certificate; }
    bool onlyReads() const override { return true; }

    void fill(const Encoding &, NestedJson) override
    {
        if (isImage())
            m_image.decodeAndShow(valueDocument().bytes());
        else
            m_credential.showValue(valueDocument().bytes(), valueDocument().richContent());
    }

    std::function<TypedEdit()> editReader() const override
    {
        return [bytes = valueDocument().bytes()] { return TypedEdit{bytes}; };
    }

private:
    bool isImage() const { return valueDocument().richContent() == RichContent::Image; }

    CredentialView &m_credential;
    ImageView &m_image;
};

class HexViewer final : public Viewer
{
public:
    HexViewer(const ValueDocument &document, HexView &hex, HexInspector &inspector)
        : m_document(document)
        , m_hex(hex)
        , m_inspector(inspector)
    {
    }

    QWidget *widget() const override { return &m_hex; }
    void searchWith(ValueFinder &finder) const override { finder.lookIn(&m_hex); }
    bool needsCover() const override { return true; }
    bool onlyReads() const override { return false; }
    bool canUndo() const override { return m_hex.canUndo(); }
    bool canRedo() const override { return m_hex.canRedo(); }
    void redo() override { m_hex.redo(); }

    void fill(const Encoding &, NestedJson) override
    {
        const qsizetype cursor = m_hex.cursorOffset();
        m_hex.setData(m_document.bytes());
        m_hex.select(cursor, cursor);
        m_inspector.refresh();
    }

    std::function<TypedEdit()> editReader() const override
    {
        return [bytes = m_hex.data()] { return TypedEdit{bytes}; };
    }

private:
    const ValueDocument &m_document;
    HexView &m_hex;
    HexInspector &m_inspector;
};

} // namespace

ViewerStack::ViewerStack(const QString &name, const ValueDocument &document, QWidget *parent)
    : QStackedWidget(parent)
    , m_document(document)
    , m_text(new CodeEditor(parent))
    , m_reader(new ValueReader(parent))
    , m_credential(new CredentialView(parent))
    , m_image(new ImageView(parent))
    , m_hex(new HexView(parent))
    , m_cover(new CodeEditor(parent))
    , m_inspector(new HexInspector(*m_hex, name + QLatin1String("Inspector"), parent))
    , m_textViewer(std::make_unique<TextViewer>(document, *m_text))
    , m_decodedViewer(std::make_unique<DecodedViewer>(document, *m_reader))
    , m_richViewer(std::make_unique<RichViewer>(document, *m_credential, *m_image))
    , m_hexViewer(std::make_unique<HexViewer>(document, *m_hex, *m_inspector))
{
    m_text->setObjectName(name + QLatin1String("Text"));
    m_text->setAccessibleName(tr("Value as text"));
    m_reader->setObjectName(name + QLatin1String("Reader"));
    m_credential->setObjectName(name + QLatin1String("Credential"));
    m_image->setObjectName(name + QLatin1String("Image"));
    m_hex->setObjectName(name + QLatin1String("Hex"));
    m_cover->setObjectName(name + QLatin1String("Cover"));
    m_cover->setAccessibleName(tr("Masked value"));
    for (QAbstractScrollArea *const viewer :
         std::initializer_list<QAbstractScrollArea *>{m_text, m_reader, m_credential, m_hex, m_cover}) {
        addWidget(viewer);
        viewer->setFrameShape(QFrame::NoFrame);
        viewer->setAcceptDrops(true);
    }
    addWidget(m_image);
    m_image->setAcceptDrops(true);
    m_image->setProperty("readOnly", true); // see installReadOnlyHint()
}

ViewerStack::~ViewerStack() = default;

void ViewerStack::installViewerFilter(QObject &filter)
{
    for (int i = 0; i < count(); ++i) {
        widget(i)->installEventFilter(&filter);
        if (const auto *const area = qobject_cast<QAbstractScrollArea *>(widget(i)))
            area->viewport()->installEventFilter(&filter);
    }
}

Viewer &ViewerStack::viewer() const
{
    if (m_chosen.decodes())
        return *m_decodedViewer;
    if (m_chosen.isRich())
        return *m_richViewer;
    return m_chosen.id == hexViewer ? *m_hexViewer : *m_textViewer;
}

void ViewerStack::showChosen(bool isCovered)
{
    // The note of a credential is shown below the cover too.
    if (!isFilled(m_chosen.id) && (!isCovered || m_chosen.isRich())) {
        m_filled.insert(m_chosen.id);
        if (m_chosen.decodes()) // the two share a widget
            m_filled.remove(m_chosen.id == decodedViewer ? recodedViewer : decodedViewer);
        viewer().fill(readerEncoding(), m_nestedJson);
    }
    setCurrentWidget(isCovered ? m_cover : viewer().widget());
}

void ViewerStack::setEditable(bool editable)
{
    m_editable = editable;
    if (editable) { // for good: the user may go on typing while the value is saved or decoded
        m_text->indentWithTab();
        m_reader->indentWithTab();
        captureTab(*m_hex);
    }
    m_text->setEditable(editable && !m_document.isLocked());
    m_reader->setMayEdit(editable && !m_document.isLocked());
    m_hex->setReadOnly(!editable || m_document.isLocked());
}

Encoding ViewerStack::readerEncoding() const
{
    const Encoding used = m_chosen.id == recodedViewer
                              ? Encoding{"text", m_document.expectedEncoding().wrappers}
                              : m_document.formattedEncoding();
    return used.withKeysOf(m_document.chosenEncoding());
}

void ViewerStack::updateSyntax(TextSyntax checked)
{
    const bool isInReader = m_chosen.id == recodedViewer;
    CodeEditor *const text = isInReader ? m_reader : m_text;
    const Encoding used =
        isInReader ? withCharset(m_document.encoding(), Charset::Utf8) : m_document.encoding();
    const bool isJson = used.isBare("json") || m_document.detection().format == ValueFormat::Json;
    TextSyntax syntax = used.isBare("yaml") ? TextSyntax::Yaml
                        : isJson            ? TextSyntax::Json
                                            : TextSyntax::Plain;
    if (m_document.chosenEncoding().format != "yaml")
        syntax = detectSyntax(m_document.chosenEncoding().key,
                              isInReader ? m_reader->decoded().text : m_document.bytes(), syntax);
    if (syntax == TextSyntax::Plain &&
        !m_document.saved().isSharedWith(
            m_document.bytes())) // a half-typed line must not take the colours away
        syntax = detectSyntax(m_document.chosenEncoding().key, m_document.saved());
    const bool isChecked =
        used.wrappers.isEmpty() && checked != TextSyntax::Plain && checked != TextSyntax::Notation;
    text->setSyntax(isChecked ? checked : syntax);
}

CodeEditor *ViewerStack::chosenText() const
{
    if (m_chosen.isRich())
        return m_credential;
    return m_chosen.decodes() ? m_reader : m_text;
}

CodeEditor *ViewerStack::textOnScreen() const
{
    return qobject_cast<CodeEditor *>(currentWidget());
}

bool ViewerStack::showsImage() const
{
    return m_chosen.isRich() && m_document.richContent() == RichContent::Image;
}

bool ViewerStack::isWhollyMasked() const
{
    return textOnScreen() && textOnScreen()->masks().table().isWholeTextMasked();
}

bool ViewerStack::canPasteOverMask() const
{
    return m_editable && !m_document.isLocked() && isWhollyMasked() &&
           (m_chosen.decodes() ? m_reader->isEditable() : m_chosen.id != hexViewer);
}

} // namespace etcdscope
