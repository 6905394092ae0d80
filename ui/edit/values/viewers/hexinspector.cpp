// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewers/hexinspector.h"

#include "core/values/content/coding.h"
#include "core/values/content/scalartype.h"
#include "ui/text/format.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/plaintext.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QSizePolicy>
#include <QStringList>

#include <bit>

namespace etcdscope {

namespace {

/// Tries seconds, milliseconds, microseconds and nanoseconds. Empty unless one of them lies between 1973 and
/// 2106.
QString likelyTime(quint64 number)
{
    for (quint64 unit = 1; unit <= 1'000'000'000; unit *= 1'000) {
        if (number / unit >= 100'000'000 && number / unit <= 0xffffffff)
            return utcText(qint64(number / unit), qint64(number % unit * (1'000'000'000 / unit)));
    }
    return {};
}

} // namespace

HexInspector::HexInspector(const HexView &view, const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_view(view)
    , m_text(makeSentences(name, this))
    , m_isLittle(new QCheckBox(tr("Little-endian"), this))
{
    m_isLittle->setObjectName(name + QLatin1String("Order"));
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_text->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_text->setWordWrap(false);
    m_text->setFixedHeight(5 * fontMetrics().lineSpacing() + 4);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *const grid = new QGridLayout(this);
    grid->setContentsMargins(16, 4, 12, 2);
    grid->addWidget(m_text, 0, 0);
    grid->addWidget(m_isLittle, 0, 0, Qt::AlignTop | Qt::AlignRight); // the first line is short
    setAutoFillBackground(true);
    connect(&view, &HexView::cursorMoved, this, &HexInspector::refresh);
    connect(&view, &HexView::dataEdited, this, &HexInspector::refresh);
    connect(m_isLittle, &QCheckBox::toggled, this, &HexInspector::refresh);
}

void HexInspector::refresh()
{
    Coding bytes(m_view.data().mid(m_view.selectionStart(), 16));
    QStringList lines{tr("At byte %1").arg(formatNumber(m_view.selectionStart()))};
    QStringList floats; // in a line of their own, because they are long
    for (int size = 1; size <= std::min<qsizetype>(8, bytes.source.size()); size *= 2) {
        qsizetype at = 0;
        const quint64 bits = m_isLittle->isChecked() ? bytes.takeLittle(at, size) : bytes.takeBig(at, size);
        const QString withSign = QString::fromStdString(Datum::ofSigned(bits, size).text);
        QStringList words{withSign.startsWith(u'-')
                              ? tr("%1 bit: %2 or %3").arg(8 * size).arg(bits).arg(withSign)
                              : tr("%1 bit: %2").arg(8 * size).arg(bits)};
        if (size < 4) {
            words.prepend(lines.takeLast());
        } else {
            const Datum number = size == 4 ? Datum::ofFloat(std::bit_cast<float>(quint32(bits)))
                                           : Datum::ofDouble(std::bit_cast<double>(bits));
            words += likelyTime(bits);
            floats += tr("%1 bit float: %2").arg(8 * size).arg(QString::fromStdString(number.text));
        }
        words.removeAll(QString());
        lines += words.join(QStringLiteral(" · "));
    }
    if (!floats.isEmpty())
        lines += floats.join(QStringLiteral(" · "));
    if (const auto uuid = scalarText(ScalarType::Uuid, bytes.source))
        lines += tr("UUID: %1").arg(*uuid);
    m_text->setText(lines.join(u'\n'));
}

} // namespace etcdscope
