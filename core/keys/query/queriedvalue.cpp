// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/queriedvalue.h"

#include "core/keys/query/fields/lenientfields.h"
#include "core/keys/query/fields/valuefields.h"
#include "core/keys/query/storedappproblems.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/syntaxdetection.h"
#include "core/values/kubernetes/valuemarks.h"
#include "core/values/validation/validator.h"

#include <QByteArray>

#include <algorithm>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// Whether the bytes are printable ASCII that decodeValue() cannot take for JSON, Base64, zlib or ciphertext.
bool isPlainLine(std::string_view bytes)
{
    if (bytes.empty())
        return true;
    const auto isBase64 = [](char c) {
        return uchar((c | 0x20) - 'a') < 26 || uchar(c - '/') < 11 || c == '+' || c == '-' || c == '_' ||
               c == '=';
    };
    const bool mayBeZlib = bytes.size() > 1 && bytes[0] == 'x' && (0x7800 + uchar(bytes[1])) % 31 == 0;
    const bool mayBeJson = bytes[0] == '{' || bytes[0] == '[' || bytes[0] == ' ';
    const bool mayBePlain = !mayBeJson && !mayBeZlib && !isEncrypted(bytes) &&
                            std::ranges::all_of(bytes, [](char c) { return c >= ' ' && c < 0x7f; });
    return mayBePlain && (bytes.size() < 12 || !std::ranges::all_of(bytes, isBase64) ||
                          isBase64ByChance(QByteArray(bytes.data(), qsizetype(bytes.size()))));
}

/// Whether unread text could have fields. One short line is more likely a binary ID, such as a UUID.
bool mayHaveFields(const QByteArray &bytes)
{
    const bool mayBeId =
        bytes.size() <= QueriedValue::maxIdBytes && !bytes.contains('\n') && !bytes.contains('\0');
    return !mayBeId && asStdView(bytes).find_first_of("=:<") != std::string_view::npos;
}

} // namespace

QueriedValue::QueriedValue(FormatRules rules, StopToken stop, CheckMode mode)
    : m_rules(std::move(rules))
    , m_limits{.stop = std::move(stop)}
    , m_checkMode(mode)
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
    m_notChecked.reset();
}

bool QueriedValue::needsCharset()
{
    return isKnown() && form() == Form::Decoded && etcdscope::needsCharset(decoded(), chosenFormat());
}

std::optional<QueryVerdict> QueriedValue::whyUnreadable()
{
    if (!isKnown())
        return QueryVerdict::LacksFact;
    if (form() != Form::Decoded)
        return std::nullopt;
    const std::optional<DecodingError> &error = decoded().error;
    // A value that cannot be decrypted counts as encrypted, even if a format rule decodes it without error.
    if ((error && error->problem == DecodingProblem::Encrypted) || decoded().decryptionProblem)
        return QueryVerdict::Encrypted;
    return error ? std::optional(QueryVerdict::Undecodable) : std::nullopt;
}

std::optional<QueryVerdict> QueriedValue::whyFieldsUnreadable()
{
    const std::optional<QueryVerdict> found = whyUnreadable();
    if (found || form() == Form::Json)
        return found;
    bool isBroken = fields()[0].kind == FieldTree::Node::Kind::Alias;
    // A configuration file with damaged bytes is detected as binary. Recognise it by its key or its start.
    if (form() == Form::Decoded && decoded().encoding.format == "binary" && chosenFormat().format.isEmpty())
        isBroken = syntaxOfKey(m_key->key.toByteArray(), {}) != TextSyntax::Plain ||
                   beginsLikeJson(decoded().layers.last());
    isBroken = isBroken || (needsCharset() && mayHaveFields(decoded().layers.last()));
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

/// A cheap check whether a one-line value may be XML, commented JSON or a configuration file.
bool QueriedValue::mayBeConfigLine() const
{
    const std::string_view line = asStdView(bytes());
    const bool beginsXmlOrComment = line.starts_with('<') || line.starts_with("/*");
    return beginsXmlOrComment || (line.find_first_of("=:") != std::string_view::npos &&
                                  asStdView(m_key->key).find('.') != std::string_view::npos &&
                                  syntaxOfKey(m_key->key.toByteArray(), {}) != TextSyntax::Plain);
}

const FieldTree &QueriedValue::fields()
{
    const bool needsReading = form() != Form::Json && !std::exchange(m_hasFields, true);
    if (needsReading && (form() == Form::Decoded || bytes().startsWith('"') || mayBeConfigLine())) {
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
    if (isEncrypted(bytes()) && whyUnreadable() == QueryVerdict::Encrypted) {
        m_notChecked =
            Problem{.kind = Problem::Kind::NotChecked, .error = {.problem = DecodingProblem::Encrypted}};
        return m_problems.emplace();
    }
    Problems &found = m_problems.emplace(
        checkedProblems(bytes().toByteArray(), chosenEncoding(), m_checkMode, m_limits.stop));
    const auto isNotChecked = [](const Problem &one) { return one.kind == Problem::Kind::NotChecked; };
    if (!found.isEmpty() && isNotChecked(found.constFirst())) {
        m_notChecked = found.constFirst();
        found.clear();
    }
    if (const StoredAppProblems *const apps = m_rules.appProblems().get()) {
        const auto ofApp = apps->keys.find(QByteArray::fromRawData(m_key->key.data(), m_key->key.size()));
        if (ofApp != apps->keys.end() && ofApp->second.value == bytes()) {
            found = withAppProblems(found, ofApp->second.problems);
            m_notChecked.reset();
            if (std::ranges::all_of(found, isNotChecked) && !found.isEmpty())
                m_notChecked = found.constFirst();
            found.removeIf(isNotChecked);
        }
    }
    return found;
}

bool QueriedValue::hasUnreadAppDefinitionKeys() const
{
    return m_rules.appProblems() && m_rules.appProblems()->unchecked.contains(m_key->key);
}

std::optional<QueryVerdict> QueriedValue::whyNotValidated()
{
    if (!isKnown())
        return QueryVerdict::LacksFact;
    (void)problems();
    if (!m_notChecked)
        return std::nullopt;
    const DecodingProblem why = m_notChecked->error.problem;
    const bool isUndecodable = why == DecodingProblem::NoSchema || why == DecodingProblem::Malformed ||
                               why == DecodingProblem::InvalidUtf8;
    return m_notChecked->isTemplate            ? QueryVerdict::Template
           : why == DecodingProblem::Encrypted ? QueryVerdict::Encrypted
           : isUndecodable                     ? QueryVerdict::Undecodable
                                               : QueryVerdict::NotChecked;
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

std::optional<Datum> QueriedValue::secretWithMasks()
{
    if (form() != Form::Decoded && !looksLikeSecret(bytes()))
        return std::nullopt;
    const Encoding &used = m_key->decoded != nullptr ? m_key->decoded->encoding : chosenEncoding();
    return maskedSecret(bytes().toByteArray(), withoutSecretRules(used), m_limits);
}

std::optional<Datum> QueriedValue::secretForDisplay()
{
    return m_rules.secrets() && m_rules.secrets()->revealsAll() ? std::nullopt : secretWithMasks();
}

const SecretRules *QueriedValue::secrets() const
{
    return m_rules.secrets() && !m_rules.secrets()->revealsAll() ? m_rules.secrets().get() : nullptr;
}

ValueText QueriedValue::displayText()
{
    ValueText whole = textOfValue(bytes().toByteArray(), encoding(), m_limits);
    if (whole.value.error && whole.value.encoding.format == "kubernetes")
        whole.text.clear(); // show no partly decoded Kubernetes object, because it would look complete
    return whole;
}

} // namespace etcdscope
