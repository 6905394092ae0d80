// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/fields/prefixfield.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "ui/text/keytext.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/style/palette.h"

#include <utility>

namespace etcdscope {

PrefixField::PrefixField(const QString &name, KeySpace *keys, QWidget *parent)
    : QLineEdit(parent)
{
    setObjectName(name);
    setFont(monospaceFont());
    setLayoutDirection(Qt::LeftToRight);
    m_note = new FieldNote(this); // it takes its object name from the field
    // Otherwise the note's minimum height is that of a narrow label, which makes a card scroll.
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    m_note->setSizePolicy(policy);
    setKeys(keys);
    connect(this, &QLineEdit::textChanged, this, &PrefixField::lookUpKeys);
}

PrefixField::~PrefixField() = default;

void PrefixField::setKeys(KeySpace *keys)
{
    if (m_keys == keys)
        return;
    if (m_keys)
        m_keys->disconnect(this);
    m_keys = keys;
    if (keys)
        connect(keys, &KeySpace::closing, this, [this] { m_listings.clear(); });
    lookUpKeys();
}

void PrefixField::setMode(Mode mode)
{
    if (std::exchange(m_mode, mode) != mode)
        lookUpKeys();
}

void PrefixField::setBytes(const QByteArray &bytes)
{
    setText(m_mode == Mode::Literal ? printable(bytes) : textOf(bytes));
}

QStringList PrefixField::words() const
{
    return m_mode == Mode::Prefixes ? text().simplified().split(u' ', Qt::SkipEmptyParts)
                                    : QStringList{text().trimmed()};
}

QByteArrayList PrefixField::prefixes() const
{
    QByteArrayList all;
    for (const QString &word : words())
        all +=
            m_mode == Mode::Literal || m_literalWords.contains(word) ? fromPrintable(word) : prefixOf(word);
    return all;
}

QByteArray PrefixField::prefixOf(const QString &text)
{
    QStringView rest = text;
    while (rest.endsWith(u'*'))
        rest.chop(1);
    return fromPrintable(rest);
}

QString PrefixField::textOf(const QByteArray &prefix)
{
    const QString text = printable(prefix);
    return text.endsWith(u'*') ? QString(text.chopped(1) + QLatin1String("\\x2a")) : text;
}

QString PrefixField::noteFor(const QString &text)
{
    if (!text.endsWith(u'*'))
        return {};
    const QByteArray prefix = prefixOf(text);
    return prefix.isEmpty()
               ? tr("Treated as an empty prefix, which matches all keys. For a literal asterisk, type \\x2a.")
               : tr("Treated as the prefix “%1”. For a literal asterisk, type \\x2a.").arg(shortName(prefix));
}

void PrefixField::lookUpKeys()
{
    m_listings.clear();
    m_literalWords.clear();
    for (const QString &word : words()) {
        if (!m_keys || m_mode == Mode::Literal || !word.endsWith(u'*'))
            continue;
        const KeyRange range = KeyRange::prefix(fromPrintable(word));
        bool isLoaded = false;
        m_keys->index().visit(range.begin, [&](QByteArrayView key, const KeyIndex::Row &) {
            isLoaded = range.contains(key);
            return false;
        });
        if (isLoaded)
            m_literalWords += word;
        else if (!m_keys->feed().isComplete() || !m_keys->feed().ranges().covers(range))
            askServer(word);
    }
    updateNote();
    emit changed();
}

void PrefixField::askServer(const QString &word)
{
    if (!m_keys->store().features().pages) // v2 could only list a whole directory
        return;
    m_listings.push_back(
        m_keys->store().list({.range = KeyRange::prefix(fromPrintable(word)), .limit = 1, .keysOnly = true}));
    Listing *const listing = m_listings.back().get();
    connect(listing, &Listing::finished, this, [this, listing, word] {
        if (listing->pending().size() == 0)
            return;
        m_literalWords += word;
        updateNote();
        emit changed();
    });
}

void PrefixField::updateNote()
{
    QStringList sentences;
    for (const QString &word : words()) {
        if (m_literalWords.contains(word))
            sentences += tr("A key begins with “%1”, so the asterisk is part of the prefix.")
                             .arg(shortName(fromPrintable(word)));
        else if (m_mode != Mode::Literal && word.endsWith(u'*'))
            sentences += noteFor(word);
    }
    m_note->explain(sentences.join(u' '));
}

} // namespace etcdscope
