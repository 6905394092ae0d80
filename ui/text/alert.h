// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// The worst finding about a cluster, as its tab, the rail and the status line show it. Plain text.
struct Alert
{
    Severity severity = Severity::Note; ///< Note = there is no alert
    QString word = {};                  ///< "Full"
    QString summary = {};               ///< "Full: writes are refused"
    QString detail = {};                ///< what it is and what helps, in sentences
    bool isAlarm = false;               ///< an alarm of etcd is raised, also if something else is worse
    bool blocksSession = false;         ///< nothing can be read, and only `detail` says why
    QByteArray workspace = {}; ///< the id of the one that explains it; empty = the one that tells of it

    explicit operator bool() const { return severity != Severity::Note; }
    friend bool operator==(const Alert &, const Alert &) = default;
};

} // namespace etcdscope
