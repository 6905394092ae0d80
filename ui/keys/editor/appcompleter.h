// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"
#include "core/base/async/call.h"

#include <QCompleter>

class QLineEdit;

namespace etcdscope {

class KeySpace;

/// Offers AppCompletions at Ctrl+Space. Enter and Tab choose one only while the list is open.
class AppCompleter final : public QCompleter
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppCompleter)

public:
    /// Completes in the text editors of `page`, its owner, and in `nameField`. `key` returns the edited key.
    AppCompleter(KeySpace &keys, QWidget &page, std::function<QByteArray()> key,
                 QLineEdit *nameField = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void start(QWidget *field);
    void showCompletions();
    void insertCompletion(const QString &choice);

    KeySpace &m_keys;
    const std::function<QByteArray()> m_key;
    QLineEdit *const m_nameField;
    Call<SharedAnalysis> m_reading;
    SharedAnalysis m_analysis;
    int m_typed = 0; // characters before the cursor that a choice replaces
};

} // namespace etcdscope
