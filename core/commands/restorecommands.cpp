// SPDX-License-Identifier: Apache-2.0
#include "core/commands/restorecommands.h"

#include "core/commands/quoting.h"
#include "core/commands/restoredmembers.h"

#include <QHostAddress>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QUrl>
#include <QVersionNumber>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Builds the steps of a RestoreTask. Lines and variables are collected until finishStep() makes a step.
class RestorePlan
{
public:
    RestorePlan(const RestoreTask &task, Installation installation)
        : m_task(task)
        , m_installation(installation)
        , m_version(QVersionNumber::fromString(QLatin1String(task.version)))
        , m_program(installation == Installation::K3s    ? u"k3s"_s
                    : installation == Installation::Rke2 ? u"rke2"_s
                                                         : QString())
    {
        m_subject.id = task.memberId;
        for (const Member &member : distinctMembers(task)) {
            if (task.memberId != 0 && member.id == task.memberId &&
                task.goal != RestoreTask::Goal::RestoreSnapshot)
                m_subject = member;
            else
                m_others.push_back(member);
        }
    }

    std::vector<RestoreStep> steps()
    {
        switch (m_task.goal) {
        case RestoreTask::Goal::RestoreSnapshot:
            planSnapshotRestore();
            break;
        case RestoreTask::Goal::SaveSurvivor:
            addStopStep(StopAll);
            finishStep(SaveSnapshot, m_subject);
            break;
        case RestoreTask::Goal::KeepSurvivor:
            planForcedNewCluster();
            break;
        case RestoreTask::Goal::ReplaceMember:
            planMemberReplacement();
            break;
        }
        return std::move(m_steps);
    }

private:
    using enum RestoreStep::Kind;

    static constexpr QLatin1String manifests{"/etc/kubernetes/manifests"};
    static constexpr QLatin1String stoppedManifests{"/etc/kubernetes/stopped"};

    void planSnapshotRestore()
    {
        const bool isRefused = isK3sOrRke2() && !m_task.hasChecksum;
        const QString path = isRefused ? QString() : addUnpackStep();
        if (isRefused)
            finishStep(AddChecksum);
        addStopStep(StopAll);
        if (isK3sOrRke2()) {
            // Use an absolute path and no S3. Otherwise k3s looks in its data folder or the S3 bucket.
            m_lines += u"snapshot=$(realpath %1)"_s.arg(wordOrVariable(path, "SNAPSHOT"));
            resetCluster(uR"( --cluster-reset-restore-path="$snapshot" --etcd-s3=false)"_s);
            finishStep(Restore);
            m_lines += systemctlLine("start");
            finishStep(StartRestored);
            clearAlarms({});
            addJoinSteps({}, {});
            return addCheckStep({});
        }
        std::vector<Member> cluster;
        for (const Member &member : m_others) {
            if (getsSnapshot(member, m_task)) {
                cluster.push_back(member);
                cluster.back().isLearner = false;
                continue;
            }
            if (isPlain())
                m_lines += systemctlLine("disable");
            moveDataAside();
            finishStep(Retire, member);
        }
        for (const Member &member : cluster)
            addRestoreStep(member, cluster, path);
        if (cluster.empty())
            addRestoreStep({}, {}, path);
        m_lines += orFail(u"[ -e %1 ]"_s.arg(tokenFile()), u"This plan has not restored this member."_s);
        // Use --no-block, because etcd only reports ready once a majority of the members is running.
        m_lines += isKubeadm() ? u"mv %1/etcd.yaml %2"_s.arg(stoppedManifests, manifests)
                               : systemctlLine("start --no-block");
        finishStep(StartRestored);
        clearAlarms(cluster);
        addCheckAndResumeSteps(cluster);
    }

    void planForcedNewCluster()
    {
        addStopStep(StopAll);
        const QString data = dataDirectory();
        m_lines +=
            u"cp -a %1/member %2"_s.arg(data, newFolder(isK3sOrRke2() ? serverFolder() : data, "copy"));
        finishStep(CopyData, m_subject);

        // `ls` fails the step if the data is missing, or the member would start as an empty cluster.
        m_lines += u"ls -d %1/member/wal"_s.arg(dataDirectory());
        if (isK3sOrRke2())
            resetCluster({});
        else
            addStartLines({u"--force-new-cluster=true"_s});
        finishStep(ForceNewCluster, m_subject);

        if (isK3sOrRke2()) {
            m_lines += systemctlLine("start");
        } else if (isKubeadm()) {
            addEtcdctl({m_subject}, u"endpoint health"_s);
            m_lines += u"mv %1/etcd.yaml %2"_s.arg(stoppedManifests, manifests);
        } else {
            addEtcdctl({m_subject}, u"endpoint health"_s);
            addStartLines({u"--force-new-cluster=false"_s});
        }
        finishStep(StartNormally, m_subject);

        std::vector<Member> cluster{m_subject};
        std::erase_if(m_others, [](const Member &member) { return member.name.isEmpty(); }); // never started
        if (m_others.empty() && m_subject.peerUrls.isEmpty()) // members unknown: add steps with placeholders
            m_others.emplace_back();
        for (const Member &member : m_others) {
            addJoinSteps(member, cluster);
            cluster.push_back(member);
        }
        addCheckAndResumeSteps(cluster);
    }

    void planMemberReplacement()
    {
        addStopStep(Stop, m_subject);
        addEtcdctl(m_others, "member remove "_L1 + (m_subject.id ? QString::number(m_subject.id, 16)
                                                                 : useShellVariable("MEMBER_ID")));
        finishStep(Remove, m_subject);
        addJoinSteps(m_subject, m_others);
        std::vector<Member> cluster = m_others;
        cluster.push_back(m_subject);
        addCheckStep(cluster);
    }

    void addStopStep(RestoreStep::Kind kind, const Member &member = {})
    {
        if (isPlain() && kind == StopAll)
            finishStep(StopClients);
        if (!isKubeadm())
            m_lines += systemctlLine("stop");
        if (m_installation == Installation::Rke2) // RKE2's etcd pod outlives the service
            m_lines += u"rke2-killall.sh"_s;
        if (isKubeadm()) {
            m_lines += {"mkdir -p "_L1 + stoppedManifests, "cd "_L1 + manifests,
                        u"for file in %1etcd.yaml; do\n    [ ! -e $file ] || mv $file %2\n  done"_s.arg(
                            kind == StopAll ? controlPlaneManifestNames() : QString(), stoppedManifests),
                        u"while pgrep -x %1 >/dev/null; do sleep 1; done"_s.arg(
                            kind == StopAll ? "'etcd|kube-apiserver'"_L1 : "etcd"_L1)};
        }
        finishStep(kind, member);
    }

    /// Adds a step that unpacks the snapshot, if it is packed. Returns the path of the file to restore.
    QString addUnpackStep()
    {
        QString path = m_task.snapshotPath;
        if (path.startsWith(u'-'))
            path.prepend("./"_L1);
        if (m_task.packing.isEmpty() || path.isEmpty())
            return path;
        QString command;
        if (m_task.packing == u"zip") {
            static const QRegularExpression wildcard(uR"(([*?[\\]|^-))"_s);
            command = u"unzip -p %1 %2"_s.arg(
                shellWord(path), shellWord(QString(m_task.nameInArchive).replace(wildcard, uR"(\\1)"_s)));
        } else if (m_task.packing.startsWith(u"tar")) {
            command = u"tar -xOf %1 -- %2"_s.arg(shellWord(path), shellWord(m_task.nameInArchive));
        } else {
            command = (m_task.packing == u"gzip" ? "gzip -dc < "_L1 : "zstd -dc < "_L1) + shellWord(path);
        }
        path += ".unpacked.db"_L1;
        m_lines += {u"set -C"_s, u"umask 077"_s, command + " > "_L1 + shellWord(path)};
        finishStep(Unpack);
        return path;
    }

    /// Adds a step that restores into a new folder, and moves the old data away only if that succeeds.
    void addRestoreStep(const Member &member, const std::vector<Member> &cluster, const QString &path)
    {
        const bool hasEtcdutl = m_version.isNull() || m_version >= QVersionNumber(3, 5);
        const QString tool =
            hasEtcdutl ? u"etcdutl snapshot restore "_s : u"ETCDCTL_API=3 etcdctl snapshot restore "_s;
        QStringList parts{tool + wordOrVariable(path, "SNAPSHOT") + " \"$@\""_L1,
                          u"--data-dir=\"$new/data\" --name="_s +
                              (cluster.empty() ? nameOf(member) : shellWord(uniqueName(member))),
                          "--initial-advertise-peer-urls="_L1 + peersOf(member),
                          "--initial-cluster="_L1 + initialCluster(cluster),
                          "--initial-cluster-token="_L1 + shellWord(m_task.token)};
        if (!m_task.hasChecksum)
            parts += u"--skip-hash-check"_s;
        const QString data = dataDirectory();
        m_lines += orFail(u"[ ! -e %1 ]"_s.arg(tokenFile()),
                          u"This plan was already used here. For a new one, open Restore Commands again."_s);
        // Bump the revision only if the tool's help lists the flag: the installed version is unknown.
        m_lines += {u"set -- --bump-revision=1000000000 --mark-compacted"_s,
                    tool + "--help 2>&1 | grep bump-revision >/dev/null ||\n"
                           "    { set --; echo 'Warning: this tool cannot bump the revision.' >&2; }"_L1};
        if (isKubeadm()) // other installations must already have the directory, whose owner chown copies
            m_lines += "mkdir -p -m 700 "_L1 + data;
        m_lines += {"new="_L1 + newFolder(data, "new"), continuedLines(parts),
                    u"chown -R \"$(stat -L -c %u:%g "_s + data + ")\" \"$new\""_L1};
        moveDataAside();
        m_lines += {"mv \"$new/data/member\" "_L1 + data, u"rmdir \"$new/data\" \"$new\""_s,
                    "touch "_L1 + tokenFile()};
        finishStep(Restore, member);
    }

    void clearAlarms(const std::vector<Member> &cluster)
    {
        if (m_task.alarms.empty())
            return;
        addEtcdctl(cluster, u"alarm list"_s);
        if (std::ranges::count(m_task.alarms, "NOSPACE"_ba, &Alarm::kind) > 0) {
            // Compact and defragment each member in turn. etcd refuses the repeated compaction, but only
            // after that member has finished the first one. So its defragmentation cannot start too early.
            m_lines += uR"sh(export ETCDCTL_COMMAND_TIMEOUT=10m
  revision=$(etcdctl endpoint status -w fields | awk '/^"Revision"/ { print $3; exit }')
  urls=$(printenv ETCDCTL_ENDPOINTS | sed 's/,/ /g')
  for url in $(echo "$urls"); do
    ETCDCTL_ENDPOINTS=$url etcdctl compact --physical "$revision" 2>&1 | grep -o compacted
    ETCDCTL_ENDPOINTS=$url etcdctl defrag
  done)sh"_s;
        }
        m_lines += u"etcdctl alarm disarm"_s;
        finishStep(ClearAlarms);
    }

    /// Adds `member` to the current members in `cluster`. It joins as a learner if etcd supports that, so the
    /// cluster keeps its quorum if the member fails to start.
    void addJoinSteps(const Member &member, std::vector<Member> cluster)
    {
        if (isK3sOrRke2()) {
            moveDataAside();
            m_lines += systemctlLine("start");
            return finishStep(Join, member);
        }
        const bool hasLearners = m_version.isNull() || m_version >= QVersionNumber(3, 4);
        const std::vector<Member> asked = cluster;
        addEtcdctl(asked, u"member add %1--peer-urls=%2 -- %3"_s.arg(
                              hasLearners ? u"--learner "_s : QString(), peersOf(member), nameOf(member)));
        finishStep(Add, member);

        cluster.push_back(member);
        const bool isKnown = !asked.empty() && uniqueName(member) == member.name;
        moveDataAside();
        addStartLines({"--initial-cluster="_L1 +
                           (isKnown ? initialCluster(cluster) : useShellVariable("INITIAL_CLUSTER")),
                       u"--initial-cluster-state=existing"_s});
        finishStep(Join, member);
        if (!hasLearners || member.isLearner)
            return;
        addEtcdctl(asked, u"member promote \"$(etcdctl member list | grep -F -e %1, | cut -d, -f1)\""_s.arg(
                              wordOrVariable(member.peerUrls.value(0), "PEER_URL")));
        finishStep(Promote, member);
    }

    void addCheckAndResumeSteps(const std::vector<Member> &cluster)
    {
        addCheckStep(cluster);
        if (!isKubeadm())
            return;
        m_lines += {"cd "_L1 + stoppedManifests, "mv "_L1 + controlPlaneManifestNames() + manifests,
                    u"systemctl restart kubelet"_s};
        finishStep(ResumeKubernetes);
        addCheckStep(cluster);
    }

    /// Queries each voter at its own address. `etcdctl --cluster` would miss one that is in another cluster.
    void addCheckStep(std::vector<Member> voters)
    {
        std::erase_if(voters, [](const Member &member) { return member.isLearner; });
        if (std::ranges::any_of(voters, &QStringList::isEmpty, &Member::peerUrls))
            voters.clear();
        addEtcdctl(voters, u"endpoint health"_s);
        const QString count = voters.empty() ? u"\"$(etcdctl member list | grep -vc 'true$')\""_s
                                             : QString::number(voters.size());
        m_lines +=
            {uR"sh(values() { printf '%s\n' "$reply" | grep "^\"$1\" " | cut -d' ' -f3 | sort -u; })sh"_s,
             uR"sh(same() { [ "$(values "$1" | wc -l)" -eq 1 ]; })sh"_s,
             u"reply=$(etcdctl endpoint status -w fields)"_s,
             // Compare leaders too: after --force-new-cluster, both halves have the same cluster ID.
             orFail(u"same ClusterID && same Leader"_s, u"The members are not in one cluster."_s),
             orFail(u"[ \"$(values MemberID | wc -l)\" -eq %1 ]"_s.arg(count),
                    u"The endpoints do not match the voting members."_s)};
        if (m_task.goal == RestoreTask::Goal::RestoreSnapshot && !voters.empty()) {
            m_lines +=
                orFail(u"[ \"$(values ClusterID)\" = %1 ]"_s.arg(restoredClusterId(voters, m_task.token)),
                       u"This is not the cluster that this plan restores."_s);
        }
        // Pass --rev only if the members' revisions differ, as etcd 3.4 refuses a compacted revision.
        m_lines += {u"reply=$(etcdctl endpoint hashkv -w fields)"_s, uR"sh(same Revision ||
    reply=$(etcdctl endpoint hashkv -w fields --rev="$(values Revision | sort -n | tail -n 1)"))sh"_s,
                    orFail(u"same Hash"_s, u"The hashes differ."_s),
                    u"echo 'Verified: one cluster ID and equal hashes.'"_s};
        finishStep(Check);
    }

    void resetCluster(const QString &flags)
    {
        m_variables += u"SERVER_FLAGS"_s;
        m_lines +=
            {u"eval \"set -- $SERVER_FLAGS\""_s, m_program + " server \"$@\" --cluster-reset"_L1 + flags};
    }

    /// Starts etcd with `flags` added to its usual flags. `flags` are already quoted for the shell.
    void addStartLines(const QStringList &flags)
    {
        if (isKubeadm()) {
            // awk copies the manifest, inserts the flags after "- etcd", and drops flags of the same name.
            m_lines += {"cd "_L1 + stoppedManifests, "printf '%s\\n' "_L1 + flags.join(u' ') + " > flags"_L1,
                        uR"(awk 'NR == FNR { flag[++n] = $0; split($0, part, "="); given[part[1]]; next }
    { split($2, part, "=") } part[1] in given { next } { print }
    /^ *- etcd$/ { sub(/etcd$/, ""); for (i = 1; i <= n; i++) print $0 flag[i]; found = 1 }
    END { exit 1 - found }' flags etcd.yaml > changed.yaml)"_s,
                        u"mv changed.yaml %1/etcd.yaml"_s.arg(manifests)};
            return;
        }
        // etcd may be configured by flags, variables or YAML, and refuses or ignores a mix. So the user must
        // add the flags to the configuration, and the step first greps the file to check that.
        for (const QString &flag : flags) {
            const QString name = flag.mid(2).section(u'=', 0, 0);
            m_settings += flag.mid(2);
            m_lines.prepend(
                orFail(u"grep -v '^ *#' %2 | grep -Eio '%1[=:\" ]+[^ ]*' |\n    grep -qF -e %3"_s.arg(
                           QString(name).replace(u'-', u'.'), useShellVariable("CONFIG_FILE"),
                           flag.section(u'=', 1)),
                       u"First set %1 as this step says."_s.arg(name)));
        }
        m_lines += {u"systemctl daemon-reload"_s, systemctlLine("restart")};
    }

    /// Moves the old data into a subfolder, because the data directory itself is often a mount point.
    void moveDataAside()
    {
        const QString parent = isK3sOrRke2() ? serverFolder() : dataDirectory();
        // Stop if a running etcd has locked the data: the host or DATA_DIR may be a healthy member's.
        m_lines +=
            u"if [ -f %1 ] && ! flock -n %1 true; then\n    echo 'etcd is using this data' >&2; exit 1\n  fi"_s
                .arg(parent + (isK3sOrRke2() ? "/db/etcd"_L1 : ""_L1) + "/member/snap/db"_L1);
        m_lines += u"if [ -e %1 ]; then\n    mv %1 %2\n  fi"_s.arg(
            parent + (isK3sOrRke2() ? "/db"_L1 : "/member"_L1), newFolder(parent, "old"));
    }

    /// Adds an etcdctl call. It uses ETCDCTL_* variables, as etcdctl refuses a flag whose variable is set.
    void addEtcdctl(const std::vector<Member> &members, const QString &arguments)
    {
        QStringList endpoints;
        for (const Member &member : members) {
            if (!member.isLearner)
                endpoints += member.clientUrls;
        }
        if (std::ranges::any_of(members,
                                [](const Member &one) { return !one.isLearner && one.clientUrls.isEmpty(); }))
            endpoints.clear();
        m_lines += "export ETCDCTL_ENDPOINTS="_L1 + wordOrVariable(endpoints.join(u','), "ENDPOINTS");
        if (!m_version.isNull() && m_version < QVersionNumber(3, 4))
            m_lines += u"export ETCDCTL_API=3"_s;
        if (m_installation != Installation::Plain) {
            const QString folder =
                isKubeadm() ? u"/etc/kubernetes/pki/etcd"_s : serverFolder() + "/tls/etcd"_L1;
            const QString client = folder + (isKubeadm() ? "/healthcheck-client"_L1 : "/client"_L1);
            m_lines +=
                {"export ETCDCTL_CACERT="_L1 + folder + (isKubeadm() ? "/ca.crt"_L1 : "/server-ca.crt"_L1),
                 u"export ETCDCTL_CERT=%1.crt"_s.arg(client), u"export ETCDCTL_KEY=%1.key"_s.arg(client)};
        }
        m_lines += "etcdctl "_L1 + arguments;
    }

    /// Ends a step. Its lines run in a subshell with `set -e`, so a failure does not close the user's shell.
    void finishStep(RestoreStep::Kind kind, const Member &member = {})
    {
        QStringList lines = std::exchange(m_lines, {});
        m_variables.removeDuplicates();
        for (qsizetype i = 0; i < m_variables.size(); ++i) {
            const bool mayBeEmpty = m_variables[i] == u"SERVER_FLAGS";
            lines.insert(i, (mayBeEmpty ? u": \"${%1?}\""_s : u": \"${%1:?}\""_s).arg(m_variables[i]));
        }
        m_steps.push_back({.kind = kind,
                           .member = member.name,
                           .peerUrl = member.peerUrls.value(0),
                           .commands = lines.isEmpty() || (lines.size() == 1 && !lines[0].contains(u'\n'))
                                           ? lines.value(0)
                                           : "( set -e\n  "_L1 + lines.join(u"\n  ") + "\n)"_L1,
                           .variables = std::exchange(m_variables, {}),
                           .settings = std::exchange(m_settings, {})});
    }

    QString useShellVariable(const char *name)
    {
        m_variables += QLatin1String(name);
        return u"\"$%1\""_s.arg(QLatin1String(name));
    }
    QString wordOrVariable(const QString &text, const char *otherwise)
    {
        return text.isEmpty() ? useShellVariable(otherwise) : shellWord(text);
    }
    QString nameOf(const Member &member) { return wordOrVariable(member.name, "MEMBER_NAME"); }
    QString peersOf(const Member &member) { return wordOrVariable(member.peerUrls.join(u','), "PEER_URL"); }
    /// The member's name, or "member-ID" if it is unusable. That is harmless: etcd sets the name at startup.
    [[nodiscard]] QString uniqueName(const Member &member) const
    {
        const auto isNamesake = [&member](const Member &other) {
            return other.id != member.id && other.name == member.name;
        };
        const bool hasSeparator = member.name.contains(u',') || member.name.contains(u'=');
        const bool isUnique = !isNamesake(m_subject) && std::ranges::none_of(m_others, isNamesake);
        const bool isUsable = !member.name.isEmpty() && !hasSeparator && isUnique;
        return isUsable ? member.name : "member-"_L1 + QString::number(member.id, 16);
    }
    QString tokenFile() { return dataDirectory() + u'/' + shellWord(m_task.token); }
    QString initialCluster(const std::vector<Member> &members)
    {
        QStringList peers;
        for (const Member &member : members) {
            if (member.peerUrls.isEmpty())
                return useShellVariable("INITIAL_CLUSTER");
            for (const QString &url : member.peerUrls)
                peers += uniqueName(member) + u'=' + url;
        }
        const QString text = peers.join(u',');
        // For unprintable text, use $INITIAL_CLUSTER: a line break would inject lines into etcd.yaml.
        return wordOrVariable(isPasteable(text.toUtf8()) ? text : QString(), "INITIAL_CLUSTER");
    }
    QString dataDirectory()
    {
        return isK3sOrRke2() ? serverFolder() + "/db/etcd"_L1
               : isKubeadm() ? u"/var/lib/etcd"_s
                             : useShellVariable("DATA_DIR");
    }
    [[nodiscard]] QString serverFolder() const { return u"/var/lib/rancher/%1/server"_s.arg(m_program); }
    QString systemctlLine(const char *verb)
    {
        const QString unit = isPlain()                             ? useShellVariable("SERVICE")
                             : m_installation == Installation::K3s ? u"k3s"_s
                                                                   : u"rke2-server"_s;
        return u"systemctl %1 %2"_s.arg(QLatin1String(verb), unit);
    }
    static QString orFail(const QString &condition, const QString &message)
    {
        return u"%1 ||\n    { echo %2 >&2; exit 1; }"_s.arg(condition, shellWord(message));
    }
    static QString newFolder(const QString &parent, const char *name)
    {
        return "\"$(mktemp -d "_L1 + parent + u'/' + QLatin1String(name) + "-\"$(date +%F)\"-XXXXXX)\""_L1;
    }
    static QString controlPlaneManifestNames()
    {
        return u"kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml "_s;
    }
    static QString continuedLines(const QStringList &parts) { return parts.join(u" \\\n    "); }

    [[nodiscard]] bool isPlain() const { return m_installation == Installation::Plain; }
    [[nodiscard]] bool isKubeadm() const { return m_installation == Installation::Kubeadm; }
    [[nodiscard]] bool isK3sOrRke2() const { return !m_program.isEmpty(); }

    const RestoreTask &m_task;
    const Installation m_installation;
    const QVersionNumber m_version;
    const QString m_program; // "k3s" or "rke2", which embed etcd; otherwise empty
    Member m_subject;
    std::vector<Member> m_others;
    QStringList m_lines;
    QStringList m_variables;
    QStringList m_settings;
    std::vector<RestoreStep> m_steps;
};

} // namespace

std::vector<RestoreStep> restoreSteps(const RestoreTask &task, Installation installation)
{
    return RestorePlan(task, installation).steps();
}

QString pathOnMember(const QString &path, PathRules rules)
{
    return rules == PathRules::Posix || path.isEmpty() ? path : "./"_L1 + path.section(u'/', -1);
}

QString freshClusterToken()
{
    return "restored-"_L1 + QString::number(QRandomGenerator::system()->generate64(), 16);
}

QString listenUrls(QStringList advertised)
{
    for (QString &text : advertised) {
        QUrl url(text);
        if (QHostAddress(url.host()).isNull() && url.host() != u"localhost")
            url.setHost(u"0.0.0.0"_s);
        text = url.toString();
    }
    advertised.removeDuplicates();
    return advertised.join(u',');
}

} // namespace etcdscope
