// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/querytally.h"
#include "core/transfer/keysource.h"

#include <QObject>
#include <QString>

#include <memory>
#include <optional>

class QWidget;

namespace etcdscope {

class FormLayout;
class KeySpace;
class NoteLine;
class Preferences;
class Query;
class QueryField;
class QueryLine;
class ReadingLine;

/// The form rows that filter a source by a query: the query field, its search options, and a line that says
/// what was searched and skipped.
class QueryRows final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryRows)

public:
    /// Adds the rows to `form`. Their object names are `name` + "Query", "QueryOptions" and "QueryLine".
    QueryRows(const QString &name, FormLayout &form, QWidget *parent);
    ~QueryRows() override;

    /// Adds the star button for saved queries, which are stored in `preferences`. `preferences` is borrowed.
    void enableSavedQueries(Preferences &preferences);
    /// Sets a sentence that is shown below the field whenever there is a query.
    void setRemark(const QString &remark) { m_remark = remark; }

    [[nodiscard]] const Query &query() const;
    void setQuery(const QueryText &text);
    [[nodiscard]] QString problem() const;
    /// Shows how many keys a finished read has searched and skipped; std::nullopt = no such read. If nothing
    /// matched, the field may then interpret its text differently, and emit changed() and querySubmitted().
    void showTally(const std::optional<QueryTally> &tally);

    /// Reads the first values of this source, and offers their field names as completions. `keys` is as for
    /// KeySource::open().
    void loadCompletionSample(SourceChoice choice, KeySpace *keys);
    /// Discards the completions. Call this when the source changes.
    void forgetSample();

signals:
    void changed();
    /// The user has pressed Enter or chosen a saved query, or the text is now interpreted differently.
    void querySubmitted();
    /// The field needs completions. The receiver should call loadCompletionSample().
    void completionSampleRequested();

protected:
    /// Passes Escape on to the page instead of clearing the field, since an empty query selects all keys.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void applyChangedQuery();
    void showOptions();
    void toggleOrResetSearchOptions();
    void reportMatches(const QueryText &searched, bool hasMatches);
    void readSample();

    QueryField *m_field;
    ReadingLine *m_reading = nullptr;
    NoteLine *m_options;
    QueryLine *m_line;
    QString m_remark;
    std::unique_ptr<KeySource> m_sampled;
    Call<SharedPart> m_sampling;
    bool m_hasSample = false;
    bool m_hadText = false;
};

} // namespace etcdscope
