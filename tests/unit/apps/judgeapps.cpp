// SPDX-License-Identifier: Apache-2.0
// Judges keys for tests/integration/apps/agreement.py. Each line of the input is a JSON object: "keys" has
// the stored keys with their values, and "changes" has new values, or null for a deleted key. Each line of
// the output has the "apps", their "stored" problems, the "new" problems of the changes, and what the
// "general" validator adds.
#include "core/apps/definitions/appchanges.h"
#include "core/apps/definitions/apprecognition.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/values/validation/validator.h"
#include "tests/unit/apps/appproblems.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <iostream>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

void addRows(QJsonArray &rows, const AppProblems &all)
{
    for (const auto &[key, problems] : all) {
        for (const Problem &problem : problems) {
            if (problem.interrupts())
                rows += QJsonArray{QString::fromUtf8(key), problemSummary(problem), problem.app.effect};
        }
    }
}

QJsonObject judge(const QJsonObject &input)
{
    AppKeys keys;
    const QJsonObject stored = input[u"keys"].toObject();
    for (auto at = stored.begin(); at != stored.end(); ++at)
        keys.entries.push_back({at.key().toUtf8(), at->toString().toUtf8()});
    std::ranges::sort(keys.entries, std::less(), &Entry::key);

    AppChanges changes;
    QJsonArray general;
    const QJsonObject changed = input[u"changes"].toObject();
    for (auto at = changed.begin(); at != changed.end(); ++at) {
        const Entry entry{at.key().toUtf8(), at->toString().toUtf8()};
        if (at->isNull()) {
            changes.removed = changes.removed.with(KeyRange::single(entry.key));
            continue;
        }
        changes.written.push_back(entry);
        Validation write{entry.value, {.key = entry.key}};
        if (const Entry *const previous = keys.find(entry.key))
            write.previous = previous->value;
        addRows(general, {{entry.key, validate(write).problems}});
    }

    QJsonArray apps;
    QJsonArray found;
    QJsonArray added;
    QJsonArray state;
    for (const AppInstallation &installation : recognizeApps(keys.entries, builtInDefinitions())) {
        const std::span<const Entry> own = keys.below(installation.root);
        const SharedAnalysis analysis = AppAnalysis::of(installation, {{own.begin(), own.end()}}, {});
        apps += installation.definition->name;
        addRows(found, problemsByKey(*analysis));
        for (const AppProblem &one : analysis->folderProblems)
            state += one.problem.app.detail;
        addRows(added, problemsOfChanges(*analysis, changes, {}));
    }
    return {{u"apps"_s, apps},
            {u"stored"_s, found},
            {u"state"_s, state},
            {u"new"_s, added},
            {u"general"_s, general}};
}

} // namespace

int main()
{
    for (std::string line; std::getline(std::cin, line);) {
        const QJsonObject verdict = judge(QJsonDocument::fromJson(QByteArray::fromStdString(line)).object());
        std::cout << QJsonDocument(verdict).toJson(QJsonDocument::Compact).constData() << '\n' << std::flush;
    }
}
