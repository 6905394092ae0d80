// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/fields/typedrevision.h"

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

/// The two rows of fields in which the user chooses what to restore. They pass each choice to the
/// NamespaceReader, and show its state.
class NamespaceChoice final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NamespaceChoice)

public:
    /// `reader` and `message` are borrowed. `page` owns this object, and must add both rows to its layout.
    NamespaceChoice(NamespaceReader &reader, bool isLive, MessageBar &message, QWidget *page);

    /// The row with the prefix and the revision. It hides itself for a snapshot with only one cluster.
    [[nodiscard]] FrameRow *sourceRow() const { return m_sourceRow; }
    /// The row with the namespace, its status in the live cluster, and the number of checked objects.
    [[nodiscard]] FrameRow *nameRow() const { return m_nameRow; }
    [[nodiscard]] QWidget *firstField() const;

    /// `clusters` has the key prefixes of each Kubernetes cluster, as clustersOf() returns them.
    void setClusters(const QList<QByteArrayList> &clusters);
    /// Shows nothing if `all` is 0.
    void setCount(qsizetype ticked, qsizetype all);

signals:
    void openSnapshotRequested();

private:
    void buildSourceRow();
    void buildNameRow();
    void applyTypedRevision();
    void showReaderState();
    void fillNames();

    NamespaceReader &m_reader;
    const bool m_isLive;
    MessageBar &m_message;
    QWidget *m_page;
    FrameRow *m_sourceRow = nullptr;
    FrameRow *m_nameRow = nullptr;
    CutLabel *m_hint = nullptr;
    QLabel *m_prefixLabel = nullptr;
    QLabel *m_revisionLabel = nullptr;
    QLabel *m_nameLabel = nullptr;
    QComboBox *m_prefix;
    QLineEdit *m_revision;
    QComboBox *m_name;
    CutLabel *m_fate;
    QLabel *m_count;
    TypedRevision m_typed; // the last input of m_revision that was accepted
    QList<QByteArrayList> m_clusters;
    QByteArrayList m_lostNames; // the deleted or terminating namespaces that m_name lists
    QByteArrayList m_otherNames;
};

} // namespace etcdscope
