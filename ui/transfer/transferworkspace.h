// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"
#include "ui/workspace/workspacespec.h"

#include <memory>

class QButtonGroup;

namespace etcdscope {

class CopyPage;
class DifferencesPage;
class ExportPage;
class FrameRow;
class KeySpace;
class NamespacePage;
class OpenPlaces;
class SheetStack;
class SurveyPage;

/// Keys in and out: export, import and copy, the differences of two places, and the manifests of a Kubernetes
/// namespace. The pages are made when they are first needed.
class TransferWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TransferWorkspace)

public:
    /// The key spaces of the session are in `places` for as long as the workspace lives.
    TransferWorkspace(const TabContext &tab, std::shared_ptr<OpenPlaces> places, QWidget *parent = nullptr);
    ~TransferWorkspace() override;

    [[nodiscard]] QString title() const override { return tr("Transfer"); }
    void focusFirst() override;
    void showItem(const Destination &destination) override;
    void showJob(const Job &job) override;
    /// Asks into which key space keys shall be copied.
    bool actUnseen(const Destination &destination) override;
    /// 1 while a copy waits to be resumed.
    [[nodiscard]] qint64 badge() const override;

protected:
    void showEvent(QShowEvent *event) override;

private:
    enum Page { Export, Copy, Differences, Namespace };

    void addPlaces();
    void lookForCopy(KeySpace &keys);
    void offerNamespacePage();
    QWidget *turnTo(Page page);
    void carrySidesTo(const QWidget *page);

    const TabContext m_tab;
    const std::shared_ptr<OpenPlaces> m_places;
    FrameRow *m_head;
    QButtonGroup *m_pages;
    SheetStack *m_sheets;
    ExportPage *m_export = nullptr;
    CopyPage *m_copy = nullptr;
    DifferencesPage *m_differences = nullptr;
    const SurveyPage *m_newestSides = nullptr; // the page whose sides the other one has not taken yet
    KeySpace *m_objectKeys = nullptr;          // those of the v3 API, where Kubernetes objects may be
    NamespacePage *m_namespace = nullptr;
};

/// The entry of the rail. Its workspaces can read each other's keys, so make one for each window.
[[nodiscard]] WorkspaceSpec transferWorkspace();

} // namespace etcdscope
