// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"

#include <QDialog>

#include <memory>

class QLabel;
class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

namespace etcdscope {

class MessageBar;
class TestRun;

/// Shows a connection test in full: for each endpoint every stage with its time, the server's certificates,
/// and for a failure the cause and what may help.
class TestDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TestDialog)

public:
    TestDialog(std::shared_ptr<TestRun> run, QWidget *parent);
    ~TestDialog() override;

    /// Returns the result in one sentence.
    [[nodiscard]] QString verdict() const;

private:
    void begin();
    void refresh();
    void showStage(QTreeWidgetItem *row, const ConnectionTest::EndpointResult &result,
                   ConnectionTest::Stage stage);
    void showChain(QTreeWidgetItem *row, const ConnectionTest::EndpointResult &result);
    void finished();

    const std::shared_ptr<TestRun> m_run;
    MessageBar *m_message;
    QTreeWidget *m_tree;
    QLabel *m_explanation;
    QPushButton *m_accept;
    QPushButton *m_again;
    QPushButton *m_close;
    std::vector<QTreeWidgetItem *> m_rows; // one for each endpoint
};

} // namespace etcdscope
