// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <cstddef>

namespace etcdscope {

struct UsageReport;

/// What `etcdscope usage` needs besides the report to print it.
struct UsageOutput
{
    size_t limit = 0;         ///< of folders, and of keys
    qint64 compactTo = 0;     ///< 0 = the newest revision
    qint64 quota = 0;         ///< bytes; 0 = not known
    QString endpoint = {};    ///< empty for a snapshot
    QString memberName = {};  ///< printable; empty = not known
    QString limitedUser = {}; ///< whose rights leave keys out
};

[[nodiscard]] QString usageAsText(const UsageReport &report, const UsageOutput &output);
/// One object on one line. docs/command-line/usage.md lists its members.
[[nodiscard]] QByteArray usageAsJson(const UsageReport &report, const UsageOutput &output);

} // namespace etcdscope
