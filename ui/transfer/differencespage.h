// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "ui/transfer/comparisonmodel.h"
#include "ui/transfer/placeform.h"
#include "ui/transfer/surveypage.h"

#include <array>
#include <memory>
#include <utility>

namespace etcdscope {

class ComparePage;
class IgnoreForm;
class NoteLine;
struct TransferSource;

/// Compares the keys below two prefixes, of one cluster or of two, and stages the checked ones in the target.
/// One side may be a folder of files, which is never changed. With a query, it compares the keys that match
/// on either side. Ignore rules apply to all that it shows and stages.
///
/// The form with the query is "left", and the other one "right". Swapping only exchanges
/// their roles as source and target, so it reads nothing again.
class DifferencesPage final : public SurveyPage
{
    Q_OBJECT

public:
    DifferencesPage(OpenPlaces &places, Session &session, FrameRow &head, QWidget *parent);
    ~DifferencesPage() override;

    /// The source is that of the request. The target is another connection, if one is open.
    /// Selected results of a query are compared by their names. Without a query, the whole prefix is meant.
    void present(const TransferSource &request);
    /// Compares at once if only one other place is open, and otherwise opens the form of the target.
    void compareOrChooseTarget();
    [[nodiscard]] const PlaceForm &source() const override
    {
        return m_isSwapped ? *m_destination : *m_source;
    }
    [[nodiscard]] const PlaceForm &target() const override
    {
        return m_isSwapped ? *m_source : *m_destination;
    }
    void takeSides(const SurveyPage &other) override;

protected:
    void showEvent(QShowEvent *event) override;

private:
    [[nodiscard]] bool hasFolder() const;
    /// The target's side in the survey, whose source is always the folder if there is one.
    [[nodiscard]] size_t sideOfTarget() const { return m_isSwapped == m_destination->isFolder() ? 1 : 0; }
    [[nodiscard]] bool sharesPrefix() const override { return !hasFolder(); }
    [[nodiscard]] QString problem() const override;
    [[nodiscard]] QString whyTargetIsReadOnly() const;
    [[nodiscard]] QString salvagedSides() const;

    [[nodiscard]] QWidget *makeSwapButton();
    void setSwapped(bool isSwapped);
    void showChoices();
    void compare();
    void refresh() override;
    void applyFormats() override;
    void surveyEnded(const Survey &ended) override;
    void showChangedSides() override;
    void forgetChecks();
    void showNothing(const QString &title, const QString &explanation);
    void showFilters();
    void showResult(CheckedComparison comparison);
    [[nodiscard]] std::pair<QString, QString> wordsForNoDifferences(const QString &ignored) const;
    [[nodiscard]] QString omissionsOfResult() const;
    void updatePending();
    void showPending(const PendingInTarget &pending);
    void updateButtons();
    void stageChecked();
    void editInTarget(const ComparedKey &key);
    void compareCurrent();
    void showSideBySide(bool isShown);

    IgnoreForm *m_ignore = nullptr;
    ComparisonModel *m_model;
    std::array<qint64, ComparedKey::kindCount> m_counts = {}; // also of the keys that are not listed
    NoteLine *m_omissions;
    NoteLine *m_unmatched;
    NoteLine *m_outdated;
    ComparePage *m_sideBySide = nullptr; // made when it is needed
    QPushButton *m_pick;
    QPushButton *m_compare;
    CheckedComparison m_former; // its unchecked keys stay so in the next result
    Call<void> m_preparing;     // the next result
    Call<void> m_findingPending;
    bool m_isSwapped = false;
};

} // namespace etcdscope
