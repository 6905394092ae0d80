// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/newkeypage.h"

#include "core/base/printable.h"
#include "core/edit/writes/guard/writevalidation.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/edit/values/valuefiles.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/keys/editor/appcompleter.h"
#include "ui/keys/editor/expiryfields.h"
#include "ui/keys/editor/targetname.h"
#include "ui/keys/tables/rowpanel.h"
#include "ui/text/format.h"
#include "ui/text/formatname.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/fields/typedtext.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/formkeys.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/targetheader.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include <QDateTime>
#include <QUuid>
#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// The form keeps its masks under the empty key, because its name may still change.
Encoding maskedEncoding(const Preferences &preferences)
{
    return {.secrets = preferences.rules().secrets()};
}

/// The emptiest value that the format has.
QByteArray blankValue(const Encoding &encoding)
{
    using enum Datum::Kind;
    for (const Datum::Kind kind : {Map, List, Text, Bytes, Null}) {
        if (const EncodedValue blank = encodeValue({encoding}, {kind}); !blank.error)
            return blank.bytes;
    }
    return {};
}

/// A new UUID or the present time for each part of such a type.
QString suggestedTypedKey(const KeyType &type)
{
    QStringList parts;
    for (const ScalarType part : type.parts) {
        const bool isTime = part == ScalarType::Timestamp || part == ScalarType::LittleTimestamp;
        parts += part == ScalarType::Uuid ? QUuid::createUuid().toString(QUuid::WithoutBraces)
                 : isTime                 ? utcText(QDateTime::currentSecsSinceEpoch())
                                          : QString();
    }
    return parts.join(QLatin1String(", "));
}

} // namespace

NewKeyPage::NewKeyPage(OpenTabs &openTabs, KeySpace &keys, WriteTarget &target, const StoreFeatures &features,
                       QWidget *parent)
    : QWidget(parent)
    , m_preferences(keys.preferences())
    , m_pending(keys.pending())
    , m_drafts(keys.drafts())
    , m_target(target)
    , m_features(features)
    , m_stager(keys)
    , m_separator(keys.index().separator())
    , m_message(new MessageBar(this))
    , m_creation(new KeyCreation(keys, features, *m_message, this))
    , m_key(new QLineEdit(this))
    , m_keyProblem(new QLabel(this))
    , m_expiry(new ExpiryFields(*this))
    , m_make(new QComboBox(this))
    , m_title(new QLabel(this))
    , m_keyLabel(new QLabel(this))
    , m_fileMessage(new MessageBar(this))
    , m_limit(new MessageBar(this))
    , m_value(new ValueEditor(QStringLiteral("newKeyValue"), this))
    , m_files(new ValueFiles(openTabs, *m_value, *m_fileMessage, this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_stageButton(new QPushButton(tr("Stage"), this))
    , m_create(new QPushButton(this))
{
    setObjectName(QStringLiteral("newKeyPage"));
    target.showText(this, [this](const QString &) { nameButton(); });
    m_message->setObjectName(QStringLiteral("newKeyMessage"));
    m_title->setObjectName(QStringLiteral("newKeyTitle"));
    QFont large = m_title->font();
    large.setPointSizeF(large.pointSizeF() * 10 / 9);
    large.setBold(true);
    m_title->setFont(large);
    m_key->setObjectName(QStringLiteral("newKeyName"));
    m_key->setAccessibleName(tr("Key"));
    m_key->setFont(monospaceFont());
    m_keyLabel->setBuddy(m_key);
    m_make->setObjectName(QStringLiteral("newKeyMake"));
    m_make->setAccessibleName(tr("Type"));
    m_make->addItem(tr("Key"), int(Make::Key));
    if (features.inOrderKeys)
        m_make->addItem(tr("In-order key (server-assigned name)"), int(Make::KeyInOrder));
    if (features.explicitDirectories)
        m_make->addItem(tr("Directory"), int(Make::Directory));
    m_keyProblem->setObjectName(QStringLiteral("newKeyProblem"));
    m_keyProblem->setTextFormat(Qt::PlainText);
    m_keyProblem->setWordWrap(true);
    m_files->setObjectName(QStringLiteral("newKeyFiles"));
    m_fileMessage->setObjectName(QStringLiteral("newKeyFileMessage"));
    m_limit->setObjectName(QStringLiteral("newKeyLimit"));
    m_limit->setClosable(false);
    auto *const load = new QAction(tr("&Load Value from File…"), this);
    load->setObjectName(QStringLiteral("newKeyLoadFile"));
    connect(load, &QAction::triggered, m_files, &ValueFiles::askLoad);
    m_value->setMenuActions({load});
    m_create->setObjectName(QStringLiteral("newKeyCreate"));
    m_create->setAutoDefault(false);
    m_cancel->setObjectName(QStringLiteral("newKeyCancel"));
    m_cancel->setAutoDefault(false);

    auto *const form = new FormLayout;
    if (m_make->count() > 1)
        form->addRow(tr("T&ype:"), m_make);
    form->addRow(m_keyLabel, m_key);
    form->addRow(QString(), m_keyProblem);
    m_expiry->addTo(*form, features.leases);
    m_make->setVisible(m_make->count() > 1);
    setButtonRole(*m_create, ButtonRole::Main);
    auto *const head = new FrameRow(FrameRow::Kind::Head, this);
    head->parts().addWidget(m_title, 1);
    auto *const buttons = new FrameRow(FrameRow::Kind::Actions, this);
    buttons->parts().addStretch(1);
    buttons->parts().addWidget(m_cancel);
    buttons->parts().addWidget(m_stageButton);
    buttons->parts().addWidget(m_create);
    placeCancel(*m_cancel);
    auto *const above = new QVBoxLayout;
    above->setContentsMargins(16, 8, 16, 0);
    above->setSpacing(8);
    above->addWidget(new TargetHeader(target, this));
    above->addLayout(form);
    auto *const content = new QWidget(this);
    QVBoxLayout *const column = newColumn(content);
    column->addLayout(above);
    column->addWidget(m_value, 1);
    column->addStretch(0);
    framePage(*this, {.header = head,
                      .notices = {m_message},
                      .content = content,
                      .notes = {m_fileMessage, m_limit},
                      .footer = buttons});

    m_value->setKeySpace(keys);
    m_value->maskSecrets();
    new AppCompleter(
        keys, *this, [this] { return readTypedKey(name()).bytes; }, m_key);
    followRule();
    connect(&m_preferences, &Preferences::changed, this, &NewKeyPage::followRule);
    connect(&m_value->problems(), &ValueProblems::changed, this, &NewKeyPage::problemsChanged);
    connect(m_key, &QLineEdit::textChanged, this, &NewKeyPage::followRule);
    connect(m_key, &QLineEdit::textChanged, this, &NewKeyPage::check);
    connect(m_expiry, &ExpiryFields::changed, this, &NewKeyPage::check);
    connect(m_make, &QComboBox::currentIndexChanged, this, &NewKeyPage::makeChanged);
    connect(&target, &WriteTarget::changed, this, &NewKeyPage::check);
    connect(m_value, &ValueEditor::edited, this, [this](const QByteArray &value) {
        const QString limit = requestLimitText(m_key->text().toUtf8(), value, m_features.requestLimit);
        m_limit->setMessage(Severity::Warning, limit);
        check();
    });
    connect(m_key, &QLineEdit::returnPressed, m_value, &ValueEditor::focusViewer);
    connect(m_expiry, &ExpiryFields::leaseEntered, m_value, &ValueEditor::focusViewer);
    m_stageButton->setObjectName(QStringLiteral("newKeyStage"));
    addStageKey(*this, *m_stageButton);
    connect(m_stageButton, &QPushButton::clicked, this, &NewKeyPage::stage);
    connect(m_create, &QPushButton::clicked, this, [this] { create(true); });
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (isEmpty())
            cancel();
        else
            askToDiscard(*this, [this] { cancel(); });
    });
    new FormKeys(*this, [this] { save(); });
    connect(&m_stager, &RowStager::staged, this, [this] {
        m_value->setEditable(true);
        clear();
        emit cancelled(); // back to the table, which shows the row
    });
    connect(&m_stager, &RowStager::refused, this,
            [this](const RowStager::Refusal &refusal, const RowStager::Edit &edit) {
                m_value->setEditable(true);
                m_message->showMessage(Severity::Warning, RowPanel::refusalText(refusal, edit.layout));
            });
    connectCreation();
    connect(m_key, &QLineEdit::textEdited, this, &NewKeyPage::followName);
    connect(&m_drafts, &DraftStore::newKeyRestored, this, &NewKeyPage::showDraft);
    showDraft();
}

void NewKeyPage::connectCreation()
{
    connect(m_creation, &KeyCreation::writingChanged, this, [this] {
        m_value->setEditable(!m_creation->isWriting());
        check();
    });
    connect(m_creation, &KeyCreation::created, this, [this](const QByteArray &key, Position position) {
        m_discarded = {};
        clear();
        emit created(key, position);
    });
    connect(m_creation, &KeyCreation::openRequested, this, &NewKeyPage::openRequested);
    connect(m_creation, &KeyCreation::unreadWriteRequested, this,
            [this] { startCreation(KeyCreation::Kind::UnreadKey, readTypedKey(name()).bytes); });
}

void NewKeyPage::showDraft()
{
    const NewKeyDraft draft = m_drafts.newKey(); // a copy, because each field stores the form again
    m_value->openValue(draft.value, textViewer, maskedEncoding(m_preferences));
    // A draft does not say whether its name was typed. The name of a folder most likely was not.
    if (draft.kind == qint32(Make::Key) && draft.name.endsWith(QLatin1Char(m_separator)))
        m_prefilled = draft.name;
    setName(draft.name);
    m_expiry->setTexts(draft.timeToLive, draft.lease);
    m_make->setCurrentIndex(std::max(m_make->findData(draft.kind), 0));
    makeChanged();
}

void NewKeyPage::storeDraft()
{
    m_pending.updateNewKey(isEmpty() ? NewKeyDraft()
                                     : NewKeyDraft{.name = name(),
                                                   .value = m_value->value(),
                                                   .timeToLive = m_expiry->timeToLiveText(),
                                                   .lease = m_expiry->leaseText(),
                                                   .kind = qint32(make())});
}

/// A whole path that is typed or pasted behind the suggested folder replaces that folder.
void NewKeyPage::followName(const QString &name)
{
    const QLatin1Char separator(m_separator);
    if (std::exchange(m_isNameUntouched, false) && m_suggested.endsWith(separator) &&
        name.startsWith(m_suggested + separator))
        m_key->setText(name.mid(m_suggested.size()));
}

void NewKeyPage::flush()
{
    m_value->flush();
}

void NewKeyPage::resume()
{
    if (m_value->value().isEmpty() || m_value->isHidden())
        return focusKey();
    m_value->focusViewer();
    if (auto *const text = qobject_cast<QPlainTextEdit *>(focusWidget());
        text && text->textCursor().atStart())
        text->moveCursor(QTextCursor::End);
}

QString NewKeyPage::keptText(const QString &name)
{
    return name.isEmpty() ? tr("The value for your new key is kept.")
                          : tr("The new key “%1” has not been created yet.").arg(name);
}

NewKeyPage::Make NewKeyPage::make() const
{
    return Make(m_make->currentData().toInt());
}

void NewKeyPage::makeChanged()
{
    const Make kind = make();
    m_title->setText(kind == Make::Directory ? tr("New directory") : tr("New key"));
    m_keyLabel->setText(kind == Make::Key ? tr("&Key:") : tr("&Directory:"));
    m_key->setPlaceholderText(m_features.binaryKeysAndValues ? tr("Any text. Other bytes: \\x00 to \\xff")
                                                             : tr("Path starting with “/”"));
    if (m_table) {
        m_title->setText(tr("New key in slot %1").arg(slotNumber(m_table->scope.prefix)));
        m_key->setPlaceholderText(formatName(m_table->keyType.name()));
    }
    m_expiry->setEnabled(!m_table);
    m_create->setVisible(!m_table);
    m_key->setAccessibleName(kind == Make::Key ? tr("Key") : tr("Directory"));
    m_value->setVisible(kind != Make::Directory);
    followRule();
    check();
}

void NewKeyPage::suggest(const QByteArray &key, Make make)
{
    if (m_table && isEmpty())
        clear();
    if (isEmpty())
        m_make->setCurrentIndex(std::max(m_make->findData(int(make)), 0));
    if (m_table || (!name().isEmpty() && name() != m_suggested)) {
        const QString wanted = printable(key);
        if (name().startsWith(wanted))
            return;
        ask(*this, {.name = "useNameQuestion",
                    .title = tr("You have an unfinished new key. Rename it to “%1”?").arg(wanted),
                    .answers = {{tr("Rename"), "useNameButton",
                                 [this, wanted] {
                                     m_prefilled = wanted;
                                     setName(wanted);
                                 },
                                 ButtonRole::Main}},
                    .cancel = {tr("Keep Name"), "keepNameButton"}});
        return;
    }
    m_suggested = printable(key);
    m_key->setText(m_suggested);
    m_prefilled = m_suggested;
    m_isNameUntouched = true;
    offerDiscarded();
}

void NewKeyPage::acceptName(const QByteArray &key)
{
    if (m_prefilled == printable(key))
        m_prefilled.clear();
}

void NewKeyPage::useTypedTable(const TableLayout &table, const TableRow *example)
{
    const QByteArray &slot = table.scope.prefix;
    const QByteArray key = readTypedKey(name()).bytes;
    const bool wasEmpty = isEmpty();
    const bool fitsType = key == slot || !table.keyType.texts(key.mid(slot.size())).isEmpty();
    if (m_table || !key.startsWith(slot) || !fitsType)
        return;
    if (wasEmpty)
        m_suggestedValue = example ? example->value() : blankValue(table.encoding);
    m_table = table;
    m_value->openValue(
        wasEmpty ? m_suggestedValue : QByteArray(m_value->value()), {},
        table.encodingOf(example ? example->entry.key : slot).withKeysOf(maskedEncoding(m_preferences)));
    m_key->setText(key == slot ? suggestedTypedKey(table.keyType) : table.nameOf(key));
    m_key->selectAll();
    if (wasEmpty)
        m_suggested = m_prefilled = name();
    m_expiry->clear();
    makeChanged();
}

/// A typed key that is not valid yet is kept as its text, so that a restart loses nothing.
QString NewKeyPage::name() const
{
    const QString text = m_key->text();
    return m_table ? printable(QByteArray(m_table->scope.prefix +
                                          m_table->keyType.bytes(text).value_or(text.toUtf8())))
                   : text;
}

void NewKeyPage::setName(const QString &name)
{
    const bool wasTyped = std::exchange(m_table, std::nullopt).has_value();
    m_key->setText(name);
    if (wasTyped)
        makeChanged();
}

bool NewKeyPage::isEmpty()
{
    return (m_key->text().isEmpty() || name() == m_suggested) &&
           (m_value->value().isEmpty() || m_value->value() == m_suggestedValue);
}

void NewKeyPage::focusKey()
{
    m_key->setFocus(Qt::OtherFocusReason);
    m_key->end(false);
}

/// A directory may be typed with the separator at its end or without.
QString NewKeyPage::nameProblem(const QByteArray &name) const
{
    if (make() == Make::Key)
        return keyProblem(m_features, name);
    if (make() == Make::KeyInOrder && name == "/")
        return {}; // the root
    return keyProblem(m_features, name.endsWith('/') && name.size() > 1 ? name.chopped(1) : name);
}

QString NewKeyPage::problem() const
{
    if (m_table && m_table->keyType.bytes(m_key->text()).value_or(QByteArray()).isEmpty())
        return tr("Enter a key of the type %1, as the table shows it.")
            .arg(formatName(m_table->keyType.name()));
    const TypedKey typed = readTypedKey(name());
    if (!typed.problem.isEmpty())
        return typed.problem;
    if (const QString wrong = nameProblem(typed.bytes); !wrong.isEmpty())
        return wrong;
    if (const QString wrong = m_expiry->timeToLiveProblem(); !wrong.isEmpty())
        return wrong;
    if (make() != Make::Directory) {
        if (m_value->flush(); m_value->isBlocked())
            return m_value->problem();
        if (const QString wrong = valueProblem(m_features, m_value->value()); !wrong.isEmpty())
            return wrong;
    }
    return m_expiry->leaseProblem();
}

void NewKeyPage::check()
{
    m_createsWhenChecked = false;
    storeDraft();
    m_value->problems().setLease(entryOf(typedWrite()).lease.stored());
    const QString wrong = problem();
    const QString shown = readTypedKey(name()).shown;
    if (m_key->text().isEmpty() && m_expiry->leaseText().isEmpty())
        m_keyProblem->clear(); // an empty form is no mistake yet
    else if (wrong.isEmpty() && !shown.isEmpty())
        m_keyProblem->setText(tr("Key to create: %1", "other bytes than what was typed").arg(shown));
    else
        m_keyProblem->setText(wrong);
    m_keyProblem->setVisible(!m_keyProblem->text().isEmpty());
    const QString refusal = m_target.refusal();
    m_stageButton->setVisible(make() != Make::KeyInOrder);
    m_stageButton->setEnabled(wrong.isEmpty() && !m_creation->isWriting());
    m_create->setEnabled(wrong.isEmpty() && refusal.isEmpty() && !m_creation->isWriting());
    m_create->setToolTip(plainToolTip(refusal.isEmpty() ? wrong : refusal));
}

Write NewKeyPage::typedWrite() const
{
    const QByteArray key = readTypedKey(name()).bytes;
    if (make() == Make::Key)
        return Write::create(key, m_value->value(), m_expiry->lease(), m_expiry->timeToLive());
    return Write::makeDirectory(key.endsWith('/') ? key : key + '/', m_expiry->timeToLive());
}

void NewKeyPage::followRule()
{
    const QByteArray name = readTypedKey(this->name()).bytes;
    const bool needsSeparator = make() == Make::KeyInOrder && !name.endsWith('/');
    m_value->setEncoding(m_value->chosenEncoding().withKeysOf(maskedEncoding(m_preferences)));
    m_value->setNewKey(m_preferences.rules().ruleOf(needsSeparator ? name + '/' : name).encoding);
}

bool NewKeyPage::hasProblems() const
{
    return make() != Make::Directory &&
           (std::ranges::any_of(m_value->problems().result().problems, &Problem::interrupts) ||
            m_value->problems().problemsInOtherKeys().interrupts());
}

/// The form names the cluster, and lists the problems of the value.
Consent NewKeyPage::consent() const
{
    const ValueProblems &problems = m_value->problems();
    if (make() == Make::Directory || !problems.isCurrent())
        return {.isConfirmed = true};
    ProblemReport report = problems.problemsInOtherKeys();
    report.add(typedWrite().key, problems.result().problems);
    return {report, true};
}

void NewKeyPage::nameButton()
{
    m_create->setText(hasProblems() ? tr("Create Anyway")
                                    : tr("Create in %1").arg(nameOnButton(m_target, fontMetrics())));
    setButtonRole(*m_create, hasProblems() ? ButtonRole::Danger : ButtonRole::Main);
}

void NewKeyPage::problemsChanged()
{
    nameButton();
    if (m_value->problems().isCurrent() && std::exchange(m_createsWhenChecked, false))
        hasProblems() ? m_value->goToProblem() : write();
}

/// Asks for a name if nobody has chosen the one in the form, and returns whether it did. The message offers
/// to repeat `action` with that name. The server names an in-order key, and a typed table suggests a whole
/// key.
bool NewKeyPage::refusesPrefilledName(QPushButton *action)
{
    if (m_prefilled.isEmpty() || name() != m_prefilled || make() == Make::KeyInOrder ||
        (m_table && !isEmpty()))
        return false;
    m_message->showMessage(Severity::Warning,
                           tr("Enter a name first. “%1” was only prefilled.").arg(m_key->text().left(200)));
    connect(m_message->addButton(tr("Use This Name"), QStringLiteral("newKeyUsePrefilled")),
            &QPushButton::clicked, this, [this, action] {
                m_message->dismiss();
                m_prefilled.clear();
                action == m_create ? create(false) : action->click();
            });
    focusKey();
    return true;
}

/// Only a click on "Create Anyway" writes a value with problems.
void NewKeyPage::create(bool isClicked)
{
    if (!m_create->isEnabled() || refusesPrefilledName(m_create))
        return;
    m_value->flush();
    if (make() == Make::Directory || (isClicked && hasProblems() && m_value->problems().isCurrent()))
        return write();
    m_createsWhenChecked = true;
    m_value->problems().checkNow();
}

void NewKeyPage::write()
{
    const KeyCreation::Kind kind = make() == Make::Key          ? KeyCreation::Kind::Key
                                   : make() == Make::KeyInOrder ? KeyCreation::Kind::KeyInOrder
                                                                : KeyCreation::Kind::Directory;
    startCreation(kind, typedWrite().key);
}

void NewKeyPage::startCreation(KeyCreation::Kind kind, const QByteArray &key)
{
    if (!m_create->isEnabled())
        return;
    m_creation->start({.kind = kind,
                       .key = key,
                       .value = m_value->value(),
                       .lease = m_expiry->lease(),
                       .typedLease = m_expiry->leaseText().trimmed(),
                       .timeToLive = m_expiry->timeToLive()},
                      consent());
}

void NewKeyPage::stage()
{
    if (refusesPrefilledName(m_stageButton))
        return;
    Write typed = typedWrite();
    typed.isTyped = true;
    m_pending.copyMasks({}, typed.key);
    if (m_table) {
        m_value->setEditable(false); // what is typed meanwhile would be cleared
        if (m_stager.editsUnderWay() == 0)
            m_stager.stage({RowStager::Edit::Kind::Create, *m_table, {{typed.key, typed.value}}});
        return;
    }
    if (m_pending.hasValue(typed.key) || m_pending.add({sharedChange({typed})}) > 0)
        return m_message->showMessage(
            Severity::Warning,
            tr("This key already has a staged change or an unsaved edit. Your text is kept."));
    clear();
    typed.isDirectory() ? emit cancelled() : emit openRequested(typed.key);
}

void NewKeyPage::clear()
{
    m_suggested.clear();
    m_prefilled.clear();
    m_suggestedValue.clear();
    setName({});
    m_expiry->clear();
    m_value->openValue({}, textViewer, maskedEncoding(m_preferences));
    m_message->dismiss();
    m_files->leave();
    m_limit->dismiss();
    check();
}

void NewKeyPage::requestStage()
{
    if (m_stageButton->isVisible())
        m_stageButton->click();
}

void NewKeyPage::editTimeToLive()
{
    m_expiry->focusTimeToLive();
}

void NewKeyPage::loadFile()
{
    m_files->askLoad();
}

void NewKeyPage::cancel()
{
    if (!isEmpty())
        m_discarded = m_drafts.newKey();
    clear();
    emit cancelled();
}

void NewKeyPage::offerDiscarded()
{
    if (m_discarded.isEmpty() || !isEmpty())
        return;
    m_message->showMessage(Severity::Note, tr("You discarded the new key “%1”.").arg(m_discarded.name));
    connect(m_message->addButton(tr("Undo Discard"), QStringLiteral("newKeyUndoDiscard")),
            &QPushButton::clicked, this, [this] {
                m_message->dismiss();
                flush();
                m_pending.updateNewKey(std::exchange(m_discarded, m_drafts.newKey()));
                showDraft();
                resume();
            });
}

void NewKeyPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape || event->modifiers() != Qt::NoModifier)
        QWidget::keyPressEvent(event);
    else
        putAside();
}

void NewKeyPage::putAside()
{
    if (isEmpty())
        emit cancelled();
    else
        emit setAside(keptText(name()));
}

} // namespace etcdscope
