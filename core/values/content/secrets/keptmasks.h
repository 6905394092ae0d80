// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "core/values/content/secrets/secretrules.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QMutex>
#include <QSet>

#include <atomic>
#include <vector>

namespace etcdscope {

/// A secret that an editor has masked. It is located by its bytes, not by an offset, because the same edit is
/// also shown formatted, decoded, merged and field by field.
struct KeptMask
{
    QByteArray bytes = {}; ///< one line of the secret; empty = the whole value is masked
    /// How often the edited text has these bytes, and which occurrences are masked. That tells the password
    /// "app" from the user "app". In a text with another count, all occurrences are masked.
    qint32 count = 0;
    QList<qint32> masked = {};

    bool operator==(const KeptMask &) const = default;
};

/// The masks that edits keep although the secret rules no longer recognize their secrets, by key. SecretRules
/// add them to all that they find, so no view of the key can miss them. All functions are thread-safe.
class KeptMasks final
{
public:
    /// The empty key stands for the New Key form.
    using Masks = QMap<QByteArray, QList<KeptMask>>;
    /// If an edit has more different secrets to keep, its whole value is masked.
    static constexpr qsizetype maxPerKey = 2'000;

    /// Keeps the `unrecognized` ones of the `masks` of an edited text. Earlier masks of the key stay, because
    /// undo or a staged change may still have their secrets.
    void keep(const QByteArray &key, const QByteArray &text, TextSyntax syntax,
              const std::vector<SecretSpan> &masks, const std::vector<SecretSpan> &unrecognized);
    /// Adds masks, except for secrets that the key has a mask for.
    void add(const QByteArray &key, const QList<KeptMask> &masks);
    /// Ends the masks of a key whose edit was written.
    void release(const QByteArray &key);

    [[nodiscard]] QList<KeptMask> of(const QByteArray &key) const;
    [[nodiscard]] Masks all() const;
    /// Where `text`, which is a value of the key or a part of one, has kept secrets. In no order.
    [[nodiscard]] std::vector<SecretSpan> spansIn(const QByteArray &key, QByteArrayView text) const;
    /// Also true after release(), because the change history then has the secret.
    [[nodiscard]] bool wasUsedFor(const QByteArray &key) const;

private:
    mutable QMutex m_mutex;
    Masks m_masks;
    QSet<QByteArray> m_usedKeys;
    std::atomic<bool> m_wasUsed = false; // spares the lock in searches through millions of values
};

} // namespace etcdscope
