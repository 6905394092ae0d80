// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/query/querytally.h"
#include "core/query/querytext.h"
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

/// The rows of a form that narrow a source by a query: the field, how plain text is searched, and what was
/// searched and skipped.
class QueryRows final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryRows)

public:
    /// Adds the rows to `form`. Their object names are `name` + "Query", "QueryOptions" and "QueryLine".
    QueryRows(const QString &name, FormLayout &form, QWidget *parent);
    ~QueryRows() override;

    /// Adds the star. `preferences` is borrowed.
    void keepQueriesIn(Preferences &preferences);
    /// The line says this sentence whenever there is a query.
    void setRemark(const QString &remark) { m_remark = remark; }

    [[nodiscard]] const Query &query() const;
    void setQuery(const QueryText &text);
    /// Why no action can take the query, as a sentence; empty when it can.
    [[nodiscard]] QString problem() const;
    /// Says what a whole reading has searched and skipped; std::nullopt = there is none. If nothing has
    /// matched, the text may be read in another way afterwards: changed() and entered() follow.
    void showTally(const std::optional<QueryTally> &tally);

    /// Completes with the fields of the first values of this source. `keys` is as for KeySource::open().
    void sample(SourceChoice choice, KeySpace *keys);
    /// The source is another one now.
    void forgetSample();

signals:
    void changed();
    /// Enter in the field, a saved query was chosen, or the text is read in another way.
    void entered();
    /// Answer with sample().
    void sampleWanted();

protected:
    /// Escape goes to the page and leaves the text. An empty field would mean all keys.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void takeQuery();
    void showOptions();
    void changeOptions();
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
