// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/configline.h"
#include "core/values/content/syntaxdetection.h"
#include "tests/support/testclass.h"
#include "ui/widgets/editor/folding.h"

#include <QApplication>
#include <QRandomGenerator>
#include <QTest>

using namespace etcdscope;

class TestConfigSyntax : public QObject
{
    Q_OBJECT

    static QByteArray detected(const char *key, const char *text, TextSyntax format = TextSyntax::Plain)
    {
        return extensionOf(detectSyntax(key, text, format));
    }

    /// One letter for each character: Name, String, Digit, Literal, # for a comment, : for punctuation.
    static QString coloured(TextSyntax syntax, const char *text)
    {
        QStringList lines = QString::fromUtf8(text).split(u'\n');
        ConfigState state;
        for (QString &line : lines) {
            const ConfigLine scanned = scanConfigLine(line, syntax, state);
            state = scanned.after;
            for (const JsonToken &token : scanned.tokens)
                line.replace(token.offset, token.length,
                             QString(token.length, u"????:#NSDL?"[int(token.type)]));
        }
        return lines.join(u'\n');
    }

    static QString folded(TextSyntax syntax, const char *text, int line)
    {
        QPlainTextEdit editor(QString::fromUtf8(text));
        Folding folding(editor);
        folding.outline().setSyntax(syntax);
        folding.foldAround(editor.document()->findBlockByNumber(line));
        QStringList visible;
        for (QTextBlock block = editor.document()->begin(); block.isValid(); block = block.next()) {
            if (block.isVisible())
                visible += block.text();
        }
        return visible.join(u'\n');
    }

private slots:
    void detects()
    {
        QCOMPARE(detected("/a.TOML.gz", ""), "toml");
        QCOMPARE(detected("/app/.env.local", "a"), "env");
        QCOMPARE(detected("/a.ini/b", "a"), "txt");
        QCOMPARE(detected("/a.properties", "a: b\nc: d", TextSyntax::Yaml), "properties");
        QCOMPARE(detected("/a.env", "apiVersion: v1\nkind: Pod", TextSyntax::Yaml), "yaml");
        QCOMPARE(detected("/a.env", "{}", TextSyntax::Json), "json");
        QCOMPARE(detected("/a", "[s]\na = [\n1,\n]\nb = 'x'"), "toml");
        QCOMPARE(detected("/a", "\xEF\xBB\xBF; c\r\n[s]\r\nhost = db\r\nskip-dns\r\n"), "ini");
        QCOMPARE(detected("/a", "db.host=10.0.0.1\ndb.port=1"), "properties");
        QCOMPARE(detected("/a", "A=1\nexport B=\"x\ny\""), "env");
        QCOMPARE(detected("/a", "<a>\n</a>"), "xml");
        for (const char *plain :
             {"", "a=b", "<nil>", "[INFO] up\n[INFO] a=1", "Dear fox,\na=1\nb=2", "<html></html>"})
            QCOMPARE(detected("/a", plain), "txt");
    }

    void highlights()
    {
        QCOMPARE(coloured(TextSyntax::Toml, "[[t]] # c\na.'b' = [1,\n[true]]"),
                 u"LLLLL ###\nNNNNN : :D:\n:LLLL::");
        QCOMPARE(coloured(TextSyntax::Toml, "a='''\n[x]#\n''''#"), u"N:SSS\nSSSS\nSSSS#");
        QCOMPARE(coloured(TextSyntax::Xml, "<a b='>\n'>x&lt;<!--\n<c>--></a>"),
                 u":N L:SS\nS:xDDDD####\n######::N:");
        QCOMPARE(coloured(TextSyntax::Ini, "[s]\na b = x;y ;c\nq='\nn=1"), u"LLL\nNNN : SSS ##\nN:S\nN:D");
        QCOMPARE(coloured(TextSyntax::Properties, "!c\na\\=b x\\\n#y\\\\\nc:1"), u"##\nNNNN SS\nSSSS\nN:D");
        QCOMPARE(coloured(TextSyntax::Env, "export A=\"\\\"\nB=\" #c"), u"LLLLLL N:SSS\nSSS ##");
    }

    void folds()
    {
        QCOMPARE(folded(TextSyntax::Toml, "[a]\ns='''\n[x]\n'''\n[a.b]\nn=1\n\n#c\n[c]", 0),
                 u"[a]\n\n#c\n[c]");
        QCOMPARE(folded(TextSyntax::Toml, "[a]\nl=[\n1,\n]\nn=1", 2), u"[a]\nl=[\n]\nn=1");
        QCOMPARE(folded(TextSyntax::Ini, "[a]\nx=1\n\ny=2\n[b]\nz=3", 3), u"[a]\n[b]\nz=3");
        QCOMPARE(folded(TextSyntax::Xml, "<a>\n<b>\n<!--</b>-->\n</b>\n<c/>\n</a>", 2),
                 u"<a>\n<b>\n</b>\n<c/>\n</a>");
        QCOMPARE(folded(TextSyntax::Properties, "a=1\\\n2\nb=3", 0), u"a=1\\\nb=3");
        QCOMPARE(folded(TextSyntax::Env, "#db\nA=1\nB=2\n\nC=3", 2), u"#db\n\nC=3");
    }

    void catchesUpInALongText()
    {
        QPlainTextEdit editor(QStringLiteral("<!--") + QString(QString(200, u'x') + u'\n').repeated(2'000));
        ConfigOutline outline(editor);
        outline.setSyntax(TextSyntax::Xml);
        QTRY_COMPARE(outline.stateBefore(editor.document()->lastBlock()).open, ConfigState::Open::Comment);
    }

    void randomEditsGiveTheStatesOfAFreshScan()
    {
        const QStringList pieces =
            QStringLiteral("\n|\n|'|\"|'''|\\|[|]|a=|#| |<a|>|/>|</|<!--|-->|&|;").split(u'|');
        QRandomGenerator random(testSeed(56));
        for (const TextSyntax syntax :
             {TextSyntax::Toml, TextSyntax::Xml, TextSyntax::Ini, TextSyntax::Properties, TextSyntax::Env}) {
            QPlainTextEdit editor;
            ConfigOutline outline(editor);
            outline.setSyntax(syntax);
            for (int step = 0; step < 400; ++step) {
                QTextCursor cursor(editor.document());
                cursor.setPosition(random.bounded(editor.document()->characterCount()));
                cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor, random.bounded(3));
                cursor.insertText(pieces[random.bounded(int(pieces.size()))]);
                ConfigState state;
                for (QTextBlock block = editor.document()->begin(); block.isValid(); block = block.next()) {
                    QVERIFY(outline.stateBefore(block) == state);
                    const ConfigLine line = scanConfigLine(block.text(), syntax, state);
                    state = line.after;
                    qsizetype end = 0;
                    for (const JsonToken &token : line.tokens) {
                        QVERIFY(token.offset >= end && token.length > 0);
                        end = token.offset + token.length;
                    }
                    QVERIFY(end < block.length());
                }
            }
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestConfigSyntax, QApplication)
#include "tst_configsyntax.moc"
