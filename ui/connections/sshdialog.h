// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/tunnel/sshquestion.h"

#include <QDialog>
#include <QString>

class QCheckBox;
class QLineEdit;
class QVBoxLayout;

namespace etcdscope {

/// Shows one prompt of ssh, with the server's text in a separate plain-text box. Deletes itself on close.
class SshDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SshDialog)

public:
    struct Options
    {
        QString connection;       ///< the connection's name
        bool canSave = false;     ///< offer to save the answer in the keychain
        bool wantsSaving = false; ///< whether that checkbox starts checked
        bool isInMemory = false;  ///< the checkbox keeps the answer in memory instead, until exit
        QString refusal = {};     ///< what was wrong with the last answer
    };

    SshDialog(const SshQuestion &question, const Options &options, QWidget *parent);

    [[nodiscard]] QString answer() const;
    [[nodiscard]] bool wantsSaving() const;

private:
    void addSentence(const char *name, const QString &text);
    void addQuotation(const QString &text);
    void addHostKey(const SshQuestion &question);
    void addField(const QString &label, const Options &options);
    void addButtons(SshQuestion::Kind kind);

    QVBoxLayout *m_layout;
    QLineEdit *m_field = nullptr;
    QCheckBox *m_save = nullptr;
};

} // namespace etcdscope
