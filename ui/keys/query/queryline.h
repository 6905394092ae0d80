// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"

#include <QHash>
#include <QString>
#include <QStringList>
#include <QWidget>

#include <optional>

class QLabel;

namespace etcdscope {

/// The summary line below a QueryField. It shows the query's interpretation or error, what was searched and
/// skipped, and the fields that no value has. It wraps, and is hidden while it is empty.
class QueryLine final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryLine)

public:
    struct Facts
    {
        Query query = {};
        std::optional<QueryTally> tally = {}; ///< std::nullopt = nothing was searched yet
        bool isComplete = true;               ///< missing fields are reported only when this is true
        QString count = {};                   ///< shown first, in bold: "16 keys"
        QString scope = {};                   ///< what was searched: "Searched 412 values at r 57."
        /// The label of a link that searches as plain text: "3 names contain this text". Empty = no link.
        QString asText = {};
        QString warning = {}; ///< says what could not be searched, and why
        /// Shows the link to decrypt values, for a caller whose `tally` does not count the encrypted ones.
        bool skipsEncrypted = false;
        QString meaning = {}; ///< replaces queryMeaning(), for a search of things other than keys
    };

    explicit QueryLine(QWidget *parent = nullptr);

    void setFacts(const Facts &facts);
    [[nodiscard]] QString text() const; ///< the whole line, as plain text

signals:
    /// The user has clicked a link that suggests another query, such as one with a corrected field name.
    void queryProposed(const etcdscope::QueryText &text);

protected:
    void changeEvent(QEvent *event) override;

private:
    void updateLabel();
    [[nodiscard]] QString openingMarkup() const;
    [[nodiscard]] QStringList tallyMarkup(const QueryTally &tally);
    [[nodiscard]] QString linkMarkup(const QString &name, const QString &words, const QueryText &target);

    Facts m_facts;
    QLabel *m_label;
    QString m_markup;
    QString m_news; // the last markup without Facts::scope, to detect other changes
    QHash<QString, QueryText> m_links;
};

} // namespace etcdscope
