// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/draft.h"
#include "core/store/keystore.h"
#include "core/values/encoding.h"

#include <QHash>
#include <QWidget>

namespace etcdscope {

class ThreeSides;

/// Keeps mine and theirs in sight while a person merges them in the editor: until the edit is saved or put
/// aside, or the person closes this. Owned by the page of the key; hidden while nothing is being merged.
class MergePanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MergePanel)

public:
    /// The features are of the store of the keys.
    explicit MergePanel(const StoreFeatures &features, QWidget *parent = nullptr);

    /// The person merges `mine`, as it was until now, with `theirs`.
    void begin(const Draft &mine, const Entry &theirs, const Encoding &encoding);
    /// Another key is open, or its edit came or went.
    void follow(const QByteArray &key, bool isEdited);

private:
    struct Merging
    {
        Draft mine;
        Entry theirs;
        Encoding encoding;
    };

    ThreeSides *m_sides;
    QHash<QByteArray, Merging> m_merging; // by key
    QByteArray m_shown;
};

} // namespace etcdscope
