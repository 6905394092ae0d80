// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/survey.h"
#include "ui/edit/review/differencemodel.h"

#include <QHash>

#include <array>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Describes the keys in the preview of an import or a copy. The options decide which keys start checked.
class CopyModel final : public DifferenceModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CopyModel)

public:
    struct Key
    {
        QByteArrayView name;           ///< in the destination, without the prefix
        const KeyPair *pair = nullptr; ///< null if both sides are the same
        // Copies from `pair`, so that a scan of all keys touches little memory.
        KeyPair::Standing standing = KeyPair::Standing::Same;
        KeyPair::Sort sort = KeyPair::Sort::Plain;
    };
    /// The keys in natural order, with the data that they point into.
    struct Listing
    {
        QList<SharedPair> rows;
        QByteArrayList sameNames;
        std::vector<Key> keys;
    };
    using Keys = std::shared_ptr<const Listing>;
    struct Facts
    {
        bool hasAllRows = true;
        bool areLeasesUnknown =
            false; ///< KeyPair::Sort::Ended stands for leases whose times the source lacks
    };

    explicit CopyModel(QObject *parent);
    ~CopyModel() override;

    /// The arguments are those of a Survey. Call it on a worker.
    [[nodiscard]] static Keys listKeys(const QList<SharedPair> &rows, const QByteArrayList &sameNames,
                                       const QByteArray &prefix);
    /// `keys` may be null. The user's checks stay until forgetChecks(). A check that the user has set
    /// is dropped if the key's standing has changed, for example to a conflict.
    void setPreview(Keys keys, const Facts &facts);
    void forgetChecks() { m_byHand.clear(); }
    /// Another choice for existing keys checks or unchecks them anew.
    void setOptions(const CopyChoices &options);
    void setFormats(const std::array<FormatRules, 2> &formats);
    /// The options, with the keys whose checks deviate from them.
    [[nodiscard]] CopyChoices choices() const;

    [[nodiscard]] bool isLocked() const override { return !m_facts.hasAllRows; }
    [[nodiscard]] QByteArray nameOf(size_t item) const override { return keyOf(item).name.toByteArray(); }
    [[nodiscard]] ListCell changeOf(size_t item) const override;
    [[nodiscard]] std::function<ReviewItem(size_t)> reviewItems() const override;

private:
    [[nodiscard]] const Key &keyOf(size_t item) const { return m_listing->keys[item]; }
    [[nodiscard]] State initialState(const Key &key) const;
    [[nodiscard]] QString whySkipped(const KeyPair &pair) const;
    [[nodiscard]] QString expiryChangeText(const KeyPair &pair) const;

    Keys m_listing;
    Facts m_facts;
    CopyChoices m_options;
    std::array<FormatRules, 2> m_formats;
    QHash<QByteArray, std::optional<KeyPair::Standing>>
        m_byHand; // what a key was checked as; empty = unchecked
};

} // namespace etcdscope
