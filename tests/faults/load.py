# SPDX-License-Identifier: Apache-2.0
"""Writes through the JSON gateway, which costs much less than starting etcdctl for each."""
import base64
import contextlib
import http.client
import json
import ssl
import threading

from cluster import PASSWORD
from processes import wait_until


class Writer:
    def __init__(self, member):
        self.cluster = member.cluster
        self.headers = {}
        if self.cluster.tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(self.cluster.folder / "ca.crt")
            context.load_cert_chain(self.cluster.folder / "valid.crt", self.cluster.folder / "leaf.key")
            self.connection = http.client.HTTPSConnection("127.0.0.1", member.http_port, timeout=3, context=context)
        else:
            self.connection = http.client.HTTPConnection("127.0.0.1", member.http_port, timeout=3)

    def close(self):
        self.connection.close()
        self.headers = {}

    def call(self, path, **request):
        self.connection.request("POST", f"/v3/{path}", json.dumps(request).encode(), self.headers)
        return json.load(self.connection.getresponse())

    def put(self, key):
        """Returns whether the key was written."""
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            if self.cluster.authentication and not self.headers:
                if token := self.call("auth/authenticate", name="root", password=PASSWORD).get("token"):
                    self.headers = {"Authorization": token}
            encoded = base64.b64encode(key.encode()).decode()
            if "header" in self.call("kv/put", key=encoded, value=encoded):
                return True
        self.close()
        return False


def write_keys(member, prefix, count):
    with contextlib.closing(Writer(member)) as writer:
        for number in range(count):
            wait_until(lambda: writer.put(f"{prefix}{number}"), f"{member.name} accepts no writes")


def start_load(cluster):
    """Tries about four writes a second through each endpoint, for as long as the cluster lasts."""
    def write(writer, key):
        with contextlib.closing(writer):
            while not ended.wait(0.25):
                writer.put(key)

    ended = threading.Event()
    cluster.cleanup.callback(ended.set)
    for member in cluster.members:
        threading.Thread(target=write, args=[Writer(member), f"/load/{member.name}"], daemon=True).start()
