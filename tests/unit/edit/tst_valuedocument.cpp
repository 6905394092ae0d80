// SPDX-License-Identifier: Apache-2.0
#include "core/edit/replace/keyreplacer.h"
#include "core/edit/writes/storage/savedwork.h"
#include "core/edit/writes/valuedocument.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valueline.h"
#include "tests/support/testclass.h"

#include <QTest>

using namespace etcdscope;

/// An edited value and its masks, without a window.
class TestValueDocument : public QObject
{
    Q_OBJECT

    /// Edits the document to `text`, in which brackets stand around each mask.
    void type(QByteArray text, TextSyntax syntax = TextSyntax::Plain)
    {
        std::vector<SecretSpan> secrets;
        for (qsizetype at = text.indexOf('['); at >= 0; at = text.indexOf('[')) {
            secrets.push_back({at, text.remove(at, 1).indexOf(']')});
            text.remove(secrets.back().end, 1);
        }
        document.keepMasks({text, secrets}, syntax);
        document.edit(text);
    }
    [[nodiscard]] QByteArray shown() const { return maskedText(document.bytes(), document.chosenEncoding()); }

    std::shared_ptr<KeptMasks> masks;
    ValueDocument document;

private slots:
    void init()
    {
        masks = std::make_shared<KeptMasks>();
        document.open(
            "pg://app:app@db",
            {.key = "/k", .secrets = std::make_shared<const SecretRules>(SecretPatterns(), false, masks)});
    }

    void aRecognizedSecretNeedsNoKeptMask()
    {
        type("pg://app:[app]@db2");
        QVERIFY(masks->all().isEmpty());
        QVERIFY(!savingUncoversSecret(document.bytes(), document.chosenEncoding()));
    }

    void onlyTheMaskedOccurrenceStaysMasked()
    {
        type("pg //app [app] db");
        QCOMPARE(shown(), "pg //app •••••••• db");
        QVERIFY(savingUncoversSecret(document.bytes(), document.chosenEncoding()));
        type("app pg //app [app] db");
        QCOMPARE(shown(), "app pg //app •••••••• db");
        QCOMPARE(document.chosenEncoding().secrets->maskedField("/other", {}, "app"), "app");
        masks->release("/k");
        QCOMPARE(shown(), document.bytes());
    }

    void aMaskHoldsWithAndWithoutEscapes()
    {
        type("{\"note\": \"[hun\\\"ter\\u00e9]\"}", TextSyntax::Json);
        QCOMPARE(document.chosenEncoding().secrets->maskedField("/k", "note", "hun\"teré"), secretMask);
        QVERIFY(!valueLine(document.bytes(), document.chosenEncoding()).text.contains(u"hun"));
    }

    void aProblemDoesNotQuoteAMask()
    {
        type("{\"[hunter2]\": 1, \"[hunter2]\": 2}");
        const Problems problems = validate(document.validation()).problems;
        QCOMPARE(problems.size(), 1);
        QCOMPARE(problems[0].field, QString());
    }

    void replacingAFieldsNameKeepsItsMask()
    {
        const KeyMatches found{.write = {.key = "/k"},
                               .text = "password: hunter2\n",
                               .matches = {{{0, 8, QStringLiteral("wört")}}}};
        document.edit(found.replacedValue(document.chosenEncoding().secrets).bytes);
        QCOMPARE(shown(), "wört: ••••••••\n");
    }

    void tooManyMasksCoverTheWholeValue()
    {
        QByteArray text;
        for (int i = 0; i <= KeptMasks::maxPerKey; ++i)
            text += "[s" + QByteArray::number(i) + "] ";
        type(text);
        QCOMPARE(shown(), secretMask);
    }

    void masksAreStoredOnlyEncrypted()
    {
        type("note [hunter2]");
        SavedWork work;
        work.drafts += Draft{.key = "/k", .base = {}, .isNew = true, .value = document.bytes()};
        work.masks = masks->all();
        const auto storedBy = [&work](const SecretFilter &filter) {
            SavedWork stored = work;
            stored.withhold(filter);
            return stored.toBytes();
        };
        QVERIFY(!storedBy({.masks = masks}).contains("hunter2"));
        const Result<SavedWork> read =
            SavedWork::fromBytes(storedBy({.key = WorkKey::generate(), .masks = masks}));
        QCOMPARE(read->masks, masks->all());
        QCOMPARE(read->drafts.size(), 1);
        work.drafts[0].value.clear();
        QVERIFY(!storedBy({.masks = masks}).contains("hunter2"));
    }

    void undoEndsAtTheSavedValue()
    {
        document.setSaved("saved");
        for (const QByteArray bytes : {"saved", "one", "two"}) {
            if (bytes != "saved")
                document.beginReplacement();
            document.setBytes(bytes);
        }
        for (const QByteArray expected : {"one", "saved"}) {
            document.setBytes(document.takeUndoStep());
            QCOMPARE(document.bytes(), expected);
        }
        QVERIFY(!document.canUndo());
        QCOMPARE(document.takeRedoStep(), "one");
    }

    void aTextThatCannotBeEncodedIsTheOnlyProblem()
    {
        document.open("{}", {"json"});
        document.edit("{");
        document.setValidationResult(validate(document.validation()));
        QCOMPARE(document.problems().size(), 1);
        document.edit(std::nullopt, DecodingError{.line = 7});
        QCOMPARE(document.bytes(), "{");
        QCOMPARE(document.problems().first().line, 7);
        document.setBytes("[]");
        QVERIFY(!document.isBlocked());
    }
};

ETCDSCOPE_TEST_MAIN(TestValueDocument, QCoreApplication)
#include "tst_valuedocument.moc"
