// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/preferences/formatrules.h"

#include <QDialog>
#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace etcdscope {

class FileField;
class MenuButton;
class Preferences;

/// Sets the format and the schema for a pattern of keys, and removes such rules. Destroys itself when it is
/// closed.
class FormatDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FormatDialog)

public:
    /// `preferences` are borrowed. `key` is the key or prefix that the user is looking at.
    FormatDialog(Preferences &preferences, const QByteArray &key, const FormatRule &proposed,
                 QWidget *parent);

    void accept() override;

private:
    void buildLayout();
    void present(const Encoding &encoding);
    void readSchema();
    void check();

    Preferences &m_preferences;
    const QByteArray m_key;
    Encoding m_encoding;
    QComboBox *m_pattern;
    MenuButton *m_format;
    FileField *m_schema;
    QComboBox *m_message;
    QLabel *m_note;
    QPushButton *m_remove = nullptr;
    QPushButton *m_save = nullptr;
    QString m_schemaProblem;
    Call<void> m_reading; // of the schema
};

} // namespace etcdscope
