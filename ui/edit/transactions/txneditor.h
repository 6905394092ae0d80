// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <QWidget>

class QButtonGroup;
class QPlainTextEdit;
class QStackedWidget;

namespace etcdscope {

class KeySpace;
class NoteLine;
class TxnForm;

/// Edits one transaction, as a form or as the text of `etcdctl txn`.
class TxnEditor final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TxnEditor)

public:
    /// `keys` is borrowed.
    TxnEditor(KeySpace &keys, QWidget *parent);

    /// Shows the form if it can show all of the text.
    void setText(const QString &text);
    [[nodiscard]] QString text() const;
    /// Sets `problem` if the input cannot be read.
    [[nodiscard]] Transaction transaction(QString &problem) const;

signals:
    void changed();

private:
    enum Page { FormPage, TextPage };

    void turnTo(int page);
    /// Returns why the form cannot show the text; empty if it does now.
    [[nodiscard]] QString fillForm();

    QButtonGroup *m_pages;
    NoteLine *m_note;
    QStackedWidget *m_stack;
    TxnForm *m_form;
    QPlainTextEdit *m_text;
};

} // namespace etcdscope
