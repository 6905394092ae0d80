// SPDX-License-Identifier: Apache-2.0
#include "core/text/pem.h"

#include <QRegularExpression>
#include <QString>

#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype shortestDer = 48; // bytes of an Ed25519 key; shorter Base64 passages are ignored

/// Replaces escapes such as a literal "\n", and invisible characters, with spaces. Line numbers are kept.
QString withoutEscapes(const QByteArray &text)
{
    static const QRegularExpression blanks(QStringLiteral(R"(\\{1,4}[nrt]|[\x{a0}\x{200b}\x{feff}])"));
    return QString::fromUtf8(text)
        .replace(blanks, QStringLiteral(" "))
        .replace(QLatin1String("\\/"), QLatin1String("/"));
}

/// Converts offsets in a text to line numbers. Each offset must be at least the previous one.
class PemLineCounter final
{
public:
    explicit PemLineCounter(QStringView text)
        : m_text(text)
    {
    }

    qint64 lineAt(qsizetype offset)
    {
        const qsizetype from = std::exchange(m_offset, offset);
        return m_line += m_text.sliced(from, offset - from).count(u'\n');
    }

private:
    QStringView m_text;
    qsizetype m_offset = 0;
    qint64 m_line = 1;
};

void decodePemBody(QString body, PemBlock &block)
{
    static const QRegularExpression headers(
        QStringLiteral(R"(Proc-Type:\s*4,ENCRYPTED[\s>]*DEK-Info:\s*([\w-]+,[0-9A-Fa-f]+))"));
    static const QRegularExpression filling(QStringLiteral(R"([\s>]+)"));
    if (const QRegularExpressionMatch match = headers.match(body); match.hasMatch()) {
        block.cipher = match.captured(1).toLatin1();
        body = body.sliced(match.capturedEnd());
    }
    const auto decoded = QByteArray::fromBase64Encoding(body.remove(filling).toLatin1(),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    if (decoded)
        block.bytes = *decoded;
}

} // namespace

QByteArray PemBlock::toPem() const
{
    constexpr qsizetype width = 64;
    QByteArray pem = "-----BEGIN " + label + "-----\n";
    if (!cipher.isEmpty())
        pem += "Proc-Type: 4,ENCRYPTED\nDEK-Info: " + cipher + "\n\n";
    const QByteArray body = bytes.toBase64();
    for (qsizetype at = 0; at < body.size(); at += width)
        pem += body.mid(at, width) + '\n';
    return pem + "-----END " + label + "-----\n";
}

QList<PemBlock> pemBlocks(const QByteArray &text)
{
    // A label may contain line breaks, because YAML folds a long line at any space.
    static const QRegularExpression edge(QStringLiteral(R"(-----(BEGIN|END)\s([A-Z0-9#.\s]{1,100}+)-----)"));
    static const QRegularExpression commented(QStringLiteral(R"(\A\s*+#)"));
    const QString plain = withoutEscapes(text);
    PemLineCounter lines(plain);
    QList<PemBlock> blocks;
    qsizetype bodyBegin = -1;
    for (auto edges = edge.globalMatch(plain); edges.hasNext();) {
        const QRegularExpressionMatch match = edges.next();
        const QByteArray label = match.captured(2).simplified().toLatin1();
        const bool begins = match.capturedView(1) == u"BEGIN";
        if (begins || bodyBegin < 0) // an END without a BEGIN also adds a block, which counts as damaged
            blocks += PemBlock{.label = label, .line = lines.lineAt(match.capturedStart())};
        const qsizetype from = std::exchange(bodyBegin, begins ? match.capturedEnd() : -1);
        if (begins || from < 0 || label != blocks.last().label)
            continue;
        const QString body = plain.sliced(from, match.capturedStart() - from);
        if (body.contains(commented))
            blocks.removeLast();
        else
            decodePemBody(body, blocks.last());
    }
    return blocks;
}

QList<PemBlock> base64Runs(const QByteArray &text)
{
    // A run of Base64 ends before a word that is followed by ".", ":", "_" or "-", such as "tls.key:".
    static const QRegularExpression run(
        QStringLiteral(R"([A-Za-z0-9+/]{16,}+(?:\s++[A-Za-z0-9+/]++(?![.:_-]))*+)"));
    const QString plain = withoutEscapes(text);
    PemLineCounter lines(plain);
    QList<PemBlock> runs;
    for (auto matches = run.globalMatch(plain); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const QByteArray bytes = QByteArray::fromBase64(match.capturedView().toLatin1()); // skips the blanks
        if (bytes.size() >= shortestDer)
            runs += PemBlock{.bytes = bytes, .line = lines.lineAt(match.capturedStart())};
    }
    return runs;
}

qsizetype strictPemCount(const QByteArray &bytes)
{
    static const QRegularExpression block(QStringLiteral(
        R"((?<![^\n])-----BEGIN ([A-Z0-9 ]++)-----\r?\n(?:Proc-Type: .*+\nDEK-Info: .*+\n\r?\n)?)"
        R"((?:[A-Za-z0-9+/=]++\r?\n)++-----END \1-----(?=\r?\n|\z))"));
    const QString text = QString::fromLatin1(bytes);
    qsizetype count = 0;
    for (auto matches = block.globalMatch(text); matches.hasNext(); matches.next())
        ++count;
    return count;
}

} // namespace etcdscope
