// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/filenames.h"
#include "tests/fuzz/mutations.h"
#include "tests/support/testclass.h"

#include <QByteArrayList>
#include <QTest>

#include <optional>

using namespace etcdscope;

/// Mutations of a path in a folder of keys. Whatever key it stands for gets a path that leads back to it.
class TestMutatedFileNames : public QObject
{
    Q_OBJECT

    static std::optional<QByteArray> keyOf(const QByteArray &path)
    {
        QByteArrayList segments;
        for (const QByteArray &name : path.split('/')) {
            const std::optional<QByteArray> segment = segmentOfName(name);
            if (!segment)
                return std::nullopt;
            segments += *segment;
        }
        return segments.join('/');
    }

private slots:
    void paths()
    {
        parseMutations("app/%key=.%2E/%key=/%key12=Z\xc3\xbc%00%FF%25/50%.txt/%key=NUL%20",
                       [](const QByteArray &path) {
                           const std::optional<QByteArray> key = keyOf(path);
                           if (key) {
                               const QByteArray again = FileNames().assignPathsToKeys({*key}).first();
                               const QByteArray framed = '/' + again + '/';
                               if ((again != hashedNameOf(*key) && keyOf(again) != key) ||
                                   framed.contains("/../") || framed.contains("//") || framed.contains('\0'))
                                   QTest::qFail(again.toHex().constData(), __FILE__, __LINE__);
                           }
                           return key.has_value();
                       });
    }
};

ETCDSCOPE_TEST_MAIN(TestMutatedFileNames, QCoreApplication)
#include "tst_mutatedfilenames.moc"
