// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/net/endpointset.h"
#include "core/profiles/profileimport.h"
#include "ui/window/startcard.h"

#include <QList>
#include <QPointer>
#include <QString>
#include <QStringList>
#include <QUrl>

#include <functional>

class QPushButton;

namespace etcdscope {

class ConnectionsPage;
class FilterField;

/// One field for a search in the list, addresses, a link or an etcdctl line. Enter opens the selected row if
/// there is one, and else the text. The note says which. The button always opens the text. A text with a
/// password is covered like a password. No command is run, and nobody is contacted.
class ConnectCard final : public StartCard
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectCard)

public:
    explicit ConnectCard(QWidget *parent);

    /// The field filters this list from now on.
    void setList(ConnectionsPage *list);
    /// Gives the focus to the field, so that typing replaces its text.
    void focusField();

signals:
    /// For `older`, see SessionSettings::olderEndpoints.
    void addressEntered(const etcdscope::EndpointSet &endpoints, const QList<QUrl> &older);
    /// The text of a valid link.
    void linkEntered(const QString &link);
    /// `read` has endpoints or an SRV domain.
    void commandEntered(const etcdscope::ProfileImport &read);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void understand();
    void present(const QString &typed, const QStringList &listed, const ProfileImport &read);
    void readAddresses(const QStringList &texts);
    void readLink(const QString &text);
    void readCommand(ProfileImport read);
    void cover(const QString &text, const QString &password);
    void offer(const QString &note, std::function<void()> submit);
    void refuse(const QString &why);
    void filterList(const QString &typed, const QStringList &listed);
    void showNote();

    FilterField *m_field;
    QPushButton *m_connect;
    QPointer<ConnectionsPage> m_list;
    QString m_note;                 // about the text
    std::function<void()> m_submit; // empty = the text cannot be opened
    QString m_password;             // that was seen in the text
    Call<void> m_parsing;
};

} // namespace etcdscope
