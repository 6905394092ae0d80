// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/ignoreform.h"

#include "core/base/printable.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/keytext.h"
#include "ui/transfer/placeform.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"

#include <QCheckBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QPushButton>

#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr char ignoreRulesGroup[] = "ignoreRules";
constexpr std::array ignoreListNames{"keys"_L1, "fields"_L1, "words"_L1};

/// Swaps the two words of the pair with the index `only`, or of all pairs. Entries that are not pairs stay.
QString withSwappedWords(const QString &list, std::optional<size_t> only = {})
{
    QStringList entries = IgnoreRules::entriesOf(list);
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (const QStringList words = entries[i].split(u'=');
            words.size() == 2 && only.value_or(i) == size_t(i))
            entries[i] = words[1].trimmed() + u'=' + words[0].trimmed();
    }
    return entries.join(u", "_s);
}

} // namespace

IgnoreForm::IgnoreForm(const PlaceForm &source, const PlaceForm &target, QWidget *parent)
    : QWidget(parent)
    , m_sides{&source, &target}
    , m_secrets(new QCheckBox(tr("Ignore secrets"), this))
    , m_isOn(new QCheckBox(tr("Use ignore rules"), this))
    , m_ignored(new NoteLine(Glyph::Information, u"differencesIgnored"_s, this))
    , m_question(new MessageBar(parent))
{
    const std::array names{u"ignoreKeys"_s, u"ignoreFields"_s, u"ignoreWords"_s};
    const std::array labels{tr("Ignore keys"), tr("Ignore fields"), tr("Word pairs")};
    const std::array examples{u"*/leader, cache/*"_s, u"replicas, db.host"_s, u"stg=prod"_s};
    auto *const form = new FormLayout;
    QVBoxLayout *const column = newColumn(this, 4);
    column->addLayout(form);
    column->addWidget(m_ignored);
    for (size_t i = 0; i < m_lists.size(); ++i) {
        m_lists[i] = new QLineEdit(this);
        m_lists[i]->setObjectName(names[i]);
        m_lists[i]->setPlaceholderText(tr("none; for example %1").arg(examples[i]));
        form->addRow(labels[i], m_lists[i]);
        connect(m_lists[i], &QLineEdit::textEdited, this, [this, i] {
            if (i == Words && m_askedPair) // pairs may have moved: ask again about each one
                m_askedPair = 0;
            saveRulesToPreferences();
        });
        connect(m_lists[i], &QLineEdit::returnPressed, this, &IgnoreForm::enterPressed);
    }
    m_wordOrder = new FieldNote(m_lists[Words]);
    form->addRow(QString(), m_wordOrder);
    m_secrets->setObjectName(u"ignoreSecrets"_s);
    m_isOn->setObjectName(u"ignoreOn"_s);
    for (QCheckBox *const box : {m_secrets, m_isOn}) {
        form->addRow(QString(), box);
        connect(box, &QCheckBox::clicked, this, &IgnoreForm::saveRulesToPreferences);
    }
    m_question->setObjectName(u"ignoreDirection"_s);
    m_question->setClosable(false);
    setFirstFocus(*this, m_lists[Keys]);
    for (const PlaceForm *const side : m_sides)
        connect(side, &PlaceForm::changed, this, &IgnoreForm::loadRulesFromPreferences);
    loadRulesFromPreferences();
}

void IgnoreForm::setSides(const PlaceForm &source, const PlaceForm &target)
{
    m_sides = {&source, &target};
    loadRulesFromPreferences();
}

IgnoreRules IgnoreForm::typedRules() const
{
    return IgnoreRules::read(m_lists[Keys]->text(), m_lists[Fields]->text(), m_lists[Words]->text(),
                             m_secrets->isChecked());
}

IgnoreRules IgnoreForm::rules() const
{
    return m_isOn->isChecked() ? typedRules() : IgnoreRules();
}

QString IgnoreForm::title() const
{
    qsizetype count = m_secrets->isChecked() ? 1 : 0;
    for (const QLineEdit *const list : m_lists)
        count += IgnoreRules::entriesOf(list->text()).size();
    if (count == 0)
        return tr("Ignore Rules");
    return m_isOn->isChecked() ? tr("Ignore Rules (%1)").arg(count) : tr("Ignore Rules (off)");
}

bool IgnoreForm::hasOpenWordOrderQuestion() const
{
    const IgnoreRules used = rules();
    return m_askedPair && used.mistake.isEmpty() && *m_askedPair < used.words.all().size();
}

QString IgnoreForm::problem() const
{
    if (hasOpenWordOrderQuestion())
        return tr("Answer the question above to see the differences.");
    const QString mistake = rules().mistake;
    return mistake.isEmpty()
               ? QString()
               : tr("The ignore rule “%1” is not valid. Write a field like db.host and a word pair "
                    "like stg=prod, with each word in only one pair.")
                     .arg(mistake);
}

QByteArray IgnoreForm::idOfSide(size_t side) const
{
    const std::optional<Place> place = m_sides[side]->place();
    return place ? place->connection : "folder";
}

QString IgnoreForm::nameOfSide(size_t side) const
{
    const PlaceForm &form = *m_sides[side];
    return idOfSide(0) == idOfSide(1) ? QString(form.title() + u' ' + form.details()).trimmed()
                                      : form.title();
}

/// Returns an id for each side, saved with the word pairs (`stg=prod`) to record whose word comes first. If
/// both sides are one connection, the ids add the API and the prefix, so a subfolder's extends its parent's.
QStringList IgnoreForm::sourceAndTargetIds() const
{
    QStringList owners;
    for (const size_t side : {0, 1}) {
        QString owner = printable(idOfSide(side)) + u'\n';
        if (KeySpace *const keys = m_sides[side]->keys(); keys && idOfSide(0) == idOfSide(1))
            owner +=
                (keys->store().api() == Api::V2 ? "v2\n"_L1 : "v3\n"_L1) + printable(m_sides[side]->prefix());
        owners += owner;
    }
    return owners;
}

bool IgnoreForm::areSidesTheSame() const
{
    const QStringList ids = sourceAndTargetIds();
    return ids[0] == ids[1];
}

void IgnoreForm::loadRulesFromPreferences()
{
    Loaded now{{}, sourceAndTargetIds(), m_sides[0]->keys()};
    for (const size_t side : {1, 0}) {
        if (KeySpace *const keys = m_sides[side]->keys()) {
            connect(&keys->preferences(), &Preferences::changed, this, &IgnoreForm::loadRulesFromPreferences,
                    Qt::UniqueConnection);
            const QVariant own = keys->preferences().tableChoice(idOfSide(1 - side), ignoreRulesGroup);
            now.json = own.isValid() ? own.toString() : now.json;
        }
    }
    if (std::exchange(m_loaded, now) == now)
        return;
    const QJsonObject json = QJsonDocument::fromJson(now.json.toUtf8()).object();
    for (size_t i = 0; i < m_lists.size(); ++i)
        m_lists[i]->setText(json[ignoreListNames[i]].toString());
    m_secrets->setChecked(json["secrets"_L1].toBool());
    m_isOn->setChecked(json["on"_L1].toBool(true));

    // "owners" says which side has the first word of each pair. Version 1 of the stored rules lacks it.
    const QStringList stored = json["owners"_L1].toVariant().toStringList();
    const auto hasFirstWords = [&](int side) {
        return stored.size() == 2 && now.owners[side].startsWith(stored[0]) &&
               now.owners[1 - side].startsWith(stored[1]);
    };
    m_askedPair.reset();
    if (hasFirstWords(0) == hasFirstWords(1) && !m_lists[Words]->text().trimmed().isEmpty())
        m_askedPair = areSidesTheSame() ? std::nullopt : std::optional<size_t>(0);
    else if (hasFirstWords(1))
        m_lists[Words]->setText(withSwappedWords(m_lists[Words]->text()));
    reportChangedRules();
}

/// Until the user has said which side each word of `stg=prod` belongs to, the rules are saved without
/// "owners". Loading them then asks again. Equal sides have no direction, so the stored one stays.
void IgnoreForm::saveRulesToPreferences()
{
    if (m_askedPair && *m_askedPair >= size_t(IgnoreRules::entriesOf(m_lists[Words]->text()).size()))
        m_askedPair.reset();
    QJsonArray owners;
    if (areSidesTheSame())
        owners = QJsonDocument::fromJson(m_loaded.json.toUtf8()).object().value("owners"_L1).toArray();
    else if (!m_askedPair)
        owners = QJsonArray::fromStringList(sourceAndTargetIds());
    QJsonObject json{
        {u"version"_s, 2}, {u"secrets"_s, m_secrets->isChecked()}, {u"on"_s, m_isOn->isChecked()}};
    for (size_t i = 0; i < m_lists.size(); ++i)
        json[ignoreListNames[i]] = m_lists[i]->text();
    if (!owners.isEmpty())
        json["owners"_L1] = owners;
    const QString text = QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
    m_loaded.json = text;
    // Save the source first. Each save triggers loadRulesFromPreferences(), which prefers the source's copy
    // of the rules.
    for (const size_t side : {0, 1}) {
        if (KeySpace *const keys = m_sides[side]->keys())
            keys->preferences().setTableChoice(idOfSide(1 - side), ignoreRulesGroup, text);
    }
    reportChangedRules();
}

void IgnoreForm::showWordOrderQuestion()
{
    const WordPairs::Pair pair = rules().words.all()[*m_askedPair];
    m_question->showMessage(Severity::Warning,
                            tr("Which word belongs to %1: “%2” or “%3”? The other one belongs to %4.")
                                .arg(nameOfSide(0), shortName(pair[0]), shortName(pair[1]), nameOfSide(1)));
    for (const size_t side : {0, 1}) {
        const QPushButton *const answer =
            m_question->addButton(withPlainAmpersands(shortName(pair[side])),
                                  side == 0 ? u"ignoreFirstWord"_s : u"ignoreSecondWord"_s);
        // Queued, because the next question deletes the button.
        connect(
            answer, &QPushButton::clicked, this, [this, side] { answerWordOrderQuestion(side); },
            Qt::QueuedConnection);
    }
}

/// Applies the user's answer: the first (`side` 0) or second word of the pair belongs to the source.
void IgnoreForm::answerWordOrderQuestion(size_t side)
{
    if (!hasOpenWordOrderQuestion())
        return;
    if (side == 1)
        m_lists[Words]->setText(withSwappedWords(m_lists[Words]->text(), m_askedPair));
    ++*m_askedPair;
    saveRulesToPreferences();
}

void IgnoreForm::reportChangedRules()
{
    m_wordOrder->explain(
        areSidesTheSame()
            ? QString()
            : tr("The first word belongs to %1, and the second to %2.").arg(nameOfSide(0), nameOfSide(1)));
    if (hasOpenWordOrderQuestion())
        showWordOrderQuestion();
    else
        m_question->dismiss();
    emit rulesChanged();
}

void IgnoreForm::showCounts(const RuledComparison::Counts &counts)
{
    m_ignored->setText(ignoredText(counts));
}

QString IgnoreForm::ignoredText(const RuledComparison::Counts &counts)
{
    QStringList parts;
    for (const auto &[keys, words] : {std::pair{counts.byPattern, tr("%1 by pattern")},
                                      {counts.inFields, tr("fields in %1")},
                                      {counts.inSecrets, tr("secrets in %1")},
                                      {counts.inWords, tr("words in %1")}}) {
        if (keys > 0)
            parts += words.arg(keysText(keys));
    }
    return parts.isEmpty() ? QString() : tr("Ignored: %1.").arg(parts.join(u", "_s));
}

QString IgnoreForm::unmatchedText(const QStringList &rules)
{
    if (rules.isEmpty())
        return {};
    return tr("%Ln ignore rule(s) matched nothing in the keys that differ: %1. Check the spelling before you "
              "stage.",
              nullptr, int(rules.size()))
        .arg(rules.join(u", "_s));
}

} // namespace etcdscope
