// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/key/comparepage.h"

#include "core/base/background.h"
#include "core/base/printable.h"
#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "core/values/encryption.h"
#include "core/values/secret.h"
#include "core/values/valuetext.h"
#include "ui/review/reviewrows.h"
#include "ui/values/secretbutton.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/diffrows.h"
#include "ui/widgets/format.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/rowtextview.h"
#include "ui/widgets/taborder.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/errortext.h"
#include "ui/workspace/keytext.h"
#include "ui/workspace/storetext.h"

#include <QComboBox>
#include <QFrame>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QShowEvent>
#include <QSizePolicy>
#include <QTimer>
#include <QVBoxLayout>

namespace etcdscope {

namespace {

struct Compared
{
    QString summary;
    ReviewRows rows = {};
    bool hasSecret = false;
};

/// Each side is decoded by itself, so that the same data in two formats shows as the same.
Compared compareValues(const std::array<QByteArray, 2> &values, const std::array<Encoding, 2> &encodings,
                       bool showsSecret)
{
    constexpr qsizetype mostRows = 2'000;
    const ValueText left = textOfValue(values[0], encodings[0]);
    const ValueText right = textOfValue(values[1], encodings[1]);
    const auto hasText = [](const ValueText &side) {
        return !side.value.error && side.text.size() < longestText && side.value.encoding.format != "binary";
    };
    const auto lines = [](const ValueText &side) {
        return side.syntax == TextSyntax::Json || side.syntax == TextSyntax::Notation
                   ? QByteArray(side.text + '\n')
                   : side.text;
    };
    // The encryption of each side may be bound to its own key.
    const auto clear = [&](size_t side) {
        const Decrypted value =
            clearValue(values[side], encodings[side].key, encodings[side].encryptionKeys.get());
        return value.problem ? values[side] : value.bytes;
    };
    std::optional<Difference> covered = coveredDifference(clear(0), clear(1), encodings[0]);
    if (!covered && encodings[1] != encodings[0])
        covered = coveredDifference(clear(0), clear(1), encodings[1]);
    const Difference difference = covered && !showsSecret           ? *covered
                                  : hasText(left) && hasText(right) ? differenceOf(lines(left), lines(right))
                                                                    : differenceOf(values[0], values[1]);
    Compared compared{values[0] == values[1] ? ComparePage::tr("The values are identical, byte for byte.")
                      : difference.isEmpty()
                          ? ComparePage::tr("Same decoded values, different bytes.")
                          : (difference.binary ? ComparePage::tr("Bytes that differ: %1 left, %2 right")
                                               : ComparePage::tr("Lines that differ: %1 left, %2 right"))
                                .arg(formatNumber(difference.removed), formatNumber(difference.added))};
    compared.hasSecret = covered.has_value();
    compared.rows.left =
        unifiedRows(difference, difference.leftLines.size() < mostRows / 2 ? mostRows : 3, mostRows);
    for (const LineSpan &line :
         difference.isEmpty() ? difference.leftLines.mid(0, mostRows) : QList<LineSpan>())
        compared.rows.left += TextRow{
            QString::fromUtf8(difference.left.sliced(line.offset, std::min<qsizetype>(line.length, 1'000)))
                .remove(u'\n')
                .remove(u'\r'),
            {}};
    compared.rows.splitSides();
    return compared;
}

} // namespace

ComparePage::ComparePage(QWidget *parent)
    : QWidget(parent)
    , m_summary(new CutLabel(this))
    , m_secret(new SecretButton(QStringLiteral("compare"), this))
{
    m_summary->setObjectName(QStringLiteral("compareSummary"));
    makeBold(m_summary);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    auto *const close = new QPushButton(tr("Close"), this);
    close->setObjectName(QStringLiteral("compareClose"));
    connect(close, &QPushButton::clicked, this, &ComparePage::left);
    head->parts().addWidget(m_summary, 1);
    head->parts().addWidget(m_secret);
    connect(m_secret, &SecretButton::switched, this, &ComparePage::compare);
    head->parts().addWidget(close);
    auto *const sides = new QHBoxLayout;
    sides->setContentsMargins(12, 0, 12, 12);
    sides->addLayout(build(m_sides[0], QStringLiteral("compareLeft"),
                           {tr("Left cluster"), tr("Left key"), tr("Left value")}),
                     1);
    sides->addLayout(build(m_sides[1], QStringLiteral("compareRight"),
                           {tr("Right cluster"), tr("Right key"), tr("Right value")}),
                     1);
    auto *const column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(head);
    column->addLayout(sides, 1);
    setFirstFocus(*this, m_sides[1].key);
    for (const size_t i : {0, 1})
        connect(m_sides[i].rows->verticalScrollBar(), &QScrollBar::valueChanged,
                m_sides[1 - i].rows->verticalScrollBar(), &QScrollBar::setValue);
    auto *const clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, [this] {
        for (Side &side : m_sides) {
            if (isVisible() && indexedRevision(side) != side.indexed)
                read(side);
        }
    });
    clock->start(500);
}

QLayout *ComparePage::build(Side &side, const QString &name, const QStringList &words)
{
    auto *const column = new QVBoxLayout;
    const auto add = [&](QWidget *part, const char *suffix, const QString &word) {
        part->setObjectName(name + QLatin1String(suffix));
        part->setAccessibleName(word);
        column->addWidget(part, part == side.rows);
    };
    add(side.source = new QComboBox(this), "Cluster", words[0]);
    add(side.key = new QLineEdit(this), "Key", words[1]);
    add(side.facts = new CutLabel(this), "Facts", {});
    add(side.rows = new RowTextView(this), "Rows", words[2]);
    side.source->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    side.key->setFont(monospaceFont());
    side.rows->setFrameShape(QFrame::StyledPanel);
    connect(side.source, &QComboBox::currentIndexChanged, this, [this, &side] { read(side); });
    connect(side.key, &QLineEdit::textChanged, this, [this, &side] { read(side); });
    connect(side.rows, &RowTextView::changeRequested, this, [rows = side.rows](bool forward) {
        if (const int row = rows->nextChange(forward); row >= 0)
            rows->goToRow(row);
    });
    return column;
}

void ComparePage::present(const QList<Source> &sources, const QByteArray &leftKey, const QByteArray &rightKey)
{
    m_sources = sources;
    for (Side &side : m_sides) {
        side.source->clear();
        side.key->setText(printable(&side == &m_sides[0] ? leftKey : rightKey));
        for (const Source &source : sources)
            side.source->addItem(source.name);
    }
    m_sides[1].source->setCurrentIndex(leftKey == rightKey && sources.size() > 1 &&
                                       sources[0].keys->store().api() == sources[1].keys->store().api());
    m_sides[1].key->selectAll();
}

KeySpace *ComparePage::keysOf(const Side &side) const
{
    return m_sources.value(side.source->currentIndex()).keys;
}

qint64 ComparePage::indexedRevision(const Side &side) const
{
    KeySpace *const keys = keysOf(side);
    if (!keys || keys->feed().state() == LiveFeed::State::Reconnecting)
        return keys ? -1 : -2;
    const auto row = keys->index().find(readTypedKey(side.key->text()).bytes);
    return row && !keys->index().row(*row).isGoing ? keys->index().row(*row).modRevision : 0;
}

void ComparePage::read(Side &side)
{
    const auto take = [this, &side](const std::optional<Entry> &entry, const QString &facts) {
        side.entry = entry;
        side.facts->setText(facts);
        compare();
    };
    m_secret->cover();
    side.reading.cancel();
    side.indexed = indexedRevision(side);
    KeySpace *const keys = keysOf(side);
    const QByteArray key = readTypedKey(side.key->text()).bytes;
    if (!keys || key.isEmpty() || !isVisible())
        return take({}, keys ? tr("Enter a key.") : tr("This connection was closed."));
    side.facts->setText(tr("loading…"));
    side.reading = keys->store().get(key);
    side.reading.then(
        this, [this, &side, take, features = keys->store().features()](const Result<ReadResult> &result) {
            const KeySpace *const source = keysOf(side);
            if (result && result->entry)
                take(result->entry,
                     tr("%1, %2").arg(withRevisionTime(positionText(features, result->entry->modRevision),
                                                       source ? &source->feed().clock() : nullptr,
                                                       result->entry->modRevision),
                                      formatExactSize(result->entry->value.size())));
            else
                take({}, result ? tr("This key does not exist.") : errorSentence(result.error()));
        });
}

void ComparePage::compare()
{
    m_isStale = std::exchange(m_isComparing, true);
    if (m_isStale)
        return;
    std::array<QByteArray, 2> values;
    std::array<Encoding, 2> encodings;
    for (const size_t i : {0, 1}) {
        if (const Side &side = m_sides[i]; side.entry && keysOf(side)) {
            values[i] = side.entry->value;
            encodings[i] = keysOf(side)->preferences().rules().ruleOf(side.entry->key).encoding;
        }
    }
    inBackground(
        this,
        [values, encodings, shows = m_secret->showsValues()] {
            return compareValues(values, encodings, shows);
        },
        [this](const Compared &compared) {
            m_isComparing = false;
            if (m_isStale)
                return compare();
            m_secret->setVisible(compared.hasSecret);
            const bool isOneKey =
                keysOf(m_sides[0]) == keysOf(m_sides[1]) && m_sides[0].key->text() == m_sides[1].key->text();
            m_summary->setText(!m_sides[0].entry || !m_sides[1].entry ? tr("Compare two keys")
                               : isOneKey                             ? tr("Enter another key to compare.")
                                                                      : compared.summary);
            const int scroll = m_sides[0].rows->verticalScrollBar()->value();
            m_sides[0].rows->setRows(compared.rows.left);
            m_sides[1].rows->setRows(compared.rows.right);
            m_sides[0].rows->verticalScrollBar()->setValue(scroll);
        });
}

void ComparePage::showEvent(QShowEvent *)
{
    for (Side &side : m_sides)
        read(side);
}

void ComparePage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        emit left();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
