#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""A slow network between ports of 127.0.0.1, for tests. Needs Python 3.11.

    slowlink.py --rtt 300 --mbit 2 --control 30300 30301:2379 30302:22379

A route LISTEN:TARGET relays one port; LISTEN:A,B,C takes its targets in turn, as a balancer does.
All connections share one bandwidth in each direction, fairly. A new connection costs one round
trip before its first byte. It prints "ready" when it listens, and its counters when it ends.

The control port takes one line and answers with the counters as JSON:

    stats           changes nothing
    set RTT MBIT    another link from now on
    hole on|off     nothing passes meanwhile; afterwards the connections go on, as TCP's do
    forget          the open connections stay silent for ever, as after a change of network

Not modelled: loss, jitter, slow start and packet headers. A real link is slower than this one.

One thing is worse here. A sender's kernel queues about 1 MB for a TCP socket on loopback, and small
answers wait behind that. A Unix socket queues about 200 KB, so a TARGET may be the path of one,
with a slash: 30301:./etcd:0 for `etcd --listen-client-urls unix://etcd:0`.
"""

import argparse
import asyncio
import contextlib
import itertools
import json
import math
import signal
import socket
import time
from collections.abc import Coroutine
from dataclasses import dataclass

HOST = "127.0.0.1"
SEGMENT = 1400  # loopback's own 64 KiB would let a sender's kernel queue megabytes
SOCKET_BUFFER = 32 * 1024
SLICE = 0.005  # seconds of the wire that a connection takes in one turn
AHEAD = 0.02  # seconds that it may book ahead, so that a late timer costs no bandwidth
MOST_SLICES = 512  # under way in one direction of one connection, beside the queue

Slices = asyncio.Queue[tuple[float, bytes]]  # each with the time of its arrival


@dataclass(frozen=True)
class Route:
    listen: int
    targets: tuple[int | str, ...]  # ports, or paths of Unix sockets


@dataclass
class Wire:
    """One direction of the link."""

    free_at: float = 0.0
    delivered: int = 0

    def book(self, seconds: float) -> float:
        """Takes the next free time of the wire, and returns its end."""
        self.free_at = max(self.free_at, time.monotonic()) + seconds
        return self.free_at


def narrow_socket() -> socket.socket:
    sock = socket.socket()
    sock.setblocking(False)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, SOCKET_BUFFER)
    sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, SEGMENT)
    sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return sock


async def sleep_until(moment: float) -> None:
    await asyncio.sleep(max(0.0, moment - time.monotonic()))


class Link:
    def __init__(self, rtt_ms: float, mbit: float, queue_kb: int = 0) -> None:
        self.queue = max(0, queue_kb) * 1000
        self.up, self.down = Wire(), Wire()
        self.connections = 0
        self.forgotten = 0  # connections up to this number are dead
        self.passing = asyncio.Event()
        self.passing.set()
        self.tasks: set[asyncio.Task[None]] = set()
        self.shape(rtt_ms, mbit)

    def shape(self, rtt_ms: float, mbit: float) -> None:
        if not (0 <= rtt_ms < math.inf and 0 < mbit < math.inf):
            raise ValueError("the delay must be 0 or more, and the bandwidth more than 0")
        self.rtt = rtt_ms / 1000
        self.rate = mbit * 1e6 / 8

    def counters(self) -> dict[str, int]:
        return {"up": self.up.delivered, "down": self.down.delivered, "connections": self.connections}

    def delivered(self, number: int, wire: Wire, data: bytes) -> None:
        """Counts what a connection has carried. Override it to look at the bytes."""
        wire.delivered += len(data)

    async def run(self, routes: list[Route], control: int | None, seconds: float) -> None:
        ended = asyncio.Event()
        loop = asyncio.get_running_loop()
        loop.call_later(seconds, ended.set)
        for number in (signal.SIGINT, signal.SIGTERM):
            loop.add_signal_handler(number, ended.set)
        for route in routes:
            listener = narrow_socket()
            listener.bind((HOST, route.listen))
            listener.listen()
            self._spawn(self._accept(listener, route))
        if control:
            await asyncio.start_server(self._obey, HOST, control)
        print("ready", flush=True)
        await ended.wait()
        print(json.dumps(self.counters()), flush=True)

    def _spawn(self, work: Coroutine[None, None, None]) -> None:
        task = asyncio.create_task(work)
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    async def _accept(self, listener: socket.socket, route: Route) -> None:
        with listener:
            for target in itertools.cycle(route.targets):
                near, _ = await asyncio.get_running_loop().sock_accept(listener)
                self.connections += 1
                self._spawn(self._relay(self.connections, near, target))

    async def _relay(self, number: int, near: socket.socket, target: int | str) -> None:
        address: str | tuple[str, int] = target if isinstance(target, str) else (HOST, target)
        with near, socket.socket(socket.AF_UNIX) if isinstance(target, str) else narrow_socket() as far:
            far.setblocking(False)
            try:
                await self.passing.wait()
                await asyncio.sleep(self.rtt)
                await asyncio.get_running_loop().sock_connect(far, address)
                async with asyncio.TaskGroup() as group:
                    for source, sink, wire in ((near, far, self.up), (far, near, self.down)):
                        slices: Slices = asyncio.Queue(MOST_SLICES + self.queue // SEGMENT)
                        group.create_task(self._take(number, source, wire, slices))
                        group.create_task(self._give(number, sink, wire, slices))
            except* OSError:
                pass  # one side has gone; closing both sockets tells the other

    async def _passage(self, number: int) -> None:
        await self.passing.wait()
        if number <= self.forgotten:
            await asyncio.Future()

    async def _take(self, number: int, source: socket.socket, wire: Wire, slices: Slices) -> None:
        while True:
            size = min(max(SEGMENT, int(self.rate * SLICE)), SOCKET_BUFFER)
            data = b""  # the end, also after a reset
            with contextlib.suppress(OSError):
                data = await asyncio.get_running_loop().sock_recv(source, size)
            await self._passage(number)
            sent = wire.book(len(data) / self.rate)
            await slices.put((sent + self.rtt / 2, data))
            if not data:
                return
            await sleep_until(sent - AHEAD - self.queue / self.rate)

    async def _give(self, number: int, sink: socket.socket, wire: Wire, slices: Slices) -> None:
        while True:
            due, data = await slices.get()
            await sleep_until(due)
            await self._passage(number)
            if not data:
                sink.shutdown(socket.SHUT_WR)
                return
            await asyncio.get_running_loop().sock_sendall(sink, data)
            self.delivered(number, wire, data)

    async def _obey(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            match (await reader.readline()).decode().split():
                case ["stats"]:
                    pass
                case ["set", rtt_ms, mbit]:
                    self.shape(float(rtt_ms), float(mbit))
                case ["hole", "on"]:
                    self.passing.clear()
                case ["hole", "off"]:
                    self.passing.set()
                case ["forget"]:
                    self.forgotten = self.connections
                case _:
                    raise ValueError("unknown command")
            answer = json.dumps(self.counters())
        except ValueError as error:
            answer = json.dumps({"error": str(error)})
        writer.write(answer.encode() + b"\n")
        writer.close()


def tell(control: int, command: str = "stats") -> dict[str, int]:
    """For tests: sends a command to a running link, and returns its counters."""
    with socket.create_connection((HOST, control), timeout=10) as sock, sock.makefile() as lines:
        sock.sendall(command.encode() + b"\n")
        answer: dict[str, int] = json.loads(lines.readline())
    if "error" in answer:
        raise ValueError(answer["error"])
    return answer


def port(text: str) -> int:
    if not 0 < int(text) < 65536:
        raise ValueError(text)
    return int(text)


def route(text: str) -> Route:
    listen, targets = text.split(":", 1)
    return Route(port(listen), tuple(one if "/" in one else port(one) for one in targets.split(",")))


def main(kind: type[Link] = Link) -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("routes", nargs="+", type=route, metavar="LISTEN:TARGET")
    parser.add_argument("--rtt", type=float, default=150, help="round trip in milliseconds (150)")
    parser.add_argument("--mbit", type=float, default=20, help="Mbit/s in each direction (20)")
    parser.add_argument("--queue", type=int, default=0, help="KB that may wait for the link (0; ssh: 2000)")
    parser.add_argument("--control", type=port, help="the port for commands")
    parser.add_argument("--seconds", type=float, default=600, help="ends after this time (600)")
    options = parser.parse_args()
    try:
        link = kind(options.rtt, options.mbit, options.queue)
        asyncio.run(link.run(options.routes, options.control, options.seconds))
    except (OSError, ValueError) as error:
        parser.exit(2, f"slowlink: {error}\n")


if __name__ == "__main__":
    main()
