// SPDX-License-Identifier: Apache-2.0
#include "ui/coordination/locks/acquiresheet.h"

#include "core/base/printable.h"
#include "ui/text/keytext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/durationbox.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QSysInfo>

namespace etcdscope {

namespace {

constexpr int longestTimeToLive = 1'000'000'000; // seconds; the API counts wrongly with much more

QLineEdit *makeField(const QString &name, QWidget *parent)
{
    auto *field = new QLineEdit(parent);
    field->setObjectName(name);
    field->setFont(monospaceFont());
    return field;
}

} // namespace

AcquireSheet::AcquireSheet(WriteTarget &target, bool isElection, const std::vector<LockBoard *> &boards,
                           const LockBoard *board, const QByteArray &name)
    : Sheet(target, QStringLiteral("acquire"), Kind::Form)
    , m_isElection(isElection)
    , m_boards(boards.begin(), boards.end())
    , m_presented(printable(name))
    , m_recipe(new QComboBox(this))
    , m_name(makeField(QStringLiteral("acquireName"), this))
    , m_candidate(makeField(QStringLiteral("acquireCandidate"), this))
    , m_ends(new QComboBox(this))
    , m_seconds(new DurationBox(std::chrono::seconds(1), tr(" s"), this))
    , m_renewing(new QCheckBox(tr("&Renew while this tab is open"), this))
    , m_forever(makeSentences(QStringLiteral("acquireForever"), this))
    , m_patience(new QComboBox(this))
    , m_patienceSeconds(new DurationBox(std::chrono::seconds(1), tr(" s"), this))
    , m_problem(makeSentences(QStringLiteral("acquireProblem"), this))
{
    setObjectName(QStringLiteral("acquireSheet"));
    m_recipe->setObjectName(QStringLiteral("acquireRecipe"));
    m_recipe->setAccessibleName(tr("Kind"));
    m_recipe->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const LockBoard *one : boards) {
        const QString recipe = LockText::recipe(one->locks().recipe(), isElection);
        const QByteArray prefix = one->locks().place({});
        m_recipe->addItem(prefix.isEmpty() ? recipe : tr("%1, below %2").arg(recipe, shortName(prefix)));
        if (one == board)
            m_recipe->setCurrentIndex(m_recipe->count() - 1);
    }
    m_name->setText(m_presented);
    QLineEdit *const first = isElection && !name.isEmpty() ? m_candidate : m_name;
    setFirstFocus(*this, first);
    buildFields();
    first->selectAll();
    buildLayout();
    fieldsChanged();
}

void AcquireSheet::buildFields()
{
    const QByteArray host = QSysInfo::machineHostName().toUtf8();
    m_candidate->setText(host.isEmpty() ? QStringLiteral("localhost") : printable(host));
    m_ends->setObjectName(QStringLiteral("acquireEnds"));
    m_ends->addItems({tr("When the TTL expires"), tr("Only when released")});
    m_ends->setAccessibleName(tr("Ends"));
    if (m_isElection) {
        m_ends->setItemText(1, tr("Only when withdrawn"));
        m_ends->setCurrentIndex(1); // the TTL 0 of elections of old
    }
    m_seconds->setObjectName(QStringLiteral("acquireSeconds"));
    m_seconds->setAccessibleName(tr("TTL in seconds"));
    m_seconds->setRange(1, longestTimeToLive);
    m_seconds->setValue(60);
    m_renewing->setObjectName(QStringLiteral("acquireRenewing"));
    m_renewing->setChecked(true);
    m_forever->setText(tr("It stays even if Etcdscope quits or crashes, and must then be removed manually."));
    m_patience->setObjectName(QStringLiteral("acquirePatience"));
    m_patience->setAccessibleName(tr("If held"));
    m_patience->addItems({tr("Wait"), tr("Time out after"), tr("Do not wait")});
    m_patienceSeconds->setObjectName(QStringLiteral("acquirePatienceSeconds"));
    m_patienceSeconds->setAccessibleName(tr("Timeout in seconds"));
    m_patienceSeconds->setRange(1, 1'000'000);
    m_patienceSeconds->setValue(30);
    for (QSpinBox *box : {m_seconds, m_patienceSeconds}) // where the keyboard really is
        box->findChild<QLineEdit *>()->setAccessibleName(box->accessibleName());
    confirmButton().setText(m_isElection ? tr("Campaign") : tr("Acquire Lock"));
    for (QLineEdit *field : {m_name, m_candidate})
        connect(field, &QLineEdit::textChanged, this, &AcquireSheet::fieldsChanged);
    for (QComboBox *box : {m_recipe, m_ends, m_patience})
        connect(box, &QComboBox::currentIndexChanged, this, &AcquireSheet::fieldsChanged);
}

void AcquireSheet::buildLayout()
{
    target().showText(&title(), [this](const QString &text) {
        title().setText(
            (m_isElection ? tr("Campaign in an election in %1") : tr("Acquire a lock in %1")).arg(text));
    });
    addField(tr("T&ype"), m_recipe);
    addField(tr("&Name"), m_name);
    if (m_isElection)
        addField(tr("C&andidate"), m_candidate);
    else
        m_candidate->hide();
    addField(tr("En&ds"), m_ends);
    addField(tr("&TTL"), m_seconds);
    addField({}, m_renewing);
    addField({}, m_forever);
    addField(tr("If &held"), m_patience, m_patienceSeconds);
    add(m_problem);
}

/// Null if the user has removed its prefix meanwhile.
LockBoard *AcquireSheet::board() const
{
    return m_boards[m_recipe->currentIndex()];
}

QString AcquireSheet::typed() const
{
    return m_name->text() == m_presented ? QString() : tr("Your entry “%1” is kept.").arg(m_name->text());
}

QString AcquireSheet::problem() const
{
    if (!board())
        return tr("Choose another type.");
    const TypedKey name = readTypedKey(m_name->text());
    if (m_name->text().trimmed().isEmpty())
        return {}; // nothing typed yet
    if (!name.problem.isEmpty())
        return name.problem;
    const QString unfit = board()->locks().nameProblem(name.bytes);
    if (!unfit.isEmpty())
        return tr("This name is not valid (%1).").arg(unfit);
    if (m_isElection)
        return readTypedKey(m_candidate->text()).problem;
    return {};
}

void AcquireSheet::fieldsChanged()
{
    const LockRecipe recipe = board() ? board()->locks().recipe() : LockRecipe::InOrderLock;
    m_ends->setEnabled(recipe != LockRecipe::Etcd && recipe != LockRecipe::SingleKey); // these need a lease
    if (!m_ends->isEnabled())
        m_ends->setCurrentIndex(0);
    const bool ends = m_ends->currentIndex() == 0;
    m_seconds->setVisible(ends);
    m_renewing->setVisible(ends);
    m_forever->setVisible(!ends);
    m_patienceSeconds->setVisible(m_patience->currentIndex() == GiveUpAfter);
    const QString text = problem();
    m_problem->setText(text);
    m_problem->setVisible(!text.isEmpty());
    check();
}

QString AcquireSheet::objection() const
{
    if (m_name->text().trimmed().isEmpty())
        return tr("Enter a name.");
    if (m_isElection && m_candidate->text().trimmed().isEmpty())
        return tr("Enter a candidate name.");
    return problem();
}

void AcquireSheet::confirm()
{
    LockOptions options;
    options.timeToLive =
        m_ends->currentIndex() == 0 ? std::optional<qint64>(m_seconds->value()) : std::nullopt;
    options.renewing = m_renewing->isChecked();
    if (m_patience->currentIndex() == GiveUpAfter)
        options.patience = m_patienceSeconds->value() * 1'000;
    else if (m_patience->currentIndex() == DoNotWait)
        options.patience = 1;
    if (m_isElection)
        options.token = readTypedKey(m_candidate->text()).bytes;
    emit accepted(*board(), readTypedKey(m_name->text()).bytes, options);
}

} // namespace etcdscope
