// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/report/savereportdialog.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/analysis/usage/usagesurvey.h"
#include "core/base/async/onworker.h"
#include "core/base/files/wholefile.h"
#include "core/base/result.h"
#include "ui/analysis/report/reportpreview.h"
#include "ui/text/errortext.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reporthtml.h"
#include "ui/text/report/reportmarkdown.h"
#include "ui/text/report/reportoutput.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/jobbar.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/savepath.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

SaveReportDialog::SaveReportDialog(OpenTabs &openTabs, ReportFacts facts, SessionUsage *usage,
                                   QWidget *parent)
    : QDialog(parent)
    , m_openTabs(openTabs)
    , m_facts(std::move(facts))
    , m_usage(usage)
    , m_format(new QComboBox(this))
    , m_level(new QComboBox(this))
    , m_usageBar(new MessageBar(this))
    , m_progress(new JobBar(u"reportProgress"_s, this))
    , m_errorBar(new MessageBar(this))
    , m_preview(new ReportPreview(this))
{
    setObjectName(u"reportDialog"_s);
    setWindowTitle(tr("Save Report"));
    m_usageBar->setObjectName(u"reportUsage"_s);
    m_usageBar->setClosable(false);
    m_errorBar->setObjectName(u"reportError"_s);
    auto *const buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->button(QDialogButtonBox::Cancel)->setObjectName(u"reportCancel"_s);
    m_save = buttons->addButton(tr("&Save…"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(u"reportSave"_s);
    m_save->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &SaveReportDialog::chooseFile);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    QLabel *const note = makeSentences(u"reportNote"_s, this);
    note->setText(tr("A report contains no values, passwords or tokens. It contains the names and addresses "
                     "of members, and the addresses of slow clients."));

    auto *const layout = new QVBoxLayout(this);
    layout->addLayout(buildOptionsRow());
    layout->addWidget(note);
    layout->addWidget(m_usageBar);
    layout->addWidget(m_progress);
    layout->addWidget(m_preview, 1);
    layout->addWidget(m_errorBar);
    layout->addWidget(buttons);
    resize(QSize(1'040, 660).boundedTo(screen()->availableSize() - QSize(32, 64)));

    if (m_usage) {
        connect(m_usage, &SessionUsage::surveyChanged, this, &SaveReportDialog::updateUsage);
        connect(m_usage, &SessionUsage::reportChanged, this, &SaveReportDialog::updateUsage);
    }
    m_usage ? updateUsage() : updatePreview();
}

QLayout *SaveReportDialog::buildOptionsRow()
{
    constexpr int maxLevel = 6;
    m_format->addItems({u"HTML"_s, u"Markdown"_s});
    m_level->addItem(tr("None", "names of keys"), 0);
    for (int level = 1; level <= maxLevel; ++level)
        m_level->addItem(tr("Down to level %1").arg(level), level);
    m_level->addItem(tr("Full names"), KeyLevel::all);
    m_level->setCurrentIndex(m_level->findData(m_facts.keyLevel.levels));

    auto *const row = new QHBoxLayout;
    const auto add = [this, row](const QString &text, QComboBox *box, const QString &name) {
        QLabel *const label = plainLabel(text, this);
        label->setBuddy(box);
        addColon(*label);
        box->setObjectName(name);
        box->setAccessibleName(withoutMnemonic(text));
        row->addWidget(label);
        row->addWidget(box);
        row->addSpacing(16);
        connect(box, &QComboBox::currentIndexChanged, this, &SaveReportDialog::updatePreview);
    };
    add(tr("&Format"), m_format, u"reportFormat"_s);
    add(tr("&Key names"), m_level, u"reportLevel"_s);
    row->addStretch();
    return row;
}

bool SaveReportDialog::isHtml() const
{
    return m_format->currentIndex() == 0;
}

void SaveReportDialog::updateUsage()
{
    using enum Severity;
    m_facts.captureUsage(*m_usage);
    const bool isSurveying = m_usage->isSurveying();
    m_progress->setJob(m_usage->survey());
    m_hasStartedSurvey = m_hasStartedSurvey && isSurveying;
    if (isSurveying) {
        m_usageBar->showMessage(Note, tr("Analyzing usage…"));
    } else if (m_facts.usage && !m_facts.isUsageOld) {
        m_usageBar->dismiss();
    } else {
        const bool hasFailed = !m_facts.usageFailure.isEmpty();
        m_usageBar->showMessage(hasFailed ? Warning : Note,
                                hasFailed ? m_facts.usageFailure
                                : m_facts.usage
                                    ? tr("The usage in this report is stale. Updating it reads all keys.")
                                    : tr("The report has no usage yet. Adding it reads all keys."));
        QPushButton *const start = m_usageBar->addButton(tr("&Read All Keys"), u"reportSurvey"_s);
        start->setAutoDefault(false);
        // The connection is queued, because the handler replaces the message, which deletes this button.
        connect(
            start, &QPushButton::clicked, this,
            [this] {
                m_preview->setFocus();
                m_usage->refresh();
                m_hasStartedSurvey = true;
            },
            Qt::QueuedConnection);
    }
    updatePreview();
}

void SaveReportDialog::updatePreview()
{
    struct Made
    {
        ReportDocument document;
        QString text;
    };
    m_facts.keyLevel.levels = m_level->currentData().toInt();
    m_save->setEnabled(false);
    m_making = onWorker(
        this,
        [facts = m_facts, asHtml = isHtml()] {
            const ReportDocument document = reportAsDocument(facts, reportFindings(facts));
            return Made{document, asHtml ? htmlOf(document) : markdownOf(document)};
        },
        [this](const Made &made) {
            isHtml() ? m_preview->showDocument(made.document) : m_preview->showSource(made.text);
            m_bytes = made.text.toUtf8();
            m_save->setEnabled(true);
        });
}

void SaveReportDialog::chooseFile()
{
    const QString ending = isHtml() ? u"html"_s : u"md"_s;
    QFileDialog *const dialog = newFileDialog(this, tr("Save Report"), QFileDialog::AnyFile);
    dialog->setDefaultSuffix(ending);
    dialog->selectFile(
        u"etcd-report-%1.%2"_s.arg(m_facts.time.toLocalTime().toString(u"yyyy-MM-dd-HHmm"), ending));
    onFileNameChosen(*dialog, this, [this](const QString &path) { save(path); });
    dialog->open();
}

void SaveReportDialog::save(const QString &path)
{
    if (const QString refusal = savePathRefusal(m_openTabs, path); !refusal.isEmpty())
        return m_errorBar->showMessage(Severity::Critical, refusal);
    m_errorBar->dismiss();
    m_writing = onWorker(
        this, [path, bytes = m_bytes] { return WholeFile(path, WholeFile::Rights::Owner).write(bytes); },
        [this, path](const Result<void> &written) {
            if (written)
                return accept();
            m_errorBar->showMessage(Severity::Critical, fileNotWrittenText(path, written.error()));
        });
}

void SaveReportDialog::done(int result)
{
    if (m_usage)
        m_usage->disconnect(this);
    if (std::exchange(m_hasStartedSurvey, false) && m_usage->survey())
        m_usage->survey()->stop();
    QDialog::done(result);
}

} // namespace etcdscope
