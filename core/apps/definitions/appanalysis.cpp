// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appanalysis.h"

#include "core/apps/definitions/appfieldchecks.h"
#include "core/apps/definitions/appvalues.h"
#include "core/base/async/background.h"
#include "core/keys/query/querymatcher.h"
#include "core/values/validation/opposites.h"
#include "core/values/validation/shape.h"

#include <algorithm>
#include <deque>

namespace etcdscope {

namespace {

/// Suggesting a similar name scans all names, so only this many missing targets get a suggestion.
constexpr int maxSuggestions = 20;

/// Whether `typed` may be a typo of `known`. Unlike isNearMiss(), it accepts "api-v2" for "api-v3", because
/// `typed` is known to name no object.
bool isSimilarName(const QByteArray &typed, const QByteArray &known)
{
    const qsizetype shorter = std::min(typed.size(), known.size());
    const qsizetype head = std::ranges::mismatch(typed, known).in1 - typed.begin();
    const qsizetype tail =
        std::mismatch(typed.rbegin(), typed.rend(), known.rbegin(), known.rend()).first - typed.rbegin();
    return (shorter >= 3 && std::min(head + tail, shorter) + 1 >= std::max(typed.size(), known.size()) &&
            !areOpposites(typed, known)) ||
           isNearMiss(typed.toStdString(), known.toStdString());
}

class Analyzer final
{
public:
    Analyzer(AppAnalysis &analysis, const FormatRules &rules, const StopToken &stop)
        : m_analysis(analysis)
        , m_definition(*analysis.installation.definition)
        , m_rules(rules)
        , m_stop(stop)
    {
    }

    void run()
    {
        collectObjects();
        forEachObject([this](AppObject &object) { readAppObject(object, m_analysis, m_rules); });
        forEachObject([this](AppObject &object) {
            for (AppReference &reference : object.references)
                resolveReference(object, reference);
        });
        forEachObject([this](AppObject &object) {
            addComputedFields(object);
            applyRules(object);
            dropIgnoredProblems(object);
        });
        if (m_analysis.keys.unread.isEmpty() && !m_analysis.keys.entries.empty())
            judgeFolder();
    }

private:
    using Names = std::multimap<QByteArray, quint32>;

    template<class Visit> void forEachObject(Visit visit)
    {
        for (size_t i = 0; i < m_analysis.objects.size() && !m_stop.isStopped(); ++i)
            visit(m_analysis.objects[i]);
    }

    void collectObjects()
    {
        std::vector<AppObject> &objects = m_analysis.objects;
        QHash<QByteArray, quint32> folders;
        // Whether an object of `type` owns every key in its folder, because no earlier type can match one.
        const auto ownsFolder = [this](const AppObjectType *type) {
            return std::all_of(m_definition.types.data(), type + 1, [type](const AppObjectType &one) {
                return one.path.isFolder && one.path.segments.size() <= type->path.segments.size();
            });
        };
        for (quint32 i = 0; i < m_analysis.keys.entries.size(); ++i) {
            if (!objects.empty() && m_analysis.keys.entries[i].key.startsWith(objects.back().path) &&
                ownsFolder(objects.back().type)) {
                objects.back().entries.push_back(i);
                continue;
            }
            const auto place = m_analysis.installation.locateObjectOfKey(m_analysis.keys.entries[i].key);
            if (!place)
                continue;
            const auto next = quint32(objects.size());
            const quint32 at = place->type->path.isFolder ? folders.value(place->path, next) : next;
            if (at == next) {
                objects.push_back({place->type, place->path, place->id});
                m_names[place->type].emplace(place->id, at);
                if (place->type->path.isFolder)
                    folders.insert(place->path, at);
            }
            objects[at].entries.push_back(i);
        }
    }

    void resolveReference(AppObject &user, AppReference &reference)
    {
        const AppObjectType &type = *m_definition.type(reference.field->reference->target);
        const Names &names = m_names[&type];
        const QByteArray id = type.hasDnsNames ? pathOfDnsName(reference.name) : reference.name;
        const auto link = [&](Names::const_iterator begin, Names::const_iterator end) {
            constexpr size_t maxTargets = 100;
            const auto userIndex = quint32(&user - m_analysis.objects.data());
            for (; begin != end && reference.targets.size() < maxTargets; ++begin) {
                reference.targets.push_back(begin->second);
                std::vector<quint32> &users = m_analysis.objects[begin->second].users;
                if (users.empty() || users.back() != userIndex)
                    users.push_back(userIndex);
            }
        };
        link(names.lower_bound(id), names.upper_bound(id));
        if (type.hasDnsNames)
            link(names.lower_bound(id + '/'), names.lower_bound(prefixSuccessor(QByteArray(id + '/'))));

        const KeyRange place =
            KeyRange::prefix(m_analysis.installation.root + type.path.literalPrefix() + id);
        reference.state = !reference.targets.empty()                       ? AppReference::State::Found
                          : m_analysis.keys.unread.within(place).isEmpty() ? AppReference::State::Missing
                                                                           : AppReference::State::Unread;
        if (reference.state != AppReference::State::Found &&
            reference.field->reference->missing == AppField::Reference::Missing::Report)
            user.problems.push_back({reference.spot, problemOfMissingTarget(reference, names)});
    }

    Problem problemOfMissingTarget(const AppReference &reference, const Names &names)
    {
        Problem problem = missingTarget(m_definition, reference);
        if (reference.state == AppReference::State::Unread)
            return problem;
        const Entry *const entry = m_analysis.keys.find(reference.spot.key);
        if (names.contains(reference.name.trimmed()) &&
            explainByWhitespace(problem, entry->value, reference.name))
            return problem;
        if (m_suggestions++ < maxSuggestions) {
            const auto similar = std::ranges::find_if(
                names, [&](const auto &one) { return isSimilarName(reference.name, one.first); });
            problem.expectedName = similar == names.end() ? QString() : QString::fromUtf8(similar->first);
        }
        return problem;
    }

    void addComputedFields(AppObject &object)
    {
        Datum &fields = object.value.datum;
        for (const auto &[name, expression] : object.type->computed) {
            const std::vector<AppValue> values = evaluate(expression, m_analysis, object);
            if (fields.kind != Datum::Kind::Map) {
                // Wrap the value in a map, so that it can take computed fields. The map's own text, "value",
                // tells Evaluator::fieldValues() that it is such a wrapper.
                Datum whole = std::exchange(fields, {Datum::Kind::Map, "value"});
                fields.add(Datum::ofText("value"), std::move(whole));
            }
            if (!values.empty())
                fields.add(Datum::ofText(name), Datum::ofText(values.front().text));
        }
    }

    void applyRules(AppObject &object)
    {
        std::deque<QueryMatcher> &matchers = m_matchers[object.type];
        for (size_t i = 0; i < object.type->rules.size() && object.isReadable; ++i) {
            const AppRule &rule = object.type->rules[i];
            if (i == matchers.size())
                matchers.emplace_back(rule.when, FormatRules());
            if (!m_analysis.matchesCondition(matchers[i], object))
                continue;
            AppProblem found = placeOfField(object, m_analysis, rule.field);
            found.problem.kind = Problem::Kind::AppRule;
            found.problem.app = {AppFinding::Cause::Rule, m_definition.name, rule.effect, rule.message};
            object.problems.push_back(std::move(found));
        }
    }

    void dropIgnoredProblems(AppObject &object) const
    {
        std::erase_if(object.problems, [this](const AppProblem &one) {
            return m_rules.ruleOf(one.spot.key).encoding.ignoredChecks.contains(checkId(one.problem.kind));
        });
    }

    /// Treats the app's folder as one more object, whose fields are the counts.
    void judgeFolder()
    {
        const QByteArray &root = m_analysis.installation.root;
        AppObject folder{.type = &m_definition.folder,
                         .path = root,
                         .id = root.chopped(1).split('/').constLast(),
                         .entries = {0},
                         .value = {.encoding = {"json"}, .datum = {Datum::Kind::Map}}};
        for (const AppCount &count : m_definition.counts) {
            const AppObjectType *const type = m_definition.type(count.type);
            QueryMatcher where(count.where.value_or(Query()), FormatRules());
            qint64 number = 0;
            forEachObject([&](const AppObject &object) {
                if (object.type == type && (!count.where || m_analysis.matchesCondition(where, object)))
                    ++number;
            });
            folder.value.datum.add(Datum::ofText(count.name), Datum::ofText(QByteArray::number(number)));
        }
        addComputedFields(folder);
        applyRules(folder);
        dropIgnoredProblems(folder);
        m_analysis.folderProblems = std::move(folder.problems);
    }

    AppAnalysis &m_analysis;
    const AppDefinition &m_definition;
    const FormatRules &m_rules;
    const StopToken &m_stop;
    std::map<const AppObjectType *, Names> m_names;
    std::map<const AppObjectType *, std::deque<QueryMatcher>> m_matchers;
    int m_suggestions = 0;
};

} // namespace

std::span<const Entry> AppKeys::below(const QByteArray &prefix) const
{
    const auto begin = std::ranges::lower_bound(entries, prefix, std::less(), &Entry::key);
    return {begin, std::partition_point(begin, entries.end(), [&prefix](const Entry &entry) {
                return entry.key.startsWith(prefix);
            })};
}

const Entry *AppKeys::find(const QByteArray &key) const
{
    const auto found = std::ranges::lower_bound(entries, key, std::less(), &Entry::key);
    return found != entries.end() && found->key == key ? &*found : nullptr;
}

SharedAnalysis AppAnalysis::of(AppInstallation installation, AppKeys keys, const FormatRules &rules,
                               const StopToken &stop)
{
    const auto analysis = freedOnWorker(new AppAnalysis{std::move(installation), std::move(keys)},
                                        [](const AppAnalysis &old) { return old.keys.entries.size() > 500; });
    Analyzer(*analysis, rules, stop).run();
    return analysis;
}

const AppObject *AppAnalysis::objectOf(const QByteArray &key) const
{
    const auto place = installation.locateObjectOfKey(key);
    if (!place)
        return nullptr;
    // Objects are sorted by their first keys, and an object's first key begins with the object's path.
    const auto firstKey = [this](const AppObject &object) {
        return keys.entries[object.entries.front()].key;
    };
    for (auto at = std::ranges::lower_bound(objects, place->path, std::less(), firstKey);
         at != objects.end() && at->path.startsWith(place->path); ++at) {
        if (at->path == place->path)
            return &*at;
    }
    return nullptr;
}

bool AppAnalysis::hasChecked(const QByteArray &folder) const
{
    const auto isChecked = [&folder](const AppObject &object) {
        const AppObjectType &type = *object.type;
        const AppField &value = type.value;
        const bool hasRules = !type.rules.empty() || !value.fields.empty() || value.types != 0 ||
                              value.pattern || value.reference || !value.allowed.isEmpty() || value.min ||
                              value.max;
        return hasRules && object.path.startsWith(folder);
    };
    return (!installation.definition->folder.rules.empty() && keys.unread.isEmpty()) ||
           std::ranges::any_of(objects, isChecked);
}

QByteArray AppAnalysis::targetOf(const AppReference &reference) const
{
    if (reference.targets.empty())
        return {};
    const AppObject &first = objects[reference.targets.front()];
    if (!first.type->hasDnsNames)
        return first.path;
    const QByteArray key =
        installation.root + first.type->path.literalPrefix() + pathOfDnsName(reference.name);
    return first.path == key ? key : key + '/';
}

bool AppAnalysis::matchesCondition(QueryMatcher &condition, const AppObject &object) const
{
    QueriedKey key = QueriedKey::of(keys.entries[object.entries.front()]);
    key.key = QByteArrayView(object.path).sliced(installation.root.size());
    key.decoded = &object.value;
    return condition.matchUncounted(key) == QueryVerdict::Yes;
}

Problem missingTarget(const AppDefinition &definition, const AppReference &reference)
{
    constexpr qsizetype maxNameSize = 100;
    const bool isUnread = reference.state == AppReference::State::Unread;
    Problem problem = reference.place;
    problem.kind = isUnread ? Problem::Kind::NotChecked : Problem::Kind::AppReference;
    problem.app = {.cause = isUnread ? AppFinding::Cause::Unread : AppFinding::Cause::MissingTarget,
                   .app = definition.name,
                   .effect = isUnread ? QString() : reference.field->effect,
                   .noun = definition.type(reference.field->reference->target)->noun,
                   .name = QString::fromUtf8(reference.name).left(maxNameSize)};
    return problem;
}

} // namespace etcdscope
