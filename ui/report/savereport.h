// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timeline.h"

class QDialog;
class QWidget;

namespace etcdscope {

class LogSet;
class OpenTabs;
class Session;
class SessionObservers;

// "Save Report…": a dialog that previews the report and writes it. It is open when it is returned, is modal
// for the window of `parent`, and deletes itself when it closes. `span` is what the timeline and the charts
// show; without one they show all that is known.

/// Of a cluster or a snapshot. The session is open, and outlives `parent`.
QDialog *saveReport(OpenTabs &openTabs, Session &session, SessionObservers &observers, TimeSpan span,
                    QWidget *parent);
/// Of the logs that have been read so far.
QDialog *saveReport(OpenTabs &openTabs, const LogSet &logs, TimeSpan span, QWidget *parent);

} // namespace etcdscope
