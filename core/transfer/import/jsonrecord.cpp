// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/import/jsonrecord.h"

#include "core/base/printable.h"

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

constexpr qsizetype maxUnusedMembers = 10;

bool isSameMember(QByteArrayView one, QByteArrayView other)
{
    return one.size() == other.size() && one.compare(other, Qt::CaseInsensitive) == 0;
}

} // namespace

JsonRecord::JsonRecord(JsonStream &json, std::initializer_list<const char *> names,
                       std::initializer_list<const char *> ignored)
    : m_json(json)
    , m_ignored(ignored.begin(), ignored.end())
{
    for (const char *name : names)
        m_members.push_back({name});
}

bool JsonRecord::begin()
{
    for (Member &member : m_members)
        member = {member.name};
    m_unknown.clear();
    m_line = m_json.line();
    if (m_json.kind() != JsonStream::Kind::Object)
        return m_json.fail(ImportFault::Cause::NoObject);
    m_json.enter();
    return true;
}

void JsonRecord::readCurrentMember()
{
    if (m_json.kind() == JsonStream::Kind::Null)
        return;
    const auto isPresent = [this](QByteArrayView name) { return isSameMember(name, m_json.name()); };
    const auto member = std::ranges::find_if(m_members, isPresent, &Member::name);
    if (member == m_members.end()) {
        if (m_unknown.size() < maxUnusedMembers && std::ranges::none_of(m_ignored, isPresent))
            m_unknown += shownMember(m_json.name());
    } else if (member->kind != JsonStream::Kind::Null) {
        fail(ImportFault::Cause::MemberTwice, member->name);
    } else {
        member->kind = m_json.kind();
        member->text = m_json.readValue();
    }
}

bool JsonRecord::read()
{
    for (begin(); m_json.next();)
        readCurrentMember();
    return !m_json.fault();
}

const JsonRecord::Member *JsonRecord::find(QByteArrayView name)
{
    for (Member &member : m_members) {
        if (member.kind != JsonStream::Kind::Null && member.name == name) {
            member.isUsed = true;
            return &member;
        }
    }
    return nullptr;
}

QByteArray JsonRecord::text(QByteArrayView name)
{
    const Member *const member = find(name);
    return member ? member->text : QByteArray();
}

QByteArray JsonRecord::decoded(QByteArrayView name)
{
    const Member *const member = find(name);
    if (!member)
        return {};
    const std::optional<QByteArray> bytes = fromPaddedBase64(member->text);
    if (!bytes || member->kind != JsonStream::Kind::String)
        fail(ImportFault::Cause::BadBase64, name);
    return bytes.value_or(QByteArray());
}

QStringList JsonRecord::unused() const
{
    QStringList names = m_unknown;
    for (const Member &member : m_members) {
        if (member.kind != JsonStream::Kind::Null && !member.isUsed && names.size() < maxUnusedMembers)
            names += shownMember(member.name);
    }
    return names;
}

std::nullopt_t JsonRecord::fail(ImportFault::Cause cause, QByteArrayView name)
{
    m_json.fail(cause, shownMember(name), m_line);
    return std::nullopt;
}

std::nullopt_t JsonRecord::failForMissingMember(QByteArrayView name)
{
    if (!m_unknown.isEmpty())
        m_json.fail(ImportFault::Cause::UnknownMember, m_unknown.first(), m_line);
    return fail(ImportFault::Cause::MissingMember, name);
}

QString shownMember(QByteArrayView name)
{
    constexpr qsizetype longest = 60;
    const QString shown = printable(name.first(std::min(name.size(), 4 * longest)));
    return shown.size() > longest ? shown.left(longest) + QChar(0x2026) : shown;
}

std::optional<QByteArray> fromPaddedBase64(const QByteArray &text)
{
    const auto bytes = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors);
    return bytes && text.size() % 4 == 0 ? std::optional(*bytes) : std::nullopt;
}

std::optional<qint64> wholeJsonNumber(const QByteArray &text)
{
    bool isNumber = false;
    if (const qint64 exact = text.toLongLong(&isNumber); isNumber)
        return exact;
    const double number = text.toDouble(&isNumber);
    return isNumber && std::abs(number) < 0x1p63 && number == std::floor(number)
               ? std::optional(qint64(number))
               : std::nullopt;
}

} // namespace etcdscope
