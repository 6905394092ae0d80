// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/decodingerror.h"
#include "core/values/content/encoding.h"

#include <QObject>

class QString;

namespace etcdscope {

class CodeEditor;
class MessageBar;
class ValueReader;
struct CredentialText;
struct DecodedValue;
struct ValueViewer;

/// Says in the bar above a value why the viewer does not show all of the value, or why the value cannot be
/// changed there. Offers a viewer that can. Owned by the value editor, which owns the bar and the widgets
/// too.
class ValueNote final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ValueNote)

public:
    ValueNote(MessageBar &bar, const CodeEditor &text, const ValueReader &reader, QObject *parent);

    /// Says what is wrong with the value in `viewer`, or closes the bar. The editor calls this when the
    /// viewer or the value changes. `stored` has the bytes and their encoding, with nothing unwrapped.
    void update(const ValueViewer &viewer, bool isLocked, const DecodedValue &stored, const Encoding &chosen);
    /// In place of update(): shows the note of a certificate or a JWT, or closes the bar if it has none.
    void sayOfCredential(const CredentialText &credential);
    void sayLoading();
    void sayPasteRefused(qint64 bytes, qint64 limit);
    void sayCharacterRefused(const DecodingError &error);
    void sayPasteLevelled();
    /// Answers an attempt to edit a value that is one mask.
    void sayMasked();
    /// See EditorMasks::hasUnrecognizedMask().
    void sayUnrecognizedMask();
    void setOffersEncryptionFile(bool offers) { m_offersEncryptionFile = offers; }

signals:
    /// The user wants to edit the value as hex.
    void hexRequested();
    /// The user wants to see the place where the value could not be decoded.
    void placeRequested(const etcdscope::DecodingError &error);
    void saveToFileRequested();
    /// The user has chosen a character set.
    void encodingChosen(const etcdscope::Encoding &encoding);
    /// The user wants to edit a Kubernetes object.
    void unlockRequested();
    void showSecretRequested();
    void encryptionFileRequested();

private:
    [[nodiscard]] bool say(const QString &text);
    void offerHex();
    void offerFile();
    void sayNotDecoded();
    void sayNotDecrypted(DecryptionProblem problem, const QByteArray &key);
    void offerCharsets(const Encoding &used);
    void sayNotUtf8(const Encoding &used);
    void sayCut(const CodeEditor &editor);
    void sayObstacle(const CodeEditor &editor);

    MessageBar &m_bar;
    const CodeEditor &m_text;
    const ValueReader &m_reader;
    QByteArrayList m_wrappers; // as of the last sayNotUtf8()
    bool m_offersEncryptionFile = false;
};

} // namespace etcdscope
