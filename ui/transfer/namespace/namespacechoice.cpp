// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/namespacechoice.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/transfer/namespace/namespacereader.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStandardItemModel>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

QLabel *addLabelledField(FrameRow &row, const QString &text, QWidget *field, const char *name)
{
    QLabel *const label = plainLabel(text, &row);
    label->setForegroundRole(QPalette::PlaceholderText);
    label->setBuddy(field);
    addColon(*label);
    field->setObjectName(QLatin1String(name));
    field->setAccessibleName(withoutMnemonic(text));
    row.parts().addWidget(label);
    row.parts().addWidget(field);
    return label;
}

} // namespace

NamespaceChoice::NamespaceChoice(NamespaceReader &reader, bool isLive, MessageBar &message, QWidget *page)
    : QObject(page)
    , m_reader(reader)
    , m_isLive(isLive)
    , m_message(message)
    , m_page(page)
    , m_prefix(new QComboBox(page))
    , m_revision(new QLineEdit(page))
    , m_name(new QComboBox(page))
    , m_fate(new CutLabel(page))
    , m_count(plainLabel({}, page))
{
    buildSourceRow();
    buildNameRow();
    const int labelWidth = std::max(m_revisionLabel->sizeHint().width(), m_nameLabel->sizeHint().width());
    for (QLabel *const label : {m_revisionLabel, m_nameLabel})
        label->setMinimumWidth(labelWidth); // the two fields then stand in one column
    connect(m_prefix, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_reader.start(m_clusters.value(index), m_reader.revision(), {}); });
    connect(m_revision, &QLineEdit::editingFinished, this, &NamespaceChoice::applyTypedRevision);
    connect(m_name, &QComboBox::currentIndexChanged, this,
            [this] { m_reader.chooseName(m_name->currentData().toByteArray()); });
    connect(&reader, &NamespaceReader::changed, this, &NamespaceChoice::showReaderState);
    showReaderState();
}

void NamespaceChoice::buildSourceRow()
{
    auto *const row = new FrameRow(FrameRow::Kind::Head, m_page);
    m_sourceRow = row;
    row->parts().setSpacing(8);
    m_prefixLabel = addLabelledField(*row, tr("&Prefix"), m_prefix, "namespacePrefix");
    m_prefix->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_prefix->setMinimumContentsLength(16);
    m_revisionLabel = addLabelledField(*row, tr("&Revision"), m_revision, "namespaceRevision");
    m_revision->setFont(monospaceFont());
    m_revision->setPlaceholderText(tr("latest"));
    m_revision->setFixedWidth(16 * m_revision->fontMetrics().horizontalAdvance(u'0'));
    m_hint = new CutLabel(row);
    m_hint->setObjectName(QStringLiteral("namespaceHint"));
    m_hint->setFallback({});
    m_hint->setForegroundRole(QPalette::PlaceholderText);
    row->parts().addWidget(m_hint, 1);
    if (!m_isLive)
        return;
    m_revision->setToolTip(plainToolTip(revisionFieldHint()));
    auto *const open = new QPushButton(tr("Open Snapshot…"), row);
    open->setObjectName(QStringLiteral("namespaceOpenSnapshot"));
    open->setAutoDefault(true);
    row->parts().addWidget(open);
    connect(open, &QPushButton::clicked, this, &NamespaceChoice::openSnapshotRequested);
}

void NamespaceChoice::buildNameRow()
{
    auto *const row = new FrameRow(FrameRow::Kind::Head, m_page);
    m_nameRow = row;
    row->parts().setSpacing(8);
    m_nameLabel = addLabelledField(*row, tr("&Namespace"), m_name, "namespaceName");
    m_name->setFont(boldFont(m_name->font()));
    m_name->setPlaceholderText(tr("Select…"));
    m_name->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_name->setMinimumContentsLength(16);
    m_name->setMaxVisibleItems(20);
    m_fate->setObjectName(QStringLiteral("namespaceFate"));
    m_fate->setForegroundRole(QPalette::PlaceholderText);
    m_count->setObjectName(QStringLiteral("namespaceCount"));
    row->parts().addWidget(m_fate, 1);
    row->parts().addWidget(m_count);
    row->parts().addSpacing(8);
}

QWidget *NamespaceChoice::firstField() const
{
    return m_name;
}

void NamespaceChoice::setClusters(const QList<QByteArrayList> &clusters)
{
    const QSignalBlocker quiet(m_prefix);
    m_clusters = clusters;
    m_prefix->clear();
    for (const QByteArrayList &prefixes : clusters)
        m_prefix->addItem(printable(prefixes.join(' ')));
    showReaderState();
}

void NamespaceChoice::setCount(qsizetype ticked, qsizetype all)
{
    m_count->setText(all == 0 ? QString()
                              : tr("%1 of %Ln object(s)", nullptr, int(all)).arg(formatNumber(ticked)));
}

void NamespaceChoice::applyTypedRevision()
{
    if (!m_revision->isModified() || m_reader.prefixes().isEmpty())
        return;
    const TypedRevision typed = readRevision(m_revision->text(), m_reader.keys());
    if (typed.isRefusedTime())
        return m_message.showMessage(Severity::Warning, typed.note);
    if (typed.revision == 0 && !m_revision->text().trimmed().isEmpty())
        return m_message.showMessage(
            Severity::Warning,
            tr("Enter the revision as a number or a time, or leave it empty for the latest."));
    m_revision->setModified(false);
    m_typed = typed;
    m_reader.chooseRevision(typed.revision);
}

void NamespaceChoice::showReaderState()
{
    const QSignalBlocker quiet(m_prefix);
    const bool hasSeveral = m_clusters.size() > 1;
    m_prefix->setCurrentIndex(int(m_clusters.indexOf(m_reader.prefixes())));
    m_prefix->setVisible(hasSeveral);
    m_prefixLabel->setVisible(hasSeveral);
    m_sourceRow->setVisible(m_isLive || hasSeveral || m_reader.revision() > 0 || m_revision->hasFocus());
    if (!m_revision->isModified() || !m_revision->hasFocus())
        m_revision->setText(m_reader.revision() > 0 ? QString::number(m_reader.revision()) : QString());
    if (m_isLive && m_reader.revision() == 0)
        m_hint->setText(tr("A deleted namespace needs an older revision or a snapshot."));
    else if (m_typed.isTime && m_typed.revision == m_reader.revision())
        m_hint->setText(m_typed.note);
    else
        m_hint->setText(revisionTimeText(&m_reader.keys().feed().clock(), m_reader.revision()));
    fillNames();
    const QString fates[] = {{}, tr("still in %1"), tr("terminating in %1"), tr("no longer in %1")};
    const QString &fate =
        fates[m_reader.name().isEmpty() ? 0 : int(m_reader.statusInCluster(m_reader.name()))];
    m_fate->setText(fate.isEmpty() ? fate : fate.arg(m_reader.clusterName()));
}

void NamespaceChoice::fillNames()
{
    const QSignalBlocker quiet(m_name);
    const QByteArrayList lost = m_reader.lostNamespaces();
    QByteArrayList others = m_reader.namespacesNotLost();
    const QByteArray &chosen = m_reader.name();
    if (!chosen.isEmpty() && !lost.contains(chosen) && !others.contains(chosen))
        others += chosen;
    if (lost != m_lostNames || others != m_otherNames) {
        m_lostNames = lost;
        m_otherNames = others;
        QList<QStandardItem *> items;
        for (const auto &[heading, names] :
             {std::pair(tr("No longer in %1").arg(m_reader.clusterName()), lost),
              std::pair(tr("Other namespaces"), others)}) {
            if (!lost.isEmpty() && !names.isEmpty()) {
                items += new QStandardItem(heading);
                items.last()->setEnabled(false);
            }
            for (const QByteArray &name : names) {
                items += new QStandardItem(shortName(name));
                items.last()->setData(name, Qt::UserRole);
            }
        }
        m_name->clear();
        static_cast<QStandardItemModel *>(m_name->model())->invisibleRootItem()->appendRows(items);
    }
    m_name->setCurrentIndex(chosen.isEmpty() ? -1 : m_name->findData(chosen));
}

} // namespace etcdscope
