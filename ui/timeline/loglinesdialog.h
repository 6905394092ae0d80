// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/logs/logdigest.h"
#include "core/logs/logquote.h"

#include <QDialog>

class QLabel;
class QPlainTextEdit;
class QProgressBar;

namespace etcdscope {

class LogSet;
class SecretButton;

/// Reads some lines of the logs again on a worker, and shows them. What may be a value or a secret is covered
/// until the user asks for it. Closing it stops the reading, and deletes it.
class LogLinesDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogLinesDialog)

public:
    /// `logs` must have a digest, and is not used later. See quoteOfLogs().
    LogLinesDialog(const LogSet &logs, const LogFilter &filter, bool wantsOnlyRequests, QWidget *parent);
    ~LogLinesDialog() override;

private:
    struct Texts
    {
        QString note = {};
        QString covered = {};
        QString whole = {};
    };

    [[nodiscard]] static QString noteOf(const LogQuote &quote);
    void showLines();

    const LogOptions m_options;
    Texts m_texts;
    Call<void> m_reading;
    QLabel *m_note;
    QProgressBar *m_progress;
    QPlainTextEdit *m_text;
    SecretButton *m_values;
};

} // namespace etcdscope
