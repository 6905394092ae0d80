// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/survey.h"
#include "ui/transfer/copymodel.h"

#include <QObject>
#include <QPointer>

#include <optional>

namespace etcdscope {

/// What a copy would write, worked out from a finished Survey and the user's choices: the sorted keys, their
/// totals, and the problems of their values. Sorting and validating run on workers. A new survey or new
/// choices cancel that work, and so does destroying the preview. CopyPage owns one.
///
/// Call setSurvey() and setChoices(). Call setChoices() again after keysListed(), and whenever the choices
/// change.
class CopyPreview final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CopyPreview)

public:
    CopyPreview() = default;

    /// Starts to list the keys of `survey`, which is borrowed; null = there is no preview. Call setChoices()
    /// next, because the totals and the report are still those of the previous survey.
    void setSurvey(Survey *survey);
    /// The survey, once its keys are listed; null before that.
    [[nodiscard]] const Survey *result() const { return m_listing.isActive() ? nullptr : m_survey.data(); }
    /// Whether there is a result() with a key that is not the same on both sides.
    [[nodiscard]] bool hasDifferences() const;

    /// Computes totals() and report() for these choices. If single keys were checked or unchecked, the values
    /// are validated again, and validated() follows later.
    void setChoices(const CopyChoices &choices);
    [[nodiscard]] const CopyChoices &choices() const { return m_choices; }
    /// All zero without a result().
    [[nodiscard]] const CopyTotals &totals() const { return m_totals; }
    /// Empty without a result(), and while the values are being validated.
    [[nodiscard]] const std::optional<ProblemReport> &report() const { return m_report; }

signals:
    /// result() is there now.
    void keysListed(const etcdscope::CopyModel::Keys &keys);
    /// report() is there now. Not emitted if setChoices() had it at once.
    void validated();

private:
    QPointer<Survey> m_survey;
    CopyChoices m_choices;
    CopyTotals m_totals;
    std::optional<ProblemReport> m_report;
    Call<ProblemReport> m_validating;
    Call<void> m_listing;
};

} // namespace etcdscope
