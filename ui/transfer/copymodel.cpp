// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/copymodel.h"

#include "core/text/naturalorder.h"
#include "ui/transfer/transfertext.h"

#include <QStringList>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

CopyModel::CopyModel(QObject *parent)
    : DifferenceModel(parent)
{
}

CopyModel::~CopyModel()
{
    // Destroy the rows on a worker, because freeing many takes long.
    QThreadPool::globalInstance()->start([former = std::move(m_listing)] {});
}

CopyModel::Keys CopyModel::listKeys(const QList<SharedPair> &rows, const QByteArrayList &sameNames,
                                    const QByteArray &prefix)
{
    const auto listing = std::make_shared<Listing>(Listing{rows, sameNames, {}});
    std::vector<Key> &keys = listing->keys;
    keys.reserve(size_t(rows.size() + sameNames.size()));
    for (const SharedPair &row : rows) {
        const qsizetype start = row->name.size() > prefix.size() ? prefix.size() : 0;
        keys.push_back({QByteArrayView(row->name).sliced(start), row.get(), row->standing, row->sort});
    }
    for (const QByteArray &name : sameNames)
        keys.push_back({.name = name});
    const auto isBefore = [](const Key &one, const Key &other) {
        return compareNaturally(one.name, other.name) < 0;
    };
    if (!std::ranges::is_sorted(keys, isBefore))
        std::ranges::stable_sort(keys, isBefore);
    return listing;
}

DifferenceModel::State CopyModel::initialState(const Key &key) const
{
    using enum KeyPair::Standing;
    if (!key.pair)
        return {};
    const bool isNew = key.standing == New || key.standing == Unfit;
    return {.kind = isNew ? Kind::OnlyInSource : Kind::Different,
            .hasChange = key.standing != Unfit && m_options.allows(key.sort),
            .isChecked = m_options.wants(key.standing),
            .isRisky = key.standing == Conflicting && !m_options.wants(key.standing)};
}

void CopyModel::setPreview(Keys keys, const Facts &facts)
{
    for (size_t item = 0; item < states().size(); ++item) {
        const Key &key = keyOf(item);
        if (const bool isChecked = states()[item].isChecked; isChecked != m_options.wants(key.standing))
            m_byHand.insert(key.pair->name, isChecked ? std::optional(key.standing) : std::nullopt);
    }
    std::swap(m_listing, keys);
    m_facts = facts;
    std::vector<State> fresh;
    if (m_listing) {
        const auto byHand = std::exchange(m_byHand, {});
        fresh.reserve(m_listing->keys.size());
        for (const Key &key : m_listing->keys) {
            State &state = fresh.emplace_back(initialState(key));
            if (key.pair && !isLocked() && byHand.contains(key.pair->name))
                state.isChecked = byHand[key.pair->name] == key.standing;
        }
    }
    setItems(std::move(fresh));
    QThreadPool::globalInstance()->start([former = std::move(keys)] {});
}

void CopyModel::setOptions(const CopyChoices &options)
{
    const bool keepsExisting = std::exchange(m_options, options).existing == options.existing;
    std::vector<State> updated;
    for (size_t item = 0; item < states().size(); ++item) {
        State &state = updated.emplace_back(initialState(keyOf(item)));
        if (keepsExisting || state.kind != Kind::Different)
            state.isChecked = states()[item].isChecked;
    }
    updateStates(std::move(updated));
    emit reviewItemsChanged();
}

void CopyModel::setFormats(const std::array<FormatRules, 2> &formats)
{
    m_formats = formats;
    emit reviewItemsChanged();
}

CopyChoices CopyModel::choices() const
{
    CopyChoices choices = m_options;
    for (size_t item = 0; item < states().size(); ++item) {
        if (const Key &key = keyOf(item); canCheck(item) && isChosen(item) != m_options.wants(key.standing))
            choices.byHand.insert(key.pair->name, isChosen(item));
    }
    return choices;
}

/// Empty if the key can be written.
QString CopyModel::whySkipped(const KeyPair &pair) const
{
    if (pair.standing == KeyPair::Standing::Unfit)
        return tr("cannot be stored");
    if (m_options.allows(pair.sort))
        return {};
    if (pair.sort == KeyPair::Sort::Directory)
        return tr("skipped: empty directory");
    if (pair.sort == KeyPair::Sort::ExistingDirectory)
        return tr("skipped: an existing directory keeps its TTL");
    if (pair.sort != KeyPair::Sort::Ended)
        return tr("skipped: has a TTL");
    return m_facts.areLeasesUnknown ? tr("skipped: TTL unknown") : tr("skipped: lease ended");
}

/// Empty if the key neither gets nor loses a time to live.
QString CopyModel::expiryChangeText(const KeyPair &pair) const
{
    const bool keepsTime = m_options.expiring == CopyChoices::Expiring::SameTime;
    const qint64 seconds = keepsTime ? std::max<qint64>(pair.seconds, 0) : 0;
    if (pair.there && pair.thereSeconds != seconds && (pair.hasOtherExpiry || seconds == 0))
        return QStringLiteral("%1 → %2").arg(TransferText::expiry(pair.thereSeconds),
                                             TransferText::expiry(seconds));
    return seconds > 0 ? TransferText::expiry(seconds) : QString();
}

ListCell CopyModel::changeOf(size_t item) const
{
    if (!keyOf(item).pair)
        return {.text = tr("same"), .tone = Tone::Muted};
    const KeyPair &pair = *keyOf(item).pair;
    if (const QString reason = whySkipped(pair); !reason.isEmpty())
        return {.text = reason, .tone = Tone::Warning, .glyph = Glyph::Warning};
    const bool isConflict = pair.standing == KeyPair::Standing::Conflicting;
    const bool isEmptyDirectory = pair.source.kind == Entry::Kind::Directory && !pair.isTtlOwner;
    QStringList parts{isConflict ? tr("conflict") : QString(),
                      pair.there ? valueChangeText({pair.name, pair.there->value, pair.source.value,
                                                    encodingOfPair(pair, m_formats)})
                                 : tr("new"),
                      isEmptyDirectory ? tr("empty directory") : QString(), expiryChangeText(pair)};
    parts.removeAll(QString());
    const QString text = parts.join(QStringLiteral(" · "));
    if (isConflict)
        return {.text = text, .tone = Tone::Warning, .glyph = Glyph::Warning};
    return pair.there ? ListCell{.text = text, .tone = Tone::Muted}
                      : ListCell{.text = text, .tone = Tone::Added, .glyph = Glyph::Add};
}

std::function<ReviewItem(size_t)> CopyModel::reviewItems() const
{
    return [this, listing = m_listing](size_t item) {
        const KeyPair &pair = *listing->keys[item].pair;
        const QString reason = whySkipped(pair);
        return ReviewItem{.key = pair.name,
                          .before = pair.there ? std::optional(pair.there->value) : std::nullopt,
                          .after = pair.source.value,
                          .note = reason.isEmpty() ? expiryChangeText(pair) : reason,
                          .encoding = encodingOfPair(pair, m_formats)};
    };
}

} // namespace etcdscope
