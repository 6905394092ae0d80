// SPDX-License-Identifier: Apache-2.0
#include "ui/window/connectcard.h"

#include "core/base/printable.h"
#include "core/net/endpointcandidates.h"
#include "core/net/etcdlink.h"
#include "ui/connections/importdialog.h"
#include "ui/widgets/flatstyle.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"
#include "ui/window/linkprompt.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype longestShownKey = 60; // bytes

/// The program, one of its variables, a flag, or an address with a user.
bool isMoreThanAddresses(const QString &text)
{
    static const QRegularExpression signs(QStringLiteral(R"(\betcdctl(\.exe)?(\s|$)|ETCDCTL_|(^|\s)-|@)"));
    return text.contains(signs);
}

/// Also where the parser drops it: in a link, or in an address beside --user.
QString passwordInAddress(const QString &text)
{
    static const QRegularExpression userInfo(QStringLiteral(R"(://[^\s/:@]*:(\S+)@)"));
    return userInfo.match(text).captured(1);
}

} // namespace

ConnectCard::ConnectCard(QWidget *parent)
    : StartCard(Glyph::Plug, tr("Connect"), QStringLiteral("start.hint"), parent)
    , m_field(new QLineEdit(this))
    , m_connect(new QPushButton(tr("Connect"), this))
{
    m_field->setObjectName(QStringLiteral("start.endpoint"));
    m_field->setAccessibleName(tr("Address"));
    m_field->setPlaceholderText(QStringLiteral("127.0.0.1:2379"));
    m_field->setFont(monospaceFont());
    m_field->setClearButtonEnabled(true);
    m_field->setAcceptDrops(false); // the window opens a dropped file
    m_connect->setObjectName(QStringLiteral("start.open"));
    m_connect->setAccessibleName(tr("Connect"));
    controls().addWidget(m_field, 1);
    controls().addWidget(m_connect);
    setFocusProxy(m_field);

    const auto submit = [this] {
        if (const std::function<void()> open = m_submit)
            open();
    };
    connect(m_field, &QLineEdit::textChanged, this, &ConnectCard::understand);
    connect(m_field, &QLineEdit::returnPressed, this, submit);
    connect(m_connect, &QPushButton::clicked, this, submit);
    understand();
}

void ConnectCard::understand()
{
    const QString typed = m_field->text().trimmed();
    const bool isLink = EtcdLink::isLink(typed);
    const bool isCommand = !isLink && isMoreThanAddresses(typed);
    const ProfileImport read = isCommand ? ProfileImport::fromText(typed) : ProfileImport();
    cover(typed, read.password.value_or(passwordInAddress(typed)));
    if (isLink)
        readLink(typed);
    else if (isCommand)
        readCommand(read);
    else
        readAddress(typed.isEmpty() ? m_field->placeholderText() : typed);
    m_connect->setEnabled(bool(m_submit));
    setButtonRole(*m_connect, typed.isEmpty() ? ButtonRole::Ordinary : ButtonRole::Main);
}

/// The text stays covered if an edit leaves the password in it, but no longer where a password stands.
void ConnectCard::cover(const QString &text, const QString &password)
{
    if (!password.isEmpty())
        m_password = password;
    else if (!text.contains(m_password))
        m_password.clear();
    m_field->setEchoMode(m_password.isEmpty() ? QLineEdit::Normal : QLineEdit::Password);
}

void ConnectCard::readAddress(const QString &text)
{
    const auto endpoints = EndpointSet::parse({text});
    if (!endpoints) {
        return refuse(m_password.isEmpty()
                          ? tr("This address is not valid: %1").arg(endpoints.error().detail)
                          : ImportDialog::noteText({ProfileImport::Note::Kind::BadEndpoint}));
    }
    offer(tr("Type an address, or paste a link or an etcdctl line with its certificates and user."),
          [this, endpoints = *endpoints, text] { emit addressEntered(endpoints, olderEndpoints({text})); });
}

void ConnectCard::readLink(const QString &text)
{
    EtcdLink::Fault fault{};
    const auto link = EtcdLink::parse(text, &fault);
    if (!link)
        return refuse(LinkPrompt::refusal(fault));
    const QString host = QString::fromUtf8(EndpointSet::hostAndPort(link->endpoints.current()));
    const QByteArray key = link->key.value_or(link->prefix);
    const QString shown = printable(key.left(longestShownKey)) +
                          (key.size() > longestShownKey ? QStringLiteral("…") : QString());
    offer(key.isEmpty() ? tr("A link to %1. It opens read-only.").arg(host)
                        : tr("A link to %1 on %2. It opens read-only.", "a key, an address").arg(shown, host),
          [this, text] { emit linkEntered(text); });
}

/// Flags of the command itself, such as --prefix, are of no interest. With any other gap, the line could lead
/// to another cluster than it does in a shell.
void ConnectCard::readCommand(ProfileImport read)
{
    using Kind = ProfileImport::Note::Kind;
    QStringList remarks;
    for (const ProfileImport::Note &note : std::as_const(read.notes)) {
        if (note.kind == Kind::VerificationWanted)
            remarks += ImportDialog::noteText(note);
        else if (note.kind != Kind::UnknownFlag && note.kind != Kind::UnknownVariable &&
                 note.kind != Kind::NothingFound)
            return refuse(ImportDialog::noteText(m_password.isEmpty() || note.kind != Kind::BadEndpoint
                                                     ? note
                                                     : ProfileImport::Note{note.kind}));
    }
    if (read.profile.endpoints.isEmpty() && read.profile.srv.domain.isEmpty())
        read.profile.endpoints = QStringList{m_field->placeholderText()}; // as etcdctl does
    remarks.prepend(ImportDialog::understoodText(read));
    if (!m_password.isEmpty())
        remarks += tr("The text is covered because it has a password.");
    offer(remarks.join(u'\n'), [this, read] { emit commandEntered(read); });
}

void ConnectCard::offer(const QString &note, std::function<void()> submit)
{
    m_submit = std::move(submit);
    setNote(note);
    m_field->setAccessibleDescription(note);
}

void ConnectCard::refuse(const QString &why)
{
    m_submit = {};
    setNote(why, Tone::Error);
    m_field->setAccessibleDescription(why);
}

} // namespace etcdscope
