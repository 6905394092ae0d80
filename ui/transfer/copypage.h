// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/copyrun.h"
#include "ui/transfer/copymodel.h"
#include "ui/transfer/surveypage.h"

#include <QTimer>

#include <memory>
#include <optional>
#include <utility>

class QCheckBox;
class QComboBox;

namespace etcdscope {

class NoteLine;
class ProblemList;
class Session;
class Sheet;
struct ImportRequest;
struct TransferRequest;
struct TransferSource;

/// Imports a file, a folder or pasted text, or copies keys of any open session, into this session: preview,
/// then staging or writing, and a comparison afterwards. It has one copy at a time, and lives as long as its
/// tab.
class CopyPage final : public SurveyPage
{
    Q_OBJECT

public:
    CopyPage(OpenPlaces &places, Session &session, FrameRow &head, QWidget *parent);

    /// Does nothing while a copy is unfinished.
    void present(const TransferRequest &request, const KeySpace &to);
    /// After present(): opens the form of the target if it needs a prefix. That is so for a folder of files,
    /// and for keys that would be copied onto themselves.
    void askForWhatIsMissing();
    /// Offers to resume a copy that an earlier session has left.
    void takeLeftOver(KeySpace &to, std::unique_ptr<CopyRun> run);
    /// The copy that is not finished; null = none.
    [[nodiscard]] const CopyRun *unfinished() const { return m_run; }

signals:
    /// The receiver takes the sheet and shows it. It is cancelled() when it has done its work.
    void sheetMade(etcdscope::Sheet *sheet);
    /// See Workspace::snapshotRequested().
    void snapshotRequested(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QWidget *makeOptions();
    [[nodiscard]] QWidget *makeSourceButtons();
    [[nodiscard]] CopyChoices options() const;
    [[nodiscard]] QString problem() const override;
    [[nodiscard]] QString effect() const;
    [[nodiscard]] QString warnings() const;
    [[nodiscard]] bool hasResult() const;
    void presentCopy(const TransferSource &source, const KeySpace &to, const QByteArray &newPrefix);
    void presentImport(const ImportRequest &request, const KeySpace &to);
    void noteChangedSides();
    void previewIfReady();
    void preview();
    void refresh() override;
    void applyFormats() override;
    [[nodiscard]] bool needsSource() const;
    void showEmptyText();
    void showRows(CopyModel::Keys keys);
    void applyChecks();
    void showNotes();
    void updateButtons();
    [[nodiscard]] std::pair<QString, QString> wordsForNoRows() const;
    void surveyEnded(const Survey &ended) override;
    void followIgnoredChecks(const Survey &ended);
    void offerAnswers(const TransferFailure &failure);
    [[nodiscard]] QString question() const;
    [[nodiscard]] QString sourceName() const;
    [[nodiscard]] bool needsQuestion() const;
    void ask();

    // copypagepaste.cpp
    void enablePasting();
    void importClipboard();
    void importText(const QByteArray &text);
    [[nodiscard]] bool hasPastedText() const;
    [[nodiscard]] bool sharesPrefix() const override { return !hasPastedText(); }

    // copypagerun.cpp
    [[nodiscard]] CopyJob plannedJob() const;
    void start(bool isConfirmed);
    void showJob(const CopyJob &job, const KeySpace &to);
    void sayUnfinished(const QString &obstacle);
    void adopt(KeySpace &to, std::unique_ptr<CopyRun> run);
    void resume();
    void discard();
    void followRun();
    void addUndoButton(const CopyRun &run);
    void offerToDeleteOriginals(const CopyRun &run);
    [[nodiscard]] KeySpace *sourceOf(const CopyJob &job) const;

    // copypagerestore.cpp
    void presentRestore(const TransferSource &wanted, const KeySpace &to);
    void askForSnapshot();
    void takeOpenedSnapshot();
    [[nodiscard]] bool hasQueryForSnapshot() const;
    [[nodiscard]] bool isQueryOfDestination() const override;
    void showQuerySide();

    CopyModel *m_model;
    QComboBox *m_existing;
    QComboBox *m_expiring;
    QCheckBox *m_directories;
    NoteLine *m_querySide;
    NoteLine *m_effect;
    NoteLine *m_truncated;
    NoteLine *m_warning;
    ProblemList *m_problems;
    QWidget *m_sourceButtons = nullptr;
    QPushButton *m_preview;
    QPushButton *m_copy;
    CopyRun *m_run = nullptr;
    // For the keys that are checked now.
    CopyChoices m_choices;
    CopyTotals m_totals;
    std::optional<ProblemReport> m_report; // empty while the values are being validated
    Call<ProblemReport> m_validating;
    Call<void> m_listing;
    QTimer m_previewDelay;
    bool m_needsPreview = false;
    bool m_prefersDestination = false; // as the side for a query, if the source is a snapshot
    bool m_awaitsSnapshot = false;
    bool m_isPaste = false; // until the user changes the source
    bool m_isMove = false;  // likewise
};

} // namespace etcdscope
