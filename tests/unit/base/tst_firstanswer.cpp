// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/firstanswer.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <optional>

using namespace etcdscope;

/// Servers are promises here: each is answered, failed or left silent.
class TestFirstAnswer : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void firstThatAnswersAloneIsAsked();
    void nextIsAskedBesideASilentOne();
    void nextIsAskedAtOnceAfterAFailure();
    void nobodyIsAskedAfterTheLast();
    void errorOfTheFirstIsToldWhenAllFail();
    void cancelEndsAll();

private:
    void ask(size_t count);
    static Error error(const char *detail) { return Error::local(QString::fromLatin1(detail)); }

    std::vector<Promise<int>> m_servers;
    QList<size_t> m_aborted;
    Call<FirstAnswer<int>> m_call;
    std::optional<Result<FirstAnswer<int>>> m_answer;
};

void TestFirstAnswer::init()
{
    m_call.cancel();
    m_servers.clear();
    m_aborted.clear();
    m_answer.reset();
}

void TestFirstAnswer::ask(size_t count)
{
    m_call = askInTurn<int>(count, [this](size_t index) {
        Q_ASSERT(index == m_servers.size());
        m_servers.emplace_back();
        m_servers.back().onCancel([this, index] { m_aborted += index; });
        return m_servers.back().call();
    });
    m_call.then(this, [this](Result<FirstAnswer<int>> answer) { m_answer = std::move(answer); });
}

void TestFirstAnswer::firstThatAnswersAloneIsAsked()
{
    ask(3);
    QCOMPARE(m_servers.size(), size_t(1));
    m_servers[0].finish(7);
    QVERIFY(m_answer && m_answer->ok());
    QCOMPARE((*m_answer)->index, size_t(0));
    QCOMPARE((*m_answer)->value, 7);
    QVERIFY(!QTest::qWaitFor([this] { return m_servers.size() > 1; }, 2 * AttemptDelay));
}

void TestFirstAnswer::nextIsAskedBesideASilentOne()
{
    ask(3);
    QTRY_COMPARE(m_servers.size(), size_t(3));
    QVERIFY(m_aborted.isEmpty());
    m_servers[1].finish(8);
    QVERIFY(m_answer && m_answer->ok());
    QCOMPARE((*m_answer)->index, size_t(1));
    QCOMPARE(m_aborted, QList<size_t>({0, 2}));
}

void TestFirstAnswer::nextIsAskedAtOnceAfterAFailure()
{
    ask(2);
    m_servers[0].finish(error("first"));
    QCOMPARE(m_servers.size(), size_t(2));
    m_servers[1].finish(9);
    QCOMPARE((*m_answer)->index, size_t(1));
}

void TestFirstAnswer::nobodyIsAskedAfterTheLast()
{
    ask(2);
    m_servers[0].finish(error("refused"));
    QCOMPARE(m_servers.size(), size_t(2));
    QVERIFY(!QTest::qWaitFor([this] { return m_servers.size() > 2; }, 2 * AttemptDelay));
    m_servers[1].finish(8);
    QVERIFY(m_answer && m_answer->ok());
}

void TestFirstAnswer::errorOfTheFirstIsToldWhenAllFail()
{
    ask(2);
    QTRY_COMPARE(m_servers.size(), size_t(2));
    m_servers[1].finish(error("second"));
    QVERIFY(!m_answer); // the first may still answer
    m_servers[0].finish(error("first"));
    QVERIFY(m_answer && !m_answer->ok());
    QCOMPARE(m_answer->error().detail, QStringLiteral("first"));
}

void TestFirstAnswer::cancelEndsAll()
{
    ask(2);
    QTRY_COMPARE(m_servers.size(), size_t(2));
    m_call.cancel();
    QCOMPARE(m_aborted, QList<size_t>({0, 1}));
    m_servers[0].finish(1);
    QVERIFY(!m_answer);
}

ETCDSCOPE_TEST_MAIN(TestFirstAnswer, QCoreApplication)
#include "tst_firstanswer.moc"
