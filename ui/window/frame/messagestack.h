// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/messagebar.h"

#include <QByteArray>
#include <QObject>

#include <functional>
#include <vector>

namespace etcdscope {

/// The messages of one bar. There is at most one message for each topic. The bar shows the most severe
/// message, and of those the latest. The next one comes when that one is closed or dismissed. For example,
/// the note that a connection is open twice waits until the user has signed in.
class MessageStack final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MessageStack)

public:
    struct Button
    {
        QString text;
        QString objectName;
        std::function<void()> clicked;
    };

    struct Message
    {
        Severity severity = Severity::Note;
        QString text;
        QString details = {};
        std::vector<Button> buttons = {};
    };

    /// `bar` is borrowed. Nobody else shows messages in it.
    explicit MessageStack(MessageBar &bar, QObject *parent = nullptr);

    /// Adds a message. It replaces the former one about the same topic.
    void show(const QByteArray &topic, const Message &message);
    /// Removes the message about this topic, if there is one.
    void dismiss(const QByteArray &topic);
    /// Removes the message with this text, unless another has replaced it.
    void withdraw(const QString &text);

private:
    struct Entry
    {
        QByteArray topic;
        Message message;
    };

    void remove(const QByteArray &topic);
    void showFirst();

    MessageBar &m_bar;
    std::vector<Entry> m_entries; // the one that is shown comes first
};

} // namespace etcdscope
