// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appchanges.h"

#include "core/values/validation/validator.h"

#include <algorithm>

namespace etcdscope {

namespace {

using ChangedEntries = std::map<QByteArray, Entry>;

ChangedEntries writtenBelow(const AppAnalysis &before, const AppChanges &changes)
{
    ChangedEntries written;
    for (const Entry &entry : changes.written) {
        if (entry.key.startsWith(before.installation.root))
            written[entry.key] = entry;
    }
    return written;
}

bool refersTo(const AppField &field, const QByteArray &type)
{
    return (field.reference && field.reference->target == type) ||
           std::ranges::any_of(field.fields,
                               [&type](const AppField &member) { return refersTo(member, type); });
}

bool knowsName(const AppField &field, const QByteArray &name)
{
    return field.name == name || std::ranges::any_of(field.fields, [&name](const AppField &member) {
               return knowsName(member, name);
           });
}

class ChangeJudge final
{
    using Cause = AppFinding::Cause;

public:
    ChangeJudge(const AppAnalysis &before, const AppAnalysis &after, const FormatRules &rules)
        : m_before(before)
        , m_after(after)
        , m_definition(*before.installation.definition)
        , m_rules(rules)
    {
    }

    AppProblems findProblemsOfChanges(const ChangedEntries &written)
    {
        for (const auto &[key, entry] : written) {
            if (m_after.objectOf(key))
                m_problems.try_emplace(key);
        }
        for (const AppObject &object : m_before.objects) {
            if (!m_after.objectOf(m_before.keys.entries[object.entries.front()].key))
                checkRemovedObject(object);
        }
        for (const AppObject &object : m_after.objects) {
            const AppObject *const former = m_before.objectOf(firstKey(m_after, object));
            const auto isWritten = [&](quint32 at) { return written.contains(m_after.keys.entries[at].key); };
            const bool isChanged = std::ranges::any_of(object.entries, isWritten);
            if (isChanged)
                checkChangedObject(object, former);
            addObjectProblems(object, former, checkReferences(object, former), written);
        }
        for (const auto &[target, use] : m_inUse)
            addProblem(target, use.first);
        return std::move(m_problems);
    }

private:
    static const QByteArray &firstKey(const AppAnalysis &analysis, const AppObject &object)
    {
        return analysis.keys.entries[object.entries.front()].key;
    }

    void addProblem(const QByteArray &key, const Problem &problem)
    {
        if (!m_rules.ruleOf(key).encoding.ignoredChecks.contains(checkId(problem.kind)))
            m_problems[key] += problem;
    }

    void addWarning(const QByteArray &key, const QString &warning)
    {
        if (!warning.isEmpty())
            addProblem(key, {.kind = Problem::Kind::AppRule,
                             .app = {Cause::Warning, m_definition.name, {}, warning}});
    }

    void addUnreadProblem(const QByteArray &key)
    {
        addProblem(key, {.kind = Problem::Kind::NotChecked, .app = {Cause::Unread, m_definition.name}});
    }

    void checkRemovedObject(const AppObject &object)
    {
        const QByteArray &key = firstKey(m_before, object);
        addWarning(key, object.type->deleteWarning);
        if (!m_before.keys.unread.isEmpty() && isReferredTo(m_definition, *object.type))
            addUnreadProblem(key);
    }

    void checkChangedObject(const AppObject &object, const AppObject *former)
    {
        const auto state = [](const AppAnalysis &analysis) {
            return [&analysis](quint32 at) {
                const Entry &entry = analysis.keys.entries[at];
                return std::tie(entry.key, entry.value, entry.lease);
            };
        };
        // Warn about a changed object only if the app had keys before. Otherwise no app is running yet.
        const bool isRunning = !m_before.objects.empty() || !m_before.keys.unread.isEmpty();
        if (isRunning && !(former && std::ranges::equal(former->entries, object.entries, {}, state(m_before),
                                                        state(m_after))))
            addWarning(firstKey(m_after, object), object.type->changeWarning);
        if (!m_after.keys.unread.within(KeyRange::prefix(object.path)).isEmpty() &&
            object.type->path.isFolder)
            addUnreadProblem(firstKey(m_after, object));
        if (former && !object.type->path.isFolder && !object.type->value.fields.empty())
            excuseKnownNames(m_after.keys.entries[object.entries.front()],
                             m_before.keys.entries[former->entries.front()], *object.type);
    }

    /// The validator takes a new name that resembles a previous one for a typo, also if it corrects one.
    void excuseKnownNames(const Entry &entry, const Entry &former, const AppObjectType &type)
    {
        const Encoding encoding = m_rules.ruleOf(entry.key).encoding;
        for (const Problem &problem : validate({entry.value, encoding, former.value}).problems) {
            if (problem.kind == Problem::Kind::NearMissName && knowsName(type.value, problem.field.toUtf8()))
                m_problems[entry.key] += {.kind = problem.kind, .field = problem.field, .isNew = false};
        }
    }

    /// Reports the references of `object` that the changes break. Returns those whose target was removed.
    std::vector<AppSpot> checkReferences(const AppObject &object, const AppObject *former)
    {
        std::vector<AppSpot> broken;
        for (const AppReference &reference : object.references) {
            if (reference.state == AppReference::State::Found)
                continue;
            const auto isSame = [&reference](const AppReference &one) {
                return one.field == reference.field && one.name == reference.name;
            };
            const auto old =
                former ? std::ranges::find_if(former->references, isSame) : object.references.end();
            const bool isOld = former && old != former->references.end();
            if (isOld && old->state == AppReference::State::Found) {
                addUserToInUseProblem(m_before.objects[old->targets.front()], object, reference);
                broken.push_back(reference.spot);
            } else if (!isOld &&
                       reference.field->reference->missing == AppField::Reference::Missing::OnWrite) {
                addProblem(reference.spot.key, missingTarget(m_definition, reference));
            }
        }
        return broken;
    }

    void addUserToInUseProblem(const AppObject &target, const AppObject &user, const AppReference &reference)
    {
        auto &[problem, lastUser] = m_inUse[target.path];
        if (problem.app.userCount == 0) {
            problem.kind = Problem::Kind::AppReference;
            problem.app = {Cause::InUse, m_definition.name, reference.field->effect,
                           {},           target.type->noun, QString::fromUtf8(reference.name)};
        }
        if (std::exchange(lastUser, &user) != &user && problem.app.userCount++ < AppFinding::maxUsers)
            problem.app.users += QString::fromUtf8(user.path.mid(m_after.installation.root.size()));
    }

    /// Reports the problems of `object` that are new, or are in a written key. A problem is new if `former`,
    /// the object before the changes, has no equal one. Equality ignores the position in the text, which may
    /// have moved, and the key of a problem that has no such position.
    void addObjectProblems(const AppObject &object, const AppObject *former,
                           const std::vector<AppSpot> &broken, const ChangedEntries &written)
    {
        std::vector<AppProblem> known =
            former && !object.problems.empty() ? former->problems : std::vector<AppProblem>();
        const auto identity = [](const AppProblem &one) {
            const QByteArrayView key = one.problem.line > 0 ? QByteArrayView(one.spot.key) : QByteArrayView();
            return std::make_tuple(key, one.problem.kind, std::cref(one.problem.field),
                                   std::cref(one.problem.app));
        };
        for (AppProblem found : object.problems) {
            const auto same = std::ranges::find(known, identity(found), identity);
            found.problem.isNew = same == known.end();
            if (!found.problem.isNew)
                known.erase(same);
            const bool isOfBroken =
                !found.problem.app.name.isEmpty() && std::ranges::find(broken, found.spot) != broken.end();
            if (!isOfBroken && (found.problem.isNew || written.contains(found.spot.key)))
                m_problems[found.spot.key] += found.problem;
        }
    }

    const AppAnalysis &m_before;
    const AppAnalysis &m_after;
    const AppDefinition &m_definition;
    const FormatRules &m_rules;
    // For the path of each deleted object that is still referred to: its problem, and the last referrer seen.
    std::map<QByteArray, std::pair<Problem, const AppObject *>> m_inUse;
    AppProblems m_problems;
};

} // namespace

bool isReferredTo(const AppDefinition &definition, const AppObjectType &type)
{
    return std::ranges::any_of(definition.types,
                               [&type](const AppObjectType &one) { return refersTo(one.value, type.id); });
}

bool touches(const AppChanges &changes, const QByteArray &prefix)
{
    return !changes.removed.within(KeyRange::prefix(prefix)).isEmpty() ||
           std::ranges::any_of(changes.written,
                               [&prefix](const Entry &entry) { return entry.key.startsWith(prefix); });
}

SharedAnalysis withChanges(const AppAnalysis &before, const AppChanges &changes, const FormatRules &rules,
                           const StopToken &stop)
{
    const ChangedEntries written = writtenBelow(before, changes);
    AppKeys keys{.unread = before.keys.unread.minus(changes.removed)};
    keys.entries.reserve(before.keys.entries.size() + written.size());
    auto next = written.begin();
    for (const Entry &entry : before.keys.entries) {
        for (; next != written.end() && next->first < entry.key; ++next)
            keys.entries.push_back(next->second);
        if ((next == written.end() || next->first != entry.key) && !changes.removed.contains(entry.key))
            keys.entries.push_back(entry);
    }
    for (; next != written.end(); ++next)
        keys.entries.push_back(next->second);
    return AppAnalysis::of(before.installation, std::move(keys), rules, stop);
}

AppProblems problemsOfChanges(const AppAnalysis &before, const AppChanges &changes, const FormatRules &rules,
                              const StopToken &stop)
{
    const SharedAnalysis after = withChanges(before, changes, rules, stop);
    AppProblems problems =
        ChangeJudge(before, *after, rules).findProblemsOfChanges(writtenBelow(before, changes));
    // If the changes delete keys that were not read, report "not checked": one may even be a leader key.
    if (const KeyRanges unknown = before.keys.unread.within(changes.removed); !unknown.isEmpty())
        problems.try_emplace(
            unknown.front().begin,
            Problems{{.kind = Problem::Kind::NotChecked,
                      .app = {AppFinding::Cause::Unread, before.installation.definition->name}}});
    return problems;
}

} // namespace etcdscope
