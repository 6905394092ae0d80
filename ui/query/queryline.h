// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/query.h"
#include "core/query/querytally.h"

#include <QHash>
#include <QString>
#include <QStringList>
#include <QWidget>

#include <optional>

class QLabel;

namespace etcdscope {

/// The line below a QueryField: how the query was understood or what is wrong with it, what was searched,
/// what could not be, and fields that no value has. It wraps, and is hidden while it has nothing to say.
class QueryLine final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryLine)

public:
    struct Facts
    {
        Query query = {};
        std::optional<QueryTally> tally = {}; ///< std::nullopt = nothing was searched yet
        bool isComplete = true;               ///< else no field is called missing
        QString count = {};                   ///< stands first, in bold: "16 keys"
        QString scope = {};                   ///< sentences of the caller: "Searched 412 values at r 57."
        /// The link that leads to the same text as plain text: "3 names contain this text". Empty = none.
        QString asText = {};
        QString warning = {}; ///< sentences of the caller on what could not be searched, and why
        /// `scope` tells of encrypted values. The line offers to decrypt them, as it does for a tally.
        bool skipsEncrypted = false;
        QString meaning = {}; ///< for a caller that searches more than keys; empty = queryMeaning()
    };

    explicit QueryLine(QWidget *parent = nullptr);

    void setFacts(const Facts &facts);
    [[nodiscard]] QString text() const; ///< all that it says, as plain text

signals:
    /// The user has followed a link to this query: the plain text, that of a hint, or word by word.
    void queryProposed(const etcdscope::QueryText &text);

protected:
    void changeEvent(QEvent *event) override;

private:
    void rewrite();
    [[nodiscard]] QString openingMarkup() const;
    [[nodiscard]] QStringList tallyMarkup(const QueryTally &tally);
    [[nodiscard]] QString linkMarkup(const QString &name, const QString &words, const QueryText &target);

    Facts m_facts;
    QLabel *m_label;
    QString m_markup;
    QString m_news; // the markup without the scope
    QHash<QString, QueryText> m_links;
};

} // namespace etcdscope
