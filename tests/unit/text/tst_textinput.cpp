// SPDX-License-Identifier: Apache-2.0
#include "core/text/textinput.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <zlib.h>
#include <zstd.h>

#ifndef Q_OS_WIN
#include <sys/stat.h>
#endif

using namespace etcdscope;

namespace {

QByteArray gzipped(QByteArray text)
{
    z_stream stream{};
    deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY);
    QByteArray bytes(qsizetype(deflateBound(&stream, uLong(text.size()))), '\0');
    stream.next_in = reinterpret_cast<Bytef *>(text.data());
    stream.avail_in = uInt(text.size());
    stream.next_out = reinterpret_cast<Bytef *>(bytes.data());
    stream.avail_out = uInt(bytes.size());
    deflate(&stream, Z_FINISH);
    bytes.chop(stream.avail_out);
    deflateEnd(&stream);
    return bytes;
}

QByteArray zstdPacked(const QByteArray &text)
{
    QByteArray bytes(qsizetype(ZSTD_compressBound(text.size())), '\0');
    bytes.resize(qsizetype(ZSTD_compress(bytes.data(), bytes.size(), text.data(), text.size(), 1)));
    return bytes;
}

QByteArray savedAs(const QByteArray &utf8, Charset charset)
{
    return recodeFromUtf8(utf8, charset).bytes;
}

} // namespace

class TestTextInput : public QObject
{
    Q_OBJECT

private slots:
    void everyWayOfSavingGivesTheSameLines();
    void aFenceCountsOnlyAroundTheWholeText();
    void anotherCharacterSetHasToBeChosen();
    void damageIsNotTakenForTheEnd();
    void limitsAreKept();
    void whatIsNoTextFileIsNamed();
    void utf16WithoutAMarkHasToBeChosen();
    void noCharacterIsReplaced();
};

void TestTextInput::everyWayOfSavingGivesTheSameLines()
{
    const QByteArrayList words{"key", "=", " ", "Zürich", "订单", "😀", "`", "\t", "\xef\xbb\xbf"};
    QRandomGenerator random(testSeed(35));
    for (int round = 0; round < 200; ++round) {
        // The large ones put line ends, characters and the closing fence on the borders of pieces.
        QByteArrayList lines{"first"};
        const qsizetype wanted = round % 2 == 0 ? random.bounded(300) : 65'500 + random.bounded(60);
        for (qsizetype size = 6; size < wanted; size += lines.last().size() + 1) {
            lines.append("-");
            for (int count = random.bounded(4); count > 0; --count)
                lines.last() += words[random.bounded(int(words.size()))];
        }
        const bool isFenced = random.bounded(2) == 0;
        const QByteArray end = QByteArrayList{"\n", "\r\n", "\r"}[random.bounded(3)];
        const QByteArray text =
            isFenced ? "```env" + end + lines.join(end) + end + "```" + end : lines.join(end) + end;
        const Charset charset = QList{Charset::Utf8, Charset::Utf16Le, Charset::Utf16Be}[random.bounded(3)];
        const bool isMarked = charset != Charset::Utf8 || random.bounded(2) == 0;
        QByteArray bytes = savedAs(isMarked ? "\xef\xbb\xbf" + text : text, charset);
        if (const int packing = random.bounded(3); packing > 0) {
            const auto pack = packing == 1 ? +[](const QByteArray &b) { return gzipped(b); } : zstdPacked;
            const int cut = random.bounded(int(bytes.size()));
            bytes = pack(bytes.first(cut)) + pack(bytes.sliced(cut));
        }
        if (isFenced)
            lines = QByteArrayList{""} + lines + QByteArrayList{""};

        QCOMPARE(wholeTextOf(bytes).utf8, lines.join('\n') + '\n');
        QCOMPARE(wholeTextOf(bytes, {.keepsLineEnds = true}).utf8, lines.join(end) + end);
        TextInput input(bytes, {.keepsLineEnds = round % 4 < 2});
        QCOMPARE(input.peek(6).trimmed().left(4), "firs");
        QByteArrayList read;
        for (QByteArray line; input.readLine(line, 100);)
            read.append(line);
        QVERIFY(!input.fault());
        QCOMPARE(read, lines);
        QCOMPARE(input.line(), lines.size());
        QCOMPARE(input.facts().charset, charset);
        QCOMPARE(input.facts().isFenced, isFenced);
        QCOMPARE(input.bytesRead(), bytes.size());
    }
}

void TestTextInput::aFenceCountsOnlyAroundTheWholeText()
{
    for (const char *plain : {"a\n```\nb\n```\n", "```a``` b\nc\n", "```", "", "\n\n"})
        QCOMPARE(wholeTextOf(plain).utf8, plain);
    QCOMPARE(wholeTextOf("```\na: |\n  ```\n  b```\n```").utf8, "\na: |\n  ```\n  b```\n");
    QCOMPARE(pastedText(QStringLiteral("\ufeff ~~~sh\r\nls\r\n~~~\r\n")), QStringLiteral(" \nls\n\n"));
}

void TestTextInput::anotherCharacterSetHasToBeChosen()
{
    const QByteArray text = QByteArray("a=b\r\n").repeated(20'000) + "name=订单服务\r\n";
    const QByteArray bytes = savedAs(text, Charset::Gbk);
    TextInput input(bytes);
    for (QByteArray line; input.readLine(line, 100);)
        QCOMPARE(line, "a=b");
    QCOMPARE(input.line(), 20'000);
    QVERIFY(input.fault());
    QCOMPARE(input.fault()->cause, TextFault::Cause::NotInCharset);
    QCOMPARE(input.fault()->line, 20'001);
    QCOMPARE(wholeTextOf(bytes, {.charset = Charset::Gbk, .keepsLineEnds = true}).utf8, text);

    const WholeText cutOff = wholeTextOf("a\ncaf\xe9");
    QVERIFY(cutOff.fault);
    QCOMPARE(cutOff.fault->line, 2);
}

void TestTextInput::damageIsNotTakenForTheEnd()
{
    const QByteArray text = QByteArray("key,value\n").repeated(50);
    for (const QByteArray &packed : {gzipped(text), zstdPacked(text)}) {
        for (qsizetype size = 4; size < packed.size(); ++size) {
            const WholeText whole = wholeTextOf(packed.first(size));
            QVERIFY(whole.fault);
            QCOMPARE(whole.fault->cause, TextFault::Cause::Damaged);
        }
        QVERIFY(wholeTextOf(packed + "more text").fault);
    }
}

void TestTextInput::limitsAreKept()
{
    const QByteArray text(1'000'000, 'x');
    QCOMPARE(wholeTextOf(text, {.limit = 1'000'000}).utf8, text);
    QCOMPARE(wholeTextOf(text, {.limit = 999'999}).fault.value_or(TextFault()).size, 1'000'000);
    QCOMPARE(wholeTextOf(gzipped(text), {.limit = 100'000}).fault.value_or(TextFault()).cause,
             TextFault::Cause::TooLarge);

    TextInput input("short\n" + text);
    QByteArray line;
    QVERIFY(input.readLine(line, 1000));
    QVERIFY(!input.readLine(line, 1000));
    QCOMPARE(input.fault().value_or(TextFault()).line, 2);
    QVERIFY(input.bytesRead() < 200'000);
    QVERIFY(input.read().isEmpty());

    QCOMPARE(wholeTextOf(text, {.stop = stoppedToken()}).fault.value_or(TextFault()).cause,
             TextFault::Cause::Cancelled);
}

void TestTextInput::whatIsNoTextFileIsNamed()
{
    const QTemporaryDir folder;
    const auto causeFor = [](const QString &path) {
        return readWholeText(path, {}).fault.value_or(TextFault()).cause;
    };
#ifndef Q_OS_WIN
    const QString pipe = folder.filePath(QStringLiteral("pipe"));
    QCOMPARE(mkfifo(QFile::encodeName(pipe).constData(), 0600), 0);
    QCOMPARE(causeFor(pipe), TextFault::Cause::NotAFile);
#endif
    QCOMPARE(causeFor(folder.path()), TextFault::Cause::NotAFile);
    QCOMPARE(causeFor(folder.filePath(QStringLiteral("none"))), TextFault::Cause::Missing);

    QByteArray tar(512, '\0');
    tar.replace(257, 5, "ustar");
    QCOMPARE(wholeTextOf(gzipped(tar)).fault.value_or(TextFault()).detail, QStringLiteral("tar"));
    QCOMPARE(wholeTextOf("PK\x03\x04rest").fault.value_or(TextFault()).detail, QStringLiteral("zip"));
}

void TestTextInput::utf16WithoutAMarkHasToBeChosen()
{
    for (const Charset charset : {Charset::Utf16Le, Charset::Utf16Be}) {
        for (const char *const text : {"a=1\n", "a=Zürich", "名=1\n"}) {
            const QByteArray bytes = savedAs(text, charset);
            for (const bool acceptsAnyBytes : {false, true}) {
                const WholeText refused = wholeTextOf(bytes, {.acceptsAnyBytes = acceptsAnyBytes});
                QVERIFY2(refused.fault && refused.fault->hasZerosOfUtf16, text);
            }
            QCOMPARE(wholeTextOf(bytes, {.charset = charset}).utf8, text);
        }
    }
    for (const char *const hex : {"000000000000007f", "0100020003000400", "6b65790a00760a"})
        QVERIFY2(!wholeTextOf(QByteArray::fromHex(hex)).fault, hex);
}

void TestTextInput::noCharacterIsReplaced()
{
    QCOMPARE(recodeFromUtf8("中", Charset::Gbk).bytes, "\xd6\xd0");
    QCOMPARE(recodeFromUtf8("ab😀", Charset::Gbk).failedAt, 2);
    QCOMPARE(recodeFromUtf8("5 €", Charset::Latin1).failedAt, 2);
    QCOMPARE(recodeFromUtf8("円¥", Charset::ShiftJis).failedAt, 3);
    QCOMPARE(recodeFromUtf8("a\xf3\xa0\x81\x81", Charset::Latin1).failedAt, 1);
    QCOMPARE(recodeToUtf8(QByteArray::fromHex("610000d86100"), Charset::Utf16Le).failedAt, 2);
    for (const Charset charset : allCharsets()) {
        QCOMPARE(charsetNamed(charsetName(charset)), charset);
        QCOMPARE(recodeToUtf8(savedAs("a\\b~", charset), charset).bytes, "a\\b~");
    }
}

ETCDSCOPE_TEST_MAIN(TestTextInput, QCoreApplication)
#include "tst_textinput.moc"
