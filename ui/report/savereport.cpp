// SPDX-License-Identifier: Apache-2.0
#include "ui/report/savereport.h"

#include "core/session/session.h"
#include "core/timeline/logset.h"
#include "core/timeline/timelinerecorder.h"
#include "core/usage/sessionusage.h"
#include "ui/report/savereportdialog.h"
#include "ui/text/report/reportfacts.h"

#include <QDateTime>

#include <memory>
#include <utility>

namespace etcdscope {

namespace {

QDialog *openReportDialog(ReportFacts facts, std::shared_ptr<SessionUsage> usage, QWidget *parent)
{
    facts.utcOffset = QDateTime::currentDateTime().offsetFromUtc();
    auto *const dialog = new SaveReportDialog(std::move(facts), std::move(usage), parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    return dialog;
}

} // namespace

QDialog *saveReport(Session &session, TimeSpan span, QWidget *parent)
{
    ReportFacts facts;
    facts.takeSession(session);
    if (facts.cluster) {
        const std::shared_ptr<TimelineRecorder> recorder = TimelineRecorder::of(session);
        facts.takeLogs(recorder->logs());
        facts.takeTimeline(recorder->sources(), span);
    }
    std::shared_ptr<SessionUsage> usage = facts.isV3 ? SessionUsage::of(session) : nullptr;
    if (facts.snapshot)
        usage->refreshIfStale(); // it costs no cluster anything
    return openReportDialog(std::move(facts), std::move(usage), parent);
}

QDialog *saveReport(const LogSet &logs, TimeSpan span, QWidget *parent)
{
    ReportFacts facts;
    facts.takeLogs(logs);
    facts.takeTimeline({.logs = facts.logs.get()}, span);
    return openReportDialog(std::move(facts), nullptr, parent);
}

} // namespace etcdscope
