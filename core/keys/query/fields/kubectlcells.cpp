// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/fields/kubectlcells.h"

#include <QByteArrayList>
#include <QDateTime>
#include <QString>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

namespace etcdscope::kubectlcells {

namespace {

using Parts = std::vector<const Datum *>;

/// Collects the values at a dotted path. Annotation names contain dots, so the whole path is tried first.
void collect(const Datum &part, std::string_view path, Parts &found)
{
    if (part.kind == Datum::Kind::List) {
        for (const Datum &element : part.items)
            collect(element, path, found);
    } else if (path.empty()) {
        if (part.kind != Datum::Kind::Null)
            found.push_back(&part);
    } else if (part.kind == Datum::Kind::Map) {
        const size_t dot = part.find(path) ? std::string_view::npos : path.find('.');
        if (const Datum *const member = part.find(path.substr(0, dot)))
            collect(*member, dot == std::string_view::npos ? std::string_view() : path.substr(dot + 1),
                    found);
    }
}

Parts partsAt(const Datum &object, const QByteArray &path)
{
    Parts found;
    collect(object, {path.constData(), size_t(path.size())}, found);
    return found;
}

QByteArrayList textsAt(const Datum &object, const QByteArray &path)
{
    QByteArrayList texts;
    for (const Datum *const part : partsAt(object, path)) {
        if (part->isScalar() && !part->text.empty())
            texts += part->bytes();
    }
    return texts;
}

bool has(const Datum &object, const char *path)
{
    return !partsAt(object, path).empty();
}

bool isDeleted(const Datum &object)
{
    return has(object, "metadata.deletionTimestamp");
}

/// Returns the timestamp at `paths` in seconds since 1970, or 0 if there is none.
qint64 timeAt(const Datum &object, const char *paths)
{
    const QDateTime time = QDateTime::fromString(QString::fromLatin1(textAt(object, paths)), Qt::ISODate);
    return time.isValid() ? std::max<qint64>(time.toSecsSinceEpoch(), 0) : 0;
}

QByteArray conditionOf(const Datum &object, const char *type, const char *member = "status")
{
    for (const Datum *const condition : partsAt(object, "status.conditions")) {
        if (textAt(*condition, "type") == type)
            return textAt(*condition, member);
    }
    return {};
}

QByteArray sortedSet(QByteArrayList texts)
{
    std::sort(texts.begin(), texts.end());
    texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
    return texts.join(',');
}

QByteArray shortList(const QByteArrayList &texts, qsizetype total)
{
    QByteArray list = texts.mid(0, 3).join(',');
    if (total > 3)
        list += " + " + QByteArray::number(total - 3) + " more...";
    return list;
}

template<class Visit> void forEachMember(const Datum &object, const char *path, Visit visit)
{
    for (const Datum *const map : partsAt(object, path)) {
        for (size_t i = 0; map->kind == Datum::Kind::Map && i + 1 < map->items.size(); i += 2)
            visit(map->items[i].bytes(), map->items[i + 1].bytes());
    }
}

/// Why a container has ended; empty if it has not.
QByteArray endOf(const Datum &container)
{
    if (!has(container, "state.terminated"))
        return {};
    if (QByteArray reason = textAt(container, "state.terminated.reason"); !reason.isEmpty())
        return reason;
    if (const QByteArray signal = textAt(container, "state.terminated.signal"); signal.toInt() != 0)
        return "Signal:" + signal;
    return "ExitCode:" + QByteArray::number(textAt(container, "state.terminated.exitCode").toInt());
}

bool hasFailed(const Datum &container)
{
    return textAt(container, "state.terminated.exitCode").toInt() != 0;
}

/// The STATUS and READY of a Pod, derived from its containers. A sidecar is a long-running init container.
struct PodState
{
    QByteArray status;
    qsizetype ready = 0;
    qsizetype containers = 0;
    Parts counted; ///< the containers whose restarts are summed in the RESTARTS column

    explicit PodState(const Datum &pod)
        : status(textAt(pod, "status.reason|status.phase"))
    {
        if (conditionOf(pod, "PodScheduled", "reason") == "SchedulingGated")
            status = "SchedulingGated";
        Parts sidecars;
        if (readInitContainers(pod, sidecars) || conditionOf(pod, "Initialized") == "True") {
            counted = std::move(sidecars);
            readContainers(pod);
        }
        const QByteArray phase = textAt(pod, "status.phase");
        if (isDeleted(pod) && textAt(pod, "status.reason") == "NodeLost")
            status = "Unknown";
        else if (isDeleted(pod) && phase != "Succeeded" && phase != "Failed")
            status = "Terminating";
    }

    /// Returns whether every init container has succeeded or is a started sidecar.
    bool readInitContainers(const Datum &pod, Parts &sidecars)
    {
        const Parts wanted = partsAt(pod, "spec.initContainers");
        QByteArrayList sidecarNames;
        for (const Datum *const container : wanted) {
            if (textAt(*container, "restartPolicy") == "Always")
                sidecarNames += textAt(*container, "name");
        }
        containers = qsizetype(partsAt(pod, "spec.containers").size()) + sidecarNames.size();
        for (const Datum *const container : partsAt(pod, "status.initContainerStatuses")) {
            counted.push_back(container);
            const bool isSidecar = sidecarNames.contains(textAt(*container, "name"));
            if (isSidecar)
                sidecars.push_back(container);
            if (has(*container, "state.terminated") && !hasFailed(*container))
                continue;
            if (isSidecar && textAt(*container, "started") == "true") {
                ready += textAt(*container, "ready") == "true" ? 1 : 0;
                continue;
            }
            QByteArray why = endOf(*container) + textAt(*container, "state.waiting.reason");
            if (why.isEmpty() || why == "PodInitializing")
                why = QByteArray::number(qsizetype(counted.size()) - 1) + '/' +
                      QByteArray::number(qsizetype(wanted.size()));
            status = "Init:" + why;
            return false;
        }
        return true;
    }

    /// The Pod's status is the reason of its first waiting or terminated container.
    void readContainers(const Datum &pod)
    {
        QByteArray first;
        QByteArray firstFailure;
        bool isRunning = false;
        for (const Datum *const container : partsAt(pod, "status.containerStatuses")) {
            counted.push_back(container);
            const QByteArray why = textAt(*container, "state.waiting.reason") + endOf(*container);
            if (first.isEmpty())
                first = why;
            if (firstFailure.isEmpty() && hasFailed(*container))
                firstFailure = why;
            if (textAt(*container, "ready") == "true" && has(*container, "state.running")) {
                isRunning = true;
                ++ready;
            }
        }
        status = first.isEmpty() ? status : first;
        if (status != "Completed")
            return;
        if (isRunning && conditionOf(pod, "Ready") == "True")
            status = "Running";
        else if (isRunning || !firstFailure.isEmpty())
            status = firstFailure.isEmpty() ? QByteArray("NotReady") : firstFailure;
    }
};

/// Replaces each {path} in the column's argument by that field. Clears `isWhole` if a field is not set.
QByteArray filledIn(const Datum &object, const KubectlColumn &column, bool &isWhole)
{
    const QByteArrayList pieces = QByteArray(column.argument).split('{');
    QByteArray filled = pieces.first();
    for (const QByteArray &piece : pieces.mid(1)) {
        const qsizetype end = piece.indexOf('}');
        const QByteArray field = textAt(object, piece.left(end));
        isWhole = isWhole && !field.isEmpty();
        filled += (field.isEmpty() ? QByteArray(column.unset) : field) + piece.mid(end + 1);
    }
    return filled.trimmed();
}

} // namespace

QByteArray textAt(const Datum &object, const QByteArray &paths)
{
    for (const QByteArray &path : paths.split('|')) {
        if (const QByteArrayList texts = textsAt(object, path); !texts.isEmpty())
            return texts.first();
    }
    return {};
}

QByteArray text(const Datum &object, const KubectlColumn &column)
{
    bool isWhole = true;
    return filledIn(object, column, isWhole);
}

QByteArray reference(const Datum &object, const KubectlColumn &column)
{
    bool isWhole = true;
    const QByteArray filled = filledIn(object, column, isWhole);
    return isWhole ? filled : QByteArray();
}

QByteArray count(const Datum &object, const KubectlColumn &column)
{
    size_t total = 0;
    for (const QByteArray &path : QByteArray(column.argument).split('|')) {
        const QByteArrayList names = path.split('.');
        const Datum *field = &object;
        for (const QByteArray &name : names)
            field = field ? field->find(name.constData()) : nullptr;
        if (field)
            total += field->items.size() / (field->kind == Datum::Kind::Map ? 2 : 1);
    }
    return QByteArray::number(qsizetype(total));
}

QByteArray truth(const Datum &object, const KubectlColumn &column)
{
    const QByteArray word = textAt(object, column.argument);
    return word.left(1).toUpper() + word.mid(1);
}

QByteArray labels(const Datum &object, const KubectlColumn &column)
{
    QByteArrayList pairs;
    forEachMember(object, column.argument,
                  [&pairs](const QByteArray &name, const QByteArray &value) { pairs += name + '=' + value; });
    return sortedSet(pairs);
}

QByteArray firstThree(const Datum &object, const KubectlColumn &column)
{
    const QByteArrayList texts = textsAt(object, column.argument);
    return shortList(texts, texts.size());
}

QByteArray accessModes(const Datum &object, const KubectlColumn &column)
{
    const QByteArrayList modes = textsAt(object, column.argument);
    QByteArrayList shown;
    for (const auto &[mode, letters] : {std::pair{"ReadWriteOnce", "RWO"},
                                        {"ReadOnlyMany", "ROX"},
                                        {"ReadWriteMany", "RWX"},
                                        {"ReadWriteOncePod", "RWOP"}}) {
        if (modes.contains(QByteArray(mode)))
            shown += letters;
    }
    return shown.join(',');
}

QByteArray age(const Datum &object, const KubectlColumn &column)
{
    const qint64 time = timeAt(object, column.argument);
    return time == 0 ? QByteArray() : QByteArray::number(-time);
}

QByteArray owner(const Datum &object, const KubectlColumn &)
{
    return QByteArray(textAt(object, "metadata.ownerReferences.kind") + ' ' +
                      textAt(object, "metadata.ownerReferences.name"))
        .trimmed();
}

QByteArray podReady(const Datum &object, const KubectlColumn &)
{
    const PodState pod(object);
    return QByteArray::number(pod.ready) + '/' + QByteArray::number(pod.containers);
}

QByteArray podStatus(const Datum &object, const KubectlColumn &)
{
    return PodState(object).status;
}

QByteArray podRestarts(const Datum &object, const KubectlColumn &)
{
    const PodState pod(object);
    qint64 restarts = 0;
    qint64 last = 0;
    for (const Datum *const container : pod.counted) {
        restarts += textAt(*container, "restartCount").toInt();
        last = std::max(last, timeAt(*container, "lastState.terminated.finishedAt"));
    }
    QByteArray cell = QByteArray::number(restarts);
    if (restarts != 0 && last != 0)
        cell += '.' + QByteArray::number(last);
    return cell;
}

QByteArray jobStatus(const Datum &object, const KubectlColumn &)
{
    for (const char *const state :
         {"Complete", "Failed", "Terminating", "Suspended", "FailureTarget", "SuccessCriteriaMet"}) {
        if (std::string_view(state) == "Terminating" ? isDeleted(object)
                                                     : conditionOf(object, state) == "True")
            return state;
    }
    return "Running";
}

QByteArray jobCompletions(const Datum &object, const KubectlColumn &)
{
    const QByteArray done = QByteArray::number(textAt(object, "status.succeeded").toInt()) + '/';
    if (has(object, "spec.completions"))
        return done + textAt(object, "spec.completions");
    const QByteArray parallel = textAt(object, "spec.parallelism");
    return parallel.toInt() > 1 ? QByteArray(done + "1 of " + parallel) : QByteArray(done + '1');
}

QByteArray jobDuration(const Datum &object, const KubectlColumn &)
{
    const qint64 start = timeAt(object, "status.startTime");
    const qint64 end = timeAt(object, "status.completionTime");
    return start == 0 ? QByteArray()
                      : QByteArray::number(end == 0 ? -start : std::max<qint64>(end - start, 0));
}

QByteArray balancerAddresses(const Datum &object, const KubectlColumn &)
{
    QByteArrayList addresses;
    for (const Datum *const ingress : partsAt(object, "status.loadBalancer.ingress"))
        addresses += textAt(*ingress, "ip|hostname");
    addresses.removeAll(QByteArray());
    return sortedSet(addresses);
}

QByteArray externalAddresses(const Datum &object, const KubectlColumn &column)
{
    const QByteArray type = textAt(object, "spec.type");
    if (type == "ExternalName")
        return textAt(object, "spec.externalName");
    QByteArrayList addresses = textsAt(object, "spec.externalIPs");
    if (type != "LoadBalancer")
        return addresses.join(',');
    if (const QByteArray balanced = balancerAddresses(object, column); !balanced.isEmpty())
        addresses.prepend(balanced);
    return addresses.isEmpty() ? QByteArray("<pending>") : addresses.join(',');
}

QByteArray servicePorts(const Datum &object, const KubectlColumn &)
{
    QByteArrayList ports;
    for (const Datum *const port : partsAt(object, "spec.ports")) {
        QByteArray &shown = ports.emplace_back(textAt(*port, "port"));
        if (const QByteArray onNode = textAt(*port, "nodePort"); onNode.toInt() > 0)
            shown += ':' + onNode;
        shown += '/' + textAt(*port, "protocol");
    }
    return ports.join(',');
}

QByteArray endpoints(const Datum &object, const KubectlColumn &)
{
    if (!has(object, "subsets"))
        return "<none>";
    QByteArrayList first;
    qsizetype total = 0;
    for (const Datum *const subset : partsAt(object, "subsets")) {
        const QByteArrayList addresses = textsAt(*subset, "addresses.ip");
        const QByteArrayList ports = textsAt(*subset, "ports.port");
        const qsizetype pairs = addresses.size() * std::max<qsizetype>(ports.size(), 1);
        total += pairs;
        for (qsizetype i = 0; i < pairs && first.size() < 3; ++i) {
            QByteArray &shown = first.emplace_back(addresses[i % addresses.size()]);
            if (!ports.isEmpty())
                shown = (shown.contains(':') ? QByteArray('[' + shown + ']') : shown) + ':' +
                        ports[i / addresses.size()];
        }
    }
    return shortList(first, total);
}

QByteArray ingressPorts(const Datum &object, const KubectlColumn &)
{
    return has(object, "spec.tls") ? "80, 443" : "80";
}

QByteArray nodeStatus(const Datum &object, const KubectlColumn &)
{
    const QByteArray ready = conditionOf(object, "Ready");
    QByteArray status = ready.isEmpty() ? "Unknown" : ready == "True" ? "Ready" : "NotReady";
    if (textAt(object, "spec.unschedulable") == "true")
        status += ",SchedulingDisabled";
    return status;
}

QByteArray nodeRoles(const Datum &object, const KubectlColumn &)
{
    const QByteArray prefix = "node-role.kubernetes.io/";
    QByteArrayList roles;
    forEachMember(object, "metadata.labels", [&](const QByteArray &name, const QByteArray &value) {
        if (name.startsWith(prefix) || name == "kubernetes.io/role")
            roles += name.startsWith(prefix) ? name.mid(prefix.size()) : value;
    });
    roles.removeAll(QByteArray());
    return sortedSet(roles);
}

QByteArray volumeStatus(const Datum &object, const KubectlColumn &)
{
    return isDeleted(object) ? QByteArray("Terminating") : textAt(object, "status.phase");
}

QByteArray claimCapacity(const Datum &object, const KubectlColumn &)
{
    if (textAt(object, "spec.volumeName").isEmpty())
        return {};
    return has(object, "status.capacity.storage") ? textAt(object, "status.capacity.storage")
                                                  : QByteArray("0");
}

QByteArray eventObject(const Datum &object, const KubectlColumn &)
{
    QByteArray shown = textAt(object, "involvedObject.kind").toLower();
    if (const QByteArray name = textAt(object, "involvedObject.name"); !name.isEmpty())
        shown += '/' + name;
    return shown;
}

} // namespace etcdscope::kubectlcells
