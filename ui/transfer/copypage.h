// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/copyrun.h"
#include "ui/transfer/copymodel.h"
#include "ui/transfer/copypreview.h"
#include "ui/transfer/currentcopy.h"
#include "ui/transfer/surveypage.h"

#include <QTimer>

#include <memory>

namespace etcdscope {

class CopyOptions;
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

    /// Takes a CopyHereRequest, PasteRequest, ImportRequest or RestoreKeysRequest. Does nothing while a copy
    /// is unfinished.
    void present(const TransferRequest &request, const KeySpace &to);
    /// After present(): opens the form of the target if it needs a prefix. That is so for a folder of files,
    /// and for keys that would be copied onto themselves.
    void askForWhatIsMissing();
    /// Offers to resume a copy that an earlier session has left.
    void takeLeftOver(KeySpace &to, std::unique_ptr<CopyRun> run);
    /// The copy that is not finished; null = none.
    [[nodiscard]] const CopyRun *unfinished() const { return m_current.run(); }

signals:
    /// The receiver takes the sheet and shows it. It is cancelled() when it has done its work.
    void sheetMade(etcdscope::Sheet *sheet);
    /// See Workspace::snapshotRequested().
    void snapshotRequested(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// Paste and Move come from a PasteRequest, and last until the user changes the source.
    enum class Purpose { Copy, Paste, Move };

    void connectPreview();
    void connectCurrentCopy();
    [[nodiscard]] QWidget *makeSourceButtons();
    [[nodiscard]] QString problem() const override;
    [[nodiscard]] QString effect() const;
    void presentCopy(const TransferSource &source, const KeySpace &to, const QByteArray &newPrefix);
    void presentImport(const ImportRequest &request, const KeySpace &to);
    void noteChangedSides();
    void previewIfReady();
    void preview();
    void refresh() override;
    void applyFormats() override;
    [[nodiscard]] bool needsSource() const;
    void showEmptyText();
    void showRows(const CopyModel::Keys &keys);
    void applyChecks();
    void showNotes();
    void updateButtons();
    void surveyEnded(const Survey &ended) override;
    void followIgnoredChecks(const Survey &ended);
    void offerAnswers(const TransferFailure &failure);
    [[nodiscard]] bool needsQuestion() const;
    void ask();

    // Importing the text of the clipboard.
    void enablePasting();
    void importClipboard();
    void importText(const QByteArray &text);
    [[nodiscard]] bool hasPastedText() const;
    [[nodiscard]] bool sharesPrefix() const override { return !hasPastedText(); }

    // Starting and resuming a copy.
    [[nodiscard]] CopyJob plannedJob() const;
    void start(bool isConfirmed);
    void showJob(const CopyJob &job, const KeySpace &to);
    void adopt(KeySpace &to, std::unique_ptr<CopyRun> run);
    void resume();
    void showFinishedCopy(const CopyRun &run);
    [[nodiscard]] KeySpace *sourceOf(const CopyJob &job) const;

    // Restoring from a snapshot.
    void presentRestore(const TransferSource &wanted, const KeySpace &to);
    void askForSnapshot();
    void takeOpenedSnapshot();
    [[nodiscard]] bool hasQueryForSnapshot() const;
    [[nodiscard]] bool isQueryOfDestination() const override;
    void showQuerySide();

    CopyModel *m_model;
    CopyOptions *m_options;
    NoteLine *m_querySide;
    NoteLine *m_effect;
    NoteLine *m_truncated;
    NoteLine *m_warning;
    ProblemList *m_problems;
    QWidget *m_sourceButtons = nullptr;
    QPushButton *m_previewButton;
    QPushButton *m_copy;
    CurrentCopy m_current;
    CopyPreview m_preview;
    QTimer m_previewDelay;
    bool m_needsPreview = false;
    bool m_prefersDestination = false; // as the side for a query, if the source is a snapshot
    bool m_awaitsSnapshot = false;
    Purpose m_purpose = Purpose::Copy;
};

} // namespace etcdscope
