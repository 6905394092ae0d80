// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/query/querystar.h"

#include "core/keys/query/language/querytext.h"
#include "core/keys/query/query.h"
#include "core/values/preferences/preferences.h"
#include "ui/keys/query/queryfield.h"
#include "ui/text/query/keptqueries.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/sheets/question.h"

#include <QAction>
#include <QJsonObject>
#include <QKeySequence>
#include <QLineEdit>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QString>
#include <QToolButton>

#include <utility>

namespace etcdscope {

namespace {

constexpr int maxQueryNameLength = 60;

} // namespace

QueryStar::QueryStar(QueryField &field, Preferences &preferences, QWidget *parent)
    : QToolButton(parent)
    , m_field(field)
    , m_preferences(&preferences)
{
    setObjectName(field.objectName() + QLatin1String("Star"));
    setAccessibleName(tr("Saved queries"));
    setAutoRaise(true);
    setFocusPolicy(Qt::TabFocus);
    setIconSize({14, 14});
    setCursor(Qt::ArrowCursor);
    connect(this, &QToolButton::clicked, this, &QueryStar::showQueryMenu);
    connect(&field, &QueryField::queryChanged, this, &QueryStar::updateIconAndToolTip);
    connect(&preferences, &Preferences::changed, this, &QueryStar::readSavedQueries);
    readSavedQueries();
}

void QueryStar::readSavedQueries()
{
    m_kept = keptQueries(*m_preferences);
    updateIconAndToolTip();
}

QString QueryStar::currentName() const
{
    if (m_kept.isEmpty())
        return {};
    const QJsonObject current = m_field.interpretedQuery().text().toJson();
    for (const KeptQuery &kept : m_kept) {
        if (kept.text.toJson() == current || Query(kept.text).inLanguage(QLocale()).toJson() == current)
            return kept.name;
    }
    return {};
}

void QueryStar::updateIconAndToolTip()
{
    const QString name = currentName();
    const QString state = name.isEmpty() ? QString() : tr("Saved as “%1”").arg(name);
    setIcon(glyphIcon(Glyph::Star, name.isEmpty() ? Tone::Muted : Tone::Warning));
    setAccessibleDescription(state);
    setToolTip(
        plainToolTip(tr("%1 (%2)", "a button, and its shortcut")
                         .arg(state.isEmpty() ? accessibleName() : state,
                              QKeySequence(Qt::ALT | Qt::Key_Down).toString(QKeySequence::NativeText))));
}

void QueryStar::showQueryMenu()
{
    if (!m_preferences)
        return;
    auto *const menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("keptQueries"));
    menu->setAccessibleName(accessibleName());
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    const Query query = m_field.interpretedQuery();
    const QString current = currentName();
    if (current.isEmpty()) {
        QAction *const keep = menu->addAction(tr("&Save Query…"), this, [this, query] {
            promptForName(query.text().toJson(), {}, query.text().pattern.text.simplified());
        });
        keep->setObjectName(QStringLiteral("keepQuery"));
        keep->setEnabled(query.kind() != Query::Kind::Empty && !query.mistake());
        if (!keep->isEnabled())
            keep->setToolTip(tr("Type a complete query first."));
        if (query.hasSecret(m_preferences->rules().secrets())) {
            keep->setEnabled(false);
            keep->setText(tr("To save this query, remove its secret"));
        }
        menu->addSeparator();
    }
    for (const KeptQuery &kept : std::as_const(m_kept)) {
        QAction *const run = menu->addAction(withPlainAmpersands(kept.name), this,
                                             [this, kept] { emit savedQueryChosen(kept.text); });
        run->setToolTip(plainToolTip(kept.text.pattern.text));
        run->setCheckable(kept.name == current);
        run->setChecked(kept.name == current);
    }
    menu->addSeparator();
    addEditActions(*menu);
    const QWidget &anchor = isVisible() ? static_cast<QWidget &>(*this) : m_field;
    menu->popup(anchor.mapToGlobal(QPoint(0, anchor.height())));
}

void QueryStar::addEditActions(QMenu &menu)
{
    if (!m_kept.isEmpty()) {
        QMenu *const rename = menu.addMenu(tr("Re&name"));
        QMenu *const remove = menu.addMenu(tr("&Remove"));
        rename->setObjectName(QStringLiteral("renameQuery"));
        remove->setObjectName(QStringLiteral("removeQuery"));
        for (const KeptQuery &kept : std::as_const(m_kept)) {
            // Use the stored JSON, so that members added by a newer release survive a rename or an undo.
            const QJsonObject stored = m_preferences->query(kept.name);
            rename->addAction(withPlainAmpersands(kept.name), this,
                              [this, stored, name = kept.name] { promptForName(stored, name, name); });
            remove->addAction(withPlainAmpersands(kept.name), m_preferences.data(),
                              [this, stored, name = kept.name] {
                                  m_removedName = name;
                                  m_removed = stored;
                                  m_preferences->setQuery(name, {});
                              });
        }
    }
    if (!m_removedName.isEmpty() && m_preferences->query(m_removedName).isEmpty()) {
        menu.addAction(tr("&Undo Removing “%1”").arg(withPlainAmpersands(m_removedName)),
                       m_preferences.data(),
                       [this] { m_preferences->setQuery(std::exchange(m_removedName, {}), m_removed); })
            ->setObjectName(QStringLiteral("undoRemoveQuery"));
    }
}

/// `oldName` is empty for a query that is not saved yet.
void QueryStar::promptForName(const QJsonObject &query, const QString &oldName, const QString &proposal)
{
    auto *const name = new QLineEdit;
    name->setObjectName(QStringLiteral("queryName"));
    name->setMaxLength(maxQueryNameLength);
    name->setText(proposal);
    name->selectAll();
    auto *const note = new FieldNote(name);
    const auto save = [this, name, query, oldName] {
        const QString typed = name->text().simplified();
        if (!m_preferences || typed == oldName)
            return;
        m_preferences->setQuery(typed, query);
        if (!oldName.isEmpty())
            m_preferences->setQuery(oldName, {});
    };
    QPushButton *const confirm =
        &ask(m_field, {.name = "queryNaming",
                       .title = oldName.isEmpty() ? tr("Save Query") : tr("Rename Query"),
                       .answers = {{tr("Save"), "queryNameConfirm", save, ButtonRole::Main}},
                       .cancel = {.name = "queryNameCancel"},
                       .field = name,
                       .fieldLabel = tr("&Name"),
                       .fieldNote = note})
             .firstButton();

    const auto check = [this, name, note, confirm, oldName] {
        const QString typed = name->text().simplified();
        const bool replaces = typed != oldName && m_preferences && !m_preferences->query(typed).isEmpty();
        confirm->setEnabled(!typed.isEmpty());
        confirm->setText(replaces ? tr("Replace") : oldName.isEmpty() ? tr("Save") : tr("Rename"));
        if (replaces)
            note->warn(tr("Another query has this name, and will be replaced."));
        else
            note->explain(tr("The query is saved on this computer, for this connection."));
    };
    connect(name, &QLineEdit::textChanged, confirm, check);
    check();
}

} // namespace etcdscope
