// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/appchanges.h"
#include "core/apps/definitions/appvalues.h"
#include "core/apps/definitions/definitionparser.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

using namespace etcdscope;

/// Mutations of an app definition, and of the keys that it describes.
class TestMutatedApps : public QObject
{
    Q_OBJECT

    static QByteArray definition()
    {
        return "version: 1\nname: A\nrecognize: {keys: r/*/}\nobjects:\n"
               " r:\n  path: r/*/\n  closed: true\n  fields: {n: integer, to: {refers: s}}\n"
               "  compute: {x: 'sum(n, users())'}\n  rules: {when: x > 1, field: n, message: m}\n"
               " s:\n  path: '**'\n  names: dns\n  secrets: k.*\n  columns: {A: dns(@name)}\n"
               "  fields: {port: {type: integer, min: 1}, l.*: {refers: {to: r, extract: (.)}}}\n";
    }

    static QByteArray keys()
    {
        return "r/1/n=2|r/1/to/0=b.a|r/2/n=1 |a/b={\"port\":\"0\",\"l\":[\"12\"],\"prot\":1}";
    }

    /// Returns whether the keys have objects of both types.
    static bool analyze(const SharedDefinition &definition, const QByteArray &text)
    {
        AppChanges changes;
        for (const QByteArray &line : text.split('|'))
            changes.written.push_back({'/' + line.split('=').constFirst(), line.mid(line.indexOf('=') + 1)});
        const SharedAnalysis analysis = withChanges(*AppAnalysis::of({definition, "/"}, {}, {}), changes, {});
        QSet<const AppObjectType *> types;
        bool isSound = true;
        for (const AppObject &object : analysis->objects) {
            types += object.type;
            for (const AppColumn &column : object.type->columns)
                (void)evaluate(column.value, *analysis, object);
            for (const auto &[spot, problem] : object.problems) {
                const Entry *const entry = analysis->keys.find(spot.key);
                isSound = isSound && entry && analysis->objectOf(spot.key) == &object &&
                          (!problem.fix || problem.fix->end <= entry->value.size());
            }
        }
        // Writing the same values again brings no new problem.
        for (const auto &[key, problems] : problemsOfChanges(*analysis, changes, {}))
            isSound = isSound && std::ranges::none_of(problems, &Problem::interrupts);
        QTest::qVerify(isSound, "problems in their places, and none new", "", __FILE__, __LINE__);
        return types.size() == 2;
    }

private slots:
    void definitions()
    {
        parseMutations(definition(), [](const QByteArray &text) {
            const auto parsed = parseDefinition(text);
            const auto *const read = std::get_if<SharedDefinition>(&parsed);
            return read && analyze(*read, keys());
        });
    }

    void expressions()
    {
        const auto read = std::get<SharedDefinition>(parseDefinition(definition()));
        const SharedAnalysis analysis = AppAnalysis::of({read, "/"}, {{{"/a", "{\"l\":[1,{\"b\":2}]}"}}}, {});
        parseMutations("first(max(l.b, other(a, l.0)), same(names(@value), @folder), children())",
                       [&](const QByteArray &text) {
                           const auto parsed = AppExpression::parse(text);
                           const auto *const expression = std::get_if<AppExpression>(&parsed);
                           return expression &&
                                  !evaluate(*expression, *analysis, analysis->objects.front()).empty();
                       });
    }

    void values()
    {
        const auto read = std::get<SharedDefinition>(parseDefinition(definition()));
        parseMutations(keys(), [&read](const QByteArray &text) { return analyze(read, text); });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedApps, QCoreApplication)
#include "tst_mutatedapps.moc"
