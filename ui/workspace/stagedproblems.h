// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/values/validation/problem.h"

#include <QTimer>
#include <QWidget>

#include <optional>

namespace etcdscope {

class KeySpace;
class ProblemList;

/// Lists the problems that the staged values would introduce. It revalidates while visible, and has no height
/// if there are no problems.
class StagedProblems final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StagedProblems)

public:
    StagedProblems(KeySpace &keys, const QString &name, QWidget *parent);

    /// Limits the list to keys with this prefix. Checks across an app's keys still see all staged changes.
    void setPrefix(const QByteArray &prefix);
    /// Empty until the current staged changes have been validated.
    [[nodiscard]] const std::optional<ProblemReport> &report() const { return m_report; }
    /// If there is no report(), makes one even while the list is hidden. validated() follows.
    void validate();
    /// Validates again if a staged key may belong to a recognized app, whose other keys may have changed.
    void revalidateIfKnownAppAffected();

signals:
    void validated();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void invalidate();
    void start();

    KeySpace &m_keys;
    ProblemList *m_list;
    QByteArray m_prefix;
    std::optional<ProblemReport> m_report;
    qsizetype m_stageSize = 0; // the number of staged changes when the validation began
    QTimer m_soon;
    Call<ProblemReport> m_validating;
};

} // namespace etcdscope
