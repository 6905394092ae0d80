// SPDX-License-Identifier: Apache-2.0
#include "app/cli/reportsaving.h"

#include "app/cli/console.h"
#include "app/cli/verbsource.h"
#include "core/analysis/datadir/lonefile.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotwriter.h"
#include "core/base/async/onworker.h"
#include "core/base/files/filepaths.h"
#include "core/base/files/owneronly.h"
#include "core/client/snapshot/checkedsnapshot.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/connections/session/session.h"
#include "ui/text/datadir/savetext.h"

#include <QCommandLineParser>
#include <QFileInfo>
#include <QProcessEnvironment>
#include <QThreadPool>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Runs --save-snapshot. It saves the database that VerbSource holds, because a pipe cannot be read twice.
class SavingRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::SaveSnapshotDialog)
    Q_DISABLE_COPY_MOVE(SavingRun)

public:
    SavingRun(SourceRequest request, QString path, Console &console)
        : m_path(std::move(path))
        , m_console(console)
        , m_source(std::move(request), console)
    {
        connect(&m_source, &VerbSource::opened, this, &SavingRun::saveRecoveredSnapshot);
    }

    ~SavingRun() override
    {
        // After Ctrl+C the process ends next, so wait until the worker has removed its unfinished file.
        if (m_saving.isActive()) {
            m_saving.cancel();
            QThreadPool::globalInstance()->waitForDone();
        }
    }

private:
    void saveRecoveredSnapshot()
    {
        const auto &files = dynamic_cast<const CheckedSnapshot &>(*m_source.session().snapshot());
        if (const QString refusal = recoveredFilesRefusal(files.facts(), m_path); !refusal.isEmpty())
            return m_console.fail(refusal);
        // Refuse to save an empty snapshot: restoring it would wipe the keys of a cluster.
        if (const std::optional<DatabaseLoss> &loss = files.facts().loss; loss && storedKeyCount(files) == 0)
            return m_console.fail(
                loss->uncertainKeys > 0
                    ? tr("No key is certain. Without the uncertain keys, there is nothing to save.")
                    : tr("No key could be read, so there is nothing to save."));
        m_console.showProgress([] { return tr("Writing the snapshot…"); });
        m_saving = onWorker<WrittenSnapshot>(this, [contents = files.contents(), member = files.member(),
                                                    path = m_path](const StopToken &stop) {
            SnapshotProgress progress{.stop = stop};
            return writeNewSnapshot(*contents,
                                    member ? member->replay->usersWithoutPassword() : QByteArrayList(), path,
                                    progress);
        });
        m_saving.then(this, [this, &files](const Result<WrittenSnapshot> &written) {
            written ? finishWithSummary(*written, files)
                    : m_console.fail(tr("%1 cannot be written: %2").arg(m_path, written.error().detail));
        });
    }

    void finishWithSummary(const WrittenSnapshot &written, const CheckedSnapshot &files)
    {
        QStringList sentences = SavedSnapshotText::notes(written, files.facts(), files.member().get());
        if (files.facts().loss)
            sentences += tr("The snapshot has no history.");
        if (files.facts().completeness() == Completeness::Uncertain)
            sentences +=
                tr("An uncertain key may be outdated or deleted. The snapshot cannot mark these keys.");
        if (files.member() && files.member()->mayHaveV2Keys)
            sentences += tr("This member may have v2 keys. They are not saved in a snapshot, so keep the "
                            "data directory.");
        if (driveIgnoresRights(m_path))
            sentences += QCoreApplication::translate(
                "DriveRights", "This drive does not restrict access, so others can read what was saved.");
        sentences += SavedSnapshotText::summary(written, m_path);
        for (const QString &sentence : std::as_const(sentences))
            m_console.printNote(sentence);
        m_console.finish(ExitStatus::Success);
    }

    const QString m_path;
    Console &m_console;
    VerbSource m_source;
    Call<WrittenSnapshot> m_saving;
};

Result<SourceRequest> readSavingOptions(const QCommandLineParser &parser, const QString &path)
{
    const QStringList allowed = u"save-snapshot snapshot salvage unused-pages apply"_s.split(u' ');
    const auto isAllowed = [&allowed](const QString &name) { return allowed.contains(name); };
    if (parser.values(u"snapshot"_s).size() != 1 || parser.positionalArguments().size() > 1 ||
        !std::ranges::all_of(parser.optionNames(), isAllowed))
        return Error::local(SavingRun::tr("--save-snapshot needs one --snapshot, and goes only with "
                                          "--salvage, --unused-pages and --apply."));
    if (path.isEmpty() || path == u"-")
        return Error::local(SavingRun::tr("--save-snapshot needs the name of a new file."));
    if (const QFileInfo target(path); target.exists() || target.isSymLink())
        return Error::local(SavingRun::tr("%1 already exists. Choose a new name.").arg(path));
    return readSourceOptions(parser, QProcessEnvironment());
}

} // namespace

QCommandLineOption saveSnapshotOption()
{
    return {u"save-snapshot"_s,
            SavingRun::tr("Saves what --snapshot reads as a new snapshot, in place of the report. With "
                          "--salvage=uncertain, it has the certain and the uncertain keys."),
            u"FILE"_s};
}

StartedVerb startSavingSnapshot(const QCommandLineParser &parser, Console &console)
{
    const QString path = pathOfArgument(parser.value(saveSnapshotOption()));
    Result<SourceRequest> request = readSavingOptions(parser, path);
    if (!request)
        return request.error();
    request->readsKeys = false;
    // --salvage=uncertain saves the certain keys too, because the newest keys would otherwise be missing.
    if (request->choice.keys == RecoveryChoice::Keys::Uncertain)
        request->choice.keys = RecoveryChoice::Keys::Both;
    return {std::make_unique<SavingRun>(std::move(*request), path, console)};
}

} // namespace etcdscope
