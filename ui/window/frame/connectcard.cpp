// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/connectcard.h"

#include "core/base/async/onworker.h"
#include "core/base/printable.h"
#include "core/client/net/endpoints/endpointcandidates.h"
#include "core/client/net/endpoints/etcdlink.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/profiles/addresslist.h"
#include "core/text/textinput.h"
#include "ui/connections/connectionspage.h"
#include "ui/text/connections/importtext.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/fields/filterfield.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/linkprompt.h"

#include <QBoxLayout>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QStringList>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype longestShownKey = 60;  // a link's key is cut after this many bytes
constexpr qsizetype maxUnusedOnCard = 120; // characters of ignored arguments that the card lists

/// Splits the text into addresses. A single word counts as an address even if it is incomplete.
QStringList addressesOf(const QString &text)
{
    static const QRegularExpression command(QStringLiteral(R"([\s=]|etcdctl)"));
    const QStringList listed = listedAddresses(text);
    return listed.isEmpty() && !text.contains(command) ? QStringList{text} : listed;
}

bool hasUser(const QString &address)
{
    return address.contains(u'@') && !isSocketAddress(address);
}

/// Whether to parse the text as an etcdctl line. That parser also reads addresses with a user or a path.
bool isCommandText(const QString &text, const QStringList &addresses)
{
    return !EtcdLink::isLink(text) && (addresses.isEmpty() || std::ranges::any_of(addresses, hasUser) ||
                                       splitBasePath(addresses).addresses != addresses);
}

/// The password in "://user:password@". ProfileImport misses it in a link, or if --user is given too.
QString passwordInAddress(const QString &text)
{
    static const QRegularExpression userInfo(QStringLiteral(R"(://[^\s/:@]*:(\S+)@)"));
    return userInfo.match(text).captured(1);
}

} // namespace

ConnectCard::ConnectCard(QWidget *parent)
    : StartCard(Glyph::Plug, tr("Connect"), QStringLiteral("start.hint"), parent)
    , m_field(new FilterField(this))
    , m_connect(new QPushButton(tr("Connect"), this))
{
    m_field->setObjectName(QStringLiteral("start.endpoint"));
    m_field->setAccessibleName(tr("Address or connection"));
    m_field->setPlaceholderText(QStringLiteral("127.0.0.1:2379"));
    m_field->setFont(monospaceFont());
    m_field->setMaxLength(ProfileImport::maxTextSize + 1); // a text that reaches this is refused
    m_field->setAcceptDrops(false);                        // dropped files go to the window, which opens them
    m_connect->setObjectName(QStringLiteral("start.open"));
    m_connect->setAccessibleName(tr("Connect"));
    controls().addWidget(m_field, 1);
    controls().addWidget(m_connect);
    setFocusProxy(m_field);

    const auto submit = [this] {
        if (const std::function<void()> open = m_submit)
            open();
    };
    connect(m_field, &QLineEdit::textChanged, this, &ConnectCard::parseFieldText);
    connect(m_field, &QLineEdit::returnPressed, this, [this, submit] {
        if (m_list && !m_list->selectedTitle().isEmpty())
            m_list->openSelected();
        else
            submit();
    });
    connect(m_connect, &QPushButton::clicked, this, submit);
    parseFieldText();
}

void ConnectCard::setList(ConnectionsPage *list)
{
    m_list = list;
    connect(m_field, &FilterField::listRequested, list, &ConnectionsPage::focusFirst);
    connect(list, &ConnectionsPage::selectionChanged, this, &ConnectCard::showNote);
    connect(list, &ConnectionsPage::showAllRequested, m_field, &QLineEdit::clear);
    connect(list, &ConnectionsPage::searchRequested, this, [this](const QString &typed) {
        focusField();
        if (!typed.isEmpty())
            m_field->setText(m_field->text() + typed);
    });
    parseFieldText();
}

void ConnectCard::focusField()
{
    m_field->setFocus();
    m_field->selectAll();
}

void ConnectCard::installFieldFilter(QObject &filter)
{
    m_field->installEventFilter(&filter);
}

/// Scrolls the field back into view, because on a small screen a long note pushes it out of sight.
void ConnectCard::resizeEvent(QResizeEvent *event)
{
    StartCard::resizeEvent(event);
    if (!m_field->hasFocus() || m_field->text().isEmpty())
        return;
    for (QWidget *outer = parentWidget(); outer; outer = outer->parentWidget()) {
        if (auto *const area = qobject_cast<QScrollArea *>(outer))
            QTimer::singleShot(0, m_connect, [this, area] { area->ensureWidgetVisible(m_connect); });
    }
}

void ConnectCard::parseFieldText()
{
    const QString typed = pastedText(m_field->text()).trimmed();
    const QStringList listed = addressesOf(typed.isEmpty() ? m_field->placeholderText() : typed);
    m_parsing.cancel();
    if (!isCommandText(typed, listed))
        return applyParsedText(typed, listed, {});
    if (typed.size() <= maxReadAtOnce || typed.size() > ProfileImport::maxTextSize)
        return applyParsedText(typed, listed, ProfileImport::fromText(typed));
    m_field->setEchoMode(QLineEdit::Password); // mask the text while a worker checks it for a password
    m_submit = {};
    m_note.clear();
    filterList({}, {});
    m_parsing = onWorker(
        this, [typed] { return ProfileImport::fromText(typed); },
        [this, typed, listed](const ProfileImport &read) { applyParsedText(typed, listed, read); });
}

void ConnectCard::applyParsedText(const QString &typed, const QStringList &listed, const ProfileImport &read)
{
    maskPassword(typed, read.secret.isEmpty() ? passwordInAddress(typed) : read.secret);
    setToolTip(plainToolTip(allUnusedText(read, maxUnusedOnCard)));
    if (m_field->text().size() == m_field->maxLength())
        refuse(importNoteText({ProfileImport::Note::Kind::TooLarge, QStringLiteral("-1")}));
    else if (EtcdLink::isLink(typed))
        readLink(typed);
    else if (isCommandText(typed, listed))
        readCommand(read);
    else
        readAddresses(listed);
    filterList(typed, listed);
}

/// Filters the connection list. The list then emits selectionChanged(), which also updates the note.
void ConnectCard::filterList(const QString &typed, const QStringList &listed)
{
    static const QRegularExpression addressSign(QStringLiteral(R"([.:]|^localhost$)"));
    static const QRegularExpression schemeOrPath(QStringLiteral(R"(^\w+://|/.*)"));
    if (!m_list)
        return showNote();
    const bool mayBeSearch = !typed.isEmpty() && m_password.isEmpty() && !EtcdLink::isLink(typed);
    if (!mayBeSearch || (m_submit && isCommandText(typed, listed)))
        m_list->filter({});
    else if (listed.value(0).contains(addressSign))
        m_list->filter(typed, listed.value(0).remove(schemeOrPath));
    else
        m_list->filter(typed);
}

void ConnectCard::showNote()
{
    const QString row = m_list ? m_list->selectedTitle() : QString();
    const bool isEmpty = m_field->text().trimmed().isEmpty();
    QString note = m_note;
    if (!row.isEmpty())
        note = tr("Enter opens “%1”.").arg(row);
    else if (isEmpty && m_list && !m_list->isEmpty())
        note = tr("Find a connection, type an address, or paste a link or an etcdctl line.");
    else if (isEmpty)
        note = tr("Type an address, or paste a link or an etcdctl line with its certificates and user.");
    setNote(note, m_submit || !row.isEmpty() ? Tone::Muted : Tone::Error);
    if (note != m_field->accessibleDescription()) // usually unchanged, as this runs every few seconds
        m_field->setAccessibleDescription(note);
    m_connect->setEnabled(bool(m_submit));
    setButtonRole(*m_connect, isEmpty || !row.isEmpty() ? ButtonRole::Ordinary : ButtonRole::Main);
}

/// Masks the field while it contains a password, even one that the parser no longer finds after an edit.
void ConnectCard::maskPassword(const QString &text, const QString &password)
{
    if (!password.isEmpty())
        m_password = password;
    else if (!text.contains(m_password))
        m_password.clear();
    m_field->setEchoMode(m_password.isEmpty() ? QLineEdit::Normal : QLineEdit::Password);
}

void ConnectCard::readAddresses(const QStringList &texts)
{
    const auto endpoints = EndpointSet::parse(texts);
    if (!endpoints) {
        return refuse(m_password.isEmpty() ? tr("This address is not valid: %1").arg(endpoints.error().detail)
                                           : importNoteText({ProfileImport::Note::Kind::BadEndpoint}));
    }
    Profile way;
    way.endpoints = texts;
    setSubmitAction(
        tr("Enter connects to %1.").arg(profilePlace(way)),
        [this, endpoints = *endpoints, texts] { emit addressEntered(endpoints, olderEndpoints(texts)); });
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
    setSubmitAction(
        key.isEmpty()
            ? tr("A link to %1. Enter asks before opening it.").arg(host)
            : tr("A link to %1 on %2. Enter asks before opening it.", "a key, an address").arg(shown, host),
        [this, text] { emit linkEntered(text); });
}

/// Prepares to connect as an etcdctl line says. Refuses a line with a setting that was not understood, since
/// it might connect to the wrong cluster.
void ConnectCard::readCommand(ProfileImport read)
{
    using Note = ProfileImport::Note;
    const auto gap = std::ranges::find_if(std::as_const(read.notes), &Note::isGap);
    if (gap != read.notes.cend()) {
        const bool mayShow = m_password.isEmpty() || gap->kind != Note::Kind::BadEndpoint;
        return refuse(importNoteText(mayShow ? *gap : Note{gap->kind}));
    }
    if (read.profile.endpoints.isEmpty() && read.profile.srv.domain.isEmpty()) {
        const QString kinds = readableKindsText(read);
        read.notes.removeAll(Note{Note::Kind::NothingFound});
        if (!read.meansThisComputer) {
            read.profile = {};
            read.password.reset();
            QStringList lines =
                QStringList{tr("The text has no endpoint."), kinds} + importLines(read, maxUnusedOnCard);
            lines.removeAll(QString());
            return refuse(lines.join(u'\n'));
        }
        // Like etcdctl, use the default endpoint, with https if the line has TLS settings.
        const bool isSecure =
            read.has(Note::Kind::TlsRequired) ||
            (read.profile.tls != TlsSettings() && read.profile.api != Profile::ApiChoice::V2);
        read.profile.endpoints << QLatin1String(isSecure ? "https://" : "") + m_field->placeholderText();
    }
    QStringList remarks = importLines(read, maxUnusedOnCard);
    if (!m_password.isEmpty())
        remarks += tr("The text is masked because it contains a password or token.");
    setSubmitAction(remarks.join(u'\n'), [this, read] { emit commandEntered(read); });
}

void ConnectCard::setSubmitAction(const QString &note, std::function<void()> submit)
{
    m_submit = std::move(submit);
    m_note = note;
}

void ConnectCard::refuse(const QString &why)
{
    m_submit = {};
    m_note = why;
}

} // namespace etcdscope
