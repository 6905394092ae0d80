// SPDX-License-Identifier: Apache-2.0
#include "tests/integration/tls/certificatesets.h"

#include "core/client/net/tls/tlsder.h"
#include "tests/support/seeds.h"

#include <QMap>
#include <QRandomGenerator>
#include <QSaveFile>

#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509v3.h>

#include <functional>
#include <vector>

namespace etcdscope {

namespace {

using Key = std::shared_ptr<EVP_PKEY>;

struct Blueprint
{
    QByteArray name;
    QByteArray keyType = "P-256";                 ///< a curve, ED25519, or the bits of RSA
    QMap<QByteArray, QByteArray> extensions = {}; ///< as in openssl.cnf
    int firstDay = -10;
    int lastDay = 10;
    QByteArray digest = "SHA256";
    bool isVersion1 = false;
};

struct Issued
{
    std::shared_ptr<X509> certificate;
    Key key;
};

enum class Trusted { Root, Issuer, Server, Stranger, Namesake };

struct Plan
{
    std::vector<Blueprint> cas; ///< the root first
    Blueprint server;
    Blueprint client;
    QString host;
    Trusted trusted = Trusted::Root;
    bool sendsIssuers = true;
    bool isTampered = false;
    bool hasOldRootFirst = false;
    bool hasClient = true;
    bool isClientForeign = false;

    Blueprint &root() { return cas.front(); }
    /// The CA that signs the server. It is made an intermediate one.
    Blueprint &intermediate()
    {
        if (cas.size() == 1) {
            cas.push_back(cas.front());
            cas.back().name = "issuing";
        }
        return cas.back();
    }
};

struct Kind
{
    const char *name;
    TlsCause cause;
    std::function<void(Plan &)> plant;
    bool needsNewJudge = false;
};

const std::vector<Kind> &kinds()
{
    using enum TlsCause;
    constexpr auto names = "subjectAltName";
    constexpr auto usage = "extendedKeyUsage";
    constexpr auto basic = "basicConstraints";
    constexpr auto limits = "nameConstraints";
    // clang-format off
    static const std::vector<Kind> all{
        {"usual", None, [](Plan &) {}},
        {"only the issuing CA", None, [](Plan &p) { p.intermediate(); p.trusted = Trusted::Issuer; }},
        {"the server's certificate as the CA", None, [](Plan &p) { p.trusted = Trusted::Server; }},
        {"named like its CA", None, [](Plan &p) { p.server.name = p.cas.back().name; p.server.keyType = p.cas.back().keyType; p.server.extensions.remove("authorityKeyIdentifier"); }},
        {"Ed25519 throughout", None, [](Plan &p) { p.root().keyType = p.server.keyType = p.client.keyType = "ED25519"; }},
        {"self-signed and trusted", None, [](Plan &p) { p.cas.clear(); p.trusted = Trusted::Server; }},
        {"renewed root after the expired one", None, [](Plan &p) { p.hasOldRootFirst = true; }},
        {"expired root above the trusted CA", None, [](Plan &p) { p.intermediate(); p.root().lastDay = -1; p.trusted = Trusted::Issuer; }},
        {"root of version 1", None, [](Plan &p) { p.root().isVersion1 = true; }},
        {"root signs itself with SHA-1", None, [](Plan &p) { p.root().digest = "SHA1"; }},
        {"any usage", None, [](Plan &p) { p.server.extensions[usage] = "anyExtendedKeyUsage"; }},
        {"odd key usage of the server", None, [](Plan &p) { p.server.extensions["keyUsage"] = "critical,nonRepudiation"; }},
        {"name in capitals", None, [](Plan &p) { p.host = QStringLiteral("localhost"); p.server.extensions[names] = "DNS:LOCALHOST"; }},
        {"within name constraints", None, [](Plan &p) { p.root().extensions[limits] = "critical,permitted;DNS:localhost,permitted;IP:127.0.0.0/255.0.0.0"; }},
        {"within the path length", None, [](Plan &p) { p.intermediate().extensions[basic] = "critical,CA:TRUE,pathlen:0"; }},
        {"with the required policy", None, [](Plan &p) { p.cas.resize(1); p.intermediate().extensions.insert({{"policyConstraints", "requireExplicitPolicy:0"}, {"2.5.29.32", "DER:30:06:30:04:06:02:2a:03"}}); p.server.extensions["2.5.29.32"] = "DER:30:06:30:04:06:02:2a:03"; }},

        {"expired", Expired, [](Plan &p) { p.server.lastDay = -1; }},
        {"expired, and itself the CA", Expired, [](Plan &p) { p.server.lastDay = -1; p.trusted = Trusted::Server; }},
        {"expired intermediate", Expired, [](Plan &p) { p.intermediate().lastDay = -1; }},
        {"expired root", Expired, [](Plan &p) { p.root().lastDay = -1; }},
        {"not valid yet", NotYetValid, [](Plan &p) { p.server.firstDay = 1; }},
        {"root not valid yet", NotYetValid, [](Plan &p) { p.root().firstDay = 1; }},
        {"other name", WrongName, [](Plan &p) { p.server.extensions[names] = "DNS:db.example,IP:127.0.0.2"; }},
        {"other name, and itself the CA", WrongName, [](Plan &p) { p.server.extensions[names] = "DNS:db.example"; p.trusted = Trusted::Server; }},
        {"common name only", WrongName, [](Plan &p) { p.server.name = p.host.toLatin1(); p.server.extensions.remove(names); }},
        {"common name beside other names", WrongName, [](Plan &p) { p.server.name = p.host.toLatin1(); p.server.extensions[names] = "DNS:db.example"; }},
        {"address as a DNS name", WrongName, [](Plan &p) { p.host = QStringLiteral("127.0.0.1"); p.server.extensions[names] = "DNS:127.0.0.1"; }},
        {"other CA", UnknownAuthority, [](Plan &p) { p.trusted = Trusted::Stranger; }},
        {"intermediate not sent", UnknownAuthority, [](Plan &p) { p.intermediate(); p.sendsIssuers = false; }},
        {"self-signed", SelfSigned, [](Plan &p) { p.cas.clear(); p.trusted = Trusted::Stranger; }},
        {"other CA of the same name", BadSignature, [](Plan &p) { p.trusted = Trusted::Namesake; }},
        {"named like a CA that has not signed it", BadSignature, [](Plan &p) { p.cas.resize(1); p.server.name = p.root().name; p.server.extensions.remove("authorityKeyIdentifier"); p.trusted = Trusted::Namesake; }},
        {"changed signature", BadSignature, [](Plan &p) { p.isTampered = true; p.trusted = Trusted::Issuer; }},
        {"for clients only", WrongUsage, [](Plan &p) { p.server.extensions[usage] = "clientAuth"; }},
        {"for clients only, and itself the CA", WrongUsage, [](Plan &p) { p.server.extensions[usage] = "clientAuth"; p.trusted = Trusted::Server; }},
        {"intermediate for clients only", WrongUsage, [](Plan &p) { p.intermediate().extensions[usage] = "clientAuth"; }},
        {"root for clients only", WrongUsage, [](Plan &p) { p.root().extensions[usage] = "clientAuth"; }},
        {"issuer is no CA", WrongUsage, [](Plan &p) { p.intermediate().extensions[basic] = "CA:FALSE"; }},
        {"trusted issuer is no CA", WrongUsage, [](Plan &p) { p.cas.back().extensions.remove(basic); p.trusted = Trusted::Issuer; }},
        {"intermediate of version 1", WrongUsage, [](Plan &p) { p.intermediate().isVersion1 = true; }},
        {"CA may not sign", WrongUsage, [](Plan &p) { p.cas.back().extensions["keyUsage"] = "digitalSignature"; }},
        {"path too long", WrongUsage, [](Plan &p) { p.intermediate(); p.root().extensions[basic] = "critical,CA:TRUE,pathlen:0"; }},
        {"name not permitted", WrongUsage, [](Plan &p) { p.root().extensions[limits] = "critical,permitted;DNS:example.org"; }},
        {"address excluded", WrongUsage, [](Plan &p) { p.intermediate().extensions[limits] = "excluded;IP:127.0.0.0/255.0.0.0"; }},
        {"unknown kind of name constraint", WrongUsage, [](Plan &p) { p.root().extensions[limits] = "critical,excluded;RID:1.2.3"; }},
        {"unknown critical extension", WrongUsage, [](Plan &p) { p.server.extensions["1.2.3.4"] = "critical,DER:05:00"; }},
        {"unknown curve", WrongUsage, [](Plan &p) { p.intermediate().keyType = "secp256k1"; }},
        {"signed with SHA-224", WrongUsage, [](Plan &p) { p.cas.back().keyType = "P-256"; p.server.digest = "SHA224"; }},
        {"without the required policy", WrongUsage, [](Plan &p) { p.intermediate().extensions["policyConstraints"] = "requireExplicitPolicy:0"; }, true},
        {"signed with SHA-1", TooWeak, [](Plan &p) { p.cas.back().keyType = "2048"; p.server.digest = "SHA1"; }},
        {"weak key", TooWeak, [](Plan &p) { p.server.keyType = "1024"; }},
        {"weak key of the root", TooWeak, [](Plan &p) { p.root().keyType = "1024"; }},

        {"weak key of the client", TooWeak, [](Plan &p) { p.client.keyType = "1024"; }},
        {"client for servers only", ClientCertificateForServers, [](Plan &p) { p.client.extensions[usage] = "serverAuth"; }},
        {"client expired", ClientCertificateRefused, [](Plan &p) { p.client.lastDay = -1; }},
        {"client of another CA", ClientCertificateRefused, [](Plan &p) { p.isClientForeign = true; }},
        {"no client", ClientCertificateRequired, [](Plan &p) { p.hasClient = false; }},
        {"no client, and other CA", UnknownAuthority, [](Plan &p) { p.hasClient = false; p.trusted = Trusted::Stranger; }},
    };
    // clang-format on
    return all;
}

Blueprint caBlueprint(const QByteArray &name, const QByteArray &keyType = "P-256")
{
    return {name, keyType, {{"basicConstraints", "critical,CA:TRUE"}, {"subjectKeyIdentifier", "hash"}}};
}

QByteArray written(const std::function<void(BIO *)> &write)
{
    const auto memory = owned<BIO_free>(BIO_new(BIO_s_mem()));
    write(memory.get());
    char *bytes = nullptr;
    const long size = BIO_get_mem_data(memory.get(), &bytes);
    return {bytes, size};
}

QByteArray pemOf(const Issued &one)
{
    return written([&](BIO *to) { PEM_write_bio_X509(to, one.certificate.get()); });
}

QByteArray keyPemOf(const Issued &one)
{
    return written(
        [&](BIO *to) { PEM_write_bio_PrivateKey(to, one.key.get(), nullptr, nullptr, 0, nullptr, nullptr); });
}

} // namespace

struct CertificateSets::Private
{
    QDir folder;
    QRandomGenerator random;
    QMap<QByteArray, std::vector<Key>> rsaKeys; // slow to make, so the sets share them
    size_t usedRsaKeys = 0;                     // by this set
    std::vector<Issued> clientCas;
    QByteArray bundle; // of unrelated CAs

    template<class T> T anyOf(std::initializer_list<T> choices)
    {
        return choices.begin()[random.bounded(int(choices.size()))];
    }
    QByteArray anyKeyType()
    {
        return anyOf<const char *>({"P-256", "P-256", "P-384", "P-521", "ED25519", "2048"});
    }

    Key newKey(const QByteArray &type)
    {
        if (type == "ED25519")
            return {EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free};
        if (type.toInt() == 0)
            return {EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", type.constData()), EVP_PKEY_free};
        std::vector<Key> &keys = rsaKeys[type];
        while (keys.size() <= usedRsaKeys)
            keys.emplace_back(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", size_t(type.toInt())),
                              EVP_PKEY_free);
        return keys[usedRsaKeys++];
    }

    /// Without an issuer it is self-signed.
    Issued issue(const Blueprint &blueprint, const Issued *issuer, const Key &key = nullptr)
    {
        Issued made{{X509_new(), X509_free}, key ? key : newKey(blueprint.keyType)};
        const Issued &signer = issuer ? *issuer : made;
        X509 *const x509 = made.certificate.get();
        X509_set_version(x509, blueprint.isVersion1 ? X509_VERSION_1 : X509_VERSION_3);
        ASN1_INTEGER_set(X509_get_serialNumber(x509), random.bounded(1, 1'000'000));
        X509_NAME_add_entry_by_txt(X509_get_subject_name(x509), "CN", MBSTRING_UTF8,
                                   reinterpret_cast<const uchar *>(blueprint.name.constData()), -1, -1, 0);
        X509_set_issuer_name(x509, X509_get_subject_name(signer.certificate.get()));
        X509_time_adj_ex(X509_getm_notBefore(x509), blueprint.firstDay, 0, nullptr);
        X509_time_adj_ex(X509_getm_notAfter(x509), blueprint.lastDay, 0, nullptr);
        X509_set_pubkey(x509, made.key.get());
        X509V3_CTX context{};
        X509V3_set_ctx(&context, signer.certificate.get(), x509, nullptr, nullptr, 0);
        for (auto one = blueprint.extensions.cbegin();
             !blueprint.isVersion1 && one != blueprint.extensions.cend(); ++one) {
            const auto extension = owned<X509_EXTENSION_free>(
                X509V3_EXT_nconf(nullptr, &context, one.key().constData(), one->constData()));
            if (!extension)
                qFatal("cannot make the extension %s", one.key().constData());
            X509_add_ext(x509, extension.get(), -1);
        }
        const bool hasDigest = !EVP_PKEY_is_a(signer.key.get(), "ED25519");
        if (!X509_sign(x509, signer.key.get(),
                       hasDigest ? EVP_get_digestbyname(blueprint.digest.constData()) : nullptr))
            qFatal("cannot sign %s", blueprint.name.constData());
        return made;
    }

    QString write(const char *name, const QByteArray &bytes) const
    {
        QSaveFile file(folder.filePath(QLatin1String(name)));
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) < 0 || !file.commit())
            qFatal("cannot write %s", name);
        return file.fileName();
    }

    Plan anyPlan()
    {
        Plan plan;
        for (int i = 0, count = random.bounded(1, 4); i < count; ++i) {
            plan.cas.push_back(caBlueprint("ca " + QByteArray::number(i), anyKeyType()));
            if (random.bounded(2))
                plan.cas.back().extensions["keyUsage"] = "critical,keyCertSign,cRLSign";
        }
        plan.host = QLatin1String(anyOf({"127.0.0.1", "localhost"}));
        plan.server = {"db1", anyKeyType(), {{"subjectAltName", "DNS:localhost,IP:127.0.0.1"}}};
        plan.server.digest = anyOf({"SHA256", "SHA384", "SHA512"});
        if (random.bounded(2))
            plan.server.extensions["authorityKeyIdentifier"] = "keyid,issuer";
        if (random.bounded(4))
            plan.server.extensions["extendedKeyUsage"] = anyOf({"serverAuth", "serverAuth,clientAuth"});
        plan.client = {"reader", anyKeyType(), {{"keyUsage", "digitalSignature"}}};
        if (random.bounded(4))
            plan.client.extensions["extendedKeyUsage"] = anyOf({"clientAuth", "serverAuth,clientAuth"});
        return plan;
    }

    /// Returns the chain, the server first.
    std::vector<Issued> writeServer(const Plan &plan)
    {
        std::vector<Issued> chain;
        for (const Blueprint &ca : plan.cas)
            chain.insert(chain.begin(), issue(ca, chain.empty() ? nullptr : &chain.front()));
        chain.insert(chain.begin(), issue(plan.server, chain.empty() ? nullptr : &chain.front()));
        if (plan.isTampered) {
            QByteArray der = toDer<i2d_X509>(chain.front().certificate.get());
            der[der.size() - 5] = char(der[der.size() - 5] ^ 1);
            chain.front().certificate = fromDer<d2i_X509, X509_free>(der);
        }
        QByteArray issuers;
        const bool isReversed = random.bounded(3) == 0;
        const size_t end = chain.size() - size_t(random.bounded(2)); // with or without the root
        for (size_t i = 1; plan.sendsIssuers && i < end; ++i)
            issuers.insert(isReversed ? 0 : issuers.size(), pemOf(chain[i]));
        write("server.pem", pemOf(chain.front()) + issuers);
        write("server.key", keyPemOf(chain.front()));
        return chain;
    }

    void writeAuthority(const Plan &plan, const std::vector<Issued> &chain, CertificateSet &set)
    {
        const Issued trusted = plan.trusted == Trusted::Root       ? chain.back()
                               : plan.trusted == Trusted::Issuer   ? chain[1]
                               : plan.trusted == Trusted::Server   ? chain.front()
                               : plan.trusted == Trusted::Stranger ? issue(caBlueprint("stranger"), nullptr)
                                                                   : issue(plan.cas.front(), nullptr);
        QByteArray pem = pemOf(trusted);
        if (plan.hasOldRootFirst) {
            Blueprint old = plan.cas.front();
            old.lastDay = -1;
            pem.prepend(pemOf(issue(old, nullptr, trusted.key)));
        }
        if (random.bounded(3) == 0)
            pem.prepend(bundle);
        set.plain.authorityFile = write("ca.pem", pem);
        const QByteArray der = toDer<i2d_X509>(trusted.certificate.get());
        set.files.authorityFile =
            write("ca.any",
                  anyOf<QByteArray>({pem, pem.toBase64(), "# CA\r\n" + QByteArray(pem).replace("\n", "\r\n"),
                                     plan.hasOldRootFirst ? pem : der}));
    }

    void writeClient(const Plan &plan, CertificateSet &set)
    {
        const Issued issuer = plan.isClientForeign ? issue(caBlueprint("foreign"), nullptr)
                                                   : clientCas[size_t(random.bounded(int(clientCas.size())))];
        const Issued client = issue(plan.client, &issuer);
        EVP_PKEY *const key = client.key.get();
        set.files.certificateFile = set.plain.certificateFile = write("client.pem", pemOf(client));
        set.files.keyFile = set.plain.keyFile = write("client.key", keyPemOf(client));
        const int form = random.bounded(6);
        if (form == 1) {
            set.files.certificateFile = write("client.any", toDer<i2d_X509>(client.certificate.get()));
            set.files.keyFile = write("key.any", toDer<i2d_PrivateKey>(key));
        } else if (form == 2) {
            set.files.certificateFile = write("client.any", keyPemOf(client) + pemOf(client));
            set.files.keyFile.clear();
        } else if (form == 3 || form == 4) {
            set.passphrase = QStringLiteral("opens");
            set.files.keyFile =
                write("key.any", written([&](BIO *to) {
                          (form == 3 ? PEM_write_bio_PKCS8PrivateKey : i2d_PKCS8PrivateKey_bio)(
                              to, key, EVP_aes_128_cbc(), "opens", 5, nullptr, nullptr);
                      }));
        } else if (form == 5) {
            set.passphrase = QStringLiteral("opens");
            const auto both = owned<PKCS12_free>(
                PKCS12_create("opens", nullptr, key, client.certificate.get(), nullptr, 0, 0, 0, 0, 0));
            set.files.certificateFile = write("client.any", toDer<i2d_PKCS12>(both.get()));
            set.files.keyFile.clear();
        }
    }
};

CertificateSets::CertificateSets(const QDir &folder)
    : m_private(std::make_unique<Private>())
{
    Private &own = *m_private;
    own.folder = folder;
    QByteArray pem;
    for (const char *keyType : {"P-256", "ED25519", "P-384"}) {
        own.clientCas.push_back(own.issue(caBlueprint(QByteArray("clients ") + keyType, keyType), nullptr));
        pem += pemOf(own.clientCas.back());
    }
    own.write("clients.pem", pem);
    for (int i = 0; i < 20; ++i)
        own.bundle += pemOf(own.issue(caBlueprint("public " + QByteArray::number(i)), nullptr));
}

CertificateSets::~CertificateSets() = default;

int CertificateSets::kindCount()
{
    return int(kinds().size());
}

CertificateSet CertificateSets::make(int seed)
{
    Private &own = *m_private;
    own.random.seed(testSeed(seed));
    own.usedRsaKeys = 0;
    const Kind &kind = kinds()[size_t(seed) % kinds().size()];
    Plan plan = own.anyPlan();
    kind.plant(plan);
    CertificateSet set;
    set.description = QLatin1String(kind.name);
    set.cause = kind.cause;
    set.hasWeakKey = set.description.startsWith(u"weak key");
    set.needsNewJudge = kind.needsNewJudge;
    set.host = plan.host;
    own.writeAuthority(plan, own.writeServer(plan), set);
    if (plan.hasClient)
        own.writeClient(plan, set);
    return set;
}

CertificateSet CertificateSets::makeUsual(const QByteArray &clientName)
{
    Private &own = *m_private;
    const Issued server =
        own.issue({"db1", "P-256", {{"subjectAltName", "IP:127.0.0.1"}}}, &own.clientCas.front());
    own.write("server.pem", pemOf(server));
    own.write("server.key", keyPemOf(server));
    Plan plan;
    plan.client = {clientName, "ED25519", {{"extendedKeyUsage", "clientAuth"}}};
    CertificateSet set;
    set.host = QStringLiteral("127.0.0.1");
    set.files.authorityFile = set.plain.authorityFile = own.folder.filePath(QStringLiteral("clients.pem"));
    own.writeClient(plan, set);
    return set;
}

} // namespace etcdscope
