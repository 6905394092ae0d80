// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/severity.h"

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// The worst finding about a cluster, as plain text for the tab, the page buttons and the status line.
struct Alert
{
    Severity severity = Severity::Note; ///< Severity::Note means that there is no alert
    QString word = {};                  ///< "Full"
    QString summary = {};               ///< "Full: writes are refused"
    QString detail = {};                ///< sentences with the problem and its remedy
    bool isAlarm = false;               ///< an etcd alarm is active, even if another finding is worse
    bool blocksSession = false;         ///< nothing can be read, and only `detail` says why
    QByteArray workspace = {}; ///< ID of the page with the details; empty = the page that raised the alert

    explicit operator bool() const { return severity != Severity::Note; }
    friend bool operator==(const Alert &, const Alert &) = default;
};

} // namespace etcdscope
