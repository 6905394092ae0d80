// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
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

/// Previews a report and saves it. The data is fixed when the dialog opens; only the database usage is
/// updated later. The dialog is accepted once the file is written.
class SaveReportDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SaveReportDialog)

public:
    /// `usage` may be null. Otherwise it must outlive the dialog.
    SaveReportDialog(OpenTabs &openTabs, ReportFacts facts, SessionUsage *usage, QWidget *parent);

    /// Also stops the usage analysis, if this dialog started it.
    void done(int result) override;

private:
    [[nodiscard]] QLayout *buildOptionsRow();
    [[nodiscard]] bool isHtml() const;
    void updateUsage();
    void updatePreview();
    void chooseFile();
    void save(const QString &path);

    OpenTabs &m_openTabs;
    ReportFacts m_facts;
    SessionUsage *const m_usage;
    bool m_hasStartedSurvey = false;
    QByteArray m_bytes;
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
