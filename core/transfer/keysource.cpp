// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/keysource.h"

#include "core/edit/writes/keyspace.h"
#include "core/keys/query/query.h"
#include "core/transfer/filesource.h"
#include "core/transfer/matchingsource.h"
#include "core/transfer/storesource.h"
#include "core/values/content/secrets/valueexit.h"

namespace etcdscope {

std::unique_ptr<KeySource> KeySource::open(const SourceChoice &choice, KeySpace *keys)
{
    if (choice.isFiltered())
        return std::make_unique<MatchingSource>(choice, keys);
    if (!choice.file.isEmpty())
        return std::make_unique<FileSource>(choice);
    return std::make_unique<StoreSource>(choice, keys);
}

bool readsValues(const Query &query, const StoreFeatures &features)
{
    const bool needsLeases =
        query.uses(QuerySubject::Kind::Lease) || query.uses(QuerySubject::Kind::TimeToLive);
    return !features.pages || query.needsValues() || (needsLeases && !features.leasesWithoutValues);
}

void SourcePart::passThrough(ValueExit &exit, const FormatRules &rules) const
{
    Encoding encoding{.encryptionKeys = rules.encryptionKeys(), .secrets = rules.secrets()};
    for (qsizetype i = 0; i < keys.size(); ++i) {
        encoding.key = QByteArray::fromRawData(keys.key(i).data(), keys.key(i).size());
        exit.countIfSecret(QByteArray::fromRawData(keys.value(i).data(), keys.value(i).size()), encoding);
    }
}

quint64 identityOf(KeySpace &keys)
{
    const LiveFeed &feed = keys.feed();
    return keys.store().features().changes ? feed.clusterId()
                                           : quint64(feed.totalKeys()) << 40 ^ quint64(feed.position().value);
}

qint64 estimatedKeys(KeySpace &keys, const QByteArray &prefix)
{
    const auto directory = keys.index().findDirectory(prefix);
    return directory ? keys.index().keyCount(*directory) : 0;
}

} // namespace etcdscope
