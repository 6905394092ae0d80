// SPDX-License-Identifier: Apache-2.0
// The floor of a bulk read: a client that sends the requests of Etcdscope and discards the responses.
// With --record, it runs the real loader or scan, and saves the range requests that they send. Without, it
// sends the saved requests in their order, with as many in flight, and cancels the same streams at the same
// byte.
#include "core/client/rpc/methods.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/feed/rangescan.h"
#include "core/keys/index/keyindex.h"
#include "tests/bench/benchsupport.h"

#include <QDataStream>
#include <QFile>

#include <algorithm>
#include <deque>
#include <limits>
#include <optional>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// A range request, and the sink of its response.
struct Request final : MessageSink
{
    QByteArray message; // the RangeRequest
    bool isStream = false;
    int inFlight = 0;           // when it was sent, itself included
    qint64 cancelledAfter = -1; // bytes of the response; -1 = it was read to its end

    qint64 received = 0;
    MessageSink *reader = nullptr; // null = the response is discarded

    std::optional<QString> messageStarted(qint64 size) override
    {
        return reader ? reader->messageStarted(size) : std::nullopt;
    }
    std::optional<QString> messageData(QByteArrayView bytes) override
    {
        received += bytes.size();
        return reader ? reader->messageData(bytes) : std::nullopt;
    }
    std::optional<QString> messageEnded() override { return reader ? reader->messageEnded() : std::nullopt; }
};

void fail(const QString &reason)
{
    std::fprintf(stderr, "bench_floor: %s\n", qPrintable(reason));
    QCoreApplication::exit(1);
}

/// Passes all calls on, and records the range requests.
class RecordingChannel final : public Channel
{
public:
    explicit RecordingChannel(Channel &channel)
        : m_channel(channel)
    {
    }

    std::unique_ptr<ServerStream> open(const Method &method, const google::protobuf::Message &message,
                                       MessageSink &sink, const CallOptions &options) override
    {
        if (&method != &methods::range && &method != &methods::rangeStream)
            return m_channel.open(method, message, sink, options);
        Request &request = m_requests.emplace_back();
        request.message = QByteArray::fromStdString(message.SerializeAsString());
        request.isStream = &method == &methods::rangeStream;
        request.inFlight = ++m_inFlight;
        request.reader = &sink;
        std::unique_ptr<ServerStream> stream = m_channel.open(method, message, request, options);
        connect(stream.get(), &ServerStream::finished, this, [this, &request] {
            request.reader = nullptr;
            --m_inFlight;
        });
        connect(stream.get(), &QObject::destroyed, this, [this, &request] {
            if (!request.reader)
                return;
            request.cancelledAfter = request.received;
            --m_inFlight;
        });
        return stream;
    }

    [[nodiscard]] int pageLimit() const override { return m_channel.pageLimit(); }
    [[nodiscard]] bool isIncremental() const override { return m_channel.isIncremental(); }
    [[nodiscard]] const std::deque<Request> &requests() const { return m_requests; }

private:
    Channel &m_channel;
    std::deque<Request> m_requests;
    int m_inFlight = 0;
};

/// Reads a cluster as the window or `find` does. Then it saves the requests and ends the program.
class Recorder final : public QObject
{
public:
    Recorder(Channel &channel, QFile &file)
        : m_file(file)
        , m_channel(std::make_shared<RecordingChannel>(channel))
        , m_store(m_channel)
        , m_feed(m_store, m_index)
        , m_scan(m_store, m_index, RangeScan::Consistency::OnePosition)
    {
        m_store.noteVersion(channel.probedVersion());
    }

    void loadKeys()
    {
        connect(&m_feed, &LiveFeed::stateChanged, this, [this] {
            if (m_feed.state() == LiveFeed::State::Live)
                save();
            else if (m_feed.state() == LiveFeed::State::Failed)
                fail(u"the keys could not be loaded"_s);
        });
        m_feed.start(KeyRange::all());
    }

    /// Like StoreSource, which reads one key to learn the revision, and then scans without an index.
    void scanValues()
    {
        connect(&m_scan, &RangeScan::finished, this,
                [this](const std::optional<Error> &error) { error ? fail(error->toString()) : save(); });
        m_firstRead = m_store.get(successorOf({}), {});
        m_firstRead.then(this, [this](const Result<ReadResult> &read) {
            read ? m_scan.start(KeyRange::all(), read->position) : fail(read.error().toString());
        });
    }

private:
    void save()
    {
        QDataStream out(&m_file);
        for (const Request &request : m_channel->requests())
            out << request.message << request.isStream << request.inFlight << request.cancelledAfter;
        m_file.flush() ? QCoreApplication::quit() : fail(m_file.errorString());
    }

    QFile &m_file;
    std::shared_ptr<RecordingChannel> m_channel;
    V3KeyStore m_store;
    KeyIndex m_index;
    LiveFeed m_feed;
    RangeScan m_scan;
    Call<ReadResult> m_firstRead;
};

/// Sends the saved requests, and ends the program after the last response.
class Replay final : public QObject
{
public:
    Replay(Channel &channel, QFile &file)
        : m_channel(channel)
    {
        std::vector<int> inFlight;
        for (QDataStream in(&file); !in.atEnd();) {
            Request &request = m_requests.emplace_back();
            in >> request.message >> request.isStream >> request.inFlight >> request.cancelledAfter;
            inFlight.push_back(request.inFlight);
        }
        if (inFlight.empty()) {
            fail(u"the file has no requests"_s);
            return;
        }
        // The median, because a cancelled stream is destroyed only after its successor has been sent.
        std::ranges::sort(inFlight);
        for (int i = 0; i < inFlight[inFlight.size() / 2]; ++i)
            sendNext();
    }

private:
    void sendNext()
    {
        if (m_streams.size() == m_requests.size())
            return;
        Request &request = m_requests[m_streams.size()];
        etcdserverpb::RangeRequest message;
        if (!message.ParseFromString(request.message.toStdString()))
            return fail(u"a saved request is damaged"_s);
        CallOptions options;
        options.deadline = 60'000;
        options.maxMessageSize = std::numeric_limits<int>::max();
        const Method &method = request.isStream ? methods::rangeStream : methods::range;
        ServerStream *const stream =
            m_streams.emplace_back(m_channel.open(method, message, request, options)).get();
        connect(stream, &ServerStream::finished, this, [this](const std::optional<Error> &error) {
            error ? fail(error->toString()) : requestEnded();
        });
        connect(stream, &ServerStream::received, this, [this, stream, &request] {
            if (request.cancelledAfter < 0 || request.received < request.cancelledAfter)
                return;
            stream->cancel();
            requestEnded();
        });
    }

    void requestEnded() { ++m_ended == m_requests.size() ? QCoreApplication::quit() : sendNext(); }

    Channel &m_channel;
    std::deque<Request> m_requests;
    std::vector<std::unique_ptr<ServerStream>> m_streams;
    size_t m_ended = 0;
};

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    StoreBench bench(application, u"Sends the requests of a bulk read and discards the responses."_s);
    bench.parser().addOption({u"requests"_s, u"The file with the requests."_s, u"FILE"_s});
    bench.parser().addOption(
        {u"record"_s, u"Writes that file for a read of all keys or values."_s, u"keys|values"_s});
    QFile file;
    std::optional<Recorder> recorder;
    std::optional<Replay> replay;
    return bench.run([&](KeyStore &) {
        const QString wanted = bench.parser().value(u"record"_s);
        file.setFileName(bench.parser().value(u"requests"_s));
        if (!file.open(wanted.isEmpty() ? QIODevice::ReadOnly : QIODevice::WriteOnly))
            fail(file.errorString());
        else if (wanted.isEmpty())
            replay.emplace(bench.channel(), file);
        else if (wanted == u"keys")
            recorder.emplace(bench.channel(), file).loadKeys();
        else if (wanted == u"values")
            recorder.emplace(bench.channel(), file).scanValues();
        else
            fail(u"--record takes keys or values"_s);
    });
}
