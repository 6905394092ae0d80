// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/report/savereport.h"

#include "core/analysis/timeline/logset.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/connections/session/session.h"
#include "ui/analysis/report/savereportdialog.h"
#include "ui/text/report/reportfacts.h"

#include <QDateTime>

#include <utility>

namespace etcdscope {

namespace {

QDialog *openReportDialog(OpenTabs &openTabs, ReportFacts facts, SessionUsage *usage, QWidget *parent)
{
    facts.utcOffset = QDateTime::currentDateTime().offsetFromUtc();
    auto *const dialog = new SaveReportDialog(openTabs, std::move(facts), usage, parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
    return dialog;
}

} // namespace

QDialog *saveReport(OpenTabs &openTabs, Session &session, SessionObservers &observers, TimeSpan span,
                    QWidget *parent)
{
    ReportFacts facts;
    facts.captureSession(session);
    if (facts.cluster) {
        TimelineRecorder *const recorder = observers.recorder();
        facts.captureLogs(recorder->logs());
        facts.captureTimeline(recorder->sources(), span);
    }
    SessionUsage *usage = facts.isV3 ? observers.usage() : nullptr;
    if (facts.snapshot)
        usage->refreshIfStale(); // scan the usage at once: a snapshot is local, so no cluster is loaded
    return openReportDialog(openTabs, std::move(facts), usage, parent);
}

QDialog *saveReport(OpenTabs &openTabs, const LogSet &logs, TimeSpan span, QWidget *parent)
{
    ReportFacts facts;
    facts.captureLogs(logs);
    facts.captureTimeline({.logs = facts.logs.get()}, span);
    return openReportDialog(openTabs, std::move(facts), nullptr, parent);
}

} // namespace etcdscope
