// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/secretactions.h"

#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"

#include <QAbstractItemView>
#include <QAction>
#include <QDialog>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

#include <array>
#include <utility>
#include <vector>

namespace etcdscope {

SecretActions::SecretActions(SessionView &view, ActionRegistry &actions)
    : QObject(&view)
    , m_view(view)
    , m_reveal(actions.add(&view, {.id = "view.revealSecrets",
                                   .text = tr("Reveal Secrets"),
                                   .group = SessionView::tr("View"),
                                   .section = MenuSection::Secrets}))
    , m_patterns(actions.add(&view, {.id = "view.secretPatterns",
                                     .text = tr("Secret Patterns…"),
                                     .group = SessionView::tr("View"),
                                     .section = MenuSection::Secrets}))
{
    m_reveal->setCheckable(true);
    connect(m_reveal, &QAction::toggled, this, &SecretActions::applyMaskingToLinks);
    connect(m_patterns, &QAction::triggered, this, &SecretActions::editPatterns);
    connect(&view.session(), &Session::opened, this, &SecretActions::applyMaskingToLinks);
    connect(&view.session(), &Session::linkAdded, this, &SecretActions::applyMaskingToLinks);
    applyMaskingToLinks();
}

void SecretActions::applyMaskingToLinks()
{
    const std::vector<Link *> links = m_view.session().links();
    ActionRegistry::setUnavailable(m_patterns,
                                   links.empty() ? tr("The cluster is not open yet.") : QString());
    for (Link *const link : links) {
        Preferences &preferences = link->keys().preferences();
        preferences.useSecretRules(m_reveal->isChecked());
        preferences.disconnect(this);
        connect(&preferences, &Preferences::changed, this,
                [this, &preferences, used = preferences.rules().secrets()]() mutable {
                    const auto former = std::exchange(used, preferences.rules().secrets());
                    if (former == used)
                        return;
                    for (SecretButton *const button : m_view.findChildren<SecretButton *>())
                        button->replaceRules(former, used);
                    for (const QAbstractItemView *const list : m_view.findChildren<QAbstractItemView *>())
                        list->viewport()->update();
                });
    }
}

void SecretActions::editPatterns()
{
    struct List
    {
        QStringList SecretPatterns::*patterns;
        const char *name;
        QString title;
        const char *example;
    };
    const std::array<List, 4> lists{{
        {&SecretPatterns::keys, "secretKeys", tr("Also mask these keys"), "/vault/*"},
        {&SecretPatterns::fields, "secretFields", tr("Also mask these fields"), "db.pin"},
        {&SecretPatterns::exemptKeys, "exemptKeys", tr("Never mask these keys"), "/demo/*"},
        {&SecretPatterns::exemptFields, "exemptFields", tr("Never mask these fields"), "*_token"},
    }};
    const std::vector<Link *> links = m_view.session().links();
    if (links.empty())
        return;
    const SecretPatterns saved = links.front()->keys().preferences().secretPatterns();
    auto *const dialog = new QDialog(&m_view);
    dialog->setObjectName(QStringLiteral("secretPatternsDialog"));
    dialog->setWindowTitle(tr("Secret Patterns"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto *const grid = new QGridLayout(dialog);
    QLabel *const note =
        plainLabel(tr("Passwords, tokens and private keys are masked automatically. Enter one "
                      "pattern per line, in which * stands for any text. The patterns apply to "
                      "this connection."),
                   dialog);
    note->setWordWrap(true);
    grid->addWidget(note, 0, 0, 1, 2);
    std::vector<std::pair<QStringList SecretPatterns::*, QPlainTextEdit *>> fields;
    for (const List &list : lists) {
        auto *const field = new QPlainTextEdit((saved.*list.patterns).join(u'\n'), dialog);
        field->setObjectName(QLatin1String(list.name));
        field->setAccessibleName(list.title);
        field->setPlaceholderText(QLatin1String(list.example));
        field->setTabChangesFocus(true);
        const auto place = int(fields.size());
        grid->addWidget(plainLabel(list.title, dialog), 1 + (place / 2 * 2), place % 2);
        grid->addWidget(field, 2 + (place / 2 * 2), place % 2);
        fields.emplace_back(list.patterns, field);
    }
    auto *const buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel, dialog);
    buttons->button(QDialogButtonBox::Save)->setObjectName(QStringLiteral("secretPatternsSave"));
    buttons->button(QDialogButtonBox::Cancel)->setObjectName(QStringLiteral("secretPatternsCancel"));
    grid->addWidget(buttons, 5, 0, 1, 2);
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, this, [this, fields] {
        SecretPatterns chosen;
        for (const auto &[patterns, field] : fields) {
            for (const QString &line : field->toPlainText().split(u'\n'))
                chosen.*patterns += line.trimmed();
            (chosen.*patterns).removeAll(QString());
        }
        for (Link *const link : m_view.session().links())
            link->keys().preferences().setSecretPatterns(chosen);
    });
    dialog->resize(620, 380);
    dialog->open();
}

} // namespace etcdscope
