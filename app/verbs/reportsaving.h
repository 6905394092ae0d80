// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCommandLineOption>

#include <memory>

class QCommandLineParser;
class QObject;

namespace etcdscope {

class Console;

/// `report --save-snapshot NEW`, which writes a snapshot in place of the report.
[[nodiscard]] QCommandLineOption saveSnapshotOption();
/// As Verb::start.
[[nodiscard]] std::unique_ptr<QObject> startSavingSnapshot(const QCommandLineParser &parser,
                                                           Console &console);

} // namespace etcdscope
