// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/bulk/replace/replacemodel.h"

#include "core/base/printable.h"
#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/textconversion.h"
#include "ui/widgets/plaintext.h"

#include <QSet>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Returns the offset where the character or JSON escape that contains the byte `at` begins.
qsizetype startOfJsonCharacter(QByteArrayView json, qsizetype at)
{
    constexpr qsizetype longestEscape = 12;
    qsizetype start = std::max<qsizetype>(at - longestEscape, 0);
    while (start > 0 && json[start - 1] == '\\')
        --start;
    for (qsizetype next = start; next <= at && next < json.size();
         next += JsonCharacter::read(json, next).spelling.size())
        start = next;
    return start;
}

QString excerptText(const QByteArray &stored, bool isJson)
{
    const QByteArray bytes = isJson ? UnescapedJson(stored.left(1'300)).text() : stored;
    const QByteArrayView shown = utf8Prefix(bytes, 200);
    QString text = QString::fromUtf8(shown).replace(QLatin1String("\r\n"), QLatin1String("\n"));
    text.replace(u'\r', u'↵').replace(u'\n', u'↵').replace(u'\t', u' ');
    return shown.size() < bytes.size() ? text + u'…' : text;
}

} // namespace

void ReplaceModel::add(const QList<KeyMatches> &keys, bool takesSkipped)
{
    const auto nameOf = [](const Row &row) -> const QByteArray & { return row.key->write.key; };
    for (qsizetype i = 0; i < keys.size();) {
        const auto next = std::ranges::upper_bound(m_rows, keys[i].write.key, std::less(), nameOf);
        std::vector<Row> rows;
        for (; i < keys.size() && (next == m_rows.end() || keys[i].write.key < nameOf(*next)); ++i) {
            if (keys[i].skip.has_value() != takesSkipped)
                continue;
            KeyMatches &key = m_keys.emplace_back(keys[i]);
            restoreChecks(key);
            ++m_counts.keys;
            m_counts.matches += key.matches.size();
            adjustCheckedCounts(key, 1);
            for (int match = -1; match < key.matches.size(); ++match)
                rows.push_back({&key, match});
        }
        if (!rows.empty())
            insert(int(next - m_rows.begin()), rows);
    }
}

void ReplaceModel::insert(int position, const std::vector<Row> &rows)
{
    beginInsertRows({}, position, position + int(rows.size()) - 1);
    m_rows.insert(m_rows.begin() + position, rows.begin(), rows.end());
    endInsertRows();
}

void ReplaceModel::clear()
{
    for (const KeyMatches &key : m_keys) {
        if (key.checkedCount() < key.matches.size())
            m_unchecked.insert(key.write.key, {key.text, key.matches});
    }
    beginResetModel();
    m_rows.clear();
    m_secretSpans.clear();
    m_counts = {};
    // Free the values on a worker, because freeing 100,000 of them would stall the window.
    QThreadPool::globalInstance()->start(
        [old = std::make_shared<std::deque<KeyMatches>>(std::exchange(m_keys, {}))] { old->clear(); });
    endResetModel();
}

void ReplaceModel::restoreChecks(KeyMatches &key)
{
    if (!m_unchecked.contains(key.write.key))
        return;
    const Unchecked previous = m_unchecked.take(key.write.key);
    QSet<qsizetype> checked;
    for (const KeyMatches::Match &match : previous.matches) {
        if (match.isChecked)
            checked.insert(match.replacement.from);
    }
    const bool isSameText = previous.text == key.text;
    for (KeyMatches::Match &match : key.matches)
        match.isChecked = isSameText && checked.contains(match.replacement.from);
}

void ReplaceModel::adjustCheckedCounts(const KeyMatches &key, int sign)
{
    const qsizetype checked = key.checkedCount();
    m_counts.checkedMatches += sign * checked;
    m_counts.checkedKeys += checked > 0 ? sign : 0;
}

void ReplaceModel::setRowChecked(const Row &row, bool isChecked)
{
    adjustCheckedCounts(*row.key, -1);
    for (int match = 0; match < row.key->matches.size(); ++match) {
        if (row.match < 0 || match == row.match)
            row.key->matches[match].isChecked = isChecked;
    }
    adjustCheckedCounts(*row.key, 1);
}

void ReplaceModel::setAllChecked(bool isChecked)
{
    for (KeyMatches &key : m_keys)
        setRowChecked({&key}, isChecked);
    if (!m_rows.empty())
        emit dataChanged(index(0), index(rowCount() - 1), {Qt::CheckStateRole});
}

void ReplaceModel::setExpanded(int row, bool isExpanded)
{
    KeyMatches *const key = m_rows[size_t(row)].key;
    const int count = int(key->matches.size());
    if (count == 0 || isExpanded == this->isExpanded(row))
        return;
    if (isExpanded) {
        std::vector<Row> rows(count);
        for (int match = 0; match < count; ++match)
            rows[size_t(match)] = {key, match};
        insert(row + 1, rows);
    } else {
        beginRemoveRows({}, row + 1, row + count);
        m_rows.erase(m_rows.begin() + row + 1, m_rows.begin() + row + 1 + count);
        endRemoveRows();
    }
}

void ReplaceModel::setSecrets(std::shared_ptr<const SecretRules> secrets)
{
    m_secrets = std::move(secrets);
    m_secretSpans.clear();
}

QByteArray ReplaceModel::maskedPart(const KeyMatches &key, qsizetype begin, qsizetype end) const
{
    if (m_secrets && !m_secrets->revealsAll() && !m_secretSpans.contains(&key))
        m_secretSpans.insert(&key, m_secrets->secretsIn(key.write.key, {}, key.text));
    const std::vector<SecretSpan> &spans = m_secretSpans[&key];
    QByteArray part;
    for (auto span = std::ranges::upper_bound(spans, begin, {}, &SecretSpan::end);
         span != spans.end() && std::max(begin, span->begin) < end; ++span) {
        part += key.text.sliced(begin, std::max<qsizetype>(span->begin - begin, 0)) + secretMask;
        begin = std::min(span->end, end);
    }
    return part + key.text.sliced(begin, end - begin);
}

ReplaceModel::Excerpt ReplaceModel::excerptAt(int row) const
{
    constexpr qsizetype maxBefore = 28;
    // Bytes of text taken after the match. That fills excerptText()'s 200 bytes even if all are JSON escapes.
    constexpr qsizetype maxAfter = 1'300;
    const QByteArrayView text = keyAt(row).text;
    const TextReplacement &match = keyAt(row).matches[matchAt(row)].replacement;
    const auto isInLine = [text](qsizetype at) {
        return at >= 0 && at < text.size() && text[at] != '\n' && text[at] != '\r';
    };
    const bool isJson = keyAt(row).isEscapedJson;
    const qsizetype limit = std::max<qsizetype>(match.from - maxBefore, 0);
    const qsizetype earliest = isJson ? startOfJsonCharacter(text, limit) : utf8Prefix(text, limit).size();
    qsizetype begin = match.from;
    while (begin > earliest && isInLine(begin - 1))
        --begin;
    const QString ellipsis = isInLine(begin - 1) ? QStringLiteral("…") : QString();
    while (begin < match.from && (text[begin] == ' ' || text[begin] == '\t'))
        ++begin;
    qsizetype end = match.to;
    while (end < match.to + maxAfter && isInLine(end))
        ++end;
    const QByteArray matched = maskedPart(keyAt(row), match.from, match.to);
    // The replacement of a secret is a secret too.
    const bool isSecret = QByteArrayView(matched) != text.sliced(match.from, match.to - match.from);
    return {ellipsis + excerptText(maskedPart(keyAt(row), begin, match.from), isJson),
            excerptText(matched, isJson),
            excerptText(isSecret ? QByteArray(secretMask) : match.text.left(maxAfter).toUtf8(), isJson),
            excerptText(maskedPart(keyAt(row), match.to, end), isJson)};
}

QString ReplaceModel::skipReason(const KeyMatches &key)
{
    if (!key.skip)
        return {};
    switch (*key.skip) {
    case ReplaceSkip::Encrypted:
        return tr("encrypted value");
    case ReplaceSkip::NotText:
        return tr("binary, or unknown character set");
    case ReplaceSkip::Undecodable:
        return tr("cannot be decoded as %1").arg(encodingName(key.encoding));
    case ReplaceSkip::TooSlow:
        return tr("regular expression too slow");
    case ReplaceSkip::Secret:
        return tr("masked Secret");
    case ReplaceSkip::BinaryFormat:
        return tr("binary format (%1)").arg(encodingName(key.encoding));
    case ReplaceSkip::Escaped:
        return tr("match contains escape sequences");
    case ReplaceSkip::TooLarge:
        return tr("too many matches, or result too large");
    case ReplaceSkip::Unstorable:
        return tr("%1 cannot store the replacement").arg(charsetName(charsetOf(key.encoding)));
    case ReplaceSkip::BreaksObject:
        return tr("would break the Kubernetes object");
    case ReplaceSkip::UnsavedEdit:
        return tr("has an unsaved edit");
    case ReplaceSkip::StagedDeletion:
        return tr("staged for deletion or rename");
    case ReplaceSkip::StagedConflict:
        return tr("has an unresolved staged change");
    case ReplaceSkip::NotPermitted:
        break;
    }
    return tr("no write permission");
}

int ReplaceModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

QVariant ReplaceModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const KeyMatches &key = keyAt(index.row());
    const int match = matchAt(index.row());
    if (role == Qt::CheckStateRole && !key.skip) {
        if (match >= 0)
            return int(key.matches[match].isChecked ? Qt::Checked : Qt::Unchecked);
        const qsizetype checked = key.checkedCount();
        return int(checked == 0                    ? Qt::Unchecked
                   : checked == key.matches.size() ? Qt::Checked
                                                   : Qt::PartiallyChecked);
    }
    if (role == Qt::ToolTipRole && match < 0)
        return plainToolTip(printable(key.write.key));
    if (role != Qt::AccessibleTextRole)
        return {};
    if (match < 0)
        return QStringLiteral("%1, %2").arg(printable(key.write.key),
                                            key.skip ? skipReason(key)
                                                     : tr("%Ln match(es)", nullptr, int(key.matches.size())));
    const Excerpt excerpt = excerptAt(index.row());
    return tr("Line %1: %2 becomes %3")
        .arg(QString::number(key.matches[match].line), excerpt.before + excerpt.matched + excerpt.after,
             excerpt.before + excerpt.replacement + excerpt.after);
}

Qt::ItemFlags ReplaceModel::flags(const QModelIndex &index) const
{
    return QAbstractListModel::flags(index).setFlag(Qt::ItemIsUserCheckable,
                                                    index.isValid() && !keyAt(index.row()).skip);
}

bool ReplaceModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable))
        return false;
    const Row &row = m_rows[size_t(index.row())];
    setRowChecked(row, value.toInt() == Qt::Checked);
    const int first = index.row() - row.match - 1;
    emit dataChanged(this->index(first),
                     this->index(first + (isExpanded(first) ? int(row.key->matches.size()) : 0)), {role});
    return true;
}

} // namespace etcdscope
