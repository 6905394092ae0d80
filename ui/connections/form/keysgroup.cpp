// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/form/keysgroup.h"

#include "core/base/printable.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/prefixfield.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>

namespace etcdscope {

KeysGroup::KeysGroup(QWidget *parent)
    : FormGroup(tr("Keys"), parent)
    , m_prefixes(named(new QPlainTextEdit(this), "form.prefixes", tr("Prefixes")))
    , m_prefixesNote(new FieldNote(m_prefixes))
    , m_separator(named(new QLineEdit(this), "form.separator", tr("Separator")))
    , m_separatorNote(new FieldNote(m_separator))
    , m_loadMode(named(new QComboBox(this), "form.loadMode", tr("Load")))
{
    m_prefixes->setFont(monospaceFont());
    m_prefixes->setTabChangesFocus(true);
    m_prefixes->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_prefixes->setPlaceholderText(QStringLiteral("/app/\n/shared/config/"));
    m_prefixes->setFixedHeight(QFontMetrics(m_prefixes->font()).lineSpacing() * 3 + 12);
    m_separator->setFont(monospaceFont());
    m_separator->setMaxLength(4); // \xNN
    m_separator->setMaximumWidth(m_separator->fontMetrics().averageCharWidth() * 10);
    m_loadMode->addItem(tr("All keys"), int(LoadMode::Everything));
    m_loadMode->addItem(tr("On demand"), int(LoadMode::OnDemand));
    setFieldHint(*m_prefixes, tr("One per line, or empty for all keys. Only keys with these prefixes are "
                                 "shown. Escape bytes as \\xNN."));
    setFieldHint(*m_separator, tr("Separates folders in keys."));
    setFieldHint(
        *m_loadMode,
        tr("On demand loads a folder when you open it. Use it for slow networks and very large clusters."));

    auto *layout = new FormLayout(this);
    layout->addRow(tr("Prefixes:"), m_prefixes);
    layout->addRow(QString(), m_prefixesNote);
    layout->addRow(tr("Separator:"), m_separator);
    layout->addRow(QString(), m_separatorNote);
    layout->addRow(tr("Load:"), m_loadMode);

    connect(m_prefixes, &QPlainTextEdit::textChanged, this, &KeysGroup::edited);
    connect(m_separator, &QLineEdit::textChanged, this, &KeysGroup::edited);
    connect(m_loadMode, &QComboBox::currentIndexChanged, this, &KeysGroup::edited);
    check();
}

void KeysGroup::present(const Profile &profile)
{
    const QSignalBlocker quiet(this);
    QStringList lines;
    for (const QByteArray &prefix : profile.prefixes)
        lines += PrefixField::textOf(prefix);
    m_prefixes->setPlainText(lines.join(QLatin1Char('\n')));
    m_separator->setText(printable(QByteArray(1, profile.separator)));
    m_loadMode->setCurrentIndex(m_loadMode->findData(int(profile.loadMode)));
    check();
}

void KeysGroup::apply(Profile &profile) const
{
    profile.prefixes.clear();
    const QStringList lines = m_prefixes->toPlainText().split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    for (const QString &line : lines) {
        const QByteArray prefix = PrefixField::prefixOf(line);
        if (!profile.prefixes.contains(prefix))
            profile.prefixes += prefix;
    }
    if (profile.prefixes.contains(QByteArray())) // "*"; an empty line would be lost at the next edit
        profile.prefixes.clear();
    const QByteArray separator = fromPrintable(m_separator->text());
    profile.separator = separator.size() == 1 ? separator.front() : '/';
    profile.loadMode = LoadMode(m_loadMode->currentData().toInt());
}

QString KeysGroup::problem() const
{
    return fromPrintable(m_separator->text()).size() == 1
               ? QString()
               : tr("The separator must be one byte, such as / or :");
}

void KeysGroup::focusFirst()
{
    m_prefixes->setFocus();
}

void KeysGroup::check()
{
    QStringList notes;
    for (const QString &line : m_prefixes->toPlainText().split(u'\n'))
        notes += PrefixField::noteFor(line);
    notes.removeAll(QString());
    m_prefixesNote->explain(notes.join(u'\n'));
    m_separatorNote->complain(problem());
}

} // namespace etcdscope
