// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/stageapply.h"
#include "tests/bench/workspacebench.h"
#include "ui/edit/changes/changesworkspace.h"
#include "ui/edit/review/reviewpage.h"
#include "ui/widgets/lists/groupedlist.h"

#include <QAction>
#include <QApplication>
#include <QElapsedTimer>
#include <QJsonObject>
#include <QTimer>

#include <algorithm>
#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

std::shared_ptr<const BulkPlan> planOfAll(WorkspaceBench &bench)
{
    const auto preview =
        bench.link().keys().bulk().preview(BulkScope({BulkPart::directory("/app/", '/')}), BulkKind::Delete);
    preview->start();
    bench.waitFor([&] { return preview->state() == BulkPreview::State::Ready; });
    return preview->plan();
}

void measureReview(WorkspaceBench &bench, ChangesWorkspace &workspace, QJsonObject &figures)
{
    PendingChanges &pending = bench.link().keys().pending();
    const auto plan = planOfAll(bench);
    std::vector<Write> writes;
    for (quint32 i = 0; i < std::min(plan->size(), 10'000U); ++i)
        writes.push_back(Write::save(plan->entry(i), plan->entry(i).value + "\nmore"));
    (void)pending.put(writes);
    bench.begin();
    QTimer::singleShot(0, &workspace, &QWidget::show);
    figures[u"review_ms"] = bench.waitFor(
        [&] { return workspace.isVisible() && workspace.findChild<ReviewPage *>()->isFilled(); });
    for (size_t i = 0; i < writes.size(); i += 999) {
        workspace.findChild<GroupedList *>(u"stageList"_s)->select(writes[i].key);
        bench.live(100);
        workspace.findChild<QAction *>(u"changes.drop"_s)->trigger();
        bench.live(100);
    }
    figures[u"review_gap_ms"] = bench.longestGap();
    pending.discardStaged([](const StagedChange &) { return true; });
}

const BulkRun *deleteAll(WorkspaceBench &bench)
{
    KeySpace &keys = bench.link().keys();
    const BulkRun *const run = keys.bulk().remove(planOfAll(bench));
    bench.waitFor([&] { return !run->isActive() && keys.feed().position() >= run->position(); });
    bench.live(500);
    return run;
}

void measureUndo(WorkspaceBench &bench, ChangesWorkspace &workspace, QJsonObject &figures)
{
    KeySpace &keys = bench.link().keys();
    const BulkRun *const run = deleteAll(bench);
    bench.begin();
    workspace.actUnseen(ToUndo{run->id(), Api::V3});
    bench.waitFor([&] { return keys.stage().counts().changes == run->total(); });
    keys.apply().start(StageApply::Manner::InParts);
    figures[u"undo_ms"] = bench.waitFor([&] { return keys.stage().changes().isEmpty(); });
    bench.live(500);
    figures[u"undo_gap_ms"] = bench.longestGap();
}

/// A save, and its bare transaction without run, journal and workspace, in turns.
void measureSave(WorkspaceBench &bench, QJsonObject &figures)
{
    KeySpace &keys = bench.link().keys();
    Entry entry{.key = "/saved"};
    std::vector<double> times[2];
    for (int i = 0; i < 402; ++i) {
        const QByteArray value = QByteArray::number(i);
        QElapsedTimer clock;
        clock.start();
        const auto await = [&](auto call) {
            call.then(qApp, [&](const auto &result) {
                times[i % 2].push_back(double(clock.nsecsElapsed()) / 1e6);
                entry.modRevision = result->position.value;
                entry.value = value;
            });
            bench.waitFor([&] { return !call.isActive(); });
        };
        if (i % 2 == 0)
            await(keys.writer().outcomeOf(keys.writer().start(Write::save(entry, value))));
        else
            await(keys.store().commit({{Condition::unchangedSince(entry.key, entry.modRevision)},
                                       {PutStep{entry.key, value}},
                                       {ReadStep{KeyRange::single(entry.key)}}}));
    }
    for (const int i : {0, 1}) {
        std::ranges::sort(times[i]);
        figures[i == 0 ? u"save_ms" : u"bare_ms"] = times[i][times[i].size() / 2];
    }
}

} // namespace

/// Takes the endpoint of a cluster with keys below /app/. Deletes them, brings them back, and deletes them
/// again.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    WorkspaceBench bench({QApplication::arguments().value(1)});
    ChangesWorkspace workspace(bench.session, bench.actions);
    workspace.resize(1'220, 720);
    QJsonObject figures{{u"bench"_s, u"changes"_s}};
    measureSave(bench, figures);
    measureReview(bench, workspace, figures);
    measureUndo(bench, workspace, figures);
    deleteAll(bench);
    WorkspaceBench::report(figures);
}
