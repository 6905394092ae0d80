# SPDX-License-Identifier: Apache-2.0
"""Proxies in front of the peer ports, which can drop the raft messages from one member to another."""
import contextlib
import re
import select
import socket
import threading


class PeerProxy:
    """A member has one peer URL for all others, so links are told apart by the URL that the caller sends in a header.

    `cut` is the cluster's set of dropped links, as (sender's port, receiver's port).
    """

    def __init__(self, target, cut):
        self.target, self.cut = target, cut
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)

    def accept(self):
        with self.listener, contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.relay, args=[self.listener.accept()[0]], daemon=True).start()

    def link_of(self, request):
        header = re.search(rb"\r\nX-PeerURLs: http://127.0.0.1:(\d+)", request, re.IGNORECASE)
        if not header:
            return None
        caller = int(header[1])
        # The receiver opens a stream, and the messages come in the response. Other messages are posted by their sender.
        return (self.port, caller) if request.startswith(b"GET /raft/stream") else (caller, self.port)

    def relay(self, caller):
        with caller, contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.target)) as member:
            for end in (caller, member):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            link = None
            while True:
                for source in select.select([caller, member], [], [])[0]:
                    data = source.recv(65536)
                    if not data:
                        return
                    if source is caller and not link:
                        link = self.link_of(data)
                    if link not in self.cut:
                        (member if source is caller else caller).sendall(data)
