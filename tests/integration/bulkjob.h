// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/replace/replacescan.h"
#include "core/edit/writes/stage/stageapply.h"
#include "core/edit/writes/stage/staging.h"
#include "core/transfer/copyrun.h"
#include "core/transfer/survey.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/putonstage.h"

#include <map>

namespace etcdscope {

/// One bulk job on the folder /k/ in a session of its own, driven as its page drives it.
class BulkJob final
{
public:
    using Contents = std::map<QByteArray, QByteArray>;

    /// `kind` is delete, rename, replace, import, copy, apply or undo. An import reads keys.jsonl in
    /// `folder`, and the work file lies there too.
    BulkJob(QString kind, const SessionSettings &settings, QString folder)
        : m_kind(std::move(kind))
        , m_folder(std::move(folder))
        , m_session(settings)
    {
    }

    [[nodiscard]] static bool waitFor(const std::function<bool()> &condition)
    {
        return QTest::qWaitFor(condition, 60'000);
    }

    /// What the whole job makes of `keys`. This is the model, and uses no code of the program.
    [[nodiscard]] static Contents resultOf(const QString &kind, const Contents &keys)
    {
        Contents result = keys;
        for (const auto &[key, value] : keys) {
            if (!key.startsWith("/k/") || kind == u"undo")
                continue;
            if (kind == u"delete" || kind == u"rename")
                result.erase(key);
            if (kind == u"rename" || kind == u"copy" || kind == u"import")
                result[(kind == u"rename" ? "/m/" : "/l/") + key.sliced(3)] = value;
            if (kind == u"replace" || kind == u"apply")
                result[key] = QByteArray(value).replace("old", "new");
        }
        return result;
    }

    [[nodiscard]] Session &session() { return m_session; }
    [[nodiscard]] KeySpace &keys() { return m_session.firstLink()->keys(); }
    [[nodiscard]] bool isCopy() const { return m_kind == u"copy" || m_kind == u"import"; }

    [[nodiscard]] bool open()
    {
        m_session.open();
        if (!waitFor([this] { return isLive(m_session); }))
            return false;
        keys().keepWork(m_folder + QLatin1String("/a.work")).start();
        QObject::connect(&keys().feed(), &LiveFeed::historyReplaced, &m_session,
                         [this] { m_isHistoryReplaced = true; });
        return waitFor([this] { return keys().drafts().isKept(); }) && comesToRest();
    }

    /// Waits until the tab is live, nothing writes, and every outcome is known.
    [[nodiscard]] bool comesToRest()
    {
        const auto isOpen = [](const auto &run) {
            return run.second.summary().hasUnfinished || run.second.summary().hasUnknown;
        };
        return waitFor([&] {
            const BulkRun *const run = keys().bulk().current();
            const qint64 unknown = run ? run->count(KeyOutcome::Unknown) : m_copy ? m_copy->unknown() : 0;
            return isLive(m_session) && !(job() && job()->isActive()) &&
                   (unknown == 0 || m_isHistoryReplaced) &&
                   std::ranges::none_of(keys().journal().runs(), isOpen);
        });
    }

    [[nodiscard]] bool preview()
    {
        if (isCopy())
            return previewCopy();
        if (m_kind == u"replace")
            return stageReplacements();
        const auto preview =
            keys().bulk().preview(BulkScope({BulkPart::directory("/k/", '/')}), BulkKind::Rename);
        preview->start();
        if (!waitFor([&] { return preview->state() == BulkPreview::State::Ready; }))
            return false;
        m_plan = preview->plan();
        if (m_kind == u"apply") {
            std::vector<Write> writes;
            writes.reserve(m_plan->size());
            for (quint32 i = 0; i < m_plan->size(); ++i)
                writes.push_back(Write::save(m_plan->entry(i), m_plan->entry(i).value.replace("old", "new")));
            putOnStage(keys(), writes);
        } else if (m_kind == u"undo") {
            const BulkRun *const run = keys().bulk().remove(m_plan);
            if (!waitFor([run] { return run->state() == Job::State::Finished; }))
                return false;
            keys().bulk().dismiss();
            return keys().pending().add(undoOf(keys().journal().runs().begin()->second)) == 0;
        }
        return true;
    }

    void start()
    {
        if (m_copy)
            m_copy->resume();
        else if (m_kind == u"delete")
            keys().bulk().remove(m_plan);
        else if (m_kind == u"rename")
            keys().bulk().copy(m_plan, BulkMapping::renamed("/k/", "/m/"), BulkKind::Rename, {}, false);
        else
            keys().apply().start(StageApply::Manner::InParts);
    }

    /// Null before a delete or a rename has started.
    [[nodiscard]] Job *job()
    {
        if (m_copy)
            return m_copy.get();
        return keys().bulk().current() ? static_cast<Job *>(keys().bulk().current()) : &keys().apply();
    }

    [[nodiscard]] bool canResume() { return job()->state() != Job::State::Finished && job()->canResume(); }

    /// The number of written keys that the job's page shows; empty if it shows none, or only a lower bound.
    [[nodiscard]] std::optional<qint64> reportedCount()
    {
        if (m_copy)
            return m_copy->isCountValid() && m_copy->knowsAllWrites() ? std::optional(m_copy->written())
                                                                      : std::nullopt;
        if (const BulkRun *const run = keys().bulk().current())
            return run->isOfAnotherHistory() ? std::nullopt : std::optional(run->count(KeyOutcome::Done));
        const StageApply::Report &report = keys().apply().report();
        using enum StageApply::Report::Kind;
        const bool hasCount = keys().apply().state() != Job::State::Ready && report.kind != Unknown &&
                              report.kind != OtherHistory;
        return hasCount ? std::optional(report.written) : std::nullopt;
    }

    /// Takes the copy that a killed program has left.
    void findLeftOver()
    {
        m_copy = CopyRun::leftOver(keys());
        if (m_copy)
            m_copy->readFrom(m_kind == u"copy" ? &keys() : nullptr);
    }

    /// Resumes the job, or starts it again where it cannot be resumed.
    [[nodiscard]] bool complete()
    {
        if (canResume()) {
            job()->resume();
        } else if (job()->state() != Job::State::Finished) {
            const bool isStaged = !keys().stage().changes().isEmpty() || m_kind == u"undo";
            if (!isStaged && !preview())
                return false;
            start();
        }
        return comesToRest() && job()->state() == Job::State::Finished;
    }

    /// Undoes the newest run, if it has written anything.
    [[nodiscard]] bool undo()
    {
        keys().pending().discardStaged([](const StagedChange &) { return true; });
        const auto &runs = keys().journal().runs();
        const auto newest = std::ranges::find_if(runs.rbegin(), runs.rend(), [this](const auto &run) {
            return (run.second.tag.kind == RunTag::Kind::Undo) == (m_kind == u"undo");
        });
        if (newest == runs.rend() || newest->second.isTakenBack())
            return true;
        if (keys().pending().add(undoOf(newest->second)) != 0)
            return false;
        keys().apply().start(StageApply::Manner::InParts);
        return waitFor([this] { return !keys().apply().isActive(); }) &&
               keys().apply().state() == Job::State::Finished;
    }

private:
    bool previewCopy()
    {
        KeySpace *const from = m_kind == u"copy" ? &keys() : nullptr;
        const SourceChoice source = from ? SourceChoice{.ranges = KeyRanges({KeyRange::prefix("/k/")})}
                                         : SourceChoice{.file = m_folder + QLatin1String("/keys.jsonl")};
        const Survey survey(source, from, keys(), {.from = "/k/", .to = "/l/"}, Survey::Extent::Source);
        if (!waitFor([&] { return survey.state() == Job::State::Finished; }))
            return false;
        m_copy.reset();
        m_copy = std::make_unique<CopyRun>(CopyJob{.source = survey.choice(),
                                                   .mapping = survey.mapping(),
                                                   .choices = {.existing = CopyChoices::Existing::Overwrite},
                                                   .previewedAt = survey.startedAt(),
                                                   .total = survey.keysRead()},
                                           keys());
        m_copy->readFrom(from);
        return true;
    }

    bool stageReplacements()
    {
        const ReplaceScan scan(keys(), {.ranges = KeyRanges({KeyRange::prefix("/k/")})},
                               {.text = QStringLiteral("old"), .replacement = QStringLiteral("new")}, {});
        std::vector<Write> writes;
        QObject::connect(&scan, &ReplaceScan::matchesFound, &scan, [&](const QList<KeyMatches> &found) {
            for (const KeyMatches &key : found)
                writes.emplace_back(key.write).value = key.replacedValue().bytes;
        });
        if (!waitFor([&] { return scan.state() == ReplaceScan::State::Complete; }))
            return false;
        putOnStage(keys(), writes);
        return true;
    }

    const QString m_kind;
    const QString m_folder;
    Session m_session;
    std::shared_ptr<const BulkPlan> m_plan;
    std::unique_ptr<CopyRun> m_copy;
    bool m_isHistoryReplaced = false;
};

} // namespace etcdscope
