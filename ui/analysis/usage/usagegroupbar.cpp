// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagegroupbar.h"

#include "core/analysis/usage/usagereport.h"
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/language/querysyntax.h"
#include "core/keys/query/language/querytree.h"
#include "ui/analysis/usage/usagecells.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/keys/query/catalogsample.h"
#include "ui/text/keytext.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QStringListModel>

#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

/// Returns an example segment for each level of the key names, taken from the largest keys.
QByteArrayList levelExamples(const UsageReport &report)
{
    constexpr qsizetype maxLevels = 12;
    QByteArrayList examples;
    for (const UsageRow &row : report.largestKeys) {
        const qsizetype begin = row.name.startsWith(report.separator) ? 1 : 0;
        examples += row.name.mid(begin).split(report.separator).mid(examples.size());
    }
    return examples.mid(0, maxLevels);
}

} // namespace

UsageGroupBar::UsageGroupBar(CatalogSample &sample, QWidget *parent)
    : QWidget(parent)
    , m_sample(sample)
    , m_report(std::make_shared<UsageReport>())
{
    makeField();
    connect(&sample, &CatalogSample::catalogChanged, this, [this] {
        const bool isOffering = m_field->completer()->popup()->isVisible();
        listFields();
        if (isOffering)
            m_field->completer()->complete();
    });
}

void UsageGroupBar::makeField()
{
    m_field = new QLineEdit(this);
    m_field->setObjectName(QStringLiteral("usageGroupField"));
    m_field->setAccessibleName(tr("Group by field or metadata"));
    m_field->setPlaceholderText(m_field->accessibleName());
    m_fields = new QStringListModel(this);
    auto *const completer = new QCompleter(m_fields, m_field);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    m_field->setCompleter(completer);
    m_field->installEventFilter(this);
    m_fieldNote = new CutLabel(this);
    m_fieldNote->setObjectName(QStringLiteral("usageGroupNote"));
    QHBoxLayout *const row = newRow(this, styleSpacing);
    row->addWidget(m_field, 2);
    row->addWidget(m_fieldNote, 3);
    hide();
    connect(m_field, &QLineEdit::returnPressed, this, &UsageGroupBar::groupByTypedField);
    connect(m_field, &QLineEdit::textEdited, m_fieldNote, &QLabel::clear);
    connect(completer, qOverload<const QString &>(&QCompleter::activated), this, [this](const QString &text) {
        m_field->setText(text);
        groupByTypedField();
    });
}

void UsageGroupBar::setGrouping(const UsageGrouping &grouping)
{
    m_grouping = grouping;
    const bool isTyped = grouping.kind == UsageGrouping::Kind::Subject;
    m_fieldNote->clear();
    setVisible(isTyped);
    if (isTyped)
        m_field->setText(grouping.subject.text());
    emit fieldVisibilityChanged();
}

void UsageGroupBar::setReport(std::shared_ptr<const UsageReport> report)
{
    m_report = std::move(report);
}

void UsageGroupBar::choose(const UsageGrouping &grouping)
{
    setGrouping(grouping);
    emit groupingChosen();
}

void UsageGroupBar::fillMenu(QMenu &menu)
{
    using enum UsageGrouping::Kind;
    for (const auto &[kind, name] : {std::pair{Folder, "usageByFolder"},
                                     {ObjectKind, "usageByKind"},
                                     {Namespace, "usageByNamespace"},
                                     {Writer, "usageByWriter"}}) {
        const UsageGrouping grouping{.kind = kind};
        if (kind != Folder && kind != m_grouping.kind && !m_report->isKubernetes)
            continue;
        QAction *const choice = addChoice(menu, UsageCells::title(UsageColumn::Name, grouping),
                                          kind == m_grouping.kind, [this, grouping] { choose(grouping); });
        choice->setObjectName(QLatin1String(name));
        if (kind != Writer)
            continue;
        choice->setEnabled(m_report->hasManagers);
        choice->setToolTip(
            plainToolTip(m_report->hasManagers
                             ? tr("The newest manager in the managedFields of an object")
                             : tr("etcd does not record writers, and no object here has managedFields.")));
    }
    menu.setToolTipsVisible(true);
    menu.addSeparator();
    int level = 0;
    for (const QByteArray &example : levelExamples(*m_report)) {
        const UsageGrouping grouping{.kind = UsageGrouping::Kind::Level, .level = ++level};
        addChoice(menu, tr("Level %1, such as “%2”").arg(QString::number(level), shortName(example)),
                  grouping == m_grouping, [this, grouping] { choose(grouping); });
    }
    menu.addSeparator();
    addChoice(menu, tr("Field or Metadata…"), m_grouping.kind == UsageGrouping::Kind::Subject, [this] {
        show();
        emit fieldVisibilityChanged();
        m_field->setFocus(Qt::OtherFocusReason);
        m_field->selectAll();
        listFields();
        m_field->completer()->setCompletionPrefix({});
        // Open the popup later: it is placed at the field, which has no geometry until the layout has run.
        QMetaObject::invokeMethod(
            this, [this] { m_field->completer()->complete(); }, Qt::QueuedConnection);
    });
}

void UsageGroupBar::listFields()
{
    m_sample.sampleValuesOnce();
    QStringList names;
    for (const FieldCatalog::Field &field : m_sample.catalog().fieldsBelow({})) {
        if (!field.hasFields)
            names += QuerySubject{.path = field.path}.text();
    }
    names += querysyntax::factNames();
    if (names != m_fields->stringList())
        m_fields->setStringList(names);
    QAbstractItemView *const list = m_field->completer()->popup();
    list->setObjectName(QStringLiteral("usageGroupFields"));
    list->setAccessibleName(m_field->accessibleName());
}

void UsageGroupBar::groupByTypedField()
{
    const QString typed = m_field->text().trimmed();
    const std::optional<QuerySubject> subject = QuerySubject::read(typed);
    if (!subject) {
        m_fieldNote->setText(tr("Type a field such as metadata.name, or key metadata such as @lease."));
        return announce(*m_fieldNote, m_fieldNote->text());
    }
    choose({.kind = UsageGrouping::Kind::Subject, .subject = *subject});
    const FieldCatalog &catalog = m_sample.catalog();
    if (subject->kind != QuerySubject::Kind::Field || catalog.find(subject->path).count > 0)
        return;
    QStringList proposals;
    for (const auto &path : catalog.similarPaths(subject->path))
        proposals += QuerySubject{.path = path}.text();
    if (!proposals.isEmpty())
        m_fieldNote->setText(didYouMeanSentence(proposals));
}

bool UsageGroupBar::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::FocusIn)
        listFields();
    if (event->type() != QEvent::KeyPress || static_cast<QKeyEvent *>(event)->key() != Qt::Key_Escape)
        return false;
    emit escapePressed();
    setGrouping(m_grouping);
    return true;
}

} // namespace etcdscope
