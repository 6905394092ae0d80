// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/txnrow.h"

#include "core/base/printable.h"
#include "core/edit/transactions/handtransaction.h"
#include "core/edit/writes/keyspace.h"
#include "ui/edit/transactions/txnform.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/prefixfield.h"
#include "ui/workspace/fields/typedtext.h"
#include "ui/workspace/writetarget.h"

#include <QComboBox>
#include <QFrame>
#include <QLineEdit>
#include <QLocale>
#include <QSignalBlocker>
#include <QToolButton>

namespace etcdscope {

TxnRow::TxnRow(KeySpace &keys, const QList<std::pair<QString, Kind>> &kinds, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_fields(new QHBoxLayout)
    , m_kind(addBox("txnKind", kinds.first().second == Put ? tr("Operation") : tr("Compare"), {}))
    , m_extent(addBox("txnExtent", tr("Keys"), {tr("key"), tr("prefix"), tr("range"), tr("from")}))
    , m_key(addLine(new PrefixField(QStringLiteral("txnKey"), &keys, this), "txnKey", tr("Key"), 3))
    , m_end(addLine(new QLineEdit(this), "txnEnd", tr("Range end"), 2))
    , m_relation(
          addBox("txnRelation", tr("Operator"),
                 {QStringLiteral("="), QStringLiteral("!="), QStringLiteral("<"), QStringLiteral(">")}))
    , m_operand(addLine(new QLineEdit(this), "txnOperand", tr("Value"), 2))
    , m_lease(addBox("txnLease", tr("Lease"), {tr("no lease"), tr("keep lease")}))
{
    for (const auto &[text, kind] : kinds) {
        if (keys.store().features().transactions || kind <= Absent || kind == Mod || kind == Put ||
            kind == Delete)
            m_kind->addItem(text, kind);
    }
    m_kind->setMinimumContentsLength(11);
    m_extent->setMinimumWidth(m_extent->sizeHint().width() + 8);
    m_lease->setEditable(true);
    m_lease->setMinimumWidth(m_lease->sizeHint().width() + 16);
    m_lease->setInsertPolicy(QComboBox::NoInsert);
    m_lease->setToolTip(tr("Select a lease or enter its ID"));
    auto *const remove = new QToolButton(this);
    remove->setObjectName(QStringLiteral("txnRemove"));
    remove->setIcon(glyphIcon(Glyph::Close));
    remove->setAutoRaise(true);
    remove->setAccessibleName(tr("Remove row"));
    remove->setToolTip(tr("Remove row"));
    m_fields->addStretch(0);
    m_fields->addWidget(remove);
    m_fields->setSpacing(4);
    QVBoxLayout *const layout = newColumn(this, styleSpacing);
    layout->addLayout(m_fields);
    layout->addWidget(m_key->note());
    setFirstFocus(*this, m_kind);
    connect(remove, &QToolButton::clicked, this, &TxnRow::removalRequested);
    connect(m_key, &PrefixField::changed, this, &TxnRow::changed);
    connect(this, &TxnRow::changed, this, &TxnRow::arrange);
}

TxnRow::TxnRow(KeySpace &keys, const Condition &condition, QWidget *parent)
    : TxnRow(keys,
             {{tr("value"), Value},
              {tr("exists"), Exists},
              {tr("is missing"), Absent},
              {tr("version"), Version},
              {tr("create revision"), Create},
              {keys.store().features().history ? tr("mod revision") : tr("index"), Mod},
              {tr("lease"), Lease}},
             parent)
{
    // In the order of Condition::Target.
    const Kind kind =
        std::array{Mod, Create, Version, Value, condition.number != 0 ? Exists : Absent, Lease}[size_t(
            condition.target)];
    m_relation->setCurrentIndex(int(condition.relation));
    present(kind, condition.range(),
            kind <= Absent  ? printable(condition.value)
            : kind == Lease ? leaseText(condition.number)
                            : QString::number(condition.number));
}

TxnRow::TxnRow(KeySpace &keys, const Step &step, QWidget *parent)
    : TxnRow(keys, {{tr("put"), Put}, {tr("get"), Get}, {tr("delete"), Delete}, {tr("nested"), Nested}},
             parent)
{
    if (const auto *const put = std::get_if<PutStep>(&step)) {
        m_lease->setEditText(put->lease.id != 0
                                 ? leaseText(put->lease.id)
                                 : m_lease->itemText(put->lease.kind == LeaseChoice::Kind::Keep));
        present(Put, KeyRange::single(put->key), printable(put->value));
    } else if (const auto *const read = std::get_if<ReadStep>(&step)) {
        present(Get, read->range, {});
    } else if (const auto *const removal = std::get_if<RemoveStep>(&step)) {
        present(Delete, removal->range, {});
    } else {
        present(Nested, {}, {});
        if (m_nested)
            m_nested->setTransaction(*std::get<NestedStep>(step).transaction);
    }
}

QComboBox *TxnRow::addBox(const char *name, const QString &words, const QStringList &choices)
{
    auto *const box = new QComboBox(this);
    box->setObjectName(QLatin1String(name));
    box->setAccessibleName(words);
    box->addItems(choices);
    m_fields->addWidget(box);
    connect(box, &QComboBox::currentTextChanged, this, &TxnRow::changed);
    return box;
}

template<typename Line> Line *TxnRow::addLine(Line *line, const char *name, const QString &words, int stretch)
{
    line->setObjectName(QLatin1String(name));
    line->setAccessibleName(words);
    line->setPlaceholderText(words);
    line->setToolTip(tr("Any text. Other bytes: \\x00 to \\xff. A line break is \\x0a."));
    line->setFont(monospaceFont());
    line->setMaxLength(std::numeric_limits<int>::max());
    line->setMinimumWidth(72);
    m_fields->addWidget(line, stretch);
    connect(line, &QLineEdit::textChanged, this, &TxnRow::changed);
    return line;
}

void TxnRow::present(Kind kind, const KeyRange &range, const QString &operand)
{
    const QSignalBlocker quiet(this);
    m_kind->setCurrentIndex(std::max(m_kind->findData(kind), 0));
    const Extent extent = range.extent == KeyRange::Extent::Single ? Single
                          : range == KeyRange::prefix(range.begin) ? Prefix
                          : range.extent == KeyRange::Extent::Span ? Span
                                                                   : OpenEnd;
    m_extent->setCurrentIndex(extent);
    arrange();
    m_key->setBytes(range.begin);
    m_end->setText(extent == Span ? printable(range.end) : QString());
    m_operand->setText(operand);
}

TxnRow::Kind TxnRow::kind() const
{
    return Kind(m_kind->currentData().toInt());
}

void TxnRow::arrange()
{
    const Kind now = kind();
    const bool compares = now < Put && now != Exists && now != Absent;
    m_extent->setVisible(m_keys.store().features().transactions && now != Put && now != Nested);
    m_key->setVisible(now != Nested);
    m_end->setVisible(!m_extent->isHidden() && m_extent->currentIndex() == Span);
    m_relation->setVisible(compares);
    m_operand->setVisible(compares || now == Put);
    m_operand->setPlaceholderText(now == Value || now == Put ? tr("Value")
                                  : now == Lease             ? tr("Lease ID")
                                                             : tr("Number"));
    m_operand->setAccessibleName(m_operand->placeholderText());
    m_lease->setVisible(m_keys.store().features().leases && now == Put);
    if (now == Nested && !m_nested) {
        m_nested = new TxnForm(m_keys, this);
        m_nested->setFrameShape(QFrame::StyledPanel);
        layout()->addWidget(m_nested);
        connect(m_nested, &TxnForm::changed, this, &TxnRow::changed);
    }
    if (m_nested)
        m_nested->setVisible(now == Nested);
    const bool isPrefix = !m_extent->isHidden() && m_extent->currentIndex() == Prefix;
    m_key->setMode(isPrefix ? PrefixField::Mode::Prefix : PrefixField::Mode::Literal);
}

KeyRange TxnRow::range(QString &problem) const
{
    const QByteArray key = m_key->bytes();
    const QByteArray end = readTypedKey(m_end->text()).bytes;
    const int extent = m_extent->isHidden() ? Single : m_extent->currentIndex();
    if (extent == Span && end <= key)
        problem = tr("The range end must sort after the first key.");
    return std::array{KeyRange::single(key), KeyRange::prefix(key), KeyRange::span(key, end),
                      KeyRange::from(key)}[size_t(extent)];
}

Condition TxnRow::condition(QString &problem) const
{
    using Target = Condition::Target;
    Condition condition;
    setRange(condition, range(problem));
    condition.target =
        std::array{Target::Value,          Target::Existence,   Target::Existence, Target::Version,
                   Target::CreateRevision, Target::ModRevision, Target::Lease}[kind()];
    if (condition.target == Target::Existence) {
        condition.number = kind() == Exists;
        return condition;
    }
    condition.relation = Condition::Relation(m_relation->currentIndex());
    const QString typed = m_operand->text();
    if (kind() == Value)
        condition.value = fromPrintable(typed);
    else if (const auto number = kind() == Lease ? readLease(typed) : readComparedNumber(typed))
        condition.number = *number;
    else
        problem = tr("Enter a number to compare the %1 with.").arg(m_kind->currentText());
    return condition;
}

Step TxnRow::step(QString &problem) const
{
    if (kind() == Nested)
        return NestedStep{std::make_shared<Transaction>(m_nested->transaction(problem))};
    if (kind() != Put)
        return kind() == Get ? Step(ReadStep{range(problem)}) : Step(RemoveStep{range(problem)});
    const int choice = m_lease->findText(m_lease->currentText());
    const std::optional<qint64> id = choice < 0 ? readLease(m_lease->currentText()) : 0;
    if (!id)
        problem = noLeaseText(m_lease->currentText());
    return PutStep{.key = range(problem).begin,
                   .value = fromPrintable(m_operand->text()),
                   .lease = choice == 1 ? LeaseChoice::keep() : LeaseChoice::of(id.value_or(0))};
}

} // namespace etcdscope
