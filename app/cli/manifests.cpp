// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/verbs.h"
#include "app/cli/verbsource.h"
#include "core/base/async/call.h"
#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/base/result.h"
#include "core/connections/session/link.h"
#include "core/edit/writes/keyspace.h"
#include "core/kubernetes/apiserverprefixes.h"
#include "core/kubernetes/lostnamespaces.h"
#include "core/kubernetes/namespaceplan.h"
#include "core/store/keyrange.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/kubernetes/manifestsentences.h"

#include <QBitArray>
#include <QByteArray>
#include <QByteArrayList>
#include <QCommandLineParser>
#include <QCoreApplication>
#include <QObject>
#include <QProcessEnvironment>

#include <algorithm>
#include <atomic>
#include <memory>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Runs `etcdscope manifests`. kubectl may apply the output, so nothing is printed until all objects are read
/// and the check that all endpoints belong to one cluster is done.
class ManifestsRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(Manifests)
    Q_DISABLE_COPY_MOVE(ManifestsRun)

public:
    ManifestsRun(QByteArray name, const QCommandLineParser &parser, SourceRequest request, Console &console)
        : m_name(std::move(name))
        , m_options(parser.optionNames())
        , m_givenPrefixes(request.prefixes)
        , m_console(console)
        , m_source(std::move(request), console)
    {
        connect(&m_source, &VerbSource::opened, this, &ManifestsRun::findPrefixes);
    }

private:
    [[nodiscard]] KeySpace &keys() const { return m_source.link().keys(); }

    template<class T> [[nodiscard]] bool succeeded(const Result<T> &result)
    {
        if (!result)
            m_console.fail(m_source.failureText(result.error()));
        return result.ok();
    }

    void findPrefixes()
    {
        if (!keys().store().features().history)
            return m_console.fail(tr("Manifests need the v3 API."));
        m_console.showProgress([this] { return tr("Read %Ln object(s)…", nullptr, int(*m_objectsRead)); });
        m_names = findApiServerPrefixes(keys().store(), m_source.readableRanges());
        m_names.then(this, [this](const Result<QByteArrayList> &found) {
            if (succeeded(found))
                planManifests(found->isEmpty() ? givenFolders() : *found);
        });
    }

    /// The --prefix values, each ending in '/'. They are the fallback if no Kubernetes prefix is detected.
    [[nodiscard]] QByteArrayList givenFolders() const
    {
        QByteArrayList folders = m_givenPrefixes;
        for (QByteArray &folder : folders)
            folder += folder.endsWith('/') ? "" : "/";
        folders.erase(std::unique(folders.begin(), folders.end()), folders.end());
        return folders;
    }

    /// Returns an error message unless `prefixes` belong to one Kubernetes cluster and are fully readable.
    [[nodiscard]] QString prefixProblem(const QByteArrayList &prefixes) const
    {
        if (prefixes.isEmpty())
            return QStringList(
                       QStringList{tr("No Kubernetes objects were found. If you know their prefix, give "
                                      "it with --prefix.")} +
                       m_source.omissionNotes())
                .join(u' ');
        if (clustersOf(prefixes).size() > 1)
            return tr("Several clusters keep their objects here: %1. Choose one with --prefix.")
                .arg(printable(prefixes.join(", ")));
        for (const QByteArray &prefix : prefixes) {
            if (!m_source.readableRanges().covers(KeyRange::prefix(prefix)))
                return tr("A namespace has objects all over %1, but only a part of that may be read.")
                    .arg(printable(prefix));
        }
        return {};
    }

    void planManifests(const QByteArrayList &prefixes)
    {
        if (const QString problem = prefixProblem(prefixes); !problem.isEmpty())
            return m_console.fail(problem);
        m_objects = {prefixes, m_source.requestedRevision(), keys().preferences().rules().encryptionKeys()};
        m_planning = planNamespace(keys().store(), m_objects, m_name, m_objectsRead);
        m_planning.then(this, [this](const Result<SharedPlan> &planned) {
            if (!succeeded(planned))
                return;
            m_plan = *planned;
            m_plan->objects.empty() ? failForEmptyPlan() : compareWithCluster();
        });
    }

    void failForEmptyPlan()
    {
        m_names = listNamespaces(keys().store(), m_objects);
        m_names.then(this, [this](const Result<QByteArrayList> &existing) {
            if (!succeeded(existing))
                return;
            m_console.printNote(existing->isEmpty() ? tr("No Kubernetes namespace was found at revision %1.")
                                                          .arg(formatNumber(m_plan->at.value))
                                                    : unknownNamespaceSentence(m_name, *existing));
            QStringList hints{tr("Searched below %1. For another prefix, use --prefix.")
                                  .arg(printable(m_objects.prefixes.join(", ")))};
            if (!m_source.requestedRevision().isValid())
                hints += tr("If it was deleted, try an older revision with --rev, or an older snapshot.");
            else
                hints += tr("It may exist at another revision.");
            m_console.fail(hints.join(u' '));
        });
    }

    /// An older revision of a cluster is compared with its newest one, as in the window.
    void compareWithCluster()
    {
        m_existing.resize(qsizetype(m_plan->objects.size()));
        if (m_source.isSnapshot() || !m_objects.at.isValid() || m_options.contains(u"all") ||
            m_options.contains(u"existing"))
            return buildManifestFile(m_options.contains(u"crds") || m_options.contains(u"all"));
        m_comparing = chained<QBitArray>(
            readNamespacePhases(keys().store(), {m_objects.prefixes, {}, m_objects.encryptionKeys}), this,
            [this](const Result<NamespacePhases> &phases) {
                return phases ? findExisting(keys().store(), m_plan, phases->terminating.contains(m_name))
                              : answered<QBitArray>(phases.error());
            });
        m_comparing.then(this, [this](const Result<QBitArray> &existing) {
            if (!succeeded(existing))
                return;
            m_existing = *existing;
            buildManifestFile(true);
        });
    }

    void buildManifestFile(bool withDefinitions)
    {
        withDefinitions = withDefinitions && !m_options.contains(u"no-crds");
        QBitArray chosen = m_plan->preselectedObjects(withDefinitions);
        // An object without a manifest counts as chosen, so that its absence is an error.
        for (qsizetype i = 0; i < chosen.size(); ++i) {
            const PlannedObject &object = m_plan->objects[size_t(i)];
            if (m_options.contains(u"all") || object.advice == PlannedObject::Advice::Impossible)
                chosen.setBit(i, withDefinitions || !object.isDefinition());
        }
        chosen &= ~m_existing;
        m_chosenCount = chosen.count(true);
        m_writing = onWorker(
            this, [plan = m_plan, chosen] { return manifestFile(*plan, chosen, SecretValues::Shown); },
            [this](ManifestFile file) {
                m_file = std::move(file);
                m_source.afterEndpointCheck([this] { print(); });
            });
    }

    void print()
    {
        m_console.write(m_file.text, [this](Console::Reader) { finishWithSummary(); });
    }

    void finishWithSummary()
    {
        const auto total = qsizetype(m_plan->objects.size());
        m_console.printNote(
            tr("Printed %1 of %Ln object(s) of the namespace “%2”, as at revision %3.", nullptr, int(total))
                .arg(formatNumber(m_file.objects), printable(m_name), formatNumber(m_plan->at.value)));
        for (const QString &line : manifestFileLines(*m_plan, m_file, m_existing))
            m_console.printNote(line);
        if (const auto existing = int(m_existing.count(true)); existing > 0)
            m_console.printNote(
                tr("Left out %Ln object(s) that the cluster still has. To print them too, add "
                   "--existing.",
                   nullptr, existing));
        if (std::ranges::count(m_plan->objects, DecryptionProblem::NoKeys, &PlannedObject::problem) > 0)
            m_console.printNote(tr("Give the EncryptionConfiguration with --encryption-config."));
        const QBitArray definitions = m_plan->preselectedObjects(true) ^ m_plan->preselectedObjects(false);
        if (!m_file.hasDefinitions && (definitions & ~m_existing).count(true) > 0)
            m_console.printNote(tr("Add --crds only if the cluster lacks the CRDs. An older CRD can remove "
                                   "fields from objects in every namespace."));
        const qsizetype missing = m_chosenCount - m_file.objects;
        if (missing > 0)
            m_console.fail(tr("%Ln object(s) have no manifest.", nullptr, int(missing)));
        else
            m_console.finish(ExitStatus::Success);
    }

    const QByteArray m_name;
    const QStringList m_options;
    const QByteArrayList m_givenPrefixes;
    const std::shared_ptr<std::atomic<qint64>> m_objectsRead = std::make_shared<std::atomic<qint64>>(0);
    Console &m_console;
    VerbSource m_source;
    ObjectSource m_objects;
    SharedPlan m_plan;
    QBitArray m_existing;
    qsizetype m_chosenCount = 0;
    ManifestFile m_file;
    Call<QByteArrayList> m_names;
    Call<SharedPlan> m_planning;
    Call<QBitArray> m_comparing;
    Call<void> m_writing;
};

StartedVerb startManifests(const QCommandLineParser &parser, Console &console)
{
    const QStringList names = parser.values(u"namespace"_s);
    if (names.size() != 1 || names.first().isEmpty() || parser.positionalArguments().size() > 1)
        return Error::local(ManifestsRun::tr("Give exactly one namespace, with --namespace NAME."));
    Result<SourceRequest> request = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (!request)
        return request.error();
    return {std::make_unique<ManifestsRun>(names.first().toUtf8(), parser, std::move(*request), console)};
}

} // namespace

Verb manifestsVerb()
{
    const QList<QCommandLineOption> own{
        {{u"n"_s, u"namespace"_s}, ManifestsRun::tr("The namespace whose objects are printed."), u"NAME"_s},
        {u"crds"_s,
         ManifestsRun::tr("Also prints CustomResourceDefinitions, for a cluster that lacks them.")},
        {u"existing"_s, ManifestsRun::tr("With --rev, also prints the objects that the cluster still has.")},
        {u"all"_s, ManifestsRun::tr("Prints every object, including CRDs, Events and finished Jobs.")},
        {u"no-crds"_s, ManifestsRun::tr("Never prints CustomResourceDefinitions.")},
        encryptionOption()};
    const QString examples =
        u"  etcdscope manifests --snapshot backup.db --namespace shop --encryption-config enc.yaml\n"
        u"  etcdscope manifests --profile staging --rev 48213 -n shop | kubectl apply -f -\n"_s;
    return {.name = u"manifests"_s,
            .arguments = {},
            .summary = ManifestsRun::tr("Prints a Kubernetes namespace for kubectl apply."),
            .details =
                ManifestsRun::tr("The output has the real values of Secrets. Standard error says what was "
                                 "left out.") +
                u'\n' + examples + u'\n' +
                ManifestsRun::tr("The default source is the ETCDCTL_ variables, then 127.0.0.1:2379.\nExit "
                                 "status: 0, or 2 after an error or if an object has no manifest."),
            .options = own + sourceOptions(),
            .start = startManifests};
}

} // namespace etcdscope
