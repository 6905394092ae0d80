// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/base/async/foreachcall.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/namespaceplan.h"
#include "core/kubernetes/objectcheck.h"
#include "core/values/content/valuedecoder.h"
#include "tests/bench/workspacebench.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFile>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int namespaceCount = 200;

QByteArray storedForm(const QByteArray &yaml)
{
    const EncodedValue value = encodeValue({{"kubernetes"}}, decodeValue(yaml, {"yaml"}).datum);
    if (value.error)
        qFatal("an object cannot be encoded");
    return value.bytes;
}

QByteArray numbered(const char *word, qint64 number)
{
    return word + QByteArray::number(number).rightJustified(7, '0');
}

/// Writes the Pods in turn into the namespaces. The names have the length of those that they replace.
void fill(const QString &endpoint, qint64 pods)
{
    WorkspaceBench bench({endpoint});
    QFile file(QStringLiteral(ETCDSCOPE_POD));
    const QByteArray pod = storedForm(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
    const QByteArray space =
        storedForm("apiVersion: v1\nkind: Namespace\nmetadata: {name: team-0000000, uid: invented}\n");
    constexpr qint64 perTransaction = 100;
    KeySpace &keys = bench.link().keys();
    Call<void> writing = forEachCall((namespaceCount + pods) / perTransaction, 8, &keys, [&](size_t part) {
        Transaction puts;
        for (qint64 i = qint64(part) * perTransaction; i < qint64(part + 1) * perTransaction; ++i) {
            const QByteArray team = numbered("team-", i % namespaceCount);
            const QByteArray name = numbered("pod-", i);
            const bool isPod = i >= namespaceCount;
            puts.success.emplace_back(PutStep{.key = isPod ? QByteArray("/registry/pods/" + team + '/' + name)
                                                           : QByteArray("/registry/namespaces/" + team),
                                              .value = QByteArray(isPod ? pod : space)
                                                           .replace("team-0000000", team)
                                                           .replace("pod-0000000", name),
                                              .isNew = true});
        }
        return withoutValue(keys.store().commit(puts));
    });
    std::optional<Result<void>> outcome;
    writing.then(&keys, [&outcome](const Result<void> &result) { outcome = result; });
    bench.waitFor([&outcome] { return outcome.has_value(); });
    if (!*outcome)
        qFatal("the Pods cannot be written");
    WorkspaceBench::report({{u"bench"_s, u"fill_pods"_s}, {u"pods"_s, pods}, {u"bytes_each"_s, pod.size()}});
}

/// Milliseconds from choosing a namespace to the text of its file.
double timeOfManifests(WorkspaceBench &bench, const QByteArrayList &prefixes, qint64 objects)
{
    KeySpace &keys = bench.link().keys();
    std::optional<qsizetype> printed;
    bench.begin();
    Call<SharedPlan> planning = planNamespace(keys.store(), {.prefixes = prefixes}, numbered("team-", 100));
    planning.then(&keys, [&printed](const Result<SharedPlan> &plan) {
        printed =
            plan ? manifestFile(**plan, (*plan)->preselectedObjects(true), SecretValues::Shown).objects : 0;
    });
    const double time = bench.waitFor([&printed] { return printed.has_value(); });
    if (*printed != objects)
        qFatal("the manifests are wrong");
    return time;
}

void check(const QString &path, qint64 pods)
{
    QElapsedTimer clock;
    clock.start();
    SnapshotOpening opening(path);
    QEventLoop loop;
    QObject::connect(&opening, &SnapshotOpening::finished, &loop, &QEventLoop::quit);
    loop.exec();
    if (opening.fault())
        qFatal("the snapshot cannot be opened");
    WorkspaceBench bench(opening.services());
    const qint64 opened = clock.elapsed();

    KeySpace &keys = bench.link().keys();
    bench.begin();
    const ApiServerPrefixes found(keys);
    bench.waitFor([&found] { return found.hasScanSucceeded(); });
    const ObjectCheck job(keys, {.prefixes = found.prefixes()});
    const double time = bench.waitFor([&job] { return !job.isActive(); });
    if (job.report().checked != pods + namespaceCount || job.report().findingCount() != 0)
        qFatal("the check is wrong");
    WorkspaceBench::report({{u"bench"_s, u"check_objects"_s},
                            {u"opened_ms"_s, opened},
                            {u"ms"_s, time},
                            {u"longest_gap_ms"_s, bench.longestGap()},
                            {u"peak_mib"_s, WorkspaceBench::peakMebibytes()}});
    WorkspaceBench::report({{u"bench"_s, u"plan"_s},
                            {u"ms"_s, timeOfManifests(bench, found.prefixes(), pods / namespaceCount + 1)}});
}

} // namespace

/// Takes an endpoint or a snapshot, and a number of Pods in hundreds. Fills the first, or checks the second.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QString source = QApplication::arguments().value(1);
    const qint64 pods = QApplication::arguments().value(2).toLongLong() * 100;
    if (source.startsWith(u"http"_s))
        fill(source, pods);
    else
        check(source, pods);
}
