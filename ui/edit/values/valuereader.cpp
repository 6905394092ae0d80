// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valuereader.h"

#include "core/base/async/onworker.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/syntaxdetection.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/maskcopier.h"
#include "ui/widgets/editor/valueclipboard.h"

#include <utility>

namespace etcdscope {

namespace {

/// In the YAML of an object, from 1; 0 = it has none. A template in its spec has metadata too.
qsizetype lineOfManagedFields(const QByteArray &yaml)
{
    const QByteArrayView heading("\nmetadata:");
    const qsizetype metadata = yaml.indexOf(heading);
    for (qsizetype end = metadata < 0 ? -1 : metadata + heading.size(); end >= 0;
         end = yaml.indexOf('\n', end + 1)) {
        const QByteArrayView rest = QByteArrayView(yaml).sliced(end);
        if (rest.startsWith("\n  managedFields:\n"))
            return QByteArrayView(yaml).first(end).count('\n') + 2;
        if (!rest.startsWith("\n ") && !rest.startsWith("\n\n"))
            break;
    }
    return 0;
}

bool isNotationFor(const SecretFinder &finder, const ValueText &decoded)
{
    const DecodedValue &value = decoded.value;
    const bool isDecoded =
        decoded.syntax == TextSyntax::Notation && !value.error && value.encoding.format != "binary";
    return isDecoded && finder.value && finder.value->isSharedWith(value.layers.first());
}

} // namespace

ValueReader::ValueReader(QWidget *parent)
    : CodeEditor(parent)
{
    setEditable(false);
    connect(this, &CodeEditor::loaded, this, &ValueReader::foldManagedFields);
    new MaskCopier(*this, [this] { return hasMasks() ? std::optional(m_decoded.hidden) : std::nullopt; });
}

bool ValueReader::hasMasks() const
{
    return !m_decoded.isEditable && m_decoded.text.contains(secretMask);
}

QMimeData *ValueReader::createMimeDataFromSelection() const
{
    const bool isMasked = hasMasks() && MaskCopier::hasMask(textCursor());
    return isMasked ? newValueMimeData({}) : CodeEditor::createMimeDataFromSelection();
}

void ValueReader::decode(const QByteArray &value, const Encoding &encoding, NestedJson nested)
{
    cancel();
    if (value.size() <= quickValue && encoding.schemaFile.isEmpty()) {
        if (const ValueText quick = formattedText(value, encoding, quickLimits, nested); !quick.value.error)
            return present(quick);
    }
    m_decoding = onWorker(
        this,
        [value, encoding, nested](const StopToken &stop) {
            return formattedText(value, encoding, {.stop = stop}, nested);
        },
        [this](const ValueText &decoded) { present(decoded); });
    emit loading();
}

void ValueReader::present(const ValueText &decoded)
{
    m_decoded = decoded;
    setMayEdit(m_mayEdit);
    setSyntax(decoded.isExpanded ? TextSyntax::Notation
                                 : detectSyntax(decoded.value.encoding.key, decoded.text, decoded.syntax));
    setCharset(charsetOf(decoded.value.encoding));
    m_showsManagedFields = m_hasManagedFields && !isAutomaticFoldClosed();
    if (std::optional<SecretFinder> finder = masks().finder(); finder && isNotationFor(*finder, decoded)) {
        finder->notation = decoded.text;
        masks().setFinder(finder);
    }
    updateBytes(decoded.text);
}

/// An unfinished edit that comes back is not folded, because its mistake may be in those lines.
void ValueReader::foldManagedFields()
{
    const bool isObject =
        m_decoded.value.encoding.format == "kubernetes" && bytes().isSharedWith(m_decoded.text);
    const qsizetype line = isObject ? lineOfManagedFields(m_decoded.text) : 0;
    m_hasManagedFields = line > 0;
    if (m_hasManagedFields)
        setAutomaticFold(line, !m_showsManagedFields);
}

void ValueReader::cancel()
{
    m_decoding.cancel();
    m_decoded = {};
    setEditable(false);
}

void ValueReader::setMayEdit(bool mayEdit)
{
    m_mayEdit = mayEdit;
    setEditable(mayEdit && m_decoded.isEditable);
}

std::function<TypedEdit()> ValueReader::encoder() const
{
    return [former = m_decoded, typed = snapshot()]() -> TypedEdit {
        const QByteArray text = typed.bytes();
        const EncodedValue encoded = valueOfText(former, text);
        if (encoded.error)
            return {{}, encoded.error};
        return {encoded.bytes};
    };
}

} // namespace etcdscope
