// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/connectadvice.h"

#include <QWidget>

#include <functional>
#include <memory>

class QLabel;
class QPushButton;

namespace etcdscope {

class StageList;
class TestRun;

/// The test of a connection within its form: the stages, the verdict, and buttons for what may help. Until a
/// test has run, the stages are gray.
class TestSummary final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TestSummary)

public:
    explicit TestSummary(QWidget *parent);
    ~TestSummary() override;

    /// Null cancels the test, and forgets its result.
    void setRun(std::shared_ptr<TestRun> run);

signals:
    /// The user wants this change of the connection, such as no proxy.
    void fixRequested(const std::function<void(etcdscope::Profile &)> &fix);
    void certificatesRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] QPushButton *newButton(const char *name, const QString &text);
    void refresh();

    std::shared_ptr<TestRun> m_run;
    ConnectAdvice m_advice;
    StageList *m_stages;
    QLabel *m_verdict;
    QPushButton *m_fix;
    QPushButton *m_certificates;
    QPushButton *m_accept;
    QPushButton *m_details;
    QPushButton *m_copy;
};

} // namespace etcdscope
