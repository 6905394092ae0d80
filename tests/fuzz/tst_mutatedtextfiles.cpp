// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/textreaders.h"
#include "core/transfer/readableexport.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <optional>

using namespace etcdscope;

/// Mutations of the tables, YAML and settings that an import reads.
class TestMutatedTextFiles : public QObject
{
    Q_OBJECT

    void mutate(decltype(&csvReader) open, const QByteArray &seed, const ImportChoice &choice = {})
    {
        const QString path = m_folder.filePath(QStringLiteral("keys"));
        parseMutations(seed, [&](const QByteArray &bytes) {
            QFile::remove(path); // ext4 writes a file to the disk when it is truncated
            if (QFile file(path); !file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
                QTest::qFail("the file cannot be written", __FILE__, __LINE__);
            static_cast<void>(recogniseTextFormat(bytes, path));
            static_cast<void>(hasEtcdctlCommands(bytes, path));
            const std::unique_ptr<KeyReader> reader = open(path, choice);
            while (const std::optional<ImportedKey> key = reader->next()) {
                if (key->key.isEmpty() || key->line < 1 || key->line > bytes.size())
                    QTest::qFail("a key has no name, or no line of the file", __FILE__, __LINE__);
            }
            if (reader->next())
                QTest::qFail("a key follows the end or a fault", __FILE__, __LINE__);
            return !reader->fault();
        });
    }

    QTemporaryDir m_folder;

private slots:
    void tables()
    {
        mutate(csvReader,
               "key,value,format,revision,ttl\r\n/a\\x00,\"x,\"\"y\"\"\r\nz\",Text,2,\r\n"
               "/b,'=1,Text,3,60\r\n/c,h'00ff',Binary,4,\r\n",
               {.removesGuards = true});
        mutate(csvReader, "key,value,ttl,note\n/a,1,90,x\n/b,2,0\n/c,3\n/d,4,,y\n", {.takesTtl = true});
        mutate(csvReader, "sep=;\nReport;\n\nName; Wert; Notiz\n/a; \"1\"; x\n;;\n/b; 2,5;\n");
        mutate(csvReader, "/a\t1\n/b\t\"2\n3\"\n/c\t\n/d\tsome longer text\n");
    }

    void yaml()
    {
        const QByteArray seed = "base: &b\n  # note\n  x: 1\n  l:\n  - &i [1, {a: b}]\n  - *i\n"
                                "prod:\n  t: |+\n    a\n\n  e: {}\n---\n? k\n: !!binary AP8=\ncopy: *b\n";
        mutate(yamlReader, seed + "more:\n  <<: [*b]\n  x: 'two'\n");
        mutate(yamlReader, seed, {.splitsNested = false});
        mutate(yamlReader, QByteArray(yamlHeadStart) + ",\"prefix\":\"/\",\"keys\":2}\n" + yamlNotesLine +
                               "# {\"format\":\"JSON\",\"indent\":2,\"ttl\":5}\n/a:\n  n: [1, \"]\", {}]\n"
                               "# {\"format\":\"Binary\"}\n/b: h'00'\n");
    }

    void settings()
    {
        constexpr auto detected = [](const QString &path, const ImportChoice &choice) {
            return settingsReader(path, choice, false);
        };
        constexpr auto chosen = [](const QString &path, const ImportChoice &choice) {
            return settingsReader(path, choice, true);
        };
        mutate(detected,
               "# c\nexport A=`1` # c\nB=\"x\\n\\\ny\nz\"\nC='it'\\''s'\nexport D=a'b c' E=1; F=$E\n",
               {.format = ImportFormat::Env});
        mutate(chosen, "! c\na.b = x\\\n  y\nc\\ d:\\u00fc\\ud83d\\ude00\ne\n",
               {.format = ImportFormat::Properties});
        mutate(detected, "a.b=one\nc.d=two and three\n", {.format = ImportFormat::Properties});
    }

    void sections()
    {
        mutate(sectionsReader,
               "v = 1.10\n[a.\"b\"]\nc = '''x\ny''' # c\nd = {e = [1, {f = 2}]}\n[[g]]\nh = true\n",
               {.format = ImportFormat::Toml});
        mutate(sectionsReader, "; c\na=1\n[b]\nc = \"x\" ; c\nd: y\\\n z\ne\nf=\n  g\n[b]\nh=-1.5",
               {.format = ImportFormat::Ini});
        mutate(sectionsReader, "[a]\nb=1\nc=two and three\n[d]\ne=\n",
               {.format = ImportFormat::Ini, .splitsNested = false});
    }

    void putCommands()
    {
        mutate(putCommandReader,
               "export ETCDCTL_API=3 # c\n$ env -u A etcdctl -w json put --lease=1f \\\n -- /a 'x'\\''y'\n"
               "OK\netcdctl put \"/b\\\"$\" $'\\n\\x41\\101' && etcdctl put /c \"1\n2\"\n");
        mutate(putCommandReader,
               "{ printf '\\000%s' a\necho -e 'b\\n'; } | (a=$(printf 'k\\012.'); etcdctl put \"${a%.}\")\n"
               "etcdctl --key=\"${K:?}\" put b \"$(echo YQ== | base64 -d)\"\n");
        mutate(putCommandReader,
               "A='a b'; B=($A c); B+=(d)\necho \"${B[@]}\" $C\ncat <<-E | etcdctl put ${B:-x}\n"
               "\t$A\nE\netcdctl put b <<<\"$A\"\n");
        mutate(putCommandReader,
               "PS C:\\> $env:ETCDCTL_API = 3; etcdctl put `\n 'it''s' \"`$a$([char]0x20ac)\"\n");
    }

    void workbench() { mutate(workbenchReader, "2F612F62\n00FF\n2F612F63\n\n2F612F64\n31323334\n"); }
};

ETCDSCOPE_TEST_MAIN(TestMutatedTextFiles, QCoreApplication)
#include "tst_mutatedtextfiles.moc"
