// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/typedrevision.h"

#include <QByteArrayList>
#include <QList>
#include <QObject>

class QComboBox;
class QLabel;
class QLineEdit;
class QWidget;

namespace etcdscope {

class CutLabel;
class FrameRow;
class MessageBar;
class NamespaceReader;

/// The two rows in which the user says what is to be restored. They tell their reader, and follow it.
class NamespaceChoice final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NamespaceChoice)

public:
    /// `reader` and `message` are borrowed. `page` owns the choice, and gives each row a place.
    NamespaceChoice(NamespaceReader &reader, bool isLive, MessageBar &message, QWidget *page);

    /// The prefix and the revision. A snapshot with one cluster needs neither, so the row hides itself there.
    [[nodiscard]] FrameRow *sourceRow() const { return m_sourceRow; }
    /// The namespace, what has become of it, and the count.
    [[nodiscard]] FrameRow *nameRow() const { return m_nameRow; }
    [[nodiscard]] QWidget *firstField() const;

    /// As clustersOf() returns them.
    void setClusters(const QList<QByteArrayList> &clusters);
    /// Shows nothing if `all` is 0.
    void setCount(qsizetype ticked, qsizetype all);

signals:
    void snapshotWanted();

private:
    void buildSourceRow();
    void buildNameRow();
    void takeRevision();
    void follow();
    void fillNames();

    NamespaceReader &m_reader;
    const bool m_isLive;
    MessageBar &m_message;
    QWidget *m_page;
    FrameRow *m_sourceRow = nullptr;
    FrameRow *m_nameRow = nullptr;
    CutLabel *m_hint = nullptr;
    QLabel *m_prefixLabel = nullptr;
    QComboBox *m_prefix;
    QLineEdit *m_revision;
    QComboBox *m_name;
    CutLabel *m_fate;
    QLabel *m_count;
    TypedRevision m_typed; // what was last taken from m_revision
    QList<QByteArrayList> m_clusters;
    QByteArrayList m_lostNames; // as they are in m_name
    QByteArrayList m_otherNames;
};

} // namespace etcdscope
