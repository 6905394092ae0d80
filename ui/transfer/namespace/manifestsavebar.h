// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/kubernetes/namespaceplan.h"

#include <QBitArray>
#include <QString>
#include <QWidget>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace etcdscope {

class MessageBar;
class NoteLine;
class OpenTabs;

/// The command that applies a file of manifests. Empty if the chosen shell cannot give this file to kubectl.
[[nodiscard]] QString kubectlApplyCommand(const QString &path, bool isServerSide, bool isForHelm = false);

/// The row below the list and the preview, with the kubectl command, warnings about the file, and the Save
/// button. The file is generated and written atomically on a worker, and only its owner can read it.
class ManifestSaveBar final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ManifestSaveBar)

public:
    /// How many objects are needed but cannot be restored.
    struct Missing
    {
        qsizetype withoutKey = 0; ///< encrypted, and the key to decrypt them is missing
        qsizetype others = 0;
    };

    /// `message` shows the outcome of saving, and is borrowed.
    ManifestSaveBar(OpenTabs &openTabs, MessageBar &message, QWidget *parent);
    ~ManifestSaveBar() override;

    /// A null `plan` means that there is nothing to save.
    void setFile(const SharedPlan &plan, const QBitArray &ticked, Missing missing);
    /// Updates the warning and the kubectl command for the content of `file`, such as its Secrets and CRDs.
    void showFileFacts(const ManifestFile &file);
    void setNarrow(bool isNarrow);

private:
    void openSaveDialog();
    void save(const QString &path, const SharedPlan &plan, const QBitArray &ticked, Missing missing);
    void refresh();
    [[nodiscard]] QString proposedName() const;
    [[nodiscard]] static QString missingText(Missing missing);

    OpenTabs &m_openTabs;
    MessageBar &m_message;
    QBoxLayout *m_halves;
    QBoxLayout *m_saveParts;
    QLabel *m_howTo;
    QLineEdit *m_command;
    QPushButton *m_copy;
    NoteLine *m_warning;
    QPushButton *m_save;

    SharedPlan m_plan;
    QBitArray m_ticked;
    Missing m_missing;
    qsizetype m_secrets = 0;
    bool m_hasDefinitions = false;
    bool m_needsServerSide = false;
    bool m_hasHelmObjects = false;
    QString m_savedPath; // where the file was saved; cleared when the checked objects change
    QString m_folder;
    Call<void> m_saving;
};

} // namespace etcdscope
