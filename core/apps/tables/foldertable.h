// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/tablecontents.h"
#include "core/base/async/call.h"
#include "core/base/async/stoptoken.h"

#include <QList>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

using SharedContents = std::shared_ptr<const TableContents>;

/// A folder or a slot as a live table, with the staged changes laid over it. A worker decodes, filters and
/// sorts.
class FolderTable final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FolderTable)

public:
    /// What readAll() holds at most.
    static constexpr FolderReader::Limit most{200'000, 64 * 1024 * 1024};

    enum class Filtering {
        Done,    ///< contents() have the rows of query()
        Begun,   ///< they do not yet, but the user has hardly waited
        Slow,    ///< the user waits for them
        Stopped, ///< nothing is read or filtered until another filter or resumeFilter()
    };

    /// `keys` is borrowed.
    explicit FolderTable(KeySpace &keys);
    ~FolderTable() override;

    /// Forgets the former table and its query. Of more than 10,000 rows it reads the first 1,000.
    void open(const TableScope &scope);
    void readAll();
    void stopReading();
    void retry();
    /// While paused, nothing is read or decoded, and contents() stay as they are.
    void setPaused(bool paused);
    [[nodiscard]] bool isPaused() const { return m_isPaused; }

    [[nodiscard]] const TableQuery &query() const { return m_query; }
    void setQuery(const TableQuery &query);
    /// Whatever acts on rows has to refuse unless this is Done.
    [[nodiscard]] Filtering filtering() const;
    /// Whether contents() were made with another filter than that of query().
    [[nodiscard]] bool hasFormerFilter() const { return m_contents->query.filter != m_query.filter; }
    /// Returns false if no filter runs.
    bool stopFilter();
    void resumeFilter();
    /// Both are kept in the preferences; std::nullopt = as proposed.
    void chooseKeyType(const std::optional<KeyType> &type);
    void chooseFields(const std::optional<QList<FieldPath>> &fields);

    [[nodiscard]] const SharedContents &contents() const { return m_contents; } ///< never null
    [[nodiscard]] const TableScope &scope() const { return m_contents->layout.scope; }
    /// Whether more rows are about to come.
    [[nodiscard]] bool isReading() const { return m_isReading && !error(); }
    [[nodiscard]] bool isComplete() const { return !m_isReading && m_reader && m_reader->isComplete(); }
    /// Whether readAll() would read more.
    [[nodiscard]] bool canReadMore() const { return !isComplete() && m_limit.rows < most.rows; }
    [[nodiscard]] std::optional<Error> error() const { return m_reader ? m_reader->error() : std::nullopt; }
    /// How many rows the whole table has; 0 = unknown. A slot may have more.
    [[nodiscard]] qint64 total() const;

signals:
    void changed();

private:
    void readUpTo(const FolderReader::Limit &limit);
    void readFirst();
    void endStop();
    void schedule();
    void update();
    [[nodiscard]] TableChoices choices() const;

    KeySpace &m_keys;
    std::unique_ptr<FolderReader> m_reader;
    TableExpiryReader m_expiries;
    FolderReader::Limit m_limit;
    SharedContents m_contents;
    TableQuery m_query;
    std::vector<RangeContents> m_read; // not yet in m_contents
    StopSource m_stopSource;           // a stopped update still answers, to give its keys back to m_read
    Call<void> m_work;
    QTimer m_update;
    QTimer m_patience; // until a filter is slow
    bool m_isSlow = false;
    bool m_isStopped = false;
    bool m_isStale = false;
    bool m_isPaused = false;
    bool m_isReading = false;
};

} // namespace etcdscope
