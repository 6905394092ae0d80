// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "ui/text/query/keptqueries.h"

#include <QJsonObject>
#include <QPointer>
#include <QString>
#include <QToolButton>

class QMenu;

namespace etcdscope {

class Preferences;
class QueryField;

/// The star button of a QueryField. Its menu saves the query under a name, and runs, renames or removes saved
/// queries. The star is lit while the field contains a saved query.
class QueryStar final : public QToolButton
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(QueryStar)

public:
    /// `field` and `preferences` are borrowed.
    QueryStar(QueryField &field, Preferences &preferences, QWidget *parent);

signals:
    void savedQueryChosen(const etcdscope::QueryText &text);

private:
    void readSavedQueries();
    void updateIconAndToolTip();
    [[nodiscard]] QString currentName() const;
    void showQueryMenu();
    void addEditActions(QMenu &menu);
    void promptForName(const QJsonObject &query, const QString &oldName, const QString &proposal);

    QueryField &m_field;
    QPointer<Preferences> m_preferences;
    QList<KeptQuery> m_kept;
    QString m_removedName; // the name of the last removed query, for Undo
    QJsonObject m_removed;
};

} // namespace etcdscope
