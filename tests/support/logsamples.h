// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logline.h"

#include <QByteArray>

#include <array>
#include <vector>

namespace etcdscope::testing {

/// All that a line says but its time and origin, such as "SlowSync seconds=2".
inline QByteArray meaningOf(const LogLine &line)
{
    constexpr std::array kinds{"Blank",       "NotUnderstood", "Other",         "Started",    "Stopping",
                               "Identity",    "Election",      "LeaderElected", "LeaderLost", "SlowSync",
                               "SlowRequest", "SlowApply",     "Panic"};
    QByteArray text = kinds.at(size_t(line.kind));
    const auto add = [&text](const char *name, const QByteArray &value) {
        if (!value.isEmpty() && value != "0")
            text += ' ' + QByteArray(name) + '=' + value;
    };
    add("member", line.member);
    add("id", QByteArray::number(line.memberId, 16));
    add("version", line.version);
    add("leader", QByteArray::number(line.leaderId, 16));
    add("term", QByteArray::number(line.term));
    add("seconds", QByteArray::number(line.seconds));
    add("client", line.client);
    add("call", line.call);
    add("key", line.key.toPercentEncoding("/"));
    add("bytes", QByteArray::number(line.bytes));
    add("words", line.words);
    return text;
}

struct LogSample
{
    const char *name;
    QByteArray line;
    QByteArray meaning;
};

/// Invented lines of every format, without a frame.
inline std::vector<LogSample> logSamples()
{
    const auto zap = [](const char *level, const QByteArray &rest) -> QByteArray {
        return R"({"level":")" + QByteArray(level) +
               R"(","ts":"2020-01-02T15:04:05.123Z","caller":"a/b.go:1","msg":)" + rest + '}';
    };
    const auto text = [](const char *rest) -> QByteArray {
        return QByteArray("2020-01-02 15:04:05.123456 ") + rest;
    };
    const auto raft = [](const char *rest) -> QByteArray {
        return QByteArray("raft2020/01/02 15:04:05 INFO: ") + rest;
    };
    const auto apply = [&](const char *rest) {
        return zap(
            "warn",
            QByteArray(R"("apply request took too long","took":"1m0.5s","expected-duration":"100ms",)") +
                rest);
    };
    const QByteArray stats =
        R"("request stats","time spent":"310.5ms","remote":"[fd00::1]:4711","response type":"/etcdserverpb.KV/Txn",)"
        R"("request count":1,"request size":40,"response count":0,"response size":2,"request content":)"
        R"("compare:<target:MOD key:\"/a\\\"\\\\\\303\\244\\xff\\n\u003c\ud83d\ude00\" > success:<request_put:<key:\"/b\" > > ")";
    return {
        {"zap: start",
         zap("info",
             R"("starting an etcd server","etcd-version":"3.5.9","urls":["}",{"name":1}],"name":"m1")"),
         "Started member=m1 version=3.5.9"},
        {"zap: signal", zap("info", R"("received signal; shutting down","signal":"terminated")"),
         "Stopping words=terminated"},
        {"zap: published",
         zap("info",
             R"("published local member to cluster through raft","local-member-id":"fa","local-member-attributes":"{Name:m 1 ClientURLs:[]}")"),
         "Identity member=m 1 id=fa"},
        {"zap: id", zap("info", R"("starting local member","local-member-id":"ffffffffffffffff")"),
         "Identity id=ffffffffffffffff"},
        {"zap: election", zap("info", R"("fa became candidate at term 7")"), "Election id=fa term=7"},
        {"zap: pre-vote", zap("info", R"("fa is starting a new election at term 6")"), "Identity id=fa"},
        {"zap: leader", zap("info", R"("raft.node: fa changed leader from b to c at term 7")"),
         "LeaderElected id=fa leader=c term=7"},
        {"zap: sync", zap("warn", R"("slow fdatasync","took":1.25)"), "SlowSync seconds=1.25"},
        {"zap: stats", zap("warn", stats),
         "SlowRequest seconds=0.3105 client=fd00::1 call=Txn key=/a%22%5C%C3%A4%FF%0A%3C%F0%9F%98%80 "
         "bytes=42"},
        {"zap: stats for debugging", zap("debug", stats), "Other"},
        {"zap: stats without sizes",
         zap("warn",
             R"("request stats","time spent":"900µs","remote":"10.0.0.1:5","response type":"/etcdserverpb.Auth/Authenticate","request size":-1,"response size":-1,"request content":"")"),
         "SlowRequest seconds=0.0009 client=10.0.0.1 call=Authenticate"},
        {"zap: range",
         apply(
             R"("prefix":"read-only range ","request":"key:\"/a\" range_end:\"/b\" ","response":"range_response_count:1 size:9")"),
         "SlowApply seconds=60.5 call=Range key=/a bytes=9"},
        {"zap: read-only Txn",
         apply(
             R"("prefix":"read-only range ","request":"success:<request_range:<key:\"/a\" > > ","response":"responses:<size:5> size:9")"),
         "SlowApply seconds=60.5 call=Txn key=/a bytes=9"},
        {"zap: put",
         apply(
             R"("prefix":"","request":"header:<ID:1 username:\"> key:\\\"x\" > put:<key:\"/a\" value_size:8 >","response":"size:4")"),
         "SlowApply seconds=60.5 call=Put key=/a bytes=12"},
        {"zap: braces",
         apply(R"("prefix":"","request":"header:{ID:1}  delete_range:{key:\"/a\"}","response":"")"),
         "SlowApply seconds=60.5 call=DeleteRange key=/a"},
        {"zap: permission",
         apply(
             R"("prefix":"","request":"header:<ID:1 > auth_role_grant_permission:<perm:<key:\"/a\" > > ","response":"")"),
         "SlowApply seconds=60.5 call=RoleGrantPermission"},
        {"zap: fatal", zap("fatal", R"("discovery failed","error":"cannot read \"hunter2\"")"),
         "Panic words=discovery failed: cannot read"},
        {"text: start", text("I | etcdmain: etcd Version: 3.3.25"), "Started version=3.3.25"},
        {"text: name", text("I | embed: name = m1"), "Identity member=m1"},
        {"text: id", text("I | etcdserver: restarting member fa in cluster 1 at commit index 9"),
         "Identity id=fa"},
        {"text: published", text("I | etcdserver: published {Name:m1 ClientURLs:[]} to cluster 1"),
         "Identity member=m1"},
        {"text: signal", text("N | pkg/osutil: received interrupt signal, shutting down..."),
         "Stopping words=interrupt"},
        {"text: sync", text("W | wal: sync duration of 1.5s, expected less than 1s"), "SlowSync seconds=1.5"},
        {"text: range",
         text(
             R"(W | etcdserver: read-only range request "key:\"/a\\001\" " with result "range_response_count:0 size:8" took too long (150ms) to execute)"),
         "SlowApply seconds=0.15 call=Range key=/a%01 bytes=8"},
        {"text: value",
         text(
             R"(W | etcdserver: request "header:<ID:1 > put:<key:\"/a\" value:\"hunter2\" > " took too long (2s) to execute)"),
         "SlowApply seconds=2 call=Put key=/a"},
        {"text: entries", text("W | etcdserver: apply entries took too long [2s for 1 entries]"),
         "SlowApply seconds=2"},
        {"text: stats",
         text(
             R"(W | etcdserver/api/v3rpc: start time = x, time spent = 1s, remote = 10.0.0.1:5, response type = /etcdserverpb.KV/Put, request count = 1, request size = 3, response count = 0, response size = 4, request content = key:"/a, b" value_size:1)"),
         "SlowRequest seconds=1 client=10.0.0.1 call=Put key=/a%2C%20b bytes=7"},
        {"text: stats for debugging",
         text("D | etcdserver/api/v3rpc: start time = x, time spent = 1s, remote = a"), "Other"},
        {"text: critical", text("C | etcdmain: cannot access data directory"),
         "Panic words=cannot access data directory"},
        {"text: raft of 3.3", text("I | raft: raft.node: fa elected leader b at term 3"),
         "LeaderElected id=fa leader=b term=3"},
        {"text: no time", "W | wal: sync duration of 3s, expected less than 1s", "SlowSync seconds=3"},
        {"text: gRPC", "WARNING: 2020/01/02 15:04:05 grpc: Server.processUnaryRPC failed", "Other"},
        {"text: notice",
         "[WARNING] Deprecated '--logger=capnslog' flag is set; use '--logger=zap' flag instead", "Other"},
        {"raft: lost", raft("raft.node: fa lost leader b at term 4"), "LeaderLost id=fa leader=b term=4"},
        {"raft: follower", raft("fa became follower at term 4"), "Identity id=fa"},
        {"Go: panic", "panic: runtime error: invalid memory address",
         "Panic words=runtime error: invalid memory address"},
        {"Go: fatal error", "fatal error: concurrent map writes", "Panic words=concurrent map writes"},
        {"Go: goroutine", "goroutine 1 [running]:", "Other"},
        {"Go: function", "go.etcd.io/bbolt.(*DB).Open(0xc0, {0x1, 0x2})", "Other"},
        {"Go: file", "\t/go/src/db.go:12 +0x1d", "Other"},
    };
}

} // namespace etcdscope::testing
