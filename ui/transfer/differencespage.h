// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/transfer/surveypage.h"

#include <atomic>
#include <memory>

class QCheckBox;

namespace etcdscope {

class ComparePage;
class IgnoreForm;
class NoteLine;
class RuledComparison;
struct TransferRequest;

/// Compares the keys below two prefixes, of one cluster or of two. Values can be staged for either side.
/// One side may be a folder of files. It is never changed. On request, keys that one side lacks are deleted.
/// With a query, it compares the keys that match on either side. Ignore rules apply to all that it shows and
/// stages.
class DifferencesPage final : public SurveyPage
{
    Q_OBJECT

public:
    DifferencesPage(OpenPlaces &places, Session &session, QWidget *parent);
    ~DifferencesPage() override;

    /// The left side is that of the request. The right side is another connection, if one is open.
    /// Selected results of a query are compared by their names. Without a query, the whole prefix is meant.
    void present(const TransferRequest &request);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] bool hasFolder() const;
    [[nodiscard]] bool sharesPrefix() const override { return !hasFolder(); }
    [[nodiscard]] QString problem() const override;
    void refresh() override;
    void dropResult();
    void showResult();
    [[nodiscard]] QString salvagedSides() const;
    void offerStaging();
    void stageFor(const PlaceForm &side);
    void compareCurrent();
    void showSideBySide(bool isShown);

    QCheckBox *m_deletes;
    NoteLine *m_salvaged;
    NoteLine *m_ignored;
    NoteLine *m_unmatched;
    IgnoreForm *m_ignore = nullptr;
    std::shared_ptr<const RuledComparison> m_result; // null until the rules have been applied to a survey
    std::shared_ptr<std::atomic<bool>> m_isDropped;  // of the work on m_result
    ComparePage *m_sideBySide = nullptr;             // made when it is needed
    QPushButton *m_open;
    QPushButton *m_toLeft;
    QPushButton *m_toRight;
    QPushButton *m_compare;
    bool m_isLow = false; // the forms leave no room for the introduction
};

} // namespace etcdscope
