// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/connections/profiles/profile.h"
#include "core/store/entry.h"
#include "core/store/recovery.h"

#include <QByteArrayList>
#include <QCommandLineOption>
#include <QList>
#include <QString>
#include <QStringList>

#include <functional>
#include <memory>
#include <optional>

class QCommandLineParser;
class QProcessEnvironment;

namespace etcdscope {

class EncryptionKeys;

/// Which cluster or snapshot a subcommand reads, and which keys of it. It may contain a password.
struct SourceRequest
{
    QString snapshot = {};                ///< a file, a folder or a pipe; empty = the cluster of `profile`
    Profile profile = {};                 ///< its id is null unless it is a saved connection
    std::optional<QString> password = {}; ///< holds the token if Profile::usesToken is set
    std::optional<QString> proxyPassword = {}; ///< set with --proxy, which must not get a saved password
    QByteArrayList prefixes = {};              ///< empty = all keys of the source
    QByteArray folderPrefix = {};              ///< the subcommand does not need the keys outside it
    Position at = {};                          ///< the revision to read; invalid = the newest
    bool isOneKey = false; ///< `prefixes` holds one exact key; the user's permissions are not looked up
    bool needsV3 = false;
    bool isForReport = false; ///< damage and different clusters are findings, and no errors
    bool quorumReads = false; ///< read v2 keys through the quorum
    bool readsKeys = true;    ///< false = the subcommand needs no keys, as for a health report
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {}; ///< from --encryption-config
    QStringList warnings = {}; ///< printed on stderr when the source is opened
    RecoveryChoice choice = {.keys = RecoveryChoice::Keys::Certain}; ///< how `snapshot` is read
    /// The snapshot's path was not given with --snapshot, so --salvage and similar options do not apply.
    bool isChoiceFixed = false;
    /// If set, it is called with the error when `snapshot` cannot be opened, and the subcommand goes on.
    std::function<void(const QString &)> onUnreadable = {};
    /// If set, it is called in place of an error when the only member in reach is being defragmented.
    std::function<void(const QUrl &endpoint, quint64 memberId)> onDefragmenting = {};
};

/// The options that choose a subcommand's source, including etcdctl's connection flags. Options named in
/// `refused` are hidden from the help but still parsed, so that the subcommand can give a clear error.
[[nodiscard]] QList<QCommandLineOption> sourceOptions(const QStringList &refused = {});
[[nodiscard]] QCommandLineOption encryptionOption();
/// etcdctl's boolean flags take an optional value, which QCommandLineParser cannot express. So this turns a
/// bare `--flag` into `--flag=true`, and a bare `--salvage` into `--salvage=certain`.
[[nodiscard]] QStringList withValuesOfSwitches(QStringList arguments);

/// Parses the options that choose a source, without connecting. Flags override environment variables. Without
/// either, the endpoint is etcdctl's default. The detail of an error is a sentence for the user. Only a
/// report takes several snapshots; the request has the last.
[[nodiscard]] Result<SourceRequest> readSourceOptions(const QCommandLineParser &parser,
                                                      const QProcessEnvironment &environment,
                                                      bool isForReport = false);

/// Whether a flag or a variable points to a cluster or a snapshot. Timeouts and API versions do not count.
[[nodiscard]] bool isSourceGiven(const QCommandLineParser &parser, const QProcessEnvironment &environment);

/// Reads the saved connections. Unlike ProfileStore, it leaves a damaged file in place, and only reports it.
[[nodiscard]] Result<QList<Profile>> savedProfiles();

} // namespace etcdscope
