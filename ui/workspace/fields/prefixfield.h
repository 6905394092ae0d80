// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QLineEdit>
#include <QPointer>

#include <memory>
#include <vector>

namespace etcdscope {

class FieldNote;
class KeySpace;
class Listing;

/// The field for a key prefix, in printable form. Blanks at both ends are ignored.
///
/// People type `/db/*` for the keys below `/db/`, but etcd has no wildcards. So the field drops asterisks at
/// the end, unless a key begins with the whole text. Its note() says which of the two it does. `\x2a` is
/// always an asterisk.
class PrefixField final : public QLineEdit
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PrefixField)

public:
    enum class Mode {
        Prefix,
        Prefixes, ///< several, with spaces between them
        Literal,  ///< for a form in which the same field can also take a key
    };

    /// `name` is the object name. For `keys`, see setKeys().
    PrefixField(const QString &name, KeySpace *keys, QWidget *parent);
    ~PrefixField() override;

    /// Where to look for keys that begin with the text. `keys` is borrowed, and may be null or end first.
    void setKeys(KeySpace *keys);
    void setMode(Mode mode);
    /// Shows a text for which bytes() returns exactly these bytes.
    void setBytes(const QByteArray &bytes);
    [[nodiscard]] QByteArray bytes() const { return prefixes().value(0); }
    [[nodiscard]] QByteArrayList prefixes() const;
    /// Add it to the layout below the field. It is hidden while it has no text.
    [[nodiscard]] FieldNote *note() const { return m_note; }

    // The same rule for a form that has several lines, and no cluster to ask.
    [[nodiscard]] static QByteArray prefixOf(const QString &text);
    [[nodiscard]] static QString textOf(const QByteArray &prefix);
    /// Empty unless `text` ends in an asterisk.
    [[nodiscard]] static QString noteFor(const QString &text);

signals:
    /// The text or its meaning has changed. If not all keys are loaded, the server is asked about a text with
    /// an asterisk, so the meaning can change a moment after the text.
    void changed();

private:
    [[nodiscard]] QStringList words() const;
    void lookUpKeys();
    void askServer(const QString &word);
    void updateNote();

    FieldNote *m_note;
    QPointer<KeySpace> m_keys;
    Mode m_mode = Mode::Prefix;
    QStringList m_literalWords; // a key begins with each of them
    std::vector<std::unique_ptr<Listing>> m_listings;
};

} // namespace etcdscope
