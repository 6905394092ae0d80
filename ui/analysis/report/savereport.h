// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"

class QDialog;
class QWidget;

namespace etcdscope {

class LogSet;
class OpenTabs;
class Session;
class SessionObservers;

// These functions open the "Save Report" dialog and return it. It is modal for the window of `parent`, and
// deletes itself when it closes. `span` limits the timeline and the charts; an empty span means all times.

/// Reports on a cluster or a snapshot. The session must be open, and must outlive `parent`.
QDialog *saveReport(OpenTabs &openTabs, Session &session, SessionObservers &observers, TimeSpan span,
                    QWidget *parent);
/// Reports only on the logs that have been read so far.
QDialog *saveReport(OpenTabs &openTabs, const LogSet &logs, TimeSpan span, QWidget *parent);

} // namespace etcdscope
