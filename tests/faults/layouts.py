# SPDX-License-Identifier: Apache-2.0
"""The ways to reach a cluster, and what stands between the product and the members. The oracle passes none of it."""
import contextlib
import itertools
import select
import socket
import threading
from dataclasses import dataclass

# Nothing of the test listens here, unless the advertised addresses are to be silent.
ELSEWHERE = "127.0.0.2"


@dataclass(frozen=True)
class Layout:
    size: int = 3
    front: str = ""  # the product's only endpoint: "forward" to the first member, "balancer" or "proxy"
    advertised: str = "open"  # or "refusing" or "silent"
    shared_url: bool = False
    http_port: bool = False  # the gRPC port then has no metrics
    metrics_port: bool = False
    upgrading: bool = False  # the first member runs the next version


LAYOUTS = {
    "direct": Layout(),
    "five": Layout(size=5),
    "bitnami": Layout(shared_url=True),
    "k3s": Layout(http_port=True),
    "kubeadm": Layout(metrics_port=True),
    "forward-refusing": Layout(front="forward", advertised="refusing"),
    "forward-silent": Layout(front="forward", advertised="silent"),
    "balancer-refusing": Layout(front="balancer", advertised="refusing"),
    "balancer-silent": Layout(front="balancer", advertised="silent"),
    "balancer-open": Layout(front="balancer"),
    "grpc-proxy": Layout(front="proxy"),
    "upgrade": Layout(upgrading=True),
}


def swallow_connections(cleanup, port):
    cleanup.enter_context(socket.create_server((ELSEWHERE, port), backlog=500))


class Balancer:
    """Passes each connection to the next of the ports that takes it. With one port, it is a port-forward."""

    def __init__(self, cleanup, ports):
        self.ports, self.turns = ports, itertools.count()
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        cleanup.callback(self.listener.shutdown, socket.SHUT_RDWR)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with self.listener, contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.relay, args=[self.listener.accept()[0]], daemon=True).start()

    def connect(self):
        for _ in self.ports:
            with contextlib.suppress(OSError):
                return socket.create_connection(("127.0.0.1", self.ports[next(self.turns) % len(self.ports)]))
        raise OSError("no member takes the connection")

    def relay(self, client):
        with client, contextlib.suppress(OSError), self.connect() as member:
            for end in (client, member):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                for source in select.select([client, member], [], [])[0]:
                    if not (data := source.recv(65536)):
                        return
                    (member if source is client else client).sendall(data)
