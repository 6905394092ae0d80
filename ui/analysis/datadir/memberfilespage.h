// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QWidget>

#include <memory>

class QAction;

namespace etcdscope {

class ActionRegistry;
class FrameRow;
class ListAndPage;
class MemberCards;
class OpenTabs;
class OutcomeMatching;
class RequestList;
class RequestPane;
class Session;
struct MemberFiles;

/// The first page under Cluster in a data directory's tab. It shows what is wrong with the files, what data
/// can be recovered, and the requests in the WAL.
class MemberFilesPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberFilesPage)

public:
    /// Actions that the Cluster workspace owns and this page borrows.
    struct Actions
    {
        QAction *whatToDo = nullptr;
        QAction *saveReport = nullptr;
        QAction *saveSnapshot = nullptr;
        QList<QAction *> more = {}; ///< for the More menu in the page's header
    };

    /// `session` is that of a data directory. It and `registry` must outlive the page.
    MemberFilesPage(OpenTabs &openTabs, Session &session, OutcomeMatching &matching, ActionRegistry &registry,
                    const Actions &actions, QWidget *parent);

    void showRow(qsizetype row);

signals:
    void messageRequested(const QString &text);

protected:
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] FrameRow *buildHead(const Actions &actions);
    [[nodiscard]] QWidget *buildIdentity();
    void showList();
    void showRevision(qint64 revision);

    const std::shared_ptr<const MemberFiles> m_files;
    MemberCards *m_cards = nullptr;
    RequestList *m_list = nullptr;
    RequestPane *m_pane = nullptr;
    ListAndPage *m_parts = nullptr;
};

} // namespace etcdscope
