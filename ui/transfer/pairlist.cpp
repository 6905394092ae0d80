// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/pairlist.h"

#include "core/transfer/ignore/ruledcomparison.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/values/linecache.h"
#include "ui/values/linetext.h"
#include "ui/values/valuechangeview.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/headersort.h"
#include "ui/widgets/layouts.h"
#include "ui/widgets/pagestack.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/rowtable.h"
#include "ui/widgets/taborder.h"

#include <QAbstractTableModel>
#include <QGuiApplication>
#include <QSplitter>
#include <QStyledItemDelegate>
#include <QThreadPool>

#include <utility>

namespace etcdscope {

class PairModel final : public QAbstractTableModel
{
public:
    enum Column { KeyColumn, StandingColumn, SourceColumn, DestinationColumn };

    explicit PairModel(QObject *parent)
        : QAbstractTableModel(parent)
        , m_lines(new LineCache(this))
    {
        connect(m_lines, &LineCache::decoded, this, [this] {
            emit dataChanged(index(0, SourceColumn), index(int(rows.size()) - 1, DestinationColumn));
        });
    }

    void setRows(const QList<SharedPair> &pairs, const std::shared_ptr<const RuledComparison> &ruled = {})
    {
        beginResetModel();
        m_lines->clear();
        // Freeing takes long.
        QThreadPool::globalInstance()->start(
            [former = std::exchange(rows, pairs), whole = std::exchange(m_ruled, ruled)] {});
        endResetModel();
    }

    int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(rows.size());
    }
    int columnCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : 4; }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
            return {};
        return (choices ? QStringList{PairList::tr("Destination key"), PairList::tr("Action"),
                                      PairList::tr("Source"), PairList::tr("Destination")}
                        : QStringList{PairList::tr("Key"), PairList::tr("Diff"), PairList::tr("Left"),
                                      PairList::tr("Right")})
            .value(section);
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid())
            return {};
        const KeyPair &pair = *rows[index.row()];
        switch (role) {
        case Qt::DisplayRole:
        case Qt::AccessibleTextRole:
            return text(pair, index.column());
        case Qt::ToolTipRole:
            return plainToolTip(text(pair, index.column()));
        case Qt::FontRole:
            return index.column() == StandingColumn ? QVariant() : monospaceFont();
        case Qt::ForegroundRole:
            return index.column() == StandingColumn ? toneText(QGuiApplication::palette(), tone(pair))
                                                    : QVariant();
        default:
            return {};
        }
    }

    [[nodiscard]] const std::array<QByteArray, 2> *outlinesOf(const KeyPair &pair) const
    {
        return m_ruled ? m_ruled->outlinesOf(pair) : nullptr;
    }

    [[nodiscard]] std::optional<QByteArray> valueOf(const KeyPair &pair, bool isLeft) const
    {
        if (const auto *const outlines = outlinesOf(pair))
            return (*outlines)[isLeft == isSwapped];
        if ((isLeft != isSwapped) != pair.isReversed)
            return pair.source.value;
        return pair.there ? std::optional(pair.there->value) : std::nullopt;
    }

    [[nodiscard]] Encoding encodingOf(const KeyPair &pair) const
    {
        const Encoding own =
            (pair.isReversed ? destinationRules : sourceRules).ruleOf(pair.source.key).encoding;
        const Encoding other = (pair.isReversed ? sourceRules : destinationRules).ruleOf(pair.name).encoding;
        if (outlinesOf(pair)) // they are decoded already
            return Encoding().withKeysOf(own);
        return (own.isAutomatic() && !pair.isReversed ? other : own)
            .withKeysOf(own.encryptionKeys || !other.encryptionKeys ? own : other);
    }

    [[nodiscard]] QString text(const KeyPair &pair, int column) const
    {
        if (column == KeyColumn)
            return shortName(
                choices ? pair.name
                        : pair.source.key.sliced((pair.isReversed ? mapping.to : mapping.from).size()));
        if (column == StandingColumn)
            return choices                        ? effect(pair)
                   : pair.there                   ? difference(pair)
                   : pair.isReversed != isSwapped ? PairList::tr("only right")
                                                  : PairList::tr("only left");
        const std::optional<QByteArray> value = valueOf(pair, column == SourceColumn);
        if (!value)
            return QStringLiteral("–");
        const ChangeLine line = m_lines->line({.id = (pair.isReversed ? '>' : '<') + pair.source.key,
                                               .before = valueOf(pair, true),
                                               .after = valueOf(pair, false),
                                               .encoding = encodingOf(pair)});
        const QString excerpt = pair.source.kind == Entry::Kind::Directory ? PairList::tr("(empty directory)")
                                : column == SourceColumn                   ? LineText::before(line)
                                                                           : LineText::after(line);
        if (!pair.hasOtherExpiry)
            return excerpt;
        const qint64 seconds = column == SourceColumn ? pair.seconds : pair.thereSeconds;
        return PairList::tr("%1 · %2", "a lease, a value")
            .arg(seconds > 0    ? PairList::tr("TTL %1").arg(formatDuration(std::chrono::seconds(seconds)))
                 : seconds == 0 ? PairList::tr("no TTL")
                 : areLeasesUnknown && column == SourceColumn ? PairList::tr("TTL unknown")
                                                              : PairList::tr("lease expired"),
                 excerpt);
    }

    QList<SharedPair> rows;
    std::optional<CopyChoices> choices; ///< empty = a comparison
    Mapping mapping;
    bool isSwapped = false; ///< the source is shown on the right
    bool areLeasesUnknown = false;
    FormatRules sourceRules;
    FormatRules destinationRules;

private:
    [[nodiscard]] QString difference(const KeyPair &pair) const
    {
        return !pair.hasOtherExpiry                          ? PairList::tr("value differs")
               : valueOf(pair, true) == valueOf(pair, false) ? PairList::tr("TTL differs")
                                                             : PairList::tr("value and TTL differ");
    }

    [[nodiscard]] QString effect(const KeyPair &pair) const
    {
        if (pair.seconds <= 0 || choices->expiring != CopyChoices::Expiring::SameTime ||
            !choices->takes(pair.standing, pair.sort))
            return action(pair);
        return PairList::tr("%1, TTL %2")
            .arg(action(pair), formatDuration(std::chrono::seconds(pair.seconds)));
    }

    [[nodiscard]] QString action(const KeyPair &pair) const
    {
        const bool isTaken = choices->takes(pair.standing, pair.sort);
        switch (pair.standing) {
        case KeyPair::Standing::New:
            return isTaken                                 ? PairList::tr("will be created")
                   : pair.sort == KeyPair::Sort::Directory ? PairList::tr("skipped: empty directory")
                   : pair.sort != KeyPair::Sort::Ended     ? PairList::tr("skipped: has a TTL")
                   : areLeasesUnknown                      ? PairList::tr("skipped: TTL unknown")
                                                           : PairList::tr("skipped: lease expired");
        case KeyPair::Standing::Changed:
            return isTaken ? PairList::tr("will be overwritten") : PairList::tr("skipped: already exists");
        case KeyPair::Standing::Conflicting:
            return isTaken ? PairList::tr("conflict, will be overwritten")
                           : PairList::tr("skipped: conflict");
        default:
            return PairList::tr("cannot be stored");
        }
    }

    [[nodiscard]] Tone tone(const KeyPair &pair) const
    {
        if (choices && !choices->takes(pair.standing, pair.sort))
            return Tone::Muted;
        return pair.there ? Tone::Changed : Tone::Added;
    }

    LineCache *m_lines;
    std::shared_ptr<const RuledComparison> m_ruled; // null for a copy
};

namespace {

/// Keys lose their middle, and values their end.
class ValueCellDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        option->textElideMode = Qt::ElideRight;
    }
};

} // namespace

PairList::PairList(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_model(new PairModel(this))
    , m_stack(new PageStack(this))
    , m_empty(new EmptyView(this))
    , m_table(new RowTable(*m_model, {0, 28, 0, 0}, this))
    , m_difference(new ValueChangeView(name + QLatin1String("Value"), this))
{
    m_empty->setObjectName(name + QLatin1String("Empty"));
    m_table->setObjectName(name + QLatin1String("Rows"));
    m_table->setAccessibleName(tr("Differing keys"));
    m_table->setTextElideMode(Qt::ElideMiddle);
    explainFixedOrder(*m_table->horizontalHeader(), tr("These rows are always in the order of their keys."));
    auto *const values = new ValueCellDelegate(m_table);
    m_table->setItemDelegateForColumn(PairModel::SourceColumn, values);
    m_table->setItemDelegateForColumn(PairModel::DestinationColumn, values);
    auto *const halves = new QSplitter(Qt::Vertical, this);
    halves->addWidget(m_table);
    halves->addWidget(m_difference);
    halves->setChildrenCollapsible(false);
    halves->setSizes({2'000, 3'000});
    m_stack->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // the buttons below stay in view
    m_stack->setMinimumHeight(3 * fontMetrics().height());
    m_stack->addWidget(m_empty);
    m_stack->addWidget(halves);
    QVBoxLayout *const column = newColumn(this);
    column->addWidget(newLine(this));
    column->addWidget(m_stack, 1);
    setFirstFocus(*this, m_table);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &PairList::showCurrent);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &PairList::selectionChanged);
}

void PairList::setFormats(const FormatRules &source, const FormatRules &destination)
{
    m_model->sourceRules = source;
    m_model->destinationRules = destination;
}

void PairList::setLeasesUnknown(bool areUnknown)
{
    m_model->areLeasesUnknown = areUnknown;
}

void PairList::showNothing(const QString &title, const QString &explanation)
{
    if (!m_model->rows.isEmpty())
        m_model->setRows({});
    m_empty->setContent(title, explanation);
    m_stack->setCurrentWidget(m_empty);
}

void PairList::showCopy(const QList<SharedPair> &rows, const CopyChoices &choices)
{
    m_model->choices = choices;
    if (!rows.isSharedWith(m_model->rows))
        m_model->setRows(rows);
    showRows();
}

void PairList::showComparison(const std::shared_ptr<const RuledComparison> &comparison,
                              const Mapping &mapping, bool isSwapped)
{
    m_model->isSwapped = isSwapped;
    m_model->choices.reset();
    m_model->mapping = mapping;
    m_model->setRows(comparison->rows(), comparison);
    m_table->setCurrentIndex(m_model->index(0, 0));
    showRows();
}

void PairList::resizeEvent(QResizeEvent *)
{
    m_difference->setVisible(m_table->currentIndex().isValid() && hasRoomForValues());
}

/// On a small screen the rows come first.
bool PairList::hasRoomForValues() const
{
    return height() >= 17 * fontMetrics().height();
}

void PairList::showRows()
{
    m_stack->setCurrentIndex(1);
    m_table->viewport()->update();
    showCurrent();
}

void PairList::showCurrent()
{
    const SharedPair pair = current();
    m_difference->setVisible(pair && hasRoomForValues());
    if (!pair)
        return;
    const std::optional<QByteArray> source = m_model->valueOf(*pair, true);
    const std::optional<QByteArray> destination = m_model->valueOf(*pair, false);
    const QString key = m_model->text(*pair, PairModel::KeyColumn);
    if (m_model->choices)
        m_difference->present(tr("%1 · − destination, + source").arg(key), destination, source,
                              m_model->encodingOf(*pair));
    else
        m_difference->present(
            (m_isRightOlder ? tr("%1 · − right, + left") : tr("%1 · − left, + right")).arg(key), source,
            destination, m_model->encodingOf(*pair), m_isRightOlder);
}

SharedPair PairList::current() const
{
    return m_model->rows.value(m_table->currentIndex().row());
}

bool PairList::hasSelection() const
{
    return m_table->selectionModel()->hasSelection();
}

QList<SharedPair> PairList::selected() const
{
    QList<SharedPair> rows;
    for (const QItemSelectionRange &range : m_table->selectionModel()->selection())
        rows += m_model->rows.mid(range.top(), range.height());
    return rows;
}

} // namespace etcdscope
