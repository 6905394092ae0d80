// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportrun.h"
#include "ui/transfer/transferpage.h"
#include "ui/workspace/transferrequest.h"

class QComboBox;
class QLabel;

namespace etcdscope {

class NoteLine;
class OpenPlaces;
class Workspace;

/// Writes keys of this session to a file.
class ExportPage final : public TransferPage
{
    Q_OBJECT

public:
    ExportPage(OpenPlaces &places, Workspace &workspace);

    /// Does nothing while an export runs.
    void present(const TransferRequest &request);

private:
    void askForFile();
    void start(const QString &path);
    void finish(const ExportRun &run);
    void refresh();

    PlaceForm *m_source;
    QComboBox *m_format;
    NoteLine *m_searchNote;
    QLabel *m_about;
    QPushButton *m_export;
    TransferRequest m_request; // for its search
    QString m_path;
};

} // namespace etcdscope
