// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/profiles/profile.h"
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

/// Which keys a verb shall read. It may have a secret.
struct SourceRequest
{
    QString snapshot = {};                ///< a file, a folder or a pipe; empty = the cluster of `profile`
    Profile profile = {};                 ///< without an id, unless it is a saved one
    std::optional<QString> password = {}; ///< or the token, see Profile::usesToken
    QByteArrayList prefixes = {};         ///< empty = all keys of the source
    Position at = {};                     ///< invalid = now
    bool isOneKey = false; ///< the only prefix is a whole key, so the user's rights are not looked up
    bool needsV3 = false;
    bool quorumReads = false; ///< see Session::setQuorumReads()
    bool readsKeys = true;    ///< false = the verb only asks the members about themselves
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};       ///< see encryptionOption()
    QStringList warnings = {};                                       ///< sentences
    RecoveryChoice choice = {.keys = RecoveryChoice::Keys::Certain}; ///< how `snapshot` is read
    bool isChoiceFixed = false;  ///< the file is not that of --snapshot, so no option changes `choice`
    bool tellsOfRecovery = true; ///< standard error says what was salvaged, applied, or left in the log
    /// If set, it gets the reason why `snapshot` cannot be opened, and the subcommand does not end.
    std::function<void(const QString &)> onUnreadable = {};
};

/// The options with which every verb is given its source: its own, and the connection flags of etcdctl.
/// Those named in `refused` are left out of the help, but stay known, so that they can be refused clearly.
[[nodiscard]] QList<QCommandLineOption> sourceOptions(const QStringList &refused = {});
/// For a verb that reads the objects of Kubernetes. VerbSource puts the keys of that file into the rules of
/// its key space.
[[nodiscard]] QCommandLineOption encryptionOption();
/// A switch of etcdctl may have a value, which one of Qt may not. So a bare one becomes `--switch=true`.
/// Likewise, a bare `--salvage` becomes `--salvage=certain`.
[[nodiscard]] QStringList withValuesOfSwitches(QStringList arguments);

/// Flags override variables, and without either the endpoint is etcdctl's default. Nothing is connected.
/// The detail of an error is a sentence for the user.
[[nodiscard]] Result<SourceRequest> readSourceOptions(const QCommandLineParser &parser,
                                                      const QProcessEnvironment &environment);

/// Whether a flag or a variable tells of a cluster or a snapshot. A timeout or the choice of an API does not.
[[nodiscard]] bool isSourceGiven(const QCommandLineParser &parser, const QProcessEnvironment &environment);

/// Reads the saved connections. Unlike ProfileStore, it leaves a damaged file alone. Errors are as above.
[[nodiscard]] Result<QList<Profile>> savedProfiles();

} // namespace etcdscope
