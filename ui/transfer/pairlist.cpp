// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/pairlist.h"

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

Encoding encodingOfPair(const KeyPair &pair, const std::array<FormatRules, 2> &formats)
{
    const Encoding own = formats[pair.isReversed ? 1 : 0].ruleOf(pair.source.key).encoding;
    const Encoding other = formats[pair.isReversed ? 0 : 1].ruleOf(pair.name).encoding;
    return (own.isAutomatic() && !pair.isReversed ? other : own)
        .withKeysOf(own.encryptionKeys || !other.encryptionKeys ? own : other);
}

class PairModel final : public QAbstractTableModel
{
public:
    enum Column { KeyColumn, StandingColumn, SourceColumn, DestinationColumn };

    explicit PairModel(QObject *parent)
        : QAbstractTableModel(parent)
        , m_lines(new LineCache(this))
    {
        connect(m_lines, &LineCache::lineDecoded, this, [this] {
            emit dataChanged(index(0, SourceColumn), index(int(rows.size()) - 1, DestinationColumn));
        });
    }

    void setRows(const QList<SharedPair> &pairs)
    {
        beginResetModel();
        m_lines->clear();
        // Freeing takes long.
        QThreadPool::globalInstance()->start([former = std::exchange(rows, pairs)] {});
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
        return QStringList{PairList::tr("Destination key"), PairList::tr("Action"), PairList::tr("Source"),
                           PairList::tr("Destination")}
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

    [[nodiscard]] static std::optional<QByteArray> valueThere(const KeyPair &pair)
    {
        return pair.there ? std::optional(pair.there->value) : std::nullopt;
    }

    [[nodiscard]] QString text(const KeyPair &pair, int column) const
    {
        if (column == KeyColumn)
            return shortName(pair.name);
        if (column == StandingColumn)
            return effect(pair);
        if (column == DestinationColumn && !pair.there)
            return QStringLiteral("–");
        const ChangeLine line = m_lines->line({.id = pair.source.key,
                                               .before = pair.source.value,
                                               .after = valueThere(pair),
                                               .encoding = encodingOfPair(pair, formats)});
        const QString excerpt = pair.source.kind == Entry::Kind::Directory ? PairList::tr("(empty directory)")
                                : column == SourceColumn                   ? LineText::before(line)
                                                                           : LineText::after(line);
        if (!pair.hasOtherExpiry)
            return excerpt;
        const qint64 seconds = column == SourceColumn ? pair.seconds : pair.thereSeconds;
        const bool isUnknown = seconds < 0 && areLeasesUnknown && column == SourceColumn;
        return PairList::tr("%1 · %2", "a lease, a value")
            .arg(isUnknown ? PairList::tr("TTL unknown") : PairList::expiryText(seconds), excerpt);
    }

    QList<SharedPair> rows;
    CopyChoices choices;
    bool areLeasesUnknown = false;
    std::array<FormatRules, 2> formats;

private:
    [[nodiscard]] QString effect(const KeyPair &pair) const
    {
        if (pair.seconds <= 0 || choices.expiring != CopyChoices::Expiring::SameTime ||
            !choices.takes(pair.standing, pair.sort))
            return action(pair);
        return PairList::tr("%1, TTL %2")
            .arg(action(pair), formatDuration(std::chrono::seconds(pair.seconds)));
    }

    [[nodiscard]] QString action(const KeyPair &pair) const
    {
        const bool isTaken = choices.takes(pair.standing, pair.sort);
        switch (pair.standing) {
        case KeyPair::Standing::New:
            return isTaken                                 ? PairList::tr("will be created")
                   : pair.sort == KeyPair::Sort::Directory ? PairList::tr("skipped: empty directory")
                   : pair.sort != KeyPair::Sort::Ended     ? PairList::tr("skipped: has a TTL")
                   : areLeasesUnknown                      ? PairList::tr("skipped: TTL unknown")
                                                           : PairList::tr("skipped: lease ended");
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
        if (!choices.takes(pair.standing, pair.sort))
            return Tone::Muted;
        return pair.there ? Tone::Changed : Tone::Added;
    }

    LineCache *m_lines;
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
}

QString PairList::expiryText(qint64 seconds)
{
    return seconds > 0    ? tr("TTL %1").arg(formatDuration(std::chrono::seconds(seconds)))
           : seconds == 0 ? tr("no TTL")
                          : tr("lease ended");
}

void PairList::setFormats(const std::array<FormatRules, 2> &formats)
{
    m_model->formats = formats;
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
    m_stack->setCurrentIndex(1);
    m_table->viewport()->update();
    showCurrent();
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

void PairList::showCurrent()
{
    const SharedPair pair = m_model->rows.value(m_table->currentIndex().row());
    m_difference->setVisible(pair && hasRoomForValues());
    if (pair)
        m_difference->present(tr("%1 · − destination, + source").arg(shortName(pair->name)),
                              PairModel::valueThere(*pair), pair->source.value,
                              encodingOfPair(*pair, m_model->formats));
}

} // namespace etcdscope
