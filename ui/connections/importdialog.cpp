// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/importdialog.h"

#include "core/base/async/onworker.h"
#include "core/connections/profiles/foreignconnections.h"
#include "core/text/textinput.h"
#include "ui/text/connections/importtext.h"
#include "ui/text/textfaultsentence.h"
#include "ui/widgets/accessibility/taborder.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/fields/charsetbox.h"
#include "ui/widgets/fields/filefield.h"
#include "ui/widgets/fields/passwordfield.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/sheets/formkeys.h"

#include <QBoxLayout>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>
#include <initializer_list>

namespace etcdscope {

namespace {

constexpr qsizetype maxUnusedShown = 400; // characters

/// JSON, or the Base64 of it that etcd-workbench writes. A list of addresses has brackets too.
bool looksLikeExport(const QString &text)
{
    static const QRegularExpression start(
        QStringLiteral(R"(^\s*(//.*\s+)*(\{|\[\s*\{|W[3w][a-zA-Z\d+/]{40}))"));
    static const QRegularExpression commands(
        QStringLiteral(R"(^\s*\{\s+[^\s"/]|"--(endpoints|[a-z]+-client-urls|etcd-servers)=)"));
    const QString head = text.left(ProfileImport::maxTextSize);
    return head.contains(start) && !head.contains(commands);
}

/// Empty for valid JSON, and for Base64.
QString jsonProblem(const QByteArray &bytes)
{
    QJsonParseError error;
    (void)QJsonDocument::fromJson(bytes, &error);
    if (error.error == QJsonParseError::NoError || !bytes.contains('{'))
        return {};
    return ImportDialog::tr("Invalid JSON on line %1: %2. Comments and trailing commas are not allowed.")
        .arg(bytes.left(error.offset).count('\n') + 1)
        .arg(error.errorString());
}

QString remarkText(const ProfileStore::Imported::Note &note)
{
    using Remark = ProfileStore::Imported::Remark;
    switch (note.remark) {
    case Remark::AlreadyThere:
        return ImportDialog::tr("%1 already exists.").arg(note.name);
    case Remark::NewId:
        return {}; // of no interest to a person
    case Remark::Unreadable:
        return note.field.isEmpty()
                   ? ImportDialog::tr("%1 could not be read and was skipped.").arg(note.name)
                   : ImportDialog::tr("%1: the field %2 could not be read.").arg(note.name, note.field);
    case Remark::NotEtcd:
        return {}; // they are counted
    case Remark::FilesMissing:
        return ImportDialog::tr(
                   "%1: certificates and keys were not imported. Choose their files in the connection.")
            .arg(note.name);
    case Remark::RouteMissing:
        return ImportDialog::tr("%1 was skipped: unsupported tunnel type.").arg(note.name);
    case Remark::JumpKeyDropped:
        return ImportDialog::tr("%1: the key file of a jump host was not imported. Add the key to your SSH "
                                "agent, or name it in ~/.ssh/config.")
            .arg(note.name);
    case Remark::PinDropped:
        return ImportDialog::tr("%1: test the connection to accept the server's certificate again.")
            .arg(note.name);
    }
    return {};
}

/// As many as leave the buttons on a small screen.
QString firstLines(QStringList lines)
{
    const qsizetype most = 8;
    if (const auto more = int(lines.size() - most); more > 0)
        lines = lines.mid(0, most) + QStringList{ImportDialog::tr("and %n more", "remarks", more)};
    return lines.join(u'\n');
}

} // namespace

ImportDialog::ImportDialog(Purpose purpose, QWidget *parent)
    : QDialog(parent)
    , m_message(new MessageBar(this))
    , m_text(named(new QPlainTextEdit(this), "import.text", tr("Addresses, flags or variables")))
    , m_note(new FieldNote(m_text))
    , m_continue(named(new QPushButton(purpose == Purpose::FillForm ? tr("&Fill In") : tr("&Continue"), this),
                       "import.continue", purpose == Purpose::FillForm ? tr("&Fill In") : tr("&Continue")))
    , m_cancel(named(new QPushButton(tr("Cancel"), this), "import.cancel", tr("Cancel")))
    , m_purpose(purpose)
    , m_unlocking(new QWidget(this))
    , m_passphrase(named(new QLineEdit(m_unlocking), "import.passphrase", tr("File passphrase")))
    , m_charsetRow(new QWidget(this))
    , m_charset(new CharsetBox(m_charsetRow))
{
    setObjectName(QStringLiteral("import"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(purpose == Purpose::FillForm ? tr("Fill In") : tr("Import Connections"));
    m_message->setObjectName(QStringLiteral("import.message"));
    m_text->setFont(monospaceFont());
    captureTab(*m_text);
    escapeToNextControl(*this);
    // A long note takes its room from the text: a growing dialog would push its buttons off a small screen.
    QSizePolicy yielding = m_note->sizePolicy();
    yielding.setVerticalPolicy(QSizePolicy::Preferred);
    m_note->setSizePolicy(yielding);
    m_text->setPlaceholderText(QStringLiteral("https://10.0.0.4:2379,https://10.0.0.5:2379\n\n"
                                              "etcdctl --endpoints=10.0.0.4:2379 --user root get /app\n\n"
                                              "export ETCDCTL_ENDPOINTS=https://10.0.0.4:2379\n"
                                              "export ETCDCTL_CACERT=/etc/etcd/ca.pem"));
    auto *label =
        new QLabel(tr("&Paste addresses, an etcdctl command, variables or a server's settings:"), this);
    label->setBuddy(m_text);
    const auto button = [this](const QString &text, const char *name) {
        auto *made = named(new QPushButton(text, this), name, text);
        made->setAutoDefault(false);
        return made;
    };
    QPushButton *environment = button(tr("From &Environment Variables"), "import.environment");
    QPushButton *file = button(tr("From E&xported File…"), "import.file");
    file->setVisible(purpose == Purpose::Connections);
    auto *others = new FieldNote(file);
    others->explain(purpose == Purpose::Connections
                        ? tr("Reads exports of Etcdscope, dbx, etcd-workbench, TableCraft and TablePro, "
                             "without their passwords and keys. For etcdkeeper, paste its command line and "
                             "its etcd-endpoint=… cookie above.")
                        : QString());
    makePasswordField(*m_passphrase);
    auto *unlocking = new FormLayout(m_unlocking);
    unlocking->setContentsMargins({});
    unlocking->addRow(tr("File p&assphrase:"), m_passphrase);
    m_unlocking->hide();
    m_charset->setObjectName(QStringLiteral("import.charset"));
    auto *charsetRow = new FormLayout(m_charsetRow);
    charsetRow->setContentsMargins({});
    charsetRow->addRow(tr("File character &set:"), m_charset);
    m_charsetRow->hide();
    m_cancel->setAutoDefault(false);
    m_continue->setDefault(true);
    setButtonRole(*m_continue, ButtonRole::Main);
    auto *sources = new QHBoxLayout;
    sources->setSpacing(8);
    sources->addWidget(environment);
    sources->addWidget(file);
    sources->addStretch(1);
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch(1);
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_continue);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 12, 12, 12);
    layout->setSpacing(8);
    layout->addWidget(m_message);
    layout->addWidget(m_unlocking);
    layout->addWidget(m_charsetRow);
    layout->addWidget(label);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_note);
    layout->addLayout(sources);
    layout->addWidget(others);
    layout->addLayout(buttons);
    resize(fontMetrics().averageCharWidth() * 96, fontMetrics().height() * 24);

    connect(m_text, &QPlainTextEdit::textChanged, this, &ImportDialog::readText);
    connect(m_text, &QPlainTextEdit::textChanged, others, [this, others] {
        others->setVisible(m_text->document()->isEmpty() && !others->text().isEmpty());
    });
    connect(environment, &QPushButton::clicked, this, [this] {
        show(ProfileImport::fromEnvironment());
        if (m_read.has(ProfileImport::Note::Kind::NothingFound) && m_read.notes.size() == 1 &&
            m_read.unused.isEmpty())
            m_note->warn(tr("No ETCDCTL_ variables are set."));
    });
    connect(file, &QPushButton::clicked, this, &ImportDialog::chooseFile);
    connect(m_charset, &QComboBox::activated, this, [this] { readFile(m_charset->charset()); });
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_continue, &QPushButton::clicked, this, &ImportDialog::proceed);
    new FormKeys(*this, [this] { m_continue->click(); });
    m_continue->setEnabled(false);
    const std::initializer_list<QWidget *> order{m_passphrase, m_charset, m_text,    environment,
                                                 file,         m_cancel,  m_continue};
    for (auto next = order.begin() + 1; next != order.end(); ++next)
        setTabOrder(*(next - 1), *next);
    placeCancel(*m_cancel);
    m_text->setFocus();
}

void ImportDialog::showProblem(const QString &text)
{
    m_message->showMessage(Severity::Critical, text);
}

void ImportDialog::showImported(const ProfileStore::Imported &imported)
{
    m_cancel->setText(tr("Close")); // nothing is taken back by it
    m_cancel->setAccessibleName(tr("Close"));
    QStringList lines{tr("%n connection(s) imported.", nullptr, int(imported.added.size()))};
    for (const ProfileStore::Imported::Note &note : imported.notes) {
        if (const QString text = remarkText(note); !text.isEmpty())
            lines += text;
    }
    const auto others = int(std::ranges::count(imported.notes, ProfileStore::Imported::Remark::NotEtcd,
                                               &ProfileStore::Imported::Note::remark));
    if (others > 0)
        lines.first() += u' ' + tr("Connections to other kinds of databases were skipped: %1.").arg(others);
    const auto severity = lines.size() == 1 ? Severity::Note : Severity::Warning;
    m_message->showMessage(severity, firstLines(lines));
}

void ImportDialog::readText()
{
    m_reading.cancel();
    m_charsetRow->hide();
    const QString text = pastedText(m_text->toPlainText());
    if (m_purpose == Purpose::Connections && looksLikeExport(text))
        return offerExport(text.toUtf8());
    readCommands(text);
    if (text.trimmed().isEmpty())
        m_note->explain({});
}

void ImportDialog::readCommands(const QString &text)
{
    if (text.size() <= maxReadAtOnce)
        return show(ProfileImport::fromText(text));
    m_continue->setEnabled(false);
    m_parsing = onWorker(
        this, [text] { return ProfileImport::fromText(text); },
        [this](const ProfileImport &read) { show(read); });
}

/// TableCraft copies its export to the clipboard, and others are pasted from a file.
void ImportDialog::offerExport(const QByteArray &bytes)
{
    show({});
    m_export = bytes;
    m_note->explain(tr("This looks like exported connections. Continue imports them."));
    m_continue->setEnabled(true);
}

void ImportDialog::show(const ProfileImport &read)
{
    m_read = read;
    m_parsing.cancel();
    m_export.clear();
    m_unlocking->hide();
    m_continue->setEnabled(read.profile != Profile() || read.password);
    QStringList lines = importLines(read, maxUnusedShown);
    const QString noEndpoint = noEndpointText(read);
    if (!noEndpoint.isEmpty())
        lines.insert(lines.isEmpty() ? 0 : 1, noEndpoint);
    const QString text = firstLines(lines);
    if (read.notes.isEmpty() && noEndpoint.isEmpty())
        m_note->explain(text);
    else
        m_note->warn(text);
    m_note->setToolTip(plainToolTip(allUnusedText(read, maxUnusedShown)));
}

void ImportDialog::chooseFile()
{
    QFileDialog *const dialog = newFileDialog(this, tr("Import Connections"), QFileDialog::ExistingFile);
    dialog->setObjectName(QStringLiteral("import.files"));
    dialog->setNameFilters({tr("All files (*)"), tr("Connections (*.json)")});
    connect(dialog, &QFileDialog::fileSelected, this, &ImportDialog::takePath);
    dialog->open();
}

void ImportDialog::takePath(const QString &path)
{
    m_path = path;
    readFile({});
}

void ImportDialog::readFile(std::optional<Charset> charset)
{
    const TextOptions options{.charset = charset, .limit = maxConnectionsFileSize};
    m_reading = onWorker(
        this, [path = m_path, options] { return readWholeText(path, options); },
        [this, charset](const WholeText &text) {
            const bool isOther = text.fault && text.fault->cause == TextFault::Cause::NotInCharset;
            m_charsetRow->setVisible(charset || isOther);
            m_charset->setCharset(text.facts.charset);
            takeText(text);
        });
}

void ImportDialog::takeText(const WholeText &text)
{
    m_decrypting.cancel();
    m_message->dismiss();
    if (text.fault) {
        show({});
        return showProblem(textFaultSentence(*text.fault));
    }
    const QString commands = QString::fromUtf8(text.utf8);
    const bool isExport = looksLikeExport(commands);
    if (isExport && m_charsetRow->isHidden())
        return takeExport(text.utf8);
    const QSignalBlocker quiet(m_text);
    m_text->clear(); // the text of the file stays out of sight: it may have passwords
    if (isExport)    // not before the user has seen the character set
        offerExport(text.utf8);
    else
        readCommands(commands);
}

void ImportDialog::takeExport(const QByteArray &bytes)
{
    m_decrypting.cancel();
    if (const QString problem = jsonProblem(bytes); !problem.isEmpty())
        return showProblem(problem);
    const bool isEncrypted = isEncryptedExport(bytes);
    m_passphrase->clear();
    m_unlocking->setVisible(isEncrypted);
    m_continue->setEnabled(isEncrypted || !m_export.isEmpty() || m_read.profile != Profile());
    if (!isEncrypted) {
        emit fileRead(bytes);
        return;
    }
    m_encrypted = bytes;
    m_message->showMessage(Severity::Note,
                           tr("This file is encrypted. Enter the passphrase that you chose in dbx."));
    m_passphrase->setFocus();
}

void ImportDialog::decrypt()
{
    m_decrypting = onWorker<QByteArray>(this, [bytes = m_encrypted, passphrase = m_passphrase->text()] {
        return decryptedExport(bytes, passphrase);
    });
    m_decrypting.then(this, [this](const Result<QByteArray> &plain) {
        if (plain)
            takeExport(*plain);
        else if (plain.error().kind == ErrorKind::Unauthenticated)
            showProblem(tr("The passphrase is wrong, or the file is damaged."));
        else
            showProblem(tr("This encryption is not supported. Export the connections unencrypted."));
    });
}

void ImportDialog::proceed()
{
    if (!m_unlocking->isHidden())
        return decrypt();
    if (const QByteArray offered = m_export; !offered.isEmpty()) {
        m_text->clear(); // an export may have passwords
        readText();
        return takeExport(offered);
    }
    emit profileRead(m_read.profile, m_read.password);
    accept();
}

} // namespace etcdscope
