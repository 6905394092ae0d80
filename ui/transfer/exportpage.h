// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/exportrun.h"
#include "ui/transfer/transferpage.h"
#include "ui/workspace/transferrequest.h"

#include <memory>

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
    [[nodiscard]] bool isBusy() const { return isWorking(); }

private:
    void askForFile();
    void start(const QString &path);
    void finish(const std::optional<TransferFailure> &failure);
    void refresh();
    void tick() override;
    void stop() override;

    PlaceForm *m_source;
    QComboBox *m_format;
    NoteLine *m_searchNote;
    QLabel *m_about;
    QPushButton *m_export;
    TransferRequest m_request; // for its search
    std::unique_ptr<ExportRun> m_run;
    QString m_path;
    qint64 m_total = 0;
};

} // namespace etcdscope
