// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QWidget>

class QLabel;
class QPushButton;

namespace etcdscope {

class KeySpace;
class PrefixField;

/// The row below the list of locks, in which the user names further prefixes to look under.
class PrefixRow final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PrefixRow)

public:
    /// `keys` is borrowed.
    PrefixRow(KeySpace &keys, QWidget *parent);

    /// The prefixes in printable form, with blanks between them.
    [[nodiscard]] const QString &text() const { return m_text; }
    void setText(const QString &text);
    [[nodiscard]] const QByteArrayList &prefixes() const { return m_prefixes; }
    /// Shows the field and gives it the focus.
    void edit();

signals:
    void changed();

private:
    void commit();
    void showField(bool isShown);

    QString m_text;
    QByteArrayList m_prefixes;
    QLabel *m_label;
    QPushButton *m_link;
    PrefixField *m_field;
};

} // namespace etcdscope
