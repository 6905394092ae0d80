// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/objectkey.h"
#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"
#include "tests/support/kubernetesobjects.h"
#include "tests/support/testclass.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QCoreApplication>
#include <QObject>
#include <QRandomGenerator>
#include <QTest>

#include <optional>
#include <utility>

using namespace etcdscope;

/// What the name of a key says about a Kubernetes object.
class TestResourcePath : public QObject
{
    Q_OBJECT

    /// "prefix|resource|kind|namespace|name"; empty if there is no path.
    static QByteArray partsOf(const std::optional<ResourcePath> &path)
    {
        if (!path)
            return {};
        return QByteArrayList{path->prefix.toByteArray(), path->qualifiedResource(),
                              path->kind().toByteArray(), path->nameSpace.toByteArray(),
                              path->name.toByteArray()}
            .join('|');
    }

private slots:
    void aKeyIsReadFromItsEnd()
    {
        for (const auto &[key, parts] : {
                 std::pair{"/registry/pods/shop/web", "/registry/|pods|Pod|shop|web"},
                 {"/registry/minions/n1.example.com", "/registry/|nodes|Node||n1.example.com"},
                 {"/registry/services/specs/shop/web", "/registry/|services|Service|shop|web"},
                 {"/registry/example.com/secrets/shop/a", "/registry/|secrets.example.com||shop|a"},
                 {"/kubernetes.io/secrets/shop/db", "/kubernetes.io/|secrets|Secret|shop|db"},
                 {"/openshift.io/images/sha256:1", "/openshift.io/|images|||sha256:1"},
                 {"/clusters/a/deployments/shop/web", "/clusters/a/|deployments.apps|Deployment|shop|web"},
                 {"/registry/tenant/minions/n1", "/registry/tenant/|nodes|Node||n1"},
                 {"/my.cluster/secrets/shop/db", "/my.cluster/|secrets|Secret|shop|db"},
                 {"/a/iam.example.com/roles/shop/x", "/a/|roles.iam.example.com||shop|x"},
                 {"/a/pods/namespaces/web", "/a/|pods|Pod|namespaces|web"},
                 {"/secrets/shop/db", "/|secrets|Secret|shop|db"},
                 {"/a/pods/web", ""},
                 {"/a/pods/shop/", ""},
                 {"/app/users/ann", ""},
                 {"registry/pods/shop/web", ""},
                 {"/", ""},
                 {"", ""},
             })
            QCOMPARE(partsOf(ResourcePath::guessed(key)), QByteArray(parts));
    }

    void belowAPrefixAnyShapeIsRead()
    {
        QCOMPARE(partsOf(ResourcePath::below("/a/", "/a/pods/shop/web/x")),
                 QByteArray("/a/|pods|Pod|shop|web/x"));
        QVERIFY(!ResourcePath::below("/a/", "/a/pods/shop/web/x")->isWellFormed());
        QVERIFY(!ResourcePath::below("/a/", "/a/minions/shop/n1")->isWellFormed());
        QVERIFY(!ResourcePath::below("/a/", "/b/pods/shop/web") && !ResourcePath::below("/a/", "/a/health"));
    }

    void everyBuiltInKindIsFoundInItsFolder()
    {
        for (const BuiltInResource &resource : BuiltInResource::all()) {
            const QByteArray key =
                "/a/b/" + resource.folder.toByteArray() + (resource.isNamespaced ? "/shop/x" : "/x");
            const std::optional<ResourcePath> path = ResourcePath::guessed(key);
            QVERIFY2(path && path->builtIn == &resource && path->prefix == "/a/b/", key.constData());
            QVERIFY(BuiltInResource::ofKind(resource.kind) == &resource);
        }
    }

    void theRecordsOfAnApiServerAreNoObjects()
    {
        for (const char *key : {"/a/masterleases/10.0.0.1", "/a/ranges/serviceips", "/a/peerserverleases/x",
                                "/a/health", "compact_rev_key", "/bootstrap/0123abcd"})
            QVERIFY2(!objectNamedBy(key), key);
    }

    void theContentConfirmsAPrefix()
    {
        const auto prefix = [](const char *key, const QByteArray &value) {
            return pathOfObject(key, value).value_or(ResourcePath()).prefix.toByteArray();
        };
        const QByteArray pod = testing::protobufObject("Pod", "shop", "web");
        QCOMPARE(prefix("/c/a.example.com/pods/shop/web", pod), QByteArray("/c/a.example.com/"));
        QCOMPARE(prefix("/c/example.com/widgets/shop/a", testing::storedWidget("a")), QByteArray("/c/"));
        QCOMPARE(prefix("/c/secrets/shop/db", "k8s:enc:aesgcm:v1:key2:x"), QByteArray("/c/"));
        QCOMPARE(prefix("/c/pods/shop/other", pod), QByteArray());
        QCOMPARE(prefix("/c/jobs/shop/web", pod), QByteArray());
        QCOMPARE(prefix("/c/pods/shop/web", "{}"), QByteArray());
    }

    void theKeyOnlyNamesWhatTheValueCannot()
    {
        const auto subject = [](const QByteArray &value) {
            return identifiedObject("/a/secrets/shop/db", value).value_or(StoredObject()).kindAndName();
        };
        QCOMPARE(subject(testing::protobufObject("Pod", "lab", "web")), QByteArray("Pod lab/web"));
        QCOMPARE(subject(testing::protobufObject("Pod", "lab", "web") + '\n'), QByteArray("Secret shop/db"));
        QCOMPARE(subject("k8s:enc:aesgcm:v1:key2:x"), QByteArray("Secret shop/db"));
        QCOMPARE(subject("text"), QByteArray());
    }

    void thePartsOfAPathMakeItsKey()
    {
        const QByteArrayList words{"/",        "/",     "/",   "/registry", "pods",
                                   "services", "specs", "a.b", "minions",   "x"};
        QRandomGenerator random(testSeed(1));
        int paths = 0;
        for (int i = 0; i < 20'000; ++i) {
            QByteArray key = "/";
            for (int parts = random.bounded(10); parts > 0; --parts)
                key += words[random.bounded(int(words.size()))];
            const std::optional<ResourcePath> path = ResourcePath::guessed(key);
            if (!path)
                continue;
            QByteArray joined = path->folderKey().append(path->nameSpace);
            QCOMPARE(joined.append(path->nameSpace.isEmpty() ? "" : "/").append(path->name), key);
            ++paths;
        }
        QVERIFY(paths > 20);
    }
};

ETCDSCOPE_TEST_MAIN(TestResourcePath, QCoreApplication)
#include "tst_resourcepath.moc"
