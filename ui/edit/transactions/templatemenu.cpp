// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/transactions/templatemenu.h"

#include "core/commands/txnsource.h"
#include "core/edit/transactions/txnparser.h"
#include "core/edit/writes/keyspace.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/sheets/question.h"

#include <QLineEdit>
#include <QPushButton>

#include <vector>

namespace etcdscope {

TemplateMenu::TemplateMenu(KeySpace &keys, std::function<QString()> text, QWidget *parent)
    : QMenu(parent)
    , m_keys(keys)
    , m_text(std::move(text))
    , m_forget(new QMenu(tr("&Delete Template"), this))
{
    setObjectName(QStringLiteral("txnTemplateMenu"));
    connect(this, &QMenu::aboutToShow, this, &TemplateMenu::fill);
}

QList<std::pair<QString, QString>> TemplateMenu::usual() const
{
    const StoreFeatures features = m_keys.store().features();
    // A longer name would fill the editor, and take up to a second to lay out.
    const QByteArray key = m_keys.lastOpened().size() <= 10'000 ? m_keys.lastOpened() : QByteArray();
    const Condition still{.key = key, .target = Condition::Target::Value};
    // Only a key that is known to be permanent may be written without a lease.
    const auto row = m_keys.index().find(key);
    const bool mayExpire = row ? m_keys.index().row(*row).lease != 0
                               : features.leases && !key.isEmpty() && !m_keys.feed().isComplete();
    const PutStep update{.key = key, .lease = mayExpire ? LeaseChoice::keep() : LeaseChoice::detach()};
    const auto text = [&](const Condition &condition, const Step &step) {
        return txnText({{condition},
                        {step},
                        std::vector<Step>(features.transactions ? 1 : 0, ReadStep{KeyRange::single(key)})});
    };
    return {{tr("&Update If Value Matches…"), text(still, update)},
            {tr("Update If Revisio&n Matches…"), text(Condition::unchangedSince(key, 0), update)},
            {tr("&Create If Missing"),
             text(Condition::absent(key), PutStep{.key = key, .lease = LeaseChoice::detach()})},
            {tr("De&lete If Value Matches…"), text(still, RemoveStep{KeyRange::single(key)})},
            {tr("&Empty"), txnText({})}};
}

void TemplateMenu::fill()
{
    clear();
    m_forget->clear();
    for (const auto &one : usual())
        addAction(one.first, this, [this, one] { emit chosen(one.second); });
    addSeparator();
    const TemplateStore::Texts kept = m_keys.templates().texts();
    for (const QString &name : kept.keys()) {
        const QString label = withPlainAmpersands(name);
        addAction(label, this, [this, text = kept[name]] { emit chosen(text); });
        m_forget->addAction(label, this, [this, name] {
            TemplateStore::Texts rest = m_keys.templates().texts();
            rest.remove(name);
            m_keys.templates().setTexts(rest);
            emit noted(tr("The template “%1” was deleted.").arg(name));
        });
    }
    addSeparator();
    addAction(tr("&Save as Template…"), this, &TemplateMenu::askForName)
        ->setObjectName(QStringLiteral("txnKeep"));
    addMenu(m_forget)->setVisible(!kept.isEmpty());
}

void TemplateMenu::askForName()
{
    auto *const field = new QLineEdit(tr("Template %1").arg(m_keys.templates().texts().size() + 1));
    field->selectAll();
    const auto save = [this, field] {
        const QString name = field->text().simplified();
        if (name.isEmpty())
            return emit noted(tr("Not saved: a template needs a name."));
        // A template is written to disk, and a pasted command may have a password.
        const ParsedTxn parsed = parseTxn(m_text());
        if (parsed.problem == ParsedTxn::Problem::ShellCommand ||
            parsed.problem == ParsedTxn::Problem::ShellVariable)
            return emit noted(tr("Not saved: remove the command around the transaction first."));
        TemplateStore::Texts texts = m_keys.templates().texts();
        texts[name] = parsed.input.value_or(m_text());
        m_keys.templates().setTexts(texts);
        emit noted((m_keys.keepsTemplate(texts[name]) ? tr("“%1” is saved with this connection.")
                                                      : tr("“%1” is kept until you close this tab."))
                       .arg(name));
    };
    QPushButton &button =
        ask(*parentWidget(), {.name = "templateQuestion",
                              .title = tr("Save as Template"),
                              .answers = {{tr("Save"), "templateSave", save, ButtonRole::Main}},
                              .field = field,
                              .fieldLabel = tr("&Name")})
            .firstButton();
    const auto nameButton = [this, &button](const QString &name) {
        button.setText(m_keys.templates().texts().contains(name.simplified()) ? tr("Replace") : tr("Save"));
    };
    connect(field, &QLineEdit::textChanged, &button, nameButton);
    nameButton(field->text());
}

} // namespace etcdscope
