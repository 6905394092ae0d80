// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appchanges.h"
#include "core/apps/definitions/apprecognition.h"
#include "core/apps/definitions/appvalues.h"
#include "core/apps/definitions/definitionfiles.h"
#include "tests/support/shareddata.h"
#include "tests/unit/apps/appproblems.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace etcdscope::appdumps {

/// Returns the bytes with ' in the place of ", and with ^ in the place of '. moc cannot read raw strings.
inline QByteArray quoted(QByteArray text)
{
    return text.replace('\'', '"').replace('^', '\'');
}

/// The keys of a dump in tests/data/apps, in byte order.
inline std::vector<Entry> dump(const char *name)
{
    QFile file(dataPath(QStringLiteral("apps/%1.json").arg(QLatin1String(name))));
    const QJsonArray stored =
        QJsonDocument::fromJson(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray())[u"kvs"]
            .toArray();
    std::vector<Entry> entries;
    for (const auto &one : stored) {
        entries.push_back({.key = QByteArray::fromBase64(one[u"key"].toString().toLatin1()),
                           .value = QByteArray::fromBase64(one[u"value"].toString().toLatin1()),
                           .lease = one[u"lease"].toInteger()});
    }
    return entries;
}

/// Analyzes the first app among `entries`. The keys in `unread`, which is relative to its folder, are left
/// out.
inline SharedAnalysis analyzed(std::vector<Entry> entries,
                               const AppDefinitions &definitions = builtInDefinitions(),
                               const QByteArray &unread = {})
{
    std::ranges::sort(entries, std::less(), &Entry::key);
    const QList<AppInstallation> apps = recognizeApps(entries, definitions);
    if (apps.isEmpty())
        qFatal("no app was recognized");
    const KeyRanges hidden = unread.isEmpty() ? KeyRanges() : KeyRange::prefix(apps.first().root + unread);
    std::erase_if(entries, [&hidden](const Entry &entry) { return hidden.contains(entry.key); });
    return AppAnalysis::of(apps.first(), {std::move(entries), hidden}, {});
}

/// Reads changes below `root`: "KEY=VALUE" as in quoted(), "-KEY", "-FOLDER/", "FROM>TO" for a rename, and
/// "KEY~OLD~NEW" for an edit of the stored value. A stored key keeps its lease.
inline AppChanges changesOf(const AppAnalysis &before, const QByteArrayList &lines)
{
    const QByteArray &root = before.installation.root;
    const auto rangeOf = [&root](const QByteArray &name) {
        return name.endsWith('/') ? KeyRange::prefix(root + name) : KeyRange::single(root + name);
    };
    AppChanges changes;
    for (const QByteArray &line : lines) {
        const qsizetype cut =
            std::ranges::find_if(line, [](char c) { return c == '=' || c == '>' || c == '~'; }) -
            line.begin();
        const QByteArray name = line.left(cut);
        const QByteArray rest = quoted(line.mid(cut + 1));
        const Entry *const stored = before.keys.find(root + name);
        Entry entry = stored ? *stored : Entry{root + name};
        if (line.startsWith('-')) {
            changes.removed = changes.removed.with(rangeOf(line.mid(1)));
        } else if (line[cut] == '>') {
            for (Entry moved : before.keys.below(root + name)) {
                moved.key.replace(root.size(), name.size(), rest);
                changes.written.push_back(moved);
            }
            changes.removed = changes.removed.with(rangeOf(name));
        } else {
            const QByteArrayList edit = rest.split('~');
            if (line[cut] == '~' && !entry.value.contains(edit.first()))
                qFatal("nothing to replace for %s", line.constData());
            entry.value = line[cut] == '=' ? rest : entry.value.replace(edit.first(), edit.last());
            changes.written.push_back(entry);
        }
    }
    return changes;
}

/// For example "routers/api/service MissingTarget api-svc". Old problems are in parentheses.
inline QString textOf(const AppProblems &all, const QByteArray &root)
{
    static constexpr std::array causes{
        "",        "WrongType", "MissingField", "UnknownField",  "NotAllowed", "TooSmall", "TooLarge",
        "BadForm", "Rule",      "Warning",      "MissingTarget", "InUse",      "Unread"};
    QStringList rows;
    for (const auto &[key, problems] : all) {
        for (const Problem &problem : problems) {
            const AppFinding &app = problem.app;
            QStringList words{QString::fromUtf8(key.mid(root.size())),
                              QString::fromLatin1(app.cause == AppFinding::Cause::None
                                                      ? checkId(problem.kind)
                                                      : QByteArray(causes[size_t(app.cause)])),
                              app.cause > AppFinding::Cause::Warning ? app.name : problem.field,
                              problem.expectedName, app.users.join(u',')};
            words.removeAll(QString());
            rows += problem.isNew ? words.join(u' ') : QString(u'(' + words.join(u' ') + u')');
        }
    }
    return rows.join(QLatin1String("; "));
}

inline QString storedText(const AppAnalysis &analysis)
{
    return textOf(problemsByKey(analysis), analysis.installation.root);
}

inline AppProblems judged(const AppAnalysis &before, const QByteArrayList &lines)
{
    return problemsOfChanges(before, changesOf(before, lines), {});
}

inline QString judgedText(const AppAnalysis &before, const QByteArrayList &lines)
{
    return textOf(judged(before, lines), before.installation.root);
}

/// The results of an expression for the object at the relative `path`, joined by commas.
inline QByteArray evaluated(const AppAnalysis &analysis, const QByteArray &path, const QByteArray &expression)
{
    const AppObject *const object = analysis.objectOf(analysis.installation.root + path);
    const auto parsed = AppExpression::parse(expression);
    if (!object || !std::holds_alternative<AppExpression>(parsed))
        return "no such object or expression";
    QByteArrayList texts;
    for (const AppValue &value : evaluate(std::get<AppExpression>(parsed), analysis, *object))
        texts += value.text;
    return texts.join(',');
}

} // namespace etcdscope::appdumps
