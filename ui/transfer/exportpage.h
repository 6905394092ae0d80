// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportpreview.h"
#include "core/transfer/exportrun.h"
#include "core/transfer/folderexport.h"
#include "ui/transfer/transferpage.h"
#include "ui/workspace/transferrequest.h"

#include <memory>

class QComboBox;
class QLabel;

namespace etcdscope {

class FolderPlanView;
class GroupedList;
class NoteLine;
class OpenPlaces;
class OpenTabs;
class PlaceForm;
class Session;
struct ListCell;

/// Writes keys of this session to a file, or to a folder of files. While it is shown, it says how many keys
/// that will be, and names the first ones. It asks before it overwrites or deletes files of a folder.
class ExportPage final : public TransferPage
{
    Q_OBJECT

public:
    ExportPage(OpenTabs &openTabs, OpenPlaces &places, Session &session, QWidget *parent);

    /// Does nothing while an export runs.
    void present(const TransferSource &request);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void count();
    [[nodiscard]] bool waitsForEnter() const;
    void startPreview();
    void stopCounting();
    void showPreview();
    [[nodiscard]] ListCell cell(const QByteArray &row, int column) const;
    void askForFile();
    void start(const QString &path);
    void finish(const ExportRun &run, const ExportFormat &format);
    [[nodiscard]] bool isToFolder() const;
    [[nodiscard]] qint64 expectedKeys() const;
    void refresh();

    // The export into a folder of files.
    void compareFolder(const QString &path);
    void runFolder(FolderExport::Step step);
    void finishFolder(const FolderExport &run, FolderExport::Step step);
    void dropFolder();

    OpenTabs &m_openTabs;
    PlaceForm *m_source;
    QComboBox *m_format;
    QLabel *m_about;
    NoteLine *m_count;
    NoteLine *m_salvaged;
    GroupedList *m_names;
    FolderPlanView *m_plan;
    QWidget *m_previewParts;
    QPushButton *m_cancel;
    QPushButton *m_proceed;
    QPushButton *m_export;
    QString m_path;
    ExportPreview m_preview;
    bool m_mayReadValues = false; // for the preview, until the source changes
    QStringList m_firstNames;     // of keys or of files
    // From the comparison with a folder until it is written. While no job runs, the user is being asked.
    std::shared_ptr<FolderWriter> m_folder;
    SourceFacts m_compared;
};

} // namespace etcdscope
