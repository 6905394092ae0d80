// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// Timeouts of a connection, in milliseconds. etcd answers PINGs that come more often than every 5 s with
/// GOAWAY (too_many_pings), so a shorter `silence` is for tests only.
struct ConnectionTiming
{
    int connect = 10'000;   ///< for name look-up, TCP and TLS together
    int silence = 5'000;    ///< time without a byte, while a stream is open, after which a PING is sent
    int pingAnswer = 5'000; ///< further time without a byte after which the connection is given up
    int readPause = 0;      ///< how long bytes may gather in the socket after all were read
};

/// Calls of different kinds do not share an HTTP/2 connection.
enum class ConnectionKind {
    Usual,
    Patient,  ///< waits for a silent server, however long
    Download, ///< a long answer that other calls shall not wait behind; read in few large pieces
};

} // namespace etcdscope
