// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apprules.h"

#include "core/apps/definitions/apps.h"
#include "core/apps/definitions/definitionfiles.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/storedappproblems.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool areSameProblems(const StoredAppProblems &one, const StoredAppProblems &other)
{
    const auto isSame = [](const auto &a, const auto &b) {
        return a.first == b.first && a.second.value == b.second.value &&
               std::ranges::equal(a.second.problems, b.second.problems, {}, problemSummary, problemSummary);
    };
    return one.unchecked == other.unchecked && std::ranges::equal(one.keys, other.keys, isSame);
}

/// Returns glob patterns for the app roots below which the secrets of `type` are masked.
QByteArrayList scopesOfSecrets(const AppDefinition &definition, const AppObjectType &type,
                               const QByteArrayList &roots)
{
    const bool hasFixedName = !type.path.segments.join().replace('*', "").isEmpty();
    QByteArrayList scopes;
    for (const AppShape &shape : definition.shapes) {
        if (!shape.prefix.isEmpty())
            scopes += shape.prefix;
        else if (!shape.folder.isEmpty())
            scopes += QByteArray('*' + shape.folder + '/');
        else
            scopes += hasFixedName ? QByteArrayList{"*/"} : roots;
    }
    return scopes;
}

} // namespace

AppSecrets secretsOfApp(const AppDefinition &definition, const QByteArrayList &roots)
{
    AppSecrets secrets;
    for (const AppObjectType &type : definition.types) {
        for (const QByteArray &scope : scopesOfSecrets(definition, type, roots)) {
            const QByteArray object = QByteArray(scope + type.path.segments.join('/')).toLower();
            for (FieldPath field : type.secrets) {
                // Drop list indexes from the path: masking paths inside a value have none, and in a key name
                // the `*` added below matches them.
                field.removeIf([](const QByteArray &name) { return name == "0" || name.toUInt() > 0; });
                while (field.endsWith("*"))
                    field.removeLast();
                if (type.path.isFolder) {
                    const QByteArray key = object + '/' + field.join("/*").replace("*/", "").toLower();
                    secrets[key] = secrets[key + (field.isEmpty() ? "*" : "/*")] = {QByteArray()};
                } else {
                    const QByteArray path = field.join('.').replace("*.", "*").toLower();
                    secrets[object] += field.isEmpty() ? QByteArray() : QByteArray("*." + path + ".*");
                }
            }
        }
    }
    return secrets;
}

std::shared_ptr<const StoredAppProblems> problemsOfApps(const std::vector<SharedAnalysis> &apps)
{
    const auto all = std::make_shared<StoredAppProblems>();
    std::vector<KeyRange> unchecked;
    for (const SharedAnalysis &app : apps) {
        unchecked.insert(unchecked.end(), app->keys.unread.begin(), app->keys.unread.end());
        const auto add = [&](const AppProblem &found) {
            const auto &[spot, problem] = found;
            if (problem.app.cause == AppFinding::Cause::Unread) {
                unchecked.push_back(KeyRange::single(spot.key));
            } else if (problem.kind != Problem::Kind::NotChecked ||
                       problem.app.cause == AppFinding::Cause::UnknownField) {
                all->keys[spot.key].value = app->keys.find(spot.key)->value;
                all->keys[spot.key].problems += problem;
            }
        };
        std::ranges::for_each(app->folderProblems, add);
        for (const AppObject &object : app->objects) {
            if (!object.isReadable && object.type->path.isFolder)
                unchecked.push_back(KeyRange::prefix(object.path));
            std::ranges::for_each(object.problems, add);
        }
    }
    all->unchecked = KeyRanges(std::move(unchecked));
    return all->keys.empty() && all->unchecked.isEmpty() ? nullptr : all;
}

AppRules &AppRules::of(KeySpace &keys)
{
    std::shared_ptr<AppRules> &rules = keys.appServices().rules;
    if (!rules) {
        rules.reset(new AppRules(keys));
        // Publish only after `rules` is set: this emits Preferences::changed(), whose slots may call of().
        rules->updateSecretMaskingRules();
    }
    return *rules;
}

AppRules::AppRules(KeySpace &keys)
    : m_keys(keys)
{
}

Apps &AppRules::apps()
{
    Apps &apps = Apps::of(m_keys);
    connect(&apps, &Apps::installationsChanged, this, &AppRules::updateSecretMaskingRules,
            Qt::UniqueConnection);
    connect(&apps, &Apps::installationsChanged, this, &AppRules::publishProblems, Qt::UniqueConnection);
    connect(&m_keys.preferences(), &Preferences::changed, this, &AppRules::updateSecretMaskingRules,
            Qt::UniqueConnection);
    return apps;
}

void AppRules::setDefinitions(const AppDefinitions &definitions)
{
    if (definitions == m_keys.preferences().rules().apps())
        return;
    apps().setDefinitions(definitions);
    updateSecretMaskingRules();
}

void AppRules::mirrorRulesOf(KeySpace &present)
{
    const auto take = [this, &present, source = QPointer(&of(present))] {
        if (source)
            m_roots.insert(source->m_roots.begin(), source->m_roots.end());
        setDefinitions(present.preferences().rules().apps());
        updateSecretMaskingRules();
    };
    take();
    connect(&present.preferences(), &Preferences::changed, this, take);
}

void AppRules::updateSecretMaskingRules()
{
    const Apps *const known = Apps::find(m_keys);
    const AppDefinitions definitions = known ? known->definitions() : builtInDefinitions();
    for (const AppInstallation &one : known ? known->recognized() : QList<AppInstallation>())
        m_roots.emplace(one.definition->name, one.root);
    AppSecrets all;
    for (const SharedDefinition &definition : definitions) {
        // If app recognition is off, any folder could be this app's, so mask its secrets below every folder.
        QByteArrayList roots(known && known->isIgnored({}) ? 1 : 0, "*/");
        for (const auto &[name, root] : m_roots) {
            if (name == definition->name)
                roots += root;
        }
        const AppSecrets secrets = secretsOfApp(*definition, roots);
        for (const auto [key, fields] : secrets.asKeyValueRange())
            all[key] += fields;
    }
    m_keys.preferences().setApps(definitions, all);
}

void AppRules::setProblemsWanted(KeySpace &keys, QObject *user, bool isWanted)
{
    auto *const rules = isWanted ? &of(keys) : keys.appServices().rules.get();
    if (!rules || rules->m_users.contains(user) == isWanted)
        return;
    rules->m_users.removeAll(user);
    if (isWanted) {
        rules->m_users += user;
        // Queued, because the window that contains `user` may be half destroyed when the signal comes.
        connect(user, &QObject::destroyed, rules, &AppRules::publishProblems,
                Qt::ConnectionType(Qt::QueuedConnection | Qt::UniqueConnection));
    }
    rules->publishProblems();
}

void AppRules::publishProblems()
{
    m_users.removeAll(nullptr);
    if (m_users.isEmpty()) {
        m_following.reset();
        m_collecting.cancel();
        return m_keys.preferences().setAppProblems({});
    }
    const bool isFirst = !std::exchange(m_following, std::make_unique<QObject>());
    apps().searchThoroughly();
    std::vector<SharedAnalysis> analyses;
    std::vector<KeyRange> roots;
    for (const AppInstallation &one : apps().installations()) {
        const AppReader &reader = apps().reader(one);
        connect(&reader, &AppReader::analysisChanged, m_following.get(), [this] { publishProblems(); });
        analyses.push_back(reader.storedAnalysis());
        roots.push_back(KeyRange::prefix(one.root));
    }
    if (isFirst && !roots.empty())
        m_keys.preferences().setAppProblems(
            std::make_shared<StoredAppProblems>(StoredAppProblems{.unchecked = KeyRanges(roots)}));
    // Keep the previous pointer if the problems are equal, because a new one restarts all searches.
    const auto collect = [analyses, former = m_keys.preferences().rules().appProblems()] {
        const auto found = problemsOfApps(analyses);
        return found && former && areSameProblems(*found, *former) ? former : found;
    };
    m_collecting = onWorker(this, collect, [this](const std::shared_ptr<const StoredAppProblems> &problems) {
        m_keys.preferences().setAppProblems(problems);
    });
}

} // namespace etcdscope
