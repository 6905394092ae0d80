// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appfieldchecks.h"

#include "core/apps/definitions/appvalues.h"
#include "core/values/validation/document.h"
#include "core/values/validation/fieldchecks.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr size_t maxObjectProblems = 100;
constexpr size_t maxObjectReferences = 1'000;
constexpr qsizetype maxFolderDepth = 32;

/// Inserts `leaf` into nested maps at `path`, such as "a/b". A subfolder replaces a key of the same name.
void insertLeaf(Datum &map, QByteArrayView path, char separator, Datum leaf, bool ignoresCase,
                qsizetype depth = 0)
{
    const qsizetype cut = depth < maxFolderDepth ? path.indexOf(separator) : -1;
    const QByteArrayView name = cut < 0 ? path : path.first(cut);
    if (name.isEmpty())
        return;
    // Keys arrive sorted, so only the last members of the map need to be searched for `name`.
    constexpr size_t maxLookBack = 64;
    Datum *member = nullptr;
    for (size_t i = map.items.size(); i > 0 && map.items.size() - i < maxLookBack && !member; i -= 2) {
        const QByteArrayView other = map.items[i - 2].text;
        if (other.size() == name.size() &&
            (ignoresCase ? other.compare(name, Qt::CaseInsensitive) == 0 : other == name))
            member = &map.items[i - 1];
    }
    if (!member) {
        map.add({Datum::Kind::Text, {name.begin(), name.end()}, {}, leaf.begin, leaf.begin}, {});
        member = &map.items.back();
    }
    if (cut >= 0 && member->kind != Datum::Kind::Map)
        *member = {Datum::Kind::Map, {}, {}, leaf.begin, leaf.begin};
    if (cut >= 0)
        insertLeaf(*member, path.sliced(cut + 1), separator, std::move(leaf), ignoresCase, depth + 1);
    else if (member->kind != Datum::Kind::Map)
        *member = std::move(leaf);
}

bool isIndexName(const std::string &name)
{
    return name.size() < 10 && std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; });
}

/// Converts each map below `map` into a list if all its member names are numbers.
void makeLists(Datum &map)
{
    for (size_t i = 1; i < map.items.size(); i += 2) {
        Datum &member = map.items[i];
        makeLists(member);
        std::multimap<int, Datum *> elements;
        for (size_t k = 0; k < member.items.size() && isIndexName(member.items[k].text); k += 2)
            elements.emplace(std::stoi(member.items[k].text), &member.items[k + 1]);
        if (elements.empty() || 2 * elements.size() != member.items.size())
            continue;
        std::vector<Datum> items;
        items.reserve(elements.size());
        for (const auto &[index, element] : elements)
            items.push_back(std::move(*element));
        member.kind = Datum::Kind::List;
        member.items = std::move(items);
    }
}

/// Returns the AppField::Type bits that `text` can be parsed as. Booleans are spelled as Go accepts them.
unsigned typesOfText(QByteArrayView text)
{
    static constexpr std::array<QByteArrayView, 12> booleans{"1", "t", "T", "true",  "TRUE",  "True",
                                                             "0", "f", "F", "false", "FALSE", "False"};
    unsigned types = AppField::String;
    bool isValid = false;
    if (text.trimmed().size() != text.size())
        return types;
    (void)text.toLongLong(&isValid);
    types |= isValid ? unsigned(AppField::Integer) : 0;
    (void)text.toDouble(&isValid);
    types |= isValid ? unsigned(AppField::Number) : 0;
    return types | (std::ranges::find(booleans, text) != booleans.end() ? unsigned(AppField::Boolean) : 0);
}

QString namesOfTypes(unsigned types)
{
    QStringList names;
    for (size_t i = 0; i < AppField::typeNames.size(); ++i) {
        if ((types & (1U << i)) != 0)
            names += QString::fromLatin1(AppField::typeNames[i]);
    }
    return names.join(u',');
}

Problem problemInValue(const QByteArray &text, qsizetype begin, qsizetype end)
{
    return Document{.text = text}.problemAt(Problem::Kind::AppRule, begin, end);
}

class ObjectChecker final
{
    using Cause = AppFinding::Cause;

public:
    ObjectChecker(AppObject &object, const AppAnalysis &analysis)
        : m_object(object)
        , m_type(*object.type)
        , m_definition(*analysis.installation.definition)
        , m_entries(analysis.keys.entries)
    {
        m_object.isReadable =
            !m_type.path.isFolder || analysis.keys.unread.within(KeyRange::prefix(object.path)).isEmpty();
    }

    void readFolder()
    {
        Datum tree{Datum::Kind::Map, {}, {}, m_object.entries.front()};
        tree.items.reserve(2 * std::min<size_t>(m_object.entries.size(), 8));
        for (const quint32 at : m_object.entries) {
            Datum leaf = Datum::ofText(m_entries[at].value);
            leaf.begin = at;
            insertLeaf(tree, QByteArrayView(m_entries[at].key).sliced(m_object.path.size()), '/',
                       std::move(leaf), m_definition.ignoresCase);
        }
        makeLists(tree);
        checkAndStoreTree(std::move(tree));
    }

    void readKey(const FormatRules &rules)
    {
        const Entry &entry = m_entries[m_object.entries.front()];
        const bool isAutomatic = m_type.format.isEmpty();
        m_document = Document::read(entry.value,
                                    isAutomatic ? rules.ruleOf(entry.key).encoding : Encoding{m_type.format},
                                    {.isStored = isAutomatic});
        if (m_document.error) {
            const DecodingError &error = *m_document.error;
            const bool hasNoVerdict =
                m_document.isUnsupported || error.problem == DecodingProblem::TooLarge ||
                error.problem == DecodingProblem::TooDeep || error.problem == DecodingProblem::Encrypted;
            Problem problem =
                m_document.problemAt(hasNoVerdict ? Problem::Kind::NotChecked : Problem::Kind::Syntax,
                                     error.offset, error.offset + 1);
            problem.error = error;
            problem.app = {.app = m_definition.name, .effect = hasNoVerdict ? QString() : m_type.effect};
            m_object.problems.push_back({{entry.key}, problem});
            m_object.isReadable = false;
            return;
        }
        Datum tree = std::move(m_document.tree);
        if (m_document.syntax == TextSyntax::Plain) {
            tree = Datum::ofText(m_document.text);
            tree.end = quint32(m_document.text.size());
        } else if (m_document.syntax == TextSyntax::Properties) {
            Datum flat = std::exchange(tree, {Datum::Kind::Map});
            for (size_t i = 0; i + 1 < flat.items.size(); i += 2)
                insertLeaf(tree, flat.items[i].text, '.', std::move(flat.items[i + 1]),
                           m_definition.ignoresCase);
        }
        checkAndStoreTree(std::move(tree));
    }

private:
    void checkAndStoreTree(Datum tree)
    {
        checkField(tree, m_type.value);
        if (m_hasTooManyReferences) {
            Problem unchecked{.kind = Problem::Kind::NotChecked, .app = {.app = m_definition.name}};
            unchecked.error = {.problem = DecodingProblem::TooLarge,
                               .mostBytes = Document::maxBytes,
                               .mostItems = maxObjectReferences};
            m_object.problems.push_back({{m_entries[m_object.entries.front()].key}, unchecked});
        }
        m_object.value = {.encoding = {"json"}, .datum = std::move(tree)};
    }

    [[nodiscard]] bool isUntyped() const
    {
        return m_type.path.isFolder || (m_document.isText() && m_document.hasOnlyStringValues());
    }

    [[nodiscard]] unsigned typesOf(const Datum &part) const
    {
        switch (part.kind) {
        case Datum::Kind::List:
            return m_type.path.isFolder ? AppField::List | AppField::Object : AppField::List;
        case Datum::Kind::Map:
            return AppField::Object;
        case Datum::Kind::Null:
            return 0;
        default:
            break;
        }
        if (isUntyped())
            return typesOfText(part.text);
        if (part.isNumber())
            return part.kind == Datum::Kind::Integer ? AppField::Integer | AppField::Number
                                                     : AppField::Number;
        return part.kind == Datum::Kind::Boolean ? AppField::Boolean : AppField::String;
    }

    /// Whether the first `depth` names of m_path name a secret field, or a field inside a secret.
    [[nodiscard]] bool isSecret(size_t depth) const
    {
        return std::ranges::any_of(m_type.secrets, [&](const FieldPath &secret) {
            qsizetype step = 0;
            for (size_t i = 0; i < depth && step < secret.size(); ++i) {
                if (matchesGlob(m_path[i], secret[step], m_definition.ignoresCase))
                    ++step;
                else if (!isIndexName(m_path[i]))
                    return false;
            }
            return step == secret.size();
        });
    }

    /// The name of the field being checked, or of its list for a list element. Empty inside a secret.
    [[nodiscard]] QString fieldName() const
    {
        const auto named = std::find_if_not(m_path.rbegin(), m_path.rend(), isIndexName);
        return named == m_path.rend() || isSecret(size_t(m_path.rend() - named) - 1) ? QString()
                                                                                     : shownFieldName(*named);
    }

    [[nodiscard]] AppProblem problemAtPart(const Datum &part, bool isValue = true) const
    {
        AppProblem found;
        if (m_type.path.isFolder) {
            const Entry &entry = m_entries[part.begin];
            found.spot.key = entry.key;
            if (isValue && part.isScalar())
                found.problem = problemInValue(entry.value, 0, entry.value.size());
        } else {
            found.spot.key = m_object.path;
            for (const std::string &name : m_path)
                found.spot.path += QByteArray::fromStdString(name);
            found.problem = m_document.problemAt({}, part.begin, part.isScalar() ? part.end : part.begin + 1);
        }
        found.problem.kind = Problem::Kind::AppRule;
        found.problem.field = fieldName();
        return found;
    }

    Problem &addProblem(AppProblem found, Cause cause, const QString &effect, const QString &detail = {})
    {
        found.problem.app = {cause, m_definition.name, effect.isEmpty() ? m_type.effect : effect, detail};
        return m_object.problems.emplace_back(std::move(found)).problem;
    }

    void checkField(const Datum &part, const AppField &field)
    {
        // Skip nulls, which count as missing fields, and tagged values such as unresolved YAML aliases.
        if ((part.kind == Datum::Kind::Null && !m_path.empty()) || part.kind == Datum::Kind::Tagged ||
            m_object.problems.size() >= maxObjectProblems)
            return;
        if (field.types != 0 && (field.types & typesOf(part)) == 0)
            return addWrongType(part, field);
        if (part.isScalar())
            checkScalar(part, field);
        else if (part.kind == Datum::Kind::Map)
            checkMembers(part, field);
        else
            checkElements(part, field);
        if (part.kind != Datum::Kind::Map)
            checkRequiredMembers(part, field);
    }

    void addWrongType(const Datum &part, const AppField &field)
    {
        Problem &problem =
            addProblem(problemAtPart(part), Cause::WrongType,
                       m_type.effect.isEmpty() ? field.effect : QString(), namesOfTypes(field.types));
        if (!m_path.empty() && isIndexName(m_path.back()) && !problem.field.isEmpty() &&
            !m_type.path.isFolder)
            problem.field += QStringLiteral("[%1]").arg(QString::fromStdString(m_path.back()));
        if (part.kind != Datum::Kind::Text && !part.isNumber())
            return;
        const QByteArray text = part.bytes();
        const bool isOnlySpelling = (field.types & typesOfText(text.trimmed()) & ~AppField::String) != 0;
        const QByteArray token = m_document.tokenOf(part).toByteArray();
        if (isUntyped()) {
            if (isOnlySpelling)
                explainByWhitespace(problem, valueOf(part), text);
        } else if (part.isNumber() && (field.types & AppField::String) != 0 && !token.isEmpty()) {
            problem.fix = ProblemFix{ProblemFix::Action::AddQuotes, part.begin, part.end, '"' + token + '"'};
        } else if (isOnlySpelling && token.size() == text.size() + 2) {
            problem.fix = ProblemFix{ProblemFix::Action::RemoveQuotes, part.begin, part.end, text.trimmed()};
        }
    }

    [[nodiscard]] const QByteArray &valueOf(const Datum &part) const
    {
        return m_type.path.isFolder ? m_entries[part.begin].value : m_document.text;
    }

    /// Returns which rule of `field` the scalar `text` breaks, with a detail; Cause::None if it is valid.
    [[nodiscard]] static std::pair<Cause, QString> findBrokenRule(const QByteArray &text,
                                                                  const AppField &field)
    {
        bool isNumber = false;
        const double number = field.min || field.max ? text.toDouble(&isNumber) : 0;
        if (!field.allowed.isEmpty() && !field.allowed.contains(text))
            return {Cause::NotAllowed, QString::fromUtf8(field.allowed.join(", "))};
        if (field.pattern && !field.pattern->match(QString::fromUtf8(text)).hasMatch())
            return {Cause::BadForm, field.message};
        if (isNumber && field.min && number < *field.min)
            return {Cause::TooSmall, QString::number(*field.min, 'g', 15)};
        if (isNumber && field.max && number > *field.max)
            return {Cause::TooLarge, QString::number(*field.max, 'g', 15)};
        return {Cause::None, {}};
    }

    void checkScalar(const Datum &part, const AppField &field)
    {
        const QByteArray text = part.bytes();
        if (const auto [cause, detail] = findBrokenRule(text, field); cause != Cause::None) {
            Problem &problem = addProblem(problemAtPart(part), cause, field.effect, detail);
            if (findBrokenRule(text.trimmed(), field).first == Cause::None)
                explainByWhitespace(problem, valueOf(part), text);
        } else if (field.reference && !field.reference->isByName) {
            addReferences(part, field);
        }
    }

    void addReferences(const Datum &part, const AppField &field)
    {
        // A secret field gets no references, because a link or a "missing target" message would reveal it.
        if (m_hasTooManyReferences || isSecret(m_path.size()))
            return;
        const AppProblem place = problemAtPart(part);
        const auto addName = [&](const QByteArray &name) {
            m_hasTooManyReferences = m_object.references.size() >= maxObjectReferences;
            if (!name.isEmpty() && !m_hasTooManyReferences)
                m_object.references.push_back({place.spot, &field, name, place.problem});
        };
        if (!field.reference->extract)
            return addName(part.bytes());
        for (auto matches = field.reference->extract->globalMatch(QString::fromStdString(part.text));
             matches.hasNext();)
            addName(matches.next().captured(1).toUtf8());
    }

    void checkElements(const Datum &list, const AppField &field)
    {
        const AppField *const element = field.member("0", false);
        for (size_t i = 0; i < list.items.size(); ++i) {
            m_path.push_back(std::to_string(i));
            if (element)
                checkField(list.items[i], *element);
            else if (list.items[i].isScalar() && list.items[i].kind != Datum::Kind::Null)
                checkScalar(list.items[i], field);
            m_path.pop_back();
        }
    }

    void checkMembers(const Datum &map, const AppField &field)
    {
        for (size_t i = 0; i + 1 < map.items.size(); i += 2) {
            const Datum &name = map.items[i];
            m_path.push_back(name.text);
            if (field.reference && field.reference->isByName)
                addReferences(name, field);
            if (const AppField *const member = field.member(name.text, m_definition.ignoresCase))
                checkField(map.items[i + 1], *member);
            else if (name.text != "<<" && m_object.problems.size() < maxObjectProblems)
                checkUnknownMember(name, map, field);
            m_path.pop_back();
        }
        if (!map.find("<<"))
            checkRequiredMembers(map, field);
    }

    void checkUnknownMember(const Datum &name, const Datum &map, const AppField &field)
    {
        // Find the defined field that `name` may be a typo of. Skip those that the map already has, unless
        // the map allows no unknown members.
        const auto meant = std::ranges::find_if(field.fields, [&](const AppField &known) {
            return isNearMiss(name.text, known.name.toStdString()) &&
                   (field.isClosed || !memberOf(map, known.name, m_definition.ignoresCase));
        });
        if (meant == field.fields.end() && !field.isClosed)
            return;
        Problem &problem = addProblem(problemAtPart(name, false), Cause::UnknownField, m_type.unknownEffect,
                                      m_definition.appVersion);
        problem.field = isSecret(m_path.size() - 1) ? QString() : shownFieldName(name.text);
        if (!field.isClosed)
            problem.app.effect = m_type.unknownEffect;
        if (meant == field.fields.end() && !m_definition.appVersion.isEmpty()) {
            problem.kind = Problem::Kind::NotChecked;
            problem.app.effect.clear();
        }
        if (meant == field.fields.end())
            return;
        problem.expectedName = QString::fromUtf8(meant->name);
        const qsizetype offset =
            m_type.path.isFolder ? -1 : m_document.tokenOf(name).indexOf(QByteArrayView(name.text));
        if (offset >= 0 && m_document.syntax != TextSyntax::Xml)
            problem.fix = ProblemFix{ProblemFix::Action::Rename, name.begin + offset,
                                     name.begin + offset + qsizetype(name.text.size()), meant->name};
    }

    void checkRequiredMembers(const Datum &parent, const AppField &field)
    {
        for (const AppField &member : field.fields) {
            if (!member.isRequired || member.name == "*" || !m_object.isReadable)
                continue;
            const Datum *const found = memberOf(parent, member.name, m_definition.ignoresCase);
            const bool isMissing = !found || found->kind == Datum::Kind::Null;
            const auto isExplained = [&member](const AppProblem &one) {
                return one.problem.expectedName.toUtf8() == member.name;
            };
            if (isMissing && std::ranges::none_of(m_object.problems, isExplained))
                addProblem(problemAtPart(parent, false), Cause::MissingField, member.effect).field =
                    QString::fromUtf8(member.name);
        }
    }

    AppObject &m_object;
    const AppObjectType &m_type;
    const AppDefinition &m_definition;
    const std::vector<Entry> &m_entries;
    Document m_document;
    std::vector<std::string> m_path;
    bool m_hasTooManyReferences = false;
};

} // namespace

void readAppObject(AppObject &object, const AppAnalysis &analysis, const FormatRules &rules)
{
    ObjectChecker checker(object, analysis);
    if (object.type->path.isFolder)
        checker.readFolder();
    else
        checker.readKey(rules);
}

AppProblem placeOfField(const AppObject &object, const AppAnalysis &analysis, const FieldPath &field)
{
    const std::vector<AppValue> values =
        field.isEmpty() ? std::vector<AppValue>() : evaluate({.path = field}, analysis, object);
    if (values.empty() || !values.front().part)
        return {{analysis.keys.entries[object.entries.front()].key}};
    const AppValue &value = values.front();
    const QByteArray &text = analysis.keys.find(value.spot.key)->value;
    AppProblem found{value.spot};
    if (object.type->path.isFolder)
        found.problem = problemInValue(text, 0, text.size());
    // Use the field's offsets only if the definition names the format. A detected format may be inside Base64
    // or gzip, where the offsets would not fit the stored value.
    else if (!object.type->format.isEmpty())
        found.problem = problemInValue(text, value.part->begin, value.part->end);
    found.problem.field = QString::fromUtf8(field.last());
    return found;
}

bool explainByWhitespace(Problem &problem, const QByteArray &value, const QByteArray &text)
{
    const QByteArray trimmed = text.trimmed();
    if (trimmed.isEmpty() || trimmed == text)
        return false;
    problem.kind = Problem::Kind::Whitespace;
    problem.app.cause = AppFinding::Cause::None;
    problem.isLeading = !text.startsWith(trimmed);
    problem.character = uchar(problem.isLeading ? text.front() : text.back());
    if (const qsizetype at = value.indexOf(text, problem.begin); at >= 0 && at + text.size() <= problem.end)
        problem.fix = ProblemFix{ProblemFix::Action::Remove, at, at + text.size(), trimmed};
    return true;
}

} // namespace etcdscope
