// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/certificatesearch.h"

#include "core/base/files/filepaths.h"
#include "core/client/net/tls/tlschain.h"
#include "core/client/net/tls/tlsder.h"
#include "core/client/net/tls/tlsfile.h"
#include "core/client/net/tls/tlskey.h"

#include <QDateTime>
#include <QDirIterator>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <utility>

#include <openssl/x509v3.h>

namespace etcdscope {

namespace {

using FoundClient = CertificateSearch::Client;

/// Appends the folder's files to `files`. Returns false once `seen`, the count of entries, exceeds maxFiles.
bool listFolder(const QString &folder, const QString &top, int levels, int &seen, QStringList &files)
{
    for (QDirIterator entries(folder, QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot); entries.hasNext();) {
        const QFileInfo entry = entries.nextFileInfo();
        if (++seen > CertificateSearch::maxFiles)
            return false;
        if (!isPathInside(entry.canonicalFilePath(), top))
            continue;
        if (entry.isFile())
            files += entry.filePath();
        else if (entry.isDir() && levels > 0 && !listFolder(entry.filePath(), top, levels - 1, seen, files))
            return false;
    }
    return true;
}

std::optional<QStringList> filesAmong(const QStringList &paths)
{
    constexpr int levels = 2;
    QStringList files;
    int seen = 0;
    for (const QString &path : paths) {
        const QFileInfo named(path);
        if (++seen > CertificateSearch::maxFiles ||
            (named.isDir() && !listFolder(path, named.canonicalFilePath(), levels, seen, files)))
            return std::nullopt;
        if (named.isFile())
            files += path;
    }
    files.sort();
    files.removeDuplicates();
    return files;
}

struct CertificateRoles
{
    bool isAuthority = false;
    bool isForClients = false;
    bool isForServers = false;
};

CertificateRoles rolesOf(const QSslCertificate &certificate)
{
    const auto decoded = fromDer<d2i_X509, X509_free>(certificate.toDer());
    if (!decoded)
        return {};
    const uint32_t usage = X509_get_extended_key_usage(decoded.get());
    return {.isAuthority = X509_check_ca(decoded.get()) != 0,
            .isForClients = (usage & (XKU_SSL_CLIENT | XKU_ANYEKU)) != 0,
            .isForServers = (usage & (XKU_SSL_SERVER | XKU_ANYEKU)) != 0};
}

bool isAuthorityCertificate(const QSslCertificate &certificate)
{
    return rolesOf(certificate).isAuthority;
}

/// The path without its extension and key or cert suffix: "a/client" for a/client.crt and a/client-key.pem.
QString pairNameOf(const QString &path)
{
    static const QRegularExpression ending(QStringLiteral("([-_.](key|cert|crt))?\\.\\w+$"));
    return QString(path).remove(ending);
}

/// Keeps only the preferred items. If none is preferred, keeps all.
template<class T, class Test> void prefer(QList<T> &items, const Test &isPreferred)
{
    if (std::ranges::any_of(std::as_const(items), isPreferred))
        items.removeIf([&isPreferred](const T &item) { return !isPreferred(item); });
}

/// Returns the path of the first file in `authorities` that has a CA of the chain; empty if none has.
QString issuerFileOf(const QList<QSslCertificate> &chain, const QList<TlsFile> &authorities)
{
    for (const TlsFile &file : authorities) {
        for (const QSslCertificate &link : chainOf(chain.value(0), chain, file.certificates)) {
            if (file.certificates.contains(link))
                return file.path;
        }
    }
    return {};
}

/// Finds the file with the certificate's key. An encrypted key is matched by its file name instead.
QString keyFileOf(const QSslCertificate &certificate, const TlsFile &own, const QList<TlsFile> &files)
{
    QList<TlsFile> holders = files;
    holders.removeIf([&](const TlsFile &file) {
        if (file.isLocked() && !file.isPkcs12)
            return pairNameOf(file.path) != pairNameOf(own.path);
        return std::ranges::all_of(file.keys, [&certificate](const QSslKey &key) {
            return certificatesOfKey(key, {certificate}).isEmpty();
        });
    });
    prefer(holders, [&own](const TlsFile &file) { return pairNameOf(file.path) == pairNameOf(own.path); });
    return holders.value(0).path;
}

QList<FoundClient> clientsAmong(const QList<TlsFile> &files, const QList<TlsFile> &authorities)
{
    QList<FoundClient> clients;
    for (const TlsFile &file : files) {
        if (file.isPkcs12 && file.isLocked() && file.certificates.isEmpty())
            clients += FoundClient{.certificateFile = file.path, .keyFile = file.path};
        const auto own = std::ranges::find_if_not(file.certificates, isAuthorityCertificate);
        if (own == file.certificates.end() ||
            std::ranges::count(std::as_const(clients), *own, &FoundClient::certificate) > 0)
            continue;
        const auto isOfAuthority = [&own](const TlsFile &authority) {
            return authority.certificates.first().publicKey() == own->publicKey() &&
                   !own->publicKey().isNull();
        };
        const CertificateRoles roles = rolesOf(*own);
        clients += FoundClient{.certificateFile = file.path,
                               .keyFile = std::ranges::any_of(authorities, isOfAuthority)
                                              ? QString()
                                              : keyFileOf(*own, file, files),
                               .authorityFile = issuerFileOf(QList{*own} + file.certificates, authorities),
                               .certificate = *own,
                               .isForClientsOnly = roles.isForClients && !roles.isForServers};
    }
    return clients;
}

} // namespace

CertificateSearch CertificateSearch::searchPaths(const QStringList &paths,
                                                 const QList<QSslCertificate> &serverChain)
{
    constexpr qint64 largest = qint64(256) * 1024; // bytes; larger files in a folder are not read
    const std::optional<QStringList> names = filesAmong(paths);
    if (!names)
        return {.hasTooManyFiles = true};
    QList<TlsFile> files;
    QList<TlsFile> authorities;
    for (const QString &name : *names) {
        if (!paths.contains(name) && QFileInfo(name).size() > largest)
            continue;
        const TlsFile file = readTlsFile(name, {});
        const bool isAuthority =
            !file.certificates.isEmpty() && std::ranges::all_of(file.certificates, isAuthorityCertificate);
        // Skip a CA file that also has a key, so that the CA's private key is never proposed.
        if (!isAuthority || (file.keys.isEmpty() && !file.keyError))
            (isAuthority ? authorities : files) += file;
    }

    CertificateSearch found{.authorityFile = issuerFileOf(serverChain, authorities),
                            .clients = clientsAmong(files, authorities)};
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto preferKnown = [&found](const auto &isPreferred) {
        prefer(found.clients,
               [&](const FoundClient &one) { return one.certificate.isNull() || isPreferred(one); });
    };
    found.clients.removeIf([&serverChain](const FoundClient &one) {
        return one.keyFile.isEmpty() && one.certificate == serverChain.value(0);
    });
    prefer(found.clients, [](const FoundClient &one) { return !one.keyFile.isEmpty(); });
    preferKnown([](const FoundClient &one) { return rolesOf(one.certificate).isForClients; });
    if (!found.authorityFile.isEmpty())
        preferKnown([&found](const FoundClient &one) { return one.authorityFile == found.authorityFile; });
    preferKnown([&now](const FoundClient &one) { return one.certificate.expiryDate() > now; });
    preferKnown([&serverChain](const FoundClient &one) { return one.certificate != serverChain.value(0); });
    std::ranges::stable_sort(found.clients, std::greater(), &FoundClient::isForClientsOnly);

    if (found.authorityFile.isEmpty() && authorities.size() == 1)
        found.authorityFile = authorities.first().path;
    if (!found.authorityFile.isEmpty()) {
        for (FoundClient &client : found.clients)
            client.authorityFile = found.authorityFile;
    }
    return found;
}

} // namespace etcdscope
