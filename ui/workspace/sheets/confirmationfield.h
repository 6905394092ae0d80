// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>
#include <QWidget>

class QLabel;
class QLineEdit;

namespace etcdscope {

class WriteTarget;

/// A field in which the user confirms a dangerous change by typing. It is needed when many keys, or any keys
/// in production, are deleted or moved. In production the user types the cluster's name. Elsewhere the number
/// of keys, the directory's name or the cluster's name will do.
class ConfirmationField final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConfirmationField)

public:
    /// The object names of its parts are `name` + "Ask" and `name` + "Typed". The target is borrowed.
    ConfirmationField(const WriteTarget &target, const QString &name, QWidget *parent = nullptr);

    /// Sets what is to be confirmed. `directory` is in printable form; empty = not a directory. The field is
    /// visible only if the user has to type something. Text that was already typed stays.
    void ask(qint64 keys, const QString &directory);
    /// Asks for the name of the cluster, in any environment.
    void askForName();
    /// Clears and hides the field.
    void clear();
    /// Whether the change is confirmed. Also true when nothing has to be typed.
    [[nodiscard]] bool isSatisfied() const;
    [[nodiscard]] QString question() const;
    [[nodiscard]] bool hasKeyboard() const;
    void focusField();

signals:
    void changed();

private:
    const WriteTarget &m_target;
    QLabel *m_ask;
    QLineEdit *m_typed;
    QStringList m_accepted; // accepted answers; empty = nothing has to be typed
};

} // namespace etcdscope
