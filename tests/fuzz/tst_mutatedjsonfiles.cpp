// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportlines.h"
#include "core/transfer/import/jsonreaders.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <memory>
#include <optional>

using namespace etcdscope;

/// Mutations of the JSON files that an import reads.
class TestMutatedJsonFiles : public QObject
{
    Q_OBJECT

    static bool survivesAnExport(const ImportedKey &key)
    {
        SourcePart part;
        part.keys.append(
            key.key, key.value,
            {.kind = key.isDirectory ? Entry::Kind::Directory : Entry::Kind::Value, .lease = key.lease});
        part.seconds.push_back(key.seconds);
        QByteArray line;
        appendKeyLine(line, part, 0);
        const std::optional<ImportedKey> again =
            jsonReader({}, {.format = ImportFormat::Export, .pasted = line})->next();
        return again && again->key == key.key && again->value == key.value && again->lease == key.lease &&
               again->seconds == key.seconds && again->isDirectory == key.isDirectory;
    }

    /// `seed` has ' for ".
    static void mutate(ImportFormat format, QByteArray seed)
    {
        parseMutations(seed.replace('\'', '"'), [format](const QByteArray &bytes) {
            static_cast<void>(recogniseJson(bytes));
            const std::unique_ptr<KeyReader> reader = jsonReader({}, {.format = format, .pasted = bytes});
            while (const std::optional<ImportedKey> key = reader->next()) {
                if (!survivesAnExport(*key) || !key->key.startsWith(reader->facts().head.prefix))
                    QTest::qFail("the key changes in an export, or lacks the prefix", __FILE__, __LINE__);
            }
            return !reader->fault();
        });
    }

private slots:
    void ownExport()
    {
        mutate(
            ImportFormat::Export,
            "{'format':'etcdscope-export','version':1,'cluster':'0b','revision':7,'prefix':'/a/','keys':3}\n"
            "{'key':'/a/b','value':'Z\\u00fc\\ud83d\\ude00\\n','lease':'1f','ttl':600}\n"
            "[{'keyBase64':'L2Ev/w==','valueBase64':'AP4='},{'key':'/a/d/','directory':true}]\n");
    }

    void etcdctl()
    {
        mutate(ImportFormat::EtcdctlJson,
               "{'header':{'cluster_id':13273773064722767596,'revision':4},'kvs':[{'key':'L2E=','version':1},"
               "{'key':'L2I=','value':'eA==','lease':7.5e18}],'more':true,'count':3}\n{'key':'L2M='}");
    }

    void v2Dump()
    {
        mutate(ImportFormat::V2Dump, "{'action':'get','node':{'key':'/"
                                     "a','dir':true,'expiration':'soon','nodes':[{'key':'/a/b','value':"
                                     "'some text','ttl':5},{'key':'/a/d','dir':true}],'ttl':60}}");
    }

    void consul() { mutate(ImportFormat::Consul, "[{'key':'shop/colour','flags':0,'value':'Z3JlZW4='}]"); }

    void bundle()
    {
        mutate(
            ImportFormat::TableCraft,
            "{'version':1,'records':[{'key':{'encoding':'utf8','data':'the colour of the shop'},'value':"
            "{'encoding':'base64','data':'eA=='},'revision':{'lease':'5'}}],'namespace':'/some/namespace/'}");
    }

    void apisix()
    {
        mutate(ImportFormat::Apisix,
               "{'total':2,'list':[{'key':'/apisix/routes/1','value':{'uri':'/some/path'}}]}\n"
               "{'key':'/apisix/upstreams/1','modifiedIndex':7,'value':{'id':'an upstream'}}{'list':{}}");
    }

    void plain()
    {
        mutate(ImportFormat::Json,
               "{'shop':{'colour':'green','port':-8.0e3,'none':{},'list':[true,{'a':null}]}}");
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedJsonFiles, QCoreApplication)
#include "tst_mutatedjsonfiles.moc"
