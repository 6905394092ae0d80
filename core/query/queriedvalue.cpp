// SPDX-License-Identifier: Apache-2.0
#include "core/query/queriedvalue.h"

#include "core/kubernetes/valuemarks.h"
#include "core/query/storedappproblems.h"
#include "core/query/valuefields.h"
#include "core/validation/validator.h"
#include "core/values/formats/formats.h"
#include "core/values/secret.h"
#include "core/values/secretrules.h"
#include "core/values/syntaxdetection.h"

#include <QByteArray>

#include <algorithm>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// Rules out what decodeValue() could detect in printable ASCII: JSON, Base64, zlib and encrypted values.
bool isPlainLine(std::string_view bytes)
{
    if (bytes.empty())
        return true;
    const auto isBase64 = [](char c) {
        return uchar((c | 0x20) - 'a') < 26 || uchar(c - '/') < 11 || c == '+' || c == '-' || c == '_' ||
               c == '=';
    };
    const bool mayBeZlib = bytes.size() > 1 && bytes[0] == 'x' && (0x7800 + uchar(bytes[1])) % 31 == 0;
    return bytes[0] != '{' && bytes[0] != '[' && bytes[0] != ' ' && !mayBeZlib && !isEncrypted(bytes) &&
           std::ranges::all_of(bytes, [](char c) { return c >= ' ' && c < 0x7f; }) &&
           (bytes.size() < 12 || !std::ranges::all_of(bytes, isBase64) ||
            isBase64ByChance(QByteArray(bytes.data(), qsizetype(bytes.size()))));
}

bool beginsLikeJson(std::string_view bytes)
{
    constexpr std::string_view blanks = " \t\r\n";
    const auto take = [&bytes](std::string_view skipped, char wanted) {
        bytes.remove_prefix(std::min(bytes.find_first_not_of(skipped), bytes.size()));
        const bool isThere = bytes.starts_with(wanted);
        bytes.remove_prefix(isThere ? 1 : 0);
        return isThere;
    };
    if (bytes.starts_with("\xef\xbb\xbf"))
        bytes.remove_prefix(3);
    if (!take("[ \t\r\n", '{') || !take(blanks, '"'))
        return false;
    while (!bytes.empty() && bytes[0] != '"')
        bytes.remove_prefix(bytes[0] == '\\' && bytes.size() > 1 ? 2 : 1);
    return take({}, '"') && take(blanks, ':');
}

} // namespace

QueriedValue::QueriedValue(FormatRules rules, std::shared_ptr<std::atomic<bool>> isCancelled)
    : m_rules(std::move(rules))
    , m_limits{.isCancelled = std::move(isCancelled)}
{
}

void QueriedValue::reset(const QueriedKey &key)
{
    m_key = &key;
    m_chosen.reset();
    m_form.reset();
    m_decoded.reset();
    m_hasTree = false;
    m_expanded.reset();
    m_hasFields = false;
    m_problems.reset();
    m_problemObstacle.reset();
}

std::optional<QueryVerdict> QueriedValue::obstacle()
{
    if (!isKnown())
        return QueryVerdict::LacksFact;
    if (form() != Form::Decoded)
        return std::nullopt;
    const std::optional<DecodingError> &error = decoded().error;
    // A rule with another format does not make an encrypted value readable.
    if ((error && error->problem == DecodingProblem::Encrypted) || decoded().decryptionProblem)
        return QueryVerdict::Encrypted;
    return error ? std::optional(QueryVerdict::Undecodable) : std::nullopt;
}

std::optional<QueryVerdict> QueriedValue::obstacleToFields()
{
    const std::optional<QueryVerdict> found = obstacle();
    if (found || form() != Form::Decoded || !chosenFormat().format.isEmpty())
        return found;
    const DecodedValue &value = decoded();
    // A configuration file in another character set is taken for bytes.
    const bool hasBadByte =
        value.encoding.format == "binary" && syntaxOfKey(m_key->key.toByteArray(), {}) != TextSyntax::Plain;
    const bool isBroken =
        hasBadByte || ((value.encoding.format == "text" || value.encoding.format == "binary") &&
                       beginsLikeJson(value.datum.text));
    return isBroken ? std::optional(QueryVerdict::Undecodable) : std::nullopt;
}

QByteArrayView QueriedValue::bytes() const
{
    if (m_key->value)
        return *m_key->value;
    const QByteArrayList &layers = m_key->decoded->layers;
    return layers.isEmpty() ? QByteArrayView() : QByteArrayView(layers.first());
}

const Encoding &QueriedValue::chosenEncoding() const
{
    if (!m_chosen)
        m_chosen = m_rules.ruleOf(m_key->key).encoding;
    return *m_chosen;
}

QueriedValue::Form QueriedValue::form()
{
    if (m_form)
        return *m_form;
    const Encoding &chosen = chosenFormat();
    const bool isOurs = m_key->decoded == nullptr;
    if (isOurs && (chosen.isAutomatic() || chosen.isBare("json")) && m_tree.readJson(bytes())) {
        m_hasTree = true;
        return m_form.emplace(Form::Json);
    }
    if (isOurs && chosen.isAutomatic() && isPlainLine(asStdView(bytes()))) {
        m_tree.readText(bytes());
        m_hasTree = true;
        return m_form.emplace(Form::Line);
    }
    return m_form.emplace(Form::Decoded);
}

const FieldTree &QueriedValue::tree()
{
    if (form() == Form::Decoded && !std::exchange(m_hasTree, true))
        m_tree.read(datum(), decoded().encoding.format == "xml");
    return m_tree;
}

/// Most lines are ruled out without being decoded.
bool QueriedValue::mayBeConfigLine() const
{
    const std::string_view line = asStdView(bytes());
    return line.starts_with('<') || (line.find_first_of("=:") != std::string_view::npos &&
                                     asStdView(m_key->key).find('.') != std::string_view::npos &&
                                     syntaxOfKey(m_key->key.toByteArray(), {}) != TextSyntax::Plain);
}

const FieldTree &QueriedValue::fields()
{
    if (form() != Form::Json && !std::exchange(m_hasFields, true) &&
        (form() == Form::Decoded || bytes().startsWith('"') || mayBeConfigLine())) {
        m_expanded = expandedFields(decoded(), chosenFormat().format.isEmpty(), m_limits);
        if (m_expanded)
            m_fields.read(m_expanded->datum, m_expanded->encoding.format == "xml");
    }
    return m_expanded ? m_fields : tree();
}

const QByteArray &QueriedValue::fieldFormat()
{
    (void)fields();
    return m_expanded ? m_expanded->encoding.format : encoding().format;
}

const Problems &QueriedValue::problems()
{
    if (m_problems)
        return *m_problems;
    if (isEncrypted(bytes()) && obstacle() == QueryVerdict::Encrypted) {
        m_problemObstacle = QueryVerdict::Encrypted;
        return m_problems.emplace();
    }
    Problems &found = m_problems.emplace(storedProblems(bytes().toByteArray(), chosenEncoding()));
    if (!found.isEmpty() && found.constFirst().kind == Problem::Kind::NotChecked) {
        const Problem &cause = found.constFirst();
        const DecodingProblem why = cause.error.problem;
        const bool isUndecodable = why == DecodingProblem::NoSchema || why == DecodingProblem::Malformed ||
                                   why == DecodingProblem::InvalidUtf8;
        m_problemObstacle = cause.isTemplate ? QueryVerdict::Template
                            : isUndecodable  ? QueryVerdict::Undecodable
                                             : QueryVerdict::NotChecked;
        found.clear();
    }
    if (const StoredAppProblems *const apps = m_rules.appProblems().get()) {
        const auto ofApp = apps->keys.find(QByteArray::fromRawData(m_key->key.data(), m_key->key.size()));
        if (ofApp != apps->keys.end() && ofApp->second.value == bytes()) {
            found = withAppProblems(found, ofApp->second.problems);
            m_problemObstacle.reset();
        }
    }
    return found;
}

bool QueriedValue::isAppUnread() const
{
    return m_rules.appProblems() && m_rules.appProblems()->unchecked.contains(m_key->key);
}

std::optional<QueryVerdict> QueriedValue::problemObstacle()
{
    if (!isKnown())
        return QueryVerdict::LacksFact;
    (void)problems();
    return m_problemObstacle;
}

const DecodedValue &QueriedValue::decoded()
{
    if (m_key->decoded != nullptr)
        return *m_key->decoded;
    if (!m_decoded)
        m_decoded = decodeValue(bytes().toByteArray(), chosenEncoding(), m_limits);
    return *m_decoded;
}

const Datum &QueriedValue::datum()
{
    return decoded().datum;
}

const Encoding &QueriedValue::encoding()
{
    static const Encoding json{"json"};
    static const Encoding text{"text"};
    if (form() == Form::Line)
        return text;
    const bool mayBeKubernetes =
        kubernetesDecoder.recognises(QByteArray::fromRawData(bytes().data(), bytes().size()), true) !=
        ValueDecoder::Guess::No;
    return form() == Form::Json && !mayBeKubernetes ? json : decoded().encoding;
}

std::optional<Datum> QueriedValue::covered()
{
    if (form() != Form::Decoded && !looksLikeSecret(bytes()))
        return std::nullopt;
    const Encoding &used = m_key->decoded != nullptr ? m_key->decoded->encoding : chosenEncoding();
    return coveredSecret(bytes().toByteArray(), withoutSecretRules(used), m_limits);
}

std::optional<Datum> QueriedValue::masked()
{
    return m_rules.secrets() && m_rules.secrets()->revealsAll() ? std::nullopt : covered();
}

const SecretRules *QueriedValue::secrets() const
{
    return m_rules.secrets() && !m_rules.secrets()->revealsAll() ? m_rules.secrets().get() : nullptr;
}

ValueText QueriedValue::shown()
{
    ValueText whole = textOfValue(bytes().toByteArray(), encoding(), m_limits);
    if (whole.value.error && whole.value.encoding.format == "kubernetes")
        whole.text.clear(); // a part of the object would pass for all of it
    return whole;
}

} // namespace etcdscope
