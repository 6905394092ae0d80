// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>
#include <QString>

namespace etcdscope {

class LogSet;
struct LogFileFacts;

/// The facts of one log, with fields for what the log does not tell: its member, its time zone and its year.
/// It deletes itself when it is closed.
class LogDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogDialog)

public:
    /// `logs` is borrowed. `index` is that of one of its sources().
    LogDialog(LogSet &logs, size_t index, QWidget *parent);

    /// The name of a file, or of pasted text, in printable form.
    [[nodiscard]] static QString nameOf(const QString &path);
    /// One fact a line.
    [[nodiscard]] static QString factsOf(const LogFileFacts &file);
    /// Why the log gives nothing, or less than it has; empty if nothing is wrong.
    [[nodiscard]] static QString problemOf(const LogFileFacts &file);
    /// What the user should say about the log; empty if it tells everything.
    [[nodiscard]] static QString questionOf(const LogFileFacts &file);
};

} // namespace etcdscope
