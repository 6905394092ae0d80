// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QMenu>
#include <QWidget>

#include <functional>

namespace etcdscope {

class KeySpace;

/// Offers usual transactions on the key that was opened last, and those that the person has kept.
class TemplateMenu final : public QMenu
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TemplateMenu)

public:
    /// `keys` is borrowed. `text` returns the transaction that the person is editing.
    TemplateMenu(KeySpace &keys, std::function<QString()> text, QWidget *parent);

    /// The text of "Update Only If It Is Still…".
    [[nodiscard]] QString firstText() const { return usual().first().second; }

signals:
    void chosen(const QString &text);
    /// A sentence for the person.
    void noted(const QString &text);

private:
    [[nodiscard]] QList<std::pair<QString, QString>> usual() const;
    void fill();
    void askForName();

    KeySpace &m_keys;
    const std::function<QString()> m_text;
    QMenu *m_forget;
};

} // namespace etcdscope
