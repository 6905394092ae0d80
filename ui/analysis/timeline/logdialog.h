// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>
#include <QString>

namespace etcdscope {

class LogSet;
struct LogFileFacts;

/// Shows the details of one log, and lets the user enter what the log lacks: its member, time zone or year.
/// It deletes itself when it is closed.
class LogDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogDialog)

public:
    /// `logs` is borrowed. `index` selects the log in logs.sources().
    LogDialog(LogSet &logs, size_t index, QWidget *parent);

    [[nodiscard]] static QString nameOf(const QString &path);
    /// Describes the log on several lines: its path, line counts, members, time range and problems.
    [[nodiscard]] static QString descriptionOf(const LogFileFacts &file);
    /// Says why the log could not be read, or only in part. Empty if nothing is wrong.
    [[nodiscard]] static QString readErrorOf(const LogFileFacts &file);
    /// Says what is unclear about the log, such as its member, year or time zone. Empty if nothing is.
    [[nodiscard]] static QString warningsOf(const LogFileFacts &file);
};

} // namespace etcdscope
