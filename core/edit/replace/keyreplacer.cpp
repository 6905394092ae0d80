// SPDX-License-Identifier: Apache-2.0
#include "core/edit/replace/keyreplacer.h"

#include "core/base/utf8.h"
#include "core/keys/query/language/textescapes.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/secrets/secretfinder.h"
#include "core/values/kubernetes/secretmarks.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// True if this JSON text certainly is not binary data, a Kubernetes object or a Secret.
bool isOrdinaryText(QByteArrayView json)
{
    return !json.contains('\0') && asStdView(json).find("uid\":") == std::string_view::npos &&
           !looksLikeSecret(json);
}

/// Returns where the secrets of a text are after the replacements. One that loses its first or last byte is
/// left out, because the user has typed what stands there now.
std::vector<SecretSpan> movedSecrets(const std::vector<SecretSpan> &secrets,
                                     const std::vector<TextReplacement> &replacements)
{
    auto next = replacements.begin();
    qsizetype shift = 0;
    const auto moved = [&](qsizetype offset) {
        for (; next != replacements.end() && next->to <= offset; ++next)
            shift += next->text.toUtf8().size() - (next->to - next->from);
        return next != replacements.end() && next->from <= offset ? -1 : offset + shift;
    };
    std::vector<SecretSpan> result;
    for (const SecretSpan secret : secrets) {
        const qsizetype first = moved(secret.begin);
        if (const qsizetype last = moved(secret.end - 1); first >= 0 && last >= 0)
            result.push_back({first, last + 1});
    }
    return result;
}

} // namespace

qsizetype KeyMatches::checkedCount() const
{
    return std::ranges::count_if(matches, &Match::isChecked);
}

EncodedValue KeyMatches::replacedValue(const std::shared_ptr<const SecretRules> &secrets) const
{
    std::vector<TextReplacement> checked;
    for (const Match &match : matches) {
        if (match.isChecked)
            checked.push_back(match.replacement);
    }
    EncodedValue result{replacedBytes(text, checked)};
    if (secrets)
        SecretFinder{{.key = write.key, .secrets = secrets}}.keepMasks(
            {result.bytes, movedSecrets(secrets->secretsIn(write.key, {}, text), checked)},
            TextSyntax::Plain);
    if (!encoding.wrappers.isEmpty())
        result = valueOfContent(decodeValue(write.value, encoding, {.needsTree = false}), result.bytes);
    if (!result.error)
        result.error = objectDamageOf(write.value, result.bytes, encoding);
    return result;
}

KeyReplacer::KeyReplacer(const ReplaceContext &context)
    : m_context(context)
    , m_replacer(context.search, context.stop)
    , m_value(context.rules, context.stop)
{
}

std::optional<KeyMatches> KeyReplacer::findMatches(const EntryBatch &batch, qsizetype i)
{
    const QByteArray key = QByteArray::fromRawData(batch.key(i).data(), batch.key(i).size());
    const SharedChange staged = changeOf(m_context.staged, key);
    const std::optional<QByteArray> stagedValue = staged ? staged->write.valueAfter() : std::nullopt;
    std::optional<KeyMatches> found =
        search(key, stagedValue ? QByteArrayView(*stagedValue) : batch.value(i));
    if (!found && m_context.drafts.contains(key))
        found = search(key, m_context.drafts.value(key));
    if (!found)
        return std::nullopt;

    const Entry entry = batch.entry(i);
    found->write = stagedValue ? staged->write : Write::save(entry, {});
    found->write.wanted = Write::Wanted::Value;
    found->write.isVerbatim = false;
    found->write.value = stagedValue.value_or(entry.value);
    if (found->text == found->write.value)
        found->text = found->write.value; // the bytes are equal, so share one copy
    if (const std::optional<ReplaceSkip> skip = found->skip ? found->skip : reasonToSkip(*found, staged))
        return KeyMatches{.write = {.key = entry.key}, .encoding = found->encoding, .skip = skip};
    return found;
}

std::optional<ReplaceSkip> KeyReplacer::reasonToSkip(const KeyMatches &found,
                                                     const SharedChange &staged) const
{
    const Write &write = found.write;
    if (m_context.drafts.contains(write.key))
        return ReplaceSkip::UnsavedEdit;
    if (staged && staged->write.wanted == Write::Wanted::Gone)
        return ReplaceSkip::StagedDeletion;
    if (staged && (staged->isOvertaken || staged->isUnsure))
        return ReplaceSkip::StagedConflict;
    if (m_context.rights && !m_context.rights->mayWrite(write.key))
        return ReplaceSkip::NotPermitted;
    const bool isObject = found.encoding.format == "kubernetes";
    if ((isObject || charsetOf(found.encoding) != Charset::Utf8) && found.replacedValue().error)
        return isObject ? ReplaceSkip::BreaksObject : ReplaceSkip::Unstorable;
    return std::nullopt;
}

std::optional<KeyMatches> KeyReplacer::search(QByteArrayView key, QByteArrayView value)
{
    m_key = {.key = key, .value = value};
    m_value.reset(m_key);
    // A value that begins with {" is neither compressed nor Base64, so it can be searched without parsing.
    const bool isPlainJson = value.startsWith("{\"") && !value.contains('\\') && value.isValidUtf8() &&
                             m_value.chosenFormat().isAutomatic();
    if (isPlainJson) {
        std::optional<KeyMatches> plain = searchText(value);
        if (!plain || plain->skip || isOrdinaryText(value))
            return plain;
    }
    std::optional<KeyMatches> found =
        m_value.form() == QueriedValue::Form::Decoded ? searchDecoded() : searchText(value);
    if (!found)
        return std::nullopt;
    if (found->skip != ReplaceSkip::Encrypted && m_value.secretWithMasks())
        found->skip = ReplaceSkip::Secret;
    found->encoding = m_value.encoding();
    return found;
}

std::optional<KeyMatches> KeyReplacer::searchDecoded()
{
    const DecodedValue &decoded = m_value.decoded();
    if (decoded.encryptedBy)
        return KeyMatches{.skip = ReplaceSkip::Encrypted};
    const QByteArray &content = decoded.layers.last();
    const bool isText = decoderOf(decoded.encoding.format).isText ||
                        (decoded.encoding.format == "kubernetes" && content.startsWith('{'));
    if (!decoded.isUnwrapped() || (decoded.error && !isText))
        return KeyMatches{.skip = ReplaceSkip::Undecodable};
    if (isText ? firstInvalidUtf8(content) >= 0 : decoded.encoding.format == "binary")
        return KeyMatches{.skip = ReplaceSkip::NotText};
    if (isText)
        return searchText(content);
    if (mayMatch(content) || mayMatchField())
        return KeyMatches{.skip = ReplaceSkip::BinaryFormat};
    return std::nullopt;
}

std::optional<KeyMatches> KeyReplacer::searchText(QByteArrayView text)
{
    using Status = TextReplacer::Status;
    TextReplacer::Matches matches = m_replacer.findInBytes(text);
    if (matches.status != Status::Complete)
        return KeyMatches{.skip = matches.status == Status::TooSlow ? ReplaceSkip::TooSlow
                                                                    : ReplaceSkip::TooLarge};
    if (matches.items.empty()) {
        // A value search would find this key by resolving its escapes. List it as skipped, to explain why.
        if ((!m_context.search.isRegex && text.contains('\\') && mayMatchField()) || mayMatchUnescaped(text))
            return KeyMatches{.skip = ReplaceSkip::Escaped};
        return std::nullopt;
    }
    KeyMatches found{.text = text.toByteArray(), .isEscapedJson = isEscapedJson(text)};
    qsizetype line = 1;
    qsizetype at = 0;
    for (TextReplacement &match : matches.items) {
        for (; at < match.from; ++at) {
            if (text[at] == '\n' || (text[at] == '\r' && !text.sliced(at + 1).startsWith('\n')))
                ++line;
        }
        found.matches.append(KeyMatches::Match{std::move(match), line});
    }
    return found;
}

bool KeyReplacer::mayMatch(QByteArrayView text)
{
    const TextReplacer::Matches matches = m_replacer.findInBytes(text);
    return !matches.items.empty() || matches.status != TextReplacer::Status::Complete;
}

bool KeyReplacer::mayMatchUnescaped(QByteArrayView text)
{
    // Search the text with its escapes resolved. Skip JSON, where TextReplacer has done that already.
    const std::optional<QByteArray> resolved = resolveEscapes(asStdView(text));
    return resolved && m_value.form() != QueriedValue::Form::Json && mayMatch(*resolved);
}

bool KeyReplacer::mayMatchField()
{
    const FieldTree &tree = m_value.tree();
    for (quint32 at = 0; at < tree.size(); ++at) {
        if (!tree[at].hasItems() && mayMatch(tree[at].text))
            return true;
    }
    return false;
}

} // namespace etcdscope
