// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/storedobject.h"
#include "core/values/richcontent.h"
#include "ui/values/credentialview.h"
#include "ui/values/decodingtext.h"
#include "ui/values/formatmenu.h"
#include "ui/values/valueanalysis.h"
#include "ui/values/valuebar.h"
#include "ui/values/valueeditor.h"
#include "ui/values/valuenote.h"
#include "ui/values/valuereader.h"
#include "ui/widgets/formatname.h"

#include <QByteArrayView>
#include <QMenu>

#include <optional>
#include <utility>

namespace etcdscope {

namespace {

bool hasNoFormat(const Encoding &encoding)
{
    return encoding.isBare("text") || encoding.isBare("binary");
}

} // namespace

void ValueEditor::connectFormats()
{
    connect(m_analysis, &ValueAnalysis::changed, this, [this] {
        analysed();
        const Encoding &shown = m_reader->decoded().value.encoding;
        if (!m_isBlocked && !m_reader->isModified() && shown != readerEncoding() &&
            (m_reader->isDecoding() ? encoding().format == "kubernetes" : !m_held))
            refillReader();
        if (m_awaitsEncoding)
            showIn(suitableViewer());
    });
    connect(m_bar, &ValueBar::formatsRequested, this, [this](QMenu *menu) {
        fillFormatMenu(*menu, encoding(), m_chosen.isAutomatic(), [this](const Encoding &chosen) {
            setEncoding(chosen);
            emit encodingChosen(chosen);
        });
        emit formatsRequested(menu);
    });
    connect(m_note, &ValueNote::unlockRequested, this, [this] {
        m_isUnlocked = true;
        focusViewer();
        analysed();
        refillReader();
        updateNote();
    });
}

const Encoding &ValueEditor::encoding() const
{
    return m_analysis->encoding();
}

void ValueEditor::setEncoding(const Encoding &encoding)
{
    if (encoding == m_chosen)
        return;
    flush();
    m_isBlocked = false;
    m_chosen = encoding;
    m_analysis->forget();
    analyse();
    m_filled.remove(decodedViewer);
    showIn(encoding.isAutomatic() || hasNoFormat(encoding) ? suitableViewer() : decodedViewer);
}

void ValueEditor::setSaved(const QByteArray &value)
{
    const QByteArray before = std::exchange(m_saved, value).value_or(m_value);
    if (!before.isSharedWith(value) && before != value)
        analyse();
}

void ValueEditor::analyse()
{
    m_isOwned = !m_isUnlocked && storedObject(m_saved.value_or(m_value));
    m_analysis->look(m_value, m_saved.value_or(m_value), m_chosen);
    analysed();
}

void ValueEditor::analysed()
{
    const bool isJson = encoding().isBare("json") || m_detection.format == ValueFormat::Json;
    m_text->setSyntax(encoding().isBare("yaml") ? TextSyntax::Yaml
                      : isJson                  ? TextSyntax::Json
                                                : TextSyntax::Plain);
    if (m_text->isEditable() != (m_editable && !isLocked()))
        updateNote();
    setEditable(m_editable);
    updateDetection();
    emit problemChanged();
}

bool ValueEditor::isLocked() const
{
    return m_isOwned && !m_isUnlocked;
}

/// A text without a format is tried as JSON, so that the reader says where it fails.
Encoding ValueEditor::readerEncoding() const
{
    if (encoding().format == "kubernetes" && !isLocked())
        return {m_detection.format == ValueFormat::Json ? "json" : "kubernetes-fields", encoding().wrappers};
    return (m_chosen.isAutomatic() && hasNoFormat(encoding())) ||
                   (encoding().isAutomatic() && m_detection.format == ValueFormat::Json)
               ? Encoding{"json"}
               : encoding();
}

void ValueEditor::refillReader()
{
    m_isBlocked = false;
    m_filled.remove(decodedViewer);
    if (m_viewer.decodes())
        showIn(decodedViewer);
}

/// A format that the user has chosen goes first.
RichContent ValueEditor::richContent() const
{
    return m_chosen.isAutomatic() || hasNoFormat(m_chosen) ? m_content : RichContent::None;
}

bool ValueEditor::showsImage() const
{
    return m_viewer.isRich() && m_content == RichContent::Image;
}

ValueViewer ValueEditor::viewerFor(const QByteArray &id) const
{
    if (richContent() != RichContent::None && (id == decodedViewer || id == richViewer))
        return {richViewer, {}};
    return viewerOf(id == richViewer ? suitableViewer() : id);
}

QByteArray ValueEditor::suitableViewer() const
{
    if (m_chosen.isAutomatic() && m_content != RichContent::None)
        return decodedViewer;
    // JSON that is short, or that somebody has laid out already, is shown as it is.
    if (encoding().isBare("json") || (encoding().isAutomatic() && m_detection.format == ValueFormat::Json))
        return m_value.size() > 60 && !QByteArrayView(m_value).chopped(1).contains('\n') ? decodedViewer
                                                                                         : textViewer;
    if (encoding().isAutomatic())
        return m_detection.format == ValueFormat::Binary ? hexViewer : textViewer;
    return encoding().isBare("binary")                              ? hexViewer
           : encoding().isBare("text") || encoding().isBare("yaml") ? textViewer
                                                                    : decodedViewer;
}

void ValueEditor::takeDecodedEdit(const std::optional<QByteArray> &bytes,
                                  const std::optional<DecodingError> &error)
{
    m_value = bytes.value_or(m_value);
    m_isBlocked = !bytes;
    m_readerError = error;
    m_reader->markError(error ? error->line : 0, error ? error->column : 0);
    commit();
}

void ValueEditor::unblock()
{
    if (m_isBlocked)
        refillReader();
}

std::function<void()> ValueEditor::resumer()
{
    return [this, decoded = m_reader->decoded(), typed = m_reader->snapshot(), error = m_readerError] {
        m_isUnlocked = true;
        showIn(decodedViewer);
        m_reader->cancel();
        m_reader->present(decoded);
        m_reader->updateBytes(typed.bytes());
        takeDecodedEdit({}, error);
    };
}

QString ValueEditor::problem() const
{
    if (isBlocked())
        return DecodingText::notEncoded(*m_readerError);
    const auto &error = m_viewer.decodes() && m_reader->isModified() ? m_readerError : m_analysis->damage();
    return error ? DecodingText::damage(*error) : QString();
}

void ValueEditor::updateNote()
{
    if (m_viewer.isRich())
        return m_note->sayOfCredential(showsImage() ? CredentialText() : m_credential->shown());
    m_note->update(m_viewer, m_value.size(), m_editable && isLocked());
}

void ValueEditor::updateDetection()
{
    QString name = encoding().isAutomatic() ? QStringLiteral("…") : formatName(encodingName(encoding()));
    if (m_chosen.isAutomatic() && hasNoFormat(encoding()) && m_detection.content != KnownContent::None)
        name = QString::fromUtf8(contentName(m_detection.content));
    QString format = readerEncoding().format == "text" || readerEncoding().format == "binary" ||
                             readerEncoding().isAutomatic()
                         ? tr("Content")
                         : formatName(encodingName({readerEncoding().format}));
    if (richContent() != RichContent::None) {
        name = m_chosen.isAutomatic() ? richFormatName(m_value) : name;
        format = m_content == RichContent::Image         ? tr("Image")
                 : m_content == RichContent::Certificate ? tr("Certificate")
                                                         : QStringLiteral("JWT");
    }
    m_bar->setEncoding(m_chosen.isAutomatic() ? tr("detected: %1").arg(m_value.isEmpty() ? tr("empty") : name)
                                              : tr("chosen: %1").arg(name),
                       format);
    m_reader->setAccessibleName(tr("Value as formatted %1").arg(format));
    if (m_viewer.decodes() && m_reader->isDecoding())
        m_bar->setRemark(tr("formatting…"));
    else if (m_viewer.id != hexViewer && shownText()->isLoading())
        m_bar->setRemark(tr("loading %1 %").arg(shownText()->loadedPercent()));
    else
        m_bar->setRemark(m_reader->decoded().subject);
    const DecodingError damage =
        encoding().wrappers.isEmpty() ? m_analysis->damage().value_or(DecodingError()) : DecodingError();
    m_text->markError(damage.line, damage.column);
}

} // namespace etcdscope
