// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/ignoreform.h"

#include "core/edit/keyspace.h"
#include "core/preferences/preferences.h"
#include "ui/text/keytext.h"
#include "ui/transfer/placeform.h"
#include "ui/widgets/cutlabel.h"
#include "ui/widgets/formlayout.h"
#include "ui/widgets/layouts.h"

#include <QCheckBox>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>

#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr char ignoreRulesGroup[] = "ignoreRules";
constexpr std::array ignoreListNames{"keys"_L1, "fields"_L1, "words"_L1};

} // namespace

IgnoreForm::IgnoreForm(const PlaceForm &left, const PlaceForm &right, QWidget *parent)
    : QWidget(parent)
    , m_sides{&left, &right}
    , m_secrets(new QCheckBox(tr("Ignore secrets"), this))
    , m_line(new QWidget(parent))
    , m_isOn(new QCheckBox(tr("Use ignore rules"), m_line))
    , m_summary(new CutLabel(m_line))
{
    const std::array names{u"ignoreKeys"_s, u"ignoreFields"_s, u"ignoreWords"_s};
    const std::array labels{tr("Ignore keys"), tr("Ignore fields"), tr("Word pairs")};
    const std::array examples{u"*/leader, cache/*"_s, u"replicas, db.host"_s, u"stg=prod"_s};
    const std::array forms{new FormLayout, new FormLayout};
    QHBoxLayout *const row = newRow(this, 24);
    for (FormLayout *const form : forms)
        row->addLayout(form, 1);
    for (size_t i = 0; i < m_lists.size(); ++i) {
        m_lists[i] = new QLineEdit(this);
        m_lists[i]->setObjectName(names[i]);
        m_lists[i]->setPlaceholderText(tr("none; for example %1").arg(examples[i]));
        forms[i / 2]->addRow(labels[i], m_lists[i]);
        connect(m_lists[i], &QLineEdit::textEdited, this, &IgnoreForm::save);
    }
    forms[1]->addRow(QString(), m_secrets);
    setTabOrder(m_lists.back(), m_secrets);
    m_secrets->setObjectName(u"ignoreSecrets"_s);
    m_isOn->setObjectName(u"ignoreOn"_s);
    m_isOn->setChecked(true);
    m_summary->setObjectName(u"ignoreSummary"_s);
    m_summary->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    QHBoxLayout *const line = newRow(m_line, 8);
    line->addWidget(m_isOn);
    line->addWidget(m_summary, 1);
    m_line->hide();
    for (const QCheckBox *const box : {m_secrets, m_isOn})
        connect(box, &QCheckBox::clicked, this, &IgnoreForm::save);
    for (const PlaceForm *const side : m_sides)
        connect(side, &PlaceForm::changed, this, &IgnoreForm::load);
    load();
}

IgnoreRules IgnoreForm::rules() const
{
    if (!m_isOn->isChecked())
        return {};
    return IgnoreRules::read(m_lists[0]->text(), m_lists[1]->text(), m_lists[2]->text(),
                             m_secrets->isChecked());
}

QString IgnoreForm::problem() const
{
    const QString mistake = rules().mistake;
    return mistake.isEmpty()
               ? QString()
               : tr("The ignore rule “%1” is not valid. Write a field like db.host and a word pair "
                    "like stg=prod, with each word in only one pair.")
                     .arg(mistake);
}

QByteArray IgnoreForm::idOfOtherSide(size_t side) const
{
    const std::optional<Place> other = m_sides[1 - side]->place();
    return other ? other->connection : "folder";
}

void IgnoreForm::load()
{
    QString saved;
    for (const size_t side : {1, 0}) {
        if (KeySpace *const keys = m_sides[side]->keys()) {
            connect(&keys->preferences(), &Preferences::changed, this, &IgnoreForm::load,
                    Qt::UniqueConnection);
            const QVariant own = keys->preferences().tableChoice(idOfOtherSide(side), ignoreRulesGroup);
            saved = own.isValid() ? own.toString() : saved;
        }
    }
    if (std::exchange(m_saved, saved) == saved)
        return;
    const QJsonObject json = QJsonDocument::fromJson(saved.toUtf8()).object();
    for (size_t i = 0; i < m_lists.size(); ++i)
        m_lists[i]->setText(json[ignoreListNames[i]].toString());
    m_secrets->setChecked(json["secrets"_L1].toBool());
    m_isOn->setChecked(json["on"_L1].toBool(true));
    announce();
}

void IgnoreForm::save()
{
    QJsonObject json{
        {u"version"_s, 1}, {u"secrets"_s, m_secrets->isChecked()}, {u"on"_s, m_isOn->isChecked()}};
    for (size_t i = 0; i < m_lists.size(); ++i)
        json[ignoreListNames[i]] = m_lists[i]->text();
    m_saved = QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
    for (const size_t side : {0, 1}) { // load() follows each, and prefers the left side
        if (KeySpace *const keys = m_sides[side]->keys())
            keys->preferences().setTableChoice(idOfOtherSide(side), ignoreRulesGroup, m_saved);
    }
    announce();
}

void IgnoreForm::announce()
{
    const std::array words{tr("keys: %1"), tr("fields: %1"), tr("words: %1")};
    QStringList parts = m_secrets->isChecked() ? QStringList(tr("secrets")) : QStringList();
    for (size_t i = 0; i < m_lists.size(); ++i) {
        if (const QString list = m_lists[i]->text().trimmed(); !list.isEmpty())
            parts += words[i].arg(list);
    }
    m_summary->setText(parts.join(u" · "_s));
    m_summary->setEnabled(m_isOn->isChecked());
    m_line->setVisible(!parts.isEmpty());
    emit changed();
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

QString IgnoreForm::refusedText(const QList<PromotionRefusal> &refusals)
{
    if (refusals.isEmpty())
        return {};
    // In the order of PromotionRefusal::Cause.
    const std::array reasons{tr("The ignored field “%1” has no clear counterpart on the other side."),
                             tr("A secret has no clear counterpart on the other side."),
                             tr("A value cannot be parsed, so its ignored parts cannot be found."),
                             tr("It is not clear whether “%1” should be replaced with its paired word."),
                             tr("It is not clear which key is its counterpart under the word pairs."),
                             tr("The value cannot be written with its ignored parts unchanged.")};
    QStringList lines{
        tr("%Ln key(s) cannot be staged with the ignore rules:", nullptr, int(refusals.size()))};
    for (const PromotionRefusal &refusal : refusals.mid(0, SourceFacts::maxNames)) {
        lines += shortName(refusal.key) + u": "_s +
                 QString(reasons[size_t(refusal.cause)]).replace("%1"_L1, shortName(refusal.detail));
    }
    if (refusals.size() > SourceFacts::maxNames)
        lines += tr("Stage fewer keys at a time to see the other reasons.");
    return lines.join(u'\n');
}

} // namespace etcdscope
