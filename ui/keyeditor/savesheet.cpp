// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/savesheet.h"

#include "core/base/onworker.h"
#include "core/edit/guard/writevalidation.h"
#include "core/edit/journal.h"
#include "core/edit/keyspace.h"
#include "core/kubernetes/storedobject.h"
#include "core/values/encryption.h"
#include "core/values/kubernetesobject.h"
#include "core/values/secret.h"
#include "core/values/valuetext.h"
#include "ui/keyeditor/targetname.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/objecttext.h"
#include "ui/values/secretbutton.h"
#include "ui/widgets/diffrows.h"
#include "ui/widgets/diffview.h"
#include "ui/widgets/emptyview.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>

#include <utility>

namespace etcdscope {

namespace {

/// Whether an API server cannot read `saved`, and can read `edited` in its place.
bool mendsStoredObject(const QByteArray &saved, const QByteArray &edited, const Encoding &encoding)
{
    if (saved.isEmpty() || !storedObject(edited) ||
        (!storedObject(saved) && usualResourceFolder(encoding.key).isEmpty()))
        return false;
    const Decrypted after = clearValue(edited, encoding.key, encoding.encryptionKeys.get());
    if (after.problem || examineObject(after.bytes).defect)
        return false;
    const Decrypted before = clearValue(saved, encoding.key, encoding.encryptionKeys.get());
    if (before.problem) // unless the file decrypts the edit, it may just be the wrong one
        return before.problem == DecryptionProblem::Rejected && encryptedBy(saved) == encryptedBy(edited);
    const std::optional<ObjectDefect> defect = examineObject(before.bytes).defect;
    return defect && !ObjectText::defect(*defect).isEmpty();
}

} // namespace

SaveSheet::SaveSheet(WriteTarget &target, KeySpace &keys, QWidget *parent)
    : Sheet(target, QStringLiteral("save"), Kind::Form, parent)
    , m_keys(keys)
    , m_limit(new MessageBar(this))
    , m_undoNote(new UndoNote(keys.journal(), QStringLiteral("save"), this))
    , m_apiServer(new MessageBar(this))
    , m_stack(new QStackedWidget(this))
    , m_difference(new DiffView(this))
    , m_secret(new SecretButton(QStringLiteral("save"), this))
{
    setObjectName(QStringLiteral("saveSheet"));
    setFocusPolicy(Qt::ClickFocus); // while there is nothing to confirm yet
    m_limit->setObjectName(QStringLiteral("saveLimit"));
    m_limit->setClosable(false);
    auto *const waiting = new EmptyView(this);
    waiting->setContent(tr("Comparing…"), {});
    m_stack->addWidget(waiting);
    m_stack->addWidget(m_difference);
    add(m_limit);
    add(m_undoNote);
    addProblemList(QStringLiteral("save"));
    add(m_apiServer);
    m_apiServer->setObjectName(QStringLiteral("saveApiServer"));
    m_apiServer->setClosable(false);
    auto *const secretRow = new QHBoxLayout;
    secretRow->addWidget(m_secret, 0, Qt::AlignLeft);
    add(secretRow);
    m_secret->follow(m_encoding);
    connect(m_secret, &SecretButton::switched, this, &SaveSheet::compare);
    addWide(m_stack);
    connect(addStageButton(QStringLiteral("save")), &QPushButton::clicked, this, &SaveSheet::staged);
    backButton().setText(tr("Back"));
    target.showText(this, [this](const QString &) { nameButton(); });
}

void SaveSheet::nameButton()
{
    confirmButton().setText(hasProblems() ? tr("Save Anyway")
                                          : tr("Save to %1").arg(nameOnButton(target(), fontMetrics())));
    confirmButton().setAccessibleName(confirmButton().text());
    setButtonRole(confirmButton(),
                  hasProblems() || warnsOfApiServer() ? ButtonRole::Danger : ButtonRole::Main);
}

bool SaveSheet::warnsOfApiServer() const
{
    return !m_apiServer->isHidden();
}

void SaveSheet::present(const Entry &base, const QByteArray &value, const StoreFeatures &features,
                        const Encoding &encoding, const Siblings &siblings)
{
    m_isNew = base.modRevision == 0;
    const QString bytes =
        tr("%1 → %2").arg(formatExactSize(base.value.size()), formatExactSize(value.size()));
    title().setText(tr("Changes: %1").arg(bytes));
    m_difference->setSides(m_isNew ? tr("nothing") : positionText(features, base.modRevision),
                           tr("your edit"));
    showProblems({});
    if (storedObject(value))
        m_apiServer->showMessage(Severity::Warning, ObjectText::bypassWarning());
    else
        m_apiServer->dismiss();
    nameButton();
    m_compared = false;
    check();
    m_problem = valueProblem(features, value);
    const QString limit = requestLimitText(base.key, value, features.requestLimit);
    if (!m_problem.isEmpty())
        m_limit->showMessage(Severity::Critical, m_problem);
    else if (limit.isEmpty())
        m_limit->dismiss();
    else
        m_limit->showMessage(Severity::Warning, limit);
    m_undoNote->expect(Journal::bytesFor(base.key.size(), base.value.size(), value.size()));
    m_stack->setCurrentIndex(0);
    setAccessibleName(title().text());
    setFocus(); // Enter must not go back because it came too soon
    m_saved = base;
    m_edited = value;
    m_encoding = encoding;
    m_siblings = siblings;
    m_secret->cover();
    compare();
}

void SaveSheet::compare()
{
    m_checking.cancel();
    m_comparing.cancel();
    const AppCheck apps = AppCheck::of(Write::save(m_saved, m_edited));
    if (!apps.concerns(m_keys))
        return compareWith({});
    m_checking =
        apps.run(m_keys).then(this, [this](const Result<AppProblems> &found) { compareWith(*found); });
}

void SaveSheet::compareWith(const AppProblems &apps)
{
    m_comparing = onWorker(
        this,
        [apps, left = m_saved.value, right = m_edited, encoding = m_encoding, isNew = m_isNew,
         siblings = m_siblings, showsSecret = m_secret->showsValues()] {
            const std::optional<Difference> covered = coveredDifference(left, right, encoding);
            const Difference difference =
                covered && !showsSecret ? *covered : readableDifference(left, right, encoding);
            ProblemReport report;
            AppProblems others = apps;
            const Validation input{right, encoding, isNew ? std::nullopt : std::optional(left), siblings};
            report.add(encoding.key, takeProblems(others, encoding.key, validate(input).problems));
            for (const auto &[key, problems] : others)
                report.add(key, problems);
            return std::tuple(difference, unifiedRows(difference), report, covered.has_value(),
                              mendsStoredObject(left, right, encoding));
        },
        [this](const auto &compared) {
            const auto &[difference, rows, report, hasSecret, mends] = compared;
            if (mends)
                m_apiServer->showMessage(Severity::Warning, ObjectText::mendingWarning());
            m_secret->setVisible(hasSecret);
            showProblems(report, std::ranges::any_of(report.rows, [this](const auto &row) {
                             return row.key != m_encoding.key;
                         }));
            nameButton();
            m_difference->setDifference(difference, rows);
            if (m_stack->currentIndex() == 1)
                return; // only the values were shown or hidden
            m_stack->setCurrentIndex(1);
            m_compared = true;
            check();
            if (isVisible() && isAncestorOf(QWidget::focusWidget() ? QWidget::focusWidget() : this))
                (warnsOfApiServer() || hasProblems() ? backButton() : confirmButton()).setFocus();
        });
}

QString SaveSheet::objection() const
{
    if (!m_problem.isEmpty())
        return m_problem;
    return m_compared ? QString() : tr("The diff is not ready yet.");
}

void SaveSheet::confirm()
{
    m_compared = false;
    check();
    emit confirmed();
}

} // namespace etcdscope
