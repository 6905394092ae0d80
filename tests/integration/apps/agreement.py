#!/usr/bin/python3
"""Compares Etcdscope's verdicts on the keys of apps with those of the real programs.

    agreement.py JUDGE traefik [--seed N] [--count N]   seeded mutations of a configuration
    agreement.py JUDGE rules [--seed N] [--count N]     seeded rules of Traefik's HTTP and TCP routers
    agreement.py JUDGE coredns                          slips in records
    agreement.py JUDGE patroni                          a switchover, a pause, a stop and a failover, and then slips

JUDGE is the target judge_apps. etcd and the app are taken from PATH, unless --etcd and --program name them. All servers
listen on 127.0.0.1. Patroni needs PostgreSQL's programs (--postgres), and does not run as root.
"""
import argparse
import base64
import collections
import contextlib
import glob
import http.client
import http.server
import json
import os
import random
import re
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time

LOOPBACK = "127.0.0.1"
DUMPS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "data", "apps")


def free_port():
    with socket.socket() as probe:
        probe.bind((LOOPBACK, 0))
        return probe.getsockname()[1]


def request(port, path, body=None, headers=None, method=None):
    """Returns the status and the text, or (0, "") if nobody answers."""
    with contextlib.closing(http.client.HTTPConnection(LOOPBACK, port, timeout=60)) as connection:
        try:
            connection.request(method or ("GET" if body is None else "POST"), path,
                               None if body is None else json.dumps(body), headers or {})
            response = connection.getresponse()
            return response.status, response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException):
            return 0, ""


def wait_for(condition, seconds=120):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError("waited in vain")
        time.sleep(0.05)
    return result


@contextlib.contextmanager
def running(command, log):
    """The environment has no proxy and no settings of the programs."""
    with open(log, "w") as output:
        process = subprocess.Popen(command, stdout=output, stderr=output, cwd=os.path.dirname(log),
                                   env={"PATH": os.environ["PATH"], "HOME": os.path.dirname(log)})
    try:
        yield process
    finally:
        process.terminate()
        process.wait()


def decoded(dump):
    return {base64.b64decode(one["key"]).decode(): base64.b64decode(one.get("value", "")).decode()
            for one in dump.get("kvs", [])}


def changed(keys, changes):
    return {key: value for key, value in {**keys, **changes}.items() if value is not None}


class Etcd:
    def __init__(self, stack, program, folder):
        self.port = free_port()
        self.endpoint = f"{LOOPBACK}:{self.port}"
        peer = f"http://{LOOPBACK}:{free_port()}"
        stack.enter_context(running(
            [program, "--data-dir", f"{folder}/etcd", "--unsafe-no-fsync", "--max-txn-ops", "1000",
             "--listen-client-urls", f"http://{self.endpoint}", "--advertise-client-urls", f"http://{self.endpoint}",
             "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", f"default={peer}"],
            f"{folder}/etcd.log"))
        wait_for(lambda: request(self.port, "/health")[0] == 200)

    def call(self, name, body):
        status, text = request(self.port, "/v3/kv/" + name, body)
        assert status == 200, text
        return json.loads(text)

    def keys(self):
        return decoded(self.call("range", {"key": "AA==", "range_end": "AA=="}))

    def write(self, changes, keeps_leases=False):
        def step(key, value):
            name = base64.b64encode(key.encode()).decode()
            if value is None:
                return {"request_delete_range": {"key": name}}
            return {"request_put": {"key": name, "value": base64.b64encode(value.encode()).decode(),
                                    "ignore_lease": keeps_leases}}
        self.call("txn", {"success": [step(key, value) for key, value in changes.items()]})

    def reset(self, keys):
        self.write({**dict.fromkeys(self.keys()), **keys})


def judge(options, keys, changes=None):
    line = json.dumps({"keys": keys, "changes": changes or {}})
    return json.loads(subprocess.run([options.judge], input=line, capture_output=True, text=True, check=True).stdout)


def report(title, is_harmful, verdict):
    """Prints one slip, and returns whether both sides agree."""
    agrees = is_harmful == bool(verdict["new"])
    print(f"{'ok   ' if agrees else 'WRONG'} {title}: {'harmful' if is_harmful else 'harmless'};",
          [row[1] for row in verdict["new"]], flush=True)
    return agrees


# Traefik

TRAEFIK = """
routers/shop: rule=Host(`shop.test`) service=shop priority=10 entryPoints/0=web middlewares/0=safe middlewares/1=limit
routers/api: rule=Host(`api.test`)&&(PathPrefix(`/`)||Method(`GET`)) service=canary@etcd middlewares=token,strip@etcd
routers/admin: rule=Host(`admin.test`) service=admin priority=20 middlewares/0=inside middlewares/1=staff
routers/secure: rule=Host(`shop.test`) service=shop entryPoints/0=secure tls=true middlewares/0=zip
routers/named: rule=Host(`named.test`) service=mirror entryPoints/0=secure tls/domains/0/main=named.test
routers/old: rule=Host(`old.test`) service=standby middlewares/0=moved observability/accessLogs=false
routers/board: rule=Host(`board.test`) service=api@internal middlewares/0=shared@file
routers/legacy: rule=Host(`legacy.test`) service=legacy@file middlewares/0=login middlewares/1=again
services/shop/loadBalancer: servers/0/url=URL servers/1/url=URL/b servers/1/weight=2 passHostHeader=true
services/shop/loadBalancer: sticky/cookie/name=s sticky/cookie/httpOnly=true sticky/cookie/maxAge=60
services/shop/loadBalancer/healthCheck: path=/ interval=30s timeout=20s status=200 followRedirects=false
services/admin/loadBalancer: servers/0/url=URL passHostHeader=false responseForwarding/flushInterval=1s
services/next/loadBalancer: servers/0/url=URL serversTransport=lax healthCheck/path=/ healthCheck/timeout=20s
services/canary/weighted/services: 0/name=shop 0/weight=9 1/name=next@etcd 1/weight=1
services/mirror/mirroring: service=admin maxBodySize=1024 mirrors/0/name=next mirrors/0/percent=10
services/standby/failover: service=shop fallback=next
serversTransports/lax: insecureSkipVerify=true maxIdleConnsPerHost=4
middlewares/safe/chain/middlewares: 0=strict 1=zip
middlewares/strict/headers: stsSeconds=3600 frameDeny=true contentTypeNosniff=true referrerPolicy=same-origin
middlewares/token/headers: customRequestHeaders/Authorization=invented
middlewares/zip: compress=true
middlewares/limit/rateLimit: average=100 burst=50 period=1s
middlewares/strip/stripPrefix: prefixes/0=/api
middlewares/inside/ipAllowList: sourceRange/0=127.0.0.0/8 sourceRange/1=192.0.2.0/24
middlewares/staff/basicAuth: users/0=ann:$apr1$invented$OlOeJvDbK19HqldFFADVo/ removeHeader=true
middlewares/moved/redirectScheme: scheme=https permanent=true
middlewares/login/forwardAuth: address=URL trustForwardHeader=true maxResponseBodySize=4096
middlewares/again/retry: attempts=3 initialInterval=100ms
"""
HOSTS = ["shop", "api", "admin", "old", "board", "legacy"]
FIELD = r"traefik/http/\w+/[\w-]+/"
NAME = r"/(service|fallback|middlewares/\d|(services|mirrors)/\d/name)$"


def traefik_keys(backend):
    lines = (line.split(": ") for line in TRAEFIK.replace("URL", backend).strip().splitlines())
    return {f"traefik/http/{folder}/{pair.split('=')[0]}": pair.split("=")[1]
            for folder, pairs in lines for pair in pairs.split()}


def traefik_mutation(keys, dice):
    """Returns the kind and the changes. A kind applies to any key that it can, whatever our definition covers."""
    def pick(key=".", value="."):
        return dice.choice([one for one in keys if re.search(key, one) and re.search(value, keys[one])])

    def edit(key, how):
        return {key: how(keys[key])}

    def typo(word):
        at = dice.randrange(1, len(word) - 1)
        return dice.choice([word[:-1], word + "s", word[:at] + word[at + 1:], word[:at] + word[at] + word[at:]])

    def respell(how):
        key = pick()
        parts = key.split("/")
        at = dice.choice([i for i in range(4, len(parts)) if not parts[i].isdigit()])
        parts[at] = how(parts[at])
        return {key: None, "/".join(parts): keys[key]}

    def delete_target():
        folder = re.match(FIELD, pick("http/(services|middlewares)/"))[0]
        return {key: None for key in keys if key.startswith(folder)}

    def add_router():
        return {"traefik/http/routers/new/rule": "Host(`new.test`)", "traefik/http/routers/new/service": "new",
                "traefik/http/services/new/loadBalancer/servers/0/url": keys[pick("/url$")]}

    kinds = {
        "unknown field": lambda: respell(typo),
        "number with a line feed": lambda: edit(pick(value=r"^\d+$"), lambda value: value + "\n"),
        "yes for a boolean": lambda: edit(pick(value="^(true|false)$"), lambda _: dice.choice(["yes", "no", "on"])),
        "missing target": lambda: edit(pick(NAME, "^[^@]*$"), typo),
        "deleted target": delete_target,
        "blank after a name": lambda: edit(pick(NAME), lambda value: value + " "),
        "another case of a name": lambda: edit(pick(NAME, "^[^@]*$"), str.capitalize),
        "line feed after url": lambda: edit(pick("/url$"), lambda value: value + "\n"),
        "apostrophes in rule": lambda: edit(pick("/rule$"), lambda value: value.replace("`", "'")),
        "line feed after rule": lambda: edit(pick("/rule$"), lambda value: value + "\n"),
        "another case of a field": lambda: respell(dice.choice([str.lower, str.upper, str.capitalize])),
        "@etcd after a name": lambda: edit(pick(NAME, "^[^@]*$"), lambda value: value + "@etcd"),
        "key outside the settings": lambda: {dice.choice(["traefik/README", "/traefik/http/routers/x/rul"]): "A note."},
        "another number": lambda: edit(pick("(?<!status)$", r"^\d+$"), lambda value: str(int(value) + dice.randrange(1, 9))),
        "another boolean": lambda: edit(pick("(?<!tls)(?<!compress)$", "^(true|false)$"),
                                        lambda _: dice.choice(["True", "FALSE", "1", "0"])),
        "new router with its service": add_router,
    }
    kind = dice.choice(list(kinds))
    return kind, kinds[kind]()


class Backend(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def ask_traefik(options, etcd, folder, keys):
    """Starts Traefik on these keys. Returns its complaints and the status for each host, or its refusal of everything."""
    etcd.reset(keys)
    web, secure, api = free_port(), free_port(), free_port()
    log = f"{folder}/traefik.log"

    def outcome():
        with open(log) as lines:
            refusal = next((line for line in lines if "Cannot build the configuration" in line), None)
        if refusal:
            return {"refusal": json.loads(refusal)["error"]}
        status, text = request(api, "/api/rawdata")
        return status == 200 and "shop@etcd" in text and "legacy@file\":" in text and json.loads(text)

    with running([options.program or "traefik", "--global.checknewversion=false", "--global.sendanonymoususage=false",
                  "--log.format=json", "--api.insecure", f"--entrypoints.traefik.address={LOOPBACK}:{api}",
                  f"--entrypoints.web.address={LOOPBACK}:{web}", "--entrypoints.web.asdefault",
                  f"--entrypoints.secure.address={LOOPBACK}:{secure}", "--providers.providersthrottleduration=10ms",
                  f"--providers.etcd.endpoints={etcd.endpoint}", f"--providers.file.filename={folder}/file.yaml"],
                 log) as process:
        state = wait_for(outcome)
        complaints = [f"{name}: {one['error']}" for kind in ("routers", "tcpRouters", "services", "middlewares")
                      for name, one in state.get(kind, {}).items() if one.get("error")]
        statuses = [request(web, "/api/version", headers={"Host": host + ".test"})[0] for host in HOSTS]
        process.kill()
    return (["whole: " + state["refusal"]] if "refusal" in state else complaints), statuses


def start_traefik_backend(folder):
    """Also writes the file provider's configuration. Returns the keys of a healthy Traefik that uses both."""
    server = http.server.ThreadingHTTPServer((LOOPBACK, 0), Backend)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    backend = f"http://{LOOPBACK}:{server.server_port}"
    with open(f"{folder}/file.yaml", "w") as file:
        json.dump({"http": {"middlewares": {"shared": {"headers": {"frameDeny": True}}},
                            "services": {"legacy": {"loadBalancer": {"servers": [{"url": backend}]}}}}}, file)
    return traefik_keys(backend)


def traefik(options, etcd, folder):
    keys = start_traefik_backend(folder)
    healthy, verdict = ask_traefik(options, etcd, folder, keys), judge(options, keys)
    print(f"{len(keys)} keys; Traefik: {healthy}; we: {verdict}", flush=True)
    if healthy != ([], [200, 200, 401, 301, 200, 200]) or verdict["stored"] or verdict["apps"] != ["Traefik"]:
        return False

    dice = random.Random(options.seed)
    count = collections.Counter()
    tried = []
    while len(tried) < options.count:
        kind, changes = traefik_mutation(keys, dice)
        if changes in tried or changed(keys, changes) == keys:
            continue
        tried.append(changes)
        complaints, statuses = ask_traefik(options, etcd, folder, changed(keys, changes))
        verdict = judge(options, keys, changes)
        side = "rejected" if complaints or any(now != was and now in (404, 500, 502, 503)
                                               for now, was in zip(statuses, healthy[1])) else "accepted"
        count.update([side] + [f"{side}, flagged"] * bool(verdict["new"])
                     + [f"{side}, general validator only: {kind}"] * bool(verdict["general"] and not verdict["new"]))
        if not report(kind, side == "rejected", verdict):
            print("     ", changes, complaints[:1], statuses)
        elif complaints and complaints[0].startswith("whole") != any("whole" in row[2] for row in verdict["new"]):
            count["rejected, flagged with another effect"] += 1
            print("      another effect:", changes, complaints[:1])
    for name, number in sorted(count.items()):
        print(f"{number:4} {name}")
    return count["rejected, flagged"] >= 0.9 * count["rejected"] and count["accepted, flagged"] <= 0.02 * count["accepted"]


ARGUMENTS = {
    "host": ["shop.test", "a-1.b_2.test", "*", "*.shop.test", "192.0.2.1", "Shop.Test.", "xn--bcher-kva.test"],
    "path": ["/", "/api/v1", "/a,b", "/(old)", "/b\u00fccher", "/{id:[0-9]+}"],
    "word": ["GET", "h2", "X-Id", "a=b", "a, b", "Hots(x) & y", "acme-tls/1"],
    "ip": ["192.0.2.1", "10.0.0.0/8", "::1", "2001:db8::/32", "::ffff:192.0.2.1", "1:2:3:4:5:6:7:8", "0.0.0.0/0"],
    "regexp": [r"^.+\.shop\.test$", "^/(a|b)(/.*)?$", r"(?i)\.(?:png|jpe?g)\z", r"[^/\]]{1,3}?", r"(?P<id>\d+)",
               "[[:alpha:]-]+", r"\Q(*\E\pL", "{name:[a-z]+}.test", "^/(?!admin)", r"(a)\1", "*.shop.test"],
}
SHARED_MATCHERS = "ClientIP=ip Host=host Path=path PathPrefix=path Method=word Query=word Query=word,word "
MATCHERS = {
    ("http", "v3"): SHARED_MATCHERS + "HostRegexp=regexp PathRegexp=regexp Header=word,word HeaderRegexp=word,regexp "
                                      "QueryRegexp=word,regexp",
    ("http", "v2"): SHARED_MATCHERS + "Host=host,host HostHeader=host HostRegexp=host Path=path,path ClientIP=ip,ip "
                                      "Headers=word,word HeadersRegexp=word,regexp",
    ("tcp", "v3"): "HostSNI=host HostSNIRegexp=regexp ClientIP=ip ALPN=word",
    ("tcp", "v2"): "HostSNI=host HostSNI=host,host HostSNIRegexp=host ClientIP=ip,ip ALPN=word,word",
}


def random_rule(dice, matchers, depth=0):
    if depth < 2 and dice.random() < 0.35:
        operator = dice.choice([" && ", " || ", "&&", " ||\n  "])
        both = operator.join(random_rule(dice, matchers, depth + 1) for _ in range(2))
        return dice.choice(["{}", "({})", "!( {} )"]).format(both)
    name, kinds = dice.choice(matchers.split()).split("=")
    name = dice.choice([name] * 12 + [name.lower(), name.upper(), name.capitalize(), name[0].lower() + name[1:], "!" + name])
    values = [dice.choice(ARGUMENTS[kind]) for kind in kinds.split(",")]
    return f"{name}({', '.join(json.dumps(value) if dice.random() < 0.1 else f'`{value}`' for value in values)})"


def with_slip(dice, rule):
    """A slip is made anywhere, whatever our definition covers, and may be harmless."""
    at = dice.randrange(len(rule))
    return dice.choice([
        rule[:at] + rule[at + 1:], rule[:at] + rule[at] + rule[at:], rule[:at] + rule[at].swapcase() + rule[at + 1:],
        rule[:at] + dice.choice(" \n,()[*!&|\\\"'`\u00e4") + rule[at:], rule[:at + 1], rule.replace("`)", "`, `/b`)", 1),
        rule.replace(*dice.choice([("&&", "&"), ("||", "|"), ("&&", "and"), ("||", ""), ("`", '"'), ("`)", "`,)")]))])


def random_router(dice):
    protocol, syntax = dice.choice([("http", "v3")] * 2 + list(MATCHERS))
    rule = random_rule(dice, MATCHERS[protocol, syntax])
    fields = {"rule": with_slip(dice, rule) if dice.random() < 0.5 else rule, "service": "shop",
              "ruleSyntax": dice.choice([syntax] * 4 + [None, "v2"]), "tls": dice.choice(["true"] * 6 + ["false", None])}
    return protocol, {name: value for name, value in fields.items() if value is not None}


def traefik_rules(options, etcd, folder):
    """Traefik judges 100 routers at each start."""
    healthy = {**start_traefik_backend(folder), "traefik/tcp/services/shop/loadBalancer/servers/left/address": f"{LOOPBACK}:1"}
    dice = random.Random(options.seed)
    count = collections.Counter()
    for start in range(0, options.count, 100):
        routers = {f"r{number}": random_router(dice) for number in range(start, min(start + 100, options.count))}
        keys = {**healthy, **{f"traefik/{protocol}/routers/{name}/{field}": value
                              for name, (protocol, fields) in routers.items() for field, value in fields.items()}}
        complaints = dict(one.split(": ", 1) for one in ask_traefik(options, etcd, folder, keys)[0])
        assert "whole" not in complaints, complaints
        problems = {key.split("/")[3]: summary for key, summary, _ in judge(options, keys)["stored"]}
        assert problems.keys() <= routers.keys(), problems
        for name, router in routers.items():
            complaint = complaints.get(name + "@etcd")
            count[bool(complaint), name in problems] += 1
            if bool(complaint) != (name in problems):
                print("WRONG", router, complaint[-100:] if complaint else problems[name], flush=True)
    rejected, accepted = (count[side, True] + count[side, False] for side in (True, False))
    print(f"flagged: {count[True, True]} of {rejected} rejected rules, and {count[False, True]} of {accepted} accepted ones")
    return count[True, True] >= 0.97 * rejected and count[False, True] <= 0.002 * accepted


# CoreDNS

def look_up(port, name):
    """Asks for the A records. Returns the response code, and each answer's address or else its type."""
    question = b"".join(bytes([len(label)]) + label.encode() for label in name.split(".")) + b"\0\0\1\0\1"
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(5)
        try:
            client.connect((LOOPBACK, port))
            client.send(struct.pack(">6H", 1, 0, 1, 0, 0, 0) + question)
            reply = client.recv(4096)
        except OSError:
            return None
    at, answers = 12 + len(question), []
    for _ in range(reply[7]):
        while 0 < reply[at] < 0xc0:
            at += reply[at] + 1
        at += 2 if reply[at] else 1
        kind, size = struct.unpack_from(">H6xH", reply, at)
        at += 10 + size
        answers.append(socket.inet_ntoa(reply[at - size:at]) if kind == 1 else f"type {kind}")
    return reply[3] & 15, sorted(answers)


def coredns(options, etcd, folder):
    with open(f"{DUMPS}/coredns.json") as file:
        keys = decoded(json.load(file))
    port = free_port()
    with open(f"{folder}/Corefile", "w") as file:
        file.write(f"test:{port} {{\n bind {LOOPBACK}\n etcd {{\n  endpoint http://{etcd.endpoint}\n }}\n}}\n")
    db, good = "/skydns/test/shop/db", '{"host":"192.0.2.20","ttl":60}'
    slips = [{db: value} for value in (
        good[:-1] + ",}", "", good.replace("60", '"30"'), good.replace("60", "-1"), good.replace("host", "hots"),
        good.replace(".20", ".20 "), good + "\n", good.replace("ttl", "owner"), good.replace("host", "Host"))]
    slips += [{db + "/replica": '{"host":"192.0.2.21"}'}, {db: None, "/skydns/test/shop/Db": good},
              {"/skydns/test/shop/www/x3": "{"}, {"/skydns/test/shop/cdn": '{"host":"cdn.other.test"}'}]

    def answers(changes):
        etcd.reset(changed(keys, changes))
        return [wait_for(lambda: look_up(port, name)) for name in ("db.shop.test", "www.shop.test")]

    with running([options.program or "coredns", "-conf", f"{folder}/Corefile"], f"{folder}/coredns.log"):
        healthy = answers({})
        agreements = [healthy == [(0, ["192.0.2.20"]), (0, ["192.0.2.10", "192.0.2.11"])], not judge(options, keys)["stored"]]
        for changes in slips:
            now = answers(changes)
            agreements.append(report(f"{changes} gives {now}", now != healthy, judge(options, keys, changes)))
    return all(agreements)


# Patroni

def patroni(options, etcd, folder):
    root = "/service/orders/"
    ports = {name: free_port() for name in ("pg1", "pg2")}
    samples = []

    def start(stack, name):
        api, database = f"{LOOPBACK}:{ports[name]}", f"{LOOPBACK}:{free_port()}"
        with open(f"{folder}/{name}.yaml", "w") as file:
            json.dump({"scope": "orders", "name": name, "etcd3": {"host": etcd.endpoint}, "watchdog": {"mode": "off"},
                       "restapi": {"listen": api, "connect_address": api},
                       "bootstrap": {"initdb": ["no-sync"], "pg_hba": [f"host replication all {LOOPBACK}/32 trust"], "dcs": {
                           "ttl": 30, "loop_wait": 1, "retry_timeout": 10, "synchronous_mode": True, "failsafe_mode": True,
                           "postgresql": {"parameters": {"shared_buffers": "16MB", "fsync": "off"}}}},
                       "postgresql": {"listen": database, "connect_address": database, "data_dir": f"{folder}/{name}",
                                      "bin_dir": options.postgres, "pgpass": f"{folder}/{name}.pgpass",
                                      "basebackup": [{"checkpoint": "fast"}], "parameters": {"unix_socket_directories": folder},
                                      "authentication": {"superuser": {"username": "postgres", "password": "invented"},
                                                         "replication": {"username": "repl", "password": "invented"}}}}, file)
        return stack.enter_context(running([options.program or "patroni", f"{folder}/{name}.yaml"], f"{folder}/{name}.log"))

    def sample():
        """Reads every revision since the last call, so that no state is missed."""
        everything = {"key": "AA==", "range_end": "AA=="}
        newest = int(etcd.call("range", everything)["header"]["revision"])
        for revision in range(len(samples) + 1, newest + 1):
            samples.append(decoded(etcd.call("range", {**everything, "revision": revision})))

    def value(name):
        return json.loads(etcd.keys().get(root + name) or "{}")

    def is_synchronous(leader, standby):
        return value("sync") == {"leader": leader, "sync_standby": standby}

    def slip(title, changes, happens):
        verdict = judge(options, etcd.keys(), changes)
        etcd.write(changes, keeps_leases=True)
        return report(title, bool(wait_for(happens)), verdict)

    def patronictl(*words):
        return subprocess.run(["patronictl", "-c", f"{folder}/pg1.yaml", *words], capture_output=True, text=True,
                              check=True).stdout

    def state_agrees(title):
        """Our verdict on the folder must be the one that follows from `patronictl list`."""
        members = json.loads(patronictl("list", "-f", "json") or "[]")
        standbys = [one for one in members if one["Role"] == "Sync Standby" and one["State"] in ("running", "streaming")]
        expected = [text for text, holds in (
            ("The cluster has no members.", not members),
            ("The cluster has no leader.", members and all(one["Role"] != "Leader" for one in members)),
            ("No replica could take over.", members and not standbys),
            ("The cluster is paused.", "Maintenance mode: on" in patronictl("list"))) if holds]
        state = judge(options, etcd.keys())["state"]
        print(f"{title}: {state}, expected {expected}", flush=True)
        return state == expected

    def has_logged(name, text):
        with open(f"{folder}/{name}.log") as file:
            return text in file.read()

    with contextlib.ExitStack() as stack:
        first = start(stack, "pg1")
        wait_for(lambda: request(ports["pg1"], "/primary")[0] == 200)
        second = start(stack, "pg2")
        wait_for(lambda: is_synchronous("pg1", "pg2"))
        print("switchover:", request(ports["pg1"], "/switchover", {"leader": "pg1", "candidate": "pg2"}), flush=True)
        wait_for(lambda: is_synchronous("pg2", "pg1"))
        states = [state_agrees("after a switchover")]
        patronictl("pause", "--wait")
        states.append(state_agrees("paused"))
        patronictl("resume", "--wait")
        first.terminate()
        first.wait()
        wait_for(lambda: root + "members/pg1" not in etcd.keys() and not value("sync").get("sync_standby"))
        states.append(state_agrees("without a replica"))
        second.terminate()
        second.wait()
        wait_for(lambda: root + "members/pg2" not in etcd.keys())
        states.append(state_agrees("stopped"))
        second = start(stack, "pg2")
        first = start(stack, "pg1")
        wait_for(lambda: is_synchronous("pg2", "pg1"))
        second.terminate()
        second.wait()
        wait_for(lambda: etcd.keys().get(root + "leader") == "pg1" and root + "members/pg2" not in etcd.keys())
        states.append(state_agrees("after a failover"))
        second = start(stack, "pg2")
        wait_for(lambda: is_synchronous("pg1", "pg2"))
        request(ports["pg1"], "/switchover", {"leader": "pg1", "candidate": "pg2"})
        wait_for(lambda: is_synchronous("pg2", "pg1"))
        states.append(state_agrees("healthy again"))
        sample()
        verdicts = [judge(options, keys) for keys in samples]
        # A replica is truly behind for a moment after it starts, and after a switchover.
        problems = [row for verdict in verdicts for row in verdict["stored"] if "/members/" not in row[0]]
        recognized = sum(verdict["apps"] == ["Patroni"] for verdict in verdicts)
        print(f"{len(samples)} revisions, {recognized} recognized, problems: {problems}", flush=True)

        config = etcd.keys()[root + "config"]
        agreements = [*states, not problems and recognized > 0]
        agreements.append(slip("a misspelled name ends synchronous replication",
                               {root + "config": config.replace("synchronous_mode", "synchronus_mode")},
                               lambda: not value("sync").get("sync_standby")))
        agreements.append(slip("a unit in ttl", {root + "config": json.dumps({**value("config"), "ttl": "30s"})},
                               lambda: has_logged("pg2", "Failed to reload config") or has_logged("pg2", "'30s'")))
        etcd.write({root + "config": config.replace("synchronous_mode", "unused")})
        agreements.append(slip("another leader demotes the primary", {root + "leader": "pg1"},
                               lambda: value("members/pg1").get("role") in ("master", "primary")))
        agreements.append(slip("another system id ends the members", {root + "initialize": "7000000000000000001"},
                               lambda: first.poll() is not None or second.poll() is not None))
    return all(agreements)


def main():
    apps = {"traefik": traefik, "rules": traefik_rules, "coredns": coredns, "patroni": patroni}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("judge")
    parser.add_argument("app", choices=apps)
    parser.add_argument("--program")
    parser.add_argument("--etcd", default="etcd")
    parser.add_argument("--postgres", default=max(glob.glob("/usr/lib/postgresql/*/bin"), default=""))
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--count", type=int, default=100)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="etcdscope-apps-") as folder, contextlib.ExitStack() as stack:
        try:
            return 0 if apps[options.app](options, Etcd(stack, options.etcd, folder), folder) else 1
        except TimeoutError:
            for log in glob.glob(f"{folder}/*.log"):
                with open(log) as file:
                    print(log, *file.readlines()[-12:], file=sys.stderr)
            raise


if __name__ == "__main__":
    sys.exit(main())
