// SPDX-License-Identifier: Apache-2.0
#include "core/values/preferences/formatrules.h"

#include "core/base/printable.h"

#include <algorithm>

namespace etcdscope {

namespace {

bool matchesPieces(QByteArrayView key, const QByteArrayList &pieces)
{
    if (!key.startsWith(pieces.first()))
        return false;
    qsizetype at = pieces.first().size();
    for (qsizetype i = 1; i + 1 < pieces.size(); ++i) {
        at = key.indexOf(pieces[i], at);
        if (at < 0)
            return false;
        at += pieces[i].size();
    }
    return pieces.size() == 1 ? at == key.size() : key.sliced(at).endsWith(pieces.last());
}

QByteArrayList piecesOf(const QString &pattern)
{
    QByteArrayList pieces;
    for (const QString &piece : pattern.split(u'*'))
        pieces += fromPrintable(piece);
    return pieces;
}

} // namespace

QString keyPattern(const QByteArray &key)
{
    return printable(key).replace(u'*', QLatin1String("\\x2a"));
}

void FormatRules::set(const FormatRule &rule)
{
    remove(rule.pattern);
    const QByteArrayList pieces = piecesOf(rule.pattern);
    const auto rank = [](const auto &one) {
        return std::tuple(-one.second.join().size(), one.second.size(), one.first.pattern);
    };
    const std::pair added(FormatRule{rule.pattern, rule.encoding.withoutKeys()}, pieces);
    m_rules.insert(std::ranges::lower_bound(std::as_const(m_rules), rank(added), {}, rank), added);
}

void FormatRules::remove(const QString &pattern)
{
    m_rules.removeIf([&pattern](const auto &one) { return one.first.pattern == pattern; });
}

QList<FormatRule> FormatRules::all() const
{
    QList<FormatRule> rules;
    for (const auto &[rule, pieces] : m_rules)
        rules += rule;
    return rules;
}

FormatRule FormatRules::ruleOf(QByteArrayView key) const
{
    FormatRule rule = matching(key);
    rule.encoding.encryptionKeys = m_keys;
    rule.encoding.key = key.toByteArray();
    rule.encoding.secrets = m_secrets;
    for (const auto &[ignored, pieces] : m_ignored) {
        if (matchesPieces(key, pieces))
            rule.encoding.ignoredChecks += ignored.check;
    }
    return rule;
}

FormatRules FormatRules::withAppProblems(std::shared_ptr<const StoredAppProblems> problems) const
{
    FormatRules rules = *this;
    rules.m_problems = std::move(problems);
    return rules;
}

void FormatRules::setIgnored(const IgnoredCheck &rule, bool isIgnored)
{
    m_ignored.removeIf([&rule](const auto &one) { return one.first == rule; });
    if (isIgnored)
        m_ignored.emplaceBack(rule, piecesOf(rule.pattern));
}

QList<IgnoredCheck> FormatRules::ignoredChecks() const
{
    QList<IgnoredCheck> rules;
    for (const auto &[rule, pieces] : m_ignored)
        rules += rule;
    return rules;
}

const Encoding &FormatRules::formatOf(QByteArrayView key) const
{
    return matching(key).encoding;
}

const FormatRule &FormatRules::matching(QByteArrayView key) const
{
    static const FormatRule none;
    for (const auto &[rule, pieces] : m_rules) {
        if (matchesPieces(key, pieces))
            return rule;
    }
    return none;
}

} // namespace etcdscope
