// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/slots.h"
#include "core/apps/tables/tablecontents.h"
#include "core/base/async/call.h"

#include <QList>
#include <QMap>
#include <QObject>
#include <QPointer>

#include <deque>
#include <optional>
#include <vector>

namespace etcdscope {

class WorkKeeper;

/// Turns edits of rows into staged changes, one edit after the other. As txaioetcd does, it changes the rows
/// of a table's indexes with them. An edit is staged as a whole or not at all.
class RowStager final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowStager)

public:
    static constexpr qsizetype mostRows = 10'000; ///< in one edit

    struct Edit
    {
        enum class Kind { SetField, Create, Remove };

        Kind kind = Kind::SetField;
        TableLayout layout = {};
        std::vector<Entry> rows = {}; ///< as the person saw them; for Create, key and value
        FieldPath path = {};
        QByteArray typed = {};
        bool isText = false; ///< the kind of the column, for rows that lack the field
    };

    /// Why an edit was not staged. Without an error, `key` exists already: the new row, or a row of an index.
    struct Refusal
    {
        QByteArray key = {};
        std::optional<DecodingError> encoding = {};
        std::optional<Error> reading = {};
        bool isRenamed = false;    ///< `key` is a half of a staged renaming
        bool breaksObject = false; ///< `encoding` says why a Kubernetes API server could not read the row
        bool isPending = false;    ///< the edit does not merge with what is pending for `key`
    };

    /// `keys` is borrowed.
    explicit RowStager(KeySpace &keys);
    ~RowStager() override;

    /// staged() or refused() follows from the event loop.
    void stage(Edit edit);
    /// Passes the first row of an edit that is still being typed to WorkKeeper::setCellBackup(). If the text
    /// is no valid value, the last valid one stays.
    void backUp(Edit edit);
    void dropBackup();
    /// The number of edits that are neither staged nor refused yet.
    [[nodiscard]] int editsUnderWay() const { return int(m_edits.size()); }
    /// Samples the slots. An index whose field was found once stays known.
    void lookForIndexes(const std::function<void(const std::optional<Error> &)> &then = {});
    [[nodiscard]] QList<TableIndex> indexes() const { return m_indexes.values(); }

signals:
    void staged(qint64 rows, qint64 indexRows);
    void indexesChanged();
    void refused(const etcdscope::RowStager::Refusal &refusal, const etcdscope::RowStager::Edit &edit);

private:
    struct Plan;

    void start();
    void plan(const QList<TableIndex> &indexes);
    void check(const Plan &plan, const std::vector<Entry> &existing);
    void finish(const std::optional<Refusal> &refusal);

    KeySpace &m_keys;
    QMap<QByteArray, TableIndex> m_indexes; // by slot
    std::deque<Edit> m_edits;               // the first is under way
    QPointer<WorkKeeper> m_backupKeeper;    // null unless it has a backup from this object
    Call<void> m_backingUp;
};

} // namespace etcdscope
