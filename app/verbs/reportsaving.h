// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCommandLineOption>

#include <memory>

class QCommandLineParser;
class QObject;

namespace etcdscope {

class Console;

[[nodiscard]] QCommandLineOption saveSnapshotOption();
/// Starts `report --save-snapshot`, as described for Verb::start.
[[nodiscard]] std::unique_ptr<QObject> startSavingSnapshot(const QCommandLineParser &parser,
                                                           Console &console);

} // namespace etcdscope
