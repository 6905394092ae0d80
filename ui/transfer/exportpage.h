// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportpreview.h"
#include "core/transfer/exportrun.h"
#include "ui/transfer/transferpage.h"
#include "ui/workspace/transferrequest.h"

class QComboBox;
class QLabel;

namespace etcdscope {

class GroupedList;
class NoteLine;
class OpenPlaces;
class Session;
struct ListCell;

/// Writes keys of this session to a file. While it is shown, it says how many keys that will be, and
/// names the first ones.
class ExportPage final : public TransferPage
{
    Q_OBJECT

public:
    ExportPage(OpenPlaces &places, Session &session, QWidget *parent);

    /// Does nothing while an export runs.
    void present(const TransferRequest &request);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void startPreview();
    void showPreview();
    [[nodiscard]] ListCell cell(const QByteArray &row, int column) const;
    void askForFile();
    void start(const QString &path);
    void finish(const ExportRun &run);
    void refresh();

    PlaceForm *m_source;
    QComboBox *m_format;
    NoteLine *m_searchNote;
    QLabel *m_about;
    NoteLine *m_count;
    GroupedList *m_names;
    QPushButton *m_export;
    TransferRequest m_request; // for its search
    QString m_path;
    ExportPreview m_preview;
};

} // namespace etcdscope
