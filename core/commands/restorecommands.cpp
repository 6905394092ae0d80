// SPDX-License-Identifier: Apache-2.0
#include "core/commands/restorecommands.h"

#include "core/commands/quoting.h"

#include <QCryptographicHash>
#include <QHostAddress>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Writes the steps of one task. Lines and variables collect until finish() makes a step of them.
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
        constexpr size_t maxMembers = 32; // a file can list any number
        m_subject.id = task.memberId;
        for (const Member &member : task.members) {
            if (task.memberId != 0 && member.id == task.memberId &&
                task.goal != RestoreTask::Goal::RestoreSnapshot)
                m_subject = member;
            else if (!member.name.isEmpty() && !member.peerUrls.isEmpty() && m_others.size() < maxMembers)
                m_others.push_back(member);
        }
        // etcd takes one learner at a time, so those that stay learners come last.
        std::ranges::stable_sort(m_others, {}, &Member::isLearner);
    }

    std::vector<RestoreStep> steps()
    {
        switch (m_task.goal) {
        case RestoreTask::Goal::RestoreSnapshot:
            restoreSnapshot();
            break;
        case RestoreTask::Goal::KeepSurvivor:
            keepSurvivor();
            break;
        case RestoreTask::Goal::ReplaceMember:
            replaceMember();
            break;
        }
        return std::move(m_steps);
    }

private:
    using enum RestoreStep::Kind;

    static constexpr QLatin1String manifests{"/etc/kubernetes/manifests"};
    static constexpr QLatin1String stoppedManifests{"/etc/kubernetes/stopped"};

    // --- the goals ---

    void restoreSnapshot()
    {
        const bool isRefused = isEmbedded() && !m_task.hasChecksum;
        const QString path = isRefused ? QString() : unpacked();
        if (isRefused)
            finish(AddChecksum);
        stop(StopAll);
        std::erase_if(m_others, [](const Member &member) { return member.isLearner; });
        if (isEmbedded()) {
            m_lines += m_program + " server --cluster-reset --cluster-reset-restore-path="_L1 +
                       word(path, "SNAPSHOT");
            finish(Restore);
            m_lines += service("start");
            finish(StartRestored);
            join({}, {});
            return check({});
        }
        if (m_others.empty())
            m_others.emplace_back();
        for (const Member &member : m_others)
            restore(member, path);
        if (isKubeadm())
            m_lines += u"mv %1/etcd.yaml %2"_s.arg(stoppedManifests, manifests);
        finish(StartRestored);
        resumeKubernetes();
        check(m_others);
    }

    void keepSurvivor()
    {
        stop(StopAll);
        const QString data = dataDirectory();
        m_lines += u"cp -a %1/member %2"_s.arg(data, newFolder(isEmbedded() ? serverFolder() : data, "copy"));
        finish(CopyData, m_subject);

        // Without its data, a member would start as an empty cluster.
        m_lines += u"ls -d %1/member/wal"_s.arg(dataDirectory());
        if (isEmbedded())
            m_lines += m_program + " server --cluster-reset"_L1;
        else
            start(m_subject, {u"--force-new-cluster"_s});
        finish(ForceNewCluster, m_subject);

        if (isEmbedded()) {
            m_lines += service("start");
        } else if (isKubeadm()) {
            etcdctl({m_subject}, u"endpoint health"_s);
            m_lines += u"mv %1/etcd.yaml %2"_s.arg(stoppedManifests, manifests);
        }
        finish(StartNormally, m_subject);

        std::vector<Member> cluster{m_subject};
        if (m_others.empty() && m_subject.peerUrls.isEmpty()) // the members are not known
            m_others.emplace_back();
        for (const Member &member : m_others) {
            join(member, cluster);
            cluster.push_back(member);
        }
        resumeKubernetes();
        check(cluster);
    }

    void replaceMember()
    {
        stop(Stop, m_subject);
        etcdctl(m_others, "member remove "_L1 +
                              (m_subject.id ? QString::number(m_subject.id, 16) : variable("MEMBER_ID")));
        finish(Remove, m_subject);
        join(m_subject, m_others);
        std::vector<Member> cluster = m_others;
        cluster.push_back(m_subject);
        check(cluster);
    }

    // --- steps ---

    void stop(RestoreStep::Kind kind, const Member &member = {})
    {
        if (isEmbedded())
            m_lines += service("stop");
        if (m_installation == Installation::Rke2) // its etcd is a pod, which outlives the service
            m_lines += u"rke2-killall.sh"_s;
        if (isKubeadm()) {
            m_lines +=
                {"mkdir -p "_L1 + stoppedManifests, "cd "_L1 + manifests,
                 u"mv etcd.yaml %1%2"_s.arg(kind == StopAll ? controlPlane() : QString(), stoppedManifests),
                 u"while pgrep -x etcd >/dev/null; do sleep 1; done"_s};
        }
        finish(kind, member);
    }

    /// Returns the path of the file to restore.
    QString unpacked()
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
        finish(Unpack);
        return path;
    }

    /// The old data is only moved when the new data is there.
    void restore(const Member &member, const QString &path)
    {
        const bool hasEtcdutl = m_version.isNull() || m_version >= QVersionNumber(3, 5);
        // With the old token the cluster would get its old id, and take a member with the old data for its
        // own.
        const QByteArray token =
            QCryptographicHash::hash(path.toUtf8(), QCryptographicHash::Sha256).toHex().left(8);
        QStringList parts{(hasEtcdutl ? "etcdutl"_L1 : "ETCDCTL_API=3 etcdctl"_L1) + " snapshot restore "_L1 +
                              word(path, "SNAPSHOT"),
                          u"--data-dir=\"$new/data\" --name="_s + nameOf(member),
                          "--initial-advertise-peer-urls="_L1 + peersOf(member),
                          "--initial-cluster="_L1 + (member.name.isEmpty()
                                                         ? nameOf(member) + u'=' + peersOf(member)
                                                         : initialCluster(m_others)),
                          "--initial-cluster-token=restored-"_L1 + QLatin1String(token)};
        if (!m_task.hasChecksum)
            parts += u"--skip-hash-check"_s;
        // A file tells no patch release. An older etcdutl of 3.5 refuses the flags before it writes anything.
        const bool mayBump = m_version.isNull() || m_version == QVersionNumber(3, 5, 0);
        if ((m_task.isKubernetes || isKubeadm()) && (mayBump || canBumpRevision(m_version)))
            parts += u"--bump-revision=1000000000 --mark-compacted"_s;
        const QString data = dataDirectory();
        m_lines += {"mkdir -p -m 700 "_L1 + data, "new="_L1 + newFolder(data, "new"), continued(parts)};
        moveAside();
        m_lines += {"mv \"$new/data/member\" "_L1 + data, u"rmdir \"$new/data\" \"$new\""_s};
        finish(Restore, member);
    }

    /// `cluster` are the members that are there by now. A learner that fails to start cannot cost them their
    /// quorum.
    void join(const Member &member, std::vector<Member> cluster)
    {
        if (isEmbedded()) {
            moveAside();
            m_lines += service("start");
            return finish(Join, member);
        }
        const bool hasLearners = m_version.isNull() || m_version >= QVersionNumber(3, 4);
        const std::vector<Member> asked = cluster;
        etcdctl(asked, u"member add %1--peer-urls=%2 -- %3"_s.arg(hasLearners ? u"--learner "_s : QString(),
                                                                  peersOf(member), nameOf(member)));
        finish(Add, member);

        cluster.push_back(member);
        moveAside();
        start(member, {"--initial-cluster="_L1 +
                           (asked.empty() ? variable("INITIAL_CLUSTER") : initialCluster(cluster)),
                       u"--initial-cluster-state=existing"_s});
        finish(Join, member);
        if (!hasLearners || member.isLearner)
            return;
        etcdctl(asked, u"member promote \"$(etcdctl member list | grep -F -e %1, | cut -d, -f1)\""_s.arg(
                           word(member.peerUrls.value(0), "PEER_URL")));
        finish(Promote, member);
    }

    void resumeKubernetes()
    {
        if (!isKubeadm())
            return;
        m_lines += {"cd "_L1 + stoppedManifests, "mv "_L1 + controlPlane() + manifests,
                    u"systemctl restart kubelet"_s};
        finish(ResumeKubernetes);
    }

    void check(const std::vector<Member> &members)
    {
        if (m_installation == Installation::K3s) {
            m_lines += u"k3s kubectl get nodes"_s;
        } else if (m_installation == Installation::Rke2) {
            m_lines +=
                u"/var/lib/rancher/rke2/bin/kubectl --kubeconfig=/etc/rancher/rke2/rke2.yaml get nodes"_s;
        } else {
            etcdctl(members, u"member list"_s);
            // With --cluster, a learner would be asked too, and refuse.
            m_lines += std::ranges::any_of(members, &Member::isLearner)
                           ? u"etcdctl endpoint health"_s
                           : u"etcdctl endpoint health --cluster"_s;
        }
        finish(Check);
    }

    // --- lines ---

    /// `flags` are words for the shell.
    void start(const Member &member, const QStringList &flags)
    {
        if (isKubeadm()) {
            // The flags follow the line "- etcd" of a copy of the manifest, and replace those of the same
            // name.
            m_lines += {"cd "_L1 + stoppedManifests, "printf '%s\\n' "_L1 + flags.join(u' ') + " > flags"_L1,
                        uR"(awk 'NR == FNR { flag[++n] = $0; split($0, part, "="); given[part[1]]; next }
    { split($2, part, "=") } part[1] in given { next } { print }
    /^ *- etcd$/ { sub(/etcd$/, ""); for (i = 1; i <= n; i++) print $0 flag[i]; found = 1 }
    END { exit 1 - found }' flags etcd.yaml > changed.yaml)"_s,
                        u"mv changed.yaml %1/etcd.yaml"_s.arg(manifests)};
            return;
        }
        const QString peers = peersOf(member);
        const QString clients = word(member.clientUrls.join(u','), "CLIENT_URL");
        QStringList parts =
            QStringList{u"etcd --name=%1 --data-dir=%2"_s.arg(nameOf(member), dataDirectory())};
        parts += flags;
        parts += {"--initial-advertise-peer-urls="_L1 + peers,
                  "--listen-peer-urls="_L1 + word(listenUrls(member.peerUrls), "PEER_URL"),
                  "--advertise-client-urls="_L1 + clients,
                  "--listen-client-urls="_L1 + word(listenUrls(member.clientUrls), "CLIENT_URL")};
        if (member.clientUrls.join(u',').contains(u"https://")) {
            parts += "--cert-file="_L1 + variable("CERT_FILE");
            parts += "--key-file="_L1 + variable("KEY_FILE");
            parts += "--client-cert-auth --trusted-ca-file="_L1 + variable("CA_FILE");
        }
        if (member.peerUrls.join(u',').contains(u"https://")) {
            parts += "--peer-cert-file="_L1 + variable("PEER_CERT_FILE");
            parts += "--peer-key-file="_L1 + variable("PEER_KEY_FILE");
            parts += "--peer-client-cert-auth --peer-trusted-ca-file="_L1 + variable("PEER_CA_FILE");
        }
        m_lines += continued(parts);
    }

    /// A data directory is often a mount point, so the old data stays inside it.
    void moveAside()
    {
        const QString parent = isEmbedded() ? serverFolder() : dataDirectory();
        // On the wrong host, or with DATA_DIR from an earlier step, this would be the survivor's data.
        m_lines +=
            u"if [ -f %1 ] && ! flock -n %1 true; then\n    echo 'etcd is using this data' >&2; exit 1\n  fi"_s
                .arg(parent + (isEmbedded() ? "/db/etcd"_L1 : ""_L1) + "/member/snap/db"_L1);
        m_lines += u"if [ -e %1 ]; then\n    mv %1 %2\n  fi"_s.arg(
            parent + (isEmbedded() ? "/db"_L1 : "/member"_L1), newFolder(parent, "old"));
    }

    /// Variables instead of flags, because etcdctl refuses a flag whose variable is set in the user's shell.
    void etcdctl(const std::vector<Member> &members, const QString &arguments)
    {
        QStringList endpoints;
        for (const Member &member : members) {
            if (!member.isLearner)
                endpoints += member.clientUrls;
        }
        m_lines += "export ETCDCTL_ENDPOINTS="_L1 +
                   (isEmbedded() ? u"https://127.0.0.1:2379"_s : word(endpoints.join(u','), "ENDPOINT"));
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

    /// The subshell keeps a failure from running the next line, and from closing the user's shell.
    void finish(RestoreStep::Kind kind, const Member &member = {})
    {
        QStringList lines = std::exchange(m_lines, {});
        m_variables.removeDuplicates();
        for (qsizetype i = 0; i < m_variables.size(); ++i)
            lines.insert(i, u": \"${%1:?}\""_s.arg(m_variables[i]));
        m_steps.push_back({.kind = kind,
                           .member = member.name,
                           .commands = lines.isEmpty() || (lines.size() == 1 && !lines[0].contains(u'\n'))
                                           ? lines.value(0)
                                           : "( set -e\n  "_L1 + lines.join(u"\n  ") + "\n)"_L1,
                           .variables = std::exchange(m_variables, {})});
    }

    // --- words ---

    QString variable(const char *name)
    {
        m_variables += QLatin1String(name);
        return u"\"$%1\""_s.arg(QLatin1String(name));
    }
    QString word(const QString &text, const char *otherwise)
    {
        return text.isEmpty() ? variable(otherwise) : shellWord(text);
    }
    QString nameOf(const Member &member) { return word(member.name, "MEMBER_NAME"); }
    QString peersOf(const Member &member) { return word(member.peerUrls.join(u','), "PEER_URL"); }
    QString initialCluster(const std::vector<Member> &members)
    {
        QStringList peers;
        for (const Member &member : members) {
            if (member.name.isEmpty() || member.peerUrls.isEmpty())
                return variable("INITIAL_CLUSTER");
            for (const QString &url : member.peerUrls)
                peers += member.name + u'=' + url;
        }
        const QString text = peers.join(u',');
        // A line break would add lines to a manifest.
        return isPasteable(text.toUtf8()) ? shellWord(text) : variable("INITIAL_CLUSTER");
    }
    QString dataDirectory()
    {
        return isEmbedded()  ? serverFolder() + "/db/etcd"_L1
               : isKubeadm() ? u"/var/lib/etcd"_s
                             : variable("DATA_DIR");
    }
    [[nodiscard]] QString serverFolder() const { return u"/var/lib/rancher/%1/server"_s.arg(m_program); }
    [[nodiscard]] QString service(const char *verb) const
    {
        return u"systemctl %1 %2"_s.arg(QLatin1String(verb),
                                        m_installation == Installation::K3s ? "k3s"_L1 : "rke2-server"_L1);
    }
    static QString newFolder(const QString &parent, const char *name)
    {
        return "\"$(mktemp -d "_L1 + parent + u'/' + QLatin1String(name) + "-\"$(date +%F)\"-XXXXXX)\""_L1;
    }
    static QString controlPlane()
    {
        return u"kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml "_s;
    }
    static QString continued(const QStringList &parts) { return parts.join(u" \\\n    "); }

    [[nodiscard]] bool isKubeadm() const { return m_installation == Installation::Kubeadm; }
    [[nodiscard]] bool isEmbedded() const { return !m_program.isEmpty(); }

    const RestoreTask &m_task;
    const Installation m_installation;
    const QVersionNumber m_version;
    const QString m_program; // that has etcd built in
    Member m_subject;
    std::vector<Member> m_others;
    QStringList m_lines;
    QStringList m_variables;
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

bool canBumpRevision(const QVersionNumber &version)
{
    return version >= (version >= QVersionNumber(3, 5) ? QVersionNumber(3, 5, 10) : QVersionNumber(3, 4, 28));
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
