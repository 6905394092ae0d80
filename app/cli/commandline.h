// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/transport.h"
#include "core/connections/profiles/profile.h"
#include "core/keys/feed/livefeed.h"
#include "ui/text/themechoice.h"

#include <QByteArray>
#include <QSize>
#include <QString>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// The program's arguments, parsed.
struct CommandLine
{
    EndpointSet endpoints;      ///< empty = not given
    QList<QUrl> olderEndpoints; ///< the same hosts, only for the v2 API; see olderEndpoints()
    Profile::ApiChoice api = Profile::ApiChoice::Auto;
    QString basePath;
    QString versionPrefix;
    bool quorumReads = false;
    QList<QByteArray> prefixes;
    std::optional<QByteArray> key;
    QString profile; ///< name of a saved connection; empty = not given
    bool playground = false;
    QString snapshot;                 ///< file to open; empty = not given
    QStringList moreFiles;            ///< after `file`; then all must be logs
    QString file;                     ///< file or folder of any kind to open; empty = not given
    QString link;                     ///< etcd:// or etcds://, not parsed yet; empty = not given
    std::optional<ThemeChoice> theme; ///< std::nullopt = as saved
    Transport transport = Transport::Auto;
    LoadMode loadMode = LoadMode::Everything;
    QString screenshot; ///< file to write; empty = none
    QSize size;         ///< size of the window; invalid = as saved
    QString measure;    ///< file to write; empty = none
    int measureSeconds = 5;
    QString measureState;  ///< folder for what is kept between runs while measuring; empty = nothing is kept
    QString measureSearch; ///< text to type into the search while measuring; empty = none
    std::optional<QByteArray> measureFolder; ///< prefix of a directory to move around in while measuring
    QByteArray workspace;                    ///< the id of the workspace to show; empty = the first
    QList<QByteArray> expand;                ///< prefixes of directories to open
    QList<QByteArray> expandChildren;        ///< the same, with their subdirectories

    [[nodiscard]] bool opensSession() const
    {
        return playground || !snapshot.isEmpty() || !file.isEmpty() || !profile.isEmpty() ||
               !endpoints.isEmpty();
    }
    /// Whether the program only writes a file and then ends.
    [[nodiscard]] bool runsAnErrand() const { return !screenshot.isEmpty() || !measure.isEmpty(); }
};

/// The parsed command line, or a text to print before the program ends at once.
struct ParsedCommandLine
{
    CommandLine commandLine;
    std::optional<int> exitCode; ///< if set, end: 0 after --help and --version, 2 for invalid arguments
    QString text;                ///< for standard output (0) or standard error (2); ends with a newline
};

/// The first of the `arguments` is the name of the program. Works without an application object and without a
/// display.
[[nodiscard]] ParsedCommandLine parseCommandLine(const QStringList &arguments, const QString &version);

} // namespace etcdscope
