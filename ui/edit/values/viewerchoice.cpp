// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewerchoice.h"

#include "core/edit/writes/valuedocument.h"
#include "core/values/content/configfields.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/viewers/richcontent.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/text/formatname.h"

#include <QByteArrayView>

namespace etcdscope {

QByteArray suitableViewer(const ValueDocument &document)
{
    if (isEncrypted(document.bytes()) ||
        (document.chosenEncoding().format.isEmpty() && document.richContent() != RichContent::None))
        return decodedViewer;
    const Encoding used = withCharset(document.encoding(), Charset::Utf8);
    // JSON that is short, or that somebody has laid out already, is shown as it is, unless escapes hide text.
    if (used.isBare("json") || (used.isAutomatic() && document.detection().format == ValueFormat::Json)) {
        const qsizetype lastCharacter = document.isRecoded() ? 2 : 1; // as in UTF-16
        if (hasOptionalEscapes(document.bytes()))
            return decodedViewer;
        return document.bytes().size() > 60 &&
                       !QByteArrayView(document.bytes()).chopped(lastCharacter).contains('\n')
                   ? decodedViewer
                   : textViewer;
    }
    if (used.isAutomatic())
        return document.detection().format == ValueFormat::Binary ? hexViewer : textViewer;
    const bool isBareText = used.wrappers.isEmpty() && decoderOf(used.format).isText;
    return used.isBare("binary") ? hexViewer : isBareText ? textViewer : decodedViewer;
}

ValueViewer viewerFor(const ValueDocument &document, const QByteArray &id)
{
    if (document.richContent() != RichContent::None && (id == decodedViewer || id == richViewer))
        return {richViewer, {}};
    const ValueViewer viewer = viewerOf(id == richViewer ? suitableViewer(document) : id);
    return viewer.id == textViewer && document.isRecoded() ? ValueViewer{recodedViewer, {}} : viewer;
}

FormatLabels FormatLabels::of(const ValueDocument &document, TextSyntax checked, const ValueViewer &shown)
{
    // The validator knows more formats than the decoders detect, and also the format of a broken text.
    Encoding named = document.encoding();
    if (document.chosenEncoding().format.isEmpty() && checked != TextSyntax::Plain &&
        checked != TextSyntax::Notation && decoderOf(named.format).isText)
        named.format = decoderOfSyntax(checked).id;
    QString name = named.isAutomatic() ? QStringLiteral("…") : formatName(encodingName(named));
    if (document.chosenEncoding().isAutomatic() && hasNoFormat(named) &&
        !document.detection().content.isEmpty())
        name = document.detection().content;
    const QByteArray formatted = document.formattedEncoding().format;
    QString format = formatted == "text" || formatted == "binary" || formatted.isEmpty()
                         ? tr("Content")
                         : formatName(encodingName({formatted}));
    // A chosen character set does not hold for a value that is no text, or that names its own.
    const bool isDetected =
        document.chosenEncoding().isAutomatic() ||
        (document.chosenEncoding().format.isEmpty() && !document.encoding().isAutomatic() &&
         document.encoding().wrappers != document.chosenEncoding().wrappers);
    if (document.richContent() != RichContent::None) {
        name = isDetected ? richFormatName(document.bytes()) : name;
        format = document.richContent() == RichContent::Image         ? tr("Image")
                 : document.richContent() == RichContent::Certificate ? tr("Certificate")
                                                                      : QStringLiteral("JWT");
    }
    // Any text is tried as JSON, but that view is offered only for what is meant to be JSON.
    const bool isOnlyTried = formatted == "json" && hasNoFormat(document.encoding()) &&
                             named.format != "json" && document.detection().format != ValueFormat::Json &&
                             document.richContent() == RichContent::None && shown.id != decodedViewer;
    return {!isDetected                  ? tr("Read as %1").arg(name)
            : document.bytes().isEmpty() ? tr("Format")
                                         : name,
            format, !isOnlyTried};
}

} // namespace etcdscope
