// SPDX-License-Identifier: Apache-2.0
#include "core/connections/keychain/keychainsecretstore.h"

#include "tests/support/testclass.h"

#include <QTest>

#include <optional>

#ifdef Q_OS_WIN // the linter reads this file on Linux too, where nothing runs moc for it
#include <qt_windows.h>

#include <wincred.h>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Built for Windows only. It uses the real Credential Manager, under a name of its own.
class TestCredentialManager : public QObject
{
    Q_OBJECT

private slots:
    void cleanup() { QVERIFY(answerOf(m_store.remove(m_id)).ok()); }

    void windowsHasTheSecretUnderTheProgramsName()
    {
        const QString secret = u"geheim-pä\\ß 😀\n"_s;
        QVERIFY(answerOf(m_store.write(m_id, u"former"_s)).ok());
        QVERIFY(answerOf(m_store.write(m_id, secret)).ok());
        QCOMPARE(storedBytes().value_or(""), secret.toUtf8());
        QCOMPARE(secretIn(m_store), secret);
        KeychainSecretStore other(u"another program"_s);
        QCOMPARE(secretIn(other), u"none"_s);
    }

    void removedSecretIsGone()
    {
        QVERIFY(answerOf(m_store.write(m_id, u"geheim"_s)).ok());
        QVERIFY(answerOf(m_store.remove(m_id)).ok());
        QVERIFY(!storedBytes());
        QCOMPARE(secretIn(m_store), u"none"_s);
    }

    void tokenMayBeLongerThanOneCredential()
    {
        const QString token = u"0123456789"_s.repeated(1'200);
        QVERIFY(answerOf(m_store.write(m_id, token)).ok());
        QVERIFY(storedBytes());
        if (isWine())
            QSKIP("Wine drops the attributes of a credential");
        QCOMPARE(secretIn(m_store), token);
    }

    void tooLongSecretIsRefused()
    {
        const auto written = answerOf(m_store.write(m_id, u"geheim"_s.repeated(10'000)));
        QVERIFY(!written.ok());
        QCOMPARE(written.error().kind, ErrorKind::Local);
        QVERIFY(!written.error().toString().contains(u"geheim"));
        QVERIFY(!storedBytes());
    }

private:
    template<class T> Result<T> answerOf(Call<T> call)
    {
        std::optional<Result<T>> answer;
        call.then(this, [&answer](Result<T> result) { answer = std::move(result); });
        if (!QTest::qWaitFor([&answer] { return answer.has_value(); }, 30'000))
            return Error{.kind = ErrorKind::Timeout};
        return *answer;
    }

    QString secretIn(KeychainSecretStore &store)
    {
        const auto found = answerOf(store.read(m_id));
        return found ? found->value_or(u"none"_s) : found.error().toString();
    }

    [[nodiscard]] std::optional<QByteArray> storedBytes() const
    {
#ifdef Q_OS_WIN
        const QString name = u"etcdscope-test/%1/token"_s.arg(m_id.profile.toString(QUuid::WithoutBraces));
        CREDENTIALW *credential = nullptr;
        if (CredReadW(name.toStdWString().c_str(), CRED_TYPE_GENERIC, 0, &credential)) {
            QByteArray bytes(reinterpret_cast<const char *>(credential->CredentialBlob),
                             credential->CredentialBlobSize);
            CredFree(credential);
            return bytes;
        }
#endif
        return std::nullopt;
    }

    static bool isWine()
    {
#ifdef Q_OS_WIN
        return GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version") != nullptr;
#else
        return false;
#endif
    }

    KeychainSecretStore m_store{u"etcdscope-test"_s};
    const SecretId m_id{QUuid::createUuid(), SecretKind::Token};
};

ETCDSCOPE_TEST_MAIN(TestCredentialManager, QCoreApplication)
#include "tst_credentialmanager.moc"
#endif
