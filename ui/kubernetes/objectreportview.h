// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/objectreport.h"
#include "core/store/api.h"
#include "ui/kubernetes/objectadvice.h"

#include <QByteArray>
#include <QHash>
#include <QString>
#include <QWidget>

#include <functional>

class QKeyEvent;

namespace etcdscope {

class AdvicePage;
class GroupedList;
class ListAndPage;

/// Lists the rows of an ObjectReport on the left, the worst first, and shows the selected row's advice on the
/// right. It opens keys through the enclosing Workspace.
class ObjectReportView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ObjectReportView)

public:
    ObjectReportView(Api api, QWidget *parent);

    /// Keeps the selection if that row still exists, and otherwise selects the first.
    void setReport(const ObjectReport &report, ObjectAdvice::Scope scope);
    [[nodiscard]] bool isEmpty() const { return m_rows.isEmpty(); }
    void focusList();

signals:
    void encryptionFileRequested(); ///< the user wants to choose an EncryptionConfiguration
    void messageRequested(const QString &text);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void open(const QByteArray &key, bool wantsHistory = false);
    [[nodiscard]] ObjectAdvice adviceOf(const QByteArray &row) const;

    const Api m_api;
    ObjectReport m_report;
    QHash<QByteArray, std::function<ObjectAdvice()>> m_rows; // the functions refer into m_report
    GroupedList *m_list = nullptr;
    AdvicePage *m_page = nullptr;
    ListAndPage *m_parts = nullptr;
};

} // namespace etcdscope
