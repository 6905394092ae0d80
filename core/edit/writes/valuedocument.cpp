// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/valuedocument.h"

#include "core/values/content/valuedecoder.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <utility>

namespace etcdscope {

bool hasNoFormat(const Encoding &encoding)
{
    return encoding.isBare("text") || encoding.isBare("binary");
}

void ValueDocument::open(const QByteArray &bytes, const Encoding &encoding)
{
    ValueDocument opened; // the arguments may be members of this document
    opened.m_newKey = m_newKey;
    opened.m_chosen = encoding;
    opened.setBytes(bytes);
    *this = std::move(opened);
}

void ValueDocument::setBytes(const QByteArray &bytes)
{
    edit(bytes);
    if (bytes.size() > maxQuickSize)
        m_detection = detectValue(bytes);
}

void ValueDocument::edit(const std::optional<QByteArray> &bytes, const std::optional<DecodingError> &error)
{
    m_bytes = bytes.value_or(m_bytes);
    m_blockingError = bytes ? std::nullopt : error;
    if (m_bytes.size() <= maxQuickSize)
        m_detection = detectValue(m_bytes);
    m_content = richContentOf(m_bytes);
    updateOwnership();
}

bool ValueDocument::setSaved(const QByteArray &bytes)
{
    const bool isNew = !saved().isSharedWith(bytes) && saved() != bytes;
    m_saved = bytes;
    if (isNew)
        updateOwnership();
    return isNew;
}

void ValueDocument::updateOwnership()
{
    if (!m_isUnlocked)
        m_isOwned = storedObject(saved()).has_value();
}

/// The saved value needs no step, and can be a newer one by the time of the undo.
void ValueDocument::rememberForUndo()
{
    if (m_bytes != m_saved)
        m_earlier.push_back(m_bytes);
}

void ValueDocument::beginReplacement()
{
    rememberForUndo();
    m_later.clear();
}

QByteArray ValueDocument::takeUndoStep()
{
    m_later.push_back(m_bytes);
    if (m_earlier.empty())
        return saved();
    QByteArray earlier = std::move(m_earlier.back());
    m_earlier.pop_back();
    return earlier;
}

QByteArray ValueDocument::takeRedoStep()
{
    rememberForUndo();
    QByteArray later = std::move(m_later.back());
    m_later.pop_back();
    return later;
}

void ValueDocument::forgetSteps()
{
    m_earlier.clear();
    m_later.clear();
}

const Encoding &ValueDocument::expectedEncoding() const
{
    return m_encoding.isAutomatic() ? m_chosen : m_encoding;
}

Encoding ValueDocument::formattedEncoding() const
{
    const bool isJson = m_detection.format == ValueFormat::Json;
    // A manifest in JSON is no stored object, and is edited as the JSON that it is.
    if (m_encoding.format == "kubernetes" && isJson && !m_isOwned)
        return {"json", m_encoding.wrappers};
    return (m_chosen.isAutomatic() && hasNoFormat(m_encoding)) || (expectedEncoding().isAutomatic() && isJson)
               ? Encoding{"json"}
               : expectedEncoding();
}

bool ValueDocument::isRecoded() const
{
    return !isEncrypted(m_bytes) && expectedEncoding().wrappers.size() == 1 &&
           charsetOf(expectedEncoding()) != Charset::Utf8;
}

RichContent ValueDocument::richContent() const
{
    return m_chosen.format.isEmpty() || hasNoFormat(m_chosen) ? m_content : RichContent::None;
}

SecretFinder ValueDocument::secretFinder(bool ofDecodedText) const
{
    return {m_chosen, ofDecodedText ? std::optional(m_bytes) : std::nullopt};
}

void ValueDocument::keepMasks(const UnmaskedText &text, TextSyntax syntax,
                              const std::optional<QByteArray> &encoded) const
{
    SecretFinder{m_chosen, encoded}.keepMasks(text, syntax);
}

Validation ValueDocument::validation() const
{
    if (!m_newKey)
        return {m_bytes, m_chosen, saved()};
    return {m_bytes, m_chosen.isAutomatic() ? *m_newKey : m_chosen.withKeysOf(*m_newKey)};
}

Problems ValueDocument::problems() const
{
    if (const std::optional<DecodingError> &error = m_blockingError)
        return {{.line = error->line, .column = error->column, .error = *error, .blocksWrite = true}};
    Problems problems = m_found;
    // For an unedited value, drop problems without a line, such as "cannot be decoded". A note shows those.
    if (!m_newKey && saved() == m_bytes)
        problems.removeIf([](const Problem &one) {
            return one.line == 0 && one.app.effect.isEmpty() && one.app.cause == AppFinding::Cause::None;
        });
    return problems;
}

} // namespace etcdscope
