// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/scriptedhttp2server.h"

#include "rpc.pb.h"

#include <QTimer>

#include <map>
#include <string>
#include <vector>

namespace etcdscope {

/// Answers on a loopback port as kine does, with the quirks that docs/servers.md lists. It does not check the
/// conditions of writes.
class FakeKine final
{
    Q_DISABLE_COPY_MOVE(FakeKine)

public:
    /// `release` is the second number of kine's version, such as 13 for 0.13.
    explicit FakeKine(int release)
        : m_release(release)
    {
        append("/registry/health", "ok", false);
        m_server.onRequestEnded = [this](int request) { answer(request); };
        m_server.onRequest = [this](int request) {
            if (m_server.request(request).header(":path").endsWith("/Watch"))
                m_watches[request] = 0;
        };
        QObject::connect(&m_poll, &QTimer::timeout, &m_poll, [this] { serveWatches(); });
        m_poll.start(10);
    }

    [[nodiscard]] QUrl url() const { return m_server.url(); }

private:
    template<class Message> [[nodiscard]] Message messageOf(int request) const
    {
        const QByteArray body = m_server.request(request).body.mid(5);
        Message message;
        (void)message.ParseFromArray(body.constData(), int(body.size()));
        return message;
    }
    [[nodiscard]] qint64 revision() const { return qint64(m_log.size()); }
    void reply(int request, const google::protobuf::Message &message)
    {
        m_server.answer(request, QByteArray::fromStdString(message.SerializeAsString()));
    }
    void refuse(int request, const char *code, const char *text)
    {
        m_server.respond(request,
                         {{":status", "200"},
                          {"content-type", "application/grpc"},
                          {"grpc-status", code},
                          {"grpc-message", text}},
                         true);
    }

    void append(const std::string &key, const std::string &value, bool isDelete)
    {
        mvccpb::Event event;
        const auto last = m_newest.find(key);
        if (last != m_newest.end() && m_log[last->second].type() == mvccpb::Event::PUT)
            *event.mutable_prev_kv() = m_log[last->second].kv();
        event.set_type(isDelete ? mvccpb::Event::DELETE : mvccpb::Event::PUT);
        mvccpb::KeyValue &kv = *event.mutable_kv();
        kv.set_key(key);
        kv.set_value(isDelete ? event.prev_kv().value() : value);
        kv.set_mod_revision(revision() + 1);
        kv.set_create_revision(event.has_prev_kv() ? event.prev_kv().create_revision() : revision() + 1);
        m_newest[key] = m_log.size();
        m_log.push_back(event);
    }

    [[nodiscard]] bool isListed(const std::string &key, const etcdserverpb::RangeRequest &range) const
    {
        if (range.range_end().empty())
            return m_release <= 13 && range.key().ends_with('/') ? key.starts_with(range.key())
                                                                 : key == range.key();
        if (m_release > 16)
            return key >= range.key() && key < range.range_end();
        std::string folder = range.range_end();
        if (--folder.back() != '/')
            folder += '/';
        return key.starts_with(folder) && (m_release <= 13 ? key > range.key() : key >= range.key());
    }

    void answerRange(int request)
    {
        const auto range = messageOf<etcdserverpb::RangeRequest>(request);
        if (range.serializable() || (range.keys_only() && m_release <= 13))
            return refuse(request, "12", "this field is not implemented by kine");
        if (range.revision() > 0 && range.revision() < m_compacted)
            return refuse(request, "11", "etcdserver: mvcc: required revision has been compacted");
        std::map<std::string, const mvccpb::Event *> keys;
        for (const mvccpb::Event &event : m_log) {
            if ((range.revision() == 0 || event.kv().mod_revision() <= range.revision()) &&
                isListed(event.kv().key(), range))
                keys[event.kv().key()] = &event;
        }
        std::erase_if(keys, [](const auto &key) { return key.second->type() == mvccpb::Event::DELETE; });
        const qint64 limit = range.range_end().empty() ? 1 : range.limit();
        etcdserverpb::RangeResponse response;
        response.mutable_header()->set_revision(revision());
        response.set_count(qint64(keys.size()));
        response.set_more(!range.range_end().empty() && limit > 0 && response.count() > limit);
        for (const auto &[key, event] : keys) {
            if (limit == 0 || response.kvs_size() < limit)
                *response.add_kvs() = event->kv();
        }
        reply(request, response);
    }

    void answer(int request)
    {
        const QByteArray method = m_server.request(request).header(":path").split('/').last();
        if (method == "Range") {
            answerRange(request);
        } else if (method == "Status") {
            etcdserverpb::StatusResponse status;
            status.mutable_header();
            status.set_version("3.5.13");
            status.set_dbsize(40'960);
            reply(request, status);
        } else if (method == "MemberList") {
            etcdserverpb::MemberListResponse list;
            list.add_members()->set_name("kine");
            reply(request, list);
        } else if (method == "Compact") {
            m_compacted = messageOf<etcdserverpb::CompactionRequest>(request).revision();
            reply(request, etcdserverpb::CompactionResponse());
        } else if (const auto txn = messageOf<etcdserverpb::TxnRequest>(request);
                   method == "Txn" && txn.compare_size() == 1) {
            const auto &put = txn.success(0).request_put();
            const bool isDelete = txn.success(0).has_request_delete_range();
            append(txn.compare(0).key(), put.value(), isDelete);
            etcdserverpb::TxnResponse response;
            response.set_succeeded(true);
            response.mutable_header()->set_revision(revision());
            reply(request, response);
        } else if (method != "Watch") {
            refuse(request, "2", "this call is not supported");
        }
    }

    void serveWatches()
    {
        std::erase_if(m_watches,
                      [this](const auto &watch) { return m_server.request(watch.first).reset.has_value(); });
        for (auto &[request, next] : m_watches) {
            const auto create = messageOf<etcdserverpb::WatchRequest>(request).create_request();
            const auto send = [this, number = request](const etcdserverpb::WatchResponse &response) {
                m_server.send(number, ScriptedHttp2Server::framed(
                                          QByteArray::fromStdString(response.SerializeAsString())));
            };
            if (create.key().empty())
                continue; // its request has not arrived yet
            etcdserverpb::WatchResponse response;
            if (next == 0) {
                next = std::max<qint64>(create.start_revision(), 1);
                m_server.respondOk(request);
                response.set_created(true);
                send(response);
                response.Clear();
                if (next - 1 < m_compacted) {
                    response.set_canceled(true);
                    response.set_compact_revision(m_compacted);
                    send(response);
                    continue;
                }
            }
            for (; next <= revision(); ++next) {
                const mvccpb::Event &event = m_log[size_t(next - 1)];
                const std::string &key = event.kv().key();
                const bool isInside = m_release > 16
                                          ? key >= create.key() && key < create.range_end()
                                          : create.key().ends_with('/') && key.starts_with(create.key());
                if (isInside || key == create.key())
                    *response.add_events() = event;
            }
            response.mutable_header()->set_revision(revision());
            if (response.events_size() > 0)
                send(response);
        }
    }

    const int m_release;
    ScriptedHttp2Server m_server;
    QTimer m_poll;
    std::vector<mvccpb::Event> m_log;       // one for each revision
    std::map<std::string, size_t> m_newest; // of each key, in m_log
    std::map<int, qint64> m_watches;        // the next revision of each request; 0 = not created yet
    qint64 m_compacted = 0;
};

} // namespace etcdscope
