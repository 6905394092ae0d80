// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/tls/tlsfile.h"

#include "core/client/net/tls/tlsder.h"
#include "core/client/net/tls/tlskey.h"
#include "core/client/net/tls/tlspkcs12.h"
#include "core/text/pem.h"
#include "core/text/textinput.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

#include <openssl/err.h>
#include <openssl/pkcs7.h>
#include <openssl/x509.h>

namespace etcdscope {

namespace {

using TlsKind = TlsFile::Kind;

constexpr int maxBase64Depth = 2;  // decode twice, because some users Base64-encode a file twice
constexpr int maxBase64Runs = 200; // Base64 passages tried per file; a Kubernetes TLS Secret has three
constexpr int maxKeysInFile = 16;  // further keys are not tried, as each may be slow to decrypt

bool textMatches(const QByteArray &text, const char *pattern)
{
    return QString::fromLatin1(text).contains(
        QRegularExpression(QLatin1String(pattern), QRegularExpression::MultilineOption));
}

/// Decodes the nested encodings of a file, and adds the certificates and keys that it finds to a TlsFile.
class TlsFileParser final
{
public:
    TlsFileParser(TlsFile &file, const QString &passphrase)
        : m_file(file)
        , m_passphrase(passphrase.toUtf8())
    {
    }

    /// `depth` counts the Base64 layers removed so far. `line` is the file's line to report if damaged, or 0.
    void parse(const QByteArray &bytes, int depth, qint64 line)
    {
        if (parseBinary(bytes))
            return;
        if (bytes.startsWith("\x30\x82"))
            return markDamaged(line);
        WholeText text = wholeTextOf(bytes, {.limit = TlsFile::maxSize});
        if (text.fault && text.fault->cause == TextFault::Cause::NotInCharset) {
            // PEM is ASCII, which this reads in every character set.
            text = wholeTextOf(
                bytes, {.charset = Charset::Latin1, .limit = TlsFile::maxSize, .keepsLineEnds = true});
            text = text.fault ? text : wholeTextOf(text.utf8.replace('\0', QByteArrayView()));
        }
        if (text.fault) {
            if (depth == 0)
                setKindFromTextFault(*text.fault);
        } else if (text.utf8.trimmed().isEmpty()) {
            if (depth == 0)
                m_file.kind = TlsKind::Empty;
        } else if (!detectKubeconfigOrSshKey(text.utf8)) {
            const QList<PemBlock> blocks = pemBlocks(text.utf8);
            for (const PemBlock &block : blocks)
                parsePemBlock(block, depth == 0 ? block.line : line);
            if (depth == 0 && !blocks.isEmpty())
                m_file.isPlainPem =
                    m_hasUsualLabels && m_file.damagedLine == 0 && strictPemCount(bytes) == blocks.size();
            const QList<PemBlock> runs =
                blocks.isEmpty() && depth < maxBase64Depth ? base64Runs(text.utf8) : QList<PemBlock>();
            for (const PemBlock &run : runs) {
                if (++m_runsTried > maxBase64Runs)
                    return;
                parse(run.bytes, depth + 1, depth == 0 ? run.line : line);
            }
        }
    }

private:
    void setKindIfUnknown(TlsKind kind)
    {
        if (m_file.kind == TlsKind::Unknown)
            m_file.kind = kind;
    }

    void markDamaged(qint64 line)
    {
        m_file.kind = TlsKind::Damaged;
        if (m_file.damagedLine == 0)
            m_file.damagedLine = line;
    }

    void setKindFromTextFault(const TextFault &fault)
    {
        if (fault.cause == TextFault::Cause::TooLarge) {
            m_file.kind = TlsKind::TooLarge;
            m_file.size = fault.size;
        } else {
            m_file.kind = fault.cause == TextFault::Cause::Archive ? TlsKind::Archive : TlsKind::Damaged;
        }
    }

    /// Returns true, and sets the file's kind, for a kubeconfig or an SSH key. Neither is meant for etcd.
    bool detectKubeconfigOrSshKey(const QByteArray &text)
    {
        if (textMatches(
                text,
                R"(\bkind"?: *"?Config\b|(certificate-authority|client-certificate|client-key)-data"?:)"))
            setKindIfUnknown(TlsKind::Kubeconfig);
        else if (textMatches(text, R"(^(PuTTY-User-Key-File|---- BEGIN SSH2|(sk-)?(ssh|ecdsa)-\S+ AAAA))") &&
                 !text.contains("-----BEGIN "))
            setKindIfUnknown(TlsKind::SshKey);
        else
            return false;
        return true;
    }

    void parsePemBlock(const PemBlock &block, qint64 line)
    {
        const QByteArray &label = block.label;
        m_file.hasOnlyCertificates = m_file.hasOnlyCertificates && label == "CERTIFICATE";
        if (label.startsWith("OPENSSH"))
            return setKindIfUnknown(TlsKind::SshKey);
        if (label.endsWith("PUBLIC KEY"))
            return setKindIfUnknown(TlsKind::PublicKey);
        if (label.endsWith("PARAMETERS") || label.startsWith("PGP"))
            return;
        bool isSound = false;
        if (label.endsWith("PRIVATE KEY")) {
            isSound = !block.bytes.isEmpty() && parseKey(block.toPem());
        } else if (label == "TRUSTED CERTIFICATE") {
            m_hasUsualLabels = false;
            isSound = parseTrustedCertificate(block.bytes);
        } else if (label == "CERTIFICATE" && parseCertificates(block.bytes)) {
            isSound = true;
        } else { // detect the format by content: Windows also labels other formats CERTIFICATE
            m_hasUsualLabels = m_hasUsualLabels && (label.endsWith("REQUEST") || label.endsWith("CRL"));
            isSound = parseBinary(block.bytes);
        }
        if (!isSound)
            markDamaged(line);
    }

    bool parseBinary(const QByteArray &bytes)
    {
        if (bytes.startsWith("\xfe\xed\xfe\xed") || bytes.startsWith("\xce\xce\xce\xce")) {
            setKindIfUnknown(TlsKind::JavaKeyStore);
            return true;
        }
        if (!bytes.startsWith('\x30')) // every DER format below starts with the ASN.1 SEQUENCE tag
            return false;
        if (parseCertificates(bytes) || parsePkcs12(bytes) || parsePkcs7(bytes) || parseKey(bytes))
            return true;
        if (fromDer<d2i_X509_REQ, X509_REQ_free>(bytes))
            setKindIfUnknown(TlsKind::SigningRequest);
        else if (fromDer<d2i_X509_CRL, X509_CRL_free>(bytes))
            setKindIfUnknown(TlsKind::RevocationList);
        else if (fromDer<d2i_X509_PUBKEY, X509_PUBKEY_free>(bytes))
            setKindIfUnknown(TlsKind::PublicKey);
        else
            return false;
        return true;
    }

    bool parseCertificates(const QByteArray &der)
    {
        const QList<QSslCertificate> certificates = QSslCertificate::fromData(der, QSsl::Der);
        for (const QSslCertificate &certificate : certificates) {
            if (rememberIfNew(certificate.toDer()))
                m_file.certificates += certificate;
        }
        return !certificates.isEmpty();
    }

    /// Parses OpenSSL's TRUSTED CERTIFICATE format, and skips a certificate that it marks as rejected.
    bool parseTrustedCertificate(const QByteArray &der)
    {
        const auto certificate = fromDer<d2i_X509_AUX, X509_free>(der);
        return certificate &&
               (X509_check_trust(certificate.get(), X509_TRUST_SSL_SERVER, 0) == X509_TRUST_REJECTED ||
                parseCertificates(toDer<i2d_X509>(certificate.get())));
    }

    bool parsePkcs7(const QByteArray &der)
    {
        const auto list = fromDer<d2i_PKCS7, PKCS7_free>(der);
        if (!list || !PKCS7_type_is_signed(list.get()) || !list->d.sign)
            return false;
        for (int i = 0; i < sk_X509_num(list->d.sign->cert); ++i)
            parseCertificates(toDer<i2d_X509>(sk_X509_value(list->d.sign->cert, i)));
        return true;
    }

    bool parsePkcs12(const QByteArray &der)
    {
        const std::optional<Pkcs12Contents> contents = readPkcs12(der, m_passphrase);
        if (!contents)
            return false;
        m_file.isPkcs12 = true;
        if (contents->error)
            m_file.keyError = contents->error;
        for (const QByteArray &certificate : contents->certificates)
            parseCertificates(certificate);
        for (const QByteArray &key : contents->keys)
            parseKey(PemBlock{.label = "PRIVATE KEY", .bytes = key}.toPem());
        return true;
    }

    /// Adds the key to m_file. Returns true for any private key, even one that cannot be decrypted.
    bool parseKey(const QByteArray &pemOrDer)
    {
        if (m_keysTried == maxKeysInFile)
            return false;
        ++m_keysTried;
        const Result<QSslKey> key = readTlsKey(pemOrDer, m_passphrase);
        if (!key && key.error().tlsCause == TlsCause::NoKey)
            return false;
        m_file.hasEncryptedKey = m_file.hasEncryptedKey || pemOrDer.contains("ENCRYPTED");
        if (!key)
            m_file.keyError = key.error();
        else if (!m_file.keys.contains(*key))
            m_file.keys += *key;
        return true;
    }

    bool rememberIfNew(const QByteArray &der)
    {
        const qsizetype before = m_known.size();
        m_known += der;
        return m_known.size() > before;
    }

    TlsFile &m_file;
    const QByteArray m_passphrase;
    QSet<QByteArray> m_known;
    int m_keysTried = 0;
    int m_runsTried = 0;
    bool m_hasUsualLabels = true;
};

QString kindDescription(const TlsFile &file)
{
    switch (file.kind) {
    case TlsKind::Unknown:
        break;
    case TlsKind::Missing:
        return QStringLiteral("there is no such file");
    case TlsKind::NotAFile:
        return QStringLiteral("this is not a regular file");
    case TlsKind::Unreadable:
        return file.detail;
    case TlsKind::TooLarge:
        return QStringLiteral("it has %1 bytes; the limit is %2")
            .arg(file.size < 0 ? QStringLiteral("too many") : QString::number(file.size))
            .arg(TlsFile::maxSize);
    case TlsKind::Empty:
        return QStringLiteral("this file is empty");
    case TlsKind::Damaged:
        return file.damagedLine == 0
                   ? QStringLiteral("this file is damaged or cut off")
                   : QStringLiteral("the block in line %1 is damaged or cut off").arg(file.damagedLine);
    case TlsKind::Archive:
        return QStringLiteral("this is an archive");
    case TlsKind::SigningRequest:
        return QStringLiteral("this is a certificate signing request");
    case TlsKind::PublicKey:
        return QStringLiteral("this is a public key");
    case TlsKind::SshKey:
        return QStringLiteral("this is a key for ssh");
    case TlsKind::JavaKeyStore:
        return QStringLiteral("this is a Java key store");
    case TlsKind::Kubeconfig:
        return QStringLiteral("this is a kubeconfig");
    case TlsKind::RevocationList:
        return QStringLiteral("this is a certificate revocation list");
    }
    return {};
}

Error absenceError(const TlsFile &file, TlsCause cause, const QString &otherwise)
{
    if (file.kind == TlsKind::Missing)
        cause = TlsCause::FileMissing;
    else if (file.kind == TlsKind::NotAFile || file.kind == TlsKind::Unreadable ||
             file.kind == TlsKind::TooLarge)
        cause = TlsCause::FileUnreadable;
    const QString words = kindDescription(file);
    return {.detail = QStringLiteral("%1: %2").arg(QDir::toNativeSeparators(file.path),
                                                   words.isEmpty() ? otherwise : words),
            .tlsCause = cause};
}

Error namingFile(const TlsFile &file, Error error)
{
    error.detail = QStringLiteral("%1: %2").arg(QDir::toNativeSeparators(file.path), error.detail);
    return error;
}

} // namespace

bool TlsFile::isLocked() const
{
    return keyError && (keyError->tlsCause == TlsCause::KeyNeedsPassphrase ||
                        keyError->tlsCause == TlsCause::WrongPassphrase);
}

std::optional<Error> TlsFile::noCertificateError() const
{
    if (!certificates.isEmpty())
        return std::nullopt;
    if (isPkcs12 && keyError)
        return namingFile(*this, *keyError);
    return absenceError(*this, TlsCause::NoCertificate,
                        keys.isEmpty() && !keyError ? QStringLiteral("there is no certificate in this file")
                                                    : QStringLiteral("this is a key, not a certificate"));
}

std::optional<Error> TlsFile::noKeyError() const
{
    if (!keys.isEmpty())
        return std::nullopt;
    if (keyError)
        return namingFile(*this, *keyError);
    return absenceError(*this, TlsCause::NoKey,
                        certificates.isEmpty() ? QStringLiteral("there is no private key in this file")
                                               : QStringLiteral("this is a certificate, not a key"));
}

TlsFile parseTlsFile(const QByteArray &bytes, const QString &passphrase)
{
    TlsFile file{.size = bytes.size()};
    if (file.size > TlsFile::maxSize)
        file.kind = TlsKind::TooLarge;
    else
        TlsFileParser(file, passphrase).parse(bytes, 0, 0);
    ERR_clear_error(); // Qt would blame leftover OpenSSL errors on its next connection
    return file;
}

TlsFile readTlsFile(const QString &path, const QString &passphrase)
{
    if (path.isEmpty())
        return {};
    const QFileInfo info(path);
    if (info.exists() && !info.isFile()) // opening a named pipe could block forever
        return {.path = path, .kind = TlsKind::NotAFile};
    QFile device(path);
    if (!device.open(QIODevice::ReadOnly)) {
        const QFileInfo folder(info.path());
        const bool isMissing = !info.exists() && (!folder.isDir() || folder.isExecutable());
        return {.path = path,
                .kind = isMissing ? TlsKind::Missing : TlsKind::Unreadable,
                .detail = device.errorString()};
    }
    if (device.size() > TlsFile::maxSize)
        return {.path = path, .kind = TlsKind::TooLarge, .size = device.size()};
    TlsFile file = parseTlsFile(device.read(TlsFile::maxSize + 1), passphrase);
    file.path = path;
    return file;
}

} // namespace etcdscope
