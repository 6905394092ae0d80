// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/messagestack.h"

#include <QPushButton>

#include <algorithm>

namespace etcdscope {

MessageStack::MessageStack(MessageBar &bar, QObject *parent)
    : QObject(parent)
    , m_bar(bar)
{
    connect(&bar, &MessageBar::closed, this, [this] {
        if (!m_entries.empty())
            m_entries.erase(m_entries.begin());
        showFirst();
    });
}

void MessageStack::show(const QByteArray &topic, const Message &message)
{
    const bool wasFirst = !m_entries.empty() && m_entries.front().topic == topic;
    remove(topic);
    const auto place = std::ranges::find_if(
        m_entries, [&message](const Entry &entry) { return entry.message.severity >= message.severity; });
    const bool isFirst = place == m_entries.begin();
    m_entries.insert(place, {.topic = topic, .message = message});
    if (isFirst || wasFirst)
        showFirst();
}

void MessageStack::dismiss(const QByteArray &topic)
{
    const bool isShown = !m_entries.empty() && m_entries.front().topic == topic;
    remove(topic);
    if (isShown)
        showFirst();
}

void MessageStack::withdraw(const QString &text)
{
    const auto entry =
        std::ranges::find_if(m_entries, [&text](const Entry &one) { return one.message.text == text; });
    if (entry != m_entries.end())
        dismiss(QByteArray(entry->topic));
}

void MessageStack::remove(const QByteArray &topic)
{
    std::erase_if(m_entries, [&topic](const Entry &entry) { return entry.topic == topic; });
}

void MessageStack::showFirst()
{
    if (m_entries.empty()) {
        m_bar.dismiss();
        return;
    }
    const Message message = m_entries.front().message; // a slot of the bar may change the entries
    m_bar.showMessage(message.severity, message.text, message.details);
    for (const Button &button : message.buttons)
        connect(m_bar.addButton(button.text, button.objectName), &QPushButton::clicked, this, button.clicked);
}

} // namespace etcdscope
