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

class DifferenceModel;
class DifferenceView;
class DropDown;
class FilterField;
class FrameRow;
class PlaceForm;
class Session;

/// A page with two sides, which it compares on request. A change of either side forgets the result. After a
/// write of this program on either side, the page compares again. All such pages have one layout: the sides
/// and the options in the workspace's head, the list of differing keys, and Stage as the last button.
class SurveyPage : public TransferPage
{
    Q_OBJECT

public:
    [[nodiscard]] virtual const PlaceForm &source() const { return *m_source; }
    [[nodiscard]] virtual const PlaceForm &target() const { return *m_destination; }
    /// Shows the sides of `other`, in the same direction. Its target must be one that this page offers.
    virtual void takeSides(const SurveyPage &other);

signals:
    /// A side or the direction has changed.
    void sidesChanged();

protected:
    struct Parts
    {
        std::array<DropDown *, 2> sides = {}; ///< their parent is m_bar, like that of the next two
        QWidget *swap = nullptr;              ///< may be null
        DropDown *options = nullptr;
        QList<MessageBar *> notices = {};
        QList<QWidget *> notes = {};
        QPushButton *start = nullptr; ///< F5 presses it
    };

    /// While the page is shown, m_bar stands in `head`, after the first part. In a narrow window, the
    /// two sides get a row of their own.
    SurveyPage(const QString &name, OpenPlaces &places, FrameRow &head, QWidget *parent);
    ~SurveyPage() override;

    /// Makes m_view and m_stage. Add the other buttons first.
    void layOut(DifferenceModel &model, const Parts &parts);
    /// Shows the sides on their buttons. With `isSwapped`, the second form is the source.
    void showSides(bool isSwapped);
    /// A side's name, short enough for a button. Within one connection, it is the prefix or the revision.
    [[nodiscard]] QString shortTitle(const PlaceForm &side) const;
    /// Labels the list and the Stage button for this target.
    void showTarget(const PlaceForm &target, qint64 checkedKeys);
    void closeForms();

    /// Takes both forms. The prefix of the second follows that of the first, until the user types one.
    /// Queries are kept with the connection of `session`.
    void connectSides(PlaceForm *source, PlaceForm *destination, Session &session);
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
    [[nodiscard]] Survey *survey() { return m_isSurveyed ? m_survey.get() : nullptr; }
    /// Shows the survey, or that there is none.
    virtual void refresh() = 0;
    /// A survey has finished or failed, and refresh() has shown it. It must not be forgotten in here.
    virtual void surveyEnded(const Survey & /*ended*/) {}
    /// Whether a key with the prefix has changed on this side of survey() since it began; 0 = its source.
    [[nodiscard]] bool hasSideChanged(size_t side) const;
    /// hasSideChanged() has become true for a side.
    virtual void showChangedSides() {}
    /// formats() have changed.
    virtual void applyFormats() = 0;
    /// Makes the changes on a worker, stages them, and leads to them. If `remaining` says what is left to do,
    /// the page stays and shows that.
    void stage(const Place &place, const std::function<StagedChanges()> &changes,
               const QString &remaining = {});
    /// Of the survey's source and destination. A file is masked like the cluster on the other side.
    [[nodiscard]] const std::array<FormatRules, 2> &formats() const { return m_formats; }

    void stop() override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

    OpenPlaces &m_places;
    PlaceForm *m_source = nullptr;
    PlaceForm *m_destination = nullptr;
    QWidget *m_bar;
    Parts m_parts;
    QWidget *m_body = nullptr; ///< the list with the notices and notes
    DifferenceView *m_view = nullptr;
    QPushButton *m_stage = nullptr;

private:
    [[nodiscard]] FrameRow *makeFilterRow(DifferenceModel &model);
    void watchSide(size_t side, const PlaceForm &form);
    void nameStageButton();
    void noteWrite();
    void takeSurvey();
    void rememberEqualFolder();

    FrameRow &m_head;
    QWidget *m_sides; ///< the two sides, in m_bar or in m_ownRow
    FrameRow *m_ownRow;
    FilterField *m_filter = nullptr;
    QString m_targetTitle;
    int m_checkedKeys = 0;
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
