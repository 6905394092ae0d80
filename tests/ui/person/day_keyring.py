# SPDX-License-Identifier: Apache-2.0
"""A real gnome-keyring with its real prompt, which takes the keyboard from whoever is typing."""
import contextlib
import glob
import json
import os
import shutil
import subprocess
import time

from desk import start, wait_until
from person import Skipped, each

PROMPTER = "/usr/libexec/gcr-prompter"
PASSWORD = "password of the keyring"
SENTENCE = "The quick brown fox jumps over the lazy dog and arrives in one piece"


def _is_on_the_bus(name):
    answer = subprocess.run(["dbus-send", "--print-reply", "--dest=org.freedesktop.DBus", "/",
                             "org.freedesktop.DBus.NameHasOwner", "string:" + name], capture_output=True, text=True)
    return "true" in answer.stdout


def _is_prompting():
    return subprocess.run(["xdotool", "search", "--onlyvisible", "--class", "gcr-prompter"],
                          capture_output=True).returncode == 0


def _closes(person):
    """Also if the window would ask about its edits."""
    if person.window:
        person.window.process.kill()
        person.window.process.wait()
        person.window = None


@contextlib.contextmanager
def _keyring(person, unlocked):
    """Without `unlocked`, the keyring is locked, or missing if this home has never had one."""
    if not shutil.which("gnome-keyring-daemon") or not os.path.exists(PROMPTER):
        raise Skipped("gnome-keyring is not installed")
    prompter = start([PROMPTER], person.desk.log, env=os.environ | {"GCR_PERSIST": "1"})
    unlocking = f"--unlock <{person.desk.folder}/pw" if unlocked else ""
    daemon = start(["sh", "-c", "exec gnome-keyring-daemon --foreground --components=secrets " + unlocking], person.desk.log)
    names = ("org.freedesktop.secrets", "org.gnome.keyring.SystemPrompter")
    try:
        wait_until(lambda: all(map(_is_on_the_bus, names)), "the keyring does not start")
        yield
        _closes(person)
    finally:
        for process in (daemon, prompter):
            process.kill()
            process.wait()
        wait_until(lambda: not any(map(_is_on_the_bus, names)), "the keyring does not end")


def _is_new_here(person):
    _closes(person)
    person.desk.forget()
    with open(os.path.join(person.desk.folder, "pw"), "w") as file:
        file.write(PASSWORD)


def _work():
    """The bytes of the work files."""
    found = b""
    for path in sorted(glob.glob(os.path.expanduser("~/.local/share/etcdscope/**/*.work"), recursive=True)):
        with open(path, "rb") as file:
            found += file.read()
    return found


def _is_encrypted():
    return _work() and not _work().startswith(b"etcdscope work\n")


def _types_slowly(person, text):
    """At a person's pace, so that a prompt has the time to come."""
    for word in text.split(" "):
        person.types(word + " ")
        time.sleep(0.25)
    person.presses("BackSpace")


def _answers_the_prompt(person, is_new=False):
    wait_until(_is_prompting, "the keyring does not prompt")
    wait_until(lambda: not person.window.has_keyboard(), "the prompt does not get the keyboard")
    person.types(PASSWORD + ("\t" + PASSWORD if is_new else "") + "\n")
    wait_until(person.window.has_keyboard, "the prompt does not close")


@each(keyring=("missing", "locked", "unlocked"))
def type_a_sentence_into_the_first_edit(me, keyring):
    _is_new_here(me)
    me.has("note", "old")
    if keyring == "locked":
        with _keyring(me, unlocked=True):
            pass
    with _keyring(me, unlocked=keyring == "unlocked"):
        me.opens_the_window()
        me.opens("note")
        me.presses("ctrl+a")
        _types_slowly(me, SENTENCE)
        assert not _is_prompting(), "the keyring prompts by itself"
        me.sees_value(SENTENCE)
        wait_until(_work, "the edit is not stored")
        if keyring != "unlocked":
            assert not _is_encrypted()
            me.clicks("Unlock Keychain…")
            _answers_the_prompt(me, is_new=keyring == "missing")
        wait_until(_is_encrypted, "the edit is not encrypted")
        me.sees_not("Unlock Keychain…")


def unlock_and_merge_with_stored_edits(me):
    _is_new_here(me)
    me.has("note", "one\ntwo\nthree")
    me.has("other", "1")
    with _keyring(me, unlocked=True):
        me.opens_the_window()
        for key in ("other", "note"):
            me.opens(key)
            me.presses("ctrl+Home")
            me.types("stored ")
        me.sees_value("stored one\ntwo\nthree")
        me.closes_the_window()
    stored = _work()
    with _keyring(me, unlocked=False):
        me.opens_the_window()
        me.sees("Unlock Keychain…")
        me.opens("note")
        me.presses("ctrl+End")
        _types_slowly(me, " and a new end of the last line")
        me.clicks("Unlock Keychain…")
        wait_until(lambda: _is_prompting() and not me.window.has_keyboard(), "the keyring does not prompt")
        me.presses("Escape")
        me.sees("Warning: The keychain was not unlocked.*")
        assert _is_encrypted() and _work() == stored, "the encrypted file has changed"
        me.clicks("Unlock Keychain…")
        _answers_the_prompt(me)
        me.clicks("Resolve Conflicts…")
        me.clicks("Merge Both")
        me.sees_value("stored one\ntwo\nthree and a new end of the last line")
        me.opens("other")
        me.sees_value("stored 1")


def start_with_a_saved_password(me):
    """The connection opens at startup, and later its tab is restored too."""
    _is_new_here(me)
    os.makedirs(os.path.expanduser("~/.config/etcdscope"))
    with open(os.path.expanduser("~/.config/etcdscope/profiles.json"), "w") as file:
        json.dump({"format": "etcdscope-profiles", "version": 1, "profiles": [
            {"id": "11111111-2222-3333-4444-555555555555", "name": "payments", "endpoints": [me.cluster.endpoint],
             "user": "root", "autoOpen": True}]}, file)
    with _keyring(me, unlocked=True):
        me.opens_the_start_page()
        me.sees("It needs a password*")
        me.clicks("Open", "button")
        me.fills("Password for root", "secret")
        me.presses("Return")
        me.is_live()
        me.closes_the_window()
        me.opens_the_start_page()
        me.is_live()
        me.closes_the_window()
    with _keyring(me, unlocked=False):
        me.opens_the_start_page()
        me.sees("It needs a password*")
        assert not _is_prompting(), "the keyring prompts by itself"
        me.clicks("Open", "button")
        _answers_the_prompt(me)
        me.is_live()
    me.desk.forget()
