// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/visit.h"

#include <QComboBox>
#include <QString>

#include <vector>

namespace etcdscope {

class KeySpace;
class OpenTabs;
class VisitLog;

/// One end of the span that a History shows: an earlier session (a Visit), a typed revision, or a file.
struct Baseline
{
    Visit visit = {}; ///< for a typed revision, visit.time is 0; unused with a file
    QString file = {};
    QString caveat = {}; ///< says why `visit` is not exactly at the time that was typed
    QString typed = {};  ///< what the user has typed; empty if it was chosen otherwise

    [[nodiscard]] bool isEmpty() const { return visit.revision == 0 && file.isEmpty(); }
};

/// The field for From or To. It takes a typed revision or time, and lists the earlier visits. From can also
/// be a file.
class BaselineChooser final : public QComboBox
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BaselineChooser)

public:
    enum class End { From, To };

    BaselineChooser(End end, KeySpace &keys, const VisitLog *visits, OpenTabs &openTabs, QWidget *parent);

    [[nodiscard]] const Baseline &baseline() const { return m_baseline; }
    /// Returns a time with its revision, a typed revision such as "revision 48,213", or the file's name.
    [[nodiscard]] QString baselineText() const;
    /// Whether the list of earlier visits is still loading.
    [[nodiscard]] bool isLoadingVisits() const;
    /// Explains to the user why no visit is offered. For a baseline that isEmpty().
    [[nodiscard]] QString whyNoVisit() const;
    [[nodiscard]] bool hasVisit() const { return !m_visits.empty(); }
    /// While this is on, an empty baseline becomes the last visit, as soon as that is known.
    void setDefaultsToLastVisit(bool isOn);
    /// 0 = no baseline.
    void chooseRevision(qint64 revision);
    /// Shows what the user had chosen earlier.
    void choose(const Baseline &baseline);
    void openFileDialog();

signals:
    /// The user has chosen a baseline, the visits have loaded, or the cluster's history was replaced.
    void changed();
    void messageRequested(const QString &text, bool isProblem);

private:
    void updateVisits();
    void chooseTypedRevision();
    [[nodiscard]] QString nearestRevisionText(qint64 revision) const;
    void chooseItem(int item);
    [[nodiscard]] QString fieldText() const;

    const End m_end;
    KeySpace &m_keys;
    const VisitLog *const m_log;
    OpenTabs &m_openTabs;
    std::vector<Visit> m_visits;
    Baseline m_baseline;
    bool m_awaitsLastVisit = false;
};

} // namespace etcdscope
