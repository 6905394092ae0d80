// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/query/queryline.h"

#include "core/keys/query/language/querytext.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/query/querysentences.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QAction>
#include <QColor>
#include <QEvent>
#include <QLabel>
#include <QPalette>
#include <QString>
#include <QStringList>
#include <QTextDocumentFragment>
#include <QWidget>

#include <utility>

namespace etcdscope {

namespace {

QString markupInTone(const QWidget &widget, Tone tone, const QString &text)
{
    if (text.isEmpty())
        return {};
    return QStringLiteral("<span style='color:%1'>%2</span>")
        .arg(toneText(widget.palette(), tone, QPalette::Window).name(), text.toHtmlEscaped());
}

/// Finds the tab's action "Decrypt Kubernetes Objects…". Returns null if the widget is not in a tab.
QAction *decryptionActionAround(const QWidget &widget)
{
    for (const QWidget *above = &widget; above != nullptr; above = above->parentWidget()) {
        for (QAction *const action : above->actions()) {
            if (action->objectName() == u"session.decrypt")
                return action;
        }
    }
    return nullptr;
}

} // namespace

QueryLine::QueryLine(QWidget *parent)
    : QWidget(parent)
    , m_label(makeSentences(QStringLiteral("queryLineText"), this))
{
    setObjectName(QStringLiteral("queryLine"));
    m_label->setTextFormat(Qt::RichText); // safe, because all inserted text is HTML-escaped
    newColumn(this)->addWidget(m_label);
    connect(m_label, &QLabel::linkActivated, this, [this](const QString &name) {
        if (QAction *const decrypt = name == u"decrypt" ? decryptionActionAround(*this) : nullptr)
            return decrypt->trigger();
        if (!m_links.contains(name))
            return;
        const QueryText target = m_links.value(name); // copied: a slot may rebuild m_links
        emit queryProposed(target);
    });
    hide();
}

void QueryLine::setFacts(const Facts &facts)
{
    m_facts = facts;
    updateLabel();
}

QString QueryLine::text() const
{
    return m_label->accessibleName();
}

void QueryLine::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && !m_markup.isEmpty())
        updateLabel();
}

void QueryLine::updateLabel()
{
    const Query &query = m_facts.query;
    m_links.clear();
    const QString scope = markupInTone(*this, Tone::Muted, m_facts.scope);
    QStringList parts{openingMarkup(), markupInTone(*this, Tone::Warning, m_facts.warning)};
    if (m_facts.tally && query.kind() != Query::Kind::Mistaken)
        parts += tallyMarkup(*m_facts.tally);
    const bool skipsEncrypted = m_facts.skipsEncrypted || (m_facts.tally && m_facts.tally->encrypted > 0);
    if (skipsEncrypted && query.kind() != Query::Kind::Mistaken && decryptionActionAround(*this) != nullptr)
        parts += linkMarkup(QStringLiteral("decrypt"), EncryptionText::chooseFileLabel(), query.text());
    if (!m_facts.asText.isEmpty()) {
        QueryText literal = query.text();
        literal.isLiteral = true;
        parts += linkMarkup(QStringLiteral("text"), m_facts.asText, literal);
    }
    if (QueryText words = query.text(); !query.asSeparateWords().isEmpty()) {
        words.pattern.text = query.asSeparateWords();
        words.isLiteral = false;
        parts += linkMarkup(QStringLiteral("words"), tr("Search as separate words"), words);
    }
    // On a busy cluster, the revision in `scope` changes constantly. If nothing else has changed, do not
    // notify screen readers, and do not update the label while one of its links has the focus.
    const QString news = parts.join(u' ') + (m_facts.isComplete ? u'.' : u'…');
    const bool isNews = std::exchange(m_news, news) != news;
    if (!isNews && m_label->hasFocus())
        return;
    parts.insert(1, scope);
    parts.removeAll(QString());

    const QString markup = parts.join(u' ');
    if (markup != m_markup) { // setText() would reset which link has the focus
        m_markup = markup;
        const QString whole = QStringLiteral("<span style='white-space:pre-wrap'>%1</span>").arg(markup);
        m_label->setText(markup.isEmpty() ? QString() : whole);
        m_label->setAccessibleName(QTextDocumentFragment::fromHtml(whole).toPlainText());
        m_label->setTextInteractionFlags(m_links.isEmpty()
                                             ? Qt::TextInteractionFlags(Qt::NoTextInteraction)
                                             : Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
        m_label->setFocusPolicy(m_links.isEmpty() ? Qt::NoFocus : Qt::TabFocus);
    }
    setVisible(!markup.isEmpty());
    if (isNews)
        announce(*this, m_facts.isComplete ? text() : QString());
}

/// The start of the line: the count and how the query was interpreted, or its syntax error.
QString QueryLine::openingMarkup() const
{
    const Query &query = m_facts.query;
    if (query.kind() == Query::Kind::Mistaken)
        return isUnfinished(query) ? queryMistakeSentence(query).toHtmlEscaped()
                                   : markupInTone(*this, Tone::Error, queryMistakeSentence(query));
    const QString meaning =
        (m_facts.meaning.isEmpty() ? queryMeaning(query) : m_facts.meaning).toHtmlEscaped();
    const QString count = QStringLiteral("<b>%1</b>").arg(m_facts.count.toHtmlEscaped());
    QString opening;
    if (!m_facts.count.isEmpty())
        opening = meaning.isEmpty() ? tr("%1.", "a count as a sentence").arg(count)
                                    : tr("%1: %2.", "a count, and what was searched for").arg(count, meaning);
    else if (query.kind() == Query::Kind::Condition)
        opening = tr("Interpreted as: %1.").arg(meaning);
    if (query.mistake())
        opening += u' ' + markupInTone(*this, Tone::Muted, tr("The unfinished last part is ignored."));
    return opening;
}

QStringList QueryLine::tallyMarkup(const QueryTally &tally)
{
    QStringList parts;
    if (m_facts.isComplete) {
        if (tally.matches == 0 && m_facts.scope.isEmpty() && m_facts.query.kind() != Query::Kind::Empty)
            parts +=
                markupInTone(*this, Tone::Muted, tr("Keys searched: %1.").arg(formatNumber(tally.searched)));
        for (const QueryHint &hint : queryHints(m_facts.query, tally)) {
            QStringList links;
            for (qsizetype i = 0; i < hint.proposals.size(); ++i) {
                QueryText mended = m_facts.query.text();
                mended.pattern.text = hint.queries[i];
                links += linkMarkup(QStringLiteral("field%1").arg(m_links.size()), hint.proposals[i], mended);
            }
            parts << markupInTone(*this, Tone::Warning, hint.sentence) << didYouMeanSentence(links);
        }
    }
    return parts << markupInTone(*this, Tone::Warning, querySkippedSentence(tally));
}

QString QueryLine::linkMarkup(const QString &name, const QString &words, const QueryText &target)
{
    m_links.insert(name, target);
    return QStringLiteral("<a href='%1' style='color:%2'>%3</a>")
        .arg(name, palette().color(QPalette::Link).name(), words.toHtmlEscaped());
}

} // namespace etcdscope
