// SPDX-License-Identifier: Apache-2.0
// Prints the steps that the window shows for plain etcd, as JSON:
//
//     print_plan restore SNAPSHOT
//     print_plan replace DATA_DIR
//     print_plan survive|survive-alone DATA_DIR NEW_SNAPSHOT
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotsaving.h"
#include "core/analysis/datadir/survivor.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/commands/restorecommands.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <cstdio>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

RestoreTask taskOf(const QString &goal, const QString &path, const QString &newPath)
{
    const RecoveryChoice choice{.salvages = true, .apply = RecoveryChoice::Apply::All};
    SnapshotProgress progress;
    const StoredFiles files = readStoredFiles(path, choice, progress);
    if (files.fault || (goal != u"restore" && !files.member))
        qFatal("cannot read %s", qPrintable(path));
    if (goal == u"restore") {
        return {.members = files.contents->members,
                .version = files.contents->facts.clusterVersion,
                .snapshotPath = path,
                .alarms = files.contents->facts.alarms};
    }
    const MemberFiles &member = *files.member;
    if (goal == u"replace" || shouldForceNewCluster(member)) {
        return {.goal =
                    goal == u"replace" ? RestoreTask::Goal::ReplaceMember : RestoreTask::Goal::KeepSurvivor,
                .members = member.members,
                .memberId = member.memberId,
                .version = member.version};
    }
    SnapshotSaving saving(path, choice, newPath);
    QObject::connect(&saving, &Job::finished, qApp, &QCoreApplication::quit);
    QCoreApplication::exec();
    if (saving.state() != Job::State::Finished)
        qFatal("cannot write %s", qPrintable(newPath));
    const WrittenSnapshot &written = saving.outcome().written;
    RestoreTask task{.members = written.members, .version = written.clusterVersion, .snapshotPath = newPath};
    if (goal == u"survive-alone")
        task.restoredIds = {member.memberId};
    return task;
}

/// Where the text of the step tells the user to run it.
QString hostsOf(const RestoreStep &step)
{
    using enum RestoreStep::Kind;
    if (step.kind == StopAll || step.kind == StartRestored)
        return u"all"_s;
    return QList{StopClients, ClearAlarms, Remove, Add, Promote, Check}.contains(step.kind) ? u"any"_s
                                                                                            : step.peerUrl;
}

} // namespace

int main(int argc, char **argv)
{
    using enum RestoreStep::Kind;
    const QCoreApplication application(argc, argv);
    const QStringList words = QCoreApplication::arguments();
    QJsonArray steps;
    for (const RestoreStep &step :
         restoreSteps(taskOf(words.value(1), words.value(2), words.value(3)), Installation::Plain)) {
        steps +=
            QJsonObject{{u"hosts"_s, hostsOf(step)},
                        {u"commands"_s, step.commands},
                        {u"variables"_s, QJsonArray::fromStringList(step.variables)},
                        {u"settings"_s, QJsonArray::fromStringList(step.settings)},
                        {u"repeats"_s,
                         QList{StartNormally, ClearAlarms, Remove, Add, Promote, Check}.contains(step.kind)}};
    }
    std::puts(QJsonDocument(steps).toJson().constData());
}
