// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/transferrequest.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <memory>
#include <optional>

class QSplitter;
class QStackedWidget;

namespace etcdscope {

class ApiServerPrefixes;
class EmptyView;
class EncryptionChooser;
class EncryptionKeys;
class FrameRow;
class KeySpace;
class ManifestPreview;
class ManifestSaveBar;
class MessageBar;
class NamespaceChoice;
class NamespaceReader;
class OpenPlaces;
class OpenTabs;
class PlanModel;
class PlanView;

/// The page "Restore a Namespace". It saves the objects of one Kubernetes namespace, from a snapshot or an
/// older revision, as a file of manifests for kubectl. It writes to no cluster.
class NamespacePage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NamespacePage)

public:
    /// All references are borrowed. While the page is visible and wide, it puts its EncryptionChooser at the
    /// end of the row `head`.
    NamespacePage(OpenTabs &openTabs, KeySpace &keys, const ApiServerPrefixes &prefixes, OpenPlaces &places,
                  FrameRow &head, QWidget *parent);
    ~NamespacePage() override;

    /// Shows the namespace that `request.key` belongs to, at `request.revision`.
    void showRequest(const RestoreNamespaceRequest &request);

signals:
    void snapshotRequested(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool event(QEvent *event) override;

private:
    void buildLayout();
    void updateLayout();
    void applyPrefixes();
    void reloadIfEncryptionChanged();
    void showReaderState();
    void showCheckedObjects();
    void warnOfPlan();
    void explainEmptyList();
    void explainFailure();
    void runNextStep();
    void openSnapshotDialog();
    void continueInSnapshotTab();
    [[nodiscard]] bool isLive() const;

    enum class NextStep { None, Stop, ReadAgain, OpenSnapshot };
    void showEmptyMessage(const QString &title, const QString &explanation, NextStep step = NextStep::None);

    const ApiServerPrefixes &m_apiServerPrefixes;
    KeySpace &m_keys;
    OpenPlaces &m_places;
    FrameRow &m_head;
    NamespaceReader *m_reader;
    PlanModel *m_model;
    MessageBar *m_message;
    NamespaceChoice *m_choice;
    QPointer<EncryptionChooser> m_encryption;
    QWidget *m_encryptionRow; // holds m_encryption when that does not fit into m_head
    QSplitter *m_sides;
    QStackedWidget *m_lists;
    PlanView *m_list;
    EmptyView *m_empty;
    ManifestPreview *m_preview;
    ManifestSaveBar *m_saveBar;

    // Kept here until the Kubernetes prefixes are known, and then passed to m_reader.
    std::optional<RestoreNamespaceRequest> m_request = RestoreNamespaceRequest();
    std::shared_ptr<const EncryptionKeys> m_encryptionKeys; // the keys that the plan was decrypted with
    NextStep m_nextStep = NextStep::None;
    bool m_awaitsSnapshot = false;
    QTimer m_progress;
};

} // namespace etcdscope
