# SPDX-License-Identifier: Apache-2.0
"""Each disaster strikes a healthy Site, and follows the product's plan. verify() then asks etcdctl alone."""
import http.client
import shutil
import ssl

from hosts import require
from processes import pause


def verify(site):
    expected = [line for key in sorted(site.promised) for line in (key, key.upper())]
    for host in site.hosts:
        found = host.etcdctl("get", "/keys/", "--prefix", client=site.client).split()
        require(found == expected, f"{host.name} has {found} instead of {expected}")
        for client in site.refused:
            result = host.attempt("--command-timeout=1s", "get", "/keys/", client=client)
            require(result.returncode != 0, f"{host.name} admits a client that was refused")
    site.write_through_each("after")
    states = set()
    for host in site.hosts:
        header = host.header()
        states.add((header["cluster_id"], header["revision"], host.ask("endpoint", "hashkv")[0]["HashKV"]["hash"]))
        voters = {(one.get("name"), *one["peerURLs"]) for one in host.ask("member", "list")["members"]
                  if not one.get("isLearner")}
        require(voters == {(one.name, one.peer) for one in site.hosts}, f"{host.name} lists {voters}")
    require(len(states) == 1, f"the members differ: {states}")


def deleted_keys(site, host):
    backup = site.backup(host)
    host.etcdctl("del", "/keys/", "--prefix")
    revision = host.header()["revision"]
    steps = site.plan("restore", backup)
    require("not the cluster" in host.paste(steps[-1]).stderr, "the old cluster passes for the restored one")
    site.follow(steps)
    require(all(list(one.data.glob("old-*/member/snap/db")) for one in site.hosts), "old data was not kept")
    if "bump-revision" in site.run([site.tool, "snapshot", "restore", "--help"]).stdout:
        require(host.header()["revision"] > revision, "the revision went back")


def second_restore(site, host):
    """A member misses the second restore from one path, and returns with newer data."""
    backup = site.backup(host)
    first = site.plan("restore", backup)
    site.follow(first)
    host.etcdctl("put", "/keys/unwanted", "x")
    old_id = host.header()["cluster_id"]
    stop, *restores, start, check = [step for step in site.plan("restore", backup) if step["commands"]]
    for one in site.hosts:
        one.paste(stop).check_returncode()
    used = next(step for step in first if step["hosts"] == host.peer)
    require("already used" in host.paste(used).stderr, "a token can be used twice")
    require(host.paste(start).returncode != 0, "a member starts without its restore")
    host.start()
    others = [one for one in site.hosts if one is not host]
    restore = {step["hosts"]: step for step in restores}
    for one in others:
        one.paste(restore[one.peer]).check_returncode()
        one.paste(start).check_returncode()
    require(others[0].header()["cluster_id"] != old_id, "the cluster ID was reused")
    require(host.paste(check).returncode != 0, "two clusters pass the verification")
    host.kill()
    site.follow([restore[host.peer], start, check])


def full_database(site, host):
    for _ in range(200):
        if "space exceeded" in host.attempt("put", "/filler", "x" * 120000).stderr:
            break
    require("NOSPACE" in host.etcdctl("alarm", "list"), "no alarm was raised")
    site.follow(site.plan("restore", site.backup(host)))
    for one in site.hosts:
        require(one.ask("endpoint", "status")[0]["Status"]["dbSize"] < 1 << 20, f"{one.name} has not shrunk")


def crash(site, survivor):
    """The stored commit lags the last write. After the pause, it also lags the database."""
    site.write(survivor, "last")
    pause(site.random.choice([0, 0.3]))
    for host in site.hosts:
        host.process.kill()
    for host in site.hosts:
        host.kill()
        if host is not survivor:
            shutil.rmtree(host.data / "member")


def lost_quorum(site, host):
    crash(site, host)
    site.follow(site.plan("survive", host.data, site.folder / "survivor.db"))
    require(list(host.data.glob("old-*/member/wal/*.wal")), "the survivor's folder was not kept")


def lost_hosts(site, host):
    crash(site, host)
    site.hosts = [host]
    site.follow(site.plan("survive-alone", host.data, site.folder / "survivor.db"))


def v2_status(site, host, method, query):
    address = host.url.split("//")[1]
    connection = http.client.HTTPConnection(address, timeout=30)
    if site.security != "none":
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(site.folder / "ca.crt")
        context.load_cert_chain(site.folder / "valid.crt", site.folder / "leaf.key")
        connection = http.client.HTTPSConnection(address, timeout=30, context=context)
    connection.request(method, f"/v2/keys/old?{query}")
    status = connection.getresponse().status
    connection.close()
    return status


def lost_quorum_with_v2(site, host):
    """The survivor stops cleanly, so its stored commit is current."""
    if site.has_v2:
        require(v2_status(site, host, "PUT", "value=1") == 201, "cannot write a v2 key")
    site.write_through_each("third")
    site.write(host, "last")
    for other in site.hosts:
        if other is not host:
            other.kill()
    host.stop()
    site.follow(site.plan("survive", host.data, site.folder / "survivor.db"))
    if site.has_v2:
        require(all(v2_status(site, one, "GET", "quorum=true") == 200 for one in site.hosts), "the v2 key is lost")


def dead_member(site, host):
    host.header()
    host.kill()
    site.write(next(one for one in site.hosts if one is not host), "meanwhile")
    site.follow(site.plan("replace", host.data))


DISASTERS = [deleted_keys, second_restore, full_database, lost_quorum, lost_hosts, lost_quorum_with_v2, dead_member]
