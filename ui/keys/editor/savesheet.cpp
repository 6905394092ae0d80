// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/savesheet.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/storedobject.h"
#include "ui/edit/values/diff/diffcopier.h"
#include "ui/edit/values/diff/diffview.h"
#include "ui/edit/values/objecttext.h"
#include "ui/edit/values/secretbutton.h"
#include "ui/keys/editor/targetname.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/workspace/undonote.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QButtonGroup>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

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
    , m_cause(new MessageBar(this))
    , m_limit(new MessageBar(this))
    , m_undoNote(new UndoNote(keys, QStringLiteral("save"), this))
    , m_apiServer(new MessageBar(this))
    , m_stack(new QStackedWidget(this))
    , m_difference(new DiffView(QStringLiteral("diff"), DiffView::Height::Available, this))
    , m_secret(new SecretButton(QStringLiteral("save"), this))
    , m_layout(new QButtonGroup(this))
{
    setObjectName(QStringLiteral("saveSheet"));
    setFocusPolicy(Qt::ClickFocus); // while there is nothing to confirm yet
    m_limit->setObjectName(QStringLiteral("saveLimit"));
    m_limit->setClosable(false);
    auto *const waiting = new EmptyView(this);
    waiting->setContent(tr("Comparing…"), {});
    m_stack->addWidget(waiting);
    m_stack->addWidget(m_difference);
    m_cause->setObjectName(QStringLiteral("saveCause"));
    m_cause->setClosable(false);
    add(m_cause);
    add(m_limit);
    add(m_undoNote);
    addProblemList(QStringLiteral("save"));
    add(m_apiServer);
    m_apiServer->setObjectName(QStringLiteral("saveApiServer"));
    m_apiServer->setClosable(false);
    m_secret->trackEncoding(m_encoding);
    connect(m_secret, &SecretButton::maskingChanged, this, &SaveSheet::compare);
    addWide(m_stack);
    m_difference->unifiedOrLeftView()->setAccessibleDescription(
        tr("Alt+Down and Alt+Up move between changes."));
    m_difference->unifiedOrLeftView()->setPlaceholderText(tr("No difference"));
    QPushButton *const stage = addStageButton(QStringLiteral("save"));
    connect(stage, &QPushButton::clicked, this, &SaveSheet::staged);
    buildHeader();
    QHBoxLayout &buttons = buttonRow();
    buttons.removeWidget(stage);
    buttons.insertWidget(buttons.indexOf(&confirmButton()), stage);
    buttons.insertWidget(0, m_secret);
    orderTabsByLayout(*this);
    target.showText(this, [this](const QString &) { nameButton(); });
}

void SaveSheet::buildHeader()
{
    QHBoxLayout &head = addHeader();
    QToolButton *const copyButton = DiffCopier::newButton(QStringLiteral("save"), this);
    head.addWidget(copyButton);
    head.addLayout(newSegments(
        *m_layout, {{tr("Unified"), "saveUnified"}, {tr("Side by Side"), "saveSideBySide"}}, this));
    QAction *const copy =
        DiffCopier::addCopyActionsTo({this, m_difference, m_difference->unifiedOrLeftView()}, [this] {
            return ComparedValues::of(m_write.expected ? std::optional(m_write.expected->value)
                                                       : std::nullopt,
                                      m_write.value, m_encoding);
        });
    connect(copyButton, &QToolButton::clicked, copy, &QAction::trigger);
    connect(m_layout, &QButtonGroup::idClicked, this, &SaveSheet::compare);
}

void SaveSheet::nameButton()
{
    const QString name = nameOnButton(target(), fontMetrics());
    const bool destroys = m_overwrites && m_write.expected;
    if (destroys)
        confirmButton().setText(hasProblems() ? tr("Overwrite Anyway") : tr("Overwrite in %1").arg(name));
    else if (m_overwrites)
        confirmButton().setText(hasProblems() ? tr("Recreate Anyway") : tr("Recreate in %1").arg(name));
    else
        confirmButton().setText(hasProblems() ? tr("Save Anyway") : tr("Save to %1").arg(name));
    confirmButton().setAccessibleName(confirmButton().text());
    setButtonRole(confirmButton(),
                  hasProblems() || warnsOfApiServer() || destroys ? ButtonRole::Danger : ButtonRole::Main);
}

bool SaveSheet::warnsOfApiServer() const
{
    return !m_apiServer->isHidden();
}

Consent SaveSheet::consent() const
{
    Consent seen = Sheet::consent();
    seen.bypassesApiServer = warnsOfApiServer();
    if (seen.problems)
        seen.problems->changedSecrets = m_changedSecrets;
    return seen;
}

void SaveSheet::showWrite(const Write &write, const QString &cause)
{
    const Entry base = write.expected.value_or(Entry());
    m_write = write;
    m_overwrites = !cause.isEmpty();
    setKind(m_overwrites ? Kind::Question : Kind::Form);
    m_undoNote->setWriteSize(Journal::bytesFor(write.key.size(), base.value.size(), write.value.size()));
    m_undoNote->checkValues(2, [write, base](quint32 i) {
        return Entry{write.key, i == 0 ? base.value : write.value};
    });
    QStringList sentences{cause};
    if (m_overwrites)
        sentences += write.expected ? tr("Saving overwrites that change.") : tr("Saving recreates the key.");
    if (write.losesExpiry())
        sentences += tr("To keep its lease or set a TTL, choose Stage instead.");
    m_cause->setMessage(Severity::Warning, sentences.join(u' ').trimmed());
}

void SaveSheet::present(const Write &write, const Encoding &encoding, const Siblings &siblings,
                        const QString &cause)
{
    const StoreFeatures features = m_keys.store().features();
    showWrite(write, cause);
    dropEarlyEnter();
    showProblems({});
    if (storedObject(write.value))
        m_apiServer->showMessage(Severity::Warning, ObjectText::bypassWarning());
    else
        m_apiServer->dismiss();
    nameButton();
    m_compared = false;
    m_unseen = QDeadlineTimer(0);
    m_problem = valueProblem(features, write.value);
    check();
    const QString limit = requestLimitText(write.key, write.value, features.requestLimit);
    if (!m_problem.isEmpty())
        m_limit->showMessage(Severity::Critical, m_problem);
    else
        m_limit->setMessage(Severity::Warning, limit);
    title().setText(tr("Review changes"));
    setAccessibleName(title().text());
    m_stack->setCurrentIndex(0);
    setFocus(); // Enter must not go back because it came too soon
    m_encoding = encoding;
    m_siblings = siblings;
    m_secret->hideValues();
    compare();
}

void SaveSheet::follow(const Write &write, const QString &cause)
{
    const bool isSame = write.expected.has_value() == m_write.expected.has_value() &&
                        (!write.expected || write.expected->value == m_write.expected->value);
    showWrite(write, cause);
    if (isSame)
        return;
    m_unseen = QDeadlineTimer(QDeadlineTimer::Forever);
    compare();
}

/// The diff and the validation take about equally long, so each gets a worker of its own.
void SaveSheet::compare()
{
    m_checking.cancel();
    m_validating.cancel();
    m_rows.reset();
    m_validation.reset();
    m_source = {.before = m_write.expected.value_or(Entry()).value,
                .after = m_write.value,
                .isSideBySide = m_layout->checkedId() == 1,
                .encoding = m_encoding,
                .showsSecret = m_secret->showsValues()};
    m_comparing = onWorker(
        this, [source = m_source](const StopToken &stop) { return ReviewRows::of(source, stop); },
        [this](ReviewRows rows) {
            m_rows = std::move(rows);
            showReviewIfComplete();
        });
    const AppCheck apps = AppCheck::of(m_write);
    if (!apps.isWorthRunning(m_keys))
        return validate({});
    m_checking = apps.run(m_keys).then(this, [this](const Result<AppProblems> &found) { validate(*found); });
}

void SaveSheet::validate(const AppProblems &apps)
{
    m_validating = onWorker(
        this,
        [apps, source = m_source, write = m_write, siblings = m_siblings](const StopToken &stop) {
            Validation validation{.mendsObject =
                                      mendsStoredObject(source.before, source.after, source.encoding)};
            AppProblems others = apps;
            addWriteProblems(write, source.encoding, siblings, others, validation.report, {}, stop);
            for (const auto &[key, problems] : others)
                validation.report.add(key, problems);
            return validation;
        },
        [this](Validation validation) {
            m_validation = std::move(validation);
            showReviewIfComplete();
        });
}

void SaveSheet::showReviewIfComplete()
{
    if (!m_rows || !m_validation)
        return;
    const ReviewRows rows = std::move(*m_rows);
    const ProblemReport report = std::move(m_validation->report);
    if (m_validation->mendsObject)
        m_apiServer->showMessage(Severity::Warning, ObjectText::repairWarning());
    m_secret->setVisible(rows.hasSecret);
    m_changedSecrets = rows.changedSecrets;
    showProblems(report, std::ranges::any_of(report.rows,
                                             [this](const auto &row) { return row.key != m_encoding.key; }));
    nameButton();
    title().setText(m_write.expected ? rows.summary.title : tr("New key"));
    setAccessibleName(title().text());
    m_difference->setRows(m_source, rows);
    constexpr int readingTime = 300; // milliseconds; an earlier click was meant for the former diff
    if (m_unseen.isForever())
        m_unseen.setRemainingTime(readingTime);
    if (m_stack->currentIndex() == 1)
        return;
    m_stack->setCurrentIndex(1);
    m_compared = true;
    check();
    if (isVisible() && isAncestorOf(QWidget::focusWidget() ? QWidget::focusWidget() : this))
        (warnsOfApiServer() || hasProblems() || m_overwrites
             ? backButton()
             : static_cast<QAbstractButton &>(confirmButton()))
            .setFocus();
}

void SaveSheet::keyPressEvent(QKeyEvent *event)
{
    auto *const tool = qobject_cast<QToolButton *>(focusWidget());
    if (tool && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        tool->click(); // Enter on Copy Diff must not save
    else
        Sheet::keyPressEvent(event);
}

QString SaveSheet::objection() const
{
    if (!m_problem.isEmpty())
        return m_problem;
    return m_compared ? QString() : tr("The diff is not ready yet.");
}

void SaveSheet::confirm()
{
    if (!m_unseen.hasExpired())
        return;
    m_compared = false;
    check();
    emit confirmed();
}

} // namespace etcdscope
