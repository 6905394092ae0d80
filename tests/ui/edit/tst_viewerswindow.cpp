// SPDX-License-Identifier: Apache-2.0
#include "tests/support/samplecredentials.h"
#include "tests/support/testclass.h"
#include "tests/support/tlscertificates.h"
#include "tests/support/window/changesfixture.h"
#include "ui/edit/values/viewers/imageview.h"

#include <QApplication>
#include <QBuffer>
#include <QByteArray>
#include <QColor>
#include <QDateTime>
#include <QFile>
#include <QIODevice>
#include <QImage>
#include <QObject>
#include <QString>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Images, certificates and JWTs open in read-only viewers, beside text and hex.
class TestViewersWindow : public QObject, ChangesFixture
{
    Q_OBJECT

private slots:
    void init() { begin(); }
    void cleanup() { end(); }

    void imagesAreShown()
    {
        for (const char *const format : {"PNG", "JPEG", "BMP"})
            server->etcdctl({"put", "/" + QByteArray(format)}, redImage(format));
        server->etcdctl(
            {"put", "/GIF"},
            QByteArray::fromHex("47494638396101000100800000ff00000000002c00000000010001000002024401003b"));
        open();
        for (const QByteArray format : {"PNG", "JPEG", "BMP", "GIF"}) {
            QVERIFY(goTo('/' + format));
            ETCDSCOPE_SOON(w->says("valueImage", format == "GIF" ? "1 × 1 pixels" : "300 × 200 pixels"));
            QVERIFY(w->says("valueFormat", format) && w->says("valueAsDecoded", "Image"));
            const QImage screen = w->part("valueImage")->grab().toImage();
            const QColor middle = screen.pixelColor(screen.rect().center());
            QVERIFY(middle.red() > 240 && middle.green() < 15);
        }
        QVERIFY(w->click("valueAsHex") && w->has("valueHex") && !w->has("valueImage"));
        QVERIFY(w->trigger("keys.viewDecoded") && w->has("valueImage"));
        QVERIFY(!keys().drafts().contains("/GIF"));

        ctl("put /GIF words");
        ETCDSCOPE_SOON(textOf("valueText") == "words");
    }

    void hugeAndDamagedImagesAreNotDecoded()
    {
        QImage huge(6'000, 5'000, QImage::Format_Mono);
        huge.fill(0);
        server->etcdctl({"put", "/huge"}, bytesOf(huge, "PNG"));
        server->etcdctl({"put", "/cut"}, redImage("PNG").left(60));
        open();
        QVERIFY(goTo("/huge"));
        ETCDSCOPE_SOON(w->says("valueImage", "6,000 × 5,000 pixels. The limit is 25 megapixels"));
        QVERIFY(w->part<ImageView>("valueImage")->image().isNull());
        QVERIFY(goTo("/cut"));
        ETCDSCOPE_SOON(w->says("valueImage", "corrupt or incomplete"));
    }

    void aChainIsShownWithoutItsKey()
    {
        const TlsCertificates made;
        QVERIFY(made.isValid());
        const QByteArray key = contentOf(made.serverKeyFile());
        server->etcdctl({"put", "/chain"}, contentOf(made.serverFile()) + expiredCertificate() + key);
        server->etcdctl({"put", "/der"}, expiredCertificateAsDer());
        open();
        QVERIFY(goTo("/chain"));
        ETCDSCOPE_SOON(textOf("valueCredential").contains("Certificate 2 of 2"));
        const QByteArray text = textOf("valueCredential");
        for (const char *const part : {"\t127.0.0.1\n", "\tlocalhost\n", "Validity\texpires in",
                                       "Validity\texpired", "SHA-256\tC5:10:89:5D", "Private key"})
            QVERIFY2(text.contains(part), part);
        QVERIFY(!text.contains(key.split('\n').at(1)));
        QVERIFY(w->says("valueNote", "Certificate 2 has expired") && w->says("valueFormat", "X.509"));
        QVERIFY(w->click("valueAsText") && !w->has("valueNote"));
        const QByteArrayList keyLines = key.split('\n');
        QVERIFY(textOf("valueText").contains(keyLines[0]) && !textOf("valueText").contains(keyLines[1]));
        QVERIFY(w->trigger("view.revealSecrets") && textOf("valueText").contains(key));

        QVERIFY(goTo("/der"));
        ETCDSCOPE_SOON(textOf("valueCredential").startsWith("Certificate\nSubject\tO=Example"));
    }

    void aTokenIsShownAndEditedAsText()
    {
        const qint64 expiry = QDateTime::currentSecsSinceEpoch() - 3 * qint64(86'400) - 60;
        const QByteArray token =
            tokenWithClaims(R"({"id":9007199254740993,"exp":)" + QByteArray::number(expiry) + '}');
        ctl("put /token " + token);
        open();
        QVERIFY(goTo("/token") && !w->has("valueCredential") && w->type("valueCover", "x") &&
                w->click("noteShowSecret"));
        ETCDSCOPE_SOON(textOf("valueCredential").contains("\"id\": 9007199254740993,"));
        QVERIFY(textOf("valueCredential").contains("expired 3 day") &&
                textOf("valueCredential").contains("HS256"));
        QVERIFY(w->says("valueNote", "The token has expired. The signature is not verified"));
        QTest::keyClicks(w->part("valueCredential"), u"x"_s);
        QVERIFY(!keys().drafts().contains("/token"));

        QVERIFY(w->click("valueAsText") && w->type("valueText", tokenWithClaims(R"({"sub":"bob"})")) &&
                w->click("valueAsDecoded"));
        ETCDSCOPE_SOON(textOf("valueCredential").contains("\"sub\": \"bob\""));
        QTest::keyClick(w->part("valueCredential"), Qt::Key_Z, Qt::ControlModifier);
        ETCDSCOPE_SOON(textOf("valueCredential").contains("9007199254740993"));
        QCOMPARE(entry("/token").value, token);
    }

private:
    static QByteArray bytesOf(const QImage &image, const char *format)
    {
        QBuffer buffer;
        return image.save(&buffer, format) ? buffer.data() : QByteArray();
    }
    static QByteArray redImage(const char *format)
    {
        QImage image(300, 200, QImage::Format_RGB32);
        image.fill(Qt::red);
        return bytesOf(image, format);
    }
    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestViewersWindow, QApplication)
#include "tst_viewerswindow.moc"
