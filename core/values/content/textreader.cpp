// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/textreader.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

TextReader::TextReader(QByteArray bytes)
    : m_bytes(std::move(bytes))
{
}

TextForm TextReader::next(qsizetype budget)
{
    const QByteArrayView rest = QByteArrayView(m_bytes).sliced(m_position);
    QByteArrayView part = utf8Prefix(rest, std::max<qsizetype>(budget, 4));
    // A CRLF stays whole: its halves would be two different endings.
    if (part.endsWith('\r') && part.size() < rest.size() && rest[part.size()] == '\n')
        part = rest.first(part.size() + 1);
    const auto piece = QByteArray::fromRawData(part.data(), part.size());
    TextForm form = toTextForm(piece);
    if (form.text.contains(u'\n')) {
        if (!std::exchange(m_hasEnding, true))
            m_form.ending = form.ending;
        m_form.isMixed |= form.isMixed || form.ending != m_form.ending;
    }
    if (form.obstacle != TextObstacle::None)
        refuse(form.obstacle, m_position + form.obstacleOffset);
    m_position += part.size();
    return form;
}

void TextReader::refuse(TextObstacle obstacle, qsizetype offset)
{
    // The same order of reasons as toTextForm() has for the whole: a worse one found later counts.
    if (m_form.exact || obstacle < m_form.obstacle) {
        m_form.exact = false;
        m_form.obstacle = obstacle;
        m_form.obstacleOffset = offset;
    }
}

} // namespace etcdscope
