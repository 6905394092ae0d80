// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <cstddef>

namespace etcdscope {

struct UsageReport;

struct UsageOutput
{
    size_t limit = 0;         ///< how many folders, and how many keys, are listed
    qint64 compactTo = 0;     ///< 0 = the newest revision
    qint64 quota = 0;         ///< bytes; 0 = not known
    QString endpoint = {};    ///< empty for a snapshot
    QString memberName = {};  ///< escaped for printing; empty = not known
    QString limitedUser = {}; ///< the user's name, if their permissions hide some keys
};

[[nodiscard]] QString usageAsText(const UsageReport &report, const UsageOutput &output);
/// Returns the report as one line of JSON. docs/command-line/usage.md lists its fields.
[[nodiscard]] QByteArray usageAsJson(const UsageReport &report, const UsageOutput &output);

} // namespace etcdscope
