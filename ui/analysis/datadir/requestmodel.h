// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/base/async/call.h"
#include "ui/analysis/datadir/requestrows.h"
#include "ui/text/datadir/requesttext.h"
#include "ui/widgets/lists/listcell.h"

#include <QAbstractTableModel>
#include <QHash>
#include <QTimer>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

class RequestOutcomes;
struct MemberFiles;

/// The requests of a write-ahead log as a table. A worker reads the rows that are asked for, and their
/// neighbours. Until then, a row has only its index and term.
class RequestModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RequestModel)

public:
    enum Column { Index, Term, Revision, User, Request, Key, Size, ColumnCount };
    static constexpr int maxCopied = 100'000;

    RequestModel(std::shared_ptr<const MemberFiles> files, QObject *parent);

    void setRows(std::shared_ptr<const RequestRows> rows);
    [[nodiscard]] const RequestRows &rows() const { return *m_rows; }
    /// The row of a transaction then shows the key that `filter` matches, instead of the first key.
    void setFilter(const RequestFilter &filter);
    void setOutcomes(std::shared_ptr<const RequestOutcomes> outcomes);

    /// ListCell::second is a note after the text. A heading or WAL fault gives the same cell in every column.
    [[nodiscard]] ListCell cell(int position, int column) const;
    /// The revision that this request made, if the tab can show it; else 0.
    [[nodiscard]] qint64 linkedRevision(int position) const;
    /// One line for each of these positions, with tabs between the columns and numbers without separators.
    [[nodiscard]] Call<QString> textOf(std::vector<int> positions);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    /// The texts in one request's table row. They never include the value of a key.
    struct Line
    {
        LoggedRequest::Kind kind = LoggedRequest::Kind::Unknown;
        QString user = {};
        QString request = {};
        RequestSubjectText subject = {};
        std::optional<qint64> size = {};
    };

    [[nodiscard]] static Line lineOf(const MemberFiles &files, qsizetype row,
                                     std::optional<QByteArrayView> data, const RequestOutcomes *outcomes,
                                     const RequestStepTest &matches);
    [[nodiscard]] static ListCell revisionCell(const MemberFiles &files, const RequestOutcomes *outcomes,
                                               qsizetype row, const Line &line);
    void readMissingRows();
    void reloadTransactions();
    void emitAllDataChanged();

    const std::shared_ptr<const MemberFiles> m_files;
    std::shared_ptr<const RequestRows> m_rows = std::make_shared<RequestRows>();
    std::shared_ptr<const RequestOutcomes> m_outcomes;
    QHash<qsizetype, Line> m_lines;      // a cache, by WAL row
    mutable std::optional<int> m_wanted; // the last position that cell() did not find in m_lines
    RequestFilter m_filter;
    QTimer *m_gathering;
    Call<void> m_reading;
};

} // namespace etcdscope
