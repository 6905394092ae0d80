// SPDX-License-Identifier: Apache-2.0
#include "ui/values/valuereader.h"

#include "core/base/background.h"

#include <utility>

namespace etcdscope {

ValueReader::ValueReader(QWidget *parent)
    : CodeEditor(parent)
{
    setEditable(false);
}

ValueReader::~ValueReader()
{
    if (m_isCancelled)
        *m_isCancelled = true;
}

void ValueReader::decode(const QByteArray &value, const Encoding &encoding)
{
    cancel();
    if (value.size() <= quickValue && encoding.schemaFile.isEmpty()) {
        if (const ValueText quick = textOfValue(value, encoding, quickLimits); !quick.value.error)
            return present(quick);
    }
    m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    emit loading();
    inBackground(
        this,
        [value, encoding, isCancelled = m_isCancelled] {
            return textOfValue(value, encoding, {.isCancelled = isCancelled});
        },
        [this, isCancelled = m_isCancelled](const ValueText &decoded) {
            if (!*isCancelled)
                present(decoded);
        });
}

void ValueReader::present(const ValueText &decoded)
{
    m_isCancelled.reset();
    m_decoded = decoded;
    setMayEdit(m_mayEdit);
    setSyntax(decoded.syntax);
    setCharset(charsetOf(decoded.value.encoding));
    updateBytes(decoded.text);
}

void ValueReader::cancel()
{
    if (m_isCancelled)
        *std::exchange(m_isCancelled, nullptr) = true;
    m_decoded = {};
    setEditable(false);
}

void ValueReader::setMayEdit(bool mayEdit)
{
    m_mayEdit = mayEdit;
    setEditable(mayEdit && m_decoded.isEditable);
}

std::function<ValueReader::Edit()> ValueReader::encoder() const
{
    return [former = m_decoded, typed = snapshot()]() -> Edit {
        const QByteArray text = typed.bytes();
        const EncodedValue encoded = valueOfText(former, text);
        if (encoded.error)
            return {{}, encoded.error};
        if (former.syntax == TextSyntax::Notation)
            return {encoded.bytes};
        return {encoded.bytes, decodeValue(text, {former.value.encoding.format}, {.needsTree = false}).error};
    };
}

} // namespace etcdscope
