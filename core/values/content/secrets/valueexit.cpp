// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/valueexit.h"

#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"
#include "core/values/content/secrets/valuesecrets.h"
#include "core/values/kubernetes/secretmarks.h"
#include "core/values/kubernetes/valuemarks.h"

namespace etcdscope {

void ValueExit::countIfSecret(const QByteArray &value, const Encoding &encoding)
{
    bool hasSecret = false;
    if (isEncrypted(value)) {
        // With decryption keys, an encrypted Secret may be copied or exported as clear text.
        hasSecret = encoding.encryptionKeys && isAnySecret(encoding.key, value);
    } else if (m_exposed > 0 && hasObjectMagic(value)) {
        // The user will be warned anyway, and decoding every object would slow down the export of a cluster.
        hasSecret = isClearSecret(encoding.key, value) ||
                    (encoding.secrets && encoding.secrets->holdsSecret(encoding.key, value));
    } else {
        hasSecret = mayHaveSecret(value, encoding);
    }
    m_exposed += hasSecret ? 1 : 0;
}

void ValueExit::maskOrCountSecrets(DecodedValue &value, const QByteArray &bytes, const Encoding &encoding)
{
    if (m_purpose == Purpose::Data || (encoding.secrets && maskingRules(encoding) == nullptr))
        return countIfSecret(bytes, encoding);
    Datum shown = maskedSecret(bytes, encoding).value_or(Datum());
    if (shown.kind == Datum::Kind::Null) {
        shown = value.datum;
        maskFields(shown, encoding);
    }
    m_masked += shown != value.datum ? 1 : 0;
    value.datum = std::move(shown);
}

} // namespace etcdscope
