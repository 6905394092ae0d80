// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/watcher.h"
#include "core/store/keyranges.h"
#include "ui/workspace/fields/typedrevision.h"
#include "ui/workspace/sheets/effectsheet.h"

#include <QTimer>

#include <memory>
#include <vector>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace etcdscope {

class ApiSwitch;
class Link;
class PrefixField;
class QueryField;
class Session;

/// Asks what a new watch shall report. It says which revisions are possible, and refuses the others.
class WatchSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WatchSheet)

public:
    /// Both are borrowed.
    WatchSheet(WriteTarget &target, Session &session);

    [[nodiscard]] Link &link() const;
    [[nodiscard]] Watcher::Options options() const;
    /// The range of options(), or the parts of it that the user may read. Each part needs a watch of its own.
    [[nodiscard]] KeyRanges ranges() const;
    [[nodiscard]] bool notifies() const;

private:
    enum Extent { Prefix, Single, Span };

    [[nodiscard]] ApiSwitch *addApiSwitch(Session &session);
    [[nodiscard]] QueryField *addQuery();
    void sampleFields();
    void readSpan();
    /// The first revision to report; 0 = now, or the field names none.
    [[nodiscard]] qint64 firstRevision() const;
    [[nodiscard]] Effect effect();
    [[nodiscard]] Effect effectOfStart() const;

    ApiSwitch *m_api;
    PrefixField *m_key;
    QComboBox *m_extent;
    QLineEdit *m_end;
    QueryField *m_query;
    QLineEdit *m_from;
    QComboBox *m_kinds;
    QLineEdit *m_timeout;
    QCheckBox *m_once;
    QCheckBox *m_notify;
    RevisionReader m_start;
    HistorySpan m_span;
    QString m_spanProblem;
    Call<HistorySpan> m_spanning;
    std::unique_ptr<Listing> m_sample;
    std::vector<WatchEvent> m_sampled;
    Call<void> m_cataloguing;
    QTimer m_again;
};

} // namespace etcdscope
