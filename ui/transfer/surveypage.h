// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/survey.h"
#include "ui/transfer/openplaces.h"
#include "ui/transfer/transferpage.h"

#include <QDeadlineTimer>
#include <functional>

#include <array>
#include <memory>

namespace etcdscope {

class PairList;
class Session;

/// A page with two sides, which it compares on request. A change of either side forgets the result. After a
/// write of this program on either side, the page compares again.
class SurveyPage : public TransferPage
{
    Q_OBJECT

protected:
    SurveyPage(const QString &name, OpenPlaces &places, QWidget *parent);
    ~SurveyPage() override;

    /// Takes both forms. The prefix of the second follows that of the first, until the user types one.
    /// Queries are kept with the connection of `session`.
    void connectSides(PlaceForm *source, PlaceForm *destination, Session &session);
    /// The same for a page that has the forms in its card, and m_list below it.
    void setSides(PlaceForm *source, PlaceForm *destination, Session &session);
    /// Whether the query is applied to the second side, and so chooses the keys of the first.
    [[nodiscard]] virtual bool isQueryOfDestination() const { return false; }
    /// Whether the second prefix follows the first at present.
    [[nodiscard]] virtual bool sharesPrefix() const { return true; }
    /// Why the sides cannot be compared; empty when they can.
    [[nodiscard]] virtual QString problem() const;
    /// Of the values that are copied from this side.
    [[nodiscard]] static ValueOrigin originOf(const PlaceForm &side);
    /// Does nothing if there is a problem(). A folder is the survey's source, whichever form has it.
    /// For `unchangedSince`, see Mapping. With Extent::Source, the values are validated too.
    void startSurvey(Survey::Extent extent, Position unchangedSince = {});
    void forgetSurvey();
    /// Null unless one has finished.
    [[nodiscard]] const Survey *survey() const { return m_isSurveyed ? m_survey.get() : nullptr; }
    /// Shows the survey, or that there is none.
    virtual void refresh() = 0;
    /// A survey has finished or failed, and refresh() has shown it. It must not be forgotten in here.
    virtual void surveyEnded(const Survey & /*ended*/) {}
    /// Whether a key with the prefix has changed on this side of survey() since it began; 0 = its source.
    [[nodiscard]] bool hasSideChanged(size_t side) const;
    /// hasSideChanged() has become true for a side.
    virtual void showChangedSides() {}
    /// formats() have changed.
    virtual void applyFormats();
    /// Makes the changes on a worker, stages them, and leads to them. If `remaining` says what is left to do,
    /// the page stays and shows that.
    void stage(const Place &place, const std::function<StagedChanges()> &changes,
               const QString &remaining = {});
    /// Of the survey's source and destination. A file is masked like the cluster on the other side.
    [[nodiscard]] const std::array<FormatRules, 2> &formats() const { return m_formats; }

    void stop() override;
    void showEvent(QShowEvent *event) override;

    OpenPlaces &m_places;
    PlaceForm *m_source = nullptr;
    PlaceForm *m_destination = nullptr;
    PairList *m_list = nullptr; ///< only after setSides()

private:
    void watchSide(size_t side, const PlaceForm &form);
    void noteWrite();
    void takeSurvey();
    void rememberEqualFolder();
    [[nodiscard]] QString summary() const;

    std::unique_ptr<Survey> m_survey;
    std::array<FormatRules, 2> m_formats;
    std::array<Position, 2> m_lastChanges = {}; // on each side of m_survey
    bool m_isSurveyed = false;
    bool m_isOutdated = false;
    QDeadlineTimer m_quickUntil; // a survey that ends later is not repeated unasked
    bool m_wasSlow = false;
    Survey::Extent m_extent = Survey::Extent::Source;
};

} // namespace etcdscope
