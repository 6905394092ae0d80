// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/clipboard/copiedmanifests.h"

#include "core/kubernetes/manifest.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/kubernetes/storedobject.h"
#include "ui/edit/values/objecttext.h"
#include "ui/text/decodingtext.h"
#include "ui/text/keytext.h"

#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

struct ManifestOrReason
{
    Manifest manifest = {};
    QString reason = {}; ///< why the key has no manifest
};

ManifestOrReason manifestOfEntry(const Entry &entry, const EncryptionKeys *keys)
{
    const Decrypted clear = clearValue(entry.value, entry.key, keys);
    if (clear.problem) {
        DecodedValue unread;
        unread.encryptedBy = encryptedBy(entry.value);
        unread.decryptionProblem = clear.problem;
        return {.reason = ObjectText::notDecrypted(unread, entry.key)};
    }
    const QString name = shortName(entry.key);
    if (!storedObject(clear.bytes))
        return {.reason = CopiedManifests::tr("%1 is not a Kubernetes object.").arg(name)};
    ApiObject object = apiObject(clear.bytes);
    if (object.error)
        return {.reason = CopiedManifests::tr("%1 cannot be decoded: %2.")
                              .arg(name, DecodingText::problem(*object.error))};
    if (object.isKindUnknown)
        return {.reason =
                    CopiedManifests::tr("%1 has an unknown kind, so its fields have no names.").arg(name)};
    return {manifestOf(std::move(object.datum))};
}

void addFieldNames(QStringList &names, const QByteArrayList &fields)
{
    constexpr qsizetype maxNames = 12;
    for (const QByteArray &field : fields) {
        if (const QString name = shortName(field); names.size() <= maxNames && !names.contains(name))
            names += names.size() < maxNames ? name : QStringLiteral("…");
    }
}

} // namespace

CopiedManifests CopiedManifests::of(const std::vector<Entry> &entries, const EncryptionKeys *keys)
{
    constexpr qsizetype maxBytes = 32 * 1024 * 1024;
    QByteArray text;
    int copied = 0;
    QString firstReason;
    QStringList dropped;
    QStringList lost;
    bool hasSecret = false;
    bool needsServerSide = false;
    for (const Entry &entry : entries) {
        const auto [manifest, reason] = manifestOfEntry(entry, keys);
        if (firstReason.isEmpty())
            firstReason = reason;
        if (!reason.isEmpty())
            continue;
        text += (copied++ > 0 ? "---\n" : "") + manifestText(manifest);
        if (text.size() >= maxBytes)
            return {.note = tr("Nothing was copied: the text exceeds 32 MiB")};
        addFieldNames(dropped, manifest.dropped);
        addFieldNames(lost, manifest.lost);
        hasSecret |= manifest.isSecret;
        needsServerSide |= manifest.needsServerSide;
    }
    if (copied == 0)
        return {.note = tr("Nothing was copied. %1").arg(firstReason)};

    // The status line cuts off long text, so the most important sentence comes first.
    QStringList sentences{hasSecret
                              ? tr("%Ln manifest(s) copied, with the values of Secrets.", nullptr, copied)
                              : tr("%Ln manifest(s) copied.", nullptr, copied)};
    if (const int skipped = int(entries.size()) - copied; skipped > 0)
        sentences += tr("%Ln key(s) skipped: %1", nullptr, skipped).arg(firstReason);
    if (!lost.isEmpty())
        sentences += tr("Not preserved exactly: %1.").arg(lost.join(QLatin1String(", ")));
    if (needsServerSide)
        sentences += tr("Use kubectl apply --server-side.");
    if (!dropped.isEmpty())
        sentences += tr("Omitted: %1.").arg(dropped.join(QLatin1String(", ")));
    return {QString::fromUtf8(text), sentences.join(u' ')};
}

} // namespace etcdscope
