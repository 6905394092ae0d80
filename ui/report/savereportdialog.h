// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "ui/text/report/reportfacts.h"

#include <QByteArray>
#include <QDialog>

#include <memory>

class QComboBox;
class QPushButton;

namespace etcdscope {

class JobBar;
class MessageBar;
class OpenTabs;
class ReportPreview;
class SessionUsage;

/// Previews a report, and writes what it previews. The facts stay as they were given, except for the usage.
/// It is accepted when the file is written.
class SaveReportDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SaveReportDialog)

public:
    /// `usage` may be null. It outlives the dialog.
    SaveReportDialog(OpenTabs &openTabs, ReportFacts facts, SessionUsage *usage, QWidget *parent);

    /// Stops a survey that was started here.
    void done(int result) override;

private:
    [[nodiscard]] QLayout *buildChoices();
    [[nodiscard]] bool isHtml() const;
    void followUsage();
    void preview();
    void chooseFile();
    void save(const QString &path);

    OpenTabs &m_openTabs;
    ReportFacts m_facts;
    SessionUsage *const m_usage;
    bool m_hasStartedSurvey = false;
    QByteArray m_bytes; // of what is previewed
    QComboBox *m_format;
    QComboBox *m_level;
    MessageBar *m_usageBar;
    JobBar *m_progress;
    MessageBar *m_errorBar;
    ReportPreview *m_preview;
    QPushButton *m_save = nullptr;
    Call<void> m_making;
    Call<void> m_writing;
};

} // namespace etcdscope
