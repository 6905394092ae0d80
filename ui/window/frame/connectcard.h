// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/connections/profiles/profileimport.h"
#include "ui/window/frame/startcard.h"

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

/// The start page's field. It filters the connection list, and accepts addresses, a link or an etcdctl line.
/// Enter opens the selected row, or else the text; a note says which. The button always opens the text. A
/// text with a password is masked. Typing runs no command and contacts no server.
class ConnectCard final : public StartCard
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectCard)

public:
    explicit ConnectCard(QWidget *parent);

    void setList(ConnectionsPage *list);
    void focusField();
    /// Installs `filter` as an event filter of the field.
    void installFieldFilter(QObject &filter);

signals:
    /// `older` has the same hosts on port 4001, to try for the v2 API; see SessionSettings::olderEndpoints.
    void addressEntered(const etcdscope::EndpointSet &endpoints, const QList<QUrl> &older);
    void linkEntered(const QString &link);
    /// An etcdctl line was entered. `read` always has endpoints or an SRV domain.
    void commandEntered(const etcdscope::ProfileImport &read);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void parseFieldText();
    void applyParsedText(const QString &typed, const QStringList &listed, const ProfileImport &read);
    void readAddresses(const QStringList &texts);
    void readLink(const QString &text);
    void readCommand(ProfileImport read);
    void maskPassword(const QString &text, const QString &password);
    void setSubmitAction(const QString &note, std::function<void()> submit);
    void refuse(const QString &why);
    void filterList(const QString &typed, const QStringList &listed);
    void showNote();

    FilterField *m_field;
    QPushButton *m_connect;
    QPointer<ConnectionsPage> m_list;
    QString m_note;                 // describes the field's text, or says what is wrong with it
    std::function<void()> m_submit; // opens the field's text; empty if the text is invalid
    QString m_password;
    Call<void> m_parsing;
};

} // namespace etcdscope
