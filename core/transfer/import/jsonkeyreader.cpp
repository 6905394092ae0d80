// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonkeyreader.h"

#include "core/base/bytes.h"

#include <utility>

namespace etcdscope {

std::unique_ptr<TextInput> JsonKeyReader::openText() const
{
    return openImportedText(m_path, m_facts.used, {.stop = m_stop});
}

std::optional<ImportedKey> JsonKeyReader::next()
{
    if (m_hasEnded)
        return std::nullopt;
    std::optional<ImportedKey> key = read();
    m_hasEnded = !key || m_json.fault();
    m_facts.text = m_json.input().facts();
    if (m_json.fault())
        return fail(*m_json.fault());
    m_hasPrefix = true;
    QByteArray &prefix = m_facts.head.prefix;
    while (key && !key->key.startsWith(prefix))
        prefix.truncate(lastIndexOf(QByteArrayView(prefix).chopped(1), '/') + 1);
    return key;
}

bool JsonKeyReader::nextRecord(JsonStream &json)
{
    while (!json.fault()) {
        const bool isAtTop = json.depth() == 0;
        if (!json.next()) {
            if (isAtTop)
                return false;
        } else if (json.kind() == JsonStream::Kind::Array) {
            json.enter();
        } else if (json.kind() != JsonStream::Kind::Null) { // skip the null that jq prints for a missing list
            return json.kind() == JsonStream::Kind::Object || json.fail(ImportFault::Cause::NoObject);
        }
    }
    return false;
}

bool JsonKeyReader::enterList()
{
    if (m_json.kind() == JsonStream::Kind::Null)
        return false;
    if (m_json.kind() != JsonStream::Kind::Array)
        return m_json.fail(ImportFault::Cause::BadMember, shownMember(m_json.name()));
    m_json.enter();
    return true;
}

void JsonKeyReader::proposePrefix(const QByteArray &prefix)
{
    if (!std::exchange(m_hasPrefix, true))
        m_facts.head.prefix = prefix;
}

void JsonKeyReader::updatePartlyBase64DecodedGuess(bool fits, bool isTelling)
{
    m_canBeHalfDecoded = m_canBeHalfDecoded && fits;
    m_facts.mayBeHalfDecoded = m_canBeHalfDecoded && (m_facts.mayBeHalfDecoded || isTelling);
}

void JsonKeyReader::recordUnusedMembers(const QStringList &names)
{
    for (const QString &name : names) {
        if (m_facts.unusedMembers.size() < 10 && !m_facts.unusedMembers.contains(name))
            m_facts.unusedMembers += name;
    }
}

void JsonKeyReader::setLease(ImportedKey &key, const QByteArray &id)
{
    // Only whether there is a lease matters, as the file has no TTL. So an id that cannot be parsed is 1.
    key.lease = id.isEmpty() ? 0 : wholeJsonNumber(id).value_or(1);
    if (key.lease != 0) {
        key.seconds = ended;
        ++m_facts.unknownTtls;
    }
}

std::unique_ptr<KeyReader> jsonReader(const QString &path, const ImportChoice &choice)
{
    switch (choice.format.value_or(ImportFormat::Json)) {
    case ImportFormat::Export:
        return exportReader(path, choice);
    case ImportFormat::EtcdctlJson:
        return etcdctlReader(path, choice);
    case ImportFormat::V2Dump:
        return v2DumpReader(path, choice);
    case ImportFormat::Consul:
        return consulReader(path, choice);
    case ImportFormat::Apisix:
        return apisixReader(path, choice);
    case ImportFormat::Dbx:
    case ImportFormat::TableCraft:
        return bundleReader(path, choice);
    case ImportFormat::Json:
        return plainJsonReader(path, choice);
    default:
        return nullptr;
    }
}

} // namespace etcdscope
