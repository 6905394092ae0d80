# SPDX-License-Identifier: Apache-2.0
"""Relays on loopback that can cut all traffic between two members: streams, pipelines and probes."""
import contextlib
import os
import re
import select
import socket
import struct
import threading
import time
from pathlib import Path

# etcd dials again 0.1 s after a failure. Refusing at once would keep a core busy with that.
REFUSAL_DELAY = 0.5
IDLE_SECONDS = 60
MAX_CONNECTIONS = 200
LARGEST_PACKET = 1400
NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST = 4, 20, 1


class Relay:
    """Passes connections from `port` to `target`, until it is closed. Connections end with their members."""

    def __init__(self, port, target):
        self.port, self.target = port, target
        self.room = threading.Semaphore(MAX_CONNECTIONS)
        self.listener = socket.create_server(("127.0.0.1", port))
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)

    def accept(self):
        with self.listener, contextlib.suppress(OSError):
            while self.room.acquire():
                threading.Thread(target=self.attend, args=[self.listener.accept()[0]], daemon=True).start()

    def attend(self, caller):
        with caller, contextlib.suppress(OSError):
            caller.settimeout(IDLE_SECONDS)
            self.serve(caller)
        self.room.release()

    def serve(self, caller):
        with socket.create_connection(("127.0.0.1", self.target), IDLE_SECONDS) as member:
            self.pass_on(caller, member)

    @staticmethod
    def pass_on(caller, member, is_cut=lambda: False, is_lossy=lambda: False):
        ends = {caller.fileno(): (caller, member), member.fileno(): (member, caller)}
        waiting, stuck = select.poll(), set()
        for end in (caller, member):
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            waiting.register(end, select.POLLIN)
        while (ready := waiting.poll(IDLE_SECONDS * 1000)) and not is_cut():
            for descriptor, _ in ready:
                source, sink = ends[descriptor]
                if not (data := source.recv(65536)):
                    return
                if len(data) > LARGEST_PACKET and is_lossy():
                    stuck.add(descriptor)  # TCP delivers nothing that follows a lost packet
                if descriptor not in stuck:
                    sink.sendall(data)


def socket_of(caller):
    """What the other end of a loopback connection is called in /proc/PID/fd. See sock_diag(7); /proc/net/tcp is too slow."""
    (source, source_port), (target, target_port) = caller.getpeername(), caller.getsockname()
    request = struct.pack("=BBxxi", socket.AF_INET, socket.IPPROTO_TCP, -1)
    request += struct.pack("!HH16s16s4xq", source_port, target_port, socket.inet_aton(source), socket.inet_aton(target), -1)
    with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_SOCK_DIAG) as kernel:
        kernel.send(struct.pack("=IHH8x", 16 + len(request), SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST) + request)
        answer = kernel.recv(4096)
    kind, inode = struct.unpack_from("=4xH78xI", answer.ljust(88))
    return f"socket:[{inode}]" if kind == SOCK_DIAG_BY_FAMILY else None


def holds(process, name):
    with contextlib.suppress(OSError):
        for descriptor in Path(f"/proc/{process.pid}/fd").iterdir():
            with contextlib.suppress(OSError):
                if os.readlink(descriptor) == name:
                    return True
    return False


def swallow(end):
    with contextlib.suppress(OSError):
        while end.recv(65536):
            pass


def shut_down(ends):
    for end in ends:
        with contextlib.suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)


class PeerRelay(Relay):
    """Stands at a member's peer URL. The cluster's `cut` has sets of two names, and `hanging` says how they are cut.

    The links of the members in its `lossy` drop large packets.
    """

    def __init__(self, port, target, cluster, name):
        self.cluster, self.name = cluster, name
        self.connections, self.streams, self.held_posts = {}, {}, []
        self.blocked_sender = None  # its streams are refused, and its posts get no answer
        super().__init__(port, target)

    def name_of(self, caller, request):
        """Raft traffic names its sender in a header. A probe does not, so its socket is looked up."""
        header = re.search(rb"\r\nX-PeerURLs: (\S+)", request, re.IGNORECASE)
        members = list(self.cluster.members.values())
        if header:
            return next((member.name for member in members if member.peer_url.encode() == header[1]), None)
        name = socket_of(caller)
        return next((member.name for member in members if name and member.process and holds(member.process, name)), None)

    def is_cut(self, sender):
        # A caller that cannot be found has died, or has given up.
        return sender is None or frozenset((sender, self.name)) in self.cluster.cut

    def close_cut_connections(self):
        shut_down(caller for caller, sender in list(self.connections.items())
                  if self.is_cut(sender) or sender == self.blocked_sender)

    def fail_held_posts(self):
        shut_down(self.held_posts)

    def streams_of(self, sender):
        """The open streams that `sender` has dialed. A sound link has two from each end."""
        return {caller for caller, name in list(self.streams.items()) if name == sender}

    def serve(self, caller):
        request = caller.recv(4096, socket.MSG_PEEK)
        sender = self.name_of(caller, request)
        if sender and sender == self.blocked_sender:
            if request.startswith(b"POST "):
                self.held_posts.append(caller)
                swallow(caller)
            return
        # The second attempt keeps the refusal true. A late one would make etcd take a peer that has just started for inactive.
        for delay in (0, REFUSAL_DELAY):
            time.sleep(delay)
            if not self.is_cut(sender):
                with contextlib.suppress(ConnectionRefusedError):
                    return self.connect(caller, sender, request.startswith(b"GET /raft/stream/"))
        # A reset leaves no socket in TIME_WAIT, where thousands would pile up.
        caller.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        if self.cluster.hanging and self.is_cut(sender):
            swallow(caller)

    def connect(self, caller, sender, is_stream):
        with socket.create_connection(("127.0.0.1", self.target), IDLE_SECONDS) as member:
            self.connections[caller] = sender
            if is_stream:
                self.streams[caller] = sender
            try:
                self.pass_on(caller, member, lambda: self.is_cut(sender), lambda: {sender, self.name} & self.cluster.lossy)
            finally:
                del self.connections[caller]
                self.streams.pop(caller, None)
            if self.cluster.hanging and self.is_cut(sender):
                # Neither end learns that the other one has given up.
                swallow(caller)
                swallow(member)
