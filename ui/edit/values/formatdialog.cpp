// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/formatdialog.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/values/content/formats/schema.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/preferences/preferences.h"
#include "ui/edit/values/formatmenu.h"
#include "ui/text/formatname.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/layout/formlayout.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QList>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <memory>

namespace etcdscope {

FormatDialog::FormatDialog(Preferences &preferences, const QByteArray &key, const FormatRule &proposed,
                           QWidget *parent)
    : QDialog(parent)
    , m_preferences(preferences)
    , m_key(key)
    , m_pattern(new QComboBox(this))
    , m_format(new MenuButton(
          QStringLiteral("ruleFormat"),
          [this](QMenu &menu) {
              fillFormatMenu(menu, m_encoding, m_encoding.isAutomatic(),
                             [this](const Encoding &chosen) { present(chosen); });
          },
          this))
    , m_schema(new FileField("ruleSchema", tr("Schema file"), this))
    , m_message(new QComboBox(this))
    , m_note(makeSentences(QStringLiteral("ruleNote"), this))
{
    setWindowTitle(tr("Format Rule"));
    setAttribute(Qt::WA_DeleteOnClose);
    m_format->setAutoRaise(false);
    m_message->setObjectName(QStringLiteral("ruleMessage"));
    m_pattern->setObjectName(QStringLiteral("rulePattern"));
    m_pattern->setEditable(true);
    m_pattern->setCompleter(nullptr);
    m_pattern->setInsertPolicy(QComboBox::NoInsert);
    m_pattern->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_pattern->setMinimumContentsLength(40);
    const QList<FormatRule> rules = preferences.rules().all();
    for (const FormatRule &rule : rules)
        m_pattern->addItem(rule.pattern);
    // If the text is that of another item, the box activates that item when it loses the focus.
    m_pattern->setCurrentIndex(m_pattern->findText(proposed.pattern));
    m_pattern->setEditText(proposed.pattern);
    buildLayout();
    connect(m_pattern, &QComboBox::activated, this, [this, rules](int row) {
        if (!m_pattern->lineEdit()->isModified()) // otherwise this is Enter
            present(rules.value(row).encoding);
    });
    connect(m_pattern, &QComboBox::editTextChanged, this, &FormatDialog::check);
    connect(m_schema, &FileField::changed, this, &FormatDialog::readSchema);
    connect(m_message, &QComboBox::textActivated, this,
            [this](const QString &name) { m_encoding.message = name; });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        m_preferences.removeRule(m_pattern->currentText());
        reject();
    });
    present(proposed.encoding);
}

void FormatDialog::buildLayout()
{
    auto *const column = new QVBoxLayout(this);
    auto *const form = new FormLayout;
    column->addLayout(form);
    const auto add = [this, form](const QString &words, QWidget *field) {
        form->addRow(words, field);
        form->labelForField(field)->setBuddy(field == m_schema ? m_schema->line() : field);
        field->setAccessibleName(withoutMnemonic(words));
    };
    add(tr("&Key pattern:"), m_pattern);
    add(tr("&Format"), m_format);
    add(tr("&Schema file:"), m_schema);
    add(tr("&Message or table:"), m_message);
    m_note->setMinimumHeight(3 * fontMetrics().lineSpacing());
    column->addWidget(m_note, 1);
    auto *const buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_remove = buttons->addButton(tr("Remove Rule"), QDialogButtonBox::ResetRole);
    m_remove->setObjectName(QStringLiteral("ruleRemove"));
    m_remove->setAutoDefault(false);
    m_save = buttons->addButton(tr("Save Rule"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(QStringLiteral("ruleKeep"));
    m_save->setDefault(true);
    setButtonRole(*m_save, ButtonRole::Main);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &FormatDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void FormatDialog::present(const Encoding &encoding)
{
    m_encoding = encoding;
    const bool isProtobuf = encoding.format == "protobuf";
    m_format->setWords(encoding.isAutomatic()
                           ? tr("Auto-Detect")
                           : formatName(encodingName({encoding.format, encoding.wrappers})));
    m_schema->setEnabled(isProtobuf || encoding.format == "flatbuffers");
    m_schema->line()->setPlaceholderText(isProtobuf              ? tr(".proto file or descriptor set")
                                         : m_schema->isEnabled() ? tr(".fbs or .bfbs file")
                                                                 : tr("Only for Protobuf and FlatBuffers"));
    m_schema->setPath(encoding.schemaFile);
    readSchema();
}

void FormatDialog::readSchema()
{
    m_reading.cancel();
    m_encoding.schemaFile =
        m_schema->path().isEmpty() ? QString() : QFileInfo(m_schema->path()).absoluteFilePath();
    if (m_encoding.schemaFile.isEmpty()) // otherwise the list stays usable while the schema is read
        m_message->clear();
    m_schemaProblem = m_encoding.schemaFile.isEmpty() ? QString() : tr("Loading schema…");
    check();
    if (m_encoding.schemaFile.isEmpty())
        return;
    m_reading = onWorker(
        this, [asked = m_encoding] { return schemaOf(asked); },
        [this, asked = m_encoding](const std::shared_ptr<const Schema> &schema) {
            m_schemaProblem = schema->error;
            m_message->clear();
            m_message->addItems(schema->names);
            m_message->setCurrentText(asked.message);
            check();
        });
}

void FormatDialog::check()
{
    FormatRules alone;
    alone.set({m_pattern->currentText()});
    const bool matches = !alone.ruleOf(m_key).pattern.isEmpty();
    m_note->setText(!m_schemaProblem.isEmpty() ? m_schemaProblem
                    : matches
                        ? tr("* matches any characters. If several rules match, the most specific one wins. "
                             "Rules are saved for this connection and do not change values.")
                        : tr("This pattern does not match %1.").arg(printable(m_key.left(100))));
    m_message->setEnabled(m_message->count() > 0);
    m_save->setEnabled(m_schemaProblem.isEmpty() && !m_pattern->currentText().isEmpty());
    m_remove->setEnabled(m_pattern->findText(m_pattern->currentText()) >= 0);
}

void FormatDialog::accept()
{
    m_encoding.message = m_message->currentText();
    const FormatRule rule{m_pattern->currentText(), m_encoding.withoutKeys()};
    FormatRules alone;
    alone.set(rule);
    if (alone.ruleOf(m_key) == rule) // an earlier choice for this key alone would hide the rule
        m_preferences.removeRule(keyPattern(m_key));
    m_preferences.setRule(rule);
    QDialog::accept();
}

} // namespace etcdscope
