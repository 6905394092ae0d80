// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/valuemasks.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/valuedocument.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"

namespace etcdscope {

ValueMasks::ValueMasks(const ValueDocument &document, CodeEditor &text, CodeEditor &reader, CodeEditor &cover,
                       QObject *parent)
    : QObject(parent)
    , m_document(document)
    , m_text(text)
    , m_reader(reader)
    , m_cover(cover)
{
    m_cover.setEditable(false);
    m_cover.masks().setFinder(SecretFinder{.masksEverything = true});
}

void ValueMasks::enable()
{
    if (m_mode == Mode::Off)
        m_mode = Mode::Masked;
}

void ValueMasks::setRevealed(bool isRevealed)
{
    if (m_mode != Mode::Off)
        m_mode = isRevealed ? Mode::Revealed : Mode::Masked;
}

void ValueMasks::updateFinders()
{
    const bool masks = m_mode == Mode::Masked;
    m_text.masks().setFinder(masks ? std::optional(m_document.secretFinder(false)) : std::nullopt);
    m_reader.masks().setFinder(masks ? std::optional(m_document.secretFinder(true)) : std::nullopt);
    m_findingSecrets.cancel();
    m_hasSecret.reset();
}

void ValueMasks::reapply()
{
    updateFinders();
    m_text.masks().reapplyMasks();
    m_reader.masks().reapplyMasks();
}

bool ValueMasks::mayShowSecrets() const
{
    return m_text.masks().mayShowSecrets() || m_reader.masks().mayShowSecrets();
}

bool ValueMasks::fillCover(bool isFormatKnown)
{
    if (m_mode != Mode::Masked)
        return false;
    const SecretFinder finder = m_document.secretFinder(false);
    const auto hasSecret = [finder, value = m_document.bytes()] { return !finder.find(value).empty(); };
    if (!m_hasSecret && finder.canScanOnGuiThread(m_document.bytes()))
        m_hasSecret = hasSecret();
    if (m_hasSecret == false)
        return false;
    m_cover.setBytes(m_hasSecret ? m_document.bytes() : QByteArray());
    // Once the format is known, a large binary value usually leaves this view. The check would delay the
    // next.
    if (!m_hasSecret && isFormatKnown) {
        m_findingSecrets = onWorker(this, hasSecret, [this](bool has) {
            m_hasSecret = has;
            emit checked();
        });
    }
    return true;
}

} // namespace etcdscope
