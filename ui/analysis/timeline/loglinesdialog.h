// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"
#include "core/analysis/logs/logquote.h"
#include "core/base/async/call.h"

#include <QDialog>

class QLabel;
class QPlainTextEdit;
class QProgressBar;

namespace etcdscope {

class LogSet;
class SecretButton;

/// Rereads the matching log lines on a worker thread, and shows them. Possible values and secrets are masked
/// until the user reveals them. Closing the dialog stops the reading and deletes the dialog.
class LogLinesDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogLinesDialog)

public:
    /// logs.digest() must not be null. The dialog keeps no reference to `logs`. See quoteOfLogs().
    LogLinesDialog(const LogSet &logs, const LogFilter &filter, bool wantsOnlyRequests, QWidget *parent);

private:
    struct Texts
    {
        QString note = {};
        QString covered = {};
        QString whole = {};
    };

    [[nodiscard]] static QString statusTextOf(const LogQuote &quote);
    void showLines();

    Texts m_texts;
    Call<void> m_reading;
    QLabel *m_note;
    QProgressBar *m_progress;
    QPlainTextEdit *m_text;
    SecretButton *m_values;
};

} // namespace etcdscope
