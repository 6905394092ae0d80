// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/addresslist.h"
#include "core/connections/profiles/etcdctloptions.h"
#include "core/connections/profiles/pastedscript.h"
#include "core/connections/profiles/profileimport.h"
#include "core/connections/profiles/sshcommand.h"

#include <QMap>
#include <QSet>
#include <QString>
#include <QStringList>

#include <array>

namespace etcdscope {

/// Collects what a text or the environment says about a connection, and makes a ProfileImport of it.
class GivenOptions final
{
public:
    /// Where an option comes from, in order of priority, highest first.
    enum class Source { Command, EarlierCommands, Variable, Server };

    /// `rules` say whether local paths are POSIX or Windows. A path of the other kind is on another host.
    explicit GivenOptions(PathRules rules = systemPathRules)
        : m_rules(rules)
    {
    }
    [[nodiscard]] PathRules rules() const { return m_rules; }

    /// `name` is the flag or variable as it was written.
    void set(Source source, const EtcdctlOptionInfo &info, const QString &name, const ShellWord &value);
    void unset(EtcdctlOption option);
    /// Ends one etcdctl command, and merges its options into those of earlier commands. If the endpoints or
    /// the SSH host differ, the earlier ones are dropped, so that no password goes to another cluster.
    void endCommand();
    /// Call this if the whole pasted text is a list of addresses.
    void setAddresses(const QStringList &addresses) { m_addresses = addresses; }
    void setPorts(const std::optional<PublishedPorts> &ports) { m_ports = ports; }
    /// The working directory of the pasted commands, against which relative paths are resolved.
    struct Folder
    {
        QString path; ///< empty = unknown
        /// The `cd` commands that led to `path`. They are reported as unused if no file path needs them.
        QStringList phrases;

        /// Returns the working directory after `words` have run. It is unknown after `cd -` or `su`.
        [[nodiscard]] Folder after(const QList<ShellWord> &words, PathRules rules) const;
    };
    [[nodiscard]] Folder workingDirectory() const { return m_folder; }
    void setWorkingDirectory(const Folder &folder) { m_folder = folder; }
    /// The host on which the next commands run. The profile gets the tunnel of the last etcdctl command.
    [[nodiscard]] const SshRoute &route() const { return m_route; }
    void setRoute(const SshRoute &route);
    [[nodiscard]] const SshRoute &routeOfLastCommand() const { return m_lastRoute; }
    /// Whether there was neither an option nor a command of etcdctl.
    [[nodiscard]] bool isEmpty() const;
    /// Records that the pasted commands run in a container or on another host.
    void markRemoteOrInContainer() { m_isElsewhere = true; }
    /// Records that settings may be missing, because the text sources a file or has an unknown etcdctl flag.
    void markSettingsIncomplete() { m_isPartial = true; }

    void addNote(const ProfileImport::Note &note);
    /// Inserts `phrase` into the list of unused words at the index `place`; -1 appends it.
    void addUnused(const QString &phrase, qsizetype place = -1);
    [[nodiscard]] qsizetype unusedCount() const { return m_result.unused.size(); }
    void addUnusedLine(int line) { m_result.unusedLines << line; }
    /// Replaces `secret` by "…" in the words reported as unused. A reference such as $PASSWORD stays.
    void addSecret(const QString &secret);

    /// Call this only once, because it moves the result out.
    [[nodiscard]] ProfileImport finish();

private:
    struct Given
    {
        QString name;
        ShellWord value;
        bool isOfV2 = false;
    };
    using Options = QMap<EtcdctlOption, Given>;

    [[nodiscard]] Options &from(Source source) { return m_sources.at(size_t(source)); }
    void replaceOption(Options &options, EtcdctlOption option, const Given &given);
    void discardOptions(Options &options);
    void completePaths(Options &options);
    void mergeSources();
    [[nodiscard]] const Given *find(EtcdctlOption option) const;
    [[nodiscard]] bool isSet(EtcdctlOption option);
    void importApi();
    void importFile(EtcdctlOption option, QString &file);
    void importTimeout(EtcdctlOption option, int &time);
    void importLogin();
    void applyTlsRequirement();
    void importEndpoints();
    void importEndpoint(const QString &typed, bool isSecure);
    void importTunnel();
    void addLocationNotes();
    void hideSecrets();

    PathRules m_rules;
    ProfileImport m_result;
    std::array<Options, 4> m_sources;
    Options m_merged;
    QStringList m_addresses;
    std::optional<PublishedPorts> m_ports;
    QSet<QString> m_secrets;
    QString m_place; // the endpoints of the earlier commands
    QString m_listenAddress;
    QString m_tlsOption; // the flag or variable that forbids plain HTTP; empty = none
    Folder m_folder;
    SshRoute m_route;
    SshRoute m_lastRoute;
    bool m_hasSsh = false;
    QSet<QString> m_usedPhrases;
    bool m_hasCommand = false;
    bool m_isElsewhere = false;
    bool m_isPartial = false;
    bool m_isOfServer = false;
};

} // namespace etcdscope
